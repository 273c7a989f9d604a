package dchat.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page of the manual that a test checks. With {@code -Ddchat.docs.write=true}, the test updates
 * the page instead.
 *
 * @param name the page's path below {@code docs}
 */
public record ManualPage(String name) {

  public String text() throws IOException {
    return Files.readString(file());
  }

  /** Returns the contents of the code blocks in this language. */
  public List<String> codeBlocks(String language) throws IOException {
    return codeBlock(language).matcher(text()).results().map(block -> block.group(1)).toList();
  }

  /** Returns a pattern for a code block. Its group is the content. */
  public static Pattern codeBlock(String language) {
    return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```$");
  }

  /** Compares the text between {@code <!-- generated: SECTION -->} and {@code <!-- end -->}. */
  public void assertSection(String section, String content) throws IOException {
    Matcher marks =
        Pattern.compile("(?s)(<!-- generated: " + section + " -->\n).*?(<!-- end -->)")
            .matcher(text());
    assertThat(marks.find()).as("%s has the section %s", name, section).isTrue();
    assertText(marks.replaceFirst("$1\n" + Matcher.quoteReplacement(content.strip()) + "\n\n$2"));
  }

  public void assertText(String expected) throws IOException {
    if (Boolean.getBoolean("dchat.docs.write")) {
      Files.writeString(file(), expected);
    }
    assertThat(file())
        .as("update the page with -Ddchat.docs.write=true")
        .usingCharset("UTF-8")
        .hasContent(expected);
  }

  private Path file() {
    return Path.of("docs", name);
  }
}
