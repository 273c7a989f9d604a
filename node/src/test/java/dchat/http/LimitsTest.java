package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dchat.http.HttpFixture.Reply;
import dchat.http.api.AdminToken;
import dchat.http.api.ClientAddress;
import dchat.http.api.HttpSettings;
import dchat.net.Subnet;
import dchat.process.Await;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limits per address, and the headers of every response. */
class LimitsTest extends HttpTest {
  private static final String COUNT_ALL = "limits.exempt = []";

  @Test
  void requests_per_address_are_limited() throws Exception {
    start(COUNT_ALL, "limits.requests-at-once = 3", "limits.requests-per-second = 1");
    for (int i = 0; i < 3; i++) {
      assertThat(node.get("/v1/cluster").status()).isEqualTo(200);
    }
    HttpRequest post =
        node.request("/chat").POST(HttpRequest.BodyPublishers.ofString("x".repeat(1000))).build();
    for (Reply reply :
        List.of(refused(i -> node.get("/v1/cluster")), refused(i -> node.send(post)))) {
      assertThat(reply.json().path("code").asText()).isEqualTo("too-many-requests");
      assertThat(reply.header("Retry-After")).hasValue("1");
      assertThat(reply.header("X-DChat-Node")).hasValue("node0");
    }
    assertThat(node.proposed).isEmpty();
    assertThat(node.get("/live").status()).as("probes aren't counted").isEqualTo(200);
  }

  @Test
  void a_search_of_the_manual_has_the_limits_and_its_pages_stay_readable() throws Exception {
    start(COUNT_ALL, "limits.requests-at-once = 3", "limits.requests-per-second = 1");
    Reply tooLong = node.get("/help/search?q=backup" + "&a=1".repeat(100));
    assertThat(tooLong.status()).isEqualTo(400);
    assertThat(tooLong.body()).contains("The search was refused", "up to 100 parameters");
    Reply tooOften = refused(i -> node.get("/help/search?q=backup"));
    assertThat(tooOften.header("Retry-After")).hasValue("1");
    assertThat(tooOften.body()).contains("Too many requests from this address", "role=\"search\"");
    assertThat(node.get("/help/").status()).isEqualTo(200);
  }

  /** The admin token lifts the limit on requests, so that check answers guesses, too. */
  @Test
  void wrong_admin_tokens_have_one_limit_wherever_they_are_checked() throws Exception {
    start(
        COUNT_ALL,
        "limits.requests-at-once = 1",
        "limits.requests-per-second = 1",
        "admin-token = correct-horse-battery");
    AtomicLong guesses = new AtomicLong();
    Await.until(
        "the guesses lock their sender out of the administration",
        Duration.ofSeconds(30),
        () -> {
          Reply reply = withToken("/v1/cluster", "correct-horse-battery");
          for (int i = 0; i < 12; i++) {
            withToken("/v1/cluster", "wrong" + guesses.incrementAndGet());
          }
          return reply.json().path("code").asText().equals("too-many-attempts");
        });
  }

  private Reply withToken(String path, String token) {
    return node.send(node.request(path).header("Authorization", "Bearer " + token).build());
  }

  /**
   * Returns the first refusal. On a busy machine, another request may be allowed before.
   *
   * @param request gets another number each time
   */
  private static Reply refused(IntFunction<Reply> request) {
    return IntStream.range(1, 100)
        .mapToObj(request)
        .filter(reply -> reply.status() == 429)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void requests_from_the_same_machine_are_not_counted() throws Exception {
    start("limits.requests-at-once = 1", "limits.requests-per-second = 1");
    for (int i = 0; i < 5; i++) {
      assertThat(node.get("/v1/cluster").status()).isEqualTo(200);
    }
  }

  @Test
  void behind_a_trusted_proxy_clients_are_counted_separately() throws Exception {
    start(
        COUNT_ALL,
        "limits.requests-at-once = 1",
        "limits.requests-per-second = 1",
        "trusted-proxies = [\"127.0.0.1\", \"10.0.0.0/8\"]");
    assertThat(from("192.0.2.1").status()).isEqualTo(200);
    assertThat(from("192.0.2.2, 10.1.2.3").status()).isEqualTo(200);
    // With a forged first address.
    refused(i -> from("198.51.100." + i + ", 192.0.2.1, 10.1.2.3"));
    refused(i -> from("192.0.2.2, 10.1.3." + i));
  }

  private Reply from(String forwardedFor) {
    return node.send(
        node.request("/v1/cluster").header("X-Forwarded-For", forwardedFor).GET().build());
  }

  @Test
  void forwarded_headers_of_untrusted_clients_are_ignored() throws Exception {
    start(COUNT_ALL, "limits.requests-at-once = 1", "limits.requests-per-second = 1");
    assertThat(from("192.0.2.1").status()).isEqualTo(200);
    refused(i -> from("192.0.2." + (i + 1)));
  }

  @Test
  void requests_through_an_untrusted_proxy_on_the_same_machine_are_counted() throws Exception {
    start("limits.requests-at-once = 1", "limits.requests-per-second = 1");
    assertThat(from("192.0.2.1").status()).isEqualTo(200);
    refused(i -> from("192.0.2." + (i + 1)));
    assertThat(node.get("/v1/cluster").status()).isEqualTo(200);
  }

  @Test
  void a_person_behind_an_untrusted_proxy_on_the_same_machine_has_limits() throws Exception {
    start("limits.commands-at-once = 1", "limits.commands-per-second = 1");
    String hello = "{\"type\":\"chat\",\"user\":\"ann\",\"text\":\"hi\",\"room\":\"general\"}";
    assertThat(node.post(hello, "X-Forwarded-For", "192.0.2.1").status()).isEqualTo(200);
    assertProblem(
        refused(i -> node.post(hello, "X-Forwarded-For", "192.0.2.1")), 429, "too-many-commands");
    assertThat(node.post(hello).status()).as("without a proxy").isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "/v1/accounts, Idempotency-Key, not one key, 400",
    "/chat, Origin, https://evil.example, 403",
    "/v1/cluster/leader, X-None, none, 401",
    "/nothing, X-None, none, 404"
  })
  void a_refused_request_gets_its_response_even_if_its_body_is_long(
      String path, String header, String value, int status) throws Exception {
    start();
    byte[] body = new byte[12 << 20];
    String head =
        "POST %s HTTP/1.1\r\nHost: localhost\r\n%s: %s\r\nContent-Length: %d\r\n\r\n"
            .formatted(path, header, value, body.length);
    // Like many clients, this one reads only after it has sent everything.
    try (var socket = new Socket("127.0.0.1", node.server.address().getPort())) {
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().write(body);
      var answer = new BufferedReader(new InputStreamReader(socket.getInputStream()));
      assertThat(answer.readLine()).startsWith("HTTP/1.1 " + status);
    }
  }

  @Test
  void every_response_has_security_headers() throws Exception {
    start();
    for (Reply reply :
        List.of(
            node.get("/messages"),
            node.get("/nothing/here"),
            node.send(
                node.request("/chat").POST(HttpRequest.BodyPublishers.ofString("{}")).build()))) {
      assertThat(reply.header("Cache-Control")).hasValue("no-store");
      assertThat(reply.header("X-Content-Type-Options")).hasValue("nosniff");
      assertThat(reply.header("Content-Security-Policy"))
          .hasValue("default-src 'none'; frame-ancestors 'none'");
      assertThat(reply.header("Strict-Transport-Security")).as("not over http").isEmpty();
    }
  }

  @Test
  void a_limit_recovers_over_time_and_an_ipv6_network_counts_as_one_address() throws Exception {
    AtomicLong now = new AtomicLong();
    HttpSettings settings =
        HttpFixture.settings("limits { requests-at-once = 2, requests-per-second = 10 }");
    var limits = new RequestLimits(settings.limits(), new ClientAddress(settings), now::get);
    assertThat(limits.refusal(request("2001:db8::1"))).isEmpty();
    assertThat(limits.refusal(request("2001:db8::2"))).isEmpty();
    assertThat(limits.refusal(request("2001:db8::3"))).isPresent();
    assertThat(limits.refusal(request("2001:db8:0:1::1"))).isEmpty();
    now.addAndGet(Duration.ofMillis(99).toNanos());
    assertThat(limits.refusal(request("2001:db8::3"))).isPresent();
    now.addAndGet(Duration.ofMillis(1).toNanos());
    assertThat(limits.refusal(request("2001:db8::3"))).isEmpty();
    assertThat(limits.refusal(request("2001:db8::3"))).isPresent();
  }

  @Test
  void addresses_beyond_the_capacity_of_the_table_are_not_refused() throws Exception {
    AtomicLong now = new AtomicLong();
    HttpSettings settings =
        HttpFixture.settings("limits { requests-at-once = 1, requests-per-second = 1 }");
    var limits = new RequestLimits(settings.limits(), new ClientAddress(settings), now::get);
    for (int i = 0; i < 50_000; i++) {
      assertThat(limits.tryTake(address(i))).isEmpty();
    }
    assertThat(limits.tryTake(address(50_000))).isEmpty();
    assertThat(limits.tryTake(address(50_000))).as("the table is full").isEmpty();
    assertThat(limits.tryTake(address(0))).as("still in the table").isPresent();
    now.addAndGet(Duration.ofSeconds(2).toNanos());
    assertThat(limits.tryTake(address(50_000))).isEmpty();
    assertThat(limits.tryTake(address(50_000))).as("there is room again").isPresent();
  }

  private static InetAddress address(int i) throws Exception {
    return InetAddress.getByAddress(new byte[] {10, (byte) (i >> 16), (byte) (i >> 8), (byte) i});
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.0/8, 10.255.1.2, true",
    "10.0.0.0/8, 11.0.0.1, false",
    "192.168.4.0/22, 192.168.7.255, true",
    "192.168.4.0/22, 192.168.8.0, false",
    "0.0.0.0/0, 203.0.113.9, true",
    "127.0.0.1, 127.0.0.1, true",
    "127.0.0.1, 127.0.0.2, false",
    "::1, 127.0.0.1, false",
    "2001:db8::/33, 2001:db8:7fff::1, true",
    "2001:db8::/33, 2001:db8:8000::1, false"
  })
  void a_subnet_contains_its_addresses(String network, String address, boolean inside)
      throws Exception {
    assertThat(Subnet.parse(network).contains(InetAddress.getByName(address))).isEqualTo(inside);
  }

  @ParameterizedTest
  @CsvSource({
    "trusted-proxies = [proxy.example], dchat.http.trusted-proxies: 'proxy.example'",
    "trusted-proxies = [\"10.0.0.0/33\"], dchat.http.trusted-proxies: '10.0.0.0/33'",
    "limits.exempt = [\"\"], dchat.http.limits.exempt: ''",
    "limits.requests-at-once = 0, dchat.http.limits.requests-at-once must be",
    "admin-token = short, dchat.http.admin-token must be one line of 16",
    "admin-token-file = /nowhere/token, dchat.http.admin-token-file: can't read /nowhere/token"
  })
  void an_invalid_setting_is_refused_and_named(String override, String start) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HttpFixture.settings(override))
        .withMessageStartingWith(start);
  }

  @Test
  void the_admin_token_can_be_in_a_file_and_is_never_printed() throws Exception {
    Path file = Files.writeString(folder.resolve("token"), "from-a-file-1234567\n");
    String inFile = "admin-token-file = \"" + file + "\"";
    HttpSettings settings = HttpFixture.settings(inFile);
    AdminToken token = settings.adminToken().orElseThrow();
    assertThat(token.text()).isEqualTo("from-a-file-1234567");
    assertThat(settings.toString()).doesNotContain("from-a-file");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HttpFixture.settings(inFile, "admin-token = correct-horse-battery"))
        .withMessageContaining("contradict");
  }

  private static org.apache.pekko.http.javadsl.model.HttpRequest request(String address)
      throws Exception {
    return org.apache.pekko.http.javadsl.model.HttpRequest.create("/health")
        .addHeader(RawHeader.create("X-Forwarded-For", "192.0.2.1"))
        .addAttribute(
            AttributeKeys.remoteAddress,
            RemoteAddress.create(new InetSocketAddress(InetAddress.getByName(address), 1)));
  }
}
