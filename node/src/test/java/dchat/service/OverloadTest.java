package dchat.service;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OverloadTest {
  private static final Duration LATE = Duration.ofSeconds(2);

  private final Overload overload = new Overload();

  private boolean warnsAfter(int samples, Duration queue, Duration admission) {
    for (int i = 0; i < samples; i++) {
      overload.sample(queue, admission, Overload.Streams.UNKNOWN, 0);
    }
    return overload.warning(new NodeId("node1")).isPresent();
  }

  @Test
  void a_pause_and_repeated_failovers_raise_no_alarm() {
    assertThat(warnsAfter(1, Duration.ofHours(1), Duration.ofHours(1))).isFalse();
    for (int i = 0; i < 5; i++) {
      assertThat(warnsAfter(15, LATE, LATE)).isFalse();
      assertThat(warnsAfter(30, ZERO, ZERO)).isFalse();
    }
  }

  private boolean warnsAfterRefusals(int count, int samplesBetween) {
    boolean warns = false;
    for (int i = 0; i < count; i++) {
      overload.refused();
      warns = warnsAfter(samplesBetween, ZERO, ZERO);
    }
    return warns;
  }

  @Test
  void a_minute_of_refusals_raises_a_warning_that_clears_by_itself() {
    assertThat(warnsAfterRefusals(50, 1)).isFalse();
    assertThat(warnsAfter(31, ZERO, ZERO)).isFalse();
    assertThat(warnsAfterRefusals(10, 40)).isFalse();
    assertThat(warnsAfterRefusals(8, 10)).isTrue();
    assertThat(overload.warning(new NodeId("node1")).orElseThrow()).contains("node1 is full");
    assertThat(warnsAfter(30, ZERO, ZERO)).isFalse();
  }

  @Test
  void either_delay_raises_a_warning_that_outlasts_a_short_calm() {
    assertThat(warnsAfter(1000, LATE, ZERO)).isTrue();
    assertThat(warnsAfter(10, ZERO, ZERO)).isTrue();
    assertThat(warnsAfter(10, ZERO, ZERO)).isFalse();
    assertThat(warnsAfter(20, ZERO, LATE)).isTrue();
  }
}
