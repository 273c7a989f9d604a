package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.Outcome;
import dchat.client.api.Session;
import dchat.client.api.cluster.ClusterStatus;
import dchat.client.tui.Host;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Commands that act on the nodes of a demo from inside its chat. */
public final class DemoCommands implements Host {
  private static final List<Model.ExtraCommand> LIST =
      List.of(
          new Model.ExtraCommand(
              "kill", "/kill leader, /kill nodeN", "kill a node, like a power failure"),
          new Model.ExtraCommand("start", "/start nodeN", "start a node that was killed"),
          new Model.ExtraCommand("pause", "/pause leader, /pause nodeN", "freeze a node"),
          new Model.ExtraCommand("resume", "/resume nodeN", "continue a paused node"),
          new Model.ExtraCommand(
              "demo", "/demo", "show how to join from a browser or another terminal"));

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final long WAIT_MILLIS = 250;
  private static final long LOOK_EVERY_MILLIS = 50;

  private final DemoCluster cluster;
  private final ClusterClient client;
  private final URI page;
  private final Optional<DemoGuide> guide;

  /** Keeps two commands from each counting on the node that the other one kills. */
  private final Lock deciding = new ReentrantLock();

  private volatile Consumer<Msg> tell = told -> {};

  /**
   * @param page opens the chat in a browser
   */
  public DemoCommands(DemoCluster cluster, ClusterClient client, URI page) {
    this(cluster, client, page, Optional.empty());
  }

  DemoCommands(DemoCluster cluster, ClusterClient client, URI page, Optional<DemoGuide> guide) {
    this.guide = guide;
    this.cluster = cluster;
    this.client = client;
    this.page = page;
  }

  @Override
  public List<Model.ExtraCommand> commands() {
    return LIST;
  }

  @Override
  public Optional<String> loss() {
    return cluster.isTemporary()
        ? Optional.of(
            "leaving deletes the rooms, accounts and messages of this demo"
                + " ("
                + DemoCluster.program()
                + " demo --data DIR keeps them)")
        : Optional.empty();
  }

  @Override
  public boolean hasStartedNodes() {
    return true;
  }

  @Override
  public boolean createsAccount() {
    return guide.isPresent();
  }

  @Override
  public void onInput() {
    guide.ifPresent(DemoGuide::onInput);
  }

  Optional<DemoGuide> guide() {
    return guide;
  }

  /** Returns a session of the sample chat's owner. A failure is announced. */
  Optional<Session> join(String name) {
    try {
      return guide.orElseThrow().join(name.strip(), message -> tell.accept(message));
    } catch (IOException e) {
      announce("the demo couldn't sign you in: " + e.getMessage(), true);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  private void welcome(Session session) {
    tell.accept(new Msg.CodeEnded(new Outcome.Done<>(session)));
    tell.accept(new Msg.Told("you own this chat; /demo has its link for a browser", false));
    guide.orElseThrow().suggest(tell);
  }

  /** Sets the receiver of reports about the nodes. */
  void reportTo(Consumer<Msg> consumer) {
    tell = consumer;
  }

  @Override
  public void begin(Consumer<Msg> consumer) {
    reportTo(consumer);
    if (guide.isEmpty()) {
      tell.accept(
          new Msg.Told("try /kill leader and keep chatting; /demo shows how others join", false));
    }
  }

  /** A node has ended unexpectedly. */
  void onDeath(String words) {
    tell.accept(new Msg.Told(words, true));
  }

  @Override
  public void run(Cmd.Extra command) {
    try {
      String target = command.arguments().replaceFirst("^(\\d)$", "node$1");
      Optional<DemoNode> node = cluster.node(target);
      boolean stops = List.of("kill", "pause").contains(command.name());
      if (command.name().equals(Cmd.Extra.JOIN)) {
        join(command.arguments()).ifPresent(this::welcome);
      } else if (command.name().equals("demo")) {
        URI link = cluster.aliveUrl().resolve("/#" + page.getRawFragment());
        tell.accept(
            new Msg.Told("in a browser" + (guide.isPresent() ? ", as you: " : ": ") + link, false));
        tell.accept(
            new Msg.Told(
                "in another terminal: "
                    + cluster.howToJoin()
                    + (guide.isPresent() ? " --name visitor" : ""),
                false));
      } else if (stops && (node.isPresent() || target.equals(KillRule.LEADER))) {
        stopWhenSafe(command.name(), target);
      } else if (node.isEmpty()) {
        String ids = String.join(" ", cluster.nodes().stream().map(DemoNode::id).toList());
        tell.accept(
            new Msg.Told("which node? " + (stops ? "leader, or " : "") + "one of " + ids, true));
      } else if (command.name().equals("start")) {
        start(node.get());
      } else {
        resume(node.get());
      }
    } catch (IOException e) {
      tell.accept(new Msg.Told(command.name() + " failed: " + e.getMessage(), true));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Kills or pauses a node as soon as {@link KillRule} allows it. */
  private void stopWhenSafe(String verb, String target) throws IOException, InterruptedException {
    String action = verb + (target.equals(KillRule.LEADER) ? " the " : " ") + target;
    List<String> aliveBefore = cluster.alive();
    long began = System.nanoTime();
    var watch = new StartWatch();
    String announced = "";
    while (true) {
      switch (tryToStop(verb, target, aliveBefore)) {
        case KillRule.Proceed done -> {
          return;
        }
        case KillRule.Refuse(String reason) -> {
          announce("didn't " + action + ": " + reason, true);
          return;
        }
        case KillRule.Wait(String reason) -> {
          Duration waited = Duration.ofNanos(System.nanoTime() - began);
          if (watch.hasTimedOut(waited, cluster.cpuTime())) {
            announce(
                "didn't %s: %s after %d s; see the logs in %s"
                    .formatted(action, reason, waited.toSeconds(), cluster.data()),
                true);
            return;
          }
          // Each time, because another command may have cleared the browser's notice.
          cluster.notice(reason + "; waiting to " + action + " ...");
          if (!reason.equals(announced)) {
            tell.accept(new Msg.Told(reason + "; waiting to " + action + " ...", false));
            announced = reason;
          }
          Thread.sleep(WAIT_MILLIS);
        }
      }
    }
  }

  private KillRule.Verdict tryToStop(String verb, String target, List<String> aliveBefore)
      throws IOException, InterruptedException {
    KillRule.Verdict verdict;
    DemoNode node;
    Optional<ClusterStatus> before;
    long began;
    deciding.lockInterruptibly();
    try {
      // A paused node can still be killed.
      if (cluster
          .node(target)
          .filter(n -> !n.isAlive() && !(verb.equals("kill") && n.isPaused()))
          .isPresent()) {
        return new KillRule.Refuse("it isn't running");
      }
      verdict = rule().judge(target, aliveBefore);
      if (verdict instanceof KillRule.Proceed && guide.isPresent() && cluster.hasMajority()) {
        guide.get().beforeFailure();
        // The leader may have changed meanwhile.
        verdict = rule().judge(target, aliveBefore);
      }
      if (!(verdict instanceof KillRule.Proceed proceed)) {
        return verdict;
      }
      node = cluster.node(proceed.node()).orElseThrow();
      if (!node.isRunning()) {
        return new KillRule.Wait(node.id() + " hasn't started yet");
      }
      before = cluster.ledStatus(client);
      began = System.nanoTime();
      if (verb.equals("kill")) {
        node.kill();
      } else {
        node.pause();
      }
      cluster.notice("");
    } finally {
      deciding.unlock();
    }
    lost(node, verb.equals("kill") ? "killed" : "paused", before, began);
    return verdict;
  }

  private KillRule rule() {
    return new KillRule(
        cluster.nodes().size(),
        cluster.alive(),
        id -> cluster.node(id).filter(n -> n.isRunning() && client.isReady(n.url())).isPresent(),
        () -> cluster.ledStatus(client).flatMap(ClusterStatus::leader));
  }

  /** Reports to both the terminal and the browser. */
  private void announce(String text, boolean isError) {
    cluster.notice(text);
    tell.accept(new Msg.Told(text, isError));
  }

  /** Reports the consequences of losing a node, and the new leader. */
  private void lost(DemoNode node, String how, Optional<ClusterStatus> before, long began)
      throws InterruptedException {
    int change = onChange();
    String event = node.id() + " was " + how;
    boolean led = before.flatMap(ClusterStatus::leader).filter(node.id()::equals).isPresent();
    String up = cluster.working() + " of " + cluster.nodes().size() + " nodes left";
    tell.accept(new Msg.Told(how + " " + node.id() + (led ? ", the leader; " : "; ") + up, false));
    if (!cluster.hasMajority()) {
      tell.accept(
          new Msg.Told("no majority: messages wait until a node is back (/start nodeN)", true));
    } else if (led) {
      long oldTerm = before.map(ClusterStatus::term).orElse(0L);
      Optional<String> elected = awaitLeader(oldTerm, began);
      elected.ifPresent(words -> tell.accept(new Msg.Told(words, false)));
      event = elected.orElse(event);
    }
    check(change, began, event);
  }

  private int onChange() {
    return guide.map(DemoGuide::onChange).orElse(0);
  }

  private void check(int change, long began, String event) throws InterruptedException {
    if (guide.isPresent()) {
      guide.get().check(change, began, event, tell);
    }
  }

  private Optional<String> awaitLeader(long oldTerm, long began) throws InterruptedException {
    while (System.nanoTime() - began < PATIENCE.toNanos()) {
      Optional<ClusterStatus> status = cluster.ledStatus(client).filter(s -> s.term() > oldTerm);
      if (status.isPresent()) {
        return status
            .flatMap(ClusterStatus::leader)
            .map(
                leader ->
                    "%s is the new leader (term %d, after %s)"
                        .formatted(leader, status.get().term(), seconds(began)));
      }
      Thread.sleep(LOOK_EVERY_MILLIS);
    }
    return Optional.empty();
  }

  private void start(DemoNode node) throws IOException, InterruptedException {
    if (node.isRunning()) {
      tell.accept(
          new Msg.Told(
              node.id() + (node.isPaused() ? " is paused: /resume " + node.id() : " is running"),
              true));
      return;
    }
    long began = System.nanoTime();
    node.start();
    String starting = "starting " + node.id() + " ...";
    announce(starting, false);
    onChange();
    // Without a majority, no node becomes ready.
    BooleanSupplier isOver =
        () -> !node.isAlive() || !cluster.hasMajority() || client.isReady(node.url());
    boolean inTime =
        StartWatch.await(cluster, isOver, text -> tell.accept(new Msg.Told(text, false)));
    if (cluster.notice().equals(starting)) {
      cluster.notice("");
    }
    if (!cluster.hasMajority()) {
      guide.ifPresent(present -> present.suggest(tell));
    } else if (inTime && node.isAlive()) {
      tell.accept(new Msg.Told(node.id() + " is back and has caught up, " + seconds(began), false));
      check(onChange(), began, node.id() + " is back");
    }
  }

  private void resume(DemoNode node) throws IOException, InterruptedException {
    if (!node.isPaused()) {
      tell.accept(new Msg.Told(node.id() + " isn't paused", true));
      return;
    }
    long began = System.nanoTime();
    node.resume();
    cluster.notice("");
    tell.accept(new Msg.Told(node.id() + " continues", false));
    check(onChange(), began, node.id() + " continues");
  }

  private static String seconds(long began) {
    return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - began) / 1e9);
  }
}
