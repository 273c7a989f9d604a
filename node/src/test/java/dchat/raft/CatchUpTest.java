package dchat.raft;

import static dchat.raft.cluster.RaftStatus.Progress.CATCHING_UP;
import static dchat.raft.cluster.RaftStatus.Progress.DELAYED;
import static dchat.raft.cluster.RaftStatus.Progress.RECEIVING_SNAPSHOT;
import static dchat.raft.cluster.RaftStatus.Progress.UP_TO_DATE;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.RaftStatus.Progress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Time passes in heartbeats of 100 ms. */
class CatchUpTest {
  private static final long HEARTBEAT_NANOS = 100_000_000;

  private final CatchUp catchUp = new CatchUp();
  private long nanos;
  private long committed = 100;
  private long applied = 100;

  @Test
  void a_restarted_node_catches_up_until_it_has_applied_what_it_missed() {
    committed += 810;

    assertThat(run(809, 0, 1)).containsExactly(CATCHING_UP);
    assertThat(run(1, 0, 1)).containsExactly(UP_TO_DATE);
  }

  @Test
  void entries_that_were_committed_during_a_long_round_need_another() {
    committed += 1_000;

    assertThat(run(150, 5, 10)).containsExactly(CATCHING_UP);
    assertThat(run(50, 5, 10)).containsExactly(CATCHING_UP, UP_TO_DATE);
  }

  @Test
  void a_node_catches_up_and_stays_up_to_date_under_load_that_never_lets_it_apply_everything() {
    committed += 15_000;

    assertThat(run(600, 3_000, 3_000)).containsExactly(CATCHING_UP, UP_TO_DATE);
  }

  @Test
  void a_node_whose_applier_stops_is_delayed_then_behind_and_recovers() {
    run(1, 0, 0);

    assertThat(run(100, 1, 0)).containsExactly(UP_TO_DATE, DELAYED);
    assertThat(run(5, 1, 0)).containsExactly(DELAYED, CATCHING_UP);
    assertThat(run(40, 1, 4)).containsExactly(CATCHING_UP, UP_TO_DATE);
  }

  @Test
  void a_node_that_is_slower_than_the_load_falls_behind_once() {
    run(1, 0, 0);

    assertThat(run(3_000, 10, 9)).containsExactly(UP_TO_DATE, DELAYED, CATCHING_UP);
  }

  @Test
  void a_node_that_needs_a_snapshot_is_behind_at_once_and_until_it_has_the_later_entries() {
    run(1, 0, 0);
    catchUp.snapshotOffered(110);

    assertThat(catchUp.committed(committed)).isEqualTo(110);
    assertThat(run(50, 1, 0)).containsExactly(RECEIVING_SNAPSHOT);
    applied = 110;
    assertThat(run(39, 0, 1)).containsExactly(CATCHING_UP);
    assertThat(run(1, 0, 1)).containsExactly(UP_TO_DATE);
  }

  @Test
  void an_election_changes_nothing() {
    run(1, 0, 0);
    nanos += CatchUp.ABSENT_AFTER.toNanos();

    assertThat(catchUp.withoutLeader(nanos)).isEqualTo(UP_TO_DATE);
    assertThat(catchUp.withLeader(nanos, committed, applied, false)).isEqualTo(UP_TO_DATE);
    assertThat(run(5, 1, 1)).containsExactly(UP_TO_DATE);
  }

  @Test
  void a_node_that_was_cut_off_has_to_catch_up_again() {
    run(1, 0, 0);
    nanos += CatchUp.ABSENT_AFTER.toNanos();
    committed += 20;

    assertThat(run(19, 0, 1)).containsExactly(CATCHING_UP);
  }

  @Test
  void the_commit_index_of_a_leader_that_has_committed_nothing_yet_proves_nothing() {
    assertThat(catchUp.withLeader(nanos, committed, applied, false)).isEqualTo(CATCHING_UP);
    assertThat(catchUp.withLeader(nanos + 1, committed, applied, false)).isEqualTo(CATCHING_UP);
  }

  /** Commits and applies that many entries per heartbeat, and returns the states in their order. */
  private List<Progress> run(int heartbeats, long commits, long applies) {
    List<Progress> states = new ArrayList<>();
    for (int i = 0; i < heartbeats; i++) {
      nanos += HEARTBEAT_NANOS;
      committed += commits;
      applied = Math.min(committed, applied + applies);
      Progress now = catchUp.withLeader(nanos, committed, applied, true);
      if (states.isEmpty() || states.getLast() != now) {
        states.add(now);
      }
    }
    return states;
  }
}
