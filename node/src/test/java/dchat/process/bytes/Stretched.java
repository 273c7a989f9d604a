package dchat.process.bytes;

import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A valid text in which one random piece is repeated. Each character stands for one byte.
 *
 * <p>A sample can mark the pieces that leave it valid: {@code «a»} is a list item, and {@code
 * ‹a›b‹c›} is a level of nesting. In a list item, {@code §} is replaced by its number.
 *
 * @param beginning the text up to the end of the repetitions
 */
record Stretched(String beginning, String piece, String rest) {
  /** A webhook's secret is one token whatever it contains, so that a seed can be repeated. */
  private static final Pattern TOKEN =
      Pattern.compile("[\\w-]{43}|[A-Za-z0-9]+|\r\n|.", Pattern.DOTALL);

  private static final Pattern MARKED =
      Pattern.compile("«(.*?)»|‹(.*?)›(.*?)‹(.*?)›", Pattern.DOTALL);

  /** Repeats a piece until the text has about this size, but not more. */
  static Stretched of(String sample, int size, Random random) {
    Stretched text = repeated(sample, size, random);
    // A pattern that backtracks takes longest if a run ends in a wrong character.
    return random.nextInt(5) == 0
        ? new Stretched(text.beginning, text.piece, "x" + text.rest)
        : text;
  }

  private static Stretched repeated(String sample, int size, Random random) {
    List<MatchResult> marked = MARKED.matcher(sample).results().toList();
    if (!marked.isEmpty() && random.nextInt(4) > 0) {
      return atMark(sample, marked.get(random.nextInt(marked.size())), size);
    }
    String text = plain(sample);
    List<MatchResult> tokens = TOKEN.matcher(text).results().toList();
    int first = random.nextInt(tokens.size());
    int last = Math.min(tokens.size() - 1, first + Math.max(0, random.nextInt(-2, 4)));
    int start = tokens.get(first).start();
    int end = tokens.get(last).end();
    String piece = text.substring(start, end);
    int count = Math.max(0, size - text.length()) / piece.length();
    return new Stretched(text.substring(0, end) + piece.repeat(count), piece, text.substring(end));
  }

  private static Stretched atMark(String sample, MatchResult mark, int size) {
    var text = new StringBuilder(plain(sample.substring(0, mark.start())));
    String after = plain(sample.substring(mark.end()));
    int room = size - plain(sample).length();
    if (mark.group(1) == null) {
      int levels = Math.max(1, room / (mark.group(2).length() + mark.group(4).length()));
      return new Stretched(
          text + mark.group(2).repeat(levels),
          mark.group(2),
          plain(mark.group(3)) + mark.group(4).repeat(levels) + after);
    }
    int end = text.length() + room - mark.group(1).length();
    for (int i = 0; i == 0 || text.length() < end; i++) {
      text.append(mark.group(1).replace("§", Integer.toString(i, Character.MAX_RADIX)));
    }
    return new Stretched(text.toString(), plain(mark.group(1)), after);
  }

  /** Returns the sample without its marks. */
  static String plain(String sample) {
    return sample.replaceAll("[«»‹›]", "").replace('§', '0');
  }

  Stretched between(String before, String after) {
    return new Stretched(before + beginning, piece, rest + after);
  }

  String text() {
    return beginning + rest;
  }

  @Override
  public String toString() {
    return "%d bytes: %s ... repeating %s"
        .formatted(beginning.length() + rest.length(), printable(beginning), printable(piece));
  }

  private static String printable(String text) {
    return '"' + text.substring(0, Math.min(text.length(), 120)).replaceAll("[^ -~]", "~") + '"';
  }
}
