package dchat.webhook;

import dchat.slack.Values;
import java.util.regex.Pattern;

/** Cleans and shortens what programs send. */
final class Lines {
  /** Colours and other commands for terminals, which logs of builds contain. */
  private static final Pattern ESCAPES =
      Pattern.compile("\u001b(\\[[0-?]*[ -/]*[@-~]|][^\u0007\u001b]*(\u0007|\u001b\\\\)?)");

  private static final String FENCE = "```";

  /** Enough for the note about what is left out, and for fences around it. */
  private static final int NOTE_CHARACTERS = 48;

  private Lines() {}

  /** Removes what the chat refuses, and spaces at the ends of lines. */
  static String clean(String text) {
    StringBuilder clean = new StringBuilder();
    ESCAPES
        .matcher(text)
        .replaceAll("")
        .replace("\r\n", "\n")
        .replace('\r', '\n')
        .codePoints()
        .filter(c -> c == '\n' || c == '\t' || !Character.isISOControl(c))
        .map(c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE ? '\uFFFD' : c)
        .forEach(clean::appendCodePoint);
    return Values.joinedLines(
            clean.toString().lines().map(String::stripTrailing).dropWhile(String::isEmpty))
        .stripTrailing();
  }

  /**
   * Leaves out the middle of a long text, in whole lines if possible, and says how much. The
   * beginning names the subject, and a log has its error at the end.
   *
   * @param max in Unicode characters
   */
  static String shortened(String text, int max) {
    if (text.codePointCount(0, text.length()) <= max) {
      return text;
    }
    int half = (max - NOTE_CHARACTERS) / 2;
    if (half <= 0) {
      return text.substring(0, text.offsetByCodePoints(0, max - 1)) + "…";
    }
    int from = text.offsetByCodePoints(0, half);
    int to = text.offsetByCodePoints(text.length(), -half);
    int lineEnd = text.lastIndexOf('\n', from);
    int lineStart = text.indexOf('\n', to - 1) + 1;
    boolean headIsWhole = lineEnd >= from / 2;
    boolean tailIsWhole = lineStart > 0 && lineStart - to <= (text.length() - to) / 2;
    from = headIsWhole ? lineEnd : from;
    to = tailIsWhole ? lineStart : to;
    long lines = text.substring(from, to).chars().filter(c -> c == '\n').count() - 1;
    String missing =
        headIsWhole && tailIsWhole
            ? lines + (lines == 1 ? " line" : " lines")
            : text.codePointCount(from, to) + " characters";
    return text.substring(0, from)
        + (endsInCode(text.substring(0, from)) ? "\n" + FENCE : "")
        + ("\n… " + missing + " left out …\n")
        + (endsInCode(text.substring(0, to)) ? FENCE + "\n" : "")
        + text.substring(to);
  }

  private static boolean endsInCode(String text) {
    return Pattern.compile(FENCE).matcher(text).results().count() % 2 == 1;
  }
}
