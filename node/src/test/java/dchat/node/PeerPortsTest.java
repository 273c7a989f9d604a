package dchat.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.process.Await;
import dchat.process.FreePorts;
import dchat.tls.Authority;
import dchat.tls.Credentials;
import dchat.tls.TlsFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections that never become a peer's must not use up a node's heap or file descriptors. */
@Tag("extended")
@Tag("network")
class PeerPortsTest {
  private static final String HOST = "127.0.0.1";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int STRANGERS = 130;

  /** Artery's magic number, the stream's id, and a frame of 40 bytes that is meant for nobody. */
  private static final byte[] GREETING = Arrays.copyOf("AKKA\2(".getBytes(US_ASCII), 9 + 40);

  @TempDir Path folder;
  private final List<Integer> ports = FreePorts.take(9);
  private final List<Node> nodes = new ArrayList<>();
  private final List<Socket> sockets = new ArrayList<>();
  private int size = 2;
  private Authority ca;
  private TlsFiles keys;

  @BeforeEach
  void createKeys() throws Exception {
    ca = new Authority("the CA");
    keys = ca.issue(folder.resolve("keys"), "node");
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    nodes.forEach(node -> node.stop(new StopReason.Asked("test")));
    nodes.forEach(Node::awaitEnd);
  }

  @ParameterizedTest(name = "TLS: {0}")
  @ValueSource(booleans = {true, false})
  void strangers_are_disconnected_while_members_stay_and_get_in(boolean tls) throws Exception {
    start(0, tls);
    start(1, tls);
    awaitLeader();
    List<Socket> members = List.of(member(raftPort(0), tls), member(presencePort(0), tls));

    List<byte[]> beginnings = unfinishedHandshakes(tls);
    List<Socket> strangers = new ArrayList<>();
    for (int port : List.of(raftPort(0), presencePort(0))) {
      List<Socket> flood = new ArrayList<>();
      for (int i = 0; i < STRANGERS; i++) {
        flood.add(connect(port));
        flood.getLast().getOutputStream().write(beginnings.get(i % beginnings.size()));
      }
      // The newest have a timeout to go, so only the limit can have closed the others.
      Await.until("at most 100 are open", TIMEOUT, () -> countOpen(flood) <= 100);
      assertThat(countOpen(flood)).isPositive();
      strangers.addAll(flood);
    }

    Node second = nodes.removeLast();
    second.stop(new StopReason.Asked("test"));
    second.awaitEnd();
    start(1, tls);
    awaitLeader();

    Await.until("all have timed out", TIMEOUT, () -> countOpen(strangers) == 0);
    assertThat(countOpen(members)).isEqualTo(members.size());
  }

  @Test
  void a_flooded_leader_stays_in_charge() throws Exception {
    size = 3;
    for (int i = 0; i < size; i++) {
      start(i, false);
    }
    awaitLeader();
    Await.until("all follow one leader", TIMEOUT, () -> leaderships().size() == 1);
    Set<String> before = leaderships();
    int leader = Integer.parseInt(status(1).path("leader").asText().substring("node".length()));

    // By then the followers' watches have been closed, and have met a full backlog.
    List<SocketChannel> flood = new ArrayList<>();
    Await.until(
        "the leader has closed 100 strangers",
        TIMEOUT,
        () -> {
          for (int i = 0; i < 5; i++) {
            flood.add(beginToConnect(raftPort(leader)));
          }
          return flood.stream().filter(PeerPortsTest::wasClosed).count() >= 100;
        });

    assertThat(leaderships()).isEqualTo(before);
  }

  private SocketChannel beginToConnect(int port) {
    try {
      SocketChannel channel = SocketChannel.open();
      sockets.add(channel.socket());
      channel.configureBlocking(false);
      channel.connect(new InetSocketAddress(HOST, port));
      return channel;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean wasClosed(SocketChannel channel) {
    try {
      return channel.finishConnect() && channel.read(ByteBuffer.allocate(1)) < 0;
    } catch (IOException e) {
      return true;
    }
  }

  private Set<String> leaderships() {
    return IntStream.range(0, size)
        .mapToObj(this::status)
        .map(node -> node.required("leader") + " in term " + node.required("term"))
        .collect(Collectors.toSet());
  }

  private JsonNode status(int i) {
    URI uri = URI.create("http://%s:%d/v1/cluster".formatted(HOST, httpPort(i)));
    try (InputStream answer = uri.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
      return new ObjectMapper().readTree(answer);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<byte[]> unfinishedHandshakes(boolean tls) throws IOException {
    byte[] whole = Arrays.copyOf(GREETING, GREETING.length - 1);
    if (tls) {
      var hello = ByteBuffer.allocate(1 << 15);
      Credentials.load(keys, Credentials.Use.PEERS, HOST, InstantSource.system())
          .clientEngine(HOST, 1)
          .wrap(ByteBuffer.allocate(0), hello);
      whole = Arrays.copyOf(hello.array(), hello.position());
    }
    return List.of(new byte[0], Arrays.copyOf(whole, 3), Arrays.copyOf(whole, 9), whole);
  }

  private Socket member(int port, boolean tls) throws Exception {
    Socket socket = connect(port);
    if (tls) {
      socket = ca.peerContext(keys).getSocketFactory().createSocket(socket, HOST, port, true);
    }
    socket.getOutputStream().write(GREETING);
    return socket;
  }

  /** The port for presence opens only when there is a leader. */
  private Socket connect(int port) {
    return Await.value(
        "port " + port + " accepts a connection",
        TIMEOUT,
        () -> {
          var socket = new Socket(Proxy.NO_PROXY);
          sockets.add(socket);
          try {
            socket.connect(new InetSocketAddress(HOST, port));
            return Optional.of(socket);
          } catch (IOException e) {
            return Optional.empty();
          }
        });
  }

  private static long countOpen(List<Socket> all) {
    return all.stream().filter(PeerPortsTest::isOpen).count();
  }

  private static boolean isOpen(Socket socket) {
    try {
      socket.setSoTimeout(1);
      socket.getInputStream().readAllBytes();
      return false;
    } catch (IOException e) {
      return e instanceof SocketTimeoutException;
    }
  }

  private void start(int i, boolean tls) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("dchat.node.id", "node" + i);
    settings.put(
        "dchat.node.peers",
        IntStream.range(0, size)
            .mapToObj(n -> "node%d=%s:%d".formatted(n, HOST, raftPort(n)))
            .toList());
    settings.put("dchat.presence.port", presencePort(i));
    // So that a busy machine causes no election.
    settings.put("dchat.raft.election-timeout.min", "3s");
    settings.put("dchat.raft.election-timeout.max", "4s");
    if (tls) {
      settings.put("dchat.raft.tls.enabled", true);
      settings.put("dchat.raft.tls.certificate", keys.certificate().toString());
      settings.put("dchat.raft.tls.key", keys.key().toString());
      settings.put("dchat.raft.tls.ca", keys.ca().orElseThrow().toString());
    }
    nodes.add(
        Node.start(
            LocalNode.settings(folder.resolve("node" + i), httpPort(i), raftPort(i), settings)));
  }

  /** A majority is needed for that. */
  private void awaitLeader() {
    URI ready = URI.create("http://%s:%d/ready".formatted(HOST, httpPort(1)));
    try (HttpClient http = HttpClient.newHttpClient()) {
      Await.until(
          "the second node is ready",
          TIMEOUT,
          () ->
              http.sendAsync(HttpRequest.newBuilder(ready).build(), BodyHandlers.discarding())
                  .handle((answer, failure) -> failure == null && answer.statusCode() == 200)
                  .join());
    }
  }

  private int httpPort(int i) {
    return ports.get(3 * i);
  }

  private int raftPort(int i) {
    return ports.get(3 * i + 1);
  }

  private int presencePort(int i) {
    return ports.get(3 * i + 2);
  }
}
