package dchat.raft;

import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.Journal;
import dchat.raft.log.JournalEvent;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Leader election (paper, sections 5.1, 5.2 and 5.4.1; thesis 9.6). */
class LeaderElectionTest extends ReplicaTest {

  @Test
  void rule_1_a_vote_is_not_sent_before_it_is_durable() {
    var replica = replica(4);

    replica.voteRequest(A, 5, 0, 0);
    Journal.Write write = replica.expectWrite();
    replica.expectNone(PeerMessage.VoteReply.class);

    replica.durable(write);
    assertThat(write.events()).contains(new JournalEvent.TermChanged(5, Optional.of(A)));
    assertThat(replica.expect(PeerMessage.VoteReply.class, A).granted()).isTrue();
  }

  @Test
  void rule_1_a_candidate_requests_no_votes_before_its_own_vote_is_durable() {
    var replica = replica(4);

    replica.timeout();
    replica.expect(PeerMessage.PreVoteRequest.class, A);
    replica.tell(new PeerMessage.PreVoteReply(ReplicaFixture.header(A, 4), 5, true));
    Journal.Write write = replica.expectWrite();
    replica.expectNone(PeerMessage.VoteRequest.class);

    replica.durable(write);
    assertThat(write.events()).contains(new JournalEvent.TermChanged(5, Optional.of(SELF)));
    assertThat(replica.expect(PeerMessage.VoteRequest.class, A).term()).isEqualTo(5);
    assertThat(replica.expect(PeerMessage.VoteRequest.class, B).term()).isEqualTo(5);
  }

  @Test
  void rule_1_a_vote_still_counts_after_a_restart() {
    var replica = replica(5, A);

    replica.voteRequest(B, 5, 9, 9);

    assertThat(replica.expect(PeerMessage.VoteReply.class, B).granted()).isFalse();
  }

  @Test
  void rule_3_a_second_candidate_of_the_same_term_is_refused() {
    var replica = replica(4);

    replica.voteRequest(A, 5, 0, 0);
    replica.voteRequest(B, 5, 7, 4);
    assertThat(replica.expect(PeerMessage.VoteReply.class, B).granted()).isFalse();

    replica.makeDurable();
    assertThat(replica.expect(PeerMessage.VoteReply.class, A).granted()).isTrue();
  }

  @Test
  void rule_3_a_repeated_vote_request_is_granted_again() {
    var replica = replica(4);
    replica.voteRequest(A, 5, 0, 0);
    replica.makeDurable();
    replica.expect(PeerMessage.VoteReply.class, A);

    replica.voteRequest(A, 5, 0, 0);

    assertThat(replica.expect(PeerMessage.VoteReply.class, A).granted()).isTrue();
  }

  @Test
  void rule_4_the_same_voter_counts_once() {
    var replica =
        replicaOf(ReplicaFixture.membershipOf(SELF, A, B, new NodeId("c"), new NodeId("d")), 4);
    replica.timeout();
    replica.expect(PeerMessage.PreVoteRequest.class, A);
    replica.tell(new PeerMessage.PreVoteReply(ReplicaFixture.header(A, 4), 5, true));
    replica.tell(new PeerMessage.PreVoteReply(ReplicaFixture.header(B, 4), 5, true));
    replica.makeDurable();

    replica.voteReply(A, 5, true);
    replica.voteReply(A, 5, true);
    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.CANDIDATE);

    replica.voteReply(B, 5, true);
    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.LEADER);
  }

  @Test
  void rule_4_a_vote_from_an_older_term_does_not_count() {
    var replica = replica(4);
    replica.becomeCandidate();

    replica.voteReply(A, 4, true);
    replica.voteReply(B, 4, true);

    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.CANDIDATE);
  }

  @Test
  void rule_4_a_pre_vote_does_not_count_as_a_vote() {
    var replica = replica(4);
    replica.becomeCandidate();

    replica.tell(new PeerMessage.PreVoteReply(ReplicaFixture.header(B, 4), 5, true));
    replica.tell(new PeerMessage.PreVoteReply(ReplicaFixture.header(B, 5), 6, true));

    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.CANDIDATE);
  }

  @Test
  void rule_4_a_vote_from_a_non_member_does_not_count() {
    var replica = replica(4);
    replica.becomeCandidate();

    replica.voteReply(new NodeId("stranger"), 5, true);

    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.CANDIDATE);
  }

  @ParameterizedTest(name = "a candidate whose log ends at {0} of term {1}: {2}")
  @CsvSource({
    // This replica's log: two entries of term 2, one of term 3.
    "3, 3, true",
    "4, 3, true",
    "2, 3, false",
    "9, 2, false",
    "3, 2, false",
    "1, 4, true"
  })
  void rule_5_only_a_candidate_with_an_up_to_date_log_gets_the_vote(
      long lastIndex, long lastTerm, boolean granted) {
    var replica = replica(4, entry(1, 2), entry(2, 2), entry(3, 3));

    replica.voteRequest(A, 5, lastIndex, lastTerm);
    replica.makeDurable();

    assertThat(replica.expect(PeerMessage.VoteReply.class, A).granted()).isEqualTo(granted);
  }

  @Test
  void rule_16_a_pre_vote_request_is_refused_while_there_is_a_leader() {
    var replica = replica(4);
    replica.appendEntries(A, 4, 0, 0, 0);

    replica.preVoteRequest(B, 9, 9, 9);

    assertThat(replica.expect(PeerMessage.PreVoteReply.class, B).granted()).isFalse();
    assertThat(replica.settle().status().term()).isEqualTo(4);
  }

  @Test
  void rule_16_a_pre_vote_request_from_the_leader_itself_is_granted() {
    var replica = replica(4);
    replica.appendEntries(A, 4, 0, 0, 0);

    replica.preVoteRequest(A, 5, 0, 0);

    assertThat(replica.expect(PeerMessage.PreVoteReply.class, A).granted()).isTrue();
  }

  @Test
  void rule_16_a_vote_request_is_ignored_while_there_is_a_leader() {
    var replica = replica(4);
    replica.appendEntries(A, 4, 0, 0, 0);

    replica.voteRequest(B, 7, 9, 9);

    replica.expectNone(PeerMessage.VoteReply.class);
    assertThat(replica.settle().status().term()).isEqualTo(4);
  }

  @Test
  void rule_16_a_node_without_contact_does_not_raise_its_term() {
    var replica = replica(4);

    for (int i = 0; i < 5; i++) {
      replica.timeout();
    }

    assertThat(replica.settle().status().term()).isEqualTo(4);
    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.PRE_CANDIDATE);
  }

  @Test
  void rule_16_a_leader_of_an_older_term_is_sent_the_newer_term() {
    var replica = replica(7);

    replica.appendEntries(A, 5, 0, 0, 0);

    assertThat(replica.expect(PeerMessage.AppendRejected.class, A).term()).isEqualTo(7);
  }

  @Test
  void rule_17_a_node_that_is_writing_its_vote_neither_starts_nor_supports_another_election() {
    var replica = replica(4);
    replica.voteRequest(A, 5, 0, 0);
    replica.expectWrite();

    replica.timeout();
    replica.expectNone(PeerMessage.PreVoteRequest.class);
    replica.preVoteRequest(B, 6, 0, 0);

    assertThat(replica.expect(PeerMessage.PreVoteReply.class, B).granted()).isFalse();
  }

  @Test
  void rule_17_a_vote_counts_after_the_candidate_has_timed_out() {
    var replica = replica(4);
    replica.becomeCandidate();
    replica.awaitStatus(
        status -> {
          replica.timeout();
          return status.role() == RaftStatus.Role.PRE_CANDIDATE;
        });

    replica.voteReply(A, 4, true);
    assertThat(replica.settle().status().isLeader()).isFalse();
    replica.voteReply(A, 5, true);

    assertThat(replica.settle().status().isLeader()).isTrue();
    assertThat(replica.settle().status().term()).isEqualTo(5);
  }

  @Test
  void a_follower_campaigns_at_once_when_the_leaders_process_ends() {
    var replica = replica(4);
    replica.appendEntries(A, 4, 0, 0, 0);

    replica.leaderEnded(A, 4);

    assertThat(replica.expect(PeerMessage.PreVoteRequest.class, B).electionTerm()).isEqualTo(5);
  }

  @Test
  void a_leader_that_sends_messages_again_is_followed() {
    var replica = replica(4);
    replica.appendEntries(A, 4, 0, 0, 0);
    replica.leaderEnded(A, 4);

    replica.appendEntries(A, 4, 0, 0, 0);

    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.FOLLOWER);
    assertThat(replica.settle().status().leader()).map(Member::id).contains(A);
  }

  @Test
  void of_two_pre_candidates_only_one_campaigns() {
    var replica = replica(4);
    replica.timeout();
    replica.expect(PeerMessage.PreVoteRequest.class, A);

    replica.preVoteRequest(A, 5, 0, 0);
    replica.tell(new PeerMessage.PreVoteReply(ReplicaFixture.header(A, 4), 5, true));
    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.PRE_CANDIDATE);

    replica.timeout();
    replica.expect(PeerMessage.PreVoteRequest.class, A);
    replica.preVoteRequest(new NodeId("z"), 5, 0, 0);
    replica.tell(new PeerMessage.PreVoteReply(ReplicaFixture.header(A, 4), 5, true));
    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.CANDIDATE);
  }

  @Test
  void the_end_of_a_former_leader_is_ignored() {
    var replica = replica(4);
    replica.appendEntries(A, 4, 0, 0, 0);
    replica.appendEntries(B, 5, 0, 0, 0);
    replica.makeDurable();

    replica.leaderEnded(A, 4);
    replica.leaderEnded(B, 4);

    assertThat(replica.settle().status().leader()).map(Member::id).contains(B);
  }

  @Test
  void a_single_node_elects_itself() {
    var replica = replicaOf(ReplicaFixture.membershipOf(SELF), 0);

    replica.timeout();
    replica.makeDurable();
    replica.awaitStatus(RaftStatus::isLeader);
    replica.makeDurable();

    replica.awaitStatus(s -> s.appliedIndex() == 1);
  }

  @Test
  void a_message_from_another_cluster_is_dropped() {
    var replica = replica(4);

    replica.tell(
        new PeerMessage.VoteRequest(
            new PeerMessage.Header(
                "other",
                A,
                9,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            9,
            9,
            false));

    assertThat(replica.settle().status().term()).isEqualTo(4);
  }
}
