package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dchat.chat.command.ChatCommand;
import dchat.http.api.Sites;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which Host headers a node accepts, and which Origins may write. */
@Tag("gate")
class SitesTest extends HttpTest {
  private static final String LINE =
      "{\"type\":\"chat\",\"user\":\"ann\",\"text\":\"hi\",\"room\":\"general\"}";

  @BeforeEach
  void open() throws Exception {
    start("public-host = \"chat.example.org:8443\"", "allowed-hosts = [\"Dchat\", \".svc\"]");
  }

  /** Uses a plain socket because Java's HTTP client doesn't allow a Host header. */
  private String ask(String method, String path, String body, String... headers)
      throws IOException {
    try (var socket = new Socket("127.0.0.1", node.server.address().getPort())) {
      String head =
          "%s %s HTTP/1.1\r\n%s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n"
              .formatted(method, path, String.join("\r\n", headers), body.length());
      socket.getOutputStream().write((head + body).getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1:9000",
        "203.0.113.7",
        "[::1]:9000",
        "localhost:3000",
        "LOCALHOST",
        "chat.example.org",
        "dchat:9000",
        "dchat.prod.svc"
      })
  void allowed_hosts_are_accepted(String host) throws IOException {
    assertThat(ask("GET", "/messages", "", "Host: " + host)).startsWith("HTTP/1.1 200 ");
  }

  @Test
  void a_name_that_begins_like_a_known_address_is_refused_each_time() throws IOException {
    assertThat(ask("GET", "/messages", "", "Host: 203.0.113.7")).startsWith("HTTP/1.1 200 ");
    for (int i = 0; i < 2; i++) {
      assertThat(ask("GET", "/messages", "", "Host: 203.0.113.7.example.org"))
          .contains("\"code\":\"foreign-host\"");
    }
  }

  @Test
  void programs_may_use_any_name_for_a_webhook() throws IOException {
    assertThat(ask("POST", "/v1/hooks/alerts/secret", "hi", "Host: alerts.internal"))
        .contains("\"code\":\"unknown-hook\"");
    assertThat(ask("POST", "/v1/hooks/alerts", "", "Host: alerts.internal"))
        .contains("\"code\":\"foreign-host\"");
  }

  /** Pekko answers them before they reach a route. */
  @ParameterizedTest
  @CsvSource({
    "GET, /v1/rooms/%zz/messages, 400",
    "GET, /v1/search?q=LONG, 414",
    "FETCH, /v1/rooms, 501"
  })
  void requests_that_cannot_be_parsed_are_problems_too(String method, String path, int status)
      throws IOException {
    assertThat(ask(method, path.replace("LONG", "x".repeat(5_000)), "", "Host: localhost"))
        .startsWith("HTTP/1.1 " + status)
        .contains("application/problem+json", "\"code\":\"bad-request\"", "\"status\":" + status);
  }

  @Test
  void a_query_with_too_many_parameters_is_refused() throws IOException {
    assertThat(ask("GET", "/messages?" + "a=b&".repeat(100), "", "Host: localhost"))
        .startsWith("HTTP/1.1 400 ")
        .contains("up to 100 parameters");
  }

  @Test
  void the_host_name_of_the_machine_is_accepted() throws IOException {
    String machine = InetAddress.getLocalHost().getHostName();
    assertThat(ask("GET", "/messages", "", "Host: " + machine + ":9000"))
        .startsWith("HTTP/1.1 200 ");
  }

  @Test
  void a_node_is_ready_only_when_it_knows_the_name_of_the_machine() throws IOException {
    List<Runnable> lookUps = new ArrayList<>();
    var sites =
        new Sites(HttpFixture.settings(), () -> HttpFixture.leading(1, 0), List::of, lookUps::add);
    var ready = sites.ready().toCompletableFuture();
    assertThat(ready).isNotDone();
    lookUps.forEach(Runnable::run);
    assertThat(ready).isCompleted();
    String machine = InetAddress.getLocalHost().getHostName();
    assertThat(
            sites.refusal(
                HttpRequest.GET("/messages").addHeader(RawHeader.create("Host", machine))))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"evil.example", "evil.example:9000", "svc", "127.0.0.1.evil.example"})
  void a_foreign_name_that_resolves_to_the_node_is_refused(String host) throws IOException {
    node.apply(new ChatCommand.Chat("m1", "ann", "secret words", "general"));
    for (String path : new String[] {"/messages", "/v1/events", "/v1/cluster/backup"}) {
      assertThat(ask("GET", path, "", "Host: " + host))
          .startsWith("HTTP/1.1 403 ")
          .contains("foreign-host", "dchat.http.allowed-hosts")
          .doesNotContain("secret words");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/live", "/ready", "/started", "/health"})
  void probes_are_accepted_with_any_host(String path) throws IOException {
    assertThat(ask("GET", path, "", "Host: balancer.internal")).startsWith("HTTP/1.1 200 ");
  }

  @Test
  void a_scraper_may_use_any_name_with_the_nodes_port() throws IOException {
    assertThat(ask("GET", "/metrics", "", "Host: node.internal:9000")).startsWith("HTTP/1.1 200 ");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:9000, http://localhost:9000",
    "chat.example.org, https://chat.example.org",
    "10.0.0.7:9000, https://chat.example.org:8443",
    "localhost:9000, http://127.0.0.1:9001",
    "localhost:9000, https://dchat"
  })
  void pages_from_allowed_origins_can_post(String host, String origin) throws IOException {
    assertThat(ask("POST", "/chat", LINE, "Host: " + host, "Origin: " + origin))
        .startsWith("HTTP/1.1 200 ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://evil.example",
        "http://localhost:3000",
        "http://127.0.0.1",
        "null",
        "https://chat.example.org.evil.example"
      })
  void pages_from_other_sites_cannot_write(String origin) throws IOException {
    String[] headers = {"Host: localhost:9000", "Origin: " + origin, "Content-Type: text/plain"};
    assertThat(ask("POST", "/chat", LINE, headers))
        .startsWith("HTTP/1.1 403 ")
        .contains("foreign-origin", "dchat.http.allowed-origins");
    assertThat(ask("POST", "/v1/accounts", "{}", headers)).startsWith("HTTP/1.1 403 ");
    assertThat(ask("DELETE", "/v1/rooms/ops", "", headers)).startsWith("HTTP/1.1 403 ");
    assertThat(node.proposed).isEmpty();
  }

  @Test
  void allowed_hosts_can_be_one_string_and_have_to_be_names() {
    assertThat(HttpFixture.settings("allowed-hosts = \"a.example, B.example\"").allowedHosts())
        .containsExactly("a.example", "b.example");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HttpFixture.settings("allowed-hosts = [\"https://a.example\"]"))
        .withMessageContaining("dchat.http.allowed-hosts");
  }
}
