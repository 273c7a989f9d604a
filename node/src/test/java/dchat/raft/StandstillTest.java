package dchat.raft;

import static dchat.raft.ReplicaFixture.entry;
import static dchat.raft.ReplicaFixture.header;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A leader whose peers answer, while nothing is committed. */
@Order(1)
@Tag("gate")
class StandstillTest extends ReplicaTest {
  private static final Duration HEARTBEAT = Duration.ofMillis(100);

  /** Somewhat more than the leader's patience. */
  private static final int HEARTBEATS = 60;

  private ReplicaFixture replica;
  private long term;

  private void leadWithUncommittedEntries(int count) {
    replica = replica(0);
    term = replica.becomeLeaderWithCommit();
    for (int i = 0; i < count; i++) {
      replica.propose("waits");
      replica.makeDurable();
    }
  }

  private RaftStatus passTime(LongConsumer answers) {
    for (int beat = 0; beat < HEARTBEATS; beat++) {
      answers.accept(beat);
      replica.advance(HEARTBEAT);
    }
    return replica.settle().status();
  }

  private void answers(NodeId peer, long received, long stored) {
    replica.tell(
        new PeerMessage.AppendAccepted(
            header(peer, term), received, stored, 0, "http://" + peer, 0));
  }

  private void bothAnswer(long received, long stored) {
    answers(A, received, stored);
    answers(B, received, stored);
  }

  @ResourceLock(LogLines.LOGGER)
  @Test
  void it_steps_down_if_its_entries_do_not_arrive_and_lets_another_node_win() {
    leadWithUncommittedEntries(1);
    try (LogLines log = logLines()) {
      RaftStatus status = passTime(beat -> bothAnswer(1, 1));

      assertThat(status.role()).isEqualTo(RaftStatus.Role.FOLLOWER);
      assertThat(status.trouble().orElseThrow())
          .contains("committed nothing after entry 1", "a answers but doesn't receive");
      assertThat(log.containing("committed nothing after entry 1")).hasSize(1);
    }
    replica.timeout();
    replica.timeout();
    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.FOLLOWER);

    replica.appendEntries(A, term + 1, 1, term, 1, entry(2, term + 1));
    assertThat(replica.settle().status().trouble()).isEmpty();
  }

  @Test
  void it_campaigns_again_if_no_other_node_wins() {
    leadWithUncommittedEntries(1);
    assertThat(passTime(beat -> bothAnswer(1, 1)).isLeader()).isFalse();

    replica.awaitCampaign();
  }

  @Test
  void it_stays_if_the_others_cannot_elect_a_leader_without_it() {
    leadWithUncommittedEntries(1);

    RaftStatus status = passTime(beat -> answers(A, 1, 1));

    assertThat(status.isLeader()).isTrue();
    assertThat(status.trouble().orElseThrow()).contains("b is silent");
  }

  @Test
  void it_stays_while_slow_disks_are_writing_and_is_well_when_they_have_finished() {
    leadWithUncommittedEntries(1);

    RaftStatus status = passTime(beat -> bothAnswer(2, 1));

    assertThat(status.isLeader()).isTrue();
    assertThat(status.trouble().orElseThrow()).contains("a is still writing");
    answers(A, 2, 2);
    assertThat(replica.settle().status().trouble()).isEmpty();
  }

  @Test
  void a_slow_line_is_no_trouble_while_entries_are_committed() {
    leadWithUncommittedEntries(4);

    RaftStatus status = passTime(beat -> bothAnswer(1 + beat / 30, 1 + beat / 30));

    assertThat(status.isLeader()).isTrue();
    assertThat(status.trouble()).isEmpty();
  }

  @Test
  void it_stays_while_peers_catch_up_with_entries_of_earlier_terms() {
    replica = replica(3, entry(1, 3), entry(2, 3), entry(3, 3), entry(4, 3));
    term = replica.becomeLeader();
    replica.makeDurable();

    assertThat(passTime(beat -> bothAnswer(beat / 20, beat / 20)).isLeader()).isTrue();
  }

  @Test
  void it_stays_while_its_majority_waits_for_a_snapshot() {
    replica = replicaWith("compaction { after-entries = 2, keep-entries = 0 }", 0);
    replica.appendEntries(A, 1, 0, 0, 3, entry(1, 1), entry(2, 1), entry(3, 1));
    replica.makeDurable();
    replica.makeDurable();
    term = replica.becomeLeader();
    replica.makeDurable();
    replica.tell(new PeerMessage.AppendRejected(header(A, term), 3, 0, 1));

    RaftStatus status = passTime(beat -> bothAnswer(0, 0));

    assertThat(status.isLeader()).isTrue();
    assertThat(status.trouble().orElseThrow()).contains("a needs the whole state");
  }

  @Test
  void an_idle_leader_has_no_trouble() {
    leadWithUncommittedEntries(0);

    assertThat(passTime(beat -> bothAnswer(1, 1)).trouble()).isEmpty();
  }
}
