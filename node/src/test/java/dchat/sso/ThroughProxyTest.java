package dchat.sso;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.http.api.HttpSettings;
import dchat.http.api.TargetClient;
import dchat.net.ProxyRules;
import dchat.service.OutboundProxy;
import dchat.storage.RootCause;
import dchat.tls.Authority;
import dchat.tls.Credentials;
import dchat.tls.TlsFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Calls through a proxy on loopback. They run in another JVM, which has its own environment and
 * hosts file, and in which no HTTP client has read Java's properties yet.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("gate")
class ThroughProxyTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Duration LONG = Duration.ofSeconds(60);

  private final List<String> tunnels = new CopyOnWriteArrayList<>();
  private final List<String> serverHeaders = new CopyOnWriteArrayList<>();
  private HttpsServer server;
  private ServerSocket proxy;
  private String output;
  private Map<String, String> results;

  @BeforeAll
  @Timeout(300)
  void call(@TempDir Path folder) throws Exception {
    var names =
        Authority.Options.defaults()
            .hosts("login.test", "ca.test", "named.test", "public.any.test", "inside.test");
    TlsFiles files = new Authority("company").issue(folder, "server", names);
    startServer(files);
    proxy = new ServerSocket(0, 50, LOOPBACK);
    Thread.startVirtualThread(this::accept);
    // 3fff::/20 is reserved for documentation and never routed, but passes as public.
    Path hosts =
        Files.writeString(
            folder.resolve("hosts"),
            "127.0.0.1 localhost proxy.test inside.test private.any.test\n"
                + "3fff::1 public.any.test\n");
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Dlogback.configurationFile=logback.xml",
            "-Djdk.net.hosts.file=" + hosts,
            "-cp",
            System.getProperty("java.class.path"),
            Calls.class.getName(),
            files.ca().orElseThrow().toString(),
            Integer.toString(server.getAddress().getPort()),
            Integer.toString(proxy.getLocalPort()));
    builder.environment().keySet().removeAll(List.of("https_proxy", "no_proxy"));
    builder.environment().put("HTTPS_PROXY", "http://ann:hush@proxy.test:" + proxy.getLocalPort());
    builder.environment().put("NO_PROXY", "localhost, inside.test");
    builder.environment().put("OTHER_PROXY", "socks5://ann:hush@proxy.test:1080");
    Process calls = builder.redirectErrorStream(true).start();
    output = new String(calls.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(calls.waitFor()).as(output).isZero();
    results =
        output
            .lines()
            .map(line -> line.split(" => ", 2))
            .filter(parts -> parts.length == 2)
            .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
  }

  @AfterAll
  void stop() throws IOException {
    proxy.close();
    server.stop(0);
  }

  @Test
  void the_provider_the_ca_and_named_targets_are_reached_by_name() {
    assertThat(results)
        .containsEntry("provider", "200")
        .containsEntry("ca", "Optional[https://ca.test/terms]")
        .containsEntry("named.test", "200");
    assertThat(tunnels).contains("login.test:443", "ca.test:443", "named.test:443");
  }

  @Test
  void the_password_is_sent_only_to_the_proxy_and_never_shown() {
    assertThat(serverHeaders).contains("Authorization").doesNotContain("Proxy-authorization");
    assertThat(output).doesNotContain("hush", "YW5uOmh1c2g");
  }

  @Test
  void an_exception_is_reached_directly() {
    assertThat(results).containsEntry("exception", "200");
    assertThat(tunnels).noneMatch(target -> target.startsWith("inside.test"));
  }

  @Test
  void a_wildcard_leads_only_to_the_public_address_that_was_checked() {
    assertThat(results).containsEntry("public.any.test", "200");
    assertThat(results.get("private.any.test")).contains("is in a private network");
    assertThat(results.get("unknown.any.test")).contains("isn't in this node's DNS");
    assertThat(tunnels)
        .contains("[3fff:0:0:0:0:0:0:1]:443")
        .noneMatch(target -> target.contains("any.test"));
  }

  @Test
  void a_refusal_names_the_proxy_and_its_status() {
    assertThat(results.get("denied provider")).contains("through the proxy proxy.test:", "403");
    assertThat(results.get("no password")).contains("through the proxy proxy.test:", "407");
    assertThat(results.get("denied.test")).contains("proxy", "403");
  }

  @Test
  void the_answer_of_the_proxy_has_a_limit() {
    assertThat(results.get("endless.test")).contains("limit of 131072 reached");
  }

  @Test
  void an_oversized_tls_record_ends_the_call() {
    assertThat(results.get("oversized.test")).contains("TLS record");
  }

  @Test
  void a_target_needs_a_certificate_for_its_name() {
    assertThat(results.get("other.test")).contains("No subject alternative DNS name");
  }

  @Test
  void a_variable_for_other_programs_is_ignored() {
    assertThat(results).containsEntry("socks", "Optional.empty");
    assertThat(output).contains("HTTPS_PROXY is ignored");
  }

  private void startServer(TlsFiles files) throws Exception {
    server = HttpsServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(Authority.serverContext(files)));
    byte[] body =
        "{\"meta\":{\"termsOfService\":\"https://ca.test/terms\"}}"
            .getBytes(StandardCharsets.UTF_8);
    server.createContext(
        "/",
        exchange -> {
          serverHeaders.addAll(exchange.getRequestHeaders().keySet());
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  private void accept() {
    untilClosed(
        () -> {
          while (true) {
            Socket client = proxy.accept();
            Thread.startVirtualThread(() -> untilClosed(() -> tunnel(client)));
          }
        });
  }

  /** Every tunnel leads to the test's server, whichever host the client has asked for. */
  private long tunnel(Socket client) throws IOException {
    try (client;
        var target = new Socket(LOOPBACK, server.getAddress().getPort())) {
      var lines =
          new BufferedReader(
              new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
      List<String> head = lines.lines().takeWhile(line -> !line.isEmpty()).toList();
      String wanted = head.getFirst().split(" ")[1];
      tunnels.add(wanted);
      if (wanted.startsWith("endless")) {
        String unfinished = "HTTP/1.1 200 OK\r\n" + ("X: " + "a".repeat(8_000) + "\r\n").repeat(40);
        client.getOutputStream().write(unfinished.getBytes(StandardCharsets.US_ASCII));
        return client.getInputStream().read();
      }
      String status = wanted.startsWith("denied") ? "403 Forbidden" : "200 OK";
      if (!head.contains("Proxy-Authorization: Basic YW5uOmh1c2g=")) {
        status = "407 Proxy Authentication Required\r\nProxy-Authenticate: Basic realm=\"p\"";
      }
      client
          .getOutputStream()
          .write(
              ("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n")
                  .getBytes(StandardCharsets.US_ASCII));
      if (wanted.startsWith("oversized")) {
        client.getInputStream().skipNBytes(1);
        client.getOutputStream().write(Arrays.copyOf(new byte[] {22, 3, 3, 0x70, 0}, 30_000));
        return client.getInputStream().transferTo(OutputStream.nullOutputStream());
      }
      Thread.startVirtualThread(
          () -> untilClosed(() -> target.getInputStream().transferTo(client.getOutputStream())));
      return client.getInputStream().transferTo(target.getOutputStream());
    }
  }

  private static void untilClosed(Callable<?> work) {
    try {
      work.call();
    } catch (Exception closed) {
      // The tests judge what the client got.
    }
  }

  /** Makes the calls, and prints a line for each. */
  static final class Calls {
    private Calls() {}

    public static void main(String[] args) {
      ProxyRules.allowCredentials();
      Path ca = Path.of(args[0]);
      SSLContext.setDefault(Credentials.clientContext(ca, InstantSource.system()));
      HttpSettings settings =
          HttpSettings.from(
              http(
                  "hooks.allowed-targets = [\"https://named.test\", \"https://denied.test\","
                      + " \"https://oversized.test\", \"https://other.test\","
                      + " \"https://endless.test\", \"https://*.any.test\"]"));
      OutboundProxy proxy = settings.outboundProxy();
      proxy.log();
      print("provider", () -> ask(proxy, "https://login.test"));
      print("exception", () -> ask(proxy, "https://inside.test:" + args[1]));
      print("denied provider", () -> ask(proxy, "https://denied.test"));
      OutboundProxy anonymous =
          OutboundProxy.from(http("outbound-proxy.url = \"proxy.test:%s\"".formatted(args[2])));
      print("no password", () -> ask(anonymous, "https://login.test"));
      OutboundProxy socks = OutboundProxy.from(http("outbound-proxy.url = ${OTHER_PROXY}"));
      socks.log();
      print("socks", () -> socks.serverFor(URI.create("https://login.test")));
      try (var acme =
          new dchat.acme.AcmeClient(
              URI.create("https://ca.test/dir"), Optional.of(ca), proxy, Duration.ofMinutes(5))) {
        print("ca", acme::terms);
      }
      var system = ActorSystem.create(Behaviors.empty(), "calls");
      var client = new TargetClient(system, settings.hookTargets(), proxy, Runnable::run);
      for (String host :
          List.of(
              "named",
              "denied",
              "endless",
              "public.any",
              "private.any",
              "unknown.any",
              "other",
              "oversized")) {
        print(host + ".test", () -> post(client, URI.create("https://" + host + ".test")));
      }
      Runtime.getRuntime().halt(0);
    }

    private static Config http(String overrides) {
      return ConfigFactory.parseString(overrides)
          .resolve()
          .withFallback(ConfigFactory.load().getConfig("dchat.http"));
    }

    private static int ask(OutboundProxy proxy, String url) {
      var request = new HTTPRequest(HTTPRequest.Method.GET, URI.create(url));
      request.setAuthorization("Bearer token");
      return new ProviderHttp(Optional.empty(), proxy).send(request, LONG).getStatusCode();
    }

    private static int post(TargetClient client, URI url) {
      return client
          .send(
              url,
              HttpRequest.POST("/"),
              LONG,
              response -> CompletableFuture.completedFuture(response.status().intValue()))
          .toCompletableFuture()
          .join();
    }

    private static void print(String name, Callable<?> call) {
      try {
        System.out.println(name + " => " + call.call());
      } catch (Exception e) {
        System.out.println(name + " => " + RootCause.describe(e));
      }
    }
  }
}
