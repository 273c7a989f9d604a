package dchat.client.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dchat.client.api.cluster.ClusterChange;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Outcome;
import dchat.client.api.messages.Command;
import dchat.client.api.transport.Addresses;
import dchat.client.fake.ClosedPort;
import dchat.client.fake.TlsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects to nodes with a trusted, an untrusted and no certificate. */
@Tag("gate")
class TlsTest {
  /** Long enough for a handshake on a busy machine. */
  private static final Duration HANDSHAKE = Duration.ofSeconds(2);

  private static final ExecutorService EXECUTOR = Executors.newVirtualThreadPerTaskExecutor();

  @TempDir static Path folder;
  private static TlsServer encrypted;

  @BeforeAll
  static void start() throws Exception {
    encrypted = new TlsServer(folder);
    // A JVM's first handshake loads so many classes that it may exceed the client's timeout.
    reasons("127.0.0.1", Optional.of(encrypted.certificate()));
  }

  @AfterAll
  static void stop() {
    encrypted.close();
    EXECUTOR.close();
  }

  @Test
  void a_node_of_the_given_ca_is_trusted() throws Exception {
    // Only a node that answers the probe with 200 gets this reason.
    assertThat(reasons("127.0.0.1", Optional.of(encrypted.certificate())))
        .endsWith(" responds too slowly");
  }

  @Test
  void a_node_of_an_unknown_ca_is_not_trusted_and_gets_no_request() throws Exception {
    assertThat(reasons("127.0.0.1", Optional.empty()))
        .endsWith(" has a certificate from an unknown CA; if it is yours, use --ca FILE");
    ClientSettings settings = ClientSettings.of(List.of(encrypted.at("127.0.0.1")));
    try (ClusterClient client = new ClusterClient(settings)) {
      Command line = new Command.Say("id-1", "ann", ConversationId.GENERAL, "secret");
      assertThat(client.send(line, HANDSHAKE, progress -> {}))
          .isInstanceOf(Outcome.Unavailable.class)
          .asString()
          .contains("unknown CA");
      assertThat(client.change(ClusterChange.remove("node1"), HANDSHAKE, progress -> {}))
          .isInstanceOf(Outcome.Unavailable.class)
          .asString()
          .contains("unknown CA");
    }
  }

  @Test
  void links_that_browsers_warn_about_are_recognised() throws Exception {
    assertThat(BrowserTrust.refuses(encrypted.at("127.0.0.1"), HANDSHAKE)).isTrue();
    try (ClosedPort closed = new ClosedPort()) {
      String address = "127.0.0.1:" + closed.number();
      assertThat(BrowserTrust.refuses(URI.create("https://" + address), HANDSHAKE)).isFalse();
      assertThat(BrowserTrust.refuses(URI.create("http://" + address), HANDSHAKE)).isFalse();
    }
  }

  @Test
  void a_certificate_for_another_host_is_reported() throws Exception {
    assertThat(reasons("localhost", Optional.of(encrypted.certificate())))
        .endsWith(" has a certificate for another host");
  }

  @Test
  void a_node_without_tls_is_reported() throws Exception {
    byte[] refusal = "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      EXECUTOR.submit(
          () -> {
            // Java's client may retry a connection that ended early.
            while (true) {
              try (Socket connection = plain.accept()) {
                connection.getInputStream().read();
                connection.getOutputStream().write(refusal);
                // Closes the connection only after the response has arrived, to avoid a reset.
                connection.shutdownOutput();
                connection.getInputStream().readAllBytes();
              }
            }
          });
      URI node = URI.create("https://127.0.0.1:" + plain.getLocalPort());
      try (ClusterClient client = new ClusterClient(ClientSettings.of(List.of(node)))) {
        assertThat(client.reasons()).endsWith(" doesn't use TLS; try http://");
      }
    }
  }

  @Test
  void plain_http_at_a_port_for_https_is_not_taken_for_a_starting_node() throws Exception {
    var node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", TlsTest::refusePlainHttp);
    node.start();
    URI url = URI.create("http://127.0.0.1:" + node.getAddress().getPort());
    try (ClusterClient client = new ClusterClient(ClientSettings.of(List.of(url)))) {
      assertThat(client.reasons()).endsWith(" refused plain HTTP; try https://");
      assertThat(client.change(ClusterChange.remove("node1"), HANDSHAKE, progress -> {}))
          .isInstanceOf(Outcome.Unavailable.class)
          .asString()
          .contains("try https://");
      Command message = new Command.Say("id-1", "ann", ConversationId.GENERAL, "hello");
      assertThat(client.send(message, HANDSHAKE, progress -> {}))
          .isInstanceOf(Outcome.Unavailable.class)
          .asString()
          .contains("try https://");
    } finally {
      node.stop(0);
    }
  }

  @Test
  void a_proxy_that_uses_plain_http_is_named_as_the_cause(@TempDir Path keys) throws Exception {
    try (TlsServer proxy = new TlsServer(keys)) {
      proxy.answerWith(TlsTest::refusePlainHttp);
      assertThat(reasons(proxy.at("127.0.0.1"), Optional.of(proxy.certificate())))
          .endsWith(" refused plain HTTP from its proxy, which must use https://");
    }
  }

  private static void refusePlainHttp(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().add("X-DChat-Needs-TLS", "true");
    exchange.sendResponseHeaders(503, -1);
    exchange.close();
  }

  @Test
  void a_file_without_certificates_is_reported_in_one_line() throws Exception {
    Path missing = folder.resolve("missing.pem");
    assertThatIOException()
        .isThrownBy(() -> Trust.in(missing))
        .withMessage("can't read certificates from " + missing);
    Path empty = Files.writeString(folder.resolve("empty.pem"), "");
    assertThatIOException()
        .isThrownBy(() -> Trust.in(empty))
        .withMessage(empty + " has no certificate in PEM");
  }

  @Test
  void an_encrypted_client_never_uses_unencrypted_addresses() {
    Addresses addresses =
        new Addresses(List.of(URI.create("https://node0:9000")), Optional.empty());
    addresses.learn(List.of(URI.create("http://node1:9000"), URI.create("https://node2:9000")));
    assertThat(addresses.knows(URI.create("http://node1:9000/chat"))).isFalse();
    assertThat(addresses.knows(URI.create("https://node2:9000/chat"))).isTrue();
    assertThat(addresses.all()).hasSize(2);
  }

  private static String reasons(String host, Optional<Path> authorities) throws Exception {
    return reasons(encrypted.at(host), authorities);
  }

  private static String reasons(URI node, Optional<Path> authorities) throws Exception {
    Optional<SSLContext> trust =
        authorities.isPresent() ? Optional.of(Trust.in(authorities.get())) : Optional.empty();
    ClientSettings settings =
        ClientSettings.of(List.of(node), Optional.empty(), trust, Optional.empty());
    try (ClusterClient client = new ClusterClient(settings)) {
      return client.reasons();
    }
  }
}
