package dchat.raft;

import static dchat.raft.HistoriesTest.HISTORY;
import static dchat.raft.HistoriesTest.header;
import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.Findings;
import dchat.raft.log.JournalEvent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Most disks are lost, and the empty nodes meet the one that still has the chat. */
@ResourceLock(LogLines.LOGGER)
class SurvivorTest extends ReplicaTest {
  private static final String ADVICE = "dchat backup --local";

  private ReplicaFixture survivor() {
    var replica =
        replicaOf(
            Membership.of(
                Member.voter(SELF, "self:1").withDisk("disk-of-self"),
                Member.voter(A, "a:1").withDisk("a1"),
                Member.voter(B, "b:1").withDisk("b1")),
            1,
            entry(1, 1));
    replica.appendEntries(A, 1, 1, 1, 1);
    replica.awaitStatus(status -> status.appliedIndex() == 1);
    replica.awaitCampaign();
    return replica;
  }

  private static PeerMessage refusal(NodeId from, String history, String disk) {
    return new PeerMessage.PreVoteReply(header(from, 0, history, disk), 2, false);
  }

  @Test
  void the_survivor_asks_for_a_backup_as_long_as_most_disks_are_missing() {
    var replica = survivor();
    try (LogLines log = logLines()) {
      replica.tell(refusal(A, "", "a2"));
      assertThat(replica.settle().status().trouble()).as("B can still heal it").isEmpty();

      replica.tell(refusal(B, "", "b2"));
      replica.tell(refusal(A, "", "a2"));
      assertThat(replica.settle().status().trouble().orElseThrow()).contains("a, b", ADVICE);
      assertThat(log.containing(ADVICE)).hasSize(1);
    }
    replica.tell(refusal(B, HISTORY, "b1"));
    assertThat(replica.settle().status().trouble()).isEmpty();
  }

  @Test
  void it_does_not_advise_to_give_up_its_chat_for_one_that_they_have_begun() {
    var replica = survivor();
    try (LogLines log = logLines()) {
      replica.tell(refusal(B, "other", "b2"));
      replica.tell(
          new PeerMessage.AppendEntries(
              header(A, 1, "other", "a2"),
              0,
              0,
              0,
              List.of(),
              2,
              2,
              0,
              "http://a",
              0,
              Optional.empty()));

      assertThat(replica.settle().status().trouble().orElseThrow()).contains(ADVICE);
      assertThat(log.containing("dchat recover")).isEmpty();
    }
  }

  @Test
  void disks_that_were_replaced_while_it_was_away_are_not_lost() {
    var replica = survivor();

    replica.tell(refusal(A, HISTORY, "a2"));
    replica.tell(refusal(B, HISTORY, "b2"));

    assertThat(replica.settle().status().trouble()).isEmpty();
  }

  @Test
  void an_empty_node_records_that_there_is_a_chat() {
    var replica = replica(0);

    replica.tell(new PeerMessage.PreVoteRequest(header(A, 3, HISTORY, "a1"), 4, 7, 3));

    assertThat(replica.makeDurable().events()).containsExactly(new JournalEvent.HeardOfChat(A));
  }

  @Test
  void after_a_restart_it_begins_no_chat_and_names_the_way_out() {
    var replica = unrecoveredReplica(new Failpoints());
    replica.reportRecovered(new Findings(Optional.of(A), Optional.empty()), 0, null);
    replica.awaitStatus(status -> status.role() == RaftStatus.Role.FOLLOWER);

    replica.tell(new PeerMessage.PreVoteRequest(header(B, 0, "", "b2"), 1, 0, 0));
    assertThat(replica.expect(PeerMessage.PreVoteReply.class, B).granted()).isFalse();

    replica.timeout();
    replica.advance(NoLeaderWarning.PATIENCE);
    replica.expectNone(PeerMessage.PreVoteRequest.class);
    assertThat(replica.settle().status().trouble().orElseThrow())
        .contains("has heard that a has a chat", "move their data folders or databases aside");
  }
}
