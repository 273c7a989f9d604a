package dchat.raft;

import static dchat.raft.ReplicaFixture.A;
import static dchat.raft.ReplicaFixture.B;
import static dchat.raft.ReplicaFixture.SELF;
import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.JournalEvent;
import dchat.raft.log.LogEntry;
import dchat.raft.log.RaftCbor;
import dchat.raft.log.RaftLog;
import dchat.raft.log.SnapshotMeta;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Nodes of different chats, nodes that have lost their data, and disks that were set back. */
class HistoriesTest extends ReplicaTest {
  /** The history that begins with an entry of {@link ReplicaFixture#entry}. */
  static final String HISTORY = LogEntry.historyId(entry(1, 1).timestampMillis());

  static PeerMessage.Header header(NodeId from, long term, String history, String disk) {
    return new PeerMessage.Header(
        ReplicaFixture.CLUSTER,
        from,
        term,
        Optional.of(from + ":1"),
        Optional.of(history).filter(known -> !known.isEmpty()),
        Optional.of(disk),
        Optional.of(1_000L));
  }

  /** Returns an AppendEntries of a leader whose log ends with these entries. */
  private static PeerMessage.AppendEntries append(
      PeerMessage.Header header, long commit, LogEntry previous, LogEntry... entries) {
    return new PeerMessage.AppendEntries(
        header,
        previous.index(),
        previous.term(),
        previous.index() == 0 ? 0 : previous.checksum(),
        List.of(entries),
        previous.index() + entries.length,
        commit,
        0,
        "http://" + header.from(),
        0,
        Optional.empty());
  }

  private static final LogEntry BEGINNING = entry(0, 0);

  /** Returns a replica that has committed and applied two entries of leader A's term 1. */
  private ReplicaFixture replicaWithHistory() {
    var replica = replica(0);
    replica.tell(append(header(A, 1, HISTORY, "a1"), 2, BEGINNING, entry(1, 1), entry(2, 1)));
    replica.makeDurable();
    replica.awaitStatus(status -> status.appliedIndex() == 2);
    return replica;
  }

  @Test
  void a_leader_with_another_history_is_ignored_and_named() {
    var replica = replicaWithHistory();

    replica.tell(append(header(B, 9, "other", "b1"), 5, BEGINNING, entry(1, 9)));

    assertThat(replica.settle().status().term()).isEqualTo(1);
    assertThat(replica.settle().status().trouble()).hasValueSatisfying(w -> w.contains("b"));
    assertThat(replica.expect(PeerMessage.PreVoteReply.class, B).header().history())
        .as("so that the other side learns about it")
        .hasValue(HISTORY);
  }

  /** In the first election of a chat, two nodes may lead one after the other. */
  @Test
  void a_leader_that_has_committed_nothing_is_ignored_without_an_alarm() {
    var replica = replicaWithHistory();

    replica.tell(append(header(B, 9, "other", "b1"), 0, BEGINNING, entry(1, 9)));

    assertThat(replica.settle().status().term()).isEqualTo(1);
    assertThat(replica.settle().status().trouble()).isEmpty();
  }

  @Test
  void the_alarm_ends_when_the_other_node_has_joined_this_chat() {
    var replica = replicaWithHistory();
    replica.tell(append(header(B, 9, "other", "b1"), 5, BEGINNING, entry(1, 9)));
    assertThat(replica.settle().status().trouble()).isPresent();

    replica.tell(new PeerMessage.PreVoteRequest(header(B, 1, HISTORY, "b2"), 2, 2, 1));

    assertThat(replica.settle().status().trouble()).isEmpty();
  }

  @Test
  void a_node_without_data_does_not_begin_a_chat_where_others_have_data() {
    var replica = replica(0);

    replica.tell(new PeerMessage.PreVoteRequest(header(A, 3, HISTORY, "a1"), 4, 7, 3));
    replica.tell(new PeerMessage.PreVoteRequest(header(B, 0, "", "b1"), 1, 0, 0));

    assertThat(replica.expect(PeerMessage.PreVoteReply.class, B).granted()).isFalse();
  }

  /** It may have forgotten entries that only it and a dead node had. */
  @Test
  void the_vote_of_a_node_without_data_counts_only_with_a_recorded_disk() {
    var replica = replicaWithHistory();
    replica.timeout();
    replica.awaitCampaign();

    replica.tell(new PeerMessage.PreVoteReply(header(B, 1, "", "b1"), 2, true));
    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.PRE_CANDIDATE);

    replica.tell(new PeerMessage.PreVoteReply(header(B, 1, HISTORY, "b1"), 2, true));
    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.CANDIDATE);
  }

  @Test
  void nodes_without_data_can_begin_a_chat() {
    var replica = replica(0);

    replica.tell(new PeerMessage.PreVoteRequest(header(B, 0, "", "b1"), 1, 0, 0));

    assertThat(replica.expect(PeerMessage.PreVoteReply.class, B).granted()).isTrue();
    assertThat(replica.askedForData).containsExactlyInAnyOrder(A, B);
  }

  @Test
  void a_node_without_data_keeps_asking_for_the_chat() {
    var replica = replica(0);
    replica.tell(new PeerMessage.PreVoteRequest(header(A, 3, HISTORY, "a1"), 4, 7, 3));
    replica.settle();
    replica.askedForData.clear();

    // The first timeout may pass while the timer is starting again.
    replica.awaitStatus(
        status -> {
          boolean hasAsked = replica.askedForData.equals(Set.of(A, B));
          if (!hasAsked) {
            replica.timeout();
          }
          return hasAsked;
        });
  }

  @Test
  void a_voter_that_returns_without_its_data_becomes_a_learner_and_does_not_count() {
    var replica = replica(0);
    replica.becomeCandidate();
    replica.tell(new PeerMessage.VoteReply(header(A, 1, "", "a1"), true));
    replica.makeDurable();
    replica.tell(accepted(header(A, 1, "", "a1"), 1));
    replica.tell(accepted(header(B, 1, "", "b1"), 1));
    replica.makeDurable();
    replica.tell(accepted(header(A, 1, "", "a1"), 2));
    replica.awaitStatus(status -> status.commitIndex() == 2);

    replica.tell(accepted(header(B, 1, "", "b2"), 2));

    Member returned = replica.settle().status().membership().find(B).orElseThrow();
    assertThat(returned.suffrage()).isEqualTo(Member.Suffrage.LEARNER);
    assertThat(returned.disk()).hasValue("b2");
  }

  private static PeerMessage.AppendAccepted accepted(PeerMessage.Header from, long index) {
    return new PeerMessage.AppendAccepted(from, index, index, 0, "http://" + from.from(), 0);
  }

  @Test
  void a_leader_that_lacks_committed_entries_is_not_followed() {
    assertStops(append(header(B, 5, HISTORY, "b1"), 1, entry(1, 1)));
  }

  @Test
  void a_late_message_from_before_the_leaders_later_entries_is_no_contradiction() {
    var replica =
        replicaWith("compaction { after-entries = 2, keep-entries = 0, after-bytes = 1 }", 0);
    LogEntry[] entries = {entry(1, 1), entry(2, 1), entry(3, 1)};
    replica.tell(append(header(A, 1, "", "a1"), 3, BEGINNING, entries));
    replica.makeDurable();
    replica.awaitStatus(status -> status.appliedIndex() == 3);
    JournalEvent compacted = replica.makeDurable().events().getFirst();
    assertThat(compacted).isEqualTo(new JournalEvent.Compacted(3));

    replica.tell(append(header(A, 1, "", "a1"), 0, BEGINNING, entry(1, 1)));

    assertThat(replica.settle().status().commitIndex()).isEqualTo(3);
  }

  @Test
  void a_leader_names_its_history_before_the_first_entry_is_committed() {
    var replica = replica(0);
    replica.becomeLeader();

    Optional<String> history =
        replica.expect(PeerMessage.AppendEntries.class, A).header().history();

    assertThat(history).as("so that a node with another chat doesn't follow it").isPresent();
    replica.tell(new PeerMessage.PreVoteRequest(header(B, 1, "", "b1"), 2, 0, 0));
    assertThat(replica.expect(PeerMessage.PreVoteReply.class, B).header().history())
        .as("another node may still begin the chat")
        .isEmpty();
  }

  /** The first leader may fail after it has told only one follower that the entry is committed. */
  @Test
  void a_leader_that_has_not_applied_the_first_entry_is_followed_by_a_node_that_has() {
    var follower = replicaWithHistory();
    var leader = replica(1, entry(1, 1), entry(2, 1));
    long term = leader.becomeLeader();
    String named =
        leader.expect(PeerMessage.AppendEntries.class, A).header().history().orElseThrow();

    follower.tell(append(header(B, term, named, "b1"), 0, entry(2, 1), entry(3, term)));

    assertThat(follower.settle().status().leader().map(Member::id)).hasValue(B);
  }

  @Test
  void a_voter_whose_log_does_not_contain_its_disk_yet_can_vote() {
    Membership recorded =
        ReplicaFixture.membershipOf(SELF, A, B)
            .withUpdated(Member.voter(A, "a:1").withDisk("a1"))
            .withUpdated(Member.voter(B, "b:1").withDisk("b1"));
    var replica = replicaOf(recorded, 1, entry(1, 1));

    replica.tell(new PeerMessage.PreVoteRequest(header(A, 1, "", "a1"), 2, 1, 1));

    assertThat(replica.expect(PeerMessage.PreVoteReply.class, A).granted()).isTrue();
  }

  @Test
  void a_voter_is_admitted_when_the_record_of_its_disk_is_committed() {
    Membership founders =
        ReplicaFixture.membershipOf(SELF, A, B)
            .withUpdated(Member.voter(A, "a:1").withDisk("a1"))
            .withUpdated(Member.voter(B, "b:1").withDisk("b1"));
    Membership all = founders.withUpdated(Member.voter(SELF, "self:1").withDisk("disk-of-self"));
    var first = new LogEntry(1, 1, 0, LogEntry.Kind.CONFIGURATION, RaftCbor.write(founders));
    var second = new LogEntry(2, 1, 0, LogEntry.Kind.CONFIGURATION, RaftCbor.write(all));
    var replica = replica(0);
    assertThat(replica.settle().status().admitted()).isFalse();

    replica.tell(append(header(A, 1, HISTORY, "a1"), 1, BEGINNING, first, second));
    replica.makeDurable();
    replica.awaitStatus(status -> status.appliedIndex() == 1);
    assertThat(replica.settle().status().admitted()).isFalse();

    replica.tell(append(header(A, 1, HISTORY, "a1"), 2, second));
    replica.awaitStatus(RaftStatus::admitted);
  }

  @Test
  void an_entry_with_the_same_index_and_term_but_other_content_is_not_the_same() {
    assertStops(append(header(B, 5, HISTORY, "b1"), 3, entry(2, 1, "set back"), entry(3, 5)));
    assertStops(append(header(B, 5, HISTORY, "b1"), 2, entry(1, 1), entry(2, 1, "set back")));
  }

  @Test
  void a_contradicting_leader_that_has_committed_nothing_is_ignored() {
    var replica = replicaWithHistory();

    replica.tell(append(header(B, 5, HISTORY, "b1"), 2, entry(2, 1, "set back"), entry(3, 5)));

    assertThat(replica.settle().status().leader()).isEmpty();
    assertThat(replica.settle().status().term()).isEqualTo(5);
  }

  private void assertStops(PeerMessage.AppendEntries contradiction) {
    var replica = replicaWithHistory();
    replica.tell(contradiction);
    replica.expectStopped();
  }

  @Test
  void this_nodes_own_disk_is_recorded_in_the_first_entry() {
    var replica = replicaOf(ReplicaFixture.membershipOf(SELF), 0);

    replica.timeout();
    replica.makeDurable();

    replica.awaitStatus(status -> status.lastLogIndex() == 1);
    assertThat(replica.settle().status().membership().find(SELF).orElseThrow().disk())
        .hasValue("disk-of-self");
  }

  @Test
  void a_snapshot_that_contradicts_committed_entries_is_not_installed() {
    var replica = replicaWithHistory();

    replica.tell(
        new PeerMessage.InstallSnapshot(
            header(B, 5, HISTORY, "b1"),
            new SnapshotMeta(2, 4, 0, ReplicaFixture.membershipOf(SELF, A, B), 0),
            1,
            0,
            new byte[0],
            true,
            "http://b"));
    assertThat(replica.settle().status().leader()).isEmpty();

    // The heartbeat shows that a majority follows this leader.
    replica.tell(append(header(B, 5, HISTORY, "b1"), 3, BEGINNING));

    replica.expectStopped();
  }

  /** An installation that succeeded may be reported as failed. The leader then repeats it. */
  @Test
  void a_snapshot_that_is_already_in_the_state_does_not_commit_the_entries_that_it_replaces() {
    var replica = replicaWithHistory();
    var leader = header(A, 1, HISTORY, "a1");
    replica.tell(append(leader, 2, entry(2, 1), entry(3, 1), entry(4, 1, "never committed")));
    replica.makeDurable();
    var chat = new RaftLog(ReplicaFixture.membershipOf(SELF, A, B));
    chat.append(List.of(entry(1, 1), entry(2, 1), entry(3, 1), entry(4, 2), entry(5, 2)));
    replica.stateMachine.apply(chat.slice(3, 5, Integer.MAX_VALUE, 3));
    replica.clock.advance(replica.settings().batchingDelay());
    replica.tell(new PeerMessage.CommitAdvanced(leader, 3));
    replica.awaitStatus(status -> status.appliedIndex() >= 3);

    replica.tell(
        new PeerMessage.InstallSnapshot(
            header(B, 2, HISTORY, "b1"), chat.describe(5), 1, 0, new byte[0], true, "http://b"));

    replica.awaitStatus(status -> status.commitIndex() == 5);
  }

  @Test
  void a_snapshot_that_is_already_in_the_state_does_not_compact_uncommitted_entries() {
    var replica =
        replicaWith(
            "compaction { after-entries = 3, keep-entries = 1, after-bytes = 200,"
                + " keep-for-peers-bytes = 200 }",
            0);
    var leader = header(A, 1, HISTORY, "a1");
    LogEntry[] entries =
        LongStream.rangeClosed(1, 8).mapToObj(index -> entry(index, 1)).toArray(LogEntry[]::new);
    replica.tell(append(leader, 0, BEGINNING, entries));
    replica.makeDurable();
    replica.stateMachine.apply(List.of(entry(1, 1), entry(9, 2)));

    replica.tell(new PeerMessage.CommitAdvanced(leader, 3));

    assertThat(replica.expectWrite().events()).containsExactly(new JournalEvent.Compacted(3));
  }

  /** The first list of a node can have the addresses of two others exchanged. */
  @Test
  void a_leader_finds_members_where_they_are_and_not_where_another_one_is() {
    var replica =
        replicaOf(
            Membership.of(
                Member.voter(SELF, "self:1"), Member.voter(A, "b:1"), Member.voter(B, "a:1")),
            0);
    replica.becomeCandidate();
    replica.tell(new PeerMessage.PreVoteReply(header(B, 1, "", "b1"), 1, true));
    replica.tell(new PeerMessage.VoteReply(header(A, 1, "", "a1"), true));
    replica.awaitStatus(status -> status.isLeader());

    assertThat(replica.settle().status().membership().members())
        .extracting(Member::raftAddress)
        .containsExactly("a:1", "b:1", "self:1");
  }
}
