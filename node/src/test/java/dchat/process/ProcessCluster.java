package dchat.process;

import dchat.process.NodeProcess.Message;
import dchat.testing.Hosts;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs a cluster of real node processes in a temporary folder. In a static field, all tests of the
 * class share the cluster in the state that the previous test left. If a test fails, the end of
 * each node's log is printed. Afterwards, all processes are killed and all files deleted.
 */
final class ProcessCluster
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
  static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int LOG_LINES = 40;

  /**
   * Keeps a busy machine from causing elections. A killed leader is still noticed at once, by its
   * broken connections.
   */
  private static final List<String> NO_STRAY_ELECTIONS =
      List.of(
          "dchat.raft.heartbeat-interval=250ms",
          "dchat.raft.election-timeout.min=2s",
          "dchat.raft.election-timeout.max=3s");

  private final int size;
  private final List<String> settings;
  private final HttpClient http = NodeProcess.httpClient();
  private final List<NodeProcess> nodes = new ArrayList<>();
  private Path folder;
  private boolean shared;
  private boolean inThisJvm;
  private boolean onSeparateHosts;
  private Optional<Hosts> hosts = Optional.empty();

  /**
   * @param settings settings of all nodes, each as {@code key=value}
   */
  ProcessCluster(int size, String... settings) {
    this(size, Stream.concat(NO_STRAY_ELECTIONS.stream(), Stream.of(settings)).toList());
  }

  private ProcessCluster(int size, List<String> settings) {
    this.size = size;
    this.settings = settings;
  }

  /** Returns a cluster with the election timeouts that users get, for tests of failover itself. */
  static ProcessCluster withDefaultTimeouts(int size, String... settings) {
    return new ProcessCluster(size, List.of(settings));
  }

  /** Runs the nodes in the tests' JVM, which is much cheaper. For tests that kill no node. */
  ProcessCluster inThisJvm() {
    inThisJvm = true;
    return this;
  }

  /** Runs each node on one of {@link Hosts}, without TLS, so that a test can drop packets. */
  ProcessCluster onSeparateHosts() {
    onSeparateHosts = true;
    return this;
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    shared = true;
    open();
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    if (!shared) {
      open();
    }
  }

  private void open() throws IOException {
    folder = Files.createTempDirectory("dchat-");
    if (onSeparateHosts) {
      openHosts();
      return;
    }
    List<Integer> ports = FreePorts.take(2 * size);
    for (int i = 0; i < size; i++) {
      nodes.add(
          new NodeProcess(
              "node" + i, ports.get(2 * i), ports.get(2 * i + 1), folder, settings, http));
    }
    if (inThisJvm) {
      nodes.forEach(NodeProcess::useThisJvm);
    }
  }

  private void openHosts() {
    Hosts network = Hosts.connect(size);
    hosts = Optional.of(network);
    for (int i = 0; i < size; i++) {
      String address = network.address(i);
      List<String> all = new ArrayList<>(settings);
      all.add("dchat.http.host=" + address);
      all.add("dchat.http.limits.exempt.0=" + network.ownAddress());
      all.add("dchat.raft.host=" + address);
      all.add("dchat.raft.insecure=yes");
      nodes.add(
          new NodeProcess("node" + i, address, network.on(i), 9000, 10_000, folder, all, http));
    }
  }

  /** Drops all packets from one node to another. Needs {@link #onSeparateHosts}. */
  void drop(NodeProcess from, NodeProcess to) {
    hosts.orElseThrow().drop(nodes.indexOf(from), nodes.indexOf(to));
  }

  /** Slows the links between any two nodes. Needs {@link #onSeparateHosts}. */
  void limitLinks(int megabits, int roundTripMillis) throws IOException {
    hosts.orElseThrow().limitLinks(megabits, roundTripMillis);
  }

  /** Lets all packets pass again. */
  void heal() {
    hosts.orElseThrow().heal();
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    if (context.getExecutionException().isPresent()) {
      nodes.forEach(
          node -> System.err.println("--- log of " + node.id() + "\n" + node.log(LOG_LINES)));
    }
    if (!shared) {
      close();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    if (shared) {
      close();
    }
  }

  private void close() throws IOException {
    nodes.parallelStream().forEach(NodeProcess::kill);
    hosts.ifPresent(Hosts::close);
    delete(folder);
  }

  /** Deletes a folder with its contents, if it exists. */
  static void delete(Path folder) throws IOException {
    if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      // Files.walk would fail if a running node deletes a file meanwhile.
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.toList()) {
          delete(file);
        }
      }
    }
    folder.toFile().delete();
  }

  List<NodeProcess> nodes() {
    return nodes;
  }

  HttpClient http() {
    return http;
  }

  NodeProcess node(int i) {
    return nodes.get(i);
  }

  NodeProcess node(String id) {
    return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
  }

  List<NodeProcess> nodesExcept(NodeProcess... excluded) {
    return nodesExcept(List.of(excluded));
  }

  List<NodeProcess> nodesExcept(List<NodeProcess> excluded) {
    return nodes.stream().filter(node -> !excluded.contains(node)).toList();
  }

  /** Starts all nodes that aren't running, and waits until all are ready. */
  void startAll() {
    nodes.stream().filter(node -> !node.isRunning()).forEach(this::start);
    nodes.forEach(this::awaitReady);
  }

  void start(NodeProcess node) {
    node.start(peers(other -> other.id() + "=" + other.raftAddress()));
  }

  /** Starts a node that has to ask its peers for their ids. */
  void startWithAddressesOnly(NodeProcess node) {
    node.start(peers(NodeProcess::raftAddress));
  }

  void awaitReady(NodeProcess node) {
    Await.until(
        node.id() + " is ready",
        TIMEOUT,
        () -> {
          if (!node.isRunning()) {
            throw new AssertionError(node.id() + " exited with code " + node.awaitExit());
          }
          return node.isReady();
        });
  }

  /** Waits until these nodes have the same messages, and returns them. */
  static List<Message> awaitSameMessages(List<NodeProcess> some) {
    try {
      return Await.value(
          "these nodes have the same messages",
          TIMEOUT,
          () -> {
            List<Optional<List<Message>>> all =
                some.stream().map(NodeProcess::messages).distinct().toList();
            return all.size() == 1 ? all.getFirst() : Optional.empty();
          });
    } catch (AssertionError late) {
      String states = some.stream().map(NodeProcess::state).collect(Collectors.joining("\n"));
      throw new AssertionError(late.getMessage() + "\n" + states, late);
    }
  }

  /** Returns the leader that a majority agrees on. */
  NodeProcess awaitLeader() {
    return Await.value(
        "a majority agrees on a leader",
        TIMEOUT,
        () ->
            nodes.stream()
                .filter(NodeProcess::isRunning)
                .flatMap(node -> node.leader().stream())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                .entrySet()
                .stream()
                .filter(votes -> votes.getValue() > size / 2)
                .findFirst()
                .map(votes -> node(votes.getKey()))
                .filter(NodeProcess::isRunning));
  }

  /** Transfers leadership. Retries, because the node's log may be behind at first. */
  void makeLeader(NodeProcess node) {
    var lastAnswer = new AtomicReference<>("none");
    try {
      Await.until(
          node.id() + " leads",
          TIMEOUT,
          () -> {
            NodeProcess leader = awaitLeader();
            if (leader != node) {
              lastAnswer.set(leader.transferLeadership(node));
            }
            return leader == node;
          });
    } catch (AssertionError late) {
      String states = nodes.stream().map(NodeProcess::state).collect(Collectors.joining("\n"));
      throw new AssertionError(
          "%s; last answer: %s%n%s".formatted(late.getMessage(), lastAnswer.get(), states), late);
    }
  }

  private String peers(Function<NodeProcess, String> name) {
    return nodes.stream().map(name).collect(Collectors.joining(","));
  }
}
