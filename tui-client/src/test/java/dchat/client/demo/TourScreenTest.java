package dchat.client.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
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
  void a_pipe_gets_whole_lines() {
    new TourScreen(new PrintWriter(out), false, false).note(LONG);

    assertThat(out.toString()).isEqualTo("    -- " + LONG + "\n");
  }
}
