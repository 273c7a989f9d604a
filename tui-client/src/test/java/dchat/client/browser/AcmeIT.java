package dchat.client.browser;

import static dchat.client.browser.Servers.NAME;
import static dchat.client.browser.Servers.SIZE;
import static dchat.client.browser.Servers.TIMEOUT;
import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.Trust;
import dchat.client.fake.WebBrowser;
import dchat.testing.Hosts;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Nodes get and renew their certificates at Pebble, the test CA of Let's Encrypt. They run with
 * only the classes and Java modules that the package has, or from {@code -Ddchat.package=DIR}.
 */
@Timeout(900)
@Isolated("Chromium aborts its requests when a network interface comes or goes")
@Tag("extended")
@Tag("network")
class AcmeIT {
  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final String JAVA = Path.of(System.getProperty("java.home"), "bin/java") + "";
  private static final String ACME =
      "--acme-url https://ca.test:14000/dir --acme-ca pebble.pem --accept-terms";

  /** Renewal is due after 24 seconds. */
  private static final String PEBBLE =
      """
      {"pebble": {"listenAddress": "0.0.0.0:14000", "managementListenAddress": "0.0.0.0:15000",
        "certificate": "%s/pebble.pem", "privateKey": "%1$s/pebble-key.pem",
        "httpPort": 80, "tlsPort": 443, "certificateValidityPeriod": 36}}
      """;

  private static final String SETTINGS =
      """
      dchat.http.acme.retry-after = 2 s
      dchat.raft.election-timeout { min = 2 s, max = 3 s }
      """;

  private Servers servers;
  private List<String> dchat;
  private SSLContext trustsPebble;

  @Test
  void certificates_are_renewed_while_a_node_is_down_and_after_the_ca_was(@TempDir Path folder)
      throws Exception {
    assumeTrue(WebBrowser.program("pebble").isPresent(), "needs pebble");
    Hosts.assumeSupported(getClass());
    try (Servers started = new Servers(folder)) {
      servers = started;
      dchat = packaged();
      startPebble();
      servers.setUp(0, dchat, "");
      try (ClusterClient root = servers.administrator(List.of(url(0, 9000)))) {
        moveTheFirstServerOver(root);
        addTheOthers(root);
        portEightyRedirects();
        renewWithOneNodeDown();
        renewAfterTheCaWasAway(root);
      }
      theKeyIsOnlyInItsOwnFolder();
    }
  }

  private void moveTheFirstServerOver(ClusterClient root) throws Exception {
    start(0);
    servers.awaitReady(root, url(0, 9000));
    servers.program(0).kill();
    assertThat(servers.setUp(0, dchat, "--name " + NAME + " " + ACME))
        .contains("https://chat.test.", "n1.chat.test.  300  A  " + servers.hosts.address(0));
    Path dns = servers.folder.resolve("hosts");
    String records = Files.readString(dns);
    Files.writeString(dns, records.replace(Servers.name(0), "other.test"));
    start(0);
    servers.awaitReady(root, url(0, 443));
    assertThat(root.isReady(url(0, 9000))).as("the former port").isTrue();

    eventually(
        TIMEOUT,
        () ->
            assertThat(servers.program(0).log())
                .content()
                .containsSubsequence(
                    "n1.chat.test has no DNS record. The node waits",
                    "got a certificate for [chat.test]"));
    Files.writeString(dns, records);
  }

  /** The CA asks the first machine for the common name, whichever node has placed the order. */
  private void addTheOthers(ClusterClient root) throws Exception {
    for (int i = 1; i < SIZE; i++) {
      servers.setUp(i, dchat, servers.joinOptions());
      start(i);
    }
    for (int i = 0; i < SIZE; i++) {
      awaitOther(i, BigInteger.ZERO);
      servers.awaitReady(root, url(i, 443));
    }
    eventually(TIMEOUT, () -> assertThat(warnings(root)).isEmpty());
    // Health shows the reports of its last round.
    eventually(
        TIMEOUT,
        () ->
            assertThat(health(root).findValuesAsText("certificateExpires"))
                .as("the expiry of the public certificates")
                .isNotEmpty()
                .map(Instant::parse)
                .allMatch(Instant.now().plus(Duration.ofDays(1))::isAfter));
  }

  private void portEightyRedirects() throws IOException, InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      URI plain = URI.create("http://" + servers.hosts.address(1) + "/v1/rooms?a=%20b");
      HttpResponse<?> answer =
          http.send(HttpRequest.newBuilder(plain).build(), BodyHandlers.discarding());
      assertThat(answer.headers().firstValue("Location"))
          .contains("https://chat.test/v1/rooms?a=%20b");
    }
  }

  private void renewWithOneNodeDown() throws InterruptedException {
    servers.program(2).kill();
    List<BigInteger> before = Stream.of(0, 1).map(i -> awaitOther(i, BigInteger.ZERO)).toList();
    Stream.of(0, 1).forEach(i -> awaitOther(i, before.get(i)));
  }

  private void renewAfterTheCaWasAway(ClusterClient root) throws IOException {
    servers.hosts.filter(SIZE, "-p tcp --dport 14000 -j REJECT --reject-with tcp-reset");
    String dead = "chat.test leads to " + servers.hosts.address(2) + ", which doesn't answer";
    eventually(
        TIMEOUT,
        () ->
            assertThat(warnings(root))
                .anyMatch(
                    text ->
                        text.startsWith("n1 can't get a new certificate: the next attempt is on")
                            && text.contains("The CA at ca.test:14000 can't be reached")
                            && text.contains(dead)));
    // It may have expired by now, so only its issuer can be checked.
    assertThat(presentedWhetherValidOrNot()).contains("Pebble");
    String kept = Files.readString(stored());

    servers.hosts.heal();
    eventually(TIMEOUT, () -> assertThat(stored()).content().isNotEqualTo(kept));
    awaitOther(0, BigInteger.ZERO);
    eventually(TIMEOUT, () -> assertThat(warnings(root)).noneMatch(t -> t.startsWith("n1 can't")));
  }

  private String presentedWhetherValidOrNot() throws IOException {
    String command = "openssl s_client -servername chat.test -connect %s:443 < /dev/null 2>&1";
    Process client =
        new ProcessBuilder("sh", "-c", command.formatted(servers.hosts.address(0))).start();
    return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private void theKeyIsOnlyInItsOwnFolder() throws IOException {
    assertThat(Files.getPosixFilePermissions(stored())).hasSize(2);
    try (Stream<Path> files = Files.walk(servers.folder.resolve("data0/n1"))) {
      assertThat(files.filter(Files::isRegularFile))
          .isNotEmpty()
          .allSatisfy(
              file ->
                  assertThat(file)
                      .content(StandardCharsets.ISO_8859_1)
                      .doesNotContain("PRIVATE KEY"));
    }
  }

  private Path stored() {
    return servers.folder.resolve("data0/n1-acme/certificate.pem");
  }

  private static List<String> warnings(ClusterClient root) {
    return health(root).findValuesAsText("text");
  }

  private static JsonNode health(ClusterClient root) {
    return found(
            TIMEOUT,
            () ->
                root.request("GET", "/v1/cluster/health", Optional.empty(), TIMEOUT, p -> {})
                    .answer())
        .body();
  }

  /** Waits until a node presents another valid certificate for both its names. */
  private BigInteger awaitOther(int i, BigInteger serial) {
    return found(
        TIMEOUT,
        () ->
            presented(i, NAME)
                .filter(common -> !common.equals(serial))
                .filter(common -> presented(i, Servers.name(i)).isPresent()));
  }

  private Optional<BigInteger> presented(int i, String name) {
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(servers.hosts.address(i), 443), 2_000);
      plain.setSoTimeout(10_000);
      var socket = (SSLSocket) trustsPebble.getSocketFactory().createSocket(plain, name, 443, true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      var own = (X509Certificate) socket.getSession().getPeerCertificates()[0];
      // A resumed session would show the certificate of its first connection.
      socket.getSession().invalidate();
      return Optional.of(own.getSerialNumber());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private URI url(int i, int port) {
    return URI.create("https://" + servers.hosts.address(i) + ":" + port);
  }

  private void start(int i) throws IOException {
    Path config = servers.etc(i).resolve("dchat.conf");
    Files.writeString(config, Files.readString(config) + SETTINGS);
    String command = System.getProperty("dchat.package") == null ? "" : "node ";
    servers.start(i, dchat, command + "--config " + config);
  }

  private void startPebble() throws Exception {
    String address = servers.hosts.address(SIZE);
    servers.certificate("pebble", "DNS:ca.test,IP:" + address);
    Path config =
        Files.writeString(servers.folder.resolve("pebble.json"), PEBBLE.formatted(servers.folder));
    servers.start(
        SIZE,
        List.of("env", "PEBBLE_VA_NOSLEEP=1", "PEBBLE_AUTHZREUSE=0", "no_proxy=*", "pebble"),
        "-config " + config);
    SSLContext trust = Trust.in(servers.folder.resolve("pebble.pem"));
    Path root = servers.folder.resolve("root.pem");
    var request = HttpRequest.newBuilder(URI.create("https://" + address + ":15000/roots/0"));
    try (HttpClient http = HttpClient.newBuilder().sslContext(trust).build()) {
      found(
          TIMEOUT,
          () ->
              http.sendAsync(request.build(), BodyHandlers.ofFile(root))
                  .handle((answer, failure) -> Optional.ofNullable(answer))
                  .join());
    }
    trustsPebble = Trust.in(root);
  }

  /** Strips the libraries as the release build does. */
  private List<String> packaged() throws IOException, InterruptedException {
    if (System.getProperty("dchat.package") != null) {
      return List.of(System.getProperty("dchat.package") + "/bin/dchat");
    }
    Path jar = servers.folder.resolve("dchat-node.jar");
    Files.copy(PROJECT.resolve("node/target/dchat-node.jar"), jar);
    List<String> slim = new ArrayList<>(List.of(JAVA, PROJECT + "/conf/package/Slim.java", "lib"));
    try (Stream<Path> libraries = Files.list(PROJECT.resolve("node/target/lib"))) {
      libraries.map(Path::toString).forEach(slim::add);
    }
    servers.run(slim);
    List<String> modules =
        Files.readAllLines(PROJECT.resolve("conf/package/jlink.options")).stream()
            .filter(line -> line.startsWith("--add-modules "))
            .map(line -> line.split(" ")[1])
            .toList();
    return List.of(
        JAVA,
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "--enable-native-access=ALL-UNNAMED",
        "--limit-modules=" + String.join(",", modules),
        "-jar",
        jar.toString());
  }
}
