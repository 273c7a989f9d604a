package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.ClusterStatus;
import dchat.client.local.PrivateFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/** The nodes of a demo: real processes on this machine, started and stopped with it. */
public final class DemoCluster implements AutoCloseable {
  private static final Duration QUESTION_PATIENCE = Duration.ofMillis(500);
  private static final Duration MAJORITY_ALONE_FOR = Duration.ofSeconds(60);

  /** The other nodes aren't urgent, and each question takes CPU time from the starting ones. */
  private static final long LOOK_EVERY_MILLIS = 500;

  private final List<DemoNode> nodes = new ArrayList<>();
  private final LocalNodes local;
  private final Path data;
  private final boolean temporary;
  private final Consumer<String> onDeath;
  private final Thread shutdownHook = new Thread(this::end, "demo-end");
  private Optional<SSLContext> trust = Optional.empty();
  private volatile Optional<Path> keyFolder = Optional.empty();
  private volatile boolean kept;
  private Optional<DemoNetwork> network = Optional.empty();
  private boolean ended;

  public DemoCluster(LocalNodes local, Optional<Path> folder, Consumer<String> onDeath)
      throws IOException {
    this.local = local;
    this.onDeath = onDeath;
    temporary = folder.isEmpty();
    data =
        (temporary ? Files.createTempDirectory("dchat-demo-") : usable(folder.get()))
            .toAbsolutePath();
    Runtime.getRuntime().addShutdownHook(shutdownHook);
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
    List<String> options = new ArrayList<>(LocalNodes.SMALL_AND_QUICK);
    options.addAll(jvmOptions);
    control.ifPresent(url -> options.add("-Ddchat.http.page-connects-to.0=" + url));
    Path jar = LocalNodes.nodeJar(LocalNodes.home());
    var cluster = new DemoCluster(LocalNodes.onFreePorts(firstBlock, size), data, onDeath);
    cluster.network = control.map(any -> new DemoNetwork(cluster.local.peerPorts()));
    return cluster.withNodes(jar, options, Optional.empty());
  }

  /** Adds the nodes. They serve HTTPS if there is a certificate to trust. */
  public DemoCluster withNodes(Path jar, List<String> jvmOptions, Optional<SSLContext> https)
      throws IOException {
    trust = https;
    for (int i = 0; i < local.size(); i++) {
      List<String> options = new ArrayList<>(jvmOptions);
      int bindPort = local.raftPort(i) + DemoNetwork.BIND_OFFSET;
      network.ifPresent(any -> options.add("-Ddchat.raft.bind-port=" + bindPort));
      URI url =
          URI.create((trust.isPresent() ? "https" : "http") + "://127.0.0.1:" + local.httpPort(i));
      Path log = data.resolve("node" + i + ".log");
      var node = new DemoNode("node" + i, url, local.command(i, jar, options, data), log, onDeath);
      network.ifPresent(node::attach);
      nodes.add(node);
    }
    return this;
  }

  /** Creates a folder for keys. It is deleted at the end, even if the data are kept. */
  public Path createKeyFolder() throws IOException {
    keyFolder = Optional.of(Files.createTempDirectory(data, "tls-"));
    return keyFolder.get();
  }

  private static Path usable(Path folder) throws IOException {
    try {
      return Files.createDirectories(folder);
    } catch (IOException e) {
      throw new IOException("the folder " + folder + " can't be created or used for data", e);
    }
  }

  public List<DemoNode> nodes() {
    return List.copyOf(nodes);
  }

  List<String> ids() {
    return nodes.stream().map(DemoNode::id).toList();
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
    return Files.exists(LocalNodes.home().resolve("dchat")) ? "./dchat" : "dchat";
  }

  /** Returns whether clients find these nodes without an address. */
  boolean hasUsualPorts() {
    return local.offset() == 0;
  }

  /** Keeps the data folder, because its logs are needed after a failure. */
  public void keepData() {
    kept = true;
  }

  /** Starts the nodes that haven't run yet, unless the demo is over. */
  public synchronized void start() throws IOException {
    for (DemoNode node : nodes) {
      if (!ended) {
        node.startIfNew();
      }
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
      start();
    } catch (IOException e) {
      onDeath.accept("not all nodes can be started: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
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
    var answers =
        nodes.stream()
            .filter(n -> n.isRunning() && !n.isPaused())
            .map(node -> client.state(node.url(), QUESTION_PATIENCE))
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
    keyFolder.ifPresent(PrivateFile::deleteFolder);
    if (temporary && !kept && nodes.stream().noneMatch(DemoNode::hasDiedByItself)) {
      PrivateFile.deleteFolder(data);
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
}
