package dchat.raft;

import static dchat.raft.HistoriesTest.header;
import static dchat.raft.ReplicaFixture.entry;
import static dchat.raft.ReplicaFixture.membershipOf;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.RaftStatus.Progress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests which node gets the recover command when another chat's leader counts it as a member. */
@ResourceLock(LogLines.LOGGER)
class OtherChatsTest extends ReplicaTest {
  private static final String COMMAND = "dchat recover --data data --node http://a";

  private ReplicaFixture memberOf(Membership members) {
    var replica = replicaOf(members, 1, entry(1, 1));
    replica.appendEntries(B, 1, 1, 1, 1);
    replica.awaitStatus(status -> status.appliedIndex() == 1);
    return replica;
  }

  private static void claim(ReplicaFixture replica, NodeId leader) {
    replica.tell(
        new PeerMessage.AppendEntries(
            header(leader, 1, "other", "disk"),
            0,
            0,
            0,
            List.of(),
            2,
            2,
            0,
            "http://" + leader,
            0,
            Optional.empty()));
    replica.settle();
  }

  @Test
  void a_node_is_told_once_to_join_a_leader_that_its_chat_does_not_know() {
    var replica = memberOf(membershipOf(SELF, B));
    try (LogLines log = logLines()) {
      claim(replica, A);
      claim(replica, A);

      assertThat(log.containing(COMMAND)).hasSize(1);
      assertThat(replica.settle().status().progress()).isEqualTo(Progress.DIVERGED);
    }
  }

  @Test
  void a_claim_expires_when_the_other_chat_falls_silent() {
    var replica = memberOf(membershipOf(SELF, B));
    claim(replica, A);
    assertThat(statusAfter(Duration.ofSeconds(20), replica).progress())
        .isEqualTo(Progress.DIVERGED);

    RaftStatus later = statusAfter(Duration.ofSeconds(20), replica);
    assertThat(later.progress()).isNotEqualTo(Progress.DIVERGED);
    assertThat(later.trouble()).isEmpty();

    claim(replica, A);
    assertThat(replica.settle().status().progress()).isEqualTo(Progress.DIVERGED);
  }

  @Test
  void a_claim_lasts_while_the_other_chat_sends_heartbeats_or_asks_for_votes() {
    var replica = memberOf(membershipOf(SELF, B));
    Duration pause = Duration.ofSeconds(20);
    claim(replica, A);
    statusAfter(pause, replica);

    claim(replica, A);
    assertThat(statusAfter(pause, replica).progress()).isEqualTo(Progress.DIVERGED);
    replica.tell(new PeerMessage.PreVoteRequest(header(A, 1, "other", "disk"), 2, 0, 0));
    assertThat(statusAfter(pause, replica).progress()).isEqualTo(Progress.DIVERGED);
  }

  /** Ends the pause with a heartbeat of the node's own leader. */
  private static RaftStatus statusAfter(Duration pause, ReplicaFixture replica) {
    replica.advance(pause);
    replica.appendEntries(B, 1, 1, 1, 1);
    return replica.settle().status();
  }

  @Test
  void a_node_is_told_to_join_a_leader_that_was_only_added_to_its_chat() {
    Member added = Member.voter(A, "a:1").with(Member.Suffrage.LEARNER);
    var replica = memberOf(membershipOf(SELF, B).with(added));
    try (LogLines log = logLines()) {
      claim(replica, A);

      assertThat(log.containing(COMMAND)).hasSize(1);
    }
  }

  /** That voter gets the command. If both nodes ran one, neither chat would have a majority. */
  @Test
  void a_node_is_not_told_to_join_a_voter_that_has_left_the_majority() {
    var replica = memberOf(membershipOf(SELF, A, B));
    try (LogLines log = logLines()) {
      claim(replica, A);
      claim(replica, A);

      assertThat(log.containing("dchat recover")).isEmpty();
      assertThat(log.containing("read the log of a")).hasSize(1);
      assertThat(replica.settle().status().progress()).isNotEqualTo(Progress.DIVERGED);
    }
  }

  @Test
  void a_node_is_told_to_join_a_voter_once_its_own_chat_has_no_majority_left() {
    var replica = memberOf(membershipOf(SELF, A, B));
    try (LogLines log = logLines()) {
      claim(replica, A);
      assertThat(log.containing(COMMAND)).isEmpty();

      replica.tell(new PeerMessage.PreVoteReply(header(B, 1, "other", "b1"), 0, false));
      claim(replica, A);

      assertThat(log.containing(COMMAND)).hasSize(1);
    }
  }
}
