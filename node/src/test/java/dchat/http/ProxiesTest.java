package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.Role;
import dchat.process.Await;
import dchat.process.CapturedLog;
import dchat.raft.cluster.Warning;
import dchat.service.LockoutLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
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
  private static final String OLD_SCRIPT = "HTTP/1.0|Host: localhost:9000|Connection: close";
  private static final String ONE_GUESS =
      "accounts.limits.logins-per-address { at-once = 1, then-every = 1 hour }";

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
  void only_the_page_decides_to_move_to_the_numeric_address() throws Exception {
    start();
    assertThat(page("localhost:9000")).contains("<html data-loopback");
    assertThat(page("127.0.0.1:9000")).doesNotContain("<html data-loopback");
    start(NAME);
    assertThat(page("localhost:9000")).doesNotContain("<html data-loopback");
  }

  private String page(String host) throws IOException {
    try (var socket =
        new Socket(InetAddress.getLoopbackAddress(), node.server.address().getPort())) {
      String request = "GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      var response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(response).startsWith("HTTP/1.1 200");
      return response;
    }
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
    String request = "GET /v1/cluster " + HAPROXY + "|X-Forwarded-For: ";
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
        LOCAL + "|Origin: https://chat.example.org",
        LOCAL + "|X-Real-IP: 192.0.2.1"
      })
  void a_local_proxy_that_hides_its_clients_is_limited_and_reported(String proxy) throws Exception {
    for (String trust : List.of(TRUSTED, "")) {
      start(trust, NAME, ONE_COMMAND);
      assertThat(isLimited(proxy)).isTrue();
      assertThat(warnings()).singleElement().asString().contains("127.0.0.1", "option forwardfor");
      assertThat(isLimited(LOCAL)).as("with a forged host").isTrue();
      assertThat(isLimited(HAPROXY + "|X-Forwarded-For: 127.0.0.1")).as("forged").isTrue();
    }
  }

  /** With only {@code proxy_pass}, nginx sends what these local programs send. */
  @ParameterizedTest
  @CsvSource({
    "'', '', false",
    "localhost, '', false",
    "127.0.0.1:8080, '', false",
    "[::1]:8080, '', false",
    "chat.example.org, '', true",
    "10.0.0.5:8443, '', true",
    "chat.example.org, 10.0.0.7, true",
    "chat.example.org, 127.0.0.1, false"
  })
  void loopback_is_exempt_only_without_a_public_name_or_if_it_is_listed(
      String name, String listed, boolean limited) throws Exception {
    String exempt = listed.isEmpty() ? "" : "limits.exempt = [local, \"" + listed + "\"]";
    start("public-host = \"" + name + "\"", ONE_COMMAND, exempt);
    for (String sender : List.of(LOCAL, OLD_SCRIPT, "HTTP/1.1|Host: localhost")) {
      assertThat(isLimited(sender)).as(sender).isEqualTo(limited);
    }
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {HAPROXY, LOCAL + "|X-Real-IP: 192.0.2.1"})
  void a_proxys_visitors_have_limits_even_where_loopback_is_exempt(String proxy) throws Exception {
    start("allowed-hosts = [chat.example.org]", ONE_COMMAND);
    assertThat(isLimited(proxy)).isTrue();
    start(NAME, ONE_COMMAND, "limits.exempt = [\"127.0.0.1\"]");
    assertThat(isLimited(proxy)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        HAPROXY,
        OLD_SCRIPT,
        LOCAL + "|X-Forwarded-For: 192.0.2.1",
        LOCAL + "|X-Forwarded-For: 10.0.0.5",
        LOCAL + "|X-Forwarded-For: 127.0.0.1",
        LOCAL + "|X-Forwarded-Host: chat.example.org",
        LOCAL + "|Forwarded: for=10.0.0.5",
        LOCAL + "|Via: 1.1 proxy"
      })
  void metrics_need_a_token_through_any_proxy(String proxy) throws Exception {
    for (String trust : List.of(TRUSTED, "")) {
      start(trust, NAME);
      assertThat(status("GET /metrics " + proxy, "")).isEqualTo(401);
      assertThat(status("GET /%6detrics " + proxy, "")).isEqualTo(401);
      assertThat(status("GET /metrics " + LOCAL, "")).as("a local scraper").isEqualTo(200);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        LOCAL,
        OLD_SCRIPT,
        "HTTP/1.1|Host: localhost",
        HAPROXY + "|X-Forwarded-For: 127.0.0.1",
        HAPROXY + "|X-Forwarded-For: 192.0.2.1, 127.0.0.2",
        HAPROXY + "|X-Forwarded-For: ::1"
      })
  void a_trusted_proxys_address_has_limits_whomever_it_names(String sender) throws Exception {
    start(TRUSTED, NAME, ONE_COMMAND, "limits.exempt = [local, \"10.0.0.5\"]");
    assertThat(isLimited(sender)).isTrue();
    assertThat(warnings()).isEmpty();
  }

  @Test
  void a_listed_address_is_exempt_behind_a_proxy_too() throws Exception {
    start(TRUSTED, NAME, ONE_COMMAND, "limits.exempt = [\"127.0.0.0/8\", \"::1\", \"10.0.0.5\"]");
    assertThat(isLimited(LOCAL)).isFalse();
    assertThat(isLimited(HAPROXY + "|X-Forwarded-For: 127.1.0.1")).isFalse();
    assertThat(isLimited(HAPROXY + "|X-Forwarded-For: 10.0.0.5")).isFalse();
    assertThat(isLimited(HAPROXY + "|X-Forwarded-For: 10.0.0.5, 192.0.2.1")).isTrue();
  }

  @Test
  void an_owner_uploads_the_files_of_an_import_without_waiting() throws Exception {
    start(NAME, ONE_COMMAND);
    var chat = new PopulatedChat(node);
    assertThat(uploads(chat.person("olga"))).containsOnly(200);
    assertThat(uploads(chat.person("ann"))).contains(429);
  }

  private static List<Integer> uploads(Person person) {
    return IntStream.range(0, 8)
        .mapToObj(
            i -> person.put("/v1/files/" + person.name() + i + "?name=a.txt", "text").status())
        .toList();
  }

  @Test
  void the_admin_token_is_exempt_but_guessing_it_is_not() throws Exception {
    start(TRUSTED, NAME, "limits { requests-at-once = 1, requests-per-second = 1 }");
    String request =
        "GET /v1/cluster " + HAPROXY + "|X-Forwarded-For: 192.0.2.9|Authorization: Bearer ";
    String token = node.adminToken.orElseThrow().text();
    assertThat(IntStream.range(0, 20).map(i -> status(request + token, ""))).containsOnly(200);
    var guesses = new AtomicInteger();
    try (var log = new CapturedLog(LockoutLog.class.getName())) {
      Await.until(
          "the right token is refused too",
          Duration.ofSeconds(30),
          () ->
              status(request + "guess" + guesses.incrementAndGet(), "") == 429
                  && status(request + token, "") == 429);
      assertThat(log.lines()).anyMatch(line -> line.matches("192.0.2.9 .* admin tokens"));
    }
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
  }

  @Test
  void an_untrusted_proxy_is_reported_with_its_setting() throws Exception {
    start(NAME, ONE_COMMAND);
    assertThat(isLimited(HAPROXY + "|X-Forwarded-For: 192.0.2.1")).isTrue();
    assertThat(warnings()).singleElement().asString().contains("trusted-proxies += \"127.0.0.1\"");
    node.nowMillis += Duration.ofHours(2).toMillis();
    assertThat(warnings()).isEmpty();
  }

  /** Lets people with new accounts send one request each. A %d in the header is their number. */
  private void visit(int people, Role role, String header) {
    var chat = new PopulatedChat(node);
    chat.join("olga");
    for (int i = 0; i < people; i++) {
      String name = "person" + i;
      chat.join(name);
      chat.promote(name, role);
      String token = "|Authorization: Bearer token-" + name;
      String request = "GET /v1/accounts/me " + LOCAL + token + header.formatted(i);
      assertThat(status(request, "")).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "a tunnel; 5; MEMBER; |X-Forwarded-For: 127.0.0.2; 127.0.0.2",
        "a CDN; 5; MEMBER; |X-Forwarded-For: 192.0.2.%d, 198.51.100.7; 198.51.100.7",
        "a proxy without headers; 5; MEMBER; ''; 127.0.0.1",
        "a few scripts; 4; MEMBER; ''; ''",
        "bots on the proxy's machine; 6; BOT; ''; ''",
        "an office; 60; MEMBER; |X-Forwarded-For: 198.51.100.7; ''",
        "a VPN; 6; MEMBER; |X-Forwarded-For: 10.0.0.5; ''",
        "an office and two proxies; 6; MEMBER; |X-Forwarded-For: 198.51.100.7, 127.0.0.1; ''"
      })
  void the_health_warns_if_many_people_come_through_one_relay(
      String situation, int people, Role role, String header, String shared) throws Exception {
    start(TRUSTED);
    visit(people, role, header);
    assertThat(warnings())
        .as(situation)
        .hasSize(shared.isEmpty() ? 0 : 1)
        .allMatch(text -> text.contains("share one address") && !text.contains(shared));
  }

  @Test
  void many_people_on_a_machine_without_a_proxy_raise_no_warning() throws Exception {
    start();
    visit(6, Role.MEMBER, "");
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"10.0.0.5, 0, 1", "192.0.2.1, 0, 0", "192.0.2.2, 1, 0", "192.0.2.3, 2, 1"})
  void every_lockout_is_logged_and_the_health_warns_if_it_may_affect_others(
      String address, int people, int reports) throws Exception {
    start(TRUSTED, ONE_GUESS);
    visit(people, Role.MEMBER, "|X-Forwarded-For: " + address);
    String request = "POST /v1/session " + LOCAL + "|X-Forwarded-For: " + address;
    String guess = "{\"name\":\"ann\",\"password\":\"wrong password\"}";
    try (var log = new CapturedLog(LockoutLog.class.getName())) {
      assertThat(IntStream.range(0, 3).map(i -> status(request, guess)))
          .containsExactly(401, 429, 429);
      assertThat(log.lines()).anyMatch(line -> line.startsWith(address + " is locked out"));
    }
    assertThat(warnings()).hasSize(reports).allMatch(text -> text.contains("wrong passwords"));
  }
}
