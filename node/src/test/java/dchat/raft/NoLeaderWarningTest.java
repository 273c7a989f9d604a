package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The log lines about a missing leader. */
@ResourceLock(LogLines.LOGGER)
class NoLeaderWarningTest extends ReplicaTest {
  private static final Duration SOME_HEARTBEATS = Duration.ofMillis(150);
  private static final Duration MOMENT = Duration.ofSeconds(1);
  private static final String NO_LEADER = "had no leader";

  @Test
  void a_long_time_without_a_leader_is_logged_once_with_the_state_of_each_peer() {
    var replica = replica(3);
    try (LogLines log = logLines()) {
      advance(replica, SOME_HEARTBEATS);
      replica.preVoteRequest(B, 4, 0, 0);
      advance(replica, NoLeaderWarning.PATIENCE.minus(MOMENT));
      replica.preVoteRequest(A, 4, 0, 0);
      advance(replica, MOMENT.multipliedBy(2));
      advance(replica, NoLeaderWarning.PATIENCE);

      assertThat(log.containing(NO_LEADER))
          .containsExactly(
              "WARN self has had no leader for 10 s: a sends messages but doesn't answer, b is"
                  + " silent");

      replica.appendEntries(A, 3, 0, 0, 0);
      advance(replica, SOME_HEARTBEATS);
      assertThat(log.containing("INFO self has a leader again: a, after ")).hasSize(1);
    }
  }

  @Test
  void the_warning_tells_peers_that_answer_from_peers_that_only_send_requests() {
    var replica = replica(3);
    try (LogLines log = logLines()) {
      advance(replica, SOME_HEARTBEATS);
      replica.preVoteRequest(B, 4, 0, 0);
      advance(replica, NoLeaderWarning.PATIENCE.minus(MOMENT));
      replica.tell(new PeerMessage.PreVoteReply(ReplicaFixture.header(A, 3), 4, false));
      replica.preVoteRequest(B, 4, 0, 0);
      advance(replica, MOMENT.multipliedBy(2));

      assertThat(log.containing(NO_LEADER))
          .containsExactly(
              "WARN self has had no leader for 10 s: a answers, b sends messages but doesn't"
                  + " answer");
    }
  }

  @Test
  void the_first_node_to_start_waits_for_the_others_and_warns_if_they_stay_away() {
    var replica = replica(0);
    try (LogLines log = logLines()) {
      advance(replica, SOME_HEARTBEATS);
      advance(replica, NoLeaderWarning.PATIENCE);
      advance(replica, Duration.ofMinutes(1));
      assertThat(log.containing("WARN")).isEmpty();
      assertThat(log.containing("is waiting"))
          .containsExactly("INFO self is waiting for other nodes: 2 of 3 must be running");

      advance(replica, Duration.ofMinutes(1));
      assertThat(log.containing(NO_LEADER))
          .containsExactly("WARN self has had no leader for 120 s: a is silent, b is silent");
    }
  }

  @Test
  void the_first_election_gets_its_time_when_the_second_node_starts() {
    var replica = replica(0);
    try (LogLines log = logLines()) {
      advance(replica, SOME_HEARTBEATS);
      advance(replica, Duration.ofMinutes(1));
      replica.preVoteRequest(A, 1, 0, 0);
      advance(replica, NoLeaderWarning.PATIENCE.minus(MOMENT));
      assertThat(log.containing(NO_LEADER)).isEmpty();

      advance(replica, MOMENT.multipliedBy(2));
      assertThat(log.containing(NO_LEADER)).hasSize(1);
    }
  }

  @Test
  void a_node_that_has_had_a_leader_does_not_wait_for_others_to_start() {
    var replica = replica(3);
    try (LogLines log = logLines()) {
      replica.appendEntries(A, 3, 0, 0, 0);
      advance(replica, SOME_HEARTBEATS);
      replica.awaitCampaign();
      advance(replica, SOME_HEARTBEATS);
      advance(replica, NoLeaderWarning.PATIENCE);

      assertThat(log.containing(NO_LEADER))
          .containsExactly("WARN self has had no leader for 10 s: a is silent, b is silent");
    }
  }

  @Test
  void a_member_with_another_cluster_name_is_named_at_once_and_only_once() {
    var replica = replica(0);
    try (LogLines log = logLines()) {
      var header =
          new PeerMessage.Header(
              "other",
              A,
              0,
              Optional.of("a:1"),
              Optional.empty(),
              Optional.empty(),
              Optional.empty());
      replica.tell(new PeerMessage.PreVoteRequest(header, 1, 0, 0));
      replica.tell(new PeerMessage.PreVoteRequest(header, 1, 0, 0));
      replica.settle();

      assertThat(log.containing("WARN"))
          .containsExactly(
              "WARN self ignores a, whose dchat.node.cluster-name is 'other' instead of '%s'"
                  .formatted(ReplicaFixture.CLUSTER));
    }
  }

  @Test
  void short_times_without_a_leader_are_not_logged() {
    var replica = replica(3);
    try (LogLines log = logLines()) {
      for (int i = 0; i < 3; i++) {
        advance(replica, ReplicaFixture.ELECTION_TIMEOUT.plus(SOME_HEARTBEATS));
        assertThat(replica.status.get().leader()).isEmpty();
        advance(replica, NoLeaderWarning.PATIENCE.minusSeconds(1));
        replica.appendEntries(A, 3, 0, 0, 0);
        advance(replica, SOME_HEARTBEATS);
        assertThat(replica.status.get().leader()).isPresent();
      }

      assertThat(log.containing(NO_LEADER)).isEmpty();
      assertThat(log.containing("leader again")).isEmpty();
    }
  }

  @Test
  void a_minority_logs_its_repeated_campaigns_only_once() {
    var replica = replica(3);
    try (LogLines log = logLines()) {
      for (int i = 0; i < 5; i++) {
        replica.timeout();
        replica.expect(PeerMessage.PreVoteRequest.class, A);
        replica.preVoteRequest(A, 4, 0, 0);
        replica.settle();
      }

      assertThat(log.containing("became"))
          .containsExactly(
              "INFO self became PRE_CANDIDATE for term 3"
                  + " (no message from a leader within the election timeout)");
    }
  }

  private static void advance(ReplicaFixture replica, Duration time) {
    replica.advance(time);
    replica.settle();
  }
}
