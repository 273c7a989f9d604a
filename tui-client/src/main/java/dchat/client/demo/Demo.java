package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.cli.common.ExitCode;
import dchat.client.cli.common.NameOption;
import dchat.client.local.NameFile;
import dchat.client.tui.ChatSession;
import dchat.client.tui.Programs;
import dchat.client.tui.ScreenChat;
import dchat.client.tui.files.SettingsFile;
import dchat.client.tui.text.Theme;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Starts a whole cluster on this machine, to chat in it and to test what happens when nodes fail.
 */
@Command(
    name = "demo",
    description = {
      "Start a cluster on this machine and chat in it.",
      "Try /kill leader and /cut leader to see what happens when nodes fail.",
      "Without a terminal, runs the guided tour, like --script faults."
    },
    footer = {
      "",
      "Examples:",
      "  dchat demo",
      "  dchat demo --script faults --nodes 5",
      "",
      "While it runs, join the conversation with 'dchat chat' in another terminal.",
      "Exit codes of a script: 0 every guarantee held, 1 a guarantee was broken,",
      "3 it couldn't finish, for example on an overloaded machine."
    })
public final class Demo implements Callable<Integer> {
  private static final Duration BOTS_IDLE_AFTER = Duration.ofMinutes(2);

  @Spec private CommandSpec spec;
  @Mixin private NameOption name;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "3",
      description = "How many nodes: 3 or 5. Default: ${DEFAULT-VALUE}.")
  private int size;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Keep the chat in this folder; implies --empty. By default, it is deleted on exit.")
  private Optional<Path> data = Optional.empty();

  /** The scripts that can run instead of the chat. */
  enum Script {
    FAULTS
  }

  @Option(
      names = "--script",
      paramLabel = "NAME",
      description =
          "Run a script instead of the chat. faults: a guided tour that kills nodes until there is"
              + " no majority, restarts them, cuts the network, and checks every message on every"
              + " node. Best with --nodes 5.")
  private Optional<Script> script = Optional.empty();

  @Option(
      names = "--browser",
      description = "Open the chat in your browser instead of this terminal.")
  private boolean browser;

  @Option(names = "--empty", description = "Start as a guest, without sample messages or bots.")
  private boolean empty;

  private final List<String> lastWords = new CopyOnWriteArrayList<>();
  private volatile Consumer<String> onDeath = words -> {};

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (size != 3 && size != 5) {
      throw new ParameterException(spec.commandLine(), "--nodes must be 3 or 5");
    }
    Optional<String> me = name.given();
    PrintWriter out = spec.commandLine().getOut();
    boolean screen = ScreenChat.isPossible();
    boolean tour = !browser && !screen || script.isPresent();
    boolean sample = !tour && !empty && data.isEmpty();
    List<String> options = sample ? List.of(DemoAccounts.NODE_OPTION) : List.of();
    try (DemoControl control = DemoControl.prepare();
        DemoCluster cluster =
            DemoCluster.prepare(0, size, data, Optional.of(control.url()), options, this::onDeath);
        Traffic traffic = new Traffic(cluster, BOTS_IDLE_AFTER);
        ClusterClient client = new ClusterClient(ClientSettings.of(cluster.urls()))) {
      if (!cluster.hasUsualPorts()) {
        out.println(
            "the default ports are in use; join from another terminal with: "
                + cluster.howToJoin());
      }
      Optional<DemoGuide> guide =
          sample ? Optional.of(new DemoGuide(cluster, client, traffic)) : Optional.empty();
      long began = System.nanoTime();
      if (tour) {
        tourScreen(out, screen).title("DChat, a guided tour of what happens when machines die");
        if (script.isEmpty()) {
          out.println("The chat needs a terminal or --browser. This tour reads no input.");
        }
        cluster.start();
      } else {
        cluster.startMajorityFirst(
            url -> client.isReady(url) && guide.filter(DemoGuide::isJoining).isEmpty());
      }
      // The terminal chat opens at once and connects as soon as a node answers.
      int enough = tour ? size : size / 2 + 1;
      if ((tour || browser) && !awaitReady(enough, cluster, client, out, screen)) {
        return tour ? ExitCode.UNKNOWN : ExitCode.FAILED;
      }
      if (tour) {
        return new FaultTour(cluster, client, tourScreen(out, screen), began, StartWatch::new)
            .play();
      }
      URI page = sample ? control.ownersPage(cluster) : control.page(cluster);
      var commands = new DemoCommands(cluster, client, page, guide);
      onDeath = commands::onDeath;
      control.serve(cluster, commands);
      if (browser) {
        me.filter(any -> sample)
            .ifPresent(given -> Thread.startVirtualThread(() -> commands.join(given)));
        inBrowser(page, sample ? redirectTo(page, cluster.data()) : page, commands, out);
      } else {
        chat(client, me, commands);
      }
      out.print("stopping the nodes ...");
      out.flush();
      data.ifPresent(d -> lastWords.add("the chat is stored in " + d));
    } catch (IOException e) {
      if (!tour) {
        throw e;
      }
      spec.commandLine().getErr().println("dchat: the tour couldn't start: " + e.getMessage());
      return ExitCode.UNKNOWN;
    } finally {
      if (screen) {
        out.print("\r\u001b[K");
      }
      lastWords.forEach(out::println);
      out.flush();
    }
    return ExitCode.OK;
  }

  private static TourScreen tourScreen(PrintWriter out, boolean terminal) {
    return new TourScreen(out, terminal, Theme.fromEnvironment() != Theme.NONE);
  }

  private void onDeath(String words) {
    lastWords.add(words);
    onDeath.accept(words);
  }

  /**
   * Returns a private file that leads to the page. The page's URL signs the owner in, and other
   * users can read a browser's arguments.
   */
  private static URI redirectTo(URI page, Path data) throws IOException {
    // A browser that is installed as a snap can read neither /tmp nor hidden files.
    Path snap = Path.of(System.getProperty("user.home"), "snap");
    Path file =
        Files.createTempFile(
            Files.isWritable(snap) ? snap.getParent() : data, "dchat-demo-", ".html");
    file.toFile().deleteOnExit();
    String html = "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url=" + page + "\">";
    return Files.writeString(file, html).toUri();
  }

  /** Prints reports about the nodes until the program is stopped. */
  private static void inBrowser(URI page, URI toOpen, DemoCommands commands, PrintWriter out)
      throws InterruptedException {
    out.println("DChat is running: " + page);
    out.println("Press Ctrl-C to stop it.");
    out.flush();
    commands.reportTo(text -> out.printf("%s%n", text).flush());
    Programs.open(toOpen.toString());
    new CountDownLatch(1).await();
  }

  private void chat(ClusterClient client, Optional<String> me, DemoCommands commands)
      throws IOException, InterruptedException {
    NameFile names = NameFile.of(System.getenv());
    // Don't store an outbox or session: the cluster ends with the demo, and tomorrow a different
    // one may use the default ports.
    ScreenChat.run(
        new ChatSession(
            client,
            me.or(names::read),
            Optional.empty(),
            names,
            Optional.empty(),
            SettingsFile.of(System.getenv()),
            Optional.empty(),
            commands));
  }

  private boolean awaitReady(
      int enough, DemoCluster cluster, ClusterClient client, PrintWriter out, boolean spinner)
      throws IOException, InterruptedException {
    if (!spinner) {
      out.println("starting " + size + " nodes ...");
      out.flush();
    }
    long began = System.nanoTime();
    String clear = spinner ? "\r\u001b[K" : "";
    BooleanSupplier isOver =
        () -> {
          long ready = cluster.nodes().stream().filter(n -> client.isReady(n.url())).count();
          if (spinner) {
            long seconds = (System.nanoTime() - began) / 1_000_000_000;
            out.printf("%sstarting %d nodes: %d ready, %d s", clear, size, ready, seconds).flush();
          }
          return ready >= enough || cluster.nodes().stream().anyMatch(DemoNode::hasDiedByItself);
        };
    boolean inTime =
        StartWatch.await(cluster, isOver, text -> out.printf("%s%s%n", clear, text).flush());
    out.append(clear).flush();
    Optional<DemoNode> dead =
        cluster.nodes().stream().filter(DemoNode::hasDiedByItself).findFirst();
    if (!inTime || dead.isPresent()) {
      explainFailure(cluster, dead);
      return false;
    }
    return true;
  }

  private void explainFailure(DemoCluster cluster, Optional<DemoNode> dead) throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    err.println();
    cluster.keepData();
    if (dead.isEmpty()) {
      err.println("dchat: the nodes didn't become ready; the logs are in " + cluster.data());
      return;
    }
    List<String> log = Files.readAllLines(dead.get().log());
    err.println(
        "dchat: " + dead.get().id() + " did not start: " + (log.isEmpty() ? "" : log.getLast()));
  }
}
