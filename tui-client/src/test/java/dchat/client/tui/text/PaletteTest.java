package dchat.client.tui.text;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.TextColor;
import dchat.client.fake.Contrast;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaletteTest {
  @ParameterizedTest
  @CsvSource({"DARK_256, e5e5e5, 000000", "DARK_256, abb2bf, 282c34", "LIGHT_256, 000000, ffffff"})
  void every_text_is_readable(Palette palette, String letters, String background) {
    for (Tone tone : EnumSet.complementOf(EnumSet.of(Tone.BORDER))) {
      Palette.Style style = palette.style(tone, Set.of());
      int one = rgb(style.foreground(), letters);
      int other = rgb(style.background(), background);

      assertThat(Contrast.between(one, other)).as("%s", tone).isGreaterThan(Contrast.READABLE);
    }
  }

  private static int rgb(TextColor colour, String usual) {
    if (colour == TextColor.ANSI.DEFAULT) {
      return Integer.parseInt(usual, 16);
    }
    String sequence = new String(colour.getForegroundSGRSequence(), US_ASCII);
    assertThat(sequence).startsWith("38;5;");
    return Contrast.rgb(Integer.parseInt(sequence.substring("38;5;".length())));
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
