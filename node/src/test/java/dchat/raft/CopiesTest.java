package dchat.raft;

import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.PeerMessage.Header;
import dchat.raft.PeerMessage.Twins;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.Warning;
import dchat.raft.log.Findings;
import dchat.raft.log.JournalEvent;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** One id at two addresses: a copy of a machine, or a node that has moved. */
@ResourceLock(LogLines.LOGGER)
@Order(1)
@Tag("gate")
class CopiesTest extends ReplicaTest {
  private static final Duration HEARTBEAT = Duration.ofMillis(100);
  private static final String ELSEWHERE = "elsewhere:1";

  private ReplicaFixture replica;
  private long term;

  private Header header(NodeId from, String address, String disk) {
    return new Header(
        ReplicaFixture.CLUSTER,
        from,
        term,
        Optional.of(address),
        Optional.empty(),
        Optional.of(disk),
        Optional.empty());
  }

  private void lead() {
    replica = replica(0);
    term = replica.becomeLeaderWithCommit();
  }

  private void campaigns(String address, String disk) {
    replica.tell(new PeerMessage.PreVoteRequest(header(B, address, disk), term + 1, 1, term));
  }

  private void originalAnswers() {
    replica.tell(new PeerMessage.ReadIndexReply(header(B, "b:1", "b1"), 0, Optional.empty(), 0));
  }

  private void runsBesideTheOriginal(String disk, Runnable leaderWorks) {
    for (int round = 0; round < 2; round++) {
      leaderWorks.run();
      campaigns(ELSEWHERE, disk);
      originalAnswers();
      replica.advance(HEARTBEAT);
    }
  }

  private void aAnswers() {
    replica.accepted(A, term, 1);
  }

  /** Returns where the leader has B after a long silence at the recorded address. */
  private String addressAfterSilence(String disk) {
    for (int beat = 0; beat < 30; beat++) {
      aAnswers();
      campaigns(ELSEWHERE, disk);
      replica.advance(HEARTBEAT.multipliedBy(2));
    }
    RaftStatus status = replica.settle().status();
    assertThat(status.isLeader()).isTrue();
    return status.membership().find(B).map(Member::raftAddress).orElseThrow();
  }

  @Test
  void a_copy_is_reported_and_does_not_replace_the_paused_original() {
    lead();
    try (LogLines log = logLines()) {
      runsBesideTheOriginal("b1", this::aAnswers);

      assertThat(addressAfterSilence("b1")).isEqualTo("b:1");
      assertThat(log.containing("b was heard from two addresses")).hasSize(1);
    }
    assertThat(replica.settle().warnings())
        .map(Warning::text)
        .anyMatch(text -> text.contains("b:1 and elsewhere:1. The second one is a copy"));
    assertThat(replica.expect(PeerMessage.TwinsFound.class, A).twins())
        .isEqualTo(new Twins(B, "b:1", ELSEWHERE, Optional.of("b1")));
  }

  @Test
  void a_copy_whose_folder_was_emptied_can_replace_the_original() {
    lead();
    runsBesideTheOriginal("b1", this::aAnswers);

    assertThat(addressAfterSilence("b2")).isEqualTo(ELSEWHERE);
  }

  @Test
  void a_replacement_that_was_started_too_early_is_reported_and_takes_over_later() {
    lead();
    runsBesideTheOriginal("b2", this::aAnswers);

    assertThat(replica.settle().warnings())
        .map(Warning::text)
        .anyMatch(text -> text.contains("has other data"));
    assertThat(addressAfterSilence("b2")).isEqualTo(ELSEWHERE);
  }

  @Test
  void a_node_that_has_moved_is_followed_although_its_last_messages_arrive_late() {
    lead();
    for (int round = 0; round < 5; round++) {
      aAnswers();
      campaigns(ELSEWHERE, "b1");
      campaigns("b:1", "b1");
      replica.advance(HEARTBEAT);
    }

    assertThat(addressAfterSilence("b1")).isEqualTo(ELSEWHERE);
    assertThat(replica.settle().warnings())
        .map(Warning::text)
        .noneMatch(text -> text.contains("two addresses"));
  }

  @Test
  void a_follower_asks_for_the_original_and_gives_the_copy_no_vote() {
    replica = replica(1, entry(1, 1));
    term = 1;
    runsBesideTheOriginal("b1", () -> replica.appendEntries(A, term, 1, 1, 1));
    assertThat(replica.askedAt).containsExactly("b:1");

    replica.advance(PeerDirectory.SILENCE);
    replica.tell(new PeerMessage.VoteRequest(header(B, ELSEWHERE, "b1"), 1, 1, true));

    replica.expectNone(PeerMessage.VoteReply.class);
    assertThat(replica.settle().warnings()).hasSize(1);
  }

  @Test
  void a_node_without_a_leader_does_not_judge() {
    replica = replica(1, entry(1, 1));
    term = 1;

    runsBesideTheOriginal("b1", () -> {});

    assertThat(replica.settle().warnings()).isEmpty();
  }

  private void isTold(Twins twins) {
    replica = replica(1, entry(1, 1));
    term = 1;
    replica.tell(new PeerMessage.TwinsFound(header(A, "a:1", "a1"), twins));
  }

  @Test
  void the_original_only_warns() {
    isTold(new Twins(SELF, "self:1", ELSEWHERE, Optional.of("disk-of-self")));

    assertThat(replica.settle().warnings()).hasSize(1);
    assertThat(replica.settle().status().trouble()).isEmpty();
  }

  @Test
  void a_copy_records_what_it_is_told() {
    isTold(new Twins(SELF, ELSEWHERE, "self:1", Optional.of("disk-of-self")));

    assertThat(replica.makeDurable().events())
        .containsExactly(new JournalEvent.FoundToBeCopy(ELSEWHERE));
    assertTakesNoPart();
  }

  @Test
  void a_copy_takes_no_part_after_a_restart() {
    replica = unrecoveredReplica(new Failpoints());
    replica.reportRecovered(
        new Findings(Optional.empty(), Optional.of(ELSEWHERE)), 1, null, entry(1, 1));
    replica.awaitStatus(status -> status.role() == RaftStatus.Role.FOLLOWER);

    assertTakesNoPart();
  }

  private void assertTakesNoPart() {
    replica.appendEntries(A, 1, 1, 1, 1);
    replica.timeout();
    replica.timeout();

    replica.expectNone(PeerMessage.class);
    assertThat(replica.settle().status().trouble().orElseThrow())
        .contains("is a copy of the node at elsewhere:1");
  }
}
