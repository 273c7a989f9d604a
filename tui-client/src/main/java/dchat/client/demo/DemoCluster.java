package dchat.client.demo;

import dchat.client.api.ClientSettings;
import dchat.client.api.ClusterClient;
import dchat.client.api.Trust;
import dchat.client.api.cluster.ClusterStatus;
import dchat.client.api.cluster.StateRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The nodes of a demo: real processes on this machine, started and stopped with it. */
public final class DemoCluster implements AutoCloseable {
  private static final int FIRST_HTTP_PORT = 9000;
  private static final int FIRST_RAFT_PORT = 10_000;

  /** The first port of Pekko Cluster: dchat.presence.port depends on the raft port. */
  private static final int FIRST_PRESENCE_PORT = 11_000;

  private static final int BLOCK = 10;
  private static final int BLOCKS = 20;

  /**
   * Options for nodes that share one machine. The last two prevent the full collections that
   * loading and compiling classes would cause, which can take longer than an election timeout.
   */
  private static final List<String> SMALL_AND_QUICK =
      List.of(
          "-Xmx256m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:MetaspaceSize=256m",
          "-XX:ReservedCodeCacheSize=512m");

  private static final Duration QUESTION_PATIENCE = Duration.ofMillis(500);
  private static final Duration MAJORITY_ALONE_FOR = Duration.ofSeconds(60);

  /** The other nodes aren't urgent, and each question takes CPU time from the starting ones. */
  private static final long LOOK_EVERY_MILLIS = 500;

  private final List<DemoNode> nodes = new ArrayList<>();
  private final int httpPort;
  private final Path data;
  private final boolean temporary;
  private final Consumer<String> onDeath;
  private final Thread shutdownHook = new Thread(this::end, "demo-end");
  private Optional<SSLContext> trust = Optional.empty();
  private volatile Optional<Path> keyFolder = Optional.empty();
  private volatile boolean kept;
  private Optional<DemoNetwork> network = Optional.empty();
  private boolean ended;

  private DemoCluster(int httpPort, Path data, boolean temporary, Consumer<String> onDeath) {
    this.httpPort = httpPort;
    this.data = data;
    this.temporary = temporary;
    this.onDeath = onDeath;
  }

  /**
   * Prepares a cluster without starting it.
   *
   * @param firstBlock how many blocks of ten ports to skip, for clusters that start together
   * @param data where the nodes keep their data; empty for a folder that is deleted with the demo
   * @param control the address to which the browser's cluster page sends its commands; empty for no
   *     buttons, and for a network that can't be cut
   * @param jvmOptions further options for the nodes
   * @param onDeath receives a message when a node ends unexpectedly
   * @throws IOException if there is no node to start, no free port, or no folder
   */
  public static DemoCluster prepare(
      int firstBlock,
      int size,
      Optional<Path> data,
      Optional<URI> control,
      List<String> jvmOptions,
      Consumer<String> onDeath)
      throws IOException {
    List<String> options = new ArrayList<>(SMALL_AND_QUICK);
    options.addAll(jvmOptions);
    control.ifPresent(url -> options.add("-Ddchat.http.page-connects-to.0=" + url));
    Path jar = nodeJar(home());
    int offset = freeBlock(firstBlock, size);
    DemoCluster cluster = create(offset, data, onDeath);
    if (control.isPresent()) {
      Map<String, List<Integer>> ports = new HashMap<>();
      for (int i = 0; i < size; i++) {
        ports.put(
            "node" + i, List.of(FIRST_RAFT_PORT + offset + i, FIRST_PRESENCE_PORT + offset + i));
      }
      cluster.network = Optional.of(new DemoNetwork(ports));
    }
    return cluster.withNodes(size, jar, options);
  }

  /**
   * Same as the other method, but runs the nodes like {@code dchat node} does.
   *
   * @param otherJar the nodes' program; empty for this version's
   * @param https whether the nodes serve HTTPS, with a certificate that is deleted at the end
   * @param jvmOptions further options for the nodes
   */
  public static DemoCluster prepare(
      int size,
      Optional<Path> data,
      Optional<Path> otherJar,
      boolean https,
      List<String> jvmOptions,
      Consumer<String> onDeath)
      throws IOException, InterruptedException {
    Path jar = otherJar.isPresent() ? otherJar.get().toAbsolutePath() : nodeJar(home());
    Path defaults = home().resolve("node/jvm.options");
    List<String> options = new ArrayList<>();
    if (Files.isReadable(defaults)) {
      Files.readAllLines(defaults).stream()
          .filter(line -> line.startsWith("-"))
          .filter(line -> Runtime.version().feature() < 27 || !line.contains("ServerClassMachine"))
          .forEach(options::add);
    }
    if (!System.getProperty("os.name").equals("Linux")) {
      // Only Linux has the option for huge pages in that file.
      options.add("-XX:+IgnoreUnrecognizedVMOptions");
    }
    if (Runtime.version().feature() >= 23) {
      // As in the launchers, so that a benchmark measures an ordinary node.
      options.addAll(List.of("-XX:TrimNativeHeapInterval=5000", "-Xlog:trimnative=off"));
    }
    DemoCluster cluster = create(freeBlock(0, size), data, onDeath);
    if (https) {
      cluster.keyFolder = Optional.of(Files.createTempDirectory(cluster.data, "tls-"));
      OwnCertificate own = OwnCertificate.create(cluster.keyFolder.get());
      cluster.trust = Optional.of(Trust.in(own.certificate()));
      options.addAll(own.nodeOptions());
    }
    options.addAll(jvmOptions);
    return cluster.withNodes(size, jar, options);
  }

  private static DemoCluster create(int offset, Optional<Path> data, Consumer<String> onDeath)
      throws IOException {
    Path folder = data.isPresent() ? usable(data.get()) : Files.createTempDirectory("dchat-demo-");
    DemoCluster cluster =
        new DemoCluster(FIRST_HTTP_PORT + offset, folder.toAbsolutePath(), data.isEmpty(), onDeath);
    Runtime.getRuntime().addShutdownHook(cluster.shutdownHook);
    return cluster;
  }

  private DemoCluster withNodes(int size, Path jar, List<String> jvmOptions) throws IOException {
    int offset = httpPort - FIRST_HTTP_PORT;
    for (int i = 0; i < size; i++) {
      List<String> options = new ArrayList<>(jvmOptions);
      int bindPort = FIRST_RAFT_PORT + offset + i + DemoNetwork.BIND_OFFSET;
      network.ifPresent(any -> options.add("-Ddchat.raft.bind-port=" + bindPort));
      var node =
          new DemoNode(
              "node" + i,
              URI.create((trust.isPresent() ? "https" : "http") + "://127.0.0.1:" + (httpPort + i)),
              command(jar, options, i, size, offset, data),
              data.resolve("node" + i + ".log"),
              onDeath);
      network.ifPresent(node::attach);
      nodes.add(node);
    }
    return this;
  }

  private static Path usable(Path folder) throws IOException {
    try {
      return Files.createDirectories(folder);
    } catch (IOException e) {
      throw new IOException("the folder " + folder + " can't be created or used for data", e);
    }
  }

  private static Path home() {
    return Path.of(System.getProperty("dchat.home", "")).toAbsolutePath();
  }

  /**
   * Returns the node's program.
   *
   * @param home the folder of the sources, or of an installed release
   */
  public static Path nodeJar(Path home) throws IOException {
    for (String place : List.of("node/target/dchat-node.jar", "node/dchat-node.jar")) {
      if (Files.isReadable(home.resolve(place))) {
        return home.resolve(place);
      }
    }
    throw new IOException(
        "there is no dchat-node.jar in "
            + home.resolve("node")
            + "; install the whole release, or build it with: mvn package");
  }

  private static List<String> command(
      Path jar, List<String> jvmOptions, int i, int size, int offset, Path data)
      throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("--enable-native-access=ALL-UNNAMED");
    if (Runtime.version().feature() >= 23) {
      command.add("--sun-misc-unsafe-memory-access=allow");
    }
    command.addAll(cacheOptions(jar));
    command.addAll(jvmOptions);
    command.addAll(List.of("-jar", jar.toString()));
    command.addAll(List.of("--id", "node" + i));
    command.addAll(List.of("--http-port", "" + (FIRST_HTTP_PORT + offset + i)));
    command.addAll(List.of("--raft-port", "" + (FIRST_RAFT_PORT + offset + i)));
    command.addAll(List.of("--peers", peers(i, size, offset)));
    command.addAll(List.of("--data", data.resolve("node" + i).toString()));
    return command;
  }

  /** Returns JVM options for the cache of a training run, if it matches the jar and the JVM. */
  public static List<String> cacheOptions(Path jar) throws IOException {
    Path cache = jar.resolveSibling("dchat-node.aot");
    boolean fits =
        Runtime.version().feature() >= 25
            && Files.isReadable(cache)
            && Files.getLastModifiedTime(cache).compareTo(Files.getLastModifiedTime(jar)) >= 0;
    return fits ? List.of("-XX:AOTCache=" + cache, "-Xlog:aot*=off,cds*=off") : List.of();
  }

  private static String peers(int self, int size, int offset) {
    return IntStream.range(0, size)
        .filter(i -> i != self)
        .mapToObj(i -> "node" + i + "=127.0.0.1:" + (FIRST_RAFT_PORT + offset + i))
        .collect(Collectors.joining(","));
  }

  /** Returns an offset for the ports at which all are free; usually 0. */
  private static int freeBlock(int firstBlock, int size) throws IOException {
    int start = firstBlock * BLOCK;
    int end = start + BLOCKS * BLOCK;
    for (int offset = start; offset < end; offset += BLOCK) {
      int moved = offset;
      boolean free =
          Stream.of(
                  FIRST_HTTP_PORT,
                  FIRST_RAFT_PORT,
                  FIRST_PRESENCE_PORT,
                  FIRST_RAFT_PORT + DemoNetwork.BIND_OFFSET,
                  FIRST_PRESENCE_PORT + DemoNetwork.BIND_OFFSET)
              .flatMap(first -> IntStream.range(first, first + size).boxed())
              .allMatch(port -> isFree(port + moved));
      if (free) {
        return offset;
      }
    }
    throw new IOException(
        "no free ports from %d to %d".formatted(FIRST_HTTP_PORT + start, FIRST_HTTP_PORT + end));
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  public List<DemoNode> nodes() {
    return List.copyOf(nodes);
  }

  public Optional<DemoNode> node(String id) {
    return nodes.stream().filter(n -> n.id().equals(id)).findFirst();
  }

  public List<URI> urls() {
    return nodes.stream().map(DemoNode::url).toList();
  }

  /** Returns the settings for a client of all nodes. */
  public ClientSettings clientSettings() {
    return ClientSettings.of(urls(), Optional.empty(), trust, Optional.empty());
  }

  /** Returns whether the data are deleted with the demo. */
  boolean isTemporary() {
    return temporary;
  }

  public Path data() {
    return data;
  }

  /** Returns the command for joining from another terminal. */
  String howToJoin() {
    return program() + " chat" + (hasUsualPorts() ? "" : " --node " + aliveUrl());
  }

  /** Returns the URL of a node that hasn't been killed, paused or cut off, if there is one. */
  URI aliveUrl() {
    return connected().stream().findFirst().flatMap(this::node).orElse(nodes.getFirst()).url();
  }

  /** Returns how people start {@code dchat} here: from the sources, or as an installed program. */
  static String program() {
    return Files.exists(home().resolve("dchat")) ? "./dchat" : "dchat";
  }

  /** Returns whether clients find these nodes without an address. */
  boolean hasUsualPorts() {
    return httpPort == FIRST_HTTP_PORT;
  }

  /** Keeps the data folder, because its logs are needed after a failure. */
  public void keepData() {
    kept = true;
  }

  public void start() throws IOException {
    for (DemoNode node : nodes) {
      node.start();
    }
  }

  /**
   * Starts as many nodes as the chat needs, and the others as soon as it works. On a machine with
   * few processors, people would otherwise wait half as long again.
   *
   * @param isReady whether the node at that address serves clients, and has no urgent work left
   */
  void startMajorityFirst(Predicate<URI> isReady) throws IOException {
    List<DemoNode> majority = nodes.subList(0, nodes.size() / 2 + 1);
    for (DemoNode node : majority) {
      node.start();
    }
    Thread.startVirtualThread(() -> startOthers(majority, isReady));
  }

  private void startOthers(List<DemoNode> majority, Predicate<URI> isReady) {
    try {
      long end = System.nanoTime() + MAJORITY_ALONE_FOR.toNanos();
      while (System.nanoTime() < end
          && majority.stream().allMatch(DemoNode::isRunning)
          && majority.stream().noneMatch(node -> isReady.test(node.url()))) {
        Thread.sleep(LOOK_EVERY_MILLIS);
      }
      startNew();
    } catch (IOException e) {
      onDeath.accept("not all nodes can be started: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Starts the nodes that haven't run yet, unless the demo is over. */
  private synchronized void startNew() throws IOException {
    for (DemoNode node : nodes) {
      if (!ended) {
        node.startIfNew();
      }
    }
  }

  Duration cpuTime() {
    return nodes.stream()
        .flatMap(node -> node.handle().flatMap(p -> p.info().totalCpuDuration()).stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the cluster's state, from the latest leader that a running node knows. */
  public Optional<ClusterStatus> ledStatus(ClusterClient client) {
    List<ClusterStatus> states = states(client);
    List<String> working = connected();
    return states.stream()
        .filter(s -> working.contains(s.node()) && s.leader().filter(working::contains).isPresent())
        .max(Comparator.comparingLong(ClusterStatus::term));
  }

  /** Returns the state of each node that is running and answers. */
  List<ClusterStatus> states(ClusterClient client) {
    var request = new StateRequest(client);
    var answers =
        nodes.stream()
            .filter(n -> n.isRunning() && !n.isPaused())
            .map(node -> request.ask(node.url(), QUESTION_PATIENCE))
            .toList();
    return answers.stream().flatMap(answer -> answer.join().states()).toList();
  }

  List<String> alive() {
    return nodes.stream().filter(DemoNode::isAlive).map(DemoNode::id).toList();
  }

  /** Returns the nodes that are alive and not cut off. */
  List<String> connected() {
    return alive().stream().filter(id -> !cutOff().contains(id)).toList();
  }

  List<String> cutOff() {
    return network.map(DemoNetwork::cutOff).orElse(List.of());
  }

  /** Cuts the network between this minority and the other nodes. An empty list heals it. */
  void cut(List<String> minority) {
    network.orElseThrow().cut(minority);
  }

  /** Returns the number of running nodes. */
  int working() {
    return (int) nodes.stream().filter(n -> n.isRunning() && !n.isPaused()).count();
  }

  boolean hasMajority() {
    return connected().size() > nodes.size() / 2;
  }

  @Override
  public void close() {
    end();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException e) {
      // The hook is already running.
    }
  }

  private synchronized void end() {
    if (ended) {
      return;
    }
    ended = true;
    List<Thread> endings =
        nodes.stream().map(node -> Thread.ofPlatform().start(() -> end(node))).toList();
    for (Thread ending : endings) {
      try {
        ending.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    keyFolder.ifPresent(DemoCluster::delete);
    if (temporary && !kept && nodes.stream().noneMatch(DemoNode::hasDiedByItself)) {
      delete(data);
    }
  }

  /** If the data are deleted anyway, the node doesn't have to stop gracefully. */
  private void end(DemoNode node) {
    try {
      if (temporary) {
        node.kill();
      } else {
        node.stop();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void delete(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      // Ignore this, because the system cleans up temporary files.
    }
  }
}
