package dchat.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.export.ExportCommand;
import dchat.net.ProxyRules;
import dchat.node.config.CommandRunner;
import dchat.node.config.NodeConfig;
import dchat.node.config.NodeSettings;
import dchat.node.config.StartException;
import dchat.node.inspect.InspectCommand;
import dchat.node.recover.RecoverCommand;
import dchat.node.remove.RemoveCommand;
import dchat.node.restore.RestoreCommand;
import dchat.node.setup.SetupCommand;
import dchat.storage.StorageException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The command line of a node: turns options into settings, runs a node and returns its exit code.
 */
@Command(
    name = "dchat node",
    description = "Run one node of a chat cluster until it is stopped.",
    sortOptions = false,
    footer = {
      "",
      "Examples:",
      "  dchat node --config /etc/dchat/dchat.conf",
      "  dchat node --config /etc/dchat/dchat.conf --check",
      "  dchat node --join http://10.0.0.10:9000 --id node3 --cluster-name chat",
      "",
      "Options override the configuration file, which overrides the defaults.",
      "Exit codes: 0 stopped by SIGTERM or SIGINT, 1 crashed or can't start or continue,",
      "2 wrong options or configuration, 3 out of memory."
    })
final class Main implements Callable<Integer> {
  static final int STOPPED = 0;
  static final int FAILED = 1;
  static final int BAD_SETTINGS = 2;
  private static final int GAVE_UP = -1;
  private static final StopReason.Failed HANGUP = new StopReason.Failed("it received SIGHUP");

  /** How long a node's ports may stay in use after it has stopped to start again. */
  private static final Duration PORTS_FREE_WITHIN = Duration.ofSeconds(30);

  private static final Logger log = LoggerFactory.getLogger(Main.class);

  @Spec private CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  private boolean help;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The configuration file. reference.conf lists all settings.")
  private Optional<Path> file;

  @Option(
      names = "--check",
      description =
          "Report what a start would refuse, and exit. The node may be running. Doesn't check"
              + " whether ports are free, and contacts neither PostgreSQL nor other nodes.")
  private boolean check;

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "The node's name, unique in the cluster.")
  private Optional<String> id;

  @Option(
      names = "--peers",
      paramLabel = "PEERS",
      description =
          "The other members, separated by commas: id=host:port or host:port, with their raft"
              + " ports.")
  private Optional<String> peers;

  @Option(
      names = "--join",
      paramLabel = "URLS",
      description =
          "Join a running cluster: http://host:port of one or more of its nodes, separated by"
              + " commas.")
  private Optional<String> join;

  @Option(
      names = "--observer",
      description = "With --join: keep a full copy to serve more readers, and never vote.")
  private boolean observer;

  @Option(names = "--data", paramLabel = "DIR", description = "The folder for its databases.")
  private Optional<String> data;

  @Option(names = "--http-host", paramLabel = "HOST", description = "Interface for clients.")
  private Optional<String> httpHost;

  @Option(names = "--http-port", paramLabel = "PORT", description = "Port for clients.")
  private Optional<Integer> httpPort;

  @Option(
      names = "--raft-host",
      paramLabel = "HOST",
      description = "The host name or address at which the other nodes reach this one.")
  private Optional<String> raftHost;

  @Option(names = "--raft-port", paramLabel = "PORT", description = "Port for the other nodes.")
  private Optional<Integer> raftPort;

  @Option(
      names = "--cluster-name",
      paramLabel = "NAME",
      description = "The cluster's name, the same on all nodes.")
  private Optional<String> clusterName;

  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      description = "error, warn, info, debug or trace.")
  private Optional<String> logLevel;

  public static void main(String[] args) {
    // Otherwise numbers in SQL, settings and messages would get local digits and separators.
    Locale.setDefault(Locale.US);
    ProxyRules.allowCredentials();
    // The JDK's java.security sets this property, which takes precedence over the JVM option.
    Optional.ofNullable(System.getProperty("sun.net.inetaddr.negative.ttl"))
        .ifPresent(ttl -> Security.setProperty("networkaddress.cache.negative.ttl", ttl));
    System.exit(
        switch (args.length == 0 ? "" : args[0]) {
          case "inspect" -> tool(new InspectCommand(System.out), args);
          case "restore" -> tool(new RestoreCommand(System.out), args);
          case "setup" -> tool(new SetupCommand(System.out, InstantSource.system()), args);
          case "recover" -> tool(new RecoverCommand(System.out), args);
          case "export" -> tool(new ExportCommand(System.out, System.err), args);
          case "remove" -> tool(new RemoveCommand(System.out), args);
          default -> {
            Thread.currentThread().setUncaughtExceptionHandler(Main::crash);
            yield run(args, System.err);
          }
        });
  }

  /** Without its main thread, a node would neither start again nor exit. */
  private static void crash(Thread main, Throwable error) {
    error.printStackTrace();
    Crash.exit(main, error);
  }

  private static int tool(Object command, String[] args) {
    String[] rest = Arrays.copyOfRange(args, 1, args.length);
    return CommandRunner.run(args[0], command, rest, System.err);
  }

  static int run(String[] args, PrintStream err) {
    return commandLine(err).execute(args);
  }

  /** Parses a node's options, and starts it when executed. */
  static CommandLine commandLine(PrintStream err) {
    return CommandRunner.parser(new Main())
        .setParameterExceptionHandler((e, arguments) -> refuse(err, e.getMessage(), BAD_SETTINGS))
        .setExecutionExceptionHandler((e, command, result) -> explain(err, e));
  }

  @Override
  public Integer call() throws InterruptedException {
    MemoryLimit.ofThisProcess().ifPresent(MemoryLimit::check);
    NodeSettings settings = NodeSettings.from(NodeConfig.load(file, options()));
    settings.logOutput().use(settings.logLevel());
    if (check) {
      Node.check(settings);
      spec.commandLine().getOut().println("The configuration of " + settings.id() + " is valid.");
      return STOPPED;
    }
    AtomicReference<Optional<Node>> running = new AtomicReference<>(Optional.empty());
    AtomicBoolean stopping = new AtomicBoolean();
    CompletableFuture<Integer> code = new CompletableFuture<>();
    stopOnSignal(settings, running, stopping, code);
    HeapTrimmer.start();
    try {
      code.complete(run(settings, running, stopping));
    } catch (Exception e) {
      // Pekko also throws checked exceptions, although it doesn't declare them.
      code.complete(FAILED);
      throw e;
    }
    return code.join();
  }

  /**
   * Runs the node until it stops for good. If another node has quarantined it, it starts again. If
   * its data contradicts the chat or the majority, it keeps that data aside and starts again
   * without.
   */
  static int run(
      NodeSettings settings, AtomicReference<Optional<Node>> running, AtomicBoolean stopping)
      throws InterruptedException {
    Node node = Node.start(settings);
    var repairs = new RepairPauses();
    while (true) {
      running.set(Optional.of(node));
      StopReason reason = node.awaitEnd();
      running.set(Optional.empty());
      switch (reason) {
        case StopReason.Asked asked -> {
          return STOPPED;
        }
        case StopReason.Failed failed -> {
          return FAILED;
        }
        case StopReason.Contradicted(var why, var cluster) -> node.lifecycle().repair(cluster);
        case StopReason.Outvoted(var why, var cluster) -> {
          pauseBeforeRepair(settings, repairs.next(System.nanoTime()));
          node.lifecycle().repair(cluster);
        }
      }
      if (stopping.get()) {
        // A signal can't change the reason of a stop that is already under way.
        return STOPPED;
      }
      node = startAgain(settings);
    }
  }

  private static void pauseBeforeRepair(NodeSettings settings, Duration pause)
      throws InterruptedException {
    if (pause.isPositive()) {
      log.error(
          "{} differs again and again, so it waits {} minutes before the next repair. Replace its"
              + " disk or machine",
          settings.id(),
          pause.toMinutes());
      Thread.sleep(pause);
    }
  }

  private static Node startAgain(NodeSettings settings) throws InterruptedException {
    long giveUpAtNanos = System.nanoTime() + PORTS_FREE_WITHIN.toNanos();
    while (true) {
      try {
        return Node.start(settings);
      } catch (StartException.InTheWay e) {
        if (System.nanoTime() - giveUpAtNanos >= 0) {
          throw e;
        }
        TimeUnit.MILLISECONDS.sleep(500);
      }
    }
  }

  /**
   * Stops the node on a signal, then ends the process with the node's exit code instead of the
   * JVM's code for a signal. A node that is still looking for a cluster has nothing to stop.
   */
  private static void stopOnSignal(
      NodeSettings settings,
      AtomicReference<Optional<Node>> running,
      AtomicBoolean stopping,
      CompletableFuture<Integer> code) {
    Duration within = settings.stopWithin();
    Thread hook =
        new Thread(
            () -> {
              if (code.isDone()) {
                return;
              }
              String exiting = exitingThread();
              boolean isAsked = exiting.matches("SIG(TERM|INT) handler");
              if (!isAsked && !exiting.equals("SIGHUP handler")) {
                Crash.exit("thread " + exiting + " ended the JVM");
              }
              stopping.set(true);
              Optional<Node> node = running.get();
              if (node.isEmpty() && isAsked) {
                log.info("{} stopped by a signal before it had started", settings.id());
                Runtime.getRuntime().halt(STOPPED);
              } else if (node.isEmpty()) {
                log.error("{} stopped: {}", settings.id(), HANGUP.why());
                Runtime.getRuntime().halt(FAILED);
              }
              node.get().stop(isAsked ? new StopReason.Asked("signal") : HANGUP);
              Integer ended =
                  code.completeOnTimeout(GAVE_UP, within.toMillis(), TimeUnit.MILLISECONDS).join();
              if (ended == GAVE_UP) {
                log.error(
                    "{} didn't stop within {} s, so the process ends now",
                    settings.id(),
                    within.toSeconds());
              }
              Runtime.getRuntime().halt(ended == STOPPED && isAsked ? STOPPED : FAILED);
            },
            "stop-on-signal");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /**
   * Returns the name of the thread that has started the shutdown hooks. The JVM names it after the
   * signal, if there was one. The only API for signals, {@code sun.misc.Signal}, is unsupported.
   */
  private static String exitingThread() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> Arrays.toString(thread.getValue()).contains("lang.Shutdown.runHooks("))
        .map(thread -> thread.getKey().getName())
        .findAny()
        .orElse("(unknown)");
  }

  private static int explain(PrintStream err, Exception e) {
    return switch (e) {
      case StartException.BadSettings bad -> refuse(err, bad.getMessage(), BAD_SETTINGS);
      case StartException.InTheWay inTheWay -> refuse(err, inTheWay.getMessage(), FAILED);
      case StorageException storage -> refuse(err, storage.getMessage(), FAILED);
      default -> {
        e.printStackTrace(err);
        yield refuse(err, "failed to start: " + e, FAILED);
      }
    };
  }

  private static int refuse(PrintStream err, String line, int code) {
    err.println("dchat node: " + line.replaceAll("\\s*\\R\\s*", " "));
    return code;
  }

  Config options() {
    Map<String, Object> given = new HashMap<>();
    id.ifPresent(value -> given.put("dchat.node.id", value));
    peers.ifPresent(value -> given.put("dchat.node.peers", value));
    join.ifPresent(value -> given.put("dchat.node.join", value));
    if (observer) {
      given.put("dchat.node.observer", true);
    }
    data.ifPresent(value -> given.put("dchat.node.data", value));
    httpHost.ifPresent(value -> given.put("dchat.http.host", value));
    httpPort.ifPresent(value -> given.put("dchat.http.port", value));
    raftHost.ifPresent(value -> given.put("dchat.raft.host", value));
    raftPort.ifPresent(value -> given.put("dchat.raft.port", value));
    clusterName.ifPresent(value -> given.put("dchat.node.cluster-name", value));
    logLevel.ifPresent(value -> given.put("dchat.node.log-level", value));
    return ConfigFactory.parseMap(given, "command line");
  }
}
