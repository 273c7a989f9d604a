package dchat.raft;

import static dchat.raft.RecordingStateMachine.NEW_FORMAT;
import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.Warning;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * During a rolling upgrade, commands in a new format are refused until every member can read them.
 */
class CommandFormatsTest extends ReplicaTest {

  @Test
  void a_new_format_is_refused_until_every_member_supports_it() {
    var replica = replica(3, entry(1, 3));
    long term = replica.becomeLeaderWithCommit();
    replica.accepted(A, term, 2, 0, 2);
    replica.accepted(B, term, 2, 0, 1);
    replica.settle();

    replica.propose(NEW_FORMAT).expectMessageClass(RaftActor.UpgradeUnderWay.class);
    replica.commitAnother(term);

    replica.accepted(A, term, 3, 0, 2);
    replica.accepted(B, term, 3, 0, 2);
    replica.settle();
    var proposed = replica.propose(NEW_FORMAT);
    replica.makeDurable();
    replica.accepted(A, term, 4, 0, 2);
    proposed.expectMessageClass(RaftActor.Committed.class);
  }

  @Test
  void a_format_that_is_already_in_the_log_is_accepted() {
    var replica = replica(3, entry(1, 3, NEW_FORMAT));
    long term = replica.becomeLeaderWithCommit();

    var proposed = replica.propose(NEW_FORMAT);
    replica.makeDurable();
    replica.accepted(A, term, 3);
    proposed.expectMessageClass(RaftActor.Committed.class);
  }

  @Test
  void a_new_cluster_accepts_the_newest_format() {
    var replica = replica(0);
    long term = replica.becomeLeader();
    replica.awaitStatus(RaftStatus::isLeader);
    replica.makeDurable();

    var proposed = replica.propose(NEW_FORMAT);
    replica.makeDurable();
    replica.accepted(A, term, 2);
    proposed.expectMessageClass(RaftActor.Committed.class);
  }

  /** A leader appends whatever its followers can read, even if it can't apply that itself. */
  @Test
  void a_follower_forwards_a_new_format_only_to_a_leader_that_can_read_it() {
    var replica = replica(3);
    replica.appendEntries(A, 3, 0, 0, 0);

    replica.forward(NEW_FORMAT).expectMessageClass(RaftActor.UpgradeUnderWay.class);
    replica.forward("old format");

    replica.expect(PeerMessage.ForwardedProposal.class, A);
  }

  @Test
  void a_follower_warns_of_a_leader_of_an_earlier_version() {
    var replica = replica(3);

    replica.tell(heartbeat(1));
    assertThat(replica.settle().warnings())
        .map(Warning::text)
        .singleElement()
        .asString()
        .contains("runs on a.");

    replica.tell(heartbeat(2));
    assertThat(replica.settle().warnings()).isEmpty();
  }

  static PeerMessage heartbeat(int commandFormat) {
    return new PeerMessage.AppendEntries(
        ReplicaFixture.header(A, 3),
        0,
        0,
        0,
        List.of(),
        0,
        0,
        0,
        "http://a",
        commandFormat,
        Optional.empty());
  }

  @Test
  void a_leader_names_the_members_that_are_not_upgraded() {
    var replica = replica(3, entry(1, 3));
    long term = replica.becomeLeaderWithCommit();

    replica.accepted(A, term, 2, 0, 2);
    replica.accepted(B, term, 2, 0, 1);
    assertThat(replica.settle().warnings())
        .map(Warning::text)
        .singleElement()
        .asString()
        .contains("runs on b.");

    replica.accepted(B, term, 2, 0, 2);
    assertThat(replica.settle().warnings()).isEmpty();
  }

  @Test
  void a_learner_that_cannot_read_the_chat_becomes_a_voter_only_after_its_upgrade() {
    var old = new NodeId("c");
    var replica = replica(3, entry(1, 3, NEW_FORMAT));
    long term = replica.becomeLeaderWithCommit();
    replica.addMember(old, false);
    replica.makeDurable();
    replica.accepted(A, term, 3, 0, 2);

    replica.accepted(old, term, 3, 0, 1);
    assertThat(replica.settle().status().membership().isVoter(old)).isFalse();
    assertThat(replica.settle().warnings())
        .map(Warning::text)
        .singleElement()
        .asString()
        .contains("upgrade c.");

    replica.accepted(old, term, 3, 0, 2);
    assertThat(replica.settle().status().membership().isVoter(old)).isTrue();
  }
}
