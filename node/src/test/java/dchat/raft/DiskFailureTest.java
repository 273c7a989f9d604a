package dchat.raft;

import static dchat.raft.Failpoints.DISK_FULL;
import static dchat.raft.MembershipChangeTest.configuration;
import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.Failpoints.Kind;
import dchat.raft.Failpoints.Place;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.Journal;
import dchat.raft.log.JournalEvent;
import dchat.raft.log.LogEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A replica whose disk is slow, full or failing. */
@ResourceLock(LogLines.LOGGER)
class DiskFailureTest extends ReplicaTest {

  @Test
  void rule_17_a_leader_whose_journal_fails_steps_down_and_reports_why() {
    var replica = replica(3);
    replica.becomeLeaderWithCommit();
    var reply = replica.propose("hello");
    replica.expectWrite();

    replica.failJournal();

    reply.expectMessageClass(RaftActor.OutcomeUnknown.class);
    replica.awaitStatus(s -> s.role() == RaftStatus.Role.RECOVERING);
    assertThat(replica.status.get().trouble()).contains("can't use its journal: " + DISK_FULL);
  }

  @Test
  void rule_17_a_node_with_a_failed_journal_takes_no_part_until_a_write_succeeds() {
    var replica = replica(3);
    failAfterVotingForA(replica);

    replica.restartJournal();
    replica.reportRecovered(4, A);
    Journal.Write testWrite = replica.expectWrite();
    replica.appendEntries(A, 4, 0, 0, 0);
    replica.expectNone(PeerMessage.AppendAccepted.class);
    assertThat(replica.settle().status().trouble()).isPresent();

    assertThat(testWrite.events()).containsExactly(new JournalEvent.TermChanged(4, Optional.of(A)));
    replica.durable(testWrite);
    replica.awaitStatus(s -> s.role() == RaftStatus.Role.FOLLOWER && s.trouble().isEmpty());
    replica.appendEntries(A, 4, 0, 0, 0);
    replica.expect(PeerMessage.AppendAccepted.class, A);
  }

  @Test
  void rule_17_a_full_disk_and_its_recovery_are_each_logged_once() {
    var replica = replica(3);
    try (LogLines log = logLines()) {
      failAfterVotingForA(replica);
      for (int i = 0; i < 3; i++) {
        replica.restartJournal();
        replica.reportRecovered(4, A);
        replica.expectWrite();
        replica.failJournal();
      }
      replica.recoverAgainFrom(4, A);

      assertThat(log.containing(DISK_FULL))
          .containsExactly("ERROR self can't use its journal: " + DISK_FULL);
      assertThat(log.containing("uses its journal again")).hasSize(1);
    }
  }

  @Test
  void rule_11_a_completion_from_a_failed_journal_is_ignored() {
    var replica = replica(3);
    replica.voteRequest(A, 4, 0, 0);
    Journal.Write vote = replica.expectWrite();
    replica.failJournal();
    replica.awaitStatus(s -> s.trouble().isPresent());
    replica.restartJournal();
    replica.reportRecovered(3, null);
    replica.expectWrite();

    replica.durable(vote);

    replica.expectNone(PeerMessage.VoteReply.class);
    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.RECOVERING);
  }

  @Test
  void rule_17_a_follower_answers_heartbeats_and_does_not_campaign_during_a_slow_write() {
    var replica = replica(3);
    replica.appendEntries(A, 3, 0, 0, 0, entry(1, 3));
    replica.expectWrite();

    for (int i = 0; i < 12; i++) {
      replica.clock.advance(Duration.ofMillis(100));
      replica.appendEntries(A, 3, 1, 3, 0);
      replica.expect(PeerMessage.AppendAccepted.class, A);
    }

    replica.expectNone(PeerMessage.PreVoteRequest.class);
    assertThat(replica.settle().status().leader()).map(Member::id).contains(A);
  }

  @Test
  void rule_17_a_leader_keeps_leading_during_a_slow_write() {
    var replica = replica(3);
    long term = replica.becomeLeaderWithCommit();
    replica.propose("hello");
    replica.expectWrite();

    for (int i = 0; i < 12; i++) {
      replica.clock.advance(Duration.ofMillis(100));
      replica.expect(PeerMessage.AppendEntries.class, B);
      replica.accepted(A, term, 2);
    }

    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.LEADER);
    assertThat(replica.settle().status().commitIndex()).isEqualTo(1);
  }

  @Test
  void rule_17_a_leader_whose_disk_hangs_transfers_leadership_if_a_majority_is_ahead_of_it() {
    var replica = replica(3);
    long term = replica.becomeLeaderWithCommit();
    var reply = replica.propose("hello");
    replica.expectWrite();
    for (int i = 0; i < 6; i++) {
      replica.accepted(A, term, 2);
      replica.accepted(B, term, 2);
      replica.settle();
      replica.clock.advance(Duration.ofMillis(100));
    }

    replica.expect(PeerMessage.TimeoutNow.class, A);
    replica.voteRequestOfTransfer(A, term + 1, 2, term);
    reply.expectMessageClass(RaftActor.OutcomeUnknown.class);
    assertThat(replica.settle().status().role()).isEqualTo(RaftStatus.Role.FOLLOWER);
  }

  @Test
  void rule_17_a_leader_keeps_leading_if_the_other_disks_are_as_slow() {
    var replica = replica(3);
    long term = replica.becomeLeaderWithCommit();
    replica.propose("hello");
    replica.expectWrite();
    for (int i = 0; i < 4; i++) {
      replica.clock.advance(Duration.ofMillis(100));
      replica.accepted(A, term, 1);
      replica.accepted(B, term, 1);
      replica.settle();
    }

    replica.accepted(A, term, 2);
    replica.accepted(B, term, 2);
    replica.settle();
    for (int i = 0; i < 8; i++) {
      replica.clock.advance(Duration.ofMillis(100));
      replica.accepted(A, term, 2);
      replica.settle();
    }

    replica.expectNone(PeerMessage.TimeoutNow.class);
    assertThat(replica.settle().status().isLeader()).isTrue();
  }

  @Test
  void rule_17_a_follower_campaigns_only_after_its_write_has_completed() {
    var replica = replica(3);
    replica.appendEntries(A, 3, 0, 0, 0, entry(1, 3));
    Journal.Write write = replica.expectWrite();
    for (int i = 0; i < 6; i++) {
      replica.clock.advance(Duration.ofMillis(100));
      replica.appendEntries(A, 3, 1, 3, 0);
      replica.settle();
    }

    replica.timeout();
    replica.timeout();
    replica.expectNone(PeerMessage.PreVoteRequest.class);
    replica.durable(write);
    replica.settle();
    replica.timeout();

    replica.expect(PeerMessage.PreVoteRequest.class, A);
  }

  @Test
  void rule_17_a_leader_steps_down_after_a_write_timeout_and_recovers() {
    // After five seconds, the leader would also report that it commits nothing.
    var replica = replicaWith("journal.write-timeout = 2 s", 3);
    long term = replica.becomeLeaderWithCommit();
    var reply = replica.propose("hello");
    replica.expectWrite();

    Duration passed = Duration.ZERO;
    while (passed.compareTo(replica.settings().journalWriteTimeout()) <= 0) {
      assertThat(replica.settle().status().isLeader()).as("leads after %s", passed).isTrue();
      replica.clock.advance(Duration.ofMillis(250));
      passed = passed.plusMillis(250);
      replica.accepted(A, term, 1);
    }

    reply.expectMessageClass(RaftActor.OutcomeUnknown.class);
    replica.awaitStatus(s -> s.role() == RaftStatus.Role.RECOVERING);
    assertThat(replica.status.get().trouble())
        .contains("can't use its journal: the disk doesn't answer");

    replica.recoverAgainFrom(term, ReplicaFixture.SELF, entry(1, term));
    assertThat(replica.settle().status().trouble()).isEmpty();
  }

  @Test
  void rule_17_a_leader_that_cannot_apply_steps_down_and_campaigns_only_after_recovery() {
    var replica = replica(3);
    long term = replica.becomeLeaderWithCommit();
    replica.failpoints.arm(Place.BEFORE_APPLY, Kind.ERROR);
    var reply = replica.propose("hello");
    replica.makeDurable();
    replica.accepted(A, term, 2);
    replica.awaitStatus(s -> s.role() == RaftStatus.Role.FOLLOWER);
    assertThat(replica.status.get().trouble()).contains("can't apply entries: " + DISK_FULL);

    for (int i = 0; i < 3; i++) {
      replica.timeout();
    }
    replica.tell(new PeerMessage.TimeoutNow(ReplicaFixture.header(A, term)));
    replica.expectNone(PeerMessage.PreVoteRequest.class);
    assertThat(replica.settle().status().term()).isEqualTo(term);

    replica.failpoints.disarm();
    awaitRetry(replica, s -> s.trouble().isEmpty());
    assertThat(reply.expectMessageClass(RaftActor.Committed.class).index()).isEqualTo(2);
    replica.awaitCampaign();
  }

  /** The timer for another attempt may start a moment after the failure is known. */
  private static void awaitRetry(ReplicaFixture replica, Predicate<RaftStatus> succeeded) {
    replica.awaitStatus(
        status -> {
          if (!succeeded.test(status)) {
            replica.clock.advance(replica.settings().recoveryBackoff());
          }
          return succeeded.test(status);
        });
  }

  @Test
  void rule_15_a_command_applied_in_spite_of_an_error_has_an_unknown_outcome() {
    var replica = replica(3);
    long term = replica.becomeLeaderWithCommit();
    replica.failpoints.arm(Place.AFTER_APPLY, Kind.ERROR);
    var reply = replica.propose("hello");
    replica.makeDurable();
    replica.accepted(A, term, 2);
    replica.awaitStatus(s -> s.trouble().isPresent());

    replica.failpoints.disarm();
    awaitRetry(replica, s -> s.appliedIndex() == 2 && s.trouble().isEmpty());
    reply.expectMessageClass(RaftActor.OutcomeUnknown.class);
    assertThat(replica.stateMachine.commands()).containsExactly("hello");
  }

  /** Otherwise compaction could drop the membership that the commit index still points to. */
  @Test
  void rule_17_a_batch_applied_after_journal_recovery_counts_as_committed() {
    var replica =
        replicaWith(
            "compaction { keep-entries = 0, after-bytes = 1, keep-for-peers-bytes = 1 }", 3);
    replica.failpoints.arm(Place.BEFORE_APPLY, Kind.ERROR);
    LogEntry[] log = {configuration(1, SELF, A, B), entry(2, 3), entry(3, 3)};
    replica.appendEntries(A, 3, 0, 0, 3, log);
    replica.makeDurable();
    replica.awaitStatus(s -> s.trouble().isPresent());
    replica.failJournal();
    replica.awaitStatus(s -> s.role() == RaftStatus.Role.RECOVERING);
    replica.recoverAgainFrom(3, null, log);

    replica.failpoints.disarm();
    awaitRetry(replica, s -> s.appliedIndex() == 3);
    assertThat(replica.makeDurable().events()).contains(new JournalEvent.Compacted(3));

    replica.awaitCampaign();
    assertThat(replica.settle().status().commitIndex()).isEqualTo(3);
  }

  @Test
  void rule_17_opening_the_state_at_startup_is_retried() {
    Failpoints failpoints = new Failpoints();
    failpoints.arm(Place.OPEN_STATE, Kind.ERROR);
    var replica = unrecoveredReplica(failpoints);
    replica.reportRecovered(3, null);
    replica.awaitStatus(s -> s.trouble().isPresent());
    assertThat(replica.status.get().role()).isEqualTo(RaftStatus.Role.RECOVERING);

    failpoints.disarm();
    awaitRetry(replica, s -> s.role() != RaftStatus.Role.RECOVERING && s.trouble().isEmpty());
    // The clock may have passed an election timeout meanwhile.
    replica.appendEntries(A, 3, 0, 0, 0);
    replica.awaitStatus(s -> s.role() == RaftStatus.Role.FOLLOWER && s.trouble().isEmpty());
  }

  @Test
  void rule_14_a_failure_to_store_a_snapshot_is_reported_until_the_snapshot_is_sent_again() {
    var replica = replica(3);
    List<PeerMessage.InstallSnapshot> chunks = replica.snapshotFromA(5, 3);
    replica.failpoints.arm(Place.WRITE_SNAPSHOT, Kind.ERROR);
    replica.tell(chunks.getFirst());
    replica.awaitStatus(s -> s.trouble().isPresent());
    assertThat(replica.status.get().trouble())
        .contains("can't store the leader's state: " + DISK_FULL);

    replica.failpoints.disarm();
    chunks.forEach(replica::tell);

    replica.awaitStatus(s -> s.appliedIndex() == 5 && s.trouble().isEmpty());
  }

  @Test
  void rule_17_a_failure_to_store_a_snapshot_is_over_once_its_entries_are_applied() {
    var replica = replica(3);
    replica.failpoints.arm(Place.WRITE_SNAPSHOT, Kind.ERROR);
    replica.tell(replica.snapshotFromA(2, 3).getFirst());
    replica.awaitStatus(s -> s.trouble().isPresent());

    replica.appendEntries(A, 3, 0, 0, 1, entry(1, 3));
    replica.makeDurable();
    replica.awaitStatus(s -> s.appliedIndex() == 1);
    assertThat(replica.status.get().trouble()).isPresent();
    replica.clock.advance(replica.settings().batchingDelay());
    replica.appendEntries(A, 3, 1, 3, 2, entry(2, 3));
    replica.makeDurable();

    replica.awaitStatus(s -> s.appliedIndex() == 2 && s.trouble().isEmpty());
  }

  @Test
  void rule_14_a_snapshot_installed_in_spite_of_an_error_is_recognised() {
    var replica = replica(3);
    List<PeerMessage.InstallSnapshot> chunks = replica.snapshotFromA(5, 3);
    replica.failpoints.arm(Place.AFTER_INSTALL, Kind.ERROR);
    chunks.forEach(replica::tell);
    replica.awaitStatus(s -> s.trouble().isPresent());

    replica.failpoints.disarm();
    replica.tell(chunks.getLast());

    replica.awaitStatus(s -> s.appliedIndex() == 5 && s.trouble().isEmpty());
    assertThat(replica.expectWrite().events())
        .anyMatch(event -> event instanceof JournalEvent.SnapshotInstalled);
  }

  /**
   * The applier retries its batch and finds the installed snapshot before the leader sends more.
   */
  @Test
  void rule_14_a_log_behind_its_own_state_catches_up() throws InterruptedException {
    var replica = replica(3);
    List<PeerMessage.InstallSnapshot> chunks = replica.snapshotFromA(5, 3);
    replica.failpoints.arm(Place.BEFORE_APPLY, Kind.ERROR);
    replica.appendEntries(A, 3, 0, 0, 1, entry(1, 3));
    replica.makeDurable();
    replica.awaitStatus(s -> s.trouble().isPresent());
    replica.failpoints.arm(Place.AFTER_INSTALL, Kind.ERROR);
    chunks.forEach(replica::tell);
    replica.failpoints.awaitHit();
    replica.failpoints.disarm();
    awaitRetry(replica, s -> s.appliedIndex() == 1);
    assertThat(replica.stateMachine.lastAppliedIndex()).isEqualTo(5);

    replica.tell(chunks.getLast());

    replica.awaitStatus(s -> s.lastLogIndex() == 5 && s.commitIndex() == 5);
    replica.awaitStatus(s -> s.appliedIndex() == 5 && s.trouble().isEmpty());
  }

  @Test
  void rule_15_a_command_replaced_by_a_snapshot_has_an_unknown_outcome() {
    var replica = replica(3);
    long term = replica.becomeLeaderWithCommit();
    replica.failpoints.arm(Place.BEFORE_APPLY, Kind.ERROR);
    var reply = replica.propose("hello");
    replica.makeDurable();
    replica.accepted(A, term, 2);
    replica.awaitStatus(s -> s.trouble().isPresent());

    replica.snapshotFromA(5, term + 1).forEach(replica::tell);

    reply.expectMessageClass(RaftActor.OutcomeUnknown.class);
  }

  @Test
  void a_replica_stops_when_its_applier_crashes() {
    var replica = replica(3);
    replica.failpoints.arm(Place.BEFORE_APPLY, Kind.CRASH);

    replica.appendEntries(A, 3, 0, 0, 1, entry(1, 3));
    replica.makeDurable();

    replica.awaitStopped();
  }

  private static void failAfterVotingForA(ReplicaFixture replica) {
    replica.voteRequest(A, 4, 0, 0);
    replica.makeDurable();
    replica.appendEntries(A, 4, 0, 0, 0, entry(1, 4));
    replica.expectWrite();
    replica.failJournal();
    replica.awaitStatus(s -> s.role() == RaftStatus.Role.RECOVERING);
    replica.expect(PeerMessage.VoteReply.class, A);
  }
}
