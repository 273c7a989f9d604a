package dchat.client.tui.text;

import com.googlecode.lanterna.SGR;
import com.googlecode.lanterna.TextColor;
import com.googlecode.lanterna.TextColor.ANSI;
import com.googlecode.lanterna.TextColor.Indexed;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The colours of tones. The sixteen basic colours differ between terminals, so only the palettes
 * with 256 can promise a contrast.
 */
public enum Palette {
  DARK_16,
  LIGHT_16,
  DARK_256,
  LIGHT_256,
  NONE;

  /** Colours and emphasis. */
  public record Style(TextColor foreground, TextColor background, List<SGR> emphasis) {
    private Style with(Set<Look> looks) {
      EnumSet<SGR> all = EnumSet.noneOf(SGR.class);
      all.addAll(emphasis);
      looks.forEach(look -> all.add(sgr(look)));
      return new Style(foreground, background, List.copyOf(all));
    }

    private static SGR sgr(Look look) {
      return switch (look) {
        case BOLD, MENTION -> SGR.BOLD;
        case ITALIC -> SGR.ITALIC;
        case STRUCK -> SGR.CROSSED_OUT;
      };
    }

    private static Style of(TextColor foreground, SGR... emphasis) {
      return new Style(foreground, ANSI.DEFAULT, List.of(emphasis));
    }
  }

  public Style style(Tone tone, Set<Look> looks) {
    Style style =
        switch (this) {
          case DARK_16 -> coloured(tone);
          case LIGHT_16 -> onLight(tone);
          case DARK_256, LIGHT_256 -> indexed(tone);
          case NONE -> plain(tone);
        };
    return looks.isEmpty() ? style : style.with(looks);
  }

  private Style indexed(Tone tone) {
    return switch (tone) {
      case NORMAL, HEADING, OWN, QR -> coloured(tone);
      case QUIET, PENDING -> Style.of(either(246, 242));
      case BORDER -> Style.of(either(240, 249));
      case GOOD, CODE -> Style.of(either(114, 28));
      case WARNING -> Style.of(either(221, 130));
      case ERROR -> Style.of(either(210, 160));
      case NOTICE, FOCUS -> Style.of(either(74, 25));
      case MENTION -> Style.of(either(213, 126), SGR.BOLD);
      case BAR -> new Style(either(253, 235), either(237, 253), List.of());
      case SELECTED -> new Style(new Indexed(231), new Indexed(25), List.of());
      case MATCH, BAR_WARNING -> new Style(new Indexed(16), new Indexed(221), List.of());
      case BAR_ERROR -> new Style(new Indexed(231), new Indexed(124), List.of(SGR.BOLD));
      case NICK_0 -> Style.of(either(150, 22), SGR.BOLD);
      case NICK_1 -> Style.of(either(80, 23), SGR.BOLD);
      case NICK_2 -> Style.of(either(183, 91), SGR.BOLD);
      case NICK_3 -> Style.of(either(111, 26), SGR.BOLD);
      case NICK_4 -> Style.of(either(186, 94), SGR.BOLD);
      case NICK_5 -> Style.of(either(216, 88), SGR.BOLD);
    };
  }

  private TextColor either(int onDark, int onLight) {
    return new Indexed(this == DARK_256 ? onDark : onLight);
  }

  /**
   * Returns the style for a light background, where yellow and the bright colours are unreadable.
   */
  private static Style onLight(Tone tone) {
    return switch (tone) {
      case WARNING -> Style.of(ANSI.RED);
      case ERROR -> Style.of(ANSI.RED, SGR.BOLD);
      case NOTICE, FOCUS -> Style.of(ANSI.BLUE);
      case NICK_3 -> Style.of(ANSI.BLUE);
      case NICK_4 -> Style.of(ANSI.RED);
      case NICK_5 -> Style.of(ANSI.BLUE, SGR.BOLD);
      default -> coloured(tone);
    };
  }

  private static Style coloured(Tone tone) {
    return switch (tone) {
      case NORMAL -> Style.of(ANSI.DEFAULT);
      case QUIET, PENDING, BORDER -> Style.of(ANSI.BLACK_BRIGHT);
      case GOOD, CODE -> Style.of(ANSI.GREEN);
      case WARNING -> Style.of(ANSI.YELLOW);
      case ERROR -> Style.of(ANSI.RED);
      case NOTICE, FOCUS -> Style.of(ANSI.CYAN);
      case MENTION -> Style.of(ANSI.MAGENTA, SGR.BOLD);
      case HEADING, OWN -> Style.of(ANSI.DEFAULT, SGR.BOLD);
      case SELECTED, BAR -> Style.of(ANSI.DEFAULT, SGR.REVERSE);
      case MATCH, BAR_WARNING -> new Style(ANSI.BLACK, ANSI.YELLOW, List.of());
      // Pure white and black, which no palette changes.
      case QR -> new Style(new Indexed(231), new Indexed(16), List.of());
      case BAR_ERROR -> new Style(ANSI.WHITE_BRIGHT, ANSI.RED, List.of(SGR.BOLD));
      case NICK_0 -> Style.of(ANSI.GREEN);
      case NICK_1 -> Style.of(ANSI.CYAN);
      case NICK_2 -> Style.of(ANSI.MAGENTA);
      case NICK_3 -> Style.of(ANSI.BLUE_BRIGHT);
      case NICK_4 -> Style.of(ANSI.YELLOW);
      case NICK_5 -> Style.of(ANSI.CYAN_BRIGHT);
    };
  }

  private static Style plain(Tone tone) {
    return switch (tone) {
      case MENTION, HEADING, OWN, WARNING, ERROR -> Style.of(ANSI.DEFAULT, SGR.BOLD);
      case MATCH -> Style.of(ANSI.DEFAULT, SGR.BOLD, SGR.UNDERLINE);
      case SELECTED, BAR -> Style.of(ANSI.DEFAULT, SGR.REVERSE);
      case BAR_WARNING, BAR_ERROR -> Style.of(ANSI.DEFAULT, SGR.REVERSE, SGR.BOLD);
      default -> Style.of(ANSI.DEFAULT);
    };
  }
}
