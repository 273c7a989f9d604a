package dchat.raft;

import dchat.raft.cluster.RaftStatus.Progress;
import java.time.Duration;

/**
 * Decides whether this node has caught up with its cluster.
 *
 * <p>A number of entries can't tell: a thousand are applied in a moment, or take minutes if they
 * contain files. So the lag is measured in time, in rounds (thesis, section 4.2.1). A round begins
 * with the latest commit index that the node has heard of, and ends when that index is applied. It
 * takes more to fall behind than to catch up, so that a busy node doesn't keep changing its state.
 */
final class CatchUp {
  /** A round that ends within this time shows that the node is up to date. */
  static final Duration QUICK_ROUND = Duration.ofSeconds(1);

  static final Duration DELAYED_AFTER = Duration.ofSeconds(2);

  /** Long, because a slow command holds up all nodes at once, and some have to stay in service. */
  static final Duration BEHIND_AFTER = Duration.ofSeconds(10);

  /** A node that has had no leader for longer than an election may have missed any amount. */
  static final Duration ABSENT_AFTER = Duration.ofSeconds(3);

  private Progress progress = Progress.CATCHING_UP;
  private long snapshotIndex;
  private long hadLeaderNanos;
  private boolean isInRound;
  private long roundIndex;
  private long roundBegunNanos;

  void onPeerMessage(PeerMessage message) {
    if (message instanceof PeerMessage.InstallSnapshot chunk) {
      snapshotOffered(chunk.meta().lastIndex());
    }
  }

  /** Returns the replica's progress. Call it after every message, because it measures times. */
  Progress update(Replica replica) {
    if (replica.leader().isEmpty()) {
      return withoutLeader(replica.nanos());
    }
    long applied = replica.appliedIndex();
    boolean hasAppliedInTerm =
        replica.log().knowsTerm(applied) && replica.log().term(applied) == replica.term();
    return withLeader(replica.nanos(), replica.heardCommitIndex(), applied, hasAppliedInTerm);
  }

  /** Notes that a leader is sending a snapshot that ends at this index. */
  void snapshotOffered(long index) {
    snapshotIndex = Math.max(snapshotIndex, index);
  }

  /** Returns the highest index that is known to be committed, from messages or from a snapshot. */
  long committed(long heardCommitIndex) {
    return Math.max(heardCommitIndex, snapshotIndex);
  }

  /** Returns the progress of a node that knows no leader, and so can't learn what it lacks. */
  Progress withoutLeader(long nanos) {
    noteAbsence(nanos);
    return progress;
  }

  /**
   * Returns the progress of a node that leads or follows a leader.
   *
   * @param hasAppliedInTerm whether the last applied entry is from the leader's term. Until a new
   *     leader has committed such an entry, its commit index may be far too low
   */
  Progress withLeader(
      long nanos, long heardCommitIndex, long appliedIndex, boolean hasAppliedInTerm) {
    noteAbsence(nanos);
    hadLeaderNanos = nanos;
    long committed = committed(heardCommitIndex);
    if (appliedIndex < snapshotIndex) {
      progress = Progress.RECEIVING_SNAPSHOT;
      isInRound = false;
    } else if (hasAppliedInTerm && appliedIndex >= committed) {
      progress = Progress.UP_TO_DATE;
      isInRound = false;
    } else if (!isInRound) {
      progress = progress.isCatchingUp() ? Progress.CATCHING_UP : progress;
      beginRound(nanos, committed);
    } else {
      continueRound(nanos, committed, hasAppliedInTerm && appliedIndex >= roundIndex);
    }
    return progress;
  }

  private void continueRound(long nanos, long committed, boolean isComplete) {
    long lasted = nanos - roundBegunNanos;
    if (isComplete && lasted <= QUICK_ROUND.toNanos()) {
      progress = Progress.UP_TO_DATE;
    } else if (lasted > BEHIND_AFTER.toNanos()) {
      progress = Progress.CATCHING_UP;
    } else if (lasted > DELAYED_AFTER.toNanos() && progress == Progress.UP_TO_DATE) {
      progress = Progress.DELAYED;
    }
    if (isComplete) {
      beginRound(nanos, committed);
    }
  }

  private void beginRound(long nanos, long committed) {
    isInRound = true;
    roundIndex = committed;
    roundBegunNanos = nanos;
  }

  private void noteAbsence(long nanos) {
    if (nanos - hadLeaderNanos > ABSENT_AFTER.toNanos()) {
      progress = Progress.CATCHING_UP;
      isInRound = false;
    }
  }
}
