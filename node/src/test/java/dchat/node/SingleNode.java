package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.http.api.AdminToken;
import dchat.node.config.NodeSettings;
import dchat.process.Await;
import dchat.process.FreePorts;
import dchat.storage.ReadOnlyDatabase;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A chat of one node in the test's own process. Every request has to succeed. */
public final class SingleNode implements AutoCloseable {
  public final NodeSettings settings;
  private final Path data;
  private final Node node;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public SingleNode(Path data) {
    this(data, Map.of());
  }

  public SingleNode(Path data, Map<String, ?> overrides) {
    this.data = data;
    List<Integer> ports = FreePorts.take(2);
    settings = LocalNode.settings(data, ports.get(0), ports.get(1), overrides);
    node = Node.start(settings);
    Await.until("the chat is ready", Duration.ofSeconds(60), () -> isReady() && hasPolicy());
  }

  /** Private rooms need one. */
  private boolean hasPolicy() {
    try (var chat = ReadOnlyDatabase.open(data, "chat.db")) {
      return !chat.rows("SELECT 1 FROM chat_policy").isEmpty();
    }
  }

  private boolean isReady() {
    return http.sendAsync(request("/ready").build(), BodyHandlers.discarding())
        .handle((reply, failure) -> failure == null && reply.statusCode() == 200)
        .join();
  }

  public URI url() {
    return URI.create(settings.clientUrl());
  }

  /** Returns the token of a session. */
  public String register(String name) throws Exception {
    var credentials =
        BodyPublishers.ofString("{\"name\":\"" + name + "\",\"password\":\"seven blue herons\"}");
    send(request("/v1/accounts").POST(credentials));
    String session = send(request("/v1/session").POST(credentials));
    return new ObjectMapper().readTree(session).path("token").asText();
  }

  public void put(String token, String path, String body) throws Exception {
    send(request(token, path).PUT(BodyPublishers.ofString(body)));
  }

  public String get(String token, String path) throws Exception {
    return send(request(token, path));
  }

  void delete(String token, String path) throws Exception {
    send(request(token, path).DELETE());
  }

  String metrics() {
    return http.sendAsync(request("/metrics").build(), BodyHandlers.ofString()).join().body();
  }

  public void backUp(Path file) throws Exception {
    http.send(request(adminToken(), "/v1/cluster/backup").build(), BodyHandlers.ofFile(file));
  }

  private String adminToken() {
    return AdminToken.keptIn(data).text();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(url().resolve(path));
  }

  private HttpRequest.Builder request(String token, String path) {
    return request(path).header("Authorization", "Bearer " + token);
  }

  private String send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> reply = http.send(request.build(), BodyHandlers.ofString());
    assertThat(reply.statusCode()).as(reply.uri() + " " + reply.body()).isBetween(200, 299);
    return reply.body();
  }

  @Override
  public void close() {
    http.close();
    node.stop(new StopReason.Asked("test"));
    node.awaitEnd();
  }
}
