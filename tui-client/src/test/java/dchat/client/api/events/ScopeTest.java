package dchat.client.api.events;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Session;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The stream of a user's own rooms. */
class ScopeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<StreamEvent> events = new CopyOnWriteArrayList<>();
  private HttpServer node;
  private ClusterClient client;
  private EventStream stream;

  @AfterEach
  void stop() {
    stream.close();
    client.close();
    node.stop(0);
  }

  /** Starts a node that sends these frames to each stream, and keeps it open. */
  private void open(String frames) throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("X-DChat-Cluster", "chat");
          send(exchange, 200, "{}").close();
        });
    node.createContext(
        "/v1/events",
        exchange -> {
          String after = exchange.getRequestHeaders().getFirst("Last-Event-ID");
          requests.add(exchange.getRequestURI() + (after == null ? "" : " after " + after));
          send(exchange, 200, after == null ? frames : frame("cluster", "{}"));
        });
    node.start();
    client =
        new ClusterClient(
            ClientSettings.of(
                List.of(URI.create("http://127.0.0.1:" + node.getAddress().getPort()))));
    client.use(Optional.of(new Session("ann", "token")));
    stream = client.library().ownEvents(events::add);
  }

  private static HttpExchange send(HttpExchange exchange, int status, String body)
      throws IOException {
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    exchange.getResponseBody().flush();
    return exchange;
  }

  private static String frame(String type, String data) {
    return "event: " + type + "\ndata: " + data + "\n\n";
  }

  @Test
  void every_read_event_of_one_entry_arrives() throws IOException {
    open(
        frame("read", "{\"index\":9,\"room\":\"ops\",\"marker\":8}")
            + frame("read", "{\"index\":9,\"user\":\"bob\",\"marker\":3,\"back\":true}")
            + frame("preferences", "{\"index\":9}"));
    eventually(
        PATIENCE,
        () ->
            assertThat(events)
                .endsWith(
                    new StreamEvent.Read(ConversationId.room("ops"), 8, false),
                    new StreamEvent.Read(ConversationId.direct("bob"), 3, true),
                    new StreamEvent.PreferencesChanged(9)));
  }

  @Test
  void another_room_is_added_without_an_interruption() throws IOException {
    open(frame("preferences", "{\"index\":9}"));
    eventually(PATIENCE, () -> assertThat(events).contains(new StreamEvent.PreferencesChanged(9)));
    events.clear();
    stream.changeScope(new Scope.Joined(Set.of(ConversationId.room("ops"))));
    eventually(PATIENCE, () -> assertThat(events).isNotEmpty());
    assertThat(events).hasOnlyElementsOfType(StreamEvent.Heartbeat.class);
    assertThat(requests)
        .containsExactly("/v1/events?scope=joined", "/v1/events?scope=joined&also=ops after 9");
  }

  @Test
  void a_changed_setting_names_its_room() throws IOException {
    open(frame("room_change", "{\"index\":9,\"type\":\"room_change\",\"room\":\"ops\"}"));
    eventually(
        PATIENCE,
        () -> assertThat(events).contains(new StreamEvent.RoomChanged(ConversationId.room("ops"))));
  }

  @Test
  void https_is_not_advised_for_a_url_that_has_worked() throws IOException {
    open(frame("people", "{\"index\":9}"));
    eventually(PATIENCE, () -> assertThat(events).contains(new StreamEvent.PeopleChanged(false)));
    node.removeContext("/v1/events");
    node.createContext("/v1/events", HttpExchange::close);
    stream.reconnect();
    eventually(
        PATIENCE,
        () ->
            assertThat(events)
                .filteredOn(StreamEvent.Offline.class::isInstance)
                .flatMap(offline -> ((StreamEvent.Offline) offline).failures())
                .map(StreamEvent.Failure::reason)
                .contains("closed the connection"));
  }
}
