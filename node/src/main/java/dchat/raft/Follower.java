package dchat.raft;

import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.LogEntry;
import dchat.raft.log.PersistentState;
import dchat.raft.log.RaftLog;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Follows the leader of its term, or waits for one (paper, sections 5.2 and 5.3). */
final class Follower extends Role {
  /** The log matches the leader's up to here, as its messages of this term have shown. */
  private long verifiedIndex;

  /** The end of the leader's log when it first contradicted this one. */
  private long contradictingEnd = Long.MAX_VALUE;

  private boolean mustAccept;
  private long readRound;

  Follower(Replica replica, String reason) {
    super(replica, reason);
  }

  @Override
  RaftStatus.Role name() {
    return RaftStatus.Role.FOLLOWER;
  }

  @Override
  Role onElectionTimeout() {
    replica.leaderUnknown("the leader stopped sending");
    return campaign("no message from a leader within the election timeout");
  }

  /**
   * Campaigns at once. If the report was wrong and the leader is alive, the nodes that are in
   * contact with it refuse their pre-votes (thesis, section 9.6).
   */
  @Override
  Role onLeaderEnded() {
    replica.leaderUnknown("the leader's process ended");
    return campaign("the leader's process ended");
  }

  private Role campaign(String reason) {
    replica.restartElectionTimer();
    if (replica.voting().isRoundUnderWay()) {
      return this;
    }
    if (replica.voting().canCampaign()) {
      return PreCandidate.start(replica, reason, Optional.empty());
    }
    // Otherwise a node without data might never learn that it isn't a member.
    replica.voting().askForData();
    return this;
  }

  @Override
  Role onDiskFailure(String failure) {
    return this;
  }

  @Override
  Role onAppendEntries(PeerMessage.AppendEntries append) {
    OptionalLong contradicted = contradictedIndex(append);
    if (contradicted.isPresent()) {
      requireNoMajorityFor(append, contradicted.getAsLong());
      replica.forgetHeardCommit();
      return this;
    }
    replica.leaderIs(append.from());
    replica.directory().clientUrlIs(append.from(), append.clientUrl());
    replica.versions().leaderSent(append);
    replica.restartElectionTimer();

    replica.heardCommit(append.leaderCommit());
    readRound = Math.max(readRound, append.readRound());

    RaftLog log = replica.log();
    if (!agreesAtPrevious(append)) {
      rejectConflict(append);
      return this;
    }
    takeEntries(append.entries());
    verifiedIndex = Math.max(verifiedIndex, append.lastIndex());
    // Commit only what this message has verified. Later entries may come from another leader
    // (figure 2, AppendEntries receiver rule 5).
    replica.advanceCommit(Math.min(append.leaderCommit(), append.lastIndex()));

    boolean allDurable = replica.persistent().durableIndex() >= append.lastIndex();
    if (append.entries().isEmpty() || allDurable) {
      accept();
    } else {
      mustAccept = true;
    }
    assert log.lastIndex() >= replica.commitIndex();
    return this;
  }

  @Override
  Role onCommitAdvanced(NodeId leader, long leaderCommit) {
    replica.leaderIs(leader);
    replica.restartElectionTimer();
    onCommitted(leaderCommit);
    return this;
  }

  /** This verifies nothing, so commit only what earlier messages of this term have verified. */
  @Override
  void onCommitted(long index) {
    replica.heardCommit(index);
    replica.advanceCommit(Math.min(index, verifiedIndex));
  }

  /** Heartbeats wait behind a long message, so its parts keep both sides from timing out. */
  @Override
  Role onPart(PeerMessage.Part part) {
    if (part.term() == replica.term() && replica.leader().equals(Optional.of(part.from()))) {
      replica.leaderIs(part.from());
      replica.restartElectionTimer();
      accept();
    }
    return this;
  }

  /**
   * A leader's log contains every committed entry (paper, section 5.4), unless disks were set back.
   * Without this check, this node would follow with a history of its own.
   *
   * @return the first entry found that is committed here and different in the leader's log
   */
  private OptionalLong contradictedIndex(PeerMessage.AppendEntries append) {
    Optional<ContradictingSnapshot> offered = replica.contradictionOf(append);
    if (offered.isPresent()) {
      return OptionalLong.of(offered.get().index());
    }
    long committed = replica.commitIndex();
    // A late message may come from before the leader appended its own entries.
    if (append.lastLogIndex() > 0
        && append.lastLogIndex() < committed
        && append.lastLogIndex() < lastBefore(append.term(), committed)) {
      return OptionalLong.of(append.lastLogIndex() + 1);
    }
    if (append.prevLogIndex() <= committed && !agreesAtPrevious(append)) {
      return OptionalLong.of(append.prevLogIndex());
    }
    for (LogEntry entry : append.entries()) {
      if (entry.index() > committed) {
        break;
      }
      if (!holds(entry)) {
        return OptionalLong.of(entry.index());
      }
    }
    return OptionalLong.empty();
  }

  /**
   * Ignores the leader of another history until it has committed an entry of its own term. By then
   * a majority follows it without this node, so the chat can do without this node's data. Otherwise
   * this node may be part of the majority, which then elects another leader.
   *
   * @throws ContradictionException if a majority follows that leader
   */
  private void requireNoMajorityFor(PeerMessage.AppendEntries append, long contradicted) {
    // A leader's first own entry is in its log before it sends anything.
    contradictingEnd = Math.min(contradictingEnd, append.lastLogIndex());
    if (append.leaderCommit() >= contradictingEnd) {
      throw new ContradictionException(contradicted, replica.commitIndex());
    }
  }

  /**
   * Returns the last index up to {@code index} whose entry is from before {@code term}, or 0 if
   * that entry was compacted.
   */
  private long lastBefore(long term, long index) {
    RaftLog log = replica.log();
    long last = log.term(index) == term ? log.firstIndexOfTermAt(index) - 1 : index;
    return last < log.baseIndex() || log.term(last) == term ? 0 : last;
  }

  /** Receiver rule 2. Compacted entries were committed, so they match. */
  private boolean agreesAtPrevious(PeerMessage.AppendEntries append) {
    long prev = append.prevLogIndex();
    RaftLog log = replica.log();
    return prev < log.baseIndex()
        || log.matches(prev, append.prevLogTerm(), append.prevLogChecksum());
  }

  private void rejectConflict(PeerMessage.AppendEntries append) {
    RaftLog log = replica.log();
    boolean tooShort = append.prevLogIndex() > log.lastIndex();
    replica.send(
        append.from(),
        new PeerMessage.AppendRejected(
            replica.header(),
            append.prevLogIndex(),
            tooShort ? 0 : log.term(append.prevLogIndex()),
            tooShort ? log.lastIndex() + 1 : log.firstIndexOfTermAt(append.prevLogIndex())));
  }

  /**
   * Receiver rules 3 and 4. Only a real conflict truncates the log. A delayed message may contain
   * fewer entries than the log has by now, and must not remove the later ones.
   */
  private void takeEntries(List<LogEntry> entries) {
    RaftLog log = replica.log();
    int known = 0;
    while (known < entries.size() && holds(entries.get(known))) {
      known++;
    }
    if (known == entries.size()) {
      return;
    }
    List<LogEntry> missing = entries.subList(known, entries.size());
    long firstMissing = missing.getFirst().index();
    if (firstMissing <= log.lastIndex()) {
      if (firstMissing <= replica.commitIndex()) {
        throw new ContradictionException(firstMissing, replica.commitIndex());
      }
      long count = log.lastIndex() - firstMissing + 1;
      // The demo reads this line.
      replica
          .logger()
          .info(
              "{} dropped {} uncommitted {} from index {}, where the leader's log differs",
              replica.self(),
              count,
              count == 1 ? "entry" : "entries",
              firstMissing);
      replica.persistent().truncateFrom(firstMissing);
    }
    replica.persistent().append(missing);
  }

  private boolean holds(LogEntry entry) {
    RaftLog log = replica.log();
    return entry.index() <= log.baseIndex()
        || (log.knowsTerm(entry.index())
            && log.matches(entry.index(), entry.term(), entry.checksum()));
  }

  @Override
  Role onInstallSnapshot(PeerMessage.InstallSnapshot part) {
    long shared = Math.min(part.meta().lastIndex(), replica.commitIndex());
    if (replica.log().differsAt(shared, part.meta())) {
      refuse(part, shared);
      return this;
    }
    replica.leaderIs(part.from());
    replica.directory().clientUrlIs(part.from(), part.clientUrl());
    replica.restartElectionTimer();
    replica.applier().tell(new Applier.Store(part));
    return this;
  }

  /**
   * A snapshot contains only committed entries, so it can't contradict the ones that are committed
   * here unless disks were set back. Installing it would erase them. As in {@link
   * #requireNoMajorityFor}, this node gives up its data only if a majority follows that leader.
   */
  private void refuse(PeerMessage.InstallSnapshot part, long contradicted) {
    if (part.meta().lastTerm() == part.term()) {
      throw new ContradictionException(contradicted, replica.commitIndex());
    }
    replica.contradictedBy(new ContradictingSnapshot(part.from(), part.term(), contradicted));
  }

  @Override
  void onChunkStored(Applier.ChunkStored stored) {
    if (stored.term() == replica.term()) {
      replica.send(
          stored.leader(),
          new PeerMessage.SnapshotChunkStored(
              replica.header(), stored.snapshotId(), stored.nextChunk(), stored.request()));
    }
  }

  @Override
  Role onSnapshotInstalled(Applier.SnapshotInstalled installed) {
    if (replica.leader().equals(Optional.of(installed.leader()))) {
      verifiedIndex = Math.max(verifiedIndex, installed.meta().lastIndex());
      accept();
    }
    return this;
  }

  @Override
  Role onTimeoutNow(PeerMessage.TimeoutNow handover) {
    return replica.voting().canCampaign()
        ? Candidate.start(replica, handover.from() + " hands over", true)
        : this;
  }

  @Override
  Role onDurable() {
    if (mustAccept) {
      accept();
    }
    return this;
  }

  /** Tells the leader how far the logs match, and how much of that is durable here. */
  private void accept() {
    PersistentState persistent = replica.persistent();
    mustAccept = persistent.durableIndex() < verifiedIndex || !persistent.isTermDurable();
    if (persistent.isTermDurable() && replica.leader().isPresent()) {
      replica.send(
          replica.leader().get(),
          new PeerMessage.AppendAccepted(
              replica.header(),
              verifiedIndex,
              Math.min(verifiedIndex, persistent.durableIndex()),
              readRound,
              replica.clientUrl(),
              replica.readableFormat()));
    }
  }
}
