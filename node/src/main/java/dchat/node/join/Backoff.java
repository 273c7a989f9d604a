package dchat.node.join;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Decides how long to wait between retries, and when to log them. The pauses start short and grow.
 * A line is logged whenever the reason changes, and otherwise every 30 s.
 */
public final class Backoff {
  private static final long REPEAT_NANOS = Duration.ofSeconds(30).toNanos();

  private final Duration firstPause;
  private final Duration longestPause;
  private final RandomGenerator random;
  private Duration pause;
  private String loggedReason = "";
  private long loggedNanos;

  public Backoff(Duration firstPause, Duration longestPause, RandomGenerator random) {
    this.firstPause = firstPause;
    this.longestPause = longestPause;
    this.random = random;
    this.pause = firstPause;
  }

  /**
   * Returns the next pause: a random part of a length that doubles each time, at least half of it.
   */
  public Duration next() {
    long length = pause.toMillis();
    pause =
        pause.multipliedBy(2).compareTo(longestPause) > 0 ? longestPause : pause.multipliedBy(2);
    return Duration.ofMillis(random.nextLong(length / 2, length + 1));
  }

  /** Starts again with short pauses, after progress. */
  void reset() {
    pause = firstPause;
  }

  /** Returns whether {@code reason} should be logged now. */
  boolean isWorthLogging(String reason) {
    long now = System.nanoTime();
    if (reason.equals(loggedReason) && now - loggedNanos < REPEAT_NANOS) {
      return false;
    }
    loggedReason = reason;
    loggedNanos = now;
    return true;
  }
}
