package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClusterStatus;
import dchat.client.tui.model.Msg;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Causes and ends the failures of a demo, and reports what follows. Each method blocks until its
 * report is complete, and several may run at once.
 */
final class Faults {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(60);
  private static final long WAIT_MILLIS = 250;
  private static final long LOOK_EVERY_MILLIS = 50;

  /** The commands that cause or end a failure. */
  enum Verb {
    KILL,
    PAUSE,
    CUT,
    START,
    RESUME,
    HEAL;

    static Optional<Verb> named(String word) {
      return Stream.of(values()).filter(verb -> verb.word().equals(word)).findFirst();
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Makes a node fail. */
  private interface Cause {
    /** Runs under the lock, and returns what to do after releasing it. */
    Aftermath apply(DemoNode node) throws IOException, InterruptedException;
  }

  private interface Aftermath {
    void report() throws InterruptedException;
  }

  private final DemoCluster cluster;
  private final ClusterClient client;
  private final DemoBoard board;
  private final Optional<DemoGuide> guide;
  private final Consumer<Msg> tell;
  private final Consumer<String> onReport;

  /** Keeps two commands from each counting on the node that the other one takes away. */
  private final Lock deciding = new ReentrantLock();

  /** Cancels a cut that is still waiting for the nodes. */
  private volatile boolean wantsHealing;

  private volatile Optional<PartitionRun> partition = Optional.empty();

  Faults(
      DemoCluster cluster,
      ClusterClient client,
      DemoBoard board,
      Optional<DemoGuide> guide,
      Consumer<Msg> tell,
      Consumer<String> onReport) {
    this.cluster = cluster;
    this.client = client;
    this.board = board;
    this.guide = guide;
    this.tell = tell;
    this.onReport = onReport;
  }

  void run(Verb verb, List<String> targets) throws IOException, InterruptedException {
    switch (verb) {
      case KILL, PAUSE -> whenSafe(verb, targets, node -> stop(verb, node));
      case CUT -> {
        wantsHealing = false;
        whenSafe(verb, targets, node -> cut(node, targets));
      }
      case START -> start(cluster.node(targets.getFirst()).orElseThrow());
      case RESUME -> resume(cluster.node(targets.getFirst()).orElseThrow());
      case HEAL -> heal();
    }
  }

  private Aftermath stop(Verb verb, DemoNode node) throws IOException, InterruptedException {
    Optional<ClusterStatus> led =
        cluster.ledStatus(client).filter(s -> s.leader().equals(Optional.of(node.id())));
    long began = System.nanoTime();
    if (verb == Verb.KILL) {
      node.kill();
    } else {
      node.pause();
    }
    int change = onChange(Optional.empty());
    String how = verb == Verb.KILL ? "killed" : "paused";
    return () -> {
      String up = cluster.alive().size() + " of " + cluster.nodes().size() + " nodes left";
      note(how + " " + node.id() + (led.isPresent() ? ", the leader; " : "; ") + up);
      Supplier<Optional<String>> successor = () -> successor(led.orElseThrow().term(), began);
      var elected = await(change, began, () -> led.isPresent() && cluster.hasMajority(), successor);
      check(change, began, node.id() + " was " + how + "." + elected.orElse(""));
    };
  }

  private Optional<String> successor(long term, long began) {
    String text = " %s is the new leader (term %d, after %s).";
    return cluster
        .ledStatus(client)
        .filter(status -> status.term() > term)
        .map(status -> text.formatted(status.leader().orElseThrow(), status.term(), since(began)));
  }

  private Aftermath cut(DemoNode first, List<String> targets) {
    List<String> named =
        cluster.ids().stream().filter(id -> id.equals(first.id()) || targets.contains(id)).toList();
    if (named.equals(cluster.ids())) {
      return () -> announce("didn't cut: leave a node on the other side", true);
    }
    long began = System.nanoTime();
    var run = new PartitionRun(cluster, client, named);
    partition = Optional.of(run);
    int change = onChange(run.oldLeader());
    List<String> minority = cluster.cutOff();
    return () -> {
      note("cut off " + Words.list(minority) + ", the smaller side; clients still reach all nodes");
      await(change, began, () -> true, () -> Optional.of(run).filter(PartitionRun::hasSettled));
      check(change, began, run.describe());
    };
  }

  private void heal() throws IOException, InterruptedException {
    wantsHealing = true;
    PartitionRun run;
    long began = System.nanoTime();
    int change;
    deciding.lockInterruptibly();
    try {
      if (partition.isEmpty()) {
        announce("no node is cut off; try /cut leader", true);
        return;
      }
      run = partition.get();
      run.heal();
      partition = Optional.empty();
      change = onChange(Optional.empty());
    } finally {
      deciding.unlock();
    }
    note("healed the network");
    Supplier<Optional<PartitionRun>> rejoined = () -> Optional.of(run).filter(r -> r.hasRejoined());
    await(change, began, cluster::hasMajority, rejoined);
    check(change, began, run.describeHealing());
  }

  private void start(DemoNode node) throws IOException, InterruptedException {
    if (node.isRunning()) {
      announce(
          node.id() + (node.isPaused() ? " is paused: /resume " + node.id() : " is running"), true);
      return;
    }
    long began = System.nanoTime();
    node.start();
    int change = onChange(Optional.empty());
    String starting = "starting " + node.id() + " ...";
    announce(starting, false);
    // A node becomes ready only together with a majority.
    BooleanSupplier canBeReady =
        () -> cluster.hasMajority() && cluster.connected().contains(node.id());
    boolean inTime =
        StartWatch.await(
            cluster, () -> !canBeReady.getAsBoolean() || client.isReady(node.url()), this::note);
    if (board.notice().equals(starting)) {
      board.notice("");
    }
    if (inTime && canBeReady.getAsBoolean()) {
      note(node.id() + " is back and has caught up, " + since(began));
      // The bots post again, unless a later command has taken over.
      int latest = board.isLatest(change) ? onChange(Optional.empty()) : change;
      check(latest, began, node.id() + " is back.");
    } else if (node.isAlive()) {
      check(change, began, node.id() + " was started, but hasn't caught up.");
    }
  }

  private void resume(DemoNode node) throws IOException, InterruptedException {
    if (!node.isPaused()) {
      announce(node.id() + " isn't paused", true);
      return;
    }
    long began = System.nanoTime();
    node.resume();
    note(node.id() + " continues");
    check(onChange(Optional.empty()), began, node.id() + " continues.");
  }

  /** Causes a failure as soon as {@link KillRule} allows it. */
  private void whenSafe(Verb verb, List<String> targets, Cause cause)
      throws IOException, InterruptedException {
    String action =
        verb.word()
            + (verb == Verb.CUT ? " off " : " ")
            + Words.list(targets).replace(KillRule.LEADER, "the leader");
    List<String> aliveBefore = cluster.connected();
    long began = System.nanoTime();
    var watch = new StartWatch();
    String announced = "";
    while (true) {
      Aftermath aftermath = () -> {};
      KillRule.Verdict verdict;
      deciding.lockInterruptibly();
      try {
        verdict = judge(verb, targets, aliveBefore);
        if (verdict instanceof KillRule.Proceed(String node)) {
          aftermath = cause.apply(cluster.node(node).orElseThrow());
        }
      } finally {
        deciding.unlock();
      }
      switch (verdict) {
        case KillRule.Proceed _ -> {
          aftermath.report();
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
          board.notice(reason + "; waiting to " + action + " ...");
          if (!reason.equals(announced)) {
            note(reason + "; waiting to " + action + " ...");
            announced = reason;
          }
          Thread.sleep(WAIT_MILLIS);
        }
      }
    }
  }

  private KillRule.Verdict judge(Verb verb, List<String> targets, List<String> aliveBefore)
      throws InterruptedException {
    if (verb == Verb.CUT && partition.isPresent()) {
      return new KillRule.Refuse("the network is already cut; /heal it first");
    }
    if (verb == Verb.CUT && wantsHealing) {
      return new KillRule.Refuse("/heal has cancelled it");
    }
    for (String target : targets) {
      // A paused node can still be killed.
      Optional<DemoNode> down = cluster.node(target).filter(n -> !n.isAlive());
      if (down.isPresent() && !(verb == Verb.KILL && down.get().isPaused())) {
        return new KillRule.Refuse(target + " isn't running");
      }
    }
    String target = targets.contains(KillRule.LEADER) ? KillRule.LEADER : targets.getFirst();
    KillRule.Verdict verdict = rule().judge(target, aliveBefore);
    if (verdict instanceof KillRule.Proceed && guide.isPresent() && cluster.hasMajority()) {
      guide.get().beforeFailure();
      // The leader may have changed meanwhile.
      verdict = rule().judge(target, aliveBefore);
    }
    return verdict instanceof KillRule.Proceed(String node)
            && !cluster.node(node).orElseThrow().isRunning()
        ? new KillRule.Wait(node + " hasn't started yet")
        : verdict;
  }

  private KillRule rule() {
    return new KillRule(
        cluster.nodes().size(),
        cluster.connected(),
        id -> cluster.node(id).filter(n -> n.isRunning() && client.isReady(n.url())).isPresent(),
        () -> cluster.ledStatus(client).flatMap(ClusterStatus::leader));
  }

  /** Makes the bots post at once, the first one through {@code via}. */
  private int onChange(Optional<DemoNode> via) {
    guide.ifPresent(present -> present.postNow(via));
    return board.onChange();
  }

  /** Polls for a result while it is expected, until the timeout or a later change. */
  private <T> Optional<T> await(
      int change, long began, BooleanSupplier isExpected, Supplier<Optional<T>> poll)
      throws InterruptedException {
    while (isExpected.getAsBoolean()
        && board.isLatest(change)
        && System.nanoTime() - began < ELECTION_TIMEOUT.toNanos()) {
      Optional<T> result = poll.get();
      if (result.isPresent()) {
        return result;
      }
      Thread.sleep(LOOK_EVERY_MILLIS);
    }
    return Optional.empty();
  }

  /** Reports an event. The verdict comes first, as soon as the bots' messages are checked. */
  private void check(int change, long began, String event) throws InterruptedException {
    String report =
        cluster.hasMajority() ? event : "No majority: messages wait until it is restored. " + event;
    board.report(change, report);
    Optional<Msg.Told> result = guide.isPresent() ? guide.get().check(began) : Optional.empty();
    if (result.isPresent()) {
      report = result.get().text() + " " + report;
      board.report(change, report);
      // A later report must not hide a failed check.
      result.filter(Msg.Told::bad).ifPresent(failed -> announce(failed.text(), true));
    }
    if (board.isLatest(change)) {
      onReport.accept(report);
    }
  }

  /** Reports to both the terminal and the browser. */
  void announce(String text, boolean isError) {
    board.notice(text);
    tell.accept(new Msg.Told(text, isError));
  }

  private void note(String text) {
    tell.accept(new Msg.Told(text, false));
  }

  private static String since(long began) {
    return Words.seconds(Duration.ofNanos(System.nanoTime() - began));
  }
}
