package dchat.tls;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dchat.process.CapturedLog;
import dchat.tls.Authority.Options;
import dchat.tls.Credentials.Use;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(CapturedLog.TLS)
@Tag("gate")
class CredentialsTest {
  private static final String HOST = "127.0.0.1";

  @TempDir Path folder;
  private Authority authority;
  private Instant now = Instant.now();
  private final InstantSource clock = () -> now;
  private final CapturedLog log = new CapturedLog(CapturedLog.TLS);

  @BeforeEach
  void createAuthority() throws Exception {
    authority = new Authority("the CA");
  }

  @AfterEach
  void close() {
    log.close();
  }

  @Test
  void two_nodes_of_the_same_authority_can_connect() throws Exception {
    Credentials one = peer(authority.issue(folder, "one"));
    Credentials two = peer(authority.issue(folder, "two"));
    assertThat(handshake(one.clientEngine(HOST, 1), two.serverEngine())).isEqualTo("CN=two");
    assertThat(log.lines()).isEmpty();
  }

  @Test
  void key_updates_are_refused_only_if_their_answers_pile_up() throws Exception {
    Credentials keys = peer(authority.issue(folder, "one"));
    for (boolean clientAsks : new boolean[] {true, false}) {
      Side client = new Side(keys.clientEngine(HOST, 1));
      Side server = new Side(keys.serverEngine());
      handshake(client.engine, server.engine);
      Side asking = clientAsks ? client : server;
      Side answering = clientAsks ? server : client;
      for (int i = 0; i < 200; i++) {
        asking.engine.beginHandshake();
        asking.turn(answering);
        answering.turn(asking);
      }
      for (int i = 0; i < 200; i++) {
        asking.engine.beginHandshake();
        asking.send(answering);
      }
      assertThatExceptionOfType(SSLException.class)
          .isThrownBy(answering::receive)
          .withMessageContaining("without reading");
      assertThat(answering.engine.isInboundDone()).isTrue();
    }
  }

  @Test
  void a_node_of_another_authority_is_refused_as_server_and_as_client() throws Exception {
    Credentials own = peer(authority.issue(folder, "own"));
    Credentials foreign =
        peer(new Authority("another CA").issue(folder.resolve("foreign"), "foreign"));
    assertRefuses(own.clientEngine(HOST, 7), foreign.serverEngine());
    assertThat(log.lines())
        .containsOnlyOnce(
            "refused 127.0.0.1:7: its certificate CN=foreign (for 127.0.0.1, localhost) isn't"
                + " signed by a CA in "
                + folder.resolve("ca.pem"));
    // The server refuses the client's certificate even if the client accepts the server's.
    SSLEngine careless =
        peer(new TlsFiles(
                folder.resolve("foreign/foreign.pem"),
                folder.resolve("foreign/foreign-key.pem"),
                Optional.of(both(folder.resolve("ca.pem"), folder.resolve("foreign/ca.pem")))))
            .clientEngine(HOST, 8);
    assertRefuses(careless, own.serverEngine());
    assertThat(log.lines())
        .contains(
            "refused an incoming connection: it has no certificate from a CA that this node trusts",
            "127.0.0.1:8 refuses this node's certificate (certificate_required)");
  }

  @Test
  void a_client_without_a_certificate_is_refused() throws Exception {
    SSLEngine anonymous = authority.clientContext().createSSLEngine(HOST, 1);
    anonymous.setUseClientMode(true);
    assertRefuses(anonymous, peer(authority.issue(folder, "own")).serverEngine());
  }

  @Test
  void a_certificate_for_another_host_is_refused() throws Exception {
    Credentials client = peer(authority.issue(folder, "client"));
    Credentials server = peer(authority.issue(folder, "server"));
    assertRefuses(client.clientEngine("elsewhere.example", 7), server.serverEngine());
    assertThat(log.lines())
        .contains(
            "refused elsewhere.example:7: its certificate CN=server (for 127.0.0.1, localhost)"
                + " isn't for elsewhere.example");
  }

  @Test
  void plain_text_is_refused_and_logged() throws Exception {
    SSLEngine server = peer(authority.issue(folder, "own")).serverEngine();
    ByteBuffer plain =
        ByteBuffer.wrap("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    assertThatExceptionOfType(SSLException.class)
        .isThrownBy(() -> server.unwrap(plain, ByteBuffer.allocate(65_536)));
    assertThat(log.lines()).containsExactly("refused an incoming connection: it doesn't use TLS");
  }

  @Test
  void clients_need_no_certificate() throws Exception {
    Credentials server = load(authority.issue(folder, "own"), Use.CLIENTS);
    SSLEngine client = authority.clientContext().createSSLEngine(HOST, 1);
    client.setUseClientMode(true);
    assertThat(handshake(client, server.serverEngine())).isEqualTo("CN=own");
  }

  @Test
  void clients_that_ask_for_the_public_name_get_its_certificate() throws Exception {
    Authority known = new Authority("a public CA");
    Options options = Options.defaults().hosts("chat.example.org");
    TlsFiles files = known.issue(folder.resolve("public"), "public", options);
    Credentials named = Credentials.load(files, Use.CLIENTS, "chat.example.org", clock);
    Credentials server =
        Credentials.load(
            authority.issue(folder, "own"), Use.CLIENTS, HOST, clock, Optional.of(named));
    assertThat(handshake(client(authority, HOST), server.serverEngine())).isEqualTo("CN=own");
    assertThat(handshake(client(known, "chat.example.org"), server.serverEngine()))
        .isEqualTo("CN=public");

    known.issue(folder.resolve("public"), "renewed", options);
    Files.move(folder.resolve("public/renewed.pem"), files.certificate(), REPLACE_EXISTING);
    Files.move(folder.resolve("public/renewed-key.pem"), files.key(), REPLACE_EXISTING);
    server.refresh();
    assertThat(handshake(client(known, "chat.example.org"), server.serverEngine()))
        .isEqualTo("CN=renewed");
    assertThat(handshake(client(authority, HOST), server.serverEngine())).isEqualTo("CN=own");
  }

  private static SSLEngine client(Authority trusted, String host) throws Exception {
    SSLEngine engine = trusted.clientContext().createSSLEngine(host, 1);
    engine.setUseClientMode(true);
    return engine;
  }

  @Test
  void an_expired_certificate_for_clients_costs_the_cluster_no_member() throws Exception {
    Options past = Options.defaults().expires(now.minus(Duration.ofDays(1)));
    load(authority.issue(folder, "own", past), Use.CLIENTS);
    assertThat(log.lines()).singleElement().asString().contains("own.pem expired at ");
  }

  @Test
  void new_files_are_used_for_new_connections() throws Exception {
    Credentials client = peer(authority.issue(folder, "client"));
    Path changing = folder.resolve("changing");
    Credentials server = peer(authority.issue(changing, "server"));
    long before = serial(client.clientEngine(HOST, 1), server.serverEngine());
    authority.issue(changing, "server");
    assertThat(serial(client.clientEngine(HOST, 1), server.serverEngine())).isEqualTo(before);
    server.refresh();
    assertThat(serial(client.clientEngine(HOST, 1), server.serverEngine())).isNotEqualTo(before);
    assertThat(log.lines())
        .singleElement()
        .asString()
        .startsWith("new certificate for peers: CN=server (for 127.0.0.1, localhost)");
    server.refresh();
    assertThat(log.lines()).hasSize(1);
  }

  @Test
  void invalid_new_files_are_not_used_and_are_logged_if_they_stay() throws Exception {
    Credentials client = peer(authority.issue(folder, "client"));
    Path changing = folder.resolve("changing");
    TlsFiles files = authority.issue(changing, "server");
    Credentials server = peer(files);
    long before = serial(client.clientEngine(HOST, 1), server.serverEngine());
    String key = Files.readString(files.key());
    authority.issue(changing, "server");
    Files.writeString(files.key(), key);
    server.refresh();
    assertThat(log.lines()).as("the files may be incomplete").isEmpty();
    server.refresh();
    assertThat(log.lines())
        .containsExactly(
            "the new certificate can't be used, so the old one stays in use: "
                + files.key()
                + " isn't the key of "
                + files.certificate());
    assertThat(serial(client.clientEngine(HOST, 1), server.serverEngine())).isEqualTo(before);
  }

  @Test
  void a_certificate_that_expires_soon_is_logged_once_a_day() throws Exception {
    Options soon = Options.defaults().expires(now.plus(Duration.ofDays(13)));
    Credentials own = peer(authority.issue(folder, "own", soon));
    own.refresh();
    assertThat(log.lines()).singleElement().asString().contains("own.pem expires at ");
    now = now.plus(Duration.ofHours(25));
    own.refresh();
    assertThat(log.lines()).hasSize(2);
  }

  @Test
  void every_problem_is_one_line_that_names_the_file() throws Exception {
    TlsFiles good = authority.issue(folder, "own");
    Path missing = folder.resolve("missing.pem");
    Path empty = Files.writeString(folder.resolve("empty.pem"), "nothing\n");
    String der = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
    Path broken = Files.writeString(folder.resolve("broken.pem"), der);
    TlsFiles other = authority.issue(folder, "other");
    Path edwards = folder.resolve("edwards.pem");
    KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
    Files.writeString(
        edwards,
        Authority.pem("PRIVATE KEY", generator.generateKeyPair().getPrivate().getEncoded()));
    Path encrypted =
        Files.writeString(
            folder.resolve("encrypted.pem"), Authority.pem("ENCRYPTED PRIVATE KEY", new byte[9]));
    Path old =
        Files.writeString(folder.resolve("old.pem"), Authority.pem("EC PRIVATE KEY", new byte[9]));
    Authority foreign = new Authority("another CA");

    assertInvalid(certificate(good, missing), "can't read " + missing + ": no such file");
    assertInvalid(certificate(good, folder), "can't read " + folder + ": ");
    assertInvalid(certificate(good, empty), empty + " has no certificate in PEM");
    assertInvalid(certificate(good, broken), broken + " has a certificate that can't be read");
    assertInvalid(key(good, missing), "can't read " + missing);
    assertInvalid(key(good, empty), empty + " has no private key in PEM");
    assertInvalid(key(good, edwards), edwards + " isn't an EC key like the one in its certificate");
    assertInvalid(key(good, encrypted), encrypted + " is encrypted");
    assertInvalid(key(good, old), old + " has a private key that can't be read");
    assertInvalid(key(good, other.key()), other.key() + " isn't the key of " + good.certificate());
    assertInvalid(
        certificate(good, foreign.issue(folder.resolve("foreign"), "foreign").certificate()),
        good.key() + " isn't the key of ");
    TlsFiles stranger = foreign.issue(folder.resolve("foreign"), "foreign");
    assertInvalid(
        new TlsFiles(stranger.certificate(), stranger.key(), good.ca()),
        stranger.certificate() + " isn't signed by a CA in " + good.ca().orElseThrow());
    assertInvalid(
        authority.issue(folder, "late", Options.defaults().expires(now.minus(Duration.ofDays(1)))),
        folder.resolve("late.pem") + ": the certificate expired at ");
    assertInvalid(
        authority.issue(folder, "away", Options.defaults().hosts("a.example", "10.0.0.1")),
        folder.resolve("away.pem") + " is for a.example, 10.0.0.1, not for 127.0.0.1, where its");
    assertInvalid(
        authority.issue(folder, "server", Options.defaults().uses(KeyPurposeId.id_kp_serverAuth)),
        folder.resolve("server.pem") + " isn't for nodes");
    assertInvalid(
        authority.issue(folder, "client", Options.defaults().uses(KeyPurposeId.id_kp_clientAuth)),
        folder.resolve("client.pem") + " isn't for servers");
  }

  @Test
  void a_wildcard_matches_one_label() throws Exception {
    TlsFiles star = authority.issue(folder, "star", Options.defaults().hosts("*.chat.example"));
    Credentials.load(star, Use.PEERS, "node-0.chat.example", clock);
    for (String host : new String[] {"a.node-0.chat.example", "chat.example", "example"}) {
      assertThatExceptionOfType(TlsException.class)
          .isThrownBy(() -> Credentials.load(star, Use.PEERS, host, clock));
    }
  }

  private Credentials peer(TlsFiles files) {
    return load(files, Use.PEERS);
  }

  private Credentials load(TlsFiles files, Use use) {
    return Credentials.load(files, use, HOST, clock);
  }

  private void assertInvalid(TlsFiles files, String start) {
    assertThatExceptionOfType(TlsException.class)
        .isThrownBy(() -> peer(files))
        .withMessageStartingWith(start)
        .satisfies(e -> assertThat(e.getMessage().lines()).hasSize(1));
  }

  private static TlsFiles certificate(TlsFiles files, Path certificate) {
    return new TlsFiles(certificate, files.key(), files.ca());
  }

  private static TlsFiles key(TlsFiles files, Path key) {
    return new TlsFiles(files.certificate(), key, files.ca());
  }

  private Path both(Path one, Path two) throws Exception {
    return Files.writeString(
        folder.resolve("both.pem"), Files.readString(one) + Files.readString(two));
  }

  private static void assertRefuses(SSLEngine client, SSLEngine server) {
    assertThatExceptionOfType(SSLException.class).isThrownBy(() -> handshake(client, server));
  }

  private static long serial(SSLEngine client, SSLEngine server) throws SSLException {
    handshake(client, server);
    return ((X509Certificate) client.getSession().getPeerCertificates()[0])
        .getSerialNumber()
        .longValue();
  }

  /**
   * @return the subject of the server's certificate
   */
  private static String handshake(SSLEngine client, SSLEngine server) throws SSLException {
    Side one = new Side(client);
    Side two = new Side(server);
    client.beginHandshake();
    for (int round = 0; round < 50 && !(one.isDone() && two.isDone()); round++) {
      one.turn(two);
      two.turn(one);
    }
    // In TLS 1.3, the client receives the server's refusal only after its own handshake.
    two.send(one);
    one.receive();
    one.send(two);
    two.receive();
    return client.getSession().getPeerPrincipal().getName();
  }

  /** One end of a connection in memory. */
  private static final class Side {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private final SSLEngine engine;
    private final ByteBuffer incoming = ByteBuffer.allocate(131_072);
    private Optional<SSLException> failure = Optional.empty();

    Side(SSLEngine engine) {
      this.engine = engine;
    }

    boolean isDone() {
      return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    void turn(Side other) throws SSLException {
      receive();
      for (Runnable task = engine.getDelegatedTask();
          task != null;
          task = engine.getDelegatedTask()) {
        task.run();
      }
      send(other);
      // The other side has to receive the alert before this one fails.
      if (failure.isPresent()) {
        other.receive();
        throw failure.get();
      }
    }

    void send(Side other) {
      try {
        while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
          ByteBuffer out = ByteBuffer.allocate(65_536);
          engine.wrap(NOTHING.duplicate(), out);
          other.incoming.put(out.flip());
        }
      } catch (SSLException e) {
        failure = Optional.of(e);
        flushAlert(other);
      }
    }

    private void flushAlert(Side other) {
      try {
        ByteBuffer out = ByteBuffer.allocate(65_536);
        engine.wrap(NOTHING.duplicate(), out);
        other.incoming.put(out.flip());
      } catch (SSLException e) {
        // There is no alert to send.
      }
    }

    void receive() throws SSLException {
      incoming.flip();
      try {
        int before = -1;
        while (incoming.hasRemaining() && incoming.remaining() != before) {
          before = incoming.remaining();
          engine.unwrap(incoming, ByteBuffer.allocate(65_536));
          if (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
            for (Runnable task = engine.getDelegatedTask();
                task != null;
                task = engine.getDelegatedTask()) {
              task.run();
            }
          }
        }
      } finally {
        incoming.compact();
      }
    }
  }
}
