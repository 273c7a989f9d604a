package dchat.manual;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the manual's Markdown from the jar. A page's name is its path without {@code .md}, such as
 * {@code operate/backup}.
 */
public final class Manual {
  private static final Pattern LINK = Pattern.compile("]\\((?:\\.\\./)*([\\w/-]+)\\.md");

  private Manual() {}

  /**
   * Returns the pages in the order of their indexes. Resources can't be listed, but {@code
   * ManualTest} ensures that an index links to every page.
   */
  public static List<String> pages() {
    return Stream.concat(pagesIn(""), pagesIn("develop/decisions/")).distinct().toList();
  }

  private static Stream<String> pagesIn(String folder) {
    return LINK.matcher(read(folder + "README").orElse(""))
        .results()
        .map(link -> folder + link.group(1));
  }

  /** Returns what the index says about a page: its link's text, and the words after the link. */
  static String description(String page) {
    return Pattern.compile("\\[([^]]*)]\\((?:\\.\\./)*" + page + "\\.md\\)(:[^\\[#]*)?")
        .matcher(read("README").orElseThrow())
        .results()
        .map(entry -> entry.group(1) + Objects.toString(entry.group(2), ""))
        .collect(Collectors.joining(" "));
  }

  public static Optional<String> read(String page) {
    try (InputStream text = Manual.class.getResourceAsStream("/manual/" + page + ".md")) {
      return text == null
          ? Optional.empty()
          : Optional.of(new String(text.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
