package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.EventStream;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Command;
import dchat.client.cli.common.ExitCode;
import dchat.client.demo.TourWaits.Failure;
import dchat.time.TimeOrderedIds;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * The guided tour. Users register and chat while nodes are killed until there is no majority, and
 * then restarted, and while the network is cut. Afterwards it checks every acknowledged message on
 * every node, and prints whether each promise was kept.
 */
final class FaultTour {
  /** A request that takes longer is repeated, as long as the nodes make progress. */
  private static final Duration ATTEMPT = Duration.ofSeconds(30);

  /** How long to wait for a message without a majority. It must not be committed in this time. */
  private static final Duration NO_MAJORITY = Duration.ofSeconds(2);

  /** Between a writer's messages, so that a small machine has time for elections and restarts. */
  private static final Duration PAUSE = Duration.ofMillis(20);

  private static final int WRITERS = 4;
  private static final ConversationId ROOM = ConversationId.GENERAL;
  private static final String PASSWORD = "a tour of faults";

  /**
   * A part of the tour. Returns the duration to show in the checklist. An {@link IOException} means
   * that it couldn't finish, which proves nothing about the promise.
   */
  private interface Scene {
    Duration play() throws Failure, IOException, InterruptedException;
  }

  private record Chapter(String heading, String promise, Scene scene) {}

  private final DemoCluster cluster;
  private final ClusterClient client;
  private final TourScreen screen;
  private final TimeOrderedIds ids = new TimeOrderedIds(InstantSource.system());
  private final Map<String, Session> sessions = new HashMap<>();
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
  private final List<DemoNode> dead = new ArrayList<>();
  private final TourHistory streamed = new TourHistory();
  private final ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<Void>> writing = new ArrayList<>();
  private final long began;
  private final TourWaits waits;
  private Optional<EventStream> stream = Optional.empty();
  private Optional<Command.Say> unheard = Optional.empty();
  private long firstIndex;
  private volatile boolean over;

  /**
   * Creates a tour. {@code began} is the {@link System#nanoTime} at which the nodes were started.
   */
  FaultTour(
      DemoCluster cluster,
      ClusterClient client,
      TourScreen screen,
      long began,
      Supplier<StartWatch> watches) {
    this.cluster = cluster;
    this.client = client;
    this.screen = screen;
    this.began = began;
    this.waits = new TourWaits(cluster, watches);
  }

  /** Runs the tour, and returns its exit code. */
  int play() throws InterruptedException {
    List<Chapter> chapters = chapters();
    List<Duration> took = new ArrayList<>();
    int code = ExitCode.OK;
    try {
      for (Chapter chapter : chapters) {
        screen.chapter(chapter.heading());
        took.add(chapter.scene().play());
      }
    } catch (Failure e) {
      screen.failed(e.getMessage());
      code = ExitCode.FAILED;
    } catch (IOException e) {
      screen.gaveUp(e.getMessage());
      code = ExitCode.UNKNOWN;
    } finally {
      writers.shutdownNow();
      stream.ifPresent(EventStream::close);
    }
    conclude(chapters, took, code);
    return code;
  }

  private List<Chapter> chapters() {
    int size = cluster.nodes().size();
    List<Chapter> chapters = new ArrayList<>();
    chapters.add(
        new Chapter(
            size + " nodes start", size + " nodes start and agree on a leader", this::start));
    chapters.add(
        new Chapter(
            "Three people register and sign in",
            "accounts are created; nobody else can use their names",
            this::register));
    chapters.add(
        new Chapter(
            "They chat; " + WRITERS + " more users post messages from here to the end",
            "a message is committed once a majority has it on disk",
            this::talk));
    chapters.add(
        new Chapter(
            "The leader dies (kill -9)",
            "the leader is killed: the next message is committed",
            () -> loseLeader("are you still there?", "still here. A short pause, nothing else")));
    if (size > 3) {
      chapters.add(
          new Chapter(
              "Its successor dies, too",
              "its successor is killed, too: the next message is committed",
              () -> loseLeader("and now?", "three of five are a majority")));
    }
    chapters.add(
        new Chapter(
            "One more dies: there is no majority",
            "without a majority nothing is acknowledged, but reading works",
            this::loseMajority));
    chapters.add(
        new Chapter(
            "The dead nodes come back", "the dead nodes come back and catch up", this::restart));
    chapters.add(
        new Chapter(
            "The network is cut: the leader is alone, but keeps running",
            "a cut-off leader acknowledges nothing, and the majority goes on",
            this::partition));
    chapters.add(
        new Chapter(
            "Every message is checked on every node",
            "every node has every message once, in order",
            this::audit));
    return chapters;
  }

  private Duration start() throws Failure, IOException, InterruptedException {
    ClusterStatus status = waits.await("no leader", () -> cluster.ledStatus(client));
    firstIndex = status.commitIndex();
    screen.note("%s leads, term %d".formatted(status.leader().orElse("?"), status.term()));
    stream = Optional.of(client.events(OptionalLong.of(firstIndex), this::onEvent));
    return since(began);
  }

  private void onEvent(StreamEvent event) {
    if (event instanceof StreamEvent.Happened happened) {
      streamed.add(happened.event());
    }
  }

  private Duration register() throws Failure, IOException, InterruptedException {
    long began = System.nanoTime();
    Accounts accounts = client.accounts(ATTEMPT);
    for (String name : List.of("ann", "bob", "carol")) {
      screen.waiting(name + " registers");
      String registration = ids.next();
      String signIn = ids.next();
      // With --data, an earlier tour may have registered the name.
      waits.decide(name + " can't register", () -> accounts.register(name, PASSWORD, registration));
      sessions.put(
          name,
          waits.succeed(
              name + " can't sign in", () -> accounts.signIn(name, PASSWORD, true, signIn)));
    }
    Duration took = since(began);
    screen.note("ann, bob and carol have accounts on every node, their passwords only as hashes");
    var forged = new Command.Say(ids.next(), "ann", ROOM, "I am ann");
    if (!(waits.decide("no answer to a stranger", () -> client.send(forged, ATTEMPT, p -> {}))
        instanceof Outcome.Rejected(String code, String detail))) {
      throw new Failure("a stranger could post as ann");
    }
    screen.note("a stranger who claims to be ann is refused: " + code);
    return took;
  }

  private Duration talk() throws Failure, IOException, InterruptedException {
    Duration first = say("ann", "hello everybody. Is this thing replicated?");
    for (int i = 1; i <= WRITERS; i++) {
      String name = "writer" + i;
      writing.add(writers.submit(() -> write(name)));
    }
    say("bob", "on every node, they say");
    say("carol", "then let's see what happens when machines die");
    return first;
  }

  /** Posts a message, waits until it is committed, and posts the next one. */
  private Void write(String name) throws Failure, IOException, InterruptedException {
    for (int n = 1; !over; n++) {
      commit(new Command.Say(ids.next(), name, ROOM, "line " + n + " of " + name));
      Thread.sleep(PAUSE);
    }
    return null;
  }

  /** Kills the leader and returns the time until the next committed message. */
  private Duration loseLeader(String question, String answer)
      throws Failure, IOException, InterruptedException {
    DemoNode leader = leader();
    long killed = System.nanoTime();
    kill(leader, ", the leader");
    say("ann", question);
    Duration took = since(killed);
    say("bob", answer);
    screen.note(
        "%s from the kill to the next committed message; %s leads now"
            .formatted(TourScreen.seconds(took), leader().id()));
    return took;
  }

  private Duration loseMajority() throws Failure, IOException, InterruptedException {
    DemoNode leader = leader();
    DemoNode victim =
        cluster.nodes().stream()
            .filter(node -> node.isRunning() && !node.equals(leader))
            .findFirst()
            .orElseThrow();
    kill(victim, "");
    Command.Say line = new Command.Say(ids.next(), "carol", ROOM, "can anybody hear me?");
    unheard = Optional.of(line);
    long began = System.nanoTime();
    screen.pending(line.user(), line.text());
    Outcome<Reply> outcome =
        client.send(line, Optional.of(sessions.get("carol")), NO_MAJORITY, progress -> {});
    Duration took = since(began);
    if (outcome instanceof Outcome.Done || outcome instanceof Outcome.Rejected) {
      throw new Failure("without a majority, the message was acknowledged or refused");
    }
    screen.unknown(line.user(), line.text());
    screen.note(
        "not acknowledged within %s: a minority's messages could be lost"
            .formatted(TourScreen.seconds(took)));
    for (DemoNode node : cluster.nodes()) {
      if (node.isRunning()) {
        int lines = history(node).size();
        screen.note("%s still shows the history: %,d messages".formatted(node.id(), lines));
      }
    }
    return took;
  }

  private Duration restart() throws Failure, IOException, InterruptedException {
    long began = System.nanoTime();
    for (DemoNode node : dead) {
      node.start();
    }
    screen.note("starting " + String.join(", ", dead.stream().map(DemoNode::id).toList()));
    Command.Say line = unheard.orElseThrow();
    send(line);
    screen.note(
        "carol's message was sent again with the same id; it must appear only once, see below");
    for (DemoNode node : cluster.nodes()) {
      screen.waiting(node.id() + " is catching up");
      awaitCaughtUp(node);
    }
    screen.note("all have caught up, " + TourScreen.seconds(since(began)) + " after their start");
    return since(began);
  }

  private Duration partition() throws Failure, IOException, InterruptedException {
    // A node's vote is certain to count only once it is ready.
    waits.until("not all nodes are ready", () -> cluster.urls().stream().allMatch(client::isReady));
    DemoNode leader = leader();
    var line = new Command.Say(ids.next(), "ann", ROOM, "is anybody there, " + leader.id() + "?");
    var run = new PartitionRun(cluster, client, List.of(leader.id()));
    long began = System.nanoTime();
    screen.note("cut off " + leader.id() + "; ann sends it a message");
    Future<Outcome<Reply>> attempt = writers.submit(() -> sendOnlyTo(leader, line));
    waits.until("no new leader", () -> run.hasSettled() || isAcknowledgedBy(leader, attempt));
    waits.until("no outcome of ann's message", attempt::isDone);
    if (isAcknowledgedBy(leader, attempt)) {
      throw new Failure(leader.id() + " acknowledged a message while it was cut off");
    }
    screen.unknown(line.user(), line.text());
    say("bob", "the rest of us are a majority");
    Duration took = since(began);
    screen.notes(run.describe());
    run.heal();
    waits.until(leader.id() + " hasn't rejoined", run::hasRejoined);
    screen.notes(run.describeHealing());
    send(line);
    screen.note("ann's message was sent again with the same id");
    return took;
  }

  private Outcome<Reply> sendOnlyTo(DemoNode node, Command.Say line) {
    try (var alone = new ClusterClient(ClientSettings.of(List.of(node.url())))) {
      return alone.send(line, Optional.of(sessions.get(line.user())), NO_MAJORITY, p -> {});
    }
  }

  /** If the node had just lost its lead, it may redirect to one that rightly commits. */
  private static boolean isAcknowledgedBy(DemoNode node, Future<Outcome<Reply>> attempt) {
    return attempt.isDone()
        && attempt.resultNow().answer().flatMap(Reply::node).equals(Optional.of(node.id()));
  }

  private Duration audit() throws Failure, IOException, InterruptedException {
    long began = System.nanoTime();
    over = true;
    for (Future<Void> writer : writing) {
      try {
        writer.get();
      } catch (ExecutionException e) {
        if (e.getCause() instanceof Failure broken) {
          throw broken;
        }
        throw new IOException(e.getCause().getMessage(), e);
      }
    }
    String common = "";
    long last = 0;
    for (DemoNode node : cluster.nodes()) {
      awaitCaughtUp(node);
      TourHistory history = history(node);
      String fingerprint = check(node.id(), history, acknowledged);
      if (!common.isEmpty() && !common.equals(fingerprint)) {
        throw new Failure(node.id() + " has a different history from the previous nodes");
      }
      common = fingerprint;
      last = history.last();
    }
    long end = last;
    screen.waiting("the event stream catches up");
    waits.until("the event stream hasn't caught up", () -> streamed.last() >= end);
    if (!check("stream", streamed, acknowledged).equals(common)) {
      throw new Failure("the event stream has a different history from the nodes");
    }
    waits.requireNoCrash();
    return since(began);
  }

  /** Returns the fingerprint of a history without faults. */
  private String check(String who, TourHistory history, Map<String, Long> expected) throws Failure {
    List<String> faults = history.faults(expected);
    if (!faults.isEmpty()) {
      throw new Failure(
          "%s: %s%s"
              .formatted(
                  who,
                  faults.getFirst(),
                  faults.size() > 1 ? ", and " + (faults.size() - 1) + " more" : ""));
    }
    String fingerprint = history.fingerprint();
    screen.note(
        String.format(
            Locale.ROOT,
            "%-6s has all %,d messages, each once, in order SHA-256 %s",
            who,
            expected.size(),
            fingerprint));
    return fingerprint;
  }

  private void conclude(List<Chapter> chapters, List<Duration> took, int code) {
    screen.checklistHead();
    for (int i = 0; i < chapters.size(); i++) {
      String promise = chapters.get(i).promise();
      if (i < took.size()) {
        screen.passed(promise, took.get(i));
      } else if (i == took.size() && code == ExitCode.FAILED) {
        screen.notPassed(promise);
      } else {
        screen.notReached(promise);
      }
    }
    boolean good = code == ExitCode.OK;
    String trouble =
        code == ExitCode.FAILED
            ? "a guarantee was broken"
            : "the tour couldn't finish; the machine may be overloaded";
    if (!good) {
      cluster.keepData();
    }
    screen.verdict(
        good,
        good
            ? String.format(
                Locale.ROOT,
                "%,d messages acknowledged, %d nodes killed, nothing lost, nothing duplicated, %s"
                    + " in total",
                acknowledged.size(),
                dead.size(),
                TourScreen.seconds(since(began)))
            : trouble + ". The nodes' logs are in " + cluster.data());
  }

  private Duration say(String user, String text) throws Failure, IOException, InterruptedException {
    long began = System.nanoTime();
    send(new Command.Say(ids.next(), user, ROOM, text));
    return since(began);
  }

  private void send(Command.Say line) throws Failure, IOException, InterruptedException {
    screen.pending(line.user(), line.text());
    screen.committed(commit(line), line.user(), line.text());
  }

  /** Returns the index of the committed message. */
  private long commit(Command.Say line) throws Failure, IOException, InterruptedException {
    Optional<Session> session = Optional.ofNullable(sessions.get(line.user()));
    Reply committed =
        waits.succeed(
            "'" + line.text() + "' was not committed",
            () -> client.send(line, session, ATTEMPT, progress -> {}));
    acknowledged.put(line.id(), committed.index());
    return committed.index();
  }

  private void kill(DemoNode node, String what) throws InterruptedException {
    node.kill();
    dead.add(node);
    screen.note(
        "killed %s%s; %d of %d nodes left"
            .formatted(node.id(), what, cluster.alive().size(), cluster.nodes().size()));
  }

  /** Returns the leader, after waiting for an election if necessary. */
  private DemoNode leader() throws Failure, IOException, InterruptedException {
    return waits.await(
        "no leader",
        () ->
            cluster
                .ledStatus(client)
                .flatMap(ClusterStatus::leader)
                .flatMap(cluster::node)
                .filter(DemoNode::isRunning));
  }

  /** Waits until a node has applied everything acknowledged so far. */
  private void awaitCaughtUp(DemoNode node) throws Failure, IOException, InterruptedException {
    long goal = acknowledged.values().stream().mapToLong(Long::longValue).max().orElse(0);
    waits.await(
        node.id() + " hasn't caught up",
        () ->
            cluster.states(client).stream()
                .filter(status -> status.node().equals(node.id()) && status.appliedIndex() >= goal)
                .findFirst());
  }

  private TourHistory history(DemoNode node) throws Failure, IOException, InterruptedException {
    return waits.await(
        node.id() + " hasn't returned its history",
        () -> {
          TourHistory history = new TourHistory();
          return client.messages(node.url(), firstIndex, history::add).answer().map(any -> history);
        });
  }

  private static Duration since(long began) {
    return Duration.ofNanos(System.nanoTime() - began);
  }
}
