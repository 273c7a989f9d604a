package dchat.chat.retention;

import java.time.Duration;
import java.util.Optional;

/**
 * The time that erasure goes by. It advances by what the leader's monotonic clock has measured, and
 * never beyond the log's time. So a clock that is set ahead erases nothing.
 *
 * <p>Nobody measures during an election or while the cluster is off, which leaves a gap between the
 * two times. A gap of up to a day closes after it has lasted an hour. A larger one looks exactly
 * like a wrong clock, so it stays until an owner confirms the time.
 *
 * @param countedAtMillis milliseconds since 1970
 * @param clockAtMillis the log's time when this was last counted
 * @param gapMillis the part of the gap that will close by itself
 * @param gapLastedMillis for how long that part has existed
 */
public record CountedTime(
    long countedAtMillis, long clockAtMillis, long gapMillis, long gapLastedMillis) {

  /** Smaller gaps are left open, so that waiting for them doesn't delay a larger one. */
  private static final long MIN_GAP_MILLIS = Duration.ofMinutes(1).toMillis();

  private static final long MAX_GAP_MILLIS = Duration.ofDays(1).toMillis();
  private static final long GAP_CLOSES_AFTER_MILLIS = Duration.ofHours(1).toMillis();

  static CountedTime from(long atMillis) {
    return new CountedTime(atMillis, atMillis, 0, 0);
  }

  /** Returns how far the clock is ahead, if an owner has to confirm that. */
  public Optional<Duration> unconfirmedGap() {
    long gap = clockAtMillis - countedAtMillis;
    return gap > MAX_GAP_MILLIS ? Optional.of(Duration.ofMillis(gap)) : Optional.empty();
  }

  /**
   * @param atMillis the log's time
   */
  CountedTime after(long passedMillis, long atMillis) {
    long counted = countedAtMillis + Math.min(passedMillis, atMillis - countedAtMillis);
    long gap = atMillis - counted;
    if (gap < MIN_GAP_MILLIS || gap > MAX_GAP_MILLIS) {
      return new CountedTime(counted, atMillis, 0, 0);
    }
    if (gapMillis == 0) {
      return new CountedTime(counted, atMillis, gap, 0);
    }
    // Only the part that was there all the time has lasted.
    long lasting = Math.min(gapMillis, gap);
    return passedMillis < GAP_CLOSES_AFTER_MILLIS - gapLastedMillis
        ? new CountedTime(counted, atMillis, lasting, gapLastedMillis + passedMillis)
        : from(counted + lasting).after(0, atMillis);
  }

  /**
   * @param reachedMillis a time that has come, as an owner says
   * @param atMillis the log's time
   */
  CountedTime confirmed(long reachedMillis, long atMillis) {
    return reachedMillis > countedAtMillis
        ? from(Math.min(reachedMillis, atMillis)).after(0, atMillis)
        : after(0, atMillis);
  }
}
