package dchat.push;

import static java.util.regex.Pattern.CASE_INSENSITIVE;
import static java.util.regex.Pattern.DOTALL;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the people to whom a message is addressed, by the same rule as the clients. */
final class Mentions {
  /** Code, links and addresses contain no mentions, so they are skipped as a whole. */
  private static final Pattern PARTS =
      Pattern.compile(
          "```.+?```|`[^`\n]+`|https?://[^\\s<>\"`]+|(?:^|[^\\w@.-])@([\\w.-]{1,32})",
          CASE_INSENSITIVE | DOTALL);

  /** For example {@code ann: look at this}. */
  private static final Pattern CALL = Pattern.compile("([\\w.-]{1,32})[:,]");

  private static final Pattern COLUMNS = Pattern.compile("\\S(?: {2,}|\t)\\S");

  private Mentions() {}

  /** Returns names in lower case. They may belong to nobody. */
  static Set<String> in(String text) {
    Set<String> names = new HashSet<>();
    Matcher call = CALL.matcher(text);
    if (call.lookingAt()) {
      names.add(call.group(1).toLowerCase(Locale.ROOT));
    }
    if (text.indexOf('@') >= 0 && !isTable(text)) {
      Matcher part = PARTS.matcher(text);
      while (part.find()) {
        if (part.group(1) != null) {
          // A full stop or dash at the end may belong to the name or to the sentence.
          String name = part.group(1).toLowerCase(Locale.ROOT);
          names.add(name);
          while (name.endsWith(".") || name.endsWith("-")) {
            name = name.substring(0, name.length() - 1);
            names.add(name);
          }
        }
      }
    }
    return names;
  }

  /** Returns whether most lines have columns, as the output of {@code df -h}. */
  private static boolean isTable(String text) {
    List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
    long columns = lines.stream().filter(line -> COLUMNS.matcher(line).find()).count();
    return lines.size() > 2 && !text.contains("```") && columns * 3 > lines.size() * 2L;
  }
}
