package dchat.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeldNoticesTest {
  private long now;
  private final HeldNotices notices = new HeldNotices(() -> now);

  @BeforeEach
  void sendBurst() {
    for (int i = 0; i < HeldNotices.BURST; i++) {
      assertThat(hold("first", 0)).isFalse();
    }
  }

  @Test
  void after_a_burst_notices_wait_for_the_next_write() {
    assertThat(hold("a", 0)).isTrue();
    assertThat(hold("b", 1)).isTrue();
    assertThat(notices.take().utf8String()).isEqualTo("ab");
    assertThat(notices.take().isEmpty()).isTrue();
  }

  @Test
  void one_notice_per_interval_is_sent_at_once() {
    long later = HeldNotices.INTERVAL.toNanos();
    assertThat(hold("a", later - 1)).isTrue();
    assertThat(hold("b", later)).isFalse();
    assertThat(hold("c", later)).isTrue();
  }

  @Test
  void a_reader_that_accepts_nothing_keeps_only_the_latest_notices() {
    hold("x".repeat(HeldNotices.MAX_BYTES), 0);
    hold("latest", 0);
    assertThat(notices.take().utf8String()).isEqualTo("latest");
  }

  private boolean hold(String notice, long nowNanos) {
    now = nowNanos;
    return notices.hold(ByteString.fromString(notice));
  }
}
