package dchat.client.bench;

import dchat.client.api.ClusterClient;
import dchat.client.api.Trust;
import dchat.client.demo.DemoCluster;
import dchat.client.demo.DemoNode;
import dchat.client.demo.LocalNodes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/** Nodes started for a measurement, which may kill them. */
final class BenchNodes implements Victims {
  private static final long START_NANOS = 120_000_000_000L;
  private static final long STOP_SECONDS = 180;
  private static final long LOOK_EVERY_MILLIS = 50;

  private final DemoCluster cluster;
  private final ClusterClient client;
  private final IdleCost cost = new IdleCost(Path.of("/proc"));
  private final Map<DemoNode, Duration> cpuUntilKill = new ConcurrentHashMap<>();

  BenchNodes(DemoCluster cluster, ClusterClient client) {
    this.cluster = cluster;
    this.client = client;
  }

  /**
   * Prepares nodes that run like those of {@code dchat node}, without starting them.
   *
   * @param otherJar the nodes' program; empty for this version's
   * @param https whether the nodes serve HTTPS, with a certificate that is deleted at the end
   */
  static DemoCluster prepare(
      int size,
      Optional<Path> data,
      Optional<Path> otherJar,
      boolean https,
      List<String> jvmOptions,
      Consumer<String> onDeath)
      throws IOException, InterruptedException {
    Path jar = otherJar.isPresent() ? otherJar.get() : LocalNodes.nodeJar(LocalNodes.home());
    List<String> options = ordinaryOptions();
    var cluster = new DemoCluster(LocalNodes.onFreePorts(0, size), data, onDeath);
    Optional<SSLContext> trust = Optional.empty();
    if (https) {
      OwnCertificate own = OwnCertificate.create(cluster.createKeyFolder());
      trust = Optional.of(Trust.in(own.certificate()));
      options.addAll(own.nodeOptions());
    }
    options.addAll(jvmOptions);
    return cluster.withNodes(jar.toAbsolutePath(), options, trust);
  }

  /** Returns the launchers' options, so that a benchmark measures an ordinary node. */
  private static List<String> ordinaryOptions() throws IOException, InterruptedException {
    Path script = LocalNodes.home().resolve("node/select-jvm-options");
    List<String> options = new ArrayList<>();
    if (Files.exists(script)) {
      Process select = new ProcessBuilder("" + script, "" + Runtime.version().feature()).start();
      options.addAll(select.inputReader().readAllLines());
      if (select.waitFor() != 0) {
        throw new IOException(script + " failed: " + select.errorReader().readLine());
      }
    }
    if (!System.getProperty("os.name").equals("Linux")) {
      // Only Linux has the option for huge pages in jvm.options.
      options.add("-XX:+IgnoreUnrecognizedVMOptions");
    }
    return options;
  }

  /**
   * Starts all nodes and waits until they are ready.
   *
   * @throws IOException if one of them doesn't get ready
   */
  void start() throws IOException, InterruptedException {
    cluster.start();
    for (DemoNode node : cluster.nodes()) {
      awaitReady(node);
    }
  }

  private void awaitReady(DemoNode node) throws IOException, InterruptedException {
    long began = System.nanoTime();
    while (!client.isReady(node.url())) {
      if (!node.isRunning() || System.nanoTime() - began > START_NANOS) {
        cluster.keepData();
        List<String> log = Files.readAllLines(node.log());
        String lastLine = log.isEmpty() ? "" : ": " + log.getLast();
        throw new IOException(node.id() + " did not start, see " + node.log() + lastLine);
      }
      Thread.sleep(LOOK_EVERY_MILLIS);
    }
  }

  /** Measures how much CPU time the idle nodes use, and describes it. */
  String idleCost(Duration time) throws IOException, InterruptedException {
    List<ProcessHandle> processes =
        cluster.nodes().stream().flatMap(node -> node.handle().stream()).toList();
    IdleCost.Use before = cost.of(processes);
    Thread.sleep(time);
    return IdleCost.describe(before, cost.of(processes), processes.size(), time);
  }

  @Override
  public List<Usage> usage() {
    return cluster.nodes().stream()
        .map(node -> new Usage(node.id(), cpu(node), cost.residentBytes(node.handle())))
        .toList();
  }

  private Duration cpu(DemoNode node) {
    return node.handle()
        .flatMap(process -> process.info().totalCpuDuration())
        .orElse(Duration.ZERO)
        .plus(cpuUntilKill.getOrDefault(node, Duration.ZERO));
  }

  @Override
  public Optional<Victim> at(URI url) {
    return cluster.nodes().stream()
        .filter(node -> node.url().equals(url))
        .findFirst()
        .map(Spawned::new);
  }

  private final class Spawned implements Victim {
    private final DemoNode node;

    Spawned(DemoNode node) {
      this.node = node;
    }

    @Override
    public String id() {
      return node.id();
    }

    @Override
    public void kill() throws InterruptedException {
      Duration used = cpu(node);
      node.kill();
      cpuUntilKill.put(node, used);
    }

    @Override
    public void stop() throws IOException, InterruptedException {
      Duration used = cpu(node);
      if (!node.stop(STOP_SECONDS)) {
        cluster.keepData();
        throw new IOException(node.id() + " did not stop, see " + node.log());
      }
      cpuUntilKill.put(node, used);
    }

    @Override
    public void revive() throws IOException, InterruptedException {
      node.start();
      awaitReady(node);
    }
  }
}
