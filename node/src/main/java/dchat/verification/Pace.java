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

  /** Leaves a quarter of a core to hashing. */
  private static final long REST_NANOS = 3 * STEP_NANOS;

  private static final long BUSY_FOR_NANOS = Duration.ofMillis(200).toNanos();

  /** The write-ahead log grows until the hashing ends. Beyond this, saving the disk comes first. */
  private static final long MAX_LOG_BYTES = 512L << 20;

  private static final long FLUSH_EVERY_NANOS = Duration.ofMillis(250).toNanos();

  private final LongSupplier appliedIndex;
  private final LongSupplier flushLog;
  private long logBytes;
  private long seenIndex;
  private long stepBegunNanos = System.nanoTime();
  private long busyUntilNanos = stepBegunNanos;
  private long flushedNanos = stepBegunNanos;

  /**
   * @param flushLog as {@link dchat.storage.Database#flushLog}
   */
  Pace(LongSupplier appliedIndex, LongSupplier flushLog) {
    this.flushLog = flushLog;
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
    boolean busy = busyUntilNanos - now > 0;
    if (busy && now - flushedNanos >= FLUSH_EVERY_NANOS) {
      logBytes = flushLog.getAsLong();
      flushedNanos = System.nanoTime();
    } else if (busy && logBytes < MAX_LOG_BYTES) {
      LockSupport.parkNanos(REST_NANOS);
    }
    stepBegunNanos = System.nanoTime();
  }
}
