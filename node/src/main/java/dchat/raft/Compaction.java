package dchat.raft;

import dchat.raft.log.RaftLog;
import java.util.OptionalLong;

/** Decides when to compact the log and how many entries to drop (thesis, section 5.1.3). */
final class Compaction {
  private final RaftSettings settings;
  private boolean underWay;

  private boolean discardsStart;

  Compaction(RaftSettings settings) {
    this.settings = settings;
  }

  /** Returns whether the log has grown enough and no compaction is under way. */
  boolean isDue(RaftLog log) {
    boolean grown =
        log.lastIndex() - log.baseIndex() > settings.compactAfterEntries() || isTooLarge(log);
    return (grown || mustDiscardStart(log)) && !underWay;
  }

  /** Makes a compaction due, however short the log is. The first entry must have been applied. */
  void discardStart() {
    discardsStart = true;
  }

  private boolean mustDiscardStart(RaftLog log) {
    return discardsStart && log.baseIndex() == 0;
  }

  void begin() {
    underWay = true;
  }

  void end() {
    underWay = false;
  }

  /**
   * Returns the index up to which entries may be dropped now, or empty if there are too few to be
   * worth a disk write.
   *
   * @param limit the last index that is no longer needed in the log
   */
  OptionalLong upTo(RaftLog log, long limit) {
    if (mustDiscardStart(log)) {
      return OptionalLong.of(1);
    }
    long worthIt = log.baseIndex() + Math.max(1, (log.lastIndex() - log.baseIndex()) / 4);
    if (limit < worthIt) {
      return OptionalLong.empty();
    }
    // The last entries are kept, so that a peer that was briefly disconnected needs no snapshot.
    long tail = log.indexBeforeTail(settings.keepEntries(), settings.compactAfterBytes() / 2);
    long index = Math.min(limit, tail);
    return index >= worthIt ? OptionalLong.of(index) : OptionalLong.empty();
  }

  private boolean isTooLarge(RaftLog log) {
    return log.sizeBytes() > settings.compactAfterBytes();
  }
}
