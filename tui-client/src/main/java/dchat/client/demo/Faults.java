package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.ClusterStatus;
import dchat.client.tui.model.Msg;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Causes and ends the failures of a demo, and reports what follows. Each method blocks until its
 * report is complete, and several may run at once.
 */
final class Faults {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(60);
  private static final long WAIT_MILLIS = 250;
  private static final long LOOK_EVERY_MILLIS = 50;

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

  /** Kills or pauses a node. */
  void stop(String verb, String target) throws IOException, InterruptedException {
    boolean kills = verb.equals("kill");
    whenSafe(
        verb,
        List.of(target),
        node -> {
          Optional<ClusterStatus> before = cluster.ledStatus(client);
          long began = System.nanoTime();
          if (kills) {
            node.kill();
          } else {
            node.pause();
          }
          int change = onChange(Optional.empty());
          return () -> lost(change, node, kills ? "killed" : "paused", before, began);
        });
  }

  /** Reports the consequences of losing a node, and the new leader. */
  private void lost(
      int change, DemoNode node, String how, Optional<ClusterStatus> before, long began)
      throws InterruptedException {
    String event = node.id() + " was " + how + ".";
    boolean led = before.flatMap(ClusterStatus::leader).filter(node.id()::equals).isPresent();
    String up = cluster.working() + " of " + cluster.nodes().size() + " nodes left";
    note(how + " " + node.id() + (led ? ", the leader; " : "; ") + up);
    while (led && cluster.hasMajority() && !isOver(change, began)) {
      var status = cluster.ledStatus(client).filter(s -> s.term() > before.orElseThrow().term());
      if (status.isPresent()) {
        event +=
            " %s is the new leader (term %d, after %s)."
                .formatted(status.get().leader().orElseThrow(), status.get().term(), since(began));
        break;
      }
      Thread.sleep(LOOK_EVERY_MILLIS);
    }
    check(change, began, event);
  }

  /** Cuts the network between these nodes and the others. */
  void cut(List<String> targets) throws IOException, InterruptedException {
    wantsHealing = false;
    whenSafe(
        "cut off",
        targets,
        first -> {
          List<String> all = cluster.nodes().stream().map(DemoNode::id).toList();
          List<String> named =
              all.stream().filter(id -> id.equals(first.id()) || targets.contains(id)).toList();
          if (named.equals(all)) {
            return () -> announce("didn't cut: leave a node on the other side", true);
          }
          boolean areFew = named.size() <= all.size() / 2;
          List<String> minority = all.stream().filter(id -> named.contains(id) == areFew).toList();
          long began = System.nanoTime();
          var run = new PartitionRun(cluster, client, minority);
          partition = Optional.of(run);
          int change = onChange(run.oldLeader());
          return () -> {
            note("cut off " + Words.list(minority) + "; clients still reach all nodes");
            while (!run.hasSettled() && !isOver(change, began)) {
              Thread.sleep(LOOK_EVERY_MILLIS);
            }
            check(change, began, run.describe());
          };
        });
  }

  void heal() throws IOException, InterruptedException {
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
    while (!run.hasRejoined() && cluster.hasMajority() && !isOver(change, began)) {
      Thread.sleep(LOOK_EVERY_MILLIS);
    }
    check(change, began, run.describeHealing(run.hasRejoined()));
  }

  void start(DemoNode node) throws IOException, InterruptedException {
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

  void resume(DemoNode node) throws IOException, InterruptedException {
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
  private void whenSafe(String verb, List<String> targets, Cause cause)
      throws IOException, InterruptedException {
    String action = verb + " " + Words.list(targets).replace(KillRule.LEADER, "the leader");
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
        case KillRule.Proceed done -> {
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

  private KillRule.Verdict judge(String verb, List<String> targets, List<String> aliveBefore)
      throws InterruptedException {
    if (verb.equals("cut off") && partition.isPresent()) {
      return new KillRule.Refuse("the network is already cut; /heal it first");
    }
    if (verb.equals("cut off") && wantsHealing) {
      return new KillRule.Refuse("/heal has cancelled it");
    }
    for (String target : targets) {
      // A paused node can still be killed.
      if (cluster
          .node(target)
          .filter(n -> !n.isAlive() && !(verb.equals("kill") && n.isPaused()))
          .isPresent()) {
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

  private boolean isOver(int change, long began) {
    return !board.isLatest(change) || System.nanoTime() - began > ELECTION_TIMEOUT.toNanos();
  }

  /** Reports an event, and adds the check of the bots' messages. */
  private void check(int change, long began, String event) throws InterruptedException {
    String report =
        cluster.hasMajority() ? event : event + " No majority: messages wait until it is restored.";
    board.report(change, report);
    Optional<Msg.Told> result = guide.isPresent() ? guide.get().check(began) : Optional.empty();
    if (result.isPresent()) {
      report += " " + result.get().text();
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
