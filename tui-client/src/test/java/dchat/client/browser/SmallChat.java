package dchat.client.browser;

import static dchat.client.browser.DemoInBrowser.PASSWORD;
import static dchat.client.browser.DemoInBrowser.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dchat.client.demo.DemoCluster;
import dchat.client.demo.DemoNode;
import dchat.client.fake.RealNodes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Three real nodes, and people who use them through the API. */
final class SmallChat implements AutoCloseable {
  private static final int SIZE = 3;

  private final DemoCluster cluster;
  private final JsonClient http = new JsonClient();
  private final Map<String, String> tokens = new HashMap<>();

  /** Starts no node yet. */
  SmallChat(Path data) throws IOException {
    cluster = RealNodes.prepare(SIZE, data, Optional.empty());
  }

  /** Starts the nodes that aren't running, without waiting for them. */
  void start() throws IOException {
    for (DemoNode node : cluster.nodes()) {
      if (!node.isRunning()) {
        node.start();
      }
    }
  }

  /** Waits until all nodes work, and answer pages that come from each other. */
  void awaitReady() {
    for (URI node : cluster.urls()) {
      http.text(node.resolve("/ready"));
      eventually(
          TIMEOUT,
          () ->
              assertThat(http.get(node.resolve("/v1/cluster"), "").path("members"))
                  .hasSize(SIZE)
                  .allMatch(member -> member.hasNonNull("http")));
    }
  }

  DemoNode leader() {
    return found(
        TIMEOUT, () -> cluster.node(http.get(url("/v1/cluster"), "").path("leader").asText()));
  }

  void register(String account) {
    Map<String, String> credentials = Map.of("name", account, "password", PASSWORD);
    http.send("POST", url("/v1/accounts"), "", credentials);
    JsonNode session = http.send("POST", url("/v1/session"), "", credentials);
    tokens.put(account, session.required("token").asText());
  }

  void createRoom(String account, String room) {
    send(account, "PUT", room, Map.of());
  }

  /** Returns the message's index. */
  long post(String account, String room, String id, String text) {
    return send(account, "PUT", room + "/messages/" + id, Map.of("text", text))
        .required("index")
        .asLong();
  }

  /** Posts a file, which gets the message's id. */
  void share(String account, String room, String id, String name, byte[] content) {
    http.put(url("/v1/files/" + id + "?name=" + name), tokens.get(account), content);
    send(account, "PUT", room + "/messages/" + id, Map.of("text", name, "files", List.of(id)));
  }

  void edit(String account, String room, String id, String text) {
    send(account, "PATCH", room + "/messages/" + id, Map.of("text", text));
  }

  void markRead(String account, String room, long index) {
    send(account, "PUT", room + "/read-marker", Map.of("index", index));
  }

  /** Returns a room's entry in the account's unread counts. */
  JsonNode unread(String account, String room) {
    return read(account, "/v1/unread")
        .required("rooms")
        .valueStream()
        .filter(entry -> entry.path("room").asText().equals(room))
        .findFirst()
        .orElse(MissingNode.getInstance());
  }

  List<String> texts(String account, String room) {
    return read(account, "/v1/rooms/" + room + "/messages")
        .required("messages")
        .valueStream()
        .map(message -> message.path("text").asText())
        .toList();
  }

  private JsonNode read(String account, String path) {
    return http.get(url(path + "?consistency=linearizable"), tokens.get(account));
  }

  private JsonNode send(String account, String method, String path, Object body) {
    return http.send(method, url("/v1/rooms/" + path), tokens.get(account), body);
  }

  private URI url(String path) {
    DemoNode node = cluster.nodes().stream().filter(DemoNode::isRunning).findFirst().orElseThrow();
    return node.url().resolve(path);
  }

  /** Kills the nodes, because stopping them takes longer. */
  @Override
  public void close() {
    try (cluster;
        http) {
      for (DemoNode node : cluster.nodes()) {
        node.kill();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
