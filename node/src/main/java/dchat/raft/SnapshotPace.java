package dchat.raft;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Slows writes down for a peer that needs one snapshot after another. That happens if more is
 * written during a transfer than the leader keeps in its log for peers.
 *
 * <p>A first snapshot never limits writes. During one that follows directly, a budget grows at a
 * rate that fits into the log if this transfer takes up to 1.5 times as long as the last. After
 * twice that time the limit ends. Used only on the RaftActor's thread.
 */
final class SnapshotPace {
  /**
   * Smaller commands are all treated alike, and the budget grows only at a tick. So in a batch of
   * messages, none overtakes one that was refused.
   */
  private static final int LARGE_BYTES = 64 * 1024;

  /** A large command needs this many times its size, which leaves room for small ones. */
  private static final int HEADROOM = 4;

  /** With the default log size, this leaves writes at least 36 KiB/s. */
  private static final long LONGEST_NANOS = Duration.ofMinutes(10).toNanos();

  private final long keptBytes;
  private final LongSupplier nanos;
  private boolean transferring;
  private long beganNanos;
  private long endedNanos;
  private long lastDurationNanos;
  private boolean limited;
  private double progress;
  private long writtenBytes;

  SnapshotPace(long keptBytes, LongSupplier nanos) {
    this.keptBytes = keptBytes;
    this.nanos = nanos;
  }

  /**
   * Limits writes only if this transfer begins soon after the last completed one. A peer whose
   * transfers keep failing therefore can't slow writes for long.
   */
  void transferBegan() {
    transferring = true;
    beganNanos = nanos.getAsLong();
    limited = lastDurationNanos > 0 && beganNanos - endedNanos < lastDurationNanos;
    progress = 0;
    writtenBytes = 0;
  }

  void transferEnded() {
    if (transferring) {
      transferring = false;
      limited = false;
      endedNanos = nanos.getAsLong();
      lastDurationNanos = Math.min(endedNanos - beganNanos, LONGEST_NANOS);
    }
  }

  void onTick() {
    if (limited) {
      progress = (double) (nanos.getAsLong() - beganNanos) / lastDurationNanos;
      limited = progress <= 2;
    }
  }

  void written(int bytes) {
    writtenBytes += bytes;
  }

  /** Returns whether a command of this size may be appended now. */
  boolean allows(int bytes) {
    long needed = bytes < LARGE_BYTES ? 0 : (long) HEADROOM * bytes;
    // The budget grows from 1/4 of the log to 3/4 at a progress of 1.5. The last quarter is left
    // for the entries that the log keeps anyway.
    return !limited || writtenBytes + needed <= keptBytes * (0.25 + progress / 3);
  }
}
