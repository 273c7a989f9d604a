package dchat.raft.cluster;

import java.util.Optional;

/**
 * What a node knows about itself and its cluster at one moment. The {@code RaftActor} publishes a
 * new status after each change.
 *
 * @param leader the leader of {@code term}; empty during an election
 * @param lastLogIndex index of the last entry in this node's log, committed or not
 * @param commitIndex the highest index of this node's log that it knows to be committed
 * @param heardCommitIndex the highest committed index that a leader has announced, even if this
 *     node's log doesn't reach that far. See {@link #lag}
 * @param appliedIndex the highest index that this node has applied
 * @param admitted whether the node knows that the cluster has accepted its disk. Before that, its
 *     vote doesn't count
 * @param removed whether the node knows that the cluster continues without it
 * @param trouble why the node can't take part at the moment, for example a failed disk write
 * @param progress whether the node keeps up with what the cluster commits
 * @param noLeaderCause the state of the voters, if an election takes longer than usual
 */
public record RaftStatus(
    NodeId self,
    Role role,
    long term,
    Optional<Member> leader,
    long lastLogIndex,
    long commitIndex,
    long heardCommitIndex,
    long appliedIndex,
    Membership membership,
    boolean admitted,
    boolean removed,
    Optional<String> trouble,
    Progress progress,
    Optional<String> noLeaderCause) {

  /** The status of a node that keeps up. */
  public RaftStatus(
      NodeId self,
      Role role,
      long term,
      Optional<Member> leader,
      long lastLogIndex,
      long commitIndex,
      long heardCommitIndex,
      long appliedIndex,
      Membership membership,
      boolean admitted,
      boolean removed,
      Optional<String> trouble) {
    this(
        self,
        role,
        term,
        leader,
        lastLogIndex,
        commitIndex,
        heardCommitIndex,
        appliedIndex,
        membership,
        admitted,
        removed,
        trouble,
        Progress.UP_TO_DATE,
        Optional.empty());
  }

  /** The role of a node (paper, section 5.1). */
  public enum Role {
    /** Reads its journal and doesn't take part in the cluster yet. */
    RECOVERING,
    FOLLOWER,
    /** Finds out whether it could win before it starts a new term (thesis, section 9.6). */
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
  }

  /** How well a node keeps up with what the cluster commits. */
  public enum Progress {
    /** Applies entries a moment after they are committed. */
    UP_TO_DATE,
    /** Was up to date, and has lagged for a few seconds. */
    DELAYED,
    /** Keeps up, but for some time has been seconds slower than a majority of the voters. */
    LATE,
    /** Lacks what was committed a long time ago, or while it was away. */
    CATCHING_UP,
    /** Catches up by receiving or installing a snapshot. */
    RECEIVING_SNAPSHOT,
    /** Can't follow the cluster that counts it as a member, because it has another history. */
    DIVERGED;

    public boolean isCatchingUp() {
      return this == CATCHING_UP || this == RECEIVING_SNAPSHOT;
    }
  }

  /** Returns how many committed entries this node hasn't applied, as far as it knows. */
  public long lag() {
    return Math.max(0, heardCommitIndex - appliedIndex);
  }

  /** Returns whether the cluster works, and this node's state is out of date. */
  public boolean isCatchingUp() {
    return leader.isPresent() && progress.isCatchingUp();
  }

  /** Returns whether this node's readers should move to another one. */
  public boolean isStale() {
    return isCatchingUp() || leader.isPresent() && progress == Progress.LATE;
  }

  /** Returns a sentence about this node if it is {@link Progress#LATE}. */
  public Optional<String> lateness() {
    return progress == Progress.LATE
        ? Optional.of(self + " delivers messages seconds later than the other nodes.")
        : Optional.empty();
  }

  /**
   * Returns whether this node is catching up, or has lagged by more than {@code maxLag} entries for
   * seconds. A busy cluster commits thousands of entries in a moment, so their number alone says
   * nothing.
   */
  public boolean isBehind(long maxLag) {
    boolean lags = progress == Progress.DELAYED || progress == Progress.LATE;
    return isCatchingUp() || lags && lag() > maxLag;
  }

  /** Returns whether this node has no data and knows no voter, so a leader has to contact it. */
  public boolean awaitsCluster() {
    return role != Role.RECOVERING && lastLogIndex == 0 && membership.voters().isEmpty();
  }

  public boolean isLeader() {
    return role == Role.LEADER;
  }
}
