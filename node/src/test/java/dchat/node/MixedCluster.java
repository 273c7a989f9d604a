package dchat.node;

import com.sun.net.httpserver.HttpServer;
import dchat.process.Await;
import dchat.process.FreePorts;
import dchat.storage.PostgresServer;
import dchat.storage.ReadOnlyDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Two voters in the test's own process, one on SQLite and one on PostgreSQL. Their majority is both
 * of them, so every entry has to pass through Pekko's remoting.
 */
final class MixedCluster implements AutoCloseable {
  static final int NODES = 2;
  static final String ADMIN_TOKEN = "the-admin-token-of-a-mixed-cluster";
  static final Duration DEADLINE = Duration.ofSeconds(90);

  /** What the program behind outgoing webhooks answers. It is also the push service. */
  volatile String programAnswer = "";

  private final List<Integer> ports = FreePorts.take(2 * NODES);
  private final List<Node> nodes = new ArrayList<>();
  private final HttpServer program;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  MixedCluster(Path data, PostgresServer postgres) throws IOException {
    program = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    program.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(programAnswer.getBytes(StandardCharsets.UTF_8));
          }
        });
    program.start();
    postgres.database("mixed_cluster");
    Map<String, Object> first = settings();
    Map<String, Object> second = settings();
    second.put("dchat.node.id", "node1");
    second.put("dchat.node.data", "");
    second.put("dchat.storage.kind", "postgres");
    second.put("dchat.storage.postgres.database", "mixed_cluster");
    second.put("dchat.storage.postgres.port", postgres.port());
    second.put("dchat.storage.postgres.password", postgres.password());
    var starting =
        CompletableFuture.supplyAsync(
            () -> Node.start(LocalNode.settings(data, ports.get(1), ports.get(3), second)));
    nodes.add(Node.start(LocalNode.settings(data, ports.get(0), ports.get(2), first)));
    nodes.add(starting.join());
    Await.until("the cluster is ready", DEADLINE, () -> isReady(0) && isReady(1));
    Await.until("the chat has a policy", DEADLINE, () -> hasPolicy(data));
  }

  private Map<String, Object> settings() {
    Map<String, Object> all = new HashMap<>();
    all.put(
        "dchat.node.peers",
        List.of("node0=127.0.0.1:" + ports.get(2), "node1=127.0.0.1:" + ports.get(3)));
    all.put("dchat.http.admin-token", ADMIN_TOKEN);
    all.put("dchat.http.not-leader", "forward");
    all.put("dchat.http.hooks.allowed-targets", List.of(programUrl()));
    all.put("dchat.http.push.allowed-services", List.of(programUrl()));
    all.put("dchat.accounts.argon2id.memory-kib", 8);
    all.put("dchat.accounts.argon2id.iterations", 1);
    for (String limit :
        List.of("logins-per-name", "logins-per-address", "registrations", "lookups")) {
      all.put("dchat.accounts.limits." + limit + ".at-once", 10_000);
    }
    // An election on a busy machine would look like a request that has stopped the cluster.
    all.put("dchat.raft.election-timeout.min", "3s");
    all.put("dchat.raft.election-timeout.max", "4s");
    return all;
  }

  private boolean isReady(int node) {
    return http.sendAsync(request(node, "/ready").build(), BodyHandlers.discarding())
        .handle((reply, failure) -> failure == null && reply.statusCode() == 200)
        .join();
  }

  private static boolean hasPolicy(Path data) {
    try (var chat = ReadOnlyDatabase.open(data, "chat.db")) {
      return !chat.rows("SELECT 1 FROM chat_policy").isEmpty();
    }
  }

  /** Returns {@code host:port} of a server that belongs to this test. */
  String programAddress() {
    return "127.0.0.1:" + program.getAddress().getPort();
  }

  String programUrl() {
    return "http://" + programAddress();
  }

  private HttpRequest.Builder request(int node, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(node) + path))
        .timeout(DEADLINE);
  }

  record Reply(int status, String body) {
    boolean isSuccess() {
      return status < 300;
    }
  }

  /** Only the leader changes the members, so this follows a redirect. */
  Reply send(int node, String method, String path, Map<String, String> headers, byte[] body) {
    Reply reply = sendTo(node, method, path, headers, body);
    return reply.status() == 307 ? sendTo(1 - node, method, path, headers, body) : reply;
  }

  private Reply sendTo(
      int node, String method, String path, Map<String, String> headers, byte[] body) {
    HttpRequest.Builder request =
        request(node, path).method(method, BodyPublishers.ofByteArray(body));
    headers.forEach(request::header);
    try {
      var reply = http.send(request.build(), BodyHandlers.ofInputStream());
      try (var content = reply.body()) {
        byte[] bytes = isEndless(reply) ? new byte[0] : content.readAllBytes();
        return new Reply(reply.statusCode(), new String(bytes, StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static boolean isEndless(HttpResponse<?> reply) {
    return reply.headers().firstValue("Content-Type").orElse("").startsWith("text/event-stream");
  }

  @Override
  public void close() {
    http.shutdownNow();
    nodes.forEach(node -> node.stop(new StopReason.Asked("test")));
    nodes.forEach(Node::awaitEnd);
    program.stop(0);
  }
}
