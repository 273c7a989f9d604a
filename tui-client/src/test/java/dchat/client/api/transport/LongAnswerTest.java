package dchat.client.api.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class LongAnswerTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration LONG = Duration.ofSeconds(60);

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Semaphore read = new Semaphore(0);
  private final CountDownLatch over = new CountDownLatch(1);
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/steady", this::sendSteadily);
    server.createContext("/stalled", this::sendOneByte);
    server.createContext("/mute", exchange -> await());
    server.start();
  }

  @AfterEach
  void stop() {
    over.countDown();
    http.shutdownNow();
    server.stop(0);
    threads.shutdownNow();
  }

  /** Sends each byte after the previous one was read, for longer than the timeout. */
  private void sendSteadily(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    long end = System.nanoTime() + TIMEOUT.plusMillis(200).toNanos();
    while (System.nanoTime() < end) {
      exchange.getResponseBody().write('x');
      exchange.getResponseBody().flush();
      read.acquireUninterruptibly();
    }
    exchange.close();
  }

  private void sendOneByte(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    exchange.getResponseBody().write('x');
    exchange.getResponseBody().flush();
    await();
  }

  private void await() {
    try {
      over.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private LongAnswer get(String path, Duration timeout, Duration longestPause) throws Exception {
    URI node = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    HttpRequest request = HttpRequest.newBuilder(node.resolve(path)).build();
    return LongAnswer.to(http, request, timeout, longestPause);
  }

  @Test
  void a_body_can_take_longer_than_the_timeout_for_its_beginning() throws Exception {
    try (InputStream body = get("/steady", TIMEOUT, LONG)) {
      for (int next = body.read(); next >= 0; next = body.read()) {
        assertThat(next).isEqualTo('x');
        read.release();
      }
    }
  }

  @Test
  void a_body_that_stalls_ends_with_an_error() throws Exception {
    try (InputStream body = get("/stalled", LONG, TIMEOUT)) {
      assertThat(body.read()).isEqualTo('x');
      assertThatThrownBy(body::read).isInstanceOf(IOException.class).hasMessage("silent for 2 s");
    }
  }

  @Test
  void a_response_that_does_not_begin_is_a_timeout() {
    assertThatThrownBy(() -> get("/mute", Duration.ofMillis(100), LONG))
        .isInstanceOf(HttpTimeoutException.class);
  }
}
