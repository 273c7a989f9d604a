package dchat.sim;

import dchat.raft.PeerMessage;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.Journal;
import dchat.raft.log.JournalEvent;
import dchat.raft.log.JournalReplay;
import dchat.raft.log.LogEntry;
import dchat.raft.log.SnapshotMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Checks the safety properties of Raft at every step of a run (paper, figure 3), and that nodes
 * send nothing before it is durable. This class sees what nodes send, store, report and apply, and
 * ends the run at the first violation.
 */
final class Safety {

  /** The expected contents of one node's disk, and the position of its state. */
  private static final class ExpectedNode {
    private final DiskLog log = new DiskLog();
    private long term;
    private Optional<NodeId> vote = Optional.empty();
    private long applied;

    /** This snapshot is durable in the state and replaces the beginning of the log. */
    private long installed;

    /** Compacted entries were committed, so this is the committed entry at that index. */
    private boolean holds(long index, long entryTerm) {
      return log.term(index) == entryTerm || index < log.baseIndex() || index <= installed;
    }
  }

  private final Judge judge;
  private final Elections elections;
  private final Lineage lineage;
  private final Map<NodeId, ExpectedNode> expectedNodes = new TreeMap<>();

  /** The highest index that each node has ever acknowledged, also with a disk that it has lost. */
  private final Map<NodeId, Long> acknowledged = new TreeMap<>();

  /**
   * @param wrongClocks nodes whose clocks may be wrong by hours
   */
  Safety(Simulation simulation, Membership bootstrap, List<NodeId> wrongClocks) {
    this.judge = new Judge(simulation);
    this.elections = new Elections(judge);
    this.lineage = new Lineage(judge, bootstrap, new EntryTimes(simulation, wrongClocks));
  }

  long committed() {
    return lineage.committed();
  }

  /** Returns the latest committed membership, or empty if earlier entries are unknown. */
  Optional<Membership> committedMembership() {
    return lineage.committedMembership();
  }

  /** Returns whether the sender has compacted the next entry that the receiver needs. */
  boolean needsSnapshot(NodeId receiver, NodeId sender) {
    return expectedNodes.get(sender).log.baseIndex() > expectedNodes.get(receiver).log.lastIndex();
  }

  /** Returns how many terms had a leader. */
  int leaderships() {
    return elections.leaderships();
  }

  /** Registers a node with an empty disk. An earlier node with that name is gone for good. */
  void onNew(NodeId node) {
    expectedNodes.put(node, new ExpectedNode());
    elections.forgetVotesOf(node);
  }

  // --- messages

  void onSend(NodeId to, PeerMessage message) {
    switch (message) {
      case PeerMessage.VoteRequest request ->
          // A candidate votes for itself (paper, section 5.2).
          onVote(request.from(), request.term(), request.from());
      case PeerMessage.VoteReply reply -> {
        if (reply.granted()) {
          onVote(reply.from(), reply.term(), to);
        }
      }
      case PeerMessage.AppendEntries append -> {
        elections.leads(append.from(), append.term());
        long prevTerm = append.prevLogTerm();
        for (LogEntry entry : append.entries()) {
          lineage.learn(entry, prevTerm);
          prevTerm = entry.term();
        }
      }
      case PeerMessage.AppendAccepted accepted -> {
        requireDurableLog(accepted);
        acknowledged.merge(accepted.from(), accepted.matchIndex(), Math::max);
      }
      case PeerMessage.TimeoutNow handover -> elections.leads(handover.from(), handover.term());
      case PeerMessage.CommitAdvanced news -> elections.leads(news.from(), news.term());
      case PeerMessage.InstallSnapshot part -> elections.leads(part.from(), part.term());
      case PeerMessage.Part part -> elections.leads(part.from(), part.term());
      case PeerMessage.SnapshotChunkStored ignored -> {}
      case PeerMessage.ReadIndexRequest ignored -> {}
      case PeerMessage.ReadIndexReply ignored -> {}
      case PeerMessage.PreVoteRequest ignored -> {}
      case PeerMessage.PreVoteReply ignored -> {}
      case PeerMessage.PingOrPong _, PeerMessage.TwinsFound _ -> {}
      case PeerMessage.RetireRequest ignored -> {}
      case PeerMessage.NotAMember ignored -> {}
      case PeerMessage.AppendRejected ignored -> {}
      case PeerMessage.ForwardedProposal ignored -> {}
      case PeerMessage.ForwardedReply ignored -> {}
    }
  }

  private void onVote(NodeId voter, long term, NodeId candidate) {
    elections.voted(voter, term, candidate);
    ExpectedNode expected = expectedNodes.get(voter);
    judge.require(
        expected.term == term && expected.vote.equals(Optional.of(candidate)),
        "%s sends its vote for %s in term %d, but its disk contains term %d, vote %s",
        voter,
        candidate,
        term,
        expected.term,
        expected.vote);
  }

  private void requireDurableLog(PeerMessage.AppendAccepted accepted) {
    ExpectedNode expected = expectedNodes.get(accepted.from());
    judge.require(
        expected.term >= accepted.term(),
        "%s accepts entries in term %d, but its disk contains term %d",
        accepted.from(),
        accepted.term(),
        expected.term);
    // An installed snapshot is durable in the state before the journal records it.
    long durable = Math.max(expected.log.lastIndex(), expected.installed);
    judge.require(
        durable >= accepted.matchIndex(),
        "%s acknowledges entry %d, but its disk ends at %d",
        accepted.from(),
        accepted.matchIndex(),
        durable);
  }

  // --- the disk

  void onStored(NodeId node, List<JournalEvent> events) {
    ExpectedNode expected = expectedNodes.get(node);
    for (JournalEvent event : events) {
      switch (event) {
        case JournalEvent.TermChanged changed -> changeTerm(node, expected, changed);
        case JournalEvent.Appended(var entries) -> entries.forEach(e -> append(node, expected, e));
        case JournalEvent.Truncated truncated -> truncate(node, expected, truncated);
        case JournalEvent.Compacted(var index) -> compact(node, expected, index);
        case JournalEvent.SnapshotInstalled(var meta) -> install(node, expected, meta);
        case JournalEvent.HeardOfChat ignored -> {}
        case JournalEvent.FoundToBeCopy ignored ->
            judge.require(false, "%s takes itself for a copy", node);
      }
    }
  }

  private void changeTerm(NodeId node, ExpectedNode expected, JournalEvent.TermChanged changed) {
    boolean keepsVote = expected.vote.isEmpty() || expected.vote.equals(changed.votedFor());
    judge.require(
        changed.term() > expected.term || (changed.term() == expected.term && keepsVote),
        "%s stores %s after term %d with vote %s",
        node,
        changed,
        expected.term,
        expected.vote);
    expected.term = changed.term();
    expected.vote = changed.votedFor();
  }

  private void append(NodeId node, ExpectedNode expected, LogEntry entry) {
    long last = expected.log.lastIndex();
    long lastTerm = expected.log.term(last);
    judge.require(
        entry.index() == last + 1, "%s stores entry %d after entry %d", node, entry.index(), last);
    judge.require(
        entry.term() >= lastTerm && entry.term() <= expected.term,
        "%s stores entry %d of term %d after one of term %d, but its disk contains term %d",
        node,
        entry.index(),
        entry.term(),
        lastTerm,
        expected.term);
    lineage.learn(entry, lastTerm);
    expected.log.append(entry);
    if (entry.term() == expected.term && elections.hasLed(entry.term(), node)) {
      lineage.promotedBy(entry, lastTerm).forEach(learner -> requireCaughtUp(node, learner));
    }
  }

  /**
   * A majority may need the new voter, and must not wait for a snapshot (thesis, section 4.2.1).
   */
  private void requireCaughtUp(NodeId leader, NodeId learner) {
    judge.require(
        acknowledged.getOrDefault(learner, 0L) >= expectedNodes.get(leader).log.baseIndex(),
        "%s promotes %s, which needs a snapshot",
        leader,
        learner);
  }

  private void truncate(NodeId node, ExpectedNode expected, JournalEvent.Truncated truncated) {
    for (long index = truncated.fromIndex(); index <= expected.log.lastIndex(); index++) {
      judge.require(
          !lineage.isCommitted(index, expected.log.term(index)),
          "%s truncates entry %d of term %d, which is committed",
          node,
          index,
          expected.log.term(index));
    }
    expected.log.truncate(truncated);
  }

  private void compact(NodeId node, ExpectedNode expected, long index) {
    judge.require(
        lineage.isCommitted(index, expected.log.term(index)) && index <= expected.applied,
        "%s compacts its log up to %d, but has applied only %d",
        node,
        index,
        expected.applied);
    expected.log.compact(index);
  }

  private void install(NodeId node, ExpectedNode expected, SnapshotMeta meta) {
    judge.require(
        meta.lastIndex() <= expected.installed
            && lineage.isCommitted(meta.lastIndex(), meta.lastTerm()),
        "%s begins its log after %s, but its state contains a snapshot of %d",
        node,
        meta,
        expected.installed);
    expected.log.install(meta);
  }

  // --- the status

  /**
   * @param before its previous status
   */
  void onStatus(Optional<RaftStatus> before, RaftStatus status) {
    // A leader that commits its own removal reports it as a follower.
    boolean ledUntilNow =
        before.filter(RaftStatus::isLeader).filter(b -> b.term() == status.term()).isPresent();
    if (status.isLeader() || ledUntilNow) {
      elections.leads(status.self(), status.term());
      if (!ledUntilNow) {
        // A single node sends no requests, but it votes for itself.
        onVote(status.self(), status.term(), status.self());
        elections.requireElected(status.self(), status.term(), status.membership());
      }
      if (status.commitIndex() > lineage.committed()) {
        requireDurableOnMajority(status);
        lineage.commit(status.self(), status.term(), status.commitIndex());
      }
    }
    judge.require(
        status.commitIndex() <= lineage.committed(),
        "%s reports entry %d as committed, but no leader has committed more than %d",
        status.self(),
        status.commitIndex(),
        lineage.committed());
    judge.require(
        status.commitIndex() <= status.lastLogIndex(),
        "%s reports entry %d as committed, but its log ends at %d",
        status.self(),
        status.commitIndex(),
        status.lastLogIndex());
    // While the journal is read again, the state may be ahead of the log in memory.
    judge.require(
        status.appliedIndex() <= status.commitIndex()
            || status.role() == RaftStatus.Role.RECOVERING,
        "%s has applied entry %d, but has committed only %d",
        status.self(),
        status.appliedIndex(),
        status.commitIndex());
  }

  /** Everything that a leader commits is on the disks of a majority of the voters in its log. */
  private void requireDurableOnMajority(RaftStatus leader) {
    List<NodeId> holders =
        leader.membership().members().stream()
            .map(Member::id)
            .filter(expectedNodes::containsKey)
            .filter(id -> expectedNodes.get(id).holds(leader.commitIndex(), leader.term()))
            .toList();
    judge.require(
        leader.membership().isMajority(holders),
        "%s commits entry %d of term %d, which only %s of %s hold durably",
        leader.self(),
        leader.commitIndex(),
        leader.term(),
        holders,
        leader.membership().members().stream().map(Member::id).toList());
  }

  // --- the state machine

  /**
   * State machine safety (paper, section 5.4.3). The state is also never ahead of the node's own
   * disk.
   */
  void onApplied(NodeId node, List<LogEntry> entries) {
    ExpectedNode expected = expectedNodes.get(node);
    for (LogEntry entry : entries) {
      judge.require(
          entry.index() == expected.applied + 1,
          "%s applies entry %d after entry %d",
          node,
          entry.index(),
          expected.applied);
      judge.require(
          lineage.isCommitted(entry.index(), entry.term())
              && lineage.isCommittedContent(entry.index(), entry.payload()),
          "%s applies entry %d of term %d, which isn't committed",
          node,
          entry.index(),
          entry.term());
      judge.require(
          expected.holds(entry.index(), entry.term()),
          "%s applies entry %d, which its own disk doesn't hold",
          node,
          entry.index());
      expected.applied = entry.index();
    }
  }

  /** A snapshot of everything up to {@code index} has replaced a node's state. */
  void onInstalled(NodeId node, long index) {
    ExpectedNode expected = expectedNodes.get(node);
    judge.require(
        index > expected.applied && index <= lineage.committed(),
        "%s, which has applied %d, installs a snapshot of %d, with %d committed",
        node,
        expected.applied,
        index,
        lineage.committed());
    expected.installed = index;
    expected.applied = index;
  }

  /** A client has received the reply that its command is committed at this index. */
  void onAcknowledged(byte[] command, long index) {
    judge.require(
        index <= lineage.committed() && lineage.isCommittedContent(index, command),
        "a command was acknowledged at entry %d, which isn't committed or has other contents",
        index);
  }

  /**
   * The operator has received the reply that leadership was transferred to that node.
   *
   * @param term of the leader that received the request
   */
  void onTransferred(long term, NodeId leader) {
    judge.require(
        elections.hasLedSince(term, leader),
        "the leader of term %d reports a transfer to %s, which hasn't led since",
        term,
        leader);
  }

  // --- crashes

  /** The node has crashed. Its state is now what its disk contains. */
  void onCrash(NodeId node, long applied) {
    expectedNodes.get(node).applied = applied;
  }

  /** Reading the journal again must give exactly what was written to it. */
  void requireReplayEqualsLog(NodeId node, Membership bootstrap, List<JournalEvent> events) {
    ExpectedNode expected = expectedNodes.get(node);
    Journal.Recovered recovered = JournalReplay.recovered(bootstrap, events);
    judge.require(
        recovered.term() == expected.term && recovered.votedFor().equals(expected.vote),
        "%s replays term %d with vote %s instead of term %d with vote %s",
        node,
        recovered.term(),
        recovered.votedFor(),
        expected.term,
        expected.vote);
    List<LogEntry> replayed = JournalReplay.entries(recovered);
    List<LogEntry> stored = expected.log.entries();
    boolean equal =
        JournalReplay.baseIndex(recovered) == expected.log.baseIndex()
            && replayed.size() == stored.size()
            && IntStream.range(0, stored.size())
                .allMatch(i -> Lineage.same(stored.get(i), replayed.get(i)));
    judge.require(
        equal,
        "%s replays %d entries after %d instead of %d after %d",
        node,
        replayed.size(),
        JournalReplay.baseIndex(recovered),
        stored.size(),
        expected.log.baseIndex());
  }
}
