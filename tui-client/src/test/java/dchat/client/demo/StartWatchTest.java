package dchat.client.demo;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StartWatchTest {
  private final StartWatch watch = new StartWatch();

  @Test
  void slow_nodes_get_a_quarter_of_an_hour() {
    for (int minute = 0; minute <= 16; minute++) {
      assertThat(watch.hasTimedOut(ofMinutes(minute), ofSeconds(minute))).isEqualTo(minute == 16);
    }
  }

  @Test
  void hung_nodes_get_two_minutes() {
    for (int minute = 1; minute <= 4; minute++) {
      assertThat(watch.hasTimedOut(ofMinutes(minute), ofSeconds(3))).isEqualTo(minute == 4);
    }
  }
}
