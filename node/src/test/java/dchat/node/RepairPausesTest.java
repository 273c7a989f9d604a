package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RepairPausesTest {

  @Test
  void repairs_slow_down_after_the_third_and_are_forgotten_after_a_day() {
    var pauses = new RepairPauses();
    assertThat(LongStream.range(0, 6).mapToObj(pauses::next).map(Duration::toMinutes))
        .containsExactly(0L, 0L, 0L, 1L, 2L, 4L);
    assertThat(pauses.next(Duration.ofHours(25).toNanos())).isZero();
  }
}
