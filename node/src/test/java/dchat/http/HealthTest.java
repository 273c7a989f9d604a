package dchat.http;

import static dchat.http.HttpFixture.NODE0;
import static dchat.http.HttpFixture.NODE1;
import static dchat.http.HttpFixture.following;
import static dchat.http.HttpFixture.lagging;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture.Reply;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.RaftStatus.Progress;
import dchat.raft.cluster.RaftStatus.Role;
import java.net.http.HttpRequest;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthTest extends HttpTest {
  @BeforeEach
  void open() throws Exception {
    start("ready-max-lag = 10");
  }

  @Test
  void health_is_ok_even_without_a_leader() {
    node.status.set(following(1, Optional.empty()));
    Reply reply = node.get("/health");
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.body()).isEqualTo("OK");
    assertThat(reply.header("X-DChat-Node")).hasValue("node0");
  }

  @Test
  void a_load_balancer_can_use_head() {
    HttpRequest head =
        node.request("/health").method("HEAD", HttpRequest.BodyPublishers.noBody()).build();
    assertThat(node.send(head).status()).isEqualTo(200);
  }

  @Test
  void a_node_has_started_once_its_journal_is_read_even_if_the_journal_fails_later() {
    node.status.set(HttpFixture.status(Role.RECOVERING, 0, Optional.empty(), 0, 0));
    assertFails("/started", "journal");

    node.status.set(following(1, Optional.empty()));
    Reply started = node.get("/started");
    assertThat(started.status()).as("without a leader").isEqualTo(200);
    assertThat(started.json().path("status").asText()).isEqualTo("started");
    assertThat(started.json().path("detail").asText()).isNotBlank();

    node.status.set(failing(Role.RECOVERING, "the disk is full"));
    assertThat(node.get("/started").status()).isEqualTo(200);
  }

  @Test
  void a_node_with_an_unreadable_journal_has_not_started() {
    node.status.set(failing(Role.RECOVERING, "the disk is broken"));
    assertFails("/started", "the disk is broken");
  }

  @Test
  void a_node_is_ready_with_a_leader_and_little_lag() {
    node.status.set(HttpFixture.status(Role.FOLLOWER, 1, Optional.of(NODE1), 30, 20));
    Reply ready = node.get("/ready");
    assertThat(ready.status()).isEqualTo(200);
    assertThat(ready.json().path("detail").asText()).contains("node1 leads").contains("10");
  }

  @ParameterizedTest
  @CsvSource({
    "CATCHING_UP, 1, 'catching up. It has applied 999 of 1000 committed entries, and is 1 behind'",
    "CATCHING_UP, 0, hasn't committed an entry yet",
    "RECEIVING_SNAPSHOT, 8, with a snapshot",
    "DELAYED, 11, is 11 behind"
  })
  void a_node_that_is_behind_is_not_ready_and_reports_how_far(
      Progress progress, long lag, String reason) {
    node.status.set(lagging(progress, lag));

    assertFails("/ready", reason);
    assertThat(node.get("/v1/cluster").json().path("behind").asLong(-1)).isEqualTo(lag);
    assertThat(node.get("/started").status()).isEqualTo(200);
    assertThat(node.get("/live").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({"UP_TO_DATE, 900", "DELAYED, 10"})
  void a_busy_node_stays_ready(Progress progress, long lag) {
    node.status.set(lagging(progress, lag));

    assertThat(node.get("/ready").status()).isEqualTo(200);
    assertThat(node.get("/v1/cluster").json().has("behind")).isFalse();
  }

  @Test
  void a_late_node_sends_its_readers_away_even_between_two_messages() throws Exception {
    node.status.set(lagging(Progress.UP_TO_DATE, 0));
    try (EventReader stream = node.events("/v1/events?after=0")) {
      assertThat(stream.nextCluster().data().has("behind")).isFalse();

      node.status.set(lagging(Progress.LATE, 0));

      assertFails("/ready", "seconds later than the other nodes");
      assertThat(node.get("/live").status()).isEqualTo(200);
      while (!stream.nextCluster().data().has("behind")) {
        // Skips events that were sent before the change.
      }
    }
  }

  @Test
  void a_stream_reports_when_its_node_is_catching_up_and_when_it_is_done() throws Exception {
    node.status.set(lagging(Progress.RECEIVING_SNAPSHOT, 810));
    try (EventReader stream = node.events("/v1/events?after=0")) {
      assertThat(stream.nextCluster().data().toString())
          .contains("\"commitIndex\":1000,\"appliedIndex\":190,\"behind\":810");

      node.status.set(lagging(Progress.UP_TO_DATE, 0));
      while (stream.nextCluster().data().toString().contains("behind")) {
        // Skips events that were sent before the change.
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"FOLLOWER, false, 0, leader", "RECOVERING, true, 0, journal"})
  void a_node_that_is_not_ready_reports_why(Role role, boolean leader, long lag, String reason) {
    node.status.set(
        HttpFixture.status(role, 1, Optional.of(NODE1).filter(l -> leader), 100, 100 - lag));
    assertFails("/ready", reason);
  }

  @Test
  void a_node_whose_journal_fails_is_not_ready() {
    node.status.set(failing(Role.FOLLOWER, "the disk is full"));
    assertFails("/ready", "the disk is full");
  }

  @Test
  void a_node_with_a_full_disk_is_not_ready_even_if_no_client_writes() {
    node.diskFailure.set(Optional.of("can't write to data: no space left"));
    assertFails("/ready", "no space left");
    node.diskFailure.set(Optional.empty());
    assertThat(node.get("/ready").status()).isEqualTo(200);
  }

  @Test
  void a_learner_is_not_ready() {
    Member learner =
        new Member(NODE0.id(), NODE0.raftAddress(), NODE0.clientUrl(), Member.Suffrage.LEARNER);
    node.status.set(
        status(Role.FOLLOWER, Optional.of(NODE1), Membership.of(learner, NODE1), Optional.empty()));
    assertFails("/ready", "learner");
  }

  @Test
  void a_voter_whose_vote_would_not_count_is_not_ready() {
    Membership both = Membership.of(NODE0, NODE1);
    node.status.set(
        new RaftStatus(
            NODE0.id(),
            Role.FOLLOWER,
            1,
            Optional.of(NODE1),
            1,
            1,
            1,
            1,
            both,
            false,
            false,
            Optional.empty()));
    assertFails("/ready", "recorded this node's disk");
  }

  @Test
  void a_stopping_node_is_live_and_serves_requests_but_is_not_ready() {
    node.server.drain();
    assertFails("/ready", "stopping");
    assertThat(node.get("/live").status()).isEqualTo(200);
    assertThat(node.get("/messages").status()).isEqualTo(200);
  }

  @Test
  void a_node_without_leader_majority_or_disk_is_live() {
    node.status.set(failing(Role.RECOVERING, "the disk is full"));
    node.diskFailure.set(Optional.of("can't write"));
    Reply live = node.get("/live");
    assertThat(live.status()).isEqualTo(200);
    assertThat(live.json().path("status").asText()).isEqualTo("live");
    assertThat(live.json().path("detail").asText()).isNotBlank();
  }

  @Test
  void a_node_whose_raft_actor_is_stuck_is_not_live() throws Exception {
    start("live-within = 300 ms");
    node.answersView = false;
    assertFails("/live", "Consensus");
  }

  private void assertFails(String probe, String reason) {
    Reply reply = node.get(probe);
    assertProblem(reply, 503, "not-ready");
    assertThat(reply.json().path("detail").asText()).contains(reason);
    assertThat(reply.header("Retry-After")).hasValue("1");
    if (probe.equals("/ready")) {
      assertHealthSays(reply.json().path("detail").asText());
    }
  }

  private void assertHealthSays(String reason) {
    Reply health =
        node.get(
            "/v1/cluster/health",
            "Authorization",
            "Bearer " + node.adminToken.orElseThrow().text());
    assertThat(health.json().path("state").asText()).isNotIn("ok", "");
    assertThat(health.json().path("matters").findValuesAsText("text"))
        .anyMatch(text -> text.contains(reason));
  }

  @Test
  void the_health_names_a_database_that_doesnt_answer() {
    node.databaseTrouble.set(Optional.of("can't use PostgreSQL database dchat_node0"));

    node.watch.look();

    assertHealthSays("can't use PostgreSQL database dchat_node0");
  }

  private static RaftStatus failing(Role role, String trouble) {
    return status(role, Optional.empty(), Membership.of(NODE0, NODE1), Optional.of(trouble));
  }

  @Test
  void a_node_with_the_wrong_chat_sends_clients_away_but_answers_about_the_cluster() {
    node.status.set(
        new RaftStatus(
            NODE0.id(),
            Role.LEADER,
            1,
            Optional.of(NODE0),
            1,
            1,
            1,
            1,
            Membership.of(NODE0),
            true,
            false,
            Optional.of("node0 has another chat than node1"),
            Progress.DIVERGED,
            Optional.empty()));

    assertThat(node.get("/v1/accounts/me").status()).isEqualTo(503);
    assertThat(node.get("/messages").status()).isEqualTo(503);
    assertThat(node.get("/v1/cluster").status()).isEqualTo(200);
  }

  private static RaftStatus status(
      Role role, Optional<Member> leader, Membership membership, Optional<String> trouble) {
    return new RaftStatus(
        NODE0.id(), role, 1, leader, 0, 0, 0, 0, membership, true, false, trouble);
  }
}
