package dchat.client.api.messages;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Outcome;
import dchat.client.fake.Examples;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode;
import dchat.client.fake.FakeNode.Behavior;
import dchat.client.fake.PatientClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LibraryTest {
  private final FakeCluster cluster = new FakeCluster(3);
  private final ClusterClient client = PatientClient.of(cluster.urls());

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  @Test
  void words_with_special_characters_of_urls_are_found() {
    cluster.say("bob", "100% red & blue + green");
    cluster.say("bob", "else");
    assertThat(client.library().search("100% red & blue").answer())
        .hasValueSatisfying(
            found ->
                assertThat(found.lines())
                    .extracting(ChatEvent::text)
                    .containsExactly("100% red & blue + green"));
  }

  @Test
  void a_node_that_is_down_or_not_ready_is_skipped() {
    cluster.say("bob", "fish");
    cluster.node(0).stop();
    cluster.node(1).setBehavior(new Behavior.Refuses(503, "not-ready", "removed"));
    assertThat(client.library().search("fish")).isInstanceOf(Outcome.Done.class);
  }

  /** The first node may have been silent for long. */
  @Test
  void the_audience_is_asked_for_where_the_message_will_go() {
    String answer = "{\"notified\":0,\"unreachable\":[],\"confirm\":false}";
    cluster.nodes().forEach(node -> node.respond("/v1/rooms/general/audience", answer));
    client.transport().addresses.leaderIs(cluster.node(2).url());
    assertThat(client.library().audience(ConversationId.GENERAL, "@bob"))
        .isInstanceOf(Outcome.Done.class);
    assertThat(cluster.node(2).requests()).isNotEmpty();
  }

  @Test
  void others_see_that_somebody_is_typing_even_if_the_first_node_is_down() {
    cluster.node(0).stop();
    cluster.node(1).respond("/v1/rooms/general/typing", "{}");
    client.library().typing("ann", ConversationId.GENERAL, Optional.empty());
    assertThat(cluster.node(1).requests())
        .singleElement()
        .returns("{\"user\":\"ann\"}", FakeNode.Request::body);
  }

  @Test
  void a_typing_notice_names_its_thread_and_in_a_direct_conversation_no_user() {
    cluster.node(0).stop();
    cluster.node(1).respond("/v1/dms/bob/typing", "{}");
    client.library().typing("ann", ConversationId.direct("bob"), Optional.of("m1"));
    assertThat(cluster.node(1).requests())
        .singleElement()
        .returns("{\"thread\":\"m1\"}", FakeNode.Request::body);
  }

  @Test
  void the_history_of_a_room_is_read_page_by_page_back_to_its_beginning() {
    for (int i = 1; i <= 5; i++) {
      cluster.say("bob", "line " + i);
    }
    List<String> read = new ArrayList<>();
    Part part = new Part.Newest();
    boolean older = true;
    while (older) {
      MessagePage page = client.library().read(ConversationId.GENERAL, part).answer().orElseThrow();
      page.lines().reversed().forEach(line -> read.add(line.text()));
      part = new Part.Before(page.lines().getFirst().index());
      older = page.older();
    }
    assertThat(read).containsExactly("line 5", "line 4", "line 3", "line 2", "line 1");
  }

  @Test
  void the_messages_around_one_include_it_and_both_neighbours() {
    List<Long> indexes = new ArrayList<>();
    for (int i = 1; i <= 7; i++) {
      indexes.add(cluster.say("bob", "line " + i));
    }
    assertThat(
            client.library().read(ConversationId.GENERAL, new Part.Around(indexes.get(3))).answer())
        .hasValueSatisfying(
            page -> {
              assertThat(page.lines())
                  .extracting(ChatEvent::text)
                  .containsExactly("line 3", "line 4", "line 5", "line 6");
              assertThat(page.older() && page.newer()).isTrue();
            });
  }

  @Test
  void an_unknown_room_is_a_definite_failure_and_an_unreachable_cluster_is_not() {
    cluster
        .node(0)
        .setBehavior(new Behavior.Refuses(404, "unknown-room", "There is no such room."));
    assertThat(client.library().read(ConversationId.room("gone"), new Part.Newest()))
        .isEqualTo(new Outcome.Rejected<>("unknown-room", "There is no such room."));
    cluster.nodes().forEach(node -> node.stop());
    assertThat(client.library().read(ConversationId.room("gone"), new Part.Newest()))
        .isInstanceOf(Outcome.Unavailable.class);
  }

  @Test
  void a_refusal_has_the_nodes_explanation_and_is_not_retried() {
    cluster.node(0).setBehavior(new Behavior.Refuses(401, "sign-in-required", "Sign in first."));
    assertThat(client.library().search("fish"))
        .isEqualTo(new Outcome.Rejected<>("sign-in-required", "Sign in first."));
  }

  @Test
  void a_reader_who_asks_too_often_does_not_try_the_other_nodes() {
    cluster.node(0).setBehavior(new Behavior.Refuses(429, "too-many-requests", "Slow down."));
    assertThat(client.library().read(ConversationId.GENERAL, new Part.Newest()))
        .isEqualTo(new Outcome.Rejected<>("http-429", "Slow down."));
  }

  @Test
  void when_no_node_answers_the_last_reason_is_reported() {
    cluster.nodes().forEach(node -> node.stop());
    assertThat(client.library().search("fish"))
        .isInstanceOfSatisfying(
            Outcome.Failed.class, failed -> assertThat(failed.detail()).endsWith("refused"));
  }

  @Test
  void all_pages_of_pins_are_read() {
    cluster
        .node(0)
        .respond("/v1/rooms/ops/messages", Examples.page(3), Examples.page(2), Examples.page(1));
    MessagePage pins =
        client
            .library()
            .read(ConversationId.room("ops"), new Part.Flagged("pinned"))
            .answer()
            .orElseThrow();
    assertThat(pins.lines()).extracting(ChatEvent::index).containsExactly(1L, 2L, 3L);
    assertThat(cluster.node(0).requests().getLast().path()).endsWith("&pinned=true&before=c2");
  }

  @Test
  void an_answer_that_is_older_than_the_stream_can_be_refused() throws IOException {
    HttpServer lagging =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    lagging.createContext(
        "/",
        exchange -> {
          byte[] body = "{\"name\":\"ops\"}".getBytes(StandardCharsets.UTF_8);
          exchange.getResponseHeaders().add("X-DChat-Node", "node0");
          exchange.getResponseHeaders().add("X-DChat-Applied-Index", "7");
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    lagging.start();
    try (ClusterClient reader =
        new ClusterClient(
            ClientSettings.of(
                List.of(URI.create("http://127.0.0.1:" + lagging.getAddress().getPort()))))) {
      ConversationId ops = ConversationId.room("ops");
      reader.transport().seen.set(7);
      assertThat(reader.library().current().room(ops)).isInstanceOf(Outcome.Done.class);
      reader.transport().seen.set(8);
      assertThat(reader.library().current().room(ops)).isInstanceOf(Outcome.Unavailable.class);
      assertThat(reader.library().room(ops)).isInstanceOf(Outcome.Done.class);
    } finally {
      lagging.stop(0);
    }
  }
}
