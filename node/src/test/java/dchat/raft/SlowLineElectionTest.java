package dchat.raft;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Elections of a replica that has measured a round trip of 250 ms to B. */
@ResourceLock(LogLines.LOGGER)
class SlowLineElectionTest extends ReplicaTest {
  private static final Duration ROUND_TRIP = ofMillis(250);
  private static final Duration MIN = ofMillis(950);
  private static final Duration MAX = ofMillis(1_450);

  @Test
  void a_follower_measures_the_line_to_another_follower() {
    try (LogLines lines = logLines()) {
      var replica = follower();

      assertThat(replica.settle().timing()).contains(new Timing(MIN, MAX, Map.of(B, ROUND_TRIP)));
      assertThat(lines.containing("election timeouts"))
          .containsExactly(
              "INFO self uses election timeouts of 950 to 1450 ms: the longest round trip to a"
                  + " voter is 250 ms");
    }
  }

  @Test
  void a_follower_waits_longer_and_refuses_pre_votes_meanwhile() {
    var replica = follower();

    replica.advance(MIN.minusMillis(1));
    replica.preVoteRequest(B, 4, 0, 0);
    assertThat(replica.expect(PeerMessage.PreVoteReply.class, B).granted()).isFalse();
    assertThat(role(replica)).isEqualTo(RaftStatus.Role.FOLLOWER);

    replica.advance(MAX.minus(MIN).plusMillis(1));
    assertThat(role(replica)).isEqualTo(RaftStatus.Role.PRE_CANDIDATE);
  }

  @Test
  void a_candidate_waits_for_slow_votes() {
    var replica = candidate();

    replica.advance(MIN.minusMillis(1));
    replica.voteReply(B, 4, true);

    assertThat(role(replica)).isEqualTo(RaftStatus.Role.LEADER);
  }

  @Test
  void a_leader_outlasts_a_stalled_line_but_not_a_broken_one() {
    var replica = leader();

    replica.advance(TimeoutRange.CEILING.minusMillis(100));
    assertThat(role(replica)).isEqualTo(RaftStatus.Role.LEADER);

    replica.advance(ofMillis(200));
    replica.awaitStatus(status -> !status.isLeader());
  }

  @Test
  void a_transfer_has_time_for_its_round_trips() {
    var replica = leader();
    var reply = replica.transferTo(B);

    replica.advance(MAX.minusMillis(100));
    replica.accepted(B, 4, 1);
    replica.expect(PeerMessage.TimeoutNow.class, B);

    replica.advance(ofMillis(200));
    reply.expectMessageClass(RaftActor.Refused.class);
  }

  @Test
  void a_follower_learns_from_frequent_stalls() {
    var replica = follower();
    replica.tell(heartbeatSentAt(1_000));

    for (int stall = 1; stall <= Stalls.FREQUENT; stall++) {
      assertThat(replica.settle().timing().orElseThrow().electionTimeoutMin()).isEqualTo(MIN);
      replica.advance(ofMillis(300));
      replica.tell(heartbeatSentAt(1_000 + 100 * stall));
    }

    assertThat(replica.settle().timing().orElseThrow().electionTimeoutMin()).hasMillis(1_600);
  }

  @Tag("gate")
  @Test
  void a_heartbeat_that_waits_behind_the_parts_of_a_file_is_no_stall() {
    var replica = follower();
    PeerMessage first = heartbeatSentAt(1_000);
    replica.tell(first);

    for (int heartbeat = 1; heartbeat <= Stalls.FREQUENT; heartbeat++) {
      for (int part = 0; part < 9; part++) {
        replica.advance(ofMillis(100));
        replica.tell(new PeerMessage.Part(first.header(), part, new byte[1], false));
      }
      replica.tell(heartbeatSentAt(1_000 + 100 * heartbeat));
    }

    assertThat(replica.settle().timing().orElseThrow().electionTimeoutMin()).isEqualTo(MIN);
  }

  @Test
  void a_ping_is_answered_and_changes_nothing() {
    var replica = replica(3);
    replica.appendEntries(A, 3, 0, 0, 0);
    RaftStatus before = replica.settle().status();

    replica.tell(new PeerMessage.Ping(ReplicaFixture.header(B, 9), -7, 0));
    replica.tell(pong(B, 9, -7));

    assertThat(replica.expect(PeerMessage.Pong.class, B).pingSentNanos()).isEqualTo(-7);
    assertThat(replica.settle().status()).isEqualTo(before);
  }

  /** Returns a follower of A in term 3, whose last heartbeat has just arrived. */
  private ReplicaFixture follower() {
    var replica = replica(3);
    replica.appendEntries(A, 3, 0, 0, 0);
    // Long enough to measure its pauses. Further ticks would shift the pings.
    replica.advance(ofMillis(260));
    for (int sample = 0; sample < RoundTrip.MIN_SAMPLES; sample++) {
      replica.appendEntries(A, 3, 0, 0, 0);
      answerLatestPing(replica, B);
    }
    replica.appendEntries(A, 3, 0, 0, 0);
    replica.settle();
    return replica;
  }

  private static void answerLatestPing(ReplicaFixture replica, NodeId peer) {
    replica.advance(ROUND_TRIP);
    replica.tell(pong(peer, 3, replica.pings.get(peer).sentNanos()));
  }

  private static PeerMessage pong(NodeId from, long term, long sentNanos) {
    return new PeerMessage.Pong(
        ReplicaFixture.header(from, term), sentNanos, 0, 0, 0, Optional.empty());
  }

  private ReplicaFixture candidate() {
    var replica = follower();
    replica.tell(new PeerMessage.TimeoutNow(ReplicaFixture.header(A, 3)));
    replica.makeDurable();
    replica.expect(PeerMessage.VoteRequest.class, B);
    return replica;
  }

  private ReplicaFixture leader() {
    var replica = candidate();
    replica.voteReply(B, 4, true);
    replica.makeDurable();
    return replica;
  }

  private static RaftStatus.Role role(ReplicaFixture replica) {
    return replica.settle().status().role();
  }

  private static PeerMessage heartbeatSentAt(long millis) {
    Optional<String> none = Optional.empty();
    var header =
        new PeerMessage.Header(ReplicaFixture.CLUSTER, A, 3, none, none, none, Optional.of(millis));
    return new PeerMessage.AppendEntries(
        header, 0, 0, 0, List.of(), 0, 0, 0, "http://a", 0, Optional.empty());
  }
}
