package dchat.client.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.fake.Contrast;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class TourScreenTest {
  private static final String LONG = "all hashes agree ".repeat(9).strip();

  private final StringWriter out = new StringWriter();

  @Test
  void a_terminal_of_80_columns_breaks_no_word() {
    var screen = new TourScreen(new PrintWriter(out), true, false);

    screen.chapter(LONG);
    screen.note(LONG);
    screen.unknown("ann", LONG);
    screen.failed(LONG);
    screen.gaveUp(LONG);
    screen.passed(LONG, Duration.ofMillis(93_580));
    screen.notPassed(LONG);
    screen.notReached(LONG);
    screen.verdict(true, LONG);

    String text = out.toString().replace("\r\u001b[K", "");
    assertThat(text.lines()).allMatch(row -> row.length() < 80);
    assertThat(text.split("\\s+")).filteredOn("hashes"::equals).hasSize(9 * 9);
    assertThat(text).contains("93.58 s");
  }

  @Test
  void every_colour_is_readable_on_black_and_on_white() {
    var screen = new TourScreen(new PrintWriter(out), true, true);
    screen.waiting("gray");
    screen.verdict(true, "green");
    screen.verdict(false, "red");

    var colours = Pattern.compile("38;5;(\\d+)(?:;48;5;(\\d+))?m").matcher(out.toString());
    assertThat(colours.results())
        .hasSize(3)
        .allSatisfy(
            ink -> {
              int letters = Contrast.rgb(Integer.parseInt(ink.group(1)));
              for (int usual : new int[] {0x000000, 0xFFFFFF}) {
                int behind =
                    ink.group(2) == null ? usual : Contrast.rgb(Integer.parseInt(ink.group(2)));
                assertThat(Contrast.between(letters, behind)).isGreaterThan(Contrast.READABLE);
              }
            });
  }

  @Test
  void a_pipe_gets_whole_lines() {
    new TourScreen(new PrintWriter(out), false, false).note(LONG);

    assertThat(out.toString()).isEqualTo("    -- " + LONG + "\n");
  }
}
