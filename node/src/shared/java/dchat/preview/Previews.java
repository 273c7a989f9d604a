package dchat.preview;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Finds the question below a log. The browser's {@code preview.js} follows the same rule. */
public final class Previews {
  /** A mention within this many lines belongs to the beginning. */
  private static final int OPENING_LINES = 5;

  /** A line with no more than this beside its names, such as "cc", says nothing by itself. */
  private static final int MAX_ASIDE = 3;

  private static final Pattern MENTION = Pattern.compile("(?<![A-Za-z0-9@])@([\\w.-]*[A-Za-z0-9])");

  /** Only with these causes can another name than the reader's own mean the reader. */
  private static final List<String> OF_SEVERAL = List.of("group", "here", "channel");

  private Previews() {}

  /**
   * Returns a text from the line that mentions its reader, or all of it if that line is near the
   * beginning.
   *
   * @param mentions the names that the text mentions, in lower case
   * @param cause why the text reaches the reader, as the API names it; may be empty
   */
  public static String of(String text, String reader, List<String> mentions, String cause) {
    String own = reader.toLowerCase(Locale.ROOT);
    List<String> names =
        mentions.contains(own) || !OF_SEVERAL.contains(cause)
            ? mentions.stream().filter(own::equals).toList()
            : mentions;
    List<String> lines = List.of(text.split("\n"));
    for (int at = 0; at < lines.size(); at++) {
      if (MENTION
          .matcher(lines.get(at))
          .results()
          .anyMatch(found -> names.contains(found.group(1).toLowerCase(Locale.ROOT)))) {
        String rest = String.join("\n", lines.subList(at, lines.size()));
        String words = MENTION.matcher(rest).replaceAll("").replaceAll("\\s", "");
        return at < OPENING_LINES || words.length() <= MAX_ASIDE ? text : "… " + rest;
      }
    }
    return text;
  }
}
