package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import dchat.node.config.StartException;
import dchat.node.join.NodeClient;
import dchat.process.Await;
import dchat.process.CapturedLog;
import dchat.process.FreePorts;
import dchat.tls.Authority;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Complete nodes that use TLS with real sockets and real keys. */
@ResourceLock(CapturedLog.TLS)
@Tag("gate")
class TlsClusterTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path folder;
  private final List<Integer> ports = FreePorts.take(8);
  private final List<Node> running = new ArrayList<>();
  private final CapturedLog log = new CapturedLog(CapturedLog.TLS);

  @AfterEach
  void stop() {
    running.forEach(node -> node.stop(new StopReason.Asked("test")));
    running.forEach(Node::awaitEnd);
    log.close();
  }

  @Test
  void with_tls_only_nodes_of_one_authority_form_a_cluster_and_only_https_is_served()
      throws Exception {
    Authority own = new Authority("the CA");
    Authority foreign = new Authority("another CA");
    TlsFiles keys = own.issue(folder.resolve("own"), "node0");
    start(0, keys);
    start(2, foreign.issue(folder.resolve("foreign"), "node2"));
    String refusedForeign = "refused 127.0.0.1:%d: its certificate CN=node2".formatted(raftPort(2));
    String refusedByForeign =
        "refused 127.0.0.1:%d: its certificate CN=node0".formatted(raftPort(0));
    await(() -> isLogged(refusedForeign) && isLogged(refusedByForeign));
    assertThat(status(0, context(own)).path("term").asLong()).as("no vote is counted").isZero();

    start(1, own.issue(folder.resolve("own"), "node1"));
    await(() -> leader(0, context(own)).filter(List.of("node0", "node1")::contains).isPresent());
    JsonNode stranger = status(2, context(foreign));
    assertThat(stranger.path("leader").isNull()).isTrue();
    assertThat(stranger.path("appliedIndex").asLong(-1)).as("it has received nothing").isZero();

    a_follower_redirects_to_https(context(own));
    plain_text_is_refused_at_both_ports();
    a_client_of_another_authority_trusts_no_node(context(foreign));
    a_node_of_another_authority_cannot_join(foreign.issue(folder.resolve("foreign"), "node3"));
    new_keys_are_used_without_a_restart(own);
  }

  /** Exit code 2 would keep systemd from trying again when the clock has been set. */
  @Test
  void a_wrong_clock_at_boot_is_not_a_wrong_setting() throws Exception {
    NodeSettings settings = settings(0, new Authority("the CA").issue(folder, "node0"), "");

    for (String now : List.of("1970-01-01T00:00:00Z", "2200-01-01T00:00:00Z")) {
      assertThatThrownBy(() -> NodeTls.load(settings, InstantSource.fixed(Instant.parse(now))))
          .isInstanceOf(StartException.InTheWay.class);
    }
  }

  private void a_follower_redirects_to_https(SSLContext own) {
    await(
        () ->
            IntStream.range(0, 2)
                .mapToObj(i -> post(i, own))
                .flatMap(Optional::stream)
                .flatMap(answer -> answer.headers().firstValue("Location").stream())
                .anyMatch(location -> location.matches("https://127\\.0\\.0\\.1:\\d+/chat")));
    assertThat(
            get(0, "/health", own).orElseThrow().headers().firstValue("Strict-Transport-Security"))
        .as("it would hold for all ports of this host")
        .isEmpty();
  }

  private Optional<HttpResponse<String>> post(int i, SSLContext trusting) {
    String line = "{\"type\":\"chat\",\"user\":\"ann\",\"text\":\"hi\",\"room\":\"general\"}";
    return send(
        trusting,
        HttpRequest.newBuilder(uri(i, "/chat"))
            .POST(HttpRequest.BodyPublishers.ofString(line))
            .build());
  }

  private void plain_text_is_refused_at_both_ports() throws IOException {
    for (int port : List.of(httpPort(0), raftPort(0))) {
      try (Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), port)) {
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket
            .getOutputStream()
            .write(
                "GET /v1/cluster HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        String answer =
            new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(answer).as("at " + port).doesNotContain("leader", "X-DChat-Node");
        if (port == httpPort(0)) {
          assertThat(answer).startsWith("HTTP/1.1 503").contains("needs https://");
        } else {
          assertThat(answer).doesNotContain("HTTP");
        }
      }
    }
    await(() -> isLogged("refused an incoming connection: it doesn't use TLS"));
  }

  private void a_client_of_another_authority_trusts_no_node(SSLContext foreign) {
    assertThat(get(0, "/health", foreign)).isEmpty();
  }

  private void a_node_of_another_authority_cannot_join(TlsFiles keys) {
    NodeSettings settings =
        settings(3, keys, "dchat.node.join = \"https://127.0.0.1:" + httpPort(0) + "\"");
    try (NodeClient pages =
        new NodeClient(NodeTls.load(settings, InstantSource.system()).trust(), Optional.empty())) {
      assertThat(pages.look(settings.join().getFirst()).join())
          .isInstanceOfSatisfying(
              NodeClient.View.Nothing.class,
              nothing ->
                  assertThat(nothing.reason())
                      .startsWith("can't be trusted: refused 127.0.0.1:" + httpPort(0))
                      .contains("CN=node0", "isn't signed by a CA in " + keys.ca().orElseThrow()));
    }
  }

  private void new_keys_are_used_without_a_restart(Authority own) throws Exception {
    long before = serial(own);
    own.issue(folder.resolve("own"), "node0");
    await(() -> serial(own) != before);
    await(() -> leader(0, context(own)).isPresent());
  }

  private long serial(Authority own) {
    return get(0, "/health", context(own))
        .map(answer -> answer.sslSession().orElseThrow())
        .map(
            session -> {
              try {
                return ((X509Certificate) session.getPeerCertificates()[0])
                    .getSerialNumber()
                    .longValue();
              } catch (SSLException e) {
                throw new AssertionError(e);
              }
            })
        .orElseThrow();
  }

  private static SSLContext context(Authority authority) {
    try {
      return authority.clientContext();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private void start(int i, TlsFiles keys) {
    String peers =
        IntStream.range(0, 3)
            .mapToObj(peer -> "\"node%d=127.0.0.1:%d\"".formatted(peer, raftPort(peer)))
            .collect(Collectors.joining(","));
    running.add(Node.start(settings(i, keys, "dchat.node.peers = [" + peers + "]")));
  }

  private NodeSettings settings(int i, TlsFiles keys, String more) {
    Config config =
        ConfigFactory.parseString(
            """
            dchat {
              node { id = node%d, data = "%s", tls-reload-every = 200 ms }
              http.port = %d
              raft.port = %d
              raft.tls { enabled = true, certificate = "%s", key = "%s", ca = "%s" }
              http.tls = ${dchat.raft.tls}
            }
            """
                    .formatted(
                        i,
                        folder.resolve("node" + i),
                        httpPort(i),
                        raftPort(i),
                        keys.certificate(),
                        keys.key(),
                        keys.ca().orElseThrow())
                + more);
    return NodeSettings.from(NodeConfig.load(Optional.empty(), config.resolve()));
  }

  private int httpPort(int i) {
    return ports.get(2 * i);
  }

  private int raftPort(int i) {
    return ports.get(2 * i + 1);
  }

  private boolean isLogged(String start) {
    return log.lines().stream().anyMatch(line -> line.startsWith(start));
  }

  private Optional<String> leader(int i, SSLContext trusting) {
    return get(i, "/v1/cluster", trusting)
        .map(answer -> json(answer.body()).path("leader"))
        .filter(JsonNode::isTextual)
        .map(JsonNode::asText);
  }

  private JsonNode status(int i, SSLContext trusting) {
    await(() -> get(i, "/health", trusting).isPresent());
    return get(i, "/v1/cluster", trusting).map(answer -> json(answer.body())).orElseThrow();
  }

  /** Returns nothing if the connection fails or isn't trusted. */
  private Optional<HttpResponse<String>> get(int i, String path, SSLContext trusting) {
    return send(trusting, HttpRequest.newBuilder(uri(i, path)).build());
  }

  private URI uri(int i, String path) {
    return URI.create("https://127.0.0.1:" + httpPort(i) + path);
  }

  private static Optional<HttpResponse<String>> send(SSLContext trusting, HttpRequest request) {
    try (HttpClient http = HttpClient.newBuilder().sslContext(trusting).build()) {
      return Optional.of(http.send(request, BodyHandlers.ofString()));
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException e) {
      throw new AssertionError("not JSON: " + text, e);
    }
  }

  private static void await(BooleanSupplier condition) {
    Await.until("the nodes reach the expected state", TIMEOUT, condition);
  }
}
