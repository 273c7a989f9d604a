package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.service.HeapBudget;
import dchat.tls.Authority;
import dchat.tls.Credentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.apache.pekko.Done;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import scala.concurrent.duration.FiniteDuration;

/** How connections end. Reading from a socket that was reset throws an exception. */
class HttpListenerTest extends HttpTest {
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final Duration LONG = Duration.ofSeconds(30);

  private final CompletableFuture<Done> slowRequest = new CompletableFuture<>();
  private final CompletableFuture<HttpResponse> slowResponse = new CompletableFuture<>();
  private final CompletableFuture<ByteString> lastChunk = new CompletableFuture<>();

  /** Stands still, so that a connection neither becomes idle nor stops lingering by itself. */
  private final AtomicLong nanoTime = new AtomicLong();

  private final ServerSettings usual = ServerSettings.create(KIT.system().classicSystem());
  private HttpListener listener;
  private Tcp.ServerBinding binding;
  private Socket socket;

  private void connect(Duration idleTimeout, Optional<Supplier<SSLEngine>> tls) throws Exception {
    connect(idleTimeout, tls, nanoTime::get);
  }

  private void connect(Duration idleTimeout, Optional<Supplier<SSLEngine>> tls, LongSupplier clock)
      throws Exception {
    var idle = FiniteDuration.fromNanos(idleTimeout.toNanos());
    listener =
        new HttpListener(
            KIT.system(),
            usual.withTimeouts(usual.getTimeouts().withIdleTimeout(idle)),
            clock,
            tls,
            wideGate(),
            this::answer);
    binding = listener.bind("127.0.0.1", 0).toCompletableFuture().get(30, TimeUnit.SECONDS);
    socket = new Socket(InetAddress.getByName("127.0.0.1"), binding.localAddress().getPort());
    socket.setSoTimeout((int) LONG.toMillis());
  }

  static ConnectionGate wideGate() {
    var budget = new HeapBudget(new HeapBudget.Size(64 << 20, 0, 0));
    return new ConnectionGate(1024, 1024, _ -> false, budget, () -> {}, System::nanoTime);
  }

  private CompletionStage<HttpResponse> answer(HttpRequest request) {
    String path = request.getUri().path();
    if (path.equals("/slow")) {
      slowRequest.complete(Done.getInstance());
      return slowResponse;
    }
    Source<ByteString, ?> chunks =
        Source.single(ByteString.fromString("begun")).concatLazy(Source.completionStage(lastChunk));
    return CompletableFuture.completedFuture(
        path.equals("/stream")
            ? HttpResponse.create()
                .withEntity(HttpEntities.createChunked(ContentTypes.TEXT_PLAIN_UTF8, chunks))
            : HttpResponse.create().withEntity("over " + request.getUri().getScheme()));
  }

  @AfterEach
  void disconnect() throws IOException {
    socket.close();
    binding.unbind();
  }

  private Optional<Supplier<SSLEngine>> keysOf(Authority ca) throws Exception {
    Credentials keys =
        Credentials.load(
            ca.issue(folder, "node0"),
            Credentials.Use.CLIENTS,
            "127.0.0.1",
            InstantSource.system());
    return Optional.of(keys::serverEngine);
  }

  private static void get(Socket from, String path, String moreHeaders) throws IOException {
    String request = "GET %s HTTP/1.1\r\nHost: localhost\r\n%s\r\n".formatted(path, moreHeaders);
    from.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
  }

  private static String rest(Socket of) throws IOException {
    return new String(of.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
  }

  @Tag("gate")
  @Test
  void plain_http_at_a_port_for_https_gets_the_reason() throws Exception {
    connect(LONG, keysOf(new Authority("the CA")));
    get(socket, "/", "");
    String[] response = rest(socket).split("\r\n\r\n");
    assertThat(response[0]).startsWith("HTTP/1.1 503").contains("X-DChat-Needs-TLS");
    assertThat(new ObjectMapper().readTree(response[1]).path("detail").asText())
        .contains("needs https://", "--proxy caddy");
    assertThat(listener.terminate(LONG)).succeedsWithin(Duration.ofSeconds(30));
  }

  @Tag("gate")
  @Test
  void tls_sends_a_large_first_response_and_resumes_the_session() throws Exception {
    var ca = new Authority("the CA");
    connect(LONG, keysOf(ca));
    String body = "x".repeat(300_000);
    slowResponse.complete(HttpResponse.create().withEntity(body));
    SSLContext client = ca.clientContext();
    List<Long> created = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      try (var tls =
          (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", socket.getPort())) {
        tls.setSoTimeout((int) LONG.toMillis());
        get(tls, "/slow", "Connection: close\r\n");
        assertThat(rest(tls)).endsWith(body);
        created.add(tls.getSession().getCreationTime());
      }
    }
    assertThat(created).containsOnly(created.getFirst());
  }

  @Tag("gate")
  @Test
  void silent_sockets_and_stalled_handshakes_keep_nobody_out() throws Exception {
    var ca = new Authority("the CA");
    connect(LONG, keysOf(ca));
    List<Socket> stalled = new ArrayList<>();
    try {
      for (int i = 0; i < 100; i++) {
        stalled.add(new Socket("127.0.0.1", socket.getPort()));
        stalled.getLast().getOutputStream().write(new byte[] {22, 3, 1, 2, 0, 1}, 0, i % 7);
      }
      try (Socket tls =
          ca.clientContext().getSocketFactory().createSocket("127.0.0.1", socket.getPort())) {
        tls.setSoTimeout((int) LONG.toMillis());
        get(tls, "/", "Connection: close\r\n");
        assertThat(rest(tls)).endsWith("over https");
      }
    } finally {
      for (Socket each : stalled) {
        each.close();
      }
    }
  }

  @Test
  void a_connection_without_a_request_is_closed() throws Exception {
    connect(SHORT, Optional.empty(), System::nanoTime);
    assertThat(rest(socket)).isEmpty();
  }

  @Tag("gate")
  @Test
  void a_connection_without_a_handshake_is_closed() throws Exception {
    connect(SHORT, keysOf(new Authority("the CA")), System::nanoTime);
    assertThat(rest(socket)).doesNotContain("HTTP");
  }

  @Tag("gate")
  @Test
  void an_idle_connection_is_closed_although_the_client_ignores_the_end_of_tls() throws Exception {
    var ca = new Authority("the CA");
    connect(SHORT, keysOf(ca));
    Socket tls =
        ca.clientContext()
            .getSocketFactory()
            .createSocket(socket, "127.0.0.1", socket.getPort(), false);
    get(tls, "/", "");
    assertThat(new String(tls.getInputStream().readNBytes(15), StandardCharsets.US_ASCII))
        .isEqualTo("HTTP/1.1 200 OK");
    var response = new StringBuilder();
    while (!response.toString().endsWith("over https")) {
      int next = tls.getInputStream().read();
      assertThat(next).isPositive();
      response.append((char) next);
    }
    nanoTime.addAndGet(SHORT.toNanos());
    assertThat(rest(socket)).as("the last record of TLS").isNotEmpty();
  }

  @Tag("gate")
  @Test
  void a_client_that_closes_its_half_of_tls_gets_the_response() throws Exception {
    var ca = new Authority("the CA");
    connect(LONG, keysOf(ca));
    Socket tls =
        ca.clientContext()
            .getSocketFactory()
            .createSocket(socket, "127.0.0.1", socket.getPort(), false);
    get(tls, "/slow", "");
    assertThat(slowRequest).succeedsWithin(LONG);
    socket.shutdownOutput();
    String body = "x".repeat(300_000);
    slowResponse.complete(HttpResponse.create().withEntity(body));
    assertThat(rest(tls).endsWith(body)).isTrue();
  }

  @Test
  void what_a_client_sends_after_the_end_is_discarded() throws Exception {
    connect(LONG, Optional.empty());
    get(socket, "/", "Connection: close\r\n");
    assertThat(rest(socket)).endsWith("over http");
    for (int i = 0; i < 100; i++) {
      socket.getOutputStream().write(new byte[10_000]);
    }
    assertThat(rest(socket)).isEmpty();
  }

  @Test
  void a_stopping_server_closes_idle_connections() throws Exception {
    connect(LONG, Optional.empty());
    get(socket, "/", "");
    assertThat(socket.getInputStream().read()).isEqualTo('H');
    assertThat(listener.terminate(LONG.multipliedBy(2))).succeedsWithin(LONG);
    assertThat(rest(socket)).endsWith("over http");
  }

  @Test
  void a_stopping_server_answers_the_request_in_progress() throws Exception {
    connect(LONG, Optional.empty());
    get(socket, "/slow", "");
    assertThat(slowRequest).succeedsWithin(LONG);
    CompletionStage<Done> stopped = listener.terminate(LONG.multipliedBy(2));
    slowResponse.complete(HttpResponse.create().withEntity("at last"));
    assertThat(rest(socket)).endsWith("at last");
    assertThat(stopped).succeedsWithin(LONG);
  }

  @Test
  void a_stopping_server_finishes_a_response_that_has_begun() throws Exception {
    connect(LONG, Optional.empty());
    get(socket, "/stream", "");
    assertThat(socket.getInputStream().read()).isEqualTo('H');
    listener.terminate(LONG);
    lastChunk.complete(ByteString.fromString("ended"));
    assertThat(rest(socket)).endsWith("ended\r\n0\r\n\r\n");
  }

  /** Otherwise a client of HTTP/1.0 would take it for complete. */
  @Test
  void a_response_that_breaks_off_resets_the_connection() throws Exception {
    connect(LONG, Optional.empty());
    get(socket, "/stream", "");
    assertThat(socket.getInputStream().read()).isEqualTo('H');
    listener.terminate(Duration.ZERO);
    assertThatThrownBy(() -> rest(socket)).isExactlyInstanceOf(SocketException.class);
  }
}
