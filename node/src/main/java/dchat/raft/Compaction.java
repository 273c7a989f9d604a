package dchat.raft;

import dchat.raft.log.RaftLog;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides when to compact the log and how many entries to drop (thesis, section 5.1.3). */
final class Compaction {
  /** Once an hour with the default age. Each look can cost a flush of the state. */
  private static final int LOOKS_PER_AGE = 18;

  private record Look(long nanos, long appliedIndex) {}

  private final RaftSettings settings;
  private final StateMachine stateMachine;
  private boolean underWay;

  private boolean discardsStart;

  private Optional<Look> lastLook = Optional.empty();

  /** The last entry that is too old to be kept for any peer. */
  private long oldIndex;

  Compaction(RaftSettings settings, StateMachine stateMachine) {
    this.settings = settings;
    this.stateMachine = stateMachine;
  }

  /**
   * Looks for old entries from time to time. Only those count that were applied at the previous
   * look, so peers have time to fetch them also after a jump of the clocks or a long stop.
   */
  void onApplied(RaftLog log, long appliedIndex, long nanos) {
    if (lastLook.isPresent()) {
      if (nanos - lastLook.get().nanos() < settings.compactAfterAge().toNanos() / LOOKS_PER_AGE) {
        return;
      }
      long before = log.lastTimestampMillis() - settings.compactAfterAge().toMillis();
      oldIndex = log.lastIndexBefore(before, lastLook.get().appliedIndex());
    }
    lastLook = Optional.of(new Look(nanos, appliedIndex));
  }

  /** Returns whether the log is long or old enough, and no compaction is under way. */
  boolean isDue(RaftLog log) {
    boolean grown =
        log.lastIndex() - log.baseIndex() > settings.compactAfterEntries() || isTooLarge(log);
    return (grown || dropsOld(log, oldIndex) || mustDiscardStart(log)) && !underWay;
  }

  /**
   * Old entries stay while a peer might get no snapshot instead: a contradicted state isn't sent,
   * and an earlier version can't install it. Followers keep them, too, because they may lead next.
   */
  private boolean dropsOld(RaftLog log, long upTo) {
    return upTo > log.baseIndex()
        && !stateMachine.isContradicted()
        && stateMachine.formatInUse() >= stateMachine.readableFormat();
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
   * @param stored the last index that the state contains
   * @param peersHave the last index that no peer needs from the log
   */
  OptionalLong upTo(RaftLog log, long stored, long peersHave) {
    if (mustDiscardStart(log)) {
      return OptionalLong.of(1);
    }
    long old = Math.min(oldIndex, stored);
    return dropsOld(log, old) ? OptionalLong.of(old) : bySize(log, Math.min(stored, peersHave));
  }

  private OptionalLong bySize(RaftLog log, long limit) {
    long worthIt = log.baseIndex() + Math.max(1, (log.lastIndex() - log.baseIndex()) / 4);
    if (limit < worthIt) {
      return OptionalLong.empty();
    }
    // The last entries are kept, so that a peer that was briefly disconnected needs no snapshot.
    long tail = log.indexBeforeTail(settings.keepEntries(), settings.keepBytes());
    long index = Math.min(limit, tail);
    return index >= worthIt ? OptionalLong.of(index) : OptionalLong.empty();
  }

  private boolean isTooLarge(RaftLog log) {
    return log.sizeBytes() > settings.compactAfterBytes();
  }
}
