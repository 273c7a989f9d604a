package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.Await;
import dchat.raft.cluster.Warning;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends what proxies send by default. {@code BehindProxyIT} runs the real ones. */
@Tag("gate")
class ProxiesTest extends HttpTest {
  private static final String TRUSTED = "trusted-proxies = [\"127.0.0.1\"]";
  private static final String ONE_COMMAND =
      "limits { commands-at-once = 1, commands-per-second = 1 }";
  private static final String NAME = "public-host = chat.example.org";
  private static final String HAPROXY = "HTTP/1.1|Host: chat.example.org";
  private static final String LOCAL = "HTTP/1.1|Host: localhost:9000";
  private static final String NGINX = "HTTP/1.0|Host: localhost:9000|Connection: close";

  /** Returns the response to a request, whose head has {@code |} between its lines. */
  private String send(String head, String body) {
    String length = body.isEmpty() ? "" : "|Content-Length: " + body.length();
    try (var socket =
        new Socket(InetAddress.getLoopbackAddress(), node.server.address().getPort())) {
      String request = (head + length + "||").replace("|", "\r\n") + body;
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      var response = new StringBuilder();
      while (response.indexOf("\r\n\r\n") < 0) {
        int next = socket.getInputStream().read();
        assertThat(next).as("after %s", response).isNotNegative();
        response.append((char) next);
      }
      return response.toString();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private int status(String head, String body) {
    return Integer.parseInt(send(head, body).split(" ")[1]);
  }

  private boolean isLimited(String sender) {
    String hello = "{\"type\":\"chat\",\"user\":\"ann\",\"text\":\"hi\",\"room\":\"general\"}";
    List<Integer> statuses =
        IntStream.range(0, 8).mapToObj(i -> status("POST /chat " + sender, hello)).toList();
    assertThat(statuses).isSubsetOf(200, 429);
    return statuses.contains(429);
  }

  private List<String> warnings() {
    return node.services.warnings(List.of()).stream().map(Warning::text).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET /ready", "OPTIONS /ready", "OPTIONS /", "HEAD /ready"})
  void the_checks_of_haproxy_show_whether_the_node_is_ready(String check) throws Exception {
    start();
    assertThat(status(check + " HTTP/1.0", "")).isEqualTo(200);
    node.server.drain();
    assertThat(status(check + " HTTP/1.0", "")).isEqualTo(503);
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "GET / HTTP/1.0, 200",
    "GET /v1/rooms HTTP/1.0, 400",
    "POST /chat HTTP/1.0, 400",
    "POST /v1/hooks/a/b HTTP/1.0, 400",
    "GET /v1/rooms HTTP/1.1|Host:, 400",
    "GET /v1/rooms HTTP/1.1|Host: evil.example, 403",
    "OPTIONS /v1/rooms HTTP/1.1|Host: localhost, 405",
    "OPTIONS /ready HTTP/1.1|Host: localhost|Origin: https://evil.example, 403"
  })
  void only_the_api_needs_a_known_host_and_origin(String request, int status) throws Exception {
    start();
    assertThat(status(request, "")).isEqualTo(status);
  }

  @Test
  void only_a_local_browser_is_redirected_to_the_numeric_address() throws Exception {
    start();
    assertThat(send("GET / " + LOCAL, "")).contains("Location: http://127.0.0.1:9000/");
    assertThat(status("GET / " + NGINX, "")).isEqualTo(200);
    assertThat(status("GET / " + LOCAL + "|X-Forwarded-For: 192.0.2.1", "")).isEqualTo(200);
    start(NAME);
    assertThat(status("GET / " + LOCAL, "")).isEqualTo(200);
  }

  @Test
  void the_event_stream_forbids_compression() throws Exception {
    start();
    assertThat(send("GET /v1/events " + LOCAL, "")).contains("Content-Encoding: identity");
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.1:50123, 192.0.2.1",
    "[2001:db8::1]:50123, 2001:db8::1",
    "[2001:db8::1], 2001:db8::1"
  })
  void a_port_is_no_part_of_the_clients_address(String hop, String address) throws Exception {
    start(TRUSTED, NAME, "limits { requests-at-once = 1, requests-per-second = 1 }");
    String request = "GET /leader " + HAPROXY + "|X-Forwarded-For: ";
    Await.until(
        "both forms share a limit",
        Duration.ofSeconds(30),
        () -> status(request + hop, "") == 200 && status(request + address, "") == 429);
    assertThat(status(request + "192.0.2.2:50123", "")).isEqualTo(200);
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        HAPROXY,
        NGINX,
        LOCAL + "|Origin: https://chat.example.org",
        LOCAL + "|X-Real-IP: 192.0.2.1"
      })
  void a_local_proxy_that_hides_its_clients_is_limited_and_reported(String proxy) throws Exception {
    for (String trust : List.of(TRUSTED, "")) {
      start(trust, NAME, ONE_COMMAND);
      assertThat(isLimited(LOCAL)).as("a local script").isFalse();
      assertThat(warnings()).isEmpty();

      assertThat(isLimited(proxy)).isTrue();
      assertThat(warnings()).singleElement().asString().contains("127.0.0.1", "option forwardfor");
      assertThat(isLimited(LOCAL)).as("with a forged host").isTrue();
      assertThat(isLimited(HAPROXY + "|X-Forwarded-For: 127.0.0.1")).as("forged").isTrue();
    }
  }

  @Test
  void a_tunnel_is_no_proxy() throws Exception {
    start(NAME, ONE_COMMAND);
    assertThat(isLimited("HTTP/1.1|Host: localhost")).isFalse();
    assertThat(warnings()).isEmpty();
  }

  @Test
  void the_health_warns_until_the_proxy_is_corrected() throws Exception {
    start(TRUSTED, NAME, ONE_COMMAND);
    assertThat(isLimited(HAPROXY + "|X-Forwarded-For: unknown")).isTrue();
    Await.until(
        "the health has the line to add",
        Duration.ofSeconds(30),
        () -> {
          node.watch.look();
          return node.health().toString().contains("proxy_set_header X-Forwarded-For");
        });

    node.nowMillis += Duration.ofMinutes(2).toMillis();
    assertThat(warnings()).hasSize(1);
    assertThat(isLimited(HAPROXY + "|X-Forwarded-For: 192.0.2.1")).isTrue();
    assertThat(warnings()).isEmpty();
    assertThat(isLimited(LOCAL)).isFalse();
  }

  @Test
  void an_untrusted_proxy_is_reported_with_its_setting() throws Exception {
    start(NAME, ONE_COMMAND);
    assertThat(isLimited(HAPROXY + "|X-Forwarded-For: 192.0.2.1")).isTrue();
    assertThat(warnings()).singleElement().asString().contains("trusted-proxies += \"127.0.0.1\"");
    node.nowMillis += Duration.ofHours(2).toMillis();
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"10.0.0.5, 1", "192.0.2.1, 0"})
  void a_lockout_is_reported_if_the_address_may_be_a_proxys(String address, int reports)
      throws Exception {
    start(TRUSTED, "accounts.limits.logins-per-address { at-once = 1, then-every = 1 hour }");
    String request = "POST /v1/session " + LOCAL + "|X-Forwarded-For: " + address;
    String guess = "{\"name\":\"ann\",\"password\":\"wrong password\"}";
    assertThat(List.of(status(request, guess), status(request, guess))).containsExactly(401, 429);
    assertThat(warnings()).hasSize(reports).allMatch(text -> text.contains("wrong passwords"));
  }
}
