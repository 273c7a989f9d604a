package dchat.http;

import static dchat.http.HttpFixture.NODE1;
import static dchat.http.HttpFixture.add;
import static dchat.http.HttpFixture.following;
import static dchat.http.HttpFixture.say;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.EventReader.Event;
import dchat.process.Await;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.RaftStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class EventsTest extends HttpTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @BeforeEach
  void open() throws Exception {
    start("events.ring-events = 8", "events.snapshot-lines = 3");
  }

  @Test
  void a_replay_is_complete_only_if_all_missed_events_are_in_memory() throws Exception {
    for (int i = 1; i <= 30; i++) {
      node.apply(say("id" + i, "general", "line"));
    }
    String path = "/v1/events?follow=false";
    assertThat(node.get(path + "&after=22").header("X-DChat-Replay")).hasValue("complete");
    assertThat(node.get(path + "&after=21").header("X-DChat-Replay")).isEmpty();
    assertThat(node.get(path).header("X-DChat-Replay")).isEmpty();
  }

  @Test
  void a_node_that_may_install_a_snapshot_promises_no_complete_replay() throws Exception {
    node.apply(say("id", "general", "line"));
    String path = "/v1/events?follow=false&after=1";
    assertThat(node.get(path).header("X-DChat-Replay")).hasValue("complete");
    node.status.set(HttpFixture.lagging(RaftStatus.Progress.RECEIVING_SNAPSHOT, 999));
    assertThat(node.get(path).header("X-DChat-Replay")).isEmpty();
  }

  @Test
  void a_new_stream_begins_with_a_snapshot_and_continues_without_gaps() throws Exception {
    node.apply(add("1", "ops"));
    for (int i = 2; i <= 6; i++) {
      node.apply(say("id" + i, "ops", "line " + i));
    }
    try (EventReader stream = node.events("/v1/events")) {
      assertThat(stream.response.headers().firstValue("Content-Type"))
          .hasValue("text/event-stream");
      assertThat(stream.response.headers().firstValue("Cache-Control")).hasValue("no-store");
      assertThat(stream.response.headers().firstValue("X-DChat-Node")).hasValue("node0");
      Event snapshot = stream.next().orElseThrow();
      assertThat(snapshot.type()).isEqualTo("snapshot");
      assertThat(snapshot.id()).hasValue("6");
      assertThat(snapshot.data().path("cursor").asLong()).isEqualTo(6);
      assertThat(snapshot.data().path("rooms").toString())
          .contains(
              "\"name\":\"general\",\"conversationId\":0,\"createdAt\":\"2023-11-14T22:13:20.124Z\"")
          .contains("\"name\":\"ops\"");
      assertThat(snapshot.data().path("lines").findValuesAsText("index"))
          .containsExactly("4", "5", "6");
      assertThat(stream.next().orElseThrow().type()).isEqualTo("cluster");

      node.apply(say("id7", "ops", "line 7"));
      Event event = stream.nextChange();
      assertThat(event.type()).isEqualTo("chat");
      assertThat(event.id()).hasValue("7");
      assertThat(event.data().toString())
          .isEqualTo(
              "{'index':7,'type':'chat','user':'ann','text':'line 7','room':'ops','id':'id7','at':'2023-11-14T22:13:20.130Z'}"
                  .replace('\'', '"'));
    }
  }

  @Test
  void every_response_has_the_cluster_id() throws Exception {
    assertThat(node.get("/v1/cluster").json().has("clusterId"))
        .as("before the log begins")
        .isFalse();
    node.apply(say("id1", "general", "line"));
    String id = node.get("/v1/cluster").json().path("clusterId").asText();
    assertThat(id).isEqualTo(Long.toString(HttpFixture.T0 + 1, 36));
    assertThat(node.get("/v1/dms").header("X-DChat-Cluster")).as("on a refusal").hasValue(id);
    node.apply(say("id2", "general", "line"));
    try (EventReader stream = node.events("/v1/events")) {
      assertThat(stream.nextChange().data().path("clusterId").asText()).isEqualTo(id);
      assertThat(stream.nextCluster().data().path("clusterId").asText()).isEqualTo(id);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5, 29, 30})
  void a_stream_resumes_after_any_index_without_losing_or_repeating_events(long after)
      throws Exception {
    for (int i = 1; i <= 30; i++) {
      node.apply(say("id" + i, "general", "line"));
    }
    try (EventReader stream = node.events("/v1/events", "Last-Event-ID", "" + after)) {
      assertThat(stream.next().orElseThrow().type()).isEqualTo("cluster");
      node.apply(say("id31", "general", "line"));
      List<String> ids = new ArrayList<>();
      while (!ids.contains("31")) {
        ids.add(stream.nextChange().id().orElseThrow());
      }
      List<String> expected = new ArrayList<>();
      for (long i = after + 1; i <= 31; i++) {
        expected.add(Long.toString(i));
      }
      assertThat(ids).isEqualTo(expected);
    }
  }

  @Test
  void a_client_ahead_of_the_node_gets_no_event_twice() throws Exception {
    node.apply(say("id1", "general", "line"));
    try (EventReader stream = node.events("/v1/events", "Last-Event-ID", "3")) {
      stream.nextCluster();
      for (int i = 2; i <= 4; i++) {
        node.apply(say("id" + i, "general", "line"));
      }
      assertThat(stream.nextChange().id()).hasValue("4");
    }
  }

  @Test
  void the_last_event_id_header_overrides_the_after_parameter() throws Exception {
    for (int i = 1; i <= 3; i++) {
      node.apply(say("id" + i, "general", "line"));
    }
    try (EventReader stream = node.events("/v1/events?after=1")) {
      assertThat(stream.nextChange().id()).hasValue("2");
    }
    try (EventReader stream = node.events("/v1/events?after=1", "Last-Event-ID", "2")) {
      assertThat(stream.nextChange().id()).hasValue("3");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "-1", "1.5", "99999999999999999999"})
  void an_invalid_last_event_id_is_400(String id) {
    assertProblem(
        node.get("/v1/events", "Last-Event-ID", id), 400, "invalid-last-event-id", "Last-Event-ID");
  }

  @Test
  void an_invalid_parameter_is_400() {
    assertProblem(node.get("/v1/events?after=x"), 400, "invalid-parameter", "after");
    assertProblem(node.get("/v1/events?since=1"), 400, "invalid-parameter", "since");
  }

  @Test
  void a_stream_has_changes_of_leader_or_term_and_heartbeats() throws Exception {
    try (EventReader stream = node.events("/v1/events?after=0")) {
      Event first = stream.next().orElseThrow();
      assertThat(first.type()).isEqualTo("cluster");
      assertThat(first.id()).as("it doesn't move the reader's position").isEmpty();
      assertThat(first.data().toString())
          .isEqualTo(
              "{'node':'node0','leader':'node0','term':1,'commitIndex':0,'appliedIndex':0,'nodes':['http://127.0.0.1:9000','http://127.0.0.1:9001']}"
                  .replace('\'', '"'));
      assertThat(stream.nextCluster().data()).as("heartbeat").isEqualTo(first.data());

      node.status.set(following(2, Optional.empty()));
      awaitCluster(stream, "\"leader\":null,\"term\":2");
      node.status.set(following(2, Optional.of(NODE1)));
      awaitCluster(stream, "\"leader\":\"node1\",\"term\":2");
    }
  }

  @Test
  void a_reader_that_disconnects_is_removed() throws Exception {
    try (EventReader stream = node.events("/v1/events?after=0")) {
      stream.nextCluster();
      Await.until("the reader waits", TIMEOUT, () -> node.feed.waiting() == 1);
    }
    Await.until("the reader is removed", TIMEOUT, () -> node.feed.waiting() == 0);
  }

  @Test
  void a_server_that_stops_ends_its_streams() throws Exception {
    try (EventReader stream = node.events("/v1/events?after=0")) {
      stream.nextCluster();
      node.server.stop(Duration.ofSeconds(20)).toCompletableFuture().get(10, TimeUnit.SECONDS);
      readToEnd(stream);
    }
  }

  @Test
  void a_server_stops_even_if_its_time_is_already_up() {
    assertThat(node.server.stop(Duration.ZERO)).succeedsWithin(TIMEOUT);
  }

  @Test
  void a_removed_node_ends_its_streams_and_accepts_no_new_ones() throws Exception {
    try (EventReader stream = node.events("/v1/events?after=0")) {
      stream.nextCluster();
      RaftStatus now = node.status.get();
      node.status.set(
          new RaftStatus(
              now.self(),
              now.role(),
              now.term(),
              Optional.empty(),
              now.lastLogIndex(),
              now.commitIndex(),
              now.heardCommitIndex(),
              now.appliedIndex(),
              Membership.of(NODE1),
              true,
              true,
              Optional.empty()));
      readToEnd(stream);
    }
    assertProblem(node.get("/v1/events"), 503, "not-ready");
  }

  private static void awaitCluster(EventReader stream, String content) throws IOException {
    while (!stream.nextCluster().data().toString().contains(content)) {
      // Skips heartbeats that were sent before the change.
    }
  }

  /** Reads until the stream ends or the server closes the connection in the middle of it. */
  private static void readToEnd(EventReader stream) {
    try {
      Optional<Event> next = stream.next();
      while (next.isPresent()) {
        next = stream.next();
      }
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("closed");
    }
  }
}
