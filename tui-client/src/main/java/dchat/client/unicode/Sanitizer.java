package dchat.client.unicode;

import java.text.Normalizer;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Makes text safe to show on a terminal: afterwards it can't move the cursor, hide text or change
 * its direction, and every cluster is one or two columns wide. All text from the cluster is
 * sanitized when its JSON is read. Typed and pasted text is sent unchanged and sanitized only for
 * the screen.
 */
public final class Sanitizer {
  /** The limit for a line's length. No server accepts longer ones. */
  private static final int LONGEST_CHARS = 32_768;

  /** The usual tab stops of terminals. */
  private static final int TAB_COLUMNS = 8;

  /**
   * The maximum number of combining marks per letter. Enough for any language; more would cover the
   * lines above.
   */
  private static final int MOST_MARKS = 4;

  private static final int NON_JOINER = 0x200C;
  private static final int JOINER = 0x200D;

  /** Scripts that don't need joiners between letters. There they could only hide differences. */
  private static final Set<Character.UnicodeScript> WITHOUT_JOINERS =
      EnumSet.of(
          Character.UnicodeScript.LATIN,
          Character.UnicodeScript.GREEK,
          Character.UnicodeScript.CYRILLIC,
          Character.UnicodeScript.COMMON,
          Character.UnicodeScript.INHERITED);

  private static final int EMOJI_SELECTOR = 0xFE0F;
  private static final int DOTTED_CIRCLE = 0x25CC;
  private static final int REPLACEMENT = 0xFFFD;

  /**
   * What programs send to terminals beside text (ECMA-48): colours and movements, strings such as
   * titles and links, and shorter codes.
   */
  private static final Pattern TERMINAL_CODE =
      Pattern.compile(
          "(?:\u001b\\[|\u009b)[0-?]*+[ -/]*+[@-~]"
              + "|\u001b[\\]PX^_][^\u0007\u001b]*+(?:\u0007|\u001b\\\\)"
              + "|\u001b[ -/]*+[0-OQ-WYZ\\\\`-~]");

  private Sanitizer() {}

  /**
   * Cleans text for sending. Removes colours and other codes for terminals, and the control
   * characters that no node accepts. Tabs and the invisible characters of some languages are kept,
   * because they matter to readers.
   */
  public static String sendable(String raw) {
    StringBuilder kept = new StringBuilder(raw.length());
    String plain = TERMINAL_CODE.matcher(withLineFeeds(raw)).replaceAll("");
    plain
        .codePoints()
        .filter(c -> c == '\n' || c == '\t' || !Character.isISOControl(c))
        .map(c -> Character.getType(c) == Character.SURROGATE ? REPLACEMENT : c)
        .forEach(kept::appendCodePoint);
    return normalForm(kept.toString());
  }

  private static String withLineFeeds(String text) {
    return text.replace("\r\n", "\n").replace('\r', '\n');
  }

  /** Cleans text that may have several lines. Tabs are kept, because it may be edited later. */
  public static String text(String raw) {
    String bounded = raw.length() > LONGEST_CHARS ? raw.substring(0, LONGEST_CHARS) : raw;
    String plain = withLineFeeds(bounded);
    if (plain.chars().allMatch(c -> c >= ' ' && c < 0x7F || c == '\n')) {
      return plain;
    }
    // Normalise again, because after removing characters, their neighbours may combine.
    return normalForm(strip(normalForm(plain)));
  }

  /** Replaces tabs by the spaces that a terminal shows for them. */
  public static String withoutTabs(String text) {
    if (text.indexOf('\t') < 0) {
      return text;
    }
    StringBuilder lines = new StringBuilder();
    for (String line : text.split("\n", -1)) {
      StringBuilder columns = new StringBuilder();
      for (String part : line.split("(?<=\t)")) {
        columns.append(part.replace("\t", ""));
        if (part.endsWith("\t")) {
          int used = Grapheme.width(columns.toString());
          columns.append(" ".repeat(TAB_COLUMNS - used % TAB_COLUMNS));
        }
      }
      lines.append(lines.isEmpty() ? "" : "\n").append(columns);
    }
    return lines.toString();
  }

  /** Cleans text for one line: names, rooms, error messages. */
  public static String line(String raw) {
    return withoutTabs(text(raw)).replace('\n', ' ');
  }

  private static String normalForm(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFC);
  }

  private static String strip(String raw) {
    int[] points = raw.codePoints().toArray();
    StringBuilder kept = new StringBuilder(raw.length());
    int marks = 0;
    int before = ' ';
    for (int i = 0; i < points.length; i++) {
      int point = points[i];
      if (point == '\n' || point == '\t') {
        before = ' ';
        kept.append((char) point);
        continue;
      }
      if (point == 0x2028 || point == 0x2029 || point == 0x85) {
        point = ' ';
      }
      if (isDropped(points, i, before)) {
        continue;
      }
      if (isMark(point)) {
        if (++marks > MOST_MARKS) {
          continue;
        }
        if (before == ' ') {
          kept.appendCodePoint(DOTTED_CIRCLE);
        }
      } else if (point != JOINER && point != NON_JOINER && point != EMOJI_SELECTOR) {
        marks = 0;
      }
      if (point >= 0xD800 && point <= 0xDFFF || (point & 0xFFFE) == 0xFFFE) {
        point = REPLACEMENT;
      }
      kept.appendCodePoint(point);
      before = point;
    }
    return kept.toString();
  }

  private static boolean isDropped(int[] points, int at, int before) {
    int point = points[at];
    if ((point == JOINER || point == NON_JOINER) && joinsLetters(points, at, before)) {
      return false;
    }
    if (point == JOINER) {
      return !(joinsEmoji(before)
          && at + 1 < points.length
          && Character.isExtendedPictographic(points[at + 1]));
    }
    if (point == EMOJI_SELECTOR) {
      return !Character.isEmoji(before);
    }
    if (point == 0x2028 || point == 0x2029 || point == 0x85) {
      return false;
    }
    return switch (Character.getType(point)) {
      case Character.CONTROL, Character.FORMAT -> true;
      default -> isInvisible(point);
    };
  }

  /** Returns whether a joiner is part of the spelling, as in Persian and in Indian languages. */
  private static boolean joinsLetters(int[] points, int at, int before) {
    return at + 1 < points.length
        && Character.isLetter(points[at + 1])
        && (Character.isLetter(before) || isMark(before))
        && !WITHOUT_JOINERS.contains(Character.UnicodeScript.of(before))
        && !WITHOUT_JOINERS.contains(Character.UnicodeScript.of(points[at + 1]));
  }

  private static boolean joinsEmoji(int before) {
    return before == EMOJI_SELECTOR
        || Character.isEmojiModifier(before)
        || Character.isExtendedPictographic(before);
  }

  /** Returns whether a character is invisible: fillers, joiners, variation selectors. */
  private static boolean isInvisible(int point) {
    return point == 0x034F
        || point == 0x115F
        || point == 0x1160
        || point == 0x17B4
        || point == 0x17B5
        || point == 0x3164
        || point == 0xFFA0
        || point >= 0x180B && point <= 0x180F
        || point >= 0xFE00 && point <= 0xFE0E
        || point >= 0xFFF0 && point <= 0xFFF8
        || point >= 0xE0000 && point <= 0xE0FFF;
  }

  private static boolean isMark(int point) {
    int type = Character.getType(point);
    return type == Character.NON_SPACING_MARK && point != EMOJI_SELECTOR
        || type == Character.ENCLOSING_MARK
        || type == Character.COMBINING_SPACING_MARK;
  }
}
