package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sender that always has more to send, on a modelled line. */
class SendWindowTest {
  private static final int MESSAGE = 16 * 1024;
  private static final int MAX = 4 << 20;

  private record Answer(SendWindow.Sent sent, long nanos) {}

  private final SendWindow window = new SendWindow(MESSAGE, MAX, 1.5);
  private final Deque<Answer> answers = new ArrayDeque<>();
  private long now;
  private long lineFreeNanos;
  private long longestQueueNanos;

  /** Returns the share of the line that was used. */
  private double send(Duration time, int roundTripMillis, int mbit) {
    long transmission = MESSAGE * 8_000L / mbit;
    long end = now + time.toNanos();
    long busy = 0;
    longestQueueNanos = 0;
    while (now < end) {
      while (window.hasRoom()) {
        longestQueueNanos = Math.max(longestQueueNanos, lineFreeNanos - now);
        lineFreeNanos = Math.max(lineFreeNanos, now) + transmission;
        long answered = lineFreeNanos + roundTripMillis * 1_000_000L;
        answers.add(new Answer(window.sent(MESSAGE, now), answered));
      }
      Answer answer = answers.remove();
      now = Math.max(now, answer.nanos());
      window.answered(answer.sent(), now);
      busy += transmission;
    }
    return (double) busy / time.toNanos();
  }

  @ParameterizedTest
  @CsvSource({"80, 20", "250, 20", "20, 100", "150, 5", "1, 1000"})
  void fills_the_line_with_a_queue_below_a_round_trip(int roundTripMillis, int mbit) {
    double used = send(Duration.ofMinutes(2), roundTripMillis, mbit);

    assertThat(used).isGreaterThan(0.9);
    assertThat(longestQueueNanos).isLessThan(roundTripMillis * 1_000_000L);
  }

  @Test
  void fills_a_line_that_has_become_longer() {
    send(Duration.ofSeconds(5), 1, 20);
    send(SendWindow.MEMORY, 150, 20);

    assertThat(send(Duration.ofMinutes(1), 150, 20)).isGreaterThan(0.9);
  }

  @Test
  void shrinks_when_the_line_has_become_narrower() {
    send(Duration.ofSeconds(5), 80, 100);
    send(Duration.ofSeconds(10), 80, 5);
    send(Duration.ofSeconds(5), 80, 5);

    assertThat(longestQueueNanos).isLessThan(Duration.ofMillis(80).toNanos());
  }

  @Test
  void stays_within_its_maximum() {
    send(Duration.ofSeconds(20), 250, 1000);

    assertThat(window.bytes()).isEqualTo(MAX);
  }

  @Test
  void a_dropped_message_makes_room_and_measures_nothing() {
    SendWindow.Sent sent = window.sent(MESSAGE, 0);
    assertThat(window.hasRoom()).isFalse();

    window.dropped(sent);

    assertThat(window.hasRoom()).isTrue();
    assertThat(window.shortest()).isZero();
  }
}
