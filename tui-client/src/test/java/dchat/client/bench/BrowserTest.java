package dchat.client.bench;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dchat.client.bench.Connection.Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The benchmark's people follow the page's rules. Node 0 has sent the page. */
@Timeout(30)
class BrowserTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Integer> statusOfNode0 = new CompletableFuture<>();
  private final Measurements measurements = new Measurements();
  private final AtomicBoolean hungUp = new AtomicBoolean();
  private Route route;
  private Browser browser;

  @BeforeEach
  void start() throws IOException {
    route = new Route(0, List.of(serve(0), serve(1), serve(2)), "X-Forwarded-For: 127.1.0.0\r\n");
    browser = new Browser(route, measurements);
    route.connected(() -> hungUp.set(true));
    route.learn("node0", false, 0);
    measurements.open(System.nanoTime(), System.nanoTime() + Duration.ofHours(1).toNanos());
  }

  private Target serve(int node) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setExecutor(Thread::startVirtualThread);
    server.createContext(
        "/",
        exchange -> {
          requests.add(node + " " + exchange.getRequestMethod() + " " + exchange.getRequestURI());
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(node == 0 ? statusOfNode0.join() : 204, -1);
          exchange.close();
        });
    server.start();
    servers.add(server);
    return Target.of(
        URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Optional.empty());
  }

  @AfterEach
  void stop() {
    statusOfNode0.complete(204);
    browser.close();
    servers.forEach(server -> server.stop(0));
  }

  private void standbyAt(int node) {
    route.offered(node, new Response(204, "\nx-dchat-node: node" + node + "\r", ""));
  }

  private void post() throws InterruptedException {
    assertThat(browser.measure(Kind.WRITE, System.nanoTime(), "POST /chat", "{}")).isPresent();
  }

  @Test
  void an_optional_request_is_sent_once_and_is_not_an_error() throws Exception {
    statusOfNode0.complete(503);
    browser.offer("PUT /typing");
    assertThat(requests).containsExactly("0 PUT /typing");
    assertThat(measurements.failures()).isEqualTo(new Measurements.Failures(0, 0, 1));
    assertThat(measurements.errors()).isEmpty();
  }

  @Test
  void a_late_message_goes_to_the_standby_while_typing_is_skipped() throws Exception {
    standbyAt(2);
    post();
    eventually(TIMEOUT, () -> assertThat(browser.isBusy()).isTrue());
    browser.offer("PUT /typing");
    eventually(
        TIMEOUT,
        () ->
            assertThat(requests)
                .containsExactlyInAnyOrder("0 POST /chat", "2 OPTIONS /chat", "2 POST /chat"));
    assertThat(measurements.retries()).isEmpty();
    assertThat(hungUp).isFalse();
  }

  @Test
  void after_a_move_optional_requests_wait_for_a_spare_connection() throws Exception {
    route.lost(0);
    route.learn("node1", false, 0);
    browser.offer("PUT /skipped");
    browser.ask("PUT /marker", "");
    browser.ask("PUT /marker", "");
    browser.offer("PUT /typing");
    assertThat(requests)
        .containsExactly(
            "1 OPTIONS /marker",
            "1 PUT /marker",
            "1 PUT /marker",
            "1 OPTIONS /typing",
            "1 PUT /typing");
  }

  @Test
  void a_page_whose_standby_fails_too_waits_for_its_turn_once() {
    route.learn("node0", false, 4_000);
    standbyAt(2);
    assertThat(route.lost(0)).isZero();
    assertThat(route.current()).isEqualTo(2);
    route.dropStandby();
    assertThat(route.lost(2)).isPositive();
    assertThat(route.current()).isOne();
    assertThat(route.lost(1)).isZero();
  }

  @Test
  void a_page_returns_to_a_node_that_is_still_ready() throws Exception {
    statusOfNode0.complete(204);
    route.lost(0);
    // On a busy machine, a probe can time out.
    for (int i = 0; i < 5 && route.current() != 0; i++) {
      route.awaitTurn(4_000, 0);
    }
    assertThat(route.current()).isZero();
    assertThat(requests).containsOnly("0 GET /ready");
  }

  @Test
  void a_silent_node_is_left_when_another_one_answers() {
    route.watch(System.currentTimeMillis() + 3_000, true);
    eventually(TIMEOUT, () -> assertThat(hungUp).isTrue());
    assertThat(route.current()).isNotZero();
    assertThat(route.whyLeft()).contains("node silent");
  }

  @Test
  void a_node_without_a_leader_is_left_for_a_ready_one() {
    route.learn("", false, 0);
    route.watch(System.currentTimeMillis() + 700, true);
    eventually(TIMEOUT, () -> assertThat(hungUp).isTrue());
    assertThat(route.current()).isNotZero();
    assertThat(route.whyLeft()).contains("node not ready");
  }

  @Test
  void retry_after_holds_only_for_its_node_and_timeouts_grow() {
    var retry = new Retry(route);
    retry.failed(0, new Response(503, "\nretry-after: 600\r", ""));
    assertThat(retry.blockedFor(0)).isPositive();
    assertThat(retry.blockedFor(1)).isZero();
    retry.failed(1, Response.none(Connection.TIMED_OUT));
    assertThat(retry.timeout(8_000)).isEqualTo(16_000);
  }
}
