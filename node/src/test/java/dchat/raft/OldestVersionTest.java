package dchat.raft;

import static dchat.raft.CommandFormatsTest.heartbeat;
import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Warning;
import dchat.raft.log.LogEntry;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node works with the previous release, and with no older one. */
class OldestVersionTest extends ReplicaTest {
  private static final int UNKNOWN = 0;
  private static final int TOO_OLD = 1;
  private static final int PREVIOUS = 2;
  private static final int PRESENT = 3;
  private static final int NEXT = 4;

  @ParameterizedTest
  @ValueSource(ints = {UNKNOWN, PREVIOUS, PRESENT, NEXT})
  void a_node_follows_any_other_leader(int format) {
    var replica = present();

    replica.tell(heartbeat(format));

    assertThat(replica.settle().status().leader()).isPresent();
    assertThat(refusals(replica)).isEmpty();
  }

  @Test
  void a_node_does_not_follow_a_leader_that_is_too_old_and_names_the_way_out() {
    var replica = present();

    replica.tell(heartbeat(TOO_OLD));
    replica.commitAdvanced(A, 3, 0);

    var status = replica.settle().status();
    assertThat(status.leader()).isEmpty();
    assertThat(status.trouble().orElseThrow()).contains("can't work with a,", "upgrade them");
    replica.expectNone(PeerMessage.AppendAccepted.class);

    replica.tell(heartbeat(PREVIOUS));
    assertThat(replica.settle().status().leader()).isPresent();
    assertThat(refusals(replica)).isEmpty();
  }

  @Test
  void a_member_that_is_too_old_does_not_count_and_the_leader_goes_on_with_the_others() {
    var replica = present(entry(1, 3));
    long term = replica.becomeLeaderWithCommit();
    var proposed = replica.propose("x");
    replica.makeDurable();

    replica.accepted(B, term, 3, 0, TOO_OLD);
    assertThat(replica.settle().status().commitIndex()).isEqualTo(2);
    assertThat(replica.settle().status().trouble()).isEmpty();
    assertThat(refusals(replica)).singleElement().asString().contains("can't work with b,");

    replica.accepted(A, term, 3, 0, PRESENT);
    proposed.expectMessageClass(RaftActor.Committed.class);
  }

  /** Without a leader, nobody reports a format. */
  @Test
  void a_refused_node_gets_votes_again_after_its_upgrade() {
    var replica = present();
    replica.tell(heartbeat(TOO_OLD));
    replica.preVoteRequest(A, 4, 0, 0);
    replica.expectNone(PeerMessage.PreVoteReply.class);

    replica.advance(Versions.REFUSAL_LASTS);
    replica.preVoteRequest(A, 4, 9, 3);

    assertThat(replica.expect(PeerMessage.PreVoteReply.class, A).granted()).isTrue();
    assertThat(refusals(replica)).isEmpty();
  }

  private ReplicaFixture present(LogEntry... log) {
    var replica = replica(3, log);
    replica.stateMachine.reads(PRESENT);
    return replica;
  }

  private static List<String> refusals(ReplicaFixture replica) {
    return replica.settle().warnings().stream()
        .filter(warning -> warning.kind() == Warning.Kind.VERSION)
        .map(Warning::text)
        .toList();
  }
}
