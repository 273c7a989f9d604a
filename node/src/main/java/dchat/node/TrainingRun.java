package dchat.node;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import dchat.tls.CertificateAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Runs a whole cluster in one JVM, serves clients for a moment and exits. With {@code
 * -XX:AOTCacheOutput=FILE} (JDK 25, JEP 514), the JVM writes a cache that halves the start time of
 * nodes. Not needed otherwise.
 */
final class TrainingRun {
  private static final int NODES = 3;

  /** The cache holds the classes that were used, however often. So a few rounds are enough. */
  private static final int ROUNDS = 10;

  private static final int AT_ONCE = 8;
  private static final int OK = 200;
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration LOOK_EVERY = Duration.ofMillis(50);

  private final CertificateAuthority ca;
  private final HttpClient http;
  private final List<URI> urls = new ArrayList<>();

  private TrainingRun() throws GeneralSecurityException {
    ca = CertificateAuthority.of("training", CertificateAuthority.newSecret());
    http =
        HttpClient.newBuilder()
            .proxy(HttpClient.Builder.NO_PROXY)
            .sslContext(ca.clientContext())
            .build();
  }

  public static void main(String[] args) throws Exception {
    // As in Main.
    Locale.setDefault(Locale.US);
    Path folder = Files.createTempDirectory("dchat-training-");
    int code = 1;
    try {
      new TrainingRun().run(folder);
      code = 0;
    } catch (Exception | LinkageError e) {
      LoggerFactory.getLogger(TrainingRun.class).error("the training run failed", e);
    } finally {
      delete(folder);
    }
    // Other threads would keep the JVM running.
    System.exit(code);
  }

  private void run(Path folder) throws IOException, GeneralSecurityException {
    // Parsing the options is part of a node's start.
    Main.commandLine(System.err).parseArgs("--id", id(0), "--data", folder.toString());
    List<Integer> ports = freePorts(3 * NODES);
    List<Integer> raft = ports.subList(NODES, 2 * NODES);
    String peers =
        String.join(
            ",",
            IntStream.range(0, NODES).mapToObj(i -> id(i) + "=127.0.0.1:" + raft.get(i)).toList());
    Config tls = tls(folder);
    List<Node> nodes = new ArrayList<>();
    try {
      for (int i = 0; i < NODES; i++) {
        urls.add(URI.create("https://127.0.0.1:" + ports.get(i)));
        Config own =
            tls.withValue(
                "dchat.presence.port", ConfigValueFactory.fromAnyRef(ports.get(2 * NODES + i)));
        nodes.add(Node.start(settings(id(i), ports.get(i), raft.get(i), peers, folder, own)));
      }
      urls.forEach(this::awaitReady);
      requirePage();
      for (int round = 0; round < ROUNDS; round++) {
        serve(round);
      }
      serveAccount();
    } finally {
      nodes.forEach(node -> node.stop(new StopReason.Asked("end of the training run")));
      nodes.forEach(Node::awaitEnd);
    }
  }

  private static String id(int i) {
    return "training" + i;
  }

  private Config tls(Path folder) throws IOException, GeneralSecurityException {
    CertificateAuthority.Issued issued = ca.issue("training", List.of("127.0.0.1"));
    Config files =
        ConfigFactory.parseMap(
            Map.of(
                "enabled", true,
                "certificate",
                    Files.writeString(folder.resolve("node.pem"), issued.certificate()).toString(),
                "key", Files.writeString(folder.resolve("node.key"), issued.key()).toString(),
                "ca", Files.writeString(folder.resolve("ca.pem"), ca.certificate()).toString()));
    return files.atPath("dchat.http.tls");
  }

  private static NodeSettings settings(
      String id, int httpPort, int raftPort, String peers, Path folder, Config more) {
    Config config =
        ConfigFactory.parseMap(
            Map.of(
                "dchat.node.id", id,
                "dchat.node.peers", peers,
                "dchat.node.data", folder.resolve(id).toString(),
                "dchat.http.port", httpPort,
                "dchat.raft.port", raftPort),
            "training");
    return NodeSettings.from(NodeConfig.load(Optional.empty(), config.withFallback(more)));
  }

  /**
   * Sends the most frequent requests while readers listen. One of the three nodes accepts the
   * messages; the others redirect.
   */
  private void serve(int round) throws IOException {
    List<CompletableFuture<?>> answers = new ArrayList<>();
    List<InputStream> streams = new ArrayList<>();
    for (URI node : urls) {
      streams.add(eventStream(node));
      for (int i = 0; i < AT_ONCE; i++) {
        String line =
            "{\"type\":\"chat\",\"room\":\"general\",\"user\":\"user%d\",\"text\":\"line %d\"}"
                .formatted(i, round);
        answers.add(
            send(
                HttpRequest.newBuilder(node.resolve("/chat"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(line))));
      }
      answers.add(
          send(HttpRequest.newBuilder(node.resolve("/v1/rooms/general/messages?limit=20"))));
      answers.add(send(HttpRequest.newBuilder(node.resolve("/v1/cluster"))));
    }
    answers.forEach(CompletableFuture::join);
    for (InputStream stream : streams) {
      stream.close();
    }
  }

  /** Does what the people of a failed node do when they arrive. */
  private void serveAccount() throws IOException {
    String login = "{\"name\":\"ann\",\"password\":\"%s\"}".formatted(UUID.randomUUID());
    call("", "POST", "/v1/accounts", login);
    String token =
        new ObjectMapper().readTree(call("", "POST", "/v1/session", login)).path("token").asText();
    String room = "/v1/rooms/general";
    call(token, "PUT", room + "/typing", "");
    call(token, "PUT", room + "/messages/root", "{\"text\":\"Hello @ann\"}");
    call(token, "PUT", room + "/messages/reply", "{\"text\":\"Hello\",\"thread\":\"root\"}");
    call(token, "PUT", room + "/read-marker", "{\"index\":10}");
    String events = "/v1/events?scope=joined&follow=false";
    for (String path :
        List.of(
            events,
            events + "&after=1",
            room + "/messages/root/replies",
            "/v1/unread?scope=joined",
            "/v1/users/active",
            "/v1/people",
            "/v1/accounts/me",
            "/v1/saved",
            "/v1/policy")) {
      call(token, "GET", path, "");
    }
  }

  /** Ignores an error, which only makes the cache less complete. */
  private String call(String token, String method, String path, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(urls.getFirst().resolve(path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .timeout(PATIENCE);
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join().body();
  }

  /** Opens an event stream, which the caller has to close. */
  private InputStream eventStream(URI node) {
    HttpRequest request =
        HttpRequest.newBuilder(node.resolve("/v1/events")).timeout(PATIENCE).build();
    return http.sendAsync(request, HttpResponse.BodyHandlers.ofInputStream()).join().body();
  }

  private CompletableFuture<Integer> send(HttpRequest.Builder request) {
    return http.sendAsync(request.timeout(PATIENCE).build(), HttpResponse.BodyHandlers.discarding())
        .thenApply(HttpResponse::statusCode);
  }

  /** Loads the browser's page, so that a release whose jars lack a part of it isn't built. */
  private void requirePage() {
    int status = send(HttpRequest.newBuilder(urls.getFirst().resolve("/"))).join();
    if (status != OK) {
      throw new IllegalStateException("the browser's page answers " + status);
    }
  }

  private void awaitReady(URI node) {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (!isReady(node)) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException(node + " doesn't become ready");
      }
      LockSupport.parkNanos(LOOK_EVERY.toNanos());
    }
  }

  private boolean isReady(URI node) {
    return send(HttpRequest.newBuilder(node.resolve("/ready")))
        .handle((status, refused) -> refused == null && status == OK)
        .join();
  }

  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> held = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      }
      return held.stream().map(ServerSocket::getLocalPort).toList();
    } finally {
      for (ServerSocket socket : held) {
        socket.close();
      }
    }
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
