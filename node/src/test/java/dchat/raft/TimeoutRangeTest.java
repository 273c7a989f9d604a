package dchat.raft;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From pings and stalls to timeouts. */
class TimeoutRangeTest {
  private static final long MILLIS = 1_000_000;

  private final RoundTrip roundTrip = new RoundTrip(ofMillis(100), 0);
  private final Stalls stalls = new Stalls();
  private long now;

  private static RaftSettings settings(String overrides) {
    return RaftSettings.from(
        ConfigFactory.parseString(overrides)
            .withFallback(ConfigFactory.load().getConfig("dchat.raft")));
  }

  @ParameterizedTest
  @CsvSource({
    // round trip, stalls, shortest and longest election timeout, contact timeout
    "0, 0, 300, 500, 500",
    "19, 60000, 300, 500, 500",
    "30, 0, 300, 500, 720",
    "80, 0, 440, 640, 1920",
    "80, 60000, 1920, 2120, 1920",
    "150, 0, 650, 950, 3600",
    "150, 1200, 2400, 2700, 3600",
    "250, 0, 950, 1450, 4000",
    "600, 0, 2000, 3200, 4000",
    "60000, 60000, 4000, 6000, 6000"
  })
  void timeouts_follow_the_line(long millis, long stalled, long min, long max, long contact) {
    assertThat(TimeoutRange.suiting(settings(""), ofMillis(millis), ofMillis(stalled)))
        .isEqualTo(new TimeoutRange(ofMillis(min), ofMillis(max)));
    assertThat(TimeoutRange.contactTimeout(settings(""), ofMillis(millis))).hasMillis(contact);
  }

  @Test
  void the_settings_count_even_above_the_ceiling() {
    RaftSettings slow = settings("election-timeout { min = 8 s, max = 12 s }");

    assertThat(TimeoutRange.suiting(slow, ofMillis(600), ofMillis(9_000)))
        .isEqualTo(TimeoutRange.configured(slow));
    assertThat(TimeoutRange.contactTimeout(slow, ofMillis(600))).hasSeconds(12);
  }

  @Test
  void slow_first_answers_and_a_busy_machine_do_not_count() {
    answerAfter(900);
    answerAfter(400);
    assertThat(roundTrip.latest()).isEmpty();

    answerAfter(1);
    for (int busy = 1; busy < RoundTrip.WINDOW; busy++) {
      answerAfter(250);
    }
    assertThat(roundTrip.latest()).contains(ofMillis(1));

    answerAfter(250);
    assertThat(roundTrip.latest()).as("a line that has become slow").contains(ofMillis(250));
  }

  @Test
  void the_answers_after_an_outage_count_once() {
    for (int i = 0; i < RoundTrip.WINDOW; i++) {
      answerAfter(1);
    }
    now += 60_000 * MILLIS;
    assertThat(roundTrip.current(now)).isEmpty();

    for (int seconds = 59; seconds > 0; seconds--) {
      roundTrip.answered(now, now - seconds * 1_000 * MILLIS);
    }

    assertThat(roundTrip.current(now)).contains(ofMillis(1));
  }

  @Test
  void only_a_peer_that_answers_is_pinged_more_than_once_a_second() {
    assertThat(roundTrip.startPing(0, true)).isTrue();
    assertThat(roundTrip.startPing(999 * MILLIS, true)).isFalse();
    assertThat(roundTrip.startPing(1_000 * MILLIS, true)).isTrue();

    for (int i = 0; i < RoundTrip.WINDOW; i++) {
      answerAfter(1);
    }
    assertThat(roundTrip.startPing(1_100 * MILLIS, false)).isFalse();
    assertThat(roundTrip.startPing(1_100 * MILLIS, true)).isTrue();
  }

  @Test
  void the_four_longest_stalls_count_for_a_minute_once_stalls_are_frequent() {
    long sent = 0;
    for (long stall : new long[] {0, 200, 500, 149, 300, 160, 400, 150, 150, 150}) {
      assertThat(stalls.sumOfLongest(now)).isZero();
      sent += 100;
      now += (100 + stall) * MILLIS;
      stalls.arrived(1, sent, now);
    }

    assertThat(stalls.sumOfLongest(now)).hasMillis(1_400);
    assertThat(stalls.sumOfLongest(now + Stalls.MEMORY.toNanos())).isZero();
  }

  @Test
  void a_leader_that_hangs_or_is_replaced_is_no_stall() {
    stalls.arrived(1, 0, 0);

    assertThat(stalls.arrived(1, 2_000, 2_000 * MILLIS)).isFalse();
    assertThat(stalls.arrived(2, 2_000, 4_000 * MILLIS)).isFalse();
    assertThat(stalls.arrived(2, -60_000, 4_100 * MILLIS)).as("a clock set back").isFalse();
  }

  private void answerAfter(long millis) {
    now += millis * MILLIS;
    roundTrip.answered(now, now - millis * MILLIS);
  }
}
