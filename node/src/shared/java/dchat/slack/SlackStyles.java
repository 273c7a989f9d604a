package dchat.slack;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns Slack's {@code *bold*} and {@code ~struck~} into the double signs that clients show. */
final class SlackStyles {
  /** Code and addresses are found only to skip them. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)```.*?```|`[^`\n]+`|://[!#-;=?-_a-~\\p{L}]*[\\p{L}\\p{N}/~]|[\n@]|(?<signs>[*_~]+)");

  /** As in the clients: other scripts have no spaces, or join a word and its article. */
  private static final String WORD = "\\p{IsLatin}\\p{IsGreek}\\p{IsCyrillic}\\p{N}_";

  /** What may stand around the signs. A path, a pattern or a product has something else there. */
  private static final Pattern BEFORE =
      Pattern.compile("[\\s(\"'\\[{|:,;<>]|[^\\p{ASCII}" + WORD + "]");

  private static final Pattern FIRST = Pattern.compile("[^\\s\\p{Pe},;:./\\\\]");
  private static final Pattern LAST = Pattern.compile("[^\\s\\p{Ps}=]");
  private static final Pattern AFTER =
      Pattern.compile("$|[\\s)\"'\\]}|:,;<>!?%/-]|\\.(?![" + WORD + "])|[^\\p{ASCII}" + WORD + "]");

  private static final Pattern SINGLE =
      Pattern.compile("(?<!\\*)\\*(?!\\*)|(?<!_)_(?!_)|(?<!~)~(?!~)");

  private final StringBuilder text;
  private final Map<Character, Integer> opened = new HashMap<>();
  private final BitSet doubled = new BitSet();
  private int lastClosed = Integer.MIN_VALUE;
  private int lastMention = -1;

  private SlackStyles(String text) {
    this.text = new StringBuilder(text);
  }

  /** Reads the text once, however many signs it has. */
  static String converted(String text) {
    var styles = new SlackStyles(text);
    Matcher token = TOKEN.matcher(text);
    while (token.find()) {
      if (token.group("signs") != null) {
        styles.pair(token.start(), token.end());
      } else if (token.group().equals("@")) {
        styles.lastMention = token.start();
      } else if (token.group().contains("\n")) {
        styles.opened.clear();
      }
    }
    var converted = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      converted.repeat(styles.text.charAt(i), styles.doubled.get(i) ? 2 : 1);
    }
    return converted.toString();
  }

  private void pair(int from, int to) {
    String before = from == 0 ? " " : Character.toString(text.codePointBefore(from));
    String after = text.substring(to, Math.min(to + 3, text.length()));
    // A slash between two formatted words makes no path.
    boolean follows = before.equals("/") && lastClosed == from - 2;
    boolean opens =
        (follows || BEFORE.matcher(before).matches()) && FIRST.matcher(after).lookingAt();
    boolean closes = LAST.matcher(before).matches() && AFTER.matcher(after).lookingAt();
    Matcher single = SINGLE.matcher(text.substring(from, to));
    while (single.find()) {
      int at = from + single.start();
      int start = opened.getOrDefault(text.charAt(at), at);
      if (closes && start < from) {
        close(start, at);
      } else if (opens) {
        opened.put(text.charAt(at), at);
      }
    }
  }

  private void close(int start, int end) {
    opened.values().removeIf(at -> at >= start);
    lastClosed = end;
    if (text.charAt(start) != '_') {
      doubled.set(start);
      doubled.set(end);
    } else if (lastMention > start) {
      // An underscore would count as a part of the name, and nobody would be notified.
      text.setCharAt(start, '*');
      text.setCharAt(end, '*');
    }
  }
}
