package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SnapshotPaceTest {
  private static final int MIB = 1 << 20;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private long now;
  private final SnapshotPace pace = new SnapshotPace(64 * MIB, () -> now);

  @Test
  void a_first_snapshot_and_a_much_later_one_limit_nothing() {
    pace.transferBegan();
    pace.written(500 * MIB);
    assertThat(pace.allows(MIB)).isTrue();
    pass(MINUTE);
    pace.transferEnded();
    pass(MINUTE);
    pace.transferBegan();
    pace.written(500 * MIB);
    assertThat(pace.allows(MIB)).isTrue();
  }

  @Test
  void large_commands_are_refused_first_and_no_message_overtakes_another() {
    beginSecondTransferAfter(MINUTE);
    pace.written(16 * MIB);
    assertThat(pace.allows(MIB)).isFalse();
    assertThat(pace.allows(30_000)).isTrue();
    pace.written(30_000);
    assertThat(pace.allows(30_000)).isFalse();
    now += MINUTE.toNanos();
    assertThat(pace.allows(1)).isFalse();
    pace.onTick();
    assertThat(pace.allows(MIB)).isTrue();
  }

  @Test
  void the_limit_ends_after_twenty_minutes_however_long_the_first_transfer_took() {
    beginSecondTransferAfter(Duration.ofHours(5));
    pace.written(500 * MIB);
    pass(Duration.ofMinutes(20));
    assertThat(pace.allows(1)).isFalse();
    pass(Duration.ofSeconds(1));
    assertThat(pace.allows(MIB)).isTrue();
  }

  private void beginSecondTransferAfter(Duration first) {
    pace.transferBegan();
    pass(first);
    pace.transferEnded();
    pace.transferBegan();
  }

  private void pass(Duration time) {
    now += time.toNanos();
    pace.onTick();
  }
}
