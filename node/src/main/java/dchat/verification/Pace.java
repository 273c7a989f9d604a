package dchat.verification;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Slows hashing down while entries arrive, so that messages don't wait for a processor. An idle
 * node hashes at full speed. Used by one thread.
 */
final class Pace {

  /** Shorter than a message takes, so a message that does wait is hardly delayed. */
  private static final long STEP_NANOS = Duration.ofNanos(500_000).toNanos();

  /** Leaves an eighth of a core to hashing. */
  private static final long REST_NANOS = 7 * STEP_NANOS;

  private static final long BUSY_FOR_NANOS = Duration.ofMillis(200).toNanos();

  private final LongSupplier appliedIndex;
  private long seenIndex;
  private long stepBegunNanos = System.nanoTime();
  private long busyUntilNanos = stepBegunNanos;

  Pace(LongSupplier appliedIndex) {
    this.appliedIndex = appliedIndex;
    seenIndex = appliedIndex.getAsLong();
  }

  /** Pauses if a step is over and the node is busy. */
  void pauseIfDue() {
    long now = System.nanoTime();
    if (now - stepBegunNanos < STEP_NANOS) {
      return;
    }
    long index = appliedIndex.getAsLong();
    if (index != seenIndex) {
      seenIndex = index;
      busyUntilNanos = now + BUSY_FOR_NANOS;
    }
    if (busyUntilNanos - now > 0) {
      LockSupport.parkNanos(REST_NANOS);
    }
    stepBegunNanos = System.nanoTime();
  }
}
