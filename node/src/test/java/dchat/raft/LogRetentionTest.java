package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Warning;
import dchat.raft.log.JournalEvent;
import dchat.raft.log.LogEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader keeps some of its log for peers that are behind (thesis, section 5.1). */
class LogRetentionTest extends ReplicaTest {
  private static final long MAX_BYTES = 1000;
  private static final String SETTINGS =
      """
      compaction {
        after-entries = 3
        keep-entries = 1
        after-bytes = 500
        keep-for-peers-bytes = %d
      }
      """
          .formatted(MAX_BYTES);

  /** The indexes that the log was compacted to, in order. */
  private final List<Long> compactions = new ArrayList<>();

  /** The size of the entries after the snapshot. */
  private long bytes;

  /** Whether B acknowledges committed entries. */
  private boolean bFollows;

  @BeforeEach
  void reset() {
    compactions.clear();
    bytes = 0;
    bFollows = false;
  }

  @Test
  void entries_after_a_snapshot_being_sent_are_kept_up_to_the_limit() {
    var replica = replicaWith(SETTINGS, 3);
    long term = replica.becomeLeaderWithCommit();
    long snapshot = beginSnapshot(replica, term);

    commitUntilCompacted(replica, term, 1);
    assertThat(compactions).containsExactly(snapshot);

    commitUntilCompacted(replica, term, 2);
    assertThat(compactions.getLast()).isGreaterThan(snapshot);
    assertThat(bytes).isGreaterThan(MAX_BYTES);
  }

  @Test
  void the_log_keeps_less_for_peers_while_its_memory_is_lent() {
    var replica = replicaWith(SETTINGS, 3);
    long term = replica.becomeLeaderWithCommit();
    long snapshot = beginSnapshot(replica, term);
    commitUntilCompacted(replica, term, 1);
    replica.logLimit = 500;

    commitUntilCompacted(replica, term, 2);
    assertThat(compactions.getLast()).isGreaterThan(snapshot);
    assertThat(bytes).isLessThanOrEqualTo(MAX_BYTES);
    assertThat(replica.reportedLogBytes).isPositive();
  }

  @Test
  void entries_after_a_snapshot_are_compacted_as_usual_once_the_peer_has_it() {
    var replica = replicaWith(SETTINGS, 3);
    long term = replica.becomeLeaderWithCommit();
    long snapshot = beginSnapshot(replica, term);
    commitUntilCompacted(replica, term, 1);

    replica.accepted(B, term, snapshot);
    bFollows = true;

    commitUntilCompacted(replica, term, 2);
    assertThat(compactions.getLast()).isGreaterThan(snapshot);
    assertThat(bytes).isLessThanOrEqualTo(MAX_BYTES);
  }

  /**
   * The other two can commit without the slow peer. Unless it is far behind, it should need no
   * snapshot.
   */
  @Test
  void entries_that_a_connected_peer_lacks_are_kept_up_to_the_limit() {
    var replica = replicaWith(SETTINGS, 3);
    long term = replica.becomeLeaderWithCommit();
    long held = replica.status.get().appliedIndex();
    replica.accepted(B, term, held);

    commitUntilCompacted(replica, term, 1);
    assertThat(compactions).containsExactly(held);

    commitUntilCompacted(replica, term, 2);
    assertThat(bytes).isGreaterThan(MAX_BYTES);
    // The newest entries stay in any case.
    assertThat(compactions.getLast())
        .isGreaterThan(held)
        .isLessThan(replica.settle().status().lastLogIndex());
  }

  @Test
  void entries_that_a_disconnected_peer_lacks_are_compacted_as_usual() {
    var replica = replicaWith(SETTINGS, 3);
    long term = replica.becomeLeaderWithCommit();
    replica.accepted(B, term, replica.status.get().appliedIndex());
    replica.clock.advance(replica.settings().electionTimeoutMax().minusMillis(1));
    replica.accepted(A, term, replica.status.get().appliedIndex());
    replica.settle();
    replica.clock.advance(Duration.ofMillis(2));

    commitUntilCompacted(replica, term, 1);

    assertThat(bytes).isLessThanOrEqualTo(MAX_BYTES);
  }

  /** The first entry of a log is dated back by some minutes, so it is the only old one here. */
  @Test
  void an_old_entry_is_compacted_although_the_log_is_short_and_a_peer_lacks_it() {
    var replica = replicaWith("compaction.after-age = 900 ms", 3);
    long term = replica.becomeLeaderWithCommit();
    replica.accepted(B, term, 0);
    commit(replica, term, RecordingStateMachine.NEW_FORMAT);
    commit(replica, term, "x");
    assertThat(compactions).as("the peer gets some time").isEmpty();

    replica.clock.advance(Duration.ofMillis(50));
    commitUntilCompacted(replica, term, 1);

    assertThat(compactions).containsExactly(1L);
  }

  @Test
  void old_entries_stay_until_the_upgrade_is_complete() {
    var replica = replicaWith("compaction.after-age = 900 ms", 3);
    long term = replica.becomeLeaderWithCommit();
    replica.accepted(B, term, 0);
    commitAcrossLooks(replica, term);
    assertThat(compactions).isEmpty();

    commit(replica, term, RecordingStateMachine.NEW_FORMAT);
    commitUntilCompacted(replica, term, 1);
  }

  @Test
  void old_entries_stay_while_the_state_is_contradicted() {
    var replica = replicaWith("compaction.after-age = 900 ms", 3);
    replica.stateMachine.contradicted(true);
    long term = replica.becomeLeaderWithCommit();
    replica.accepted(B, term, 0);
    commit(replica, term, RecordingStateMachine.NEW_FORMAT);
    commitAcrossLooks(replica, term);
    assertThat(compactions).isEmpty();

    replica.stateMachine.contradicted(false);
    commitUntilCompacted(replica, term, 1);
  }

  private void commitAcrossLooks(ReplicaFixture replica, long term) {
    commit(replica, term, "x");
    replica.clock.advance(Duration.ofMillis(50));
    for (int i = 0; i < 10; i++) {
      commit(replica, term, "x");
    }
  }

  @Test
  void a_peer_of_an_earlier_version_gets_no_snapshot_and_is_asked_to_upgrade() {
    var replica = replicaWith(SETTINGS, 3);
    long term = replica.becomeLeaderWithCommit();
    commitUntilCompacted(replica, term, 1);

    replica.accepted(B, term, 0, 0, 1);
    replica.tell(new PeerMessage.AppendRejected(ReplicaFixture.header(B, term), 1, 0, 1));

    assertThat(replica.settle().warnings())
        .map(Warning::text)
        .anyMatch(warning -> warning.endsWith("upgrade b."));
    replica.expectNone(PeerMessage.InstallSnapshot.class);
  }

  /** Starts to send B, which is in contact and has no data, a snapshot of everything applied. */
  private long beginSnapshot(ReplicaFixture replica, long term) {
    long index = replica.status.get().appliedIndex();
    replica.accepted(B, term, 0);
    TestProbe<SnapshotSender.Command> sender = replica.snapshotSenderProbe();
    replica.raft.tell(new Replicator.DescribeSnapshot(term, B, index, sender.ref()));
    sender.expectMessageClass(SnapshotSender.Described.class);
    return index;
  }

  private void commitUntilCompacted(ReplicaFixture replica, long term, int times) {
    for (int i = 0; compactions.size() < times; i++) {
      assertThat(i).as("commands, compacted up to %s", compactions).isLessThan(100);
      commit(replica, term, "x".repeat(60));
    }
  }

  private void commit(ReplicaFixture replica, long term, String command) {
    replica.propose(command);
    long index = 0;
    while (index == 0) {
      for (JournalEvent event : replica.makeDurable().events()) {
        switch (event) {
          case JournalEvent.Appended(var entries) -> {
            bytes += entries.stream().mapToLong(LogEntry::sizeBytes).sum();
            index = entries.getLast().index();
          }
          case JournalEvent.Compacted(var upTo) -> compactions.add(upTo);
          case JournalEvent.TermChanged ignored -> throw new AssertionError(event);
          case JournalEvent.HeardOfChat ignored -> throw new AssertionError(event);
          case JournalEvent.FoundToBeCopy ignored -> throw new AssertionError(event);
          case JournalEvent.Truncated ignored -> throw new AssertionError(event);
          case JournalEvent.SnapshotInstalled ignored -> throw new AssertionError(event);
        }
      }
    }
    long committed = index;
    if (bFollows) {
      replica.accepted(B, term, committed);
    }
    replica.accepted(A, term, committed);
    replica.awaitStatus(s -> s.appliedIndex() == committed);
  }
}
