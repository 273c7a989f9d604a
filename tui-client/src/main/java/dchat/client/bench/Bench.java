package dchat.client.bench;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.cli.common.Answers;
import dchat.client.cli.common.DurationConverter;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.NodesOption;
import dchat.client.cli.common.OutputOption;
import dchat.client.demo.DemoCluster;
import dchat.client.local.Shell;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures how fast the cluster is. */
@Command(
    name = "bench",
    description = {
      "Put load on a cluster, and measure throughput and latency.",
      "Writes to new rooms (bench-001, ...). Its rooms and accounts aren't deleted afterwards."
    },
    footer = {
      "",
      "Examples:",
      "  dchat bench --spawn 3 --duration 30s",
      "  dchat bench --spawn 3 --people 1000 --warmup 40s --failover 4",
      "  dchat bench --node 10.0.0.10:9000 --rate 500 -o json",
      "",
      "Latency is the time from when a request should have been sent until its answer arrived,",
      "including retries. Errors are requests that failed even after retries. Ctrl-C reports the"
          + " results so far."
    })
public final class Bench implements Callable<Integer> {
  private static final long LAST_WORDS_SECONDS = 10;

  @Spec private CommandSpec spec;
  @Mixin private NodesOption nodes;
  @Mixin private LoadOptions load;

  @Option(
      names = "--spawn",
      paramLabel = "N",
      description = "Start N nodes (3 or 5) on this machine, and stop them afterwards.")
  private Optional<Integer> spawn = Optional.empty();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Where spawned nodes keep their data. Default: a temporary folder.")
  private Optional<Path> data = Optional.empty();

  @Option(
      names = "--node-java-opts",
      paramLabel = "OPTS",
      defaultValue = "",
      description =
          "More JVM options for spawned nodes, separated by spaces, in one argument. Default: the"
              + " ones in node/jvm.options.")
  private String nodeJavaOptions;

  @Option(
      names = "--node-jar",
      paramLabel = "FILE",
      description = "The dchat-node.jar to spawn, to compare versions. Default: this version's.")
  private Optional<Path> nodeJar = Optional.empty();

  @Option(
      names = "--idle",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "After the load, leave the spawned nodes idle for this time, and measure how much CPU"
              + " they cost.")
  private Optional<Duration> idle = Optional.empty();

  @Mixin private OutputOption output;

  @Option(
      names = "--histogram-log",
      paramLabel = "FILE",
      description = "Write latencies second by second in HdrHistogram's log format.")
  private Optional<Path> histogramLog = Optional.empty();

  @Override
  public Integer call() throws IOException, InterruptedException {
    LoadPlan plan = load.plan(spec, spawn.isPresent());
    check(plan);
    if (spawn.isEmpty()) {
      try (ClusterClient client = nodes.connect()) {
        return measure(plan, client, Optional.empty());
      }
    }
    boolean people = plan.people() > 0;
    List<String> jvm = new ArrayList<>(people ? People.NODE_OPTIONS : List.of());
    Pattern.compile("\\s+")
        .splitAsStream(nodeJavaOptions)
        .filter(o -> !o.isEmpty())
        .forEach(jvm::add);
    try (DemoCluster cluster =
            BenchNodes.prepare(spawn.get(), data, nodeJar, people, jvm, this::onDeath);
        ClusterClient client = new ClusterClient(patient(cluster.clientSettings()))) {
      warnOfMemory(cluster.data());
      say("starting " + spawn.get() + " nodes, data in " + cluster.data() + " ...");
      BenchNodes spawned = new BenchNodes(cluster, client);
      spawned.start();
      return measure(plan, client, Optional.of(spawned));
    }
  }

  /** An overloaded node makes new connections wait, which must not end the run. */
  private static ClientSettings patient(ClientSettings usual) {
    Duration timeout = Duration.ofSeconds(60);
    return new ClientSettings(
        usual.seeds(),
        usual.publicAddress(),
        timeout,
        timeout,
        usual.maxHops(),
        usual.firstPause(),
        usual.longestPause(),
        usual.trust(),
        usual.adminToken());
  }

  private void check(LoadPlan plan) {
    if (spawn.isPresent() && spawn.get() != 3 && spawn.get() != 5) {
      throw new ParameterException(spec.commandLine(), "--spawn must be 3 or 5");
    }
    if (spawn.isPresent() && nodes.isGiven()) {
      throw new ParameterException(spec.commandLine(), "use --spawn or --node, not both");
    }
    if (spawn.isEmpty()
        && (data.isPresent()
            || idle.isPresent()
            || nodeJar.isPresent()
            || !nodeJavaOptions.isBlank())) {
      throw new ParameterException(
          spec.commandLine(), "--data, --idle, --node-jar and --node-java-opts need --spawn");
    }
    if (nodeJar.filter(file -> !Files.isRegularFile(file)).isPresent()) {
      throw new ParameterException(
          spec.commandLine(), "--node-jar: there is no file " + nodeJar.get());
    }
    Optional<Path> folder = histogramLog.map(file -> file.toAbsolutePath().getParent());
    if (folder.filter(f -> !Files.isDirectory(f)).isPresent()) {
      throw new ParameterException(
          spec.commandLine(), "--histogram-log: there is no folder " + folder.get());
    }
    Optional<URI> encrypted =
        spawn.isPresent() || plan.people() > 0
            ? Optional.empty()
            : nodes.addresses().stream().filter(n -> !n.getScheme().equals("http")).findFirst();
    if (encrypted.isPresent()) {
      throw new ParameterException(
          spec.commandLine(), encrypted.get() + ": bench supports https only with --people");
    }
  }

  /**
   * Warns about a data folder in memory, where fsync costs nothing and the results would be too
   * good.
   */
  private void warnOfMemory(Path folder) throws IOException {
    String type = Files.getFileStore(folder).type();
    if (type.equals("tmpfs") || type.equals("ramfs")) {
      Answers.complain(
          spec,
          folder
              + " is in memory, so writes are faster than on any disk; choose another folder with"
              + " --data");
    }
  }

  private void onDeath(String words) {
    Answers.complain(spec, words);
  }

  /** Returns where to print texts for people. With JSON, the output contains nothing else. */
  private PrintWriter texts() {
    return output.isJson() ? spec.commandLine().getErr() : spec.commandLine().getOut();
  }

  private void say(String line) {
    texts().println(line);
    texts().flush();
  }

  private int measure(LoadPlan plan, ClusterClient client, Optional<BenchNodes> spawned)
      throws IOException, InterruptedException {
    BenchProgress progress = new BenchProgress(texts(), Shell.isTerminal(output.isJson() ? 2 : 1));
    Victims victims = spawned.map(Victims.class::cast).orElseGet(Victims::none);
    LoadRun run = new LoadRun(plan, client, victims, histogramLog, progress);
    CountDownLatch reported = new CountDownLatch(1);
    Thread onInterrupt = new Thread(() -> abort(run, reported), "bench-end");
    Runtime.getRuntime().addShutdownHook(onInterrupt);
    try {
      say(LoadOptions.describe(plan));
      LoadRun.Result result = run.run();
      progress.clear();
      return switch (result) {
        case LoadRun.Result.NoLeader(String why) -> Answers.fail(spec, why, ExitCode.NO_LEADER);
        case LoadRun.Result.Measured(Report report) -> tell(report, spawned);
      };
    } finally {
      progress.clear();
      spec.commandLine().getOut().flush();
      reported.countDown();
      removeHook(onInterrupt);
    }
  }

  /** Handles Ctrl-C: the process ends after it has reported the results so far. */
  private static void abort(LoadRun run, CountDownLatch reported) {
    run.abort();
    try {
      reported.await(LAST_WORDS_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The hook is already running.
    }
  }

  private int tell(Report report, Optional<BenchNodes> spawned)
      throws IOException, InterruptedException {
    report.lines().forEach(texts()::println);
    if (idle.isPresent() && spawned.isPresent()) {
      say(spawned.get().idleCost(idle.get()));
    }
    if (output.isJson()) {
      spec.commandLine().getOut().println(report.json());
    }
    if (!report.hasResults()) {
      return Answers.fail(spec, "no request was answered during the measurement", ExitCode.FAILED);
    }
    if (report.hasWrongDeliveries()) {
      return Answers.fail(spec, "not every stream got each of its messages once", ExitCode.FAILED);
    }
    return ExitCode.OK;
  }
}
