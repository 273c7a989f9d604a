package dchat.client.browser;

import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ClusterClient;
import dchat.client.api.Trust;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.ChatEvent;
import dchat.client.demo.DemoNode;
import dchat.client.demo.LocalNodes;
import dchat.client.fake.RealNodes;
import dchat.client.fake.SharedName;
import dchat.client.fake.WebBrowser;
import dchat.io.StartupCache;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Three encrypted nodes with one name, set up by {@code dchat setup}. Only people with an account
 * can use the chat.
 */
final class NamedChat implements AutoCloseable {
  static final String HOST = "chat.example.org";
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final int SIZE = 3;

  /** Below the range for outgoing connections, which could take the port of a killed node. */
  private static final int FIRST_PORT = 30_000;

  private static final int BLOCK = 10;
  private static final int BLOCKS = 50;

  /** A test that runs at the same time may not have opened its ports yet. */
  private static final AtomicInteger NEXT_BLOCK = new AtomicInteger();

  final ClusterClient client;
  private final Path folder;
  private final int firstPort;
  private final List<DemoNode> nodes = new ArrayList<>();
  private final SharedName name;

  /** Sets the first node up, and starts none. */
  NamedChat(Path folder) throws Exception {
    this(folder, false);
  }

  /** The same for a chat that is open to guests, and whose proxy the test starts. */
  static NamedChat behindProxy(Path folder) throws Exception {
    return new NamedChat(folder, true);
  }

  private NamedChat(Path folder, boolean hasProxy) throws Exception {
    this.folder = folder;
    firstPort = freePorts();
    List<String> options = new ArrayList<>(List.of("--cluster-name", "chat", "--name", HOST));
    if (hasProxy) {
      options.addAll(
          List.of("--open", "--proxy", "caddy", "--proxy-port", "" + address().getPort()));
    }
    setUp(0, options);
    client =
        new ClusterClient(
            ClientSettings.of(
                IntStream.range(0, SIZE).mapToObj(this::url).toList(),
                Optional.empty(),
                Optional.of(Trust.in(authority())),
                Optional.of(read("admin-token"))));
    name =
        new SharedName(
            hasProxy ? 0 : address().getPort(),
            IntStream.range(0, SIZE).map(i -> firstPort + i).boxed().toList());
  }

  /** Starts all nodes. The others join the first one with the command that it has printed. */
  void start() throws IOException, InterruptedException {
    start(0);
    awaitReady();
    String command = read("join-command");
    for (int i = 1; i < SIZE; i++) {
      setUp(i, List.of(command.substring(command.indexOf("--join")).split(" ")));
      start(i);
    }
    awaitReady();
  }

  /** Runs the setup on the first node again, and returns its output. */
  String reconfigure(String... options) throws IOException, InterruptedException {
    setUp(0, List.of(options));
    return Files.readString(folder.resolve("setup0.log"));
  }

  private void setUp(int i, List<String> options) throws IOException, InterruptedException {
    Path log = folder.resolve("setup" + i + ".log");
    List<String> command = java();
    command.addAll(List.of("setup", "--no-start", "--address", "127.0.0.1"));
    command.addAll(List.of("--id", "server" + (i + 1)));
    command.addAll(List.of("--http-port", "" + (firstPort + i)));
    command.addAll(List.of("--raft-port", "" + (firstPort + SIZE + i)));
    command.addAll(List.of("--config", configuration(i).toString()));
    command.addAll(List.of("--data", folder.resolve("data" + i).toString()));
    command.addAll(options);
    Process setup =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    int code = exitCode(setup);
    assertThat(code).as(Files.readString(log)).isZero();
  }

  private void start(int i) throws IOException {
    List<String> command =
        java(
            "-Xmx256m",
            "-Ddchat.http.public-host=" + address().getAuthority(),
            // The stand-in for DNS is a TCP relay, which the nodes would report as a local proxy.
            "-Ddchat.http.limits.exempt.0=192.0.2.1",
            "-Ddchat.http.limits.commands-at-once=100000",
            "-Ddchat.presence.port=" + (firstPort + 2 * SIZE + i));
    command.addAll(1, RealNodes.NO_STRAY_ELECTIONS);
    command.addAll(List.of("--config", configuration(i).resolve("dchat.conf").toString()));
    String id = "server" + (i + 1);
    Path log = folder.resolve(id + ".log");
    DemoNode node = new DemoNode(id, url(i), command, log, words -> {});
    nodes.add(node);
    node.start();
  }

  static List<String> java(String... options) throws IOException {
    Path jar = LocalNodes.nodeJar(Path.of(System.getProperty("dchat.home")));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(RealNodes.CHEAP_PASSWORDS);
    command.addAll(List.of(options));
    command.addAll(StartupCache.options(jar));
    command.addAll(List.of("-jar", jar.toString()));
    return command;
  }

  /** Returns the first of some free ports in a row. */
  static int freePorts() {
    return IntStream.generate(() -> NEXT_BLOCK.getAndIncrement() % BLOCKS)
        .limit(BLOCKS)
        .map(block -> FIRST_PORT + block * BLOCK)
        .filter(first -> IntStream.range(first, first + BLOCK).allMatch(NamedChat::isFree))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  private Path configuration(int i) {
    return folder.resolve("etc" + i);
  }

  private String read(String file) throws IOException {
    return Files.readString(configuration(0).resolve(file)).strip();
  }

  private URI url(int i) {
    return URI.create("https://127.0.0.1:" + (firstPort + i));
  }

  List<URI> urls() {
    return nodes.stream().map(DemoNode::url).toList();
  }

  /** Returns the certificate of the authority that browsers and clients have to trust. */
  Path authority() {
    return configuration(0).resolve("ca.pem");
  }

  /** Returns the address that people open. */
  URI address() {
    return URI.create("https://" + HOST + ":" + (firstPort + 3 * SIZE));
  }

  /** Starts a browser that knows the name and trusts the chat's authority. */
  WebBrowser browser() throws IOException, InterruptedException {
    Path home = folder.resolve("home");
    Path store = Files.createDirectories(home.resolve(".pki/nssdb"));
    String database = "sql:" + store;
    certutil("-N", "-d", database, "--empty-password");
    certutil("-A", "-d", database, "-t", "C,,", "-n", "dchat", "-i", authority().toString());
    return new WebBrowser(
        List.of("--host-resolver-rules=MAP " + HOST + " 127.0.0.1"),
        Map.of("HOME", home.toString()));
  }

  private static void certutil(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("certutil"));
    command.addAll(List.of(arguments));
    assertThat(exitCode(new ProcessBuilder(command).inheritIO().start())).isZero();
  }

  /** Waits for the process to end, and kills it at the deadline. */
  static int exitCode(Process process) throws InterruptedException {
    try {
      assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
          .as("%s has ended", process.info())
          .isTrue();
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Sends a request as administrator. */
  JsonNode administer(String method, String path, ObjectNode body) {
    Outcome<Reply> answer =
        client.request(method, path, Optional.of(body), TIMEOUT, progress -> {});
    assertThat(answer).isInstanceOf(Outcome.Done.class);
    return answer.answer().orElseThrow().body();
  }

  /** Kills the leader, and returns it. */
  DemoNode killLeader() throws InterruptedException {
    DemoNode leader = found(TIMEOUT, this::leader);
    leader.kill();
    return leader;
  }

  private Optional<DemoNode> leader() {
    return client.survey(Duration.ofSeconds(2)).replies().stream()
        .flatMap(reply -> reply.status().leader().stream())
        .flatMap(id -> nodes.stream().filter(node -> node.id().equals(id) && node.isRunning()))
        .findFirst();
  }

  void restart(DemoNode node) throws IOException {
    node.start();
    awaitReady();
  }

  private void awaitReady() {
    eventually(TIMEOUT, () -> assertThat(urls()).allMatch(client::isReady));
  }

  /** Returns all events that a node has stored. */
  List<ChatEvent> events(URI node) throws IOException, InterruptedException {
    // The client sends its session only to nodes of which it knows that they belong to this chat.
    assertThat(client.refresh(node)).isPresent();
    List<ChatEvent> events = new ArrayList<>();
    assertThat(client.messages(node, 0, events::add)).isInstanceOf(Outcome.Done.class);
    return events;
  }

  @Override
  public void close() {
    client.close();
    try {
      for (DemoNode node : nodes) {
        node.kill();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    name.close();
  }
}
