package dchat.client.tui.terminal;

import dchat.client.tui.text.Palette;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the terminal's reports about its background among the keys. */
final class Background {
  /** What the terminal sends besides keys. */
  enum Report {
    /** The answer to {@link Osc#ASK_BACKGROUND}. */
    COLOUR,
    /** The terminal has switched between dark and light (DEC mode 2031). */
    CHANGE,
    /** The answer to a status request, which follows all earlier reports. */
    STATUS
  }

  private static final String BEGINS = "]11;";
  private static final int MAX_BYTES = 48;

  /** Also matches an answer that breaks off, so that no part of it is typed. */
  private static final Pattern ANSWER =
      Pattern.compile(
          "\\e?]11;([rgb\\p{XDigit}:/?#]{0,32})(?:\\a|\\e\\\\|\\x9c)?"
              + "|(?:\\e?\\[)?(?:\\?997;\\d|0)n");

  private static final Pattern RGB =
      Pattern.compile("rgba?:(\\p{XDigit}{1,4})/(\\p{XDigit}{1,4})/(\\p{XDigit}{1,4})(?:/.*)?");

  private final List<Report> reports = new ArrayList<>();
  private Optional<Palette> palette = Optional.empty();

  /** Returns the reports since the last call. */
  List<Report> reports() {
    List<Report> taken = List.copyOf(reports);
    reports.clear();
    return taken;
  }

  /** Returns the palette for the reported colour. */
  Optional<Palette> palette() {
    return palette;
  }

  /**
   * Takes an answer, which may have lost its ESC. Returns the number of its bytes, 0 if more are
   * needed, or nothing if these bytes are keys.
   *
   * @param hasPaused whether no more bytes have arrived for a while
   */
  OptionalInt take(byte[] bytes, int at, boolean hasPaused) {
    int length = Math.min(MAX_BYTES, bytes.length - at);
    String text = new String(bytes, at, length, StandardCharsets.ISO_8859_1);
    Matcher answer = ANSWER.matcher(text);
    boolean isAnswer = answer.lookingAt();
    if (answer.hitEnd()) {
      boolean mayBeKeys =
          text.length() == 1 || text.equals("\u001b[") || !isAnswer && BEGINS.startsWith(text);
      return hasPaused && mayBeKeys ? OptionalInt.empty() : OptionalInt.of(0);
    }
    if (!isAnswer) {
      return OptionalInt.empty();
    }
    if (answer.start(1) < 0) {
      reports.add(answer.group().contains("?") ? Report.CHANGE : Report.STATUS);
      return OptionalInt.of(answer.end());
    }
    reports.add(Report.COLOUR);
    Matcher rgb = RGB.matcher(answer.group(1));
    if (rgb.matches()) {
      double brightness = 0.299 * share(rgb, 1) + 0.587 * share(rgb, 2) + 0.114 * share(rgb, 3);
      palette = Optional.of(brightness > 0.5 ? Palette.LIGHT_256 : Palette.DARK_256);
    }
    return OptionalInt.of(answer.end());
  }

  private static double share(Matcher rgb, int part) {
    return Integer.parseInt(rgb.group(part), 16) / (Math.pow(16, rgb.group(part).length()) - 1);
  }
}
