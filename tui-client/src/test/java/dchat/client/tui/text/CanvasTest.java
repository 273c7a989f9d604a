package dchat.client.tui.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CanvasTest {
  @Test
  void no_half_of_a_wide_character_remains_beside_other_text() {
    Canvas canvas = new Canvas(8, 1);
    canvas.put(0, 0, "\u65e5\u672c\u8a9e", Tone.NORMAL);
    canvas.put(0, 1, "ab", Tone.NORMAL);
    assertThat(canvas.frame().row(0)).isEqualTo(" ab \u8a9e");
    assertThat(canvas.frame().cells().getFirst())
        .extracting(Frame.Cell::width)
        .containsExactly(1, 1, 1, 1, 2, 0, 1, 1);
  }

  @Test
  void a_syllable_may_be_three_columns_wide() {
    String syllable = "\u0e99\u0eb3";
    Canvas canvas = new Canvas(6, 1);
    canvas.put(0, 0, "\u0915\u093f\u0903" + syllable, Tone.NORMAL);
    assertThat(canvas.frame().cells().getFirst())
        .extracting(Frame.Cell::width)
        .allMatch(width -> width >= 0);
    canvas.put(0, 1, "a", Tone.NORMAL);
    assertThat(canvas.frame().row(0)).startsWith(" a");
  }
}
