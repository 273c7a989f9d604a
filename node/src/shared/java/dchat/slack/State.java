package dchat.slack;

import java.util.Locale;
import java.util.Map;

/** Whether something works, as far as a program has reported it. */
public enum State {
  UNKNOWN(""),
  GOOD("\uD83D\uDFE2"),
  WARNING("\uD83D\uDFE1"),
  BAD("\uD83D\uDD34");

  private static final Map<String, State> NAMES =
      Map.of(
          "good", GOOD, "green", GOOD, "warning", WARNING, "yellow", WARNING, "orange", WARNING,
          "danger", BAD, "red", BAD);

  private static final int FULL = 360;

  private final String mark;

  State(String mark) {
    this.mark = mark;
  }

  /**
   * Returns the state that programs show with this colour.
   *
   * @param colour a name, or red, green and blue in hexadecimal digits
   */
  static State ofColour(String colour) {
    String given = colour.strip().toLowerCase(Locale.ROOT);
    String digits = given.startsWith("#") ? given.substring(1) : given;
    if (!digits.matches("[0-9a-f]{6}")) {
      return NAMES.getOrDefault(given, UNKNOWN);
    }
    int rgb = Integer.parseInt(digits, 16);
    int red = rgb >> 16;
    int green = rgb >> 8 & 0xff;
    int blue = rgb & 0xff;
    int most = Math.max(red, Math.max(green, blue));
    int range = most - Math.min(red, Math.min(green, blue));
    if (range < 0x30) {
      return UNKNOWN;
    }
    int hue =
        most == red
            ? (60 * (green - blue) / range + FULL) % FULL
            : most == green ? 120 + 60 * (blue - red) / range : 240 + 60 * (red - green) / range;
    if (hue < 20 || hue > 325) {
      return BAD;
    }
    return hue < 70 ? WARNING : hue < 170 ? GOOD : UNKNOWN;
  }

  /** Puts a coloured mark before a text, unless its first line has a picture already. */
  public String mark(String text) {
    boolean isMarked =
        text.lines()
            .limit(1)
            .flatMapToInt(String::codePoints)
            .anyMatch(Character::isExtendedPictographic);
    return this == UNKNOWN || isMarked ? text : mark + " " + text;
  }
}
