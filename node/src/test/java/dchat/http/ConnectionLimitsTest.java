package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Other clients and probes can still connect when one address has used up its connections. */
@Tag("gate")
class ConnectionLimitsTest extends HttpTest {
  private static final String ME = "127.0.0.1";
  private static final String ANOTHER = "127.0.0.2";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Deque<Socket> open = new ArrayDeque<>();

  @AfterEach
  void close() throws IOException {
    for (Socket socket : open) {
      socket.close();
    }
  }

  private Socket connect(HttpFixture node, String from) throws IOException {
    var socket =
        new Socket(
            InetAddress.getByName(ME),
            node.server.address().getPort(),
            InetAddress.getByName(from),
            0);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    open.add(socket);
    return socket;
  }

  /** Returns the status line of the response and keeps the connection open. */
  private String ask(HttpFixture node, String from, String path, String... headers) {
    String more = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
    String request = "GET %s HTTP/1.1\r\nHost: localhost\r\n%s\r\n".formatted(path, more);
    try {
      Socket socket = connect(node, from);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new BufferedReader(new InputStreamReader(socket.getInputStream())).readLine();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void an_address_at_its_limit_blocks_neither_probes_nor_others() throws Exception {
    start("limits.connections-per-address = 5");
    for (int i = 0; i < 5; i++) {
      assertThat(ask(node, ME, "/v1/events")).contains(" 200 ");
    }
    for (String path : new String[] {"/v1/events", "/messages"}) {
      assertThat(ask(node, ME, path)).contains(" 429 ");
      assertThat(ask(node, ANOTHER, path)).contains(" 200 ");
    }
    for (String path : new String[] {"/live", "/ready", "/started", "/health", "/metrics"}) {
      assertThat(ask(node, ME, path)).contains(" 200 ");
    }
    open.removeFirst().close();
    Await.until(
        "the address can connect again",
        TIMEOUT,
        () -> ask(node, ME, "/messages").contains(" 200 "));
  }

  @Test
  void probes_are_answered_when_all_connections_are_in_use() throws Exception {
    start("max-connections = 4");
    for (int i = 0; i < 4; i++) {
      ask(node, "127.0.0." + (i + 10), "/v1/events");
    }
    assertThat(ask(node, ANOTHER, "/messages")).contains(" 503 ");
    assertThat(ask(node, ANOTHER, "/live")).contains(" 200 ");
  }

  @Test
  void an_idle_connection_over_the_limit_is_closed() throws Exception {
    start("limits.connections-per-address = 1");
    ask(node, ME, "/v1/events");
    assertThat(connect(node, ME).getInputStream().read()).as("end of the connection").isEqualTo(-1);
  }

  @Test
  void far_over_the_limit_connections_are_closed_at_once() throws Exception {
    start("limits.connections-per-address = 1");
    ask(node, ME, "/v1/events");
    for (int i = 0; i < 200; i++) {
      try {
        connect(node, ME);
      } catch (SocketException e) {
        // The node can reset a connection before the call has returned.
        assertThat(e).hasMessageContaining("reset");
      }
    }
    assertThat(ask(node, ANOTHER, "/messages")).contains(" 200 ");
  }

  @Test
  void behind_a_trusted_proxy_each_client_has_its_own_limit() throws Exception {
    start("limits.connections-per-address = 2", "trusted-proxies = [\"127.0.0.1\"]");
    String ann = "X-Forwarded-For: 192.0.2.1";
    String bob = "X-Forwarded-For: 192.0.2.2";
    assertThat(ask(node, ME, "/v1/events", ann)).contains(" 200 ");
    assertThat(ask(node, ME, "/v1/events", ann)).contains(" 200 ");
    Await.until(
        "ann has reached her limit",
        TIMEOUT,
        () -> ask(node, ME, "/v1/events", ann).contains(" 429 "));
    assertThat(ask(node, ME, "/v1/events", bob)).contains(" 200 ");
    assertThat(ask(node, ME, "/messages", ann)).contains(" 200 ");
  }
}
