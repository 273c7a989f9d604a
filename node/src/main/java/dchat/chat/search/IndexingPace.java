package dchat.chat.search;

import java.time.Duration;

/**
 * Decides whether the search index may use CPU time now. A busy node needs its cores for the chat,
 * so indexing gets only a thirtieth of one. Times are nanoseconds of a clock that never jumps.
 */
final class IndexingPace {
  private static final long BUSY_ENTRIES_PER_SECOND = 100;

  /** The rest after a step on a busy node, relative to the time that the step took. */
  private static final int RESTS_PER_STEP = 29;

  /** What indexing may do. */
  enum Turn {
    /** Few entries arrive, so it may catch up at full speed. */
    CALM,
    /** It may take one small step. */
    BUSY,
    /** The node is still busy, and the last step has used up the share. */
    REST
  }

  private long appliedBefore;
  private long lookedAt;
  private long restsUntil;

  IndexingPace(long now) {
    lookedAt = now;
    restsUntil = now;
  }

  /** Judges the load by the entries that were applied since the last look. */
  Turn look(long appliedIndex, long now) {
    boolean busy = isBusy(appliedIndex, now);
    appliedBefore = appliedIndex;
    lookedAt = now;
    if (!busy) {
      return Turn.CALM;
    }
    return now - restsUntil < 0 ? Turn.REST : Turn.BUSY;
  }

  /** Returns whether load has arrived during a step. A few entries in a short step aren't load. */
  boolean hasBecomeBusy(long appliedIndex, long now) {
    return appliedIndex - appliedBefore > BUSY_ENTRIES_PER_SECOND && isBusy(appliedIndex, now);
  }

  private boolean isBusy(long appliedIndex, long now) {
    long millis = Math.max(1, sinceLook(now).toMillis());
    return appliedBefore > 0
        && (appliedIndex - appliedBefore) * 1_000 / millis > BUSY_ENTRIES_PER_SECOND;
  }

  /** Records the end of the step that began with the last look. */
  void busyStepEnded(long now) {
    restsUntil = now + (now - lookedAt) * RESTS_PER_STEP;
  }

  Duration sinceLook(long now) {
    return Duration.ofNanos(now - lookedAt);
  }
}
