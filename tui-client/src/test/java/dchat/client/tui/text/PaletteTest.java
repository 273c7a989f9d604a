package dchat.client.tui.text;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.TextColor;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaletteTest {
  /** The contrast that WCAG 2 demands of ordinary text. */
  private static final double READABLE = 4.5;

  @ParameterizedTest
  @CsvSource({"DARK_256, e5e5e5, 000000", "DARK_256, abb2bf, 282c34", "LIGHT_256, 000000, ffffff"})
  void every_text_is_readable(Palette palette, String letters, String background) {
    for (Tone tone : EnumSet.complementOf(EnumSet.of(Tone.BORDER))) {
      Palette.Style style = palette.style(tone, Set.of());
      double one = luminance(rgb(style.foreground(), letters)) + 0.05;
      double other = luminance(rgb(style.background(), background)) + 0.05;

      assertThat(Math.max(one / other, other / one)).as("%s", tone).isGreaterThan(READABLE);
    }
  }

  /** Returns xterm's value of a colour, which all terminals share from number 16 on. */
  private static int rgb(TextColor colour, String usual) {
    if (colour == TextColor.ANSI.DEFAULT) {
      return Integer.parseInt(usual, 16);
    }
    String sequence = new String(colour.getForegroundSGRSequence(), US_ASCII);
    assertThat(sequence).startsWith("38;5;");
    int number = Integer.parseInt(sequence.substring("38;5;".length()));
    assertThat(number).isGreaterThanOrEqualTo(16);
    if (number >= 232) {
      return (8 + 10 * (number - 232)) * 0x010101;
    }
    int[] levels = {0, 95, 135, 175, 215, 255};
    int cube = number - 16;
    return levels[cube / 36] << 16 | levels[cube / 6 % 6] << 8 | levels[cube % 6];
  }

  private static double luminance(int rgb) {
    return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8) + 0.0722 * linear(rgb);
  }

  private static double linear(int channel) {
    double share = (channel & 0xFF) / 255.0;
    return share <= 0.04045 ? share / 12.92 : Math.pow((share + 0.055) / 1.055, 2.4);
  }

  @ParameterizedTest
  @CsvSource({
    "AUTO, LIGHT_256, TERM, screen, LIGHT_256",
    "AUTO, DARK_256, COLORFGBG, 0;15, DARK_256",
    "AUTO, , TERM, xterm-256color, DARK_16",
    "AUTO, , COLORFGBG, 0;15, LIGHT_16",
    "DARK, LIGHT_256, TERM, xterm, DARK_256",
    "LIGHT, , TERM, xterm-256color, LIGHT_256",
    "LIGHT, , TERM, linux, LIGHT_16",
    "NONE, LIGHT_256, COLORTERM, truecolor, NONE"
  })
  void a_chosen_theme_wins_over_the_answer_and_that_over_a_guess(
      Theme theme, Palette reported, String variable, String value, Palette expected) {
    assertThat(theme.palette(Optional.ofNullable(reported), Map.of(variable, value)))
        .isEqualTo(expected);
  }
}
