package dchat.client.tui.update;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.tui.model.Usage;
import dchat.client.tui.view.Help;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;

/**
 * The manual shows the keys and commands that F1 lists. To update it: {@code mvn test -pl
 * tui-client -Dtest=KeysPageTest -Ddchat.docs.write=true}.
 */
class KeysPageTest {
  private static final Path PAGE = Path.of("../node/docs/using/terminal-keys.md");

  @Test
  void the_manual_shows_the_help_of_the_chat() throws IOException {
    var client = new TestClient(Optional.of("ann"), 80, 24);
    client.model = client.model.ui(client.model.ui().role(client.model.ui().role().withMail()));
    var picker = new Picker(client.view.timeline(), () -> "id", true);
    List<Usage> commands = new SlashCommands(() -> "id", picker).usages(client.model);
    String content =
        Help.sections(commands).entrySet().stream()
            .map(section -> table(section.getKey(), section.getValue()))
            .collect(joining("\n"));
    String expected =
        Files.readString(PAGE)
            .replaceFirst(
                "(?s)(<!-- generated: help -->\n).*?(<!-- end -->)",
                "$1\n" + Matcher.quoteReplacement(content) + "\n$2");
    if (Boolean.getBoolean("dchat.docs.write")) {
      Files.writeString(PAGE, expected);
    }
    assertThat(expected).contains(content);
    assertThat(PAGE)
        .as("update the page with -Ddchat.docs.write=true")
        .usingCharset("UTF-8")
        .hasContent(expected);
  }

  private static String table(String title, List<Help.Entry> entries) {
    String heading = title.charAt(0) + title.substring(1).toLowerCase(Locale.ROOT);
    return "## %s\n\n| %s | meaning |\n|---|---|\n%s"
        .formatted(
            heading.replace("irc", "IRC"),
            title.equals("SIGNS") ? "you see" : "you type",
            entries.stream().map(KeysPageTest::row).collect(joining()));
  }

  /** An indented entry lists more keys for a selected message. */
  private static String row(Help.Entry entry) {
    String what = entry.what().replaceFirst("^ +", "^X, then ");
    return "| `%s` | %s |\n".formatted(what.replace("|", "\\|"), entry.does().replace("*", "\\*"));
  }
}
