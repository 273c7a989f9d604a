package dchat.raft;

import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.RaftStatus.Progress;
import org.junit.jupiter.api.Test;

/** A replica's status shows whether it has caught up. {@link CatchUpTest} covers the times. */
class ProgressTest extends ReplicaTest {

  @Test
  void a_restarted_follower_is_behind_until_it_has_applied_what_it_missed() {
    var replica = replica(3, entry(1, 3));

    replica.appendEntries(A, 3, 1, 3, 3, entry(2, 3));
    replica.makeDurable();
    replica.advance(replica.settings().batchingDelay());
    replica.awaitStatus(status -> status.appliedIndex() == 2);
    assertThat(replica.settle().status().isBehind(1_000)).isTrue();

    replica.appendEntries(A, 3, 2, 3, 3, entry(3, 3));
    replica.makeDurable();
    replica.advance(replica.settings().batchingDelay());
    replica.awaitStatus(status -> status.appliedIndex() == 3);
    assertThat(replica.settle().status().progress()).isEqualTo(Progress.UP_TO_DATE);
  }

  @Test
  void a_follower_does_not_trust_the_commit_index_of_a_new_leader() {
    var replica = replica(3, entry(1, 2), entry(2, 2));

    replica.appendEntries(A, 3, 2, 2, 1);
    replica.awaitStatus(status -> status.appliedIndex() == 1);

    assertThat(replica.settle().status().isCatchingUp()).isTrue();
  }

  @Test
  void a_snapshot_shows_how_far_behind_its_receiver_is() {
    var replica = replica(3);
    var chunks = replica.snapshotFromA(810, 3);

    replica.tell(chunks.getFirst());
    RaftStatus receiving = replica.settle().status();
    assertThat(receiving.progress()).isEqualTo(Progress.RECEIVING_SNAPSHOT);
    assertThat(receiving.lag()).isEqualTo(810);

    chunks.forEach(replica::tell);
    replica.awaitStatus(status -> status.progress() == Progress.UP_TO_DATE);
  }

  @Test
  void a_leader_is_up_to_date_once_it_has_applied_an_entry_of_its_term() {
    var replica = replica(3);
    long term = replica.becomeLeader();
    assertThat(replica.settle().status().isCatchingUp()).isTrue();

    replica.makeDurable();
    replica.accepted(A, term, 1);

    replica.awaitStatus(status -> status.progress() == Progress.UP_TO_DATE);
  }
}
