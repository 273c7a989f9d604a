package dchat.client.unicode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SanitizerTest {
  @Test
  void control_characters_are_removed() {
    assertThat(Sanitizer.text("a\u001b[2Jb\u0007c\u009b31md\u007fe")).isEqualTo("a[2Jbc31mde");
  }

  @Test
  void codes_for_terminals_are_not_sent() {
    assertThat(Sanitizer.sendable("\u001b[1;31mred\u001b[0m \u001b[38:5:9ml\u009b0mine"))
        .isEqualTo("red line");
    assertThat(
            Sanitizer.sendable("\u001b]8;;http://a\u0007link\u001b]8;;\u001b\\ \u001b(Bx\u001bM"))
        .isEqualTo("link x");
    assertThat(Sanitizer.sendable("a\u001b\nb [31m c")).isEqualTo("a\nb [31m c");
  }

  @Test
  void direction_marks_and_invisible_characters_are_removed() {
    assertThat(Sanitizer.text("a\u202ebc\u2066d\u200be\u00adf\ufeffg\u200ch"))
        .isEqualTo("abcdefgh");
  }

  @Test
  void a_joiner_stays_only_between_emoji() {
    String family = "\ud83d\udc68\u200d\ud83d\udc69\u200d\ud83d\udc67";
    assertThat(Sanitizer.text(family)).isEqualTo(family);
    assertThat(Sanitizer.text("a\u200db")).isEqualTo("ab");
  }

  @Test
  void decomposed_characters_are_composed() {
    assertThat(Sanitizer.line("Jose\u0301")).isEqualTo("Jos\u00e9");
    assertThat(Sanitizer.line("e\u200b\u0301")).isEqualTo("\u00e9");
  }

  @Test
  void the_number_of_combining_marks_is_limited() {
    assertThat(Sanitizer.text("x" + "\u0489".repeat(500)).length()).isLessThan(10);
  }

  @Test
  void the_length_of_a_text_is_limited() {
    assertThat(Sanitizer.text("x".repeat(1 << 20)).length()).isLessThanOrEqualTo(32_768);
  }

  @Test
  void line_ends_and_tabs_are_converted_for_the_terminal() {
    assertThat(Sanitizer.text("a\r\nb\rc\td")).isEqualTo("a\nb\nc\td");
    assertThat(Sanitizer.withoutTabs("\tx\n\u4f60\t\ty"))
        .isEqualTo("        x\n\u4f60              y");
    assertThat(Sanitizer.line("a\nb")).isEqualTo("a b");
  }

  @Test
  void sanitizing_random_text_is_safe_and_idempotent() {
    for (int seed = 0; seed < 2_000; seed++) {
      Random random = new Random(seed);
      StringBuilder raw = new StringBuilder();
      for (int i = 0; i < 40; i++) {
        raw.appendCodePoint(randomPoint(random));
      }
      String clean = Sanitizer.withoutTabs(Sanitizer.text(raw.toString()));
      assertThat(Sanitizer.text(clean)).as("seed %d", seed).isEqualTo(clean);
      assertThat(clean.chars().filter(c -> c < ' ' && c != '\n' || c >= 0x7F && c < 0xA0))
          .isEmpty();
      assertThat(clean.replaceAll("[\\uD800-\\uDBFF][\\uDC00-\\uDFFF]", ""))
          .as("seed %d", seed)
          .doesNotContainPattern("[\\uD800-\\uDFFF\\u202A-\\u202E\\u2066-\\u2069\\u200B]");
      String joined = String.join("", Grapheme.split(clean).stream().map(Grapheme::text).toList());
      assertThat(joined).isEqualTo(clean);
      assertThat(Grapheme.split(clean)).allMatch(c -> c.width() >= 1);
    }
  }

  private static int randomPoint(Random random) {
    return switch (random.nextInt(8)) {
      case 0 -> random.nextInt(0xA0);
      case 1 -> 0x300 + random.nextInt(0x70);
      case 2 -> 0x2000 + random.nextInt(0x70);
      case 3 -> 0x1F000 + random.nextInt(0xB00);
      case 4 -> 0xFE00 + random.nextInt(0x10);
      case 5 -> 0xD800 + random.nextInt(0x800);
      case 6 -> random.nextInt(0x30000);
      default -> 0x200D;
    };
  }

  @ParameterizedTest
  @CsvSource({
    "a, 1",
    "\u00e9, 1",
    "\u4f60\u597d, 4",
    "\ud55c\uae00, 4",
    "\ud83d\ude00, 2",
    "\ud83d\udc68\u200d\ud83d\udc69\u200d\ud83d\udc67, 2",
    "\ud83c\udde9\ud83c\uddea, 2",
    "\ud83d\udc4d\ud83c\udffd, 2",
    "\u2764\ufe0f, 2",
    "\u2764, 1",
    "x\u0323\u0304, 1",
    "\uff21, 2",
    // The widths that wcwidth gives to Hindi, Thai and Tamil, and so most terminals.
    "\u0928\u093f, 2",
    "\u0e17\u0e33\u0e07\u0e32\u0e19, 5",
    "\u0e19\u0e49\u0e33, 2",
    "\u0ba4\u0bae\u0bbf\u0bb4\u0bcd, 4",
    "\u1112\u1161\u11ab, 2",
    "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645, 7",
  })
  void a_text_is_as_wide_as_terminals_show_it(String text, int columns) {
    assertThat(Grapheme.width(text)).isEqualTo(columns);
  }

  @Test
  void joiners_that_belong_to_the_spelling_are_kept() {
    String persian = "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645";
    String hindi = "\u0915\u094d\u200d\u0937";
    assertThat(Sanitizer.text(persian + " " + hindi)).isEqualTo(persian + " " + hindi);
    assertThat(Sanitizer.text("pay\u200cpal \u200cx\u200d")).isEqualTo("paypal x");
    assertThat(Sanitizer.text("\u06cc\u200c\u200c\u062e")).isEqualTo("\u06cc\u200c\u062e");
  }

  @Test
  void truncation_never_splits_a_grapheme_or_exceeds_the_width() {
    assertThat(Grapheme.fit("\u4f60\u597d\u4f60", 4)).isEqualTo("\u4f60~");
    assertThat(Grapheme.fit("general", 7)).isEqualTo("general");
    assertThat(Grapheme.fit("general", 4)).isEqualTo("gen~");
    assertThat(Grapheme.fit("general", 0)).isEmpty();
  }
}
