package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClusterStatus;
import dchat.client.tui.model.Board;
import dchat.client.tui.model.Msg;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** What both clients keep in view: the nodes, the latest report and the next step. Thread-safe. */
final class DemoBoard {
  private static final long TICK_MILLIS = 200;

  /** While no command runs, the nodes are asked only once in this many ticks. */
  private static final int CALM_TICKS = 5;

  /** The next step, and the slash command that takes it. */
  record Hint(String text, String command) {}

  private final DemoCluster cluster;
  private final boolean hasSample;
  private final Set<ProcessHandle> answered = new HashSet<>();
  private int changes;
  private int commands;
  private boolean hasLostNode;
  private boolean hasBeenCut;
  private boolean isOpen;
  private String report = "";
  private String notice = "";

  /**
   * @param hasSample whether hints wait for {@link #open}
   */
  DemoBoard(DemoCluster cluster, boolean hasSample) {
    this.cluster = cluster;
    this.hasSample = hasSample;
    isOpen = !hasSample;
  }

  /** Called when the sample chat is complete. */
  synchronized void open() {
    isOpen = true;
  }

  synchronized void commandBegan() {
    commands++;
  }

  synchronized void commandEnded() {
    commands--;
  }

  private synchronized boolean isBusy() {
    return commands > 0;
  }

  /** Called as soon as a node has left or returned. Returns the number of that change. */
  synchronized int onChange() {
    hasLostNode |= cluster.alive().size() < cluster.nodes().size();
    hasBeenCut |= !cluster.cutOff().isEmpty();
    report = "";
    notice = "";
    return ++changes;
  }

  synchronized boolean isLatest(int change) {
    return change == changes;
  }

  /** Shows the result of a change, unless a later one has taken over. */
  synchronized void report(int change, String text) {
    report = isLatest(change) ? text : report;
  }

  synchronized String report() {
    return report;
  }

  /** Returns why the latest command is waiting or was refused; otherwise an empty string. */
  synchronized String notice() {
    return notice;
  }

  synchronized void notice(String text) {
    notice = text;
  }

  /** Returns nothing while a command runs, so that people see its result first. */
  synchronized Optional<Hint> hint() {
    return isOpen && !isBusy() ? Optional.of(nextStep()) : Optional.empty();
  }

  private Hint nextStep() {
    if (!cluster.cutOff().isEmpty()) {
      return new Hint("Write a message, then reconnect the nodes", "/heal");
    }
    Optional<DemoNode> down = cluster.nodes().stream().filter(n -> !n.isAlive()).findFirst();
    if (down.isPresent()) {
      List<String> alive = cluster.alive();
      int size = cluster.nodes().size();
      return new Hint(
          alive.size() > size / 2
              ? "Lose the majority with " + KillRule.kills(size, alive) + ", or bring a node back"
              : "Write a message, then bring a node back",
          (down.get().isPaused() ? "/resume " : "/start ") + down.get().id());
    }
    if (!hasLostNode) {
      return new Hint("Try a failover while you chat", "/kill leader");
    }
    if (!hasBeenCut) {
      return new Hint("Next, split the network", "/cut leader");
    }
    return hasSample
        ? new Hint("All nodes are running. Try /pause leader, or a search", "/search checkout")
        : new Hint("All nodes are running. You can also freeze one", "/pause leader");
  }

  /** Sends each new state of the board to the terminal, until the thread is interrupted. */
  void watch(Consumer<Msg> tell) {
    // The chat's own client has to find the leader by itself.
    try (var client = new ClusterClient(cluster.clientSettings())) {
      Board shown = Board.NONE;
      List<ClusterStatus> states = List.of();
      for (int tick = 1; ; tick++) {
        if (isBusy() || tick % CALM_TICKS == 0) {
          states = cluster.states(client);
        }
        Board board = of(states);
        if (!board.equals(shown)) {
          tell.accept(new Msg.BoardChanged(board));
          shown = board;
        }
        Thread.sleep(TICK_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized Board of(List<ClusterStatus> states) {
    return new Board(
        cluster.nodes().stream().map(node -> row(node, states)).toList(),
        report,
        hint()
            .map(hint -> hint.text() + ": " + hint.command())
            .orElse(isBusy() ? "watching the nodes ..." : ""));
  }

  private Board.Node row(DemoNode node, List<ClusterStatus> states) {
    Optional<ClusterStatus> status =
        states.stream().filter(s -> node.isAlive() && s.node().equals(node.id())).findFirst();
    Optional<ProcessHandle> process = node.handle();
    status.ifPresent(any -> process.ifPresent(answered::add));
    String waiting = process.filter(answered::contains).isPresent() ? "no answer" : "starting";
    String silence = node.isPaused() ? "paused" : node.isAlive() ? waiting : "stopped";
    return new Board.Node(
        node.id(),
        status.map(ClusterStatus::role).orElse(silence),
        status.map(s -> new Board.Log(s.term(), s.lastLogIndex(), s.commitIndex())),
        cluster.cutOff().contains(node.id()));
  }
}
