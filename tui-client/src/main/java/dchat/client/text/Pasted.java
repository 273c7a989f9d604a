package dchat.client.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Output that was pasted into a message without backticks: a diff, a log, columns or a Markdown
 * table. The browser client's {@code pasted.js} follows the same rules.
 *
 * @param from the first character of its first line
 * @param to the end of its last line
 */
public record Pasted(int from, int to, boolean isTable) {
  private static final String DATE =
      "\\d{4}[-/]\\d\\d[-/]\\d\\d[T ]|[A-Z][a-z]{2} [ \\d]?\\d |[IWEF]\\d{4} ";
  private static final String LEVEL =
      "(?:TRACE|DEBUG|INFO|NOTICE|WARN|WARNING|ERROR|SEVERE|FATAL|CRITICAL)\\b";

  /** A time without seconds begins a line of an agenda. */
  private static final String STAMP = "\\[?(?:" + DATE + ")?\\d\\d:\\d\\d:\\d\\d";

  private static final Pattern LOG =
      Pattern.compile(
          String.join(
              "|",
              STAMP,
              "\\[?" + LEVEL,
              "(?:time|ts|level)=\\S",
              "\\{\".*\\}$",
              "\\S+ \\S+ \\S+ \\[\\d\\d/[A-Z][a-z]{2}/\\d{4}:",
              "\\s+at \\S.*[\\d)]$",
              "\\s+File \".*\", line \\d",
              "Traceback \\(|Caused by: |Exception in thread ",
              "[\\w.$]*(?:Exception|\\wError)(?::|$)"));
  private static final Pattern CERTAINLY_LOG = Pattern.compile(STAMP + ".{0,40}\\b" + LEVEL);
  private static final Pattern INDENTED = Pattern.compile("\\s+\\S");

  /** Some people type two spaces after a sentence. */
  private static final Pattern COLUMNS = Pattern.compile("\\S(?: {3,}|\t)\\S|[^\\s.!?] {2}\\S");

  /** Converters put several spaces after the sign of an item or a quote. */
  private static final Pattern SIGN = Pattern.compile("^\\s*+(?:[-*>]|\\d{1,9}\\.)\\s+");

  private static final Pattern BULLET = Pattern.compile("\\s*+•\\s");
  private static final Pattern CODE =
      Pattern.compile(Token.FENCE + ".+?\\k<fence>|`[^`\n]+`", Pattern.DOTALL);

  private static final Pattern ROW = Pattern.compile("\\|.*\\|\\s*");
  private static final Pattern RULER = Pattern.compile("\\|(?: *:?-+:? *\\|)++\\s*");

  private static final Pattern DIFF =
      Pattern.compile(
          "[-+ ]|@@ |\\\\ No newline|diff -|index \\w+\\.\\.|(?:new|old|deleted) (?:file )?mode \\d"
              + "|similarity index |rename (?:from|to) ");
  private static final Pattern HUNK = Pattern.compile("^@@ -\\d[\\d,]* \\+\\d[\\d,]* @@");

  /** Pros and cons begin with the same signs as the changed lines of a diff. */
  private static final Pattern CHANGED_CODE =
      Pattern.compile("^[-+](?: {2}|\t| ?[a-z_\"][\\w.\"-]*(?:: \\S+$|\\()|[\\w. ]+=|.*[;{}]$)");

  /** Finds the output in a text. Three backticks have marked it already, except for tables. */
  public static List<Pasted> in(String text) {
    boolean guesses = !text.contains("```");
    String searched = guesses ? text : withoutRowsInCode(text);
    List<String> all = List.of(searched.split("\n", -1));
    List<String> lines = all;
    List<Pasted> found = new ArrayList<>();
    int from = 0;
    while (!lines.isEmpty()) {
      int rows = table(lines);
      int count = rows > 0 || !guesses ? rows : guessed(all, lines);
      int taken = Math.max(1, count);
      int to = from + String.join("\n", lines.subList(0, taken)).length();
      if (count > 0) {
        found.add(new Pasted(from, to, rows > 0));
      }
      lines = lines.subList(taken, lines.size());
      from = to + 1;
    }
    return found;
  }

  private static String withoutRowsInCode(String text) {
    return CODE.matcher(text)
        .replaceAll(code -> Matcher.quoteReplacement(code.group().replace('|', ' ')));
  }

  /** Returns how many of the first remaining lines look like output. */
  private static int guessed(List<String> all, List<String> lines) {
    int changes = diff(all, all.size() - lines.size());
    int entries = changes > 0 ? changes : log(lines);
    return entries > 0 ? entries : columns(lines);
  }

  /** Counts the lines of a diff that begins here. It has a hunk's header, or replaces code. */
  public static int diff(List<String> lines, int at) {
    if (!fitsDiff(lines, at) || continuesDiff(lines, at - 1)) {
      return 0;
    }
    int end = at;
    while (continuesDiff(lines, end)) {
      end++;
    }
    List<String> run = lines.subList(at, end);
    var signs = run.stream().filter(CHANGED_CODE.asPredicate()).map(line -> line.charAt(0));
    boolean isDiff = signs.distinct().count() == 2 || run.stream().anyMatch(HUNK.asPredicate());
    return isDiff ? run.size() : 0;
  }

  /** Terminals drop the blank of an empty context line. A list may follow the diff. */
  private static boolean continuesDiff(List<String> lines, int at) {
    boolean isGap = fitsDiff(lines, at - 1) && fitsDiff(lines, at + 1) && lines.get(at).isEmpty();
    return isGap ? !lines.get(at + 1).matches("- \\S.*") : fitsDiff(lines, at);
  }

  private static boolean fitsDiff(List<String> lines, int at) {
    return at >= 0 && at < lines.size() && DIFF.matcher(lines.get(at)).lookingAt();
  }

  /** Returns how many of the first lines are a table. */
  private static int table(List<String> lines) {
    boolean begins =
        lines.size() > 1
            && ROW.matcher(lines.getFirst()).matches()
            && RULER.matcher(lines.get(1)).matches();
    return begins ? (int) lines.stream().takeWhile(ROW.asMatchPredicate()).count() : 0;
  }

  /**
   * The same for a log: two entries, or one with a time and a level. Indented lines continue it.
   */
  private static int log(List<String> lines) {
    if (!LOG.matcher(lines.getFirst()).lookingAt()) {
      return 0;
    }
    int entries = 0;
    int end = 0;
    for (; end < lines.size(); end++) {
      if (LOG.matcher(lines.get(end)).lookingAt()) {
        entries++;
      } else if (!INDENTED.matcher(lines.get(end)).lookingAt()) {
        break;
      }
    }
    return entries > 1 || CERTAINLY_LOG.matcher(lines.getFirst()).lookingAt() ? end : 0;
  }

  /** The same for three lines with columns. Single other lines may stand between them. */
  private static int columns(List<String> lines) {
    if (!hasColumns(lines.getFirst())) {
      return 0;
    }
    int count = 0;
    int end = 0;
    for (int next = 0; next < lines.size() && next <= end + 1; next++) {
      if (BULLET.matcher(lines.get(next)).lookingAt()) {
        break;
      }
      if (hasColumns(lines.get(next))) {
        count++;
        end = next + 1;
      }
    }
    return count > 2 ? end : 0;
  }

  private static boolean hasColumns(String line) {
    return COLUMNS.matcher(SIGN.matcher(line).replaceFirst("")).find();
  }
}
