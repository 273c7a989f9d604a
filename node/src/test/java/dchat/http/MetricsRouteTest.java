package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture.Reply;
import dchat.http.api.HttpMeter;
import dchat.process.Await;
import dchat.raft.RaftActor.PeerProgress;
import dchat.raft.cluster.RaftStatus.Role;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MetricsRouteTest extends HttpTest {
  @BeforeEach
  void open() throws Exception {
    start();
  }

  @Test
  void the_page_shows_the_current_state_of_the_node() throws Exception {
    node.progress = List.of(new PeerProgress(HttpFixture.NODE1.id(), 5, Optional.of(12L)));
    Reply page = node.get("/metrics");
    assertThat(page.status()).isEqualTo(200);
    assertThat(page.body()).isEqualTo("page 1\n");
    assertThat(page.header("Content-Type"))
        .hasValueSatisfying(type -> assertThat(type).startsWith("text/plain; version=0.0.4"));
    HttpMeter.Moment moment = node.meter.moments.getFirst();
    assertThat(moment.view().peers()).isEqualTo(node.progress);
    assertThat(moment.ready()).isTrue();
    assertThat(moment.eventStreams()).isZero();
  }

  @Test
  void the_page_is_served_even_if_the_raft_actor_is_stuck() {
    node.answersView = false;
    node.status.set(HttpFixture.status(Role.FOLLOWER, 7, Optional.empty(), 0, 0));
    assertThat(node.get("/metrics").status()).isEqualTo(200);
    HttpMeter.Moment moment = node.meter.moments.getFirst();
    assertThat(moment.view().status().term()).isEqualTo(7);
    assertThat(moment.ready()).isFalse();
  }

  private int statusFromOutside(String token) {
    return node.get("/metrics", "X-Forwarded-For", "192.0.2.1", "Authorization", "Bearer " + token)
        .status();
  }

  @Test
  void a_bots_token_is_enough_even_without_a_leader_but_a_members_is_not() {
    var chat = new PopulatedChat(node);
    Stream.of("olga", "ann", "scraper").forEach(chat::join);
    chat.promote("scraper", dchat.chat.command.Role.BOT);
    assertThat(statusFromOutside("unknown")).isEqualTo(401);
    assertThat(statusFromOutside("token-ann")).isEqualTo(403);

    node.answersView = false;
    node.raft = propose -> Optional.empty();
    node.status.set(HttpFixture.status(Role.FOLLOWER, 7, Optional.empty(), 0, 0));
    assertThat(statusFromOutside("token-scraper")).isEqualTo(200);
    assertThat(statusFromOutside(node.adminToken.orElseThrow().text())).isEqualTo(200);
  }

  @Test
  void loopback_needs_a_token_if_no_address_is_admitted() throws Exception {
    start("metrics-without-token = none");
    assertProblem(node.get("/metrics"), 401, "sign-in-required");
  }

  @Test
  void concurrent_requests_share_a_page_that_is_never_older_than_they_are() {
    var rendering = new AtomicInteger();
    var overlaps = new AtomicInteger();
    node.meter.whileRendering =
        () -> {
          overlaps.addAndGet(rendering.getAndIncrement());
          // A round trip gives the other requests a chance to arrive.
          node.get("/health");
          rendering.decrementAndGet();
        };

    Await.until("two requests share a page", Duration.ofSeconds(20), this::sharesPage);

    assertThat(overlaps).hasValue(0);
  }

  private boolean sharesPage() {
    int before = node.meter.moments.size();
    List<CompletableFuture<Void>> requests =
        Stream.generate(
                () -> CompletableFuture.runAsync(this::getFreshPage, Thread::startVirtualThread))
            .limit(8)
            .toList();
    requests.forEach(CompletableFuture::join);
    return node.meter.moments.size() - before < requests.size();
  }

  private void getFreshPage() {
    int begun = node.meter.moments.size();
    String page = node.get("/metrics").body();
    assertThat(Integer.parseInt(page.replace("page", "").strip())).isGreaterThan(begun);
  }

  @Test
  void open_event_streams_are_counted() throws Exception {
    try (EventReader events = node.events("/v1/events")) {
      events.next();
      node.get("/metrics");
      assertThat(node.meter.moments.getFirst().eventStreams()).isEqualTo(1);
    }
  }

  @Test
  void requests_are_counted_by_route_without_path_parameters() {
    node.get("/v1/rooms/secret/messages");
    node.get("/v1/dms/ann/messages?limit=1");
    node.get("/v1/cluster");
    node.get("/nothing/at/all");
    node.get("/chat/");
    node.post("{}");
    node.send(
        node.request("/v1/cluster/members/node9")
            .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
            .build());
    assertThat(node.meter.distinct())
        .containsExactly(
            "GET /v1/cluster 200",
            "GET /v1/dms/{user}/messages 401",
            "GET /v1/rooms/{room}/messages 404",
            "GET other 404",
            "OTHER /v1/cluster/members/{id} 405",
            "POST /chat 400");
  }
}
