package dchat.client.demo;

import java.time.Duration;

/** Decides how long to wait for starting nodes. Slow nodes still use CPU time; hung ones don't. */
final class StartWatch {
  static final Duration LIMIT = Duration.ofMinutes(15);
  private static final Duration STALL = Duration.ofMinutes(2);

  private Duration progressAt = Duration.ZERO;
  private long cpuSeconds;

  boolean hasTimedOut(Duration waited, Duration cpuTime) {
    if (cpuTime.toSeconds() != cpuSeconds) {
      cpuSeconds = cpuTime.toSeconds();
      progressAt = waited;
    }
    return waited.minus(progressAt).compareTo(STALL) > 0 || waited.compareTo(LIMIT) > 0;
  }
}
