package dchat.raft;

import java.util.function.LongSupplier;

/**
 * Slows writes down for a peer that needs one snapshot after another. That happens if more is
 * written during a transfer than the leader keeps in its log for peers.
 *
 * <p>A first snapshot never limits writes. During one that follows directly, a budget grows at a
 * rate that fits into the log if this transfer takes up to 1.5 times as long as the last. Writes
 * therefore never stop, and after twice that time the limit ends. Used only on the RaftActor's
 * thread.
 */
final class SnapshotPace {
  /** A command needs a budget of this many times its size, so small ones pass before large ones. */
  private static final int HEADROOM = 4;

  private final long keptBytes;
  private final LongSupplier nanos;
  private boolean transferring;
  private long beganNanos;
  private long endedNanos;
  private long lastDurationNanos;
  private boolean repeated;
  private long writtenBytes;

  SnapshotPace(long keptBytes, LongSupplier nanos) {
    this.keptBytes = keptBytes;
    this.nanos = nanos;
  }

  void transferBegan() {
    transferring = true;
    beganNanos = nanos.getAsLong();
    repeated = lastDurationNanos > 0 && beganNanos - endedNanos < lastDurationNanos;
    writtenBytes = 0;
  }

  void transferEnded() {
    if (transferring) {
      transferring = false;
      endedNanos = nanos.getAsLong();
      lastDurationNanos = endedNanos - beganNanos;
    }
  }

  void written(int bytes) {
    writtenBytes += bytes;
  }

  /** Returns whether a command of this size may be appended now. */
  boolean allows(int bytes) {
    if (!transferring || !repeated) {
      return true;
    }
    double progress = (double) (nanos.getAsLong() - beganNanos) / lastDurationNanos;
    // The last quarter is left for the entries that the log keeps anyway.
    double budget = keptBytes * (0.25 + progress / 3);
    return progress > 2 || writtenBytes + (long) HEADROOM * bytes <= budget;
  }
}
