package dchat.client.demo;

import dchat.client.api.ClusterClient;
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
import java.util.function.Consumer;

/** Commands that act on the nodes of a demo from inside its chat. */
public final class DemoCommands implements Host {
  private static final List<Model.ExtraCommand> LIST =
      List.of(
          new Model.ExtraCommand(
              "kill", "/kill leader, /kill nodeN", "kill a node, like a power failure"),
          new Model.ExtraCommand("start", "/start nodeN", "start a node that was killed"),
          new Model.ExtraCommand("pause", "/pause leader, /pause nodeN", "freeze a node"),
          new Model.ExtraCommand("resume", "/resume nodeN", "continue a paused node"));

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final long LOOK_EVERY_MILLIS = 50;

  private final DemoCluster cluster;
  private final ClusterClient client;
  private final URI page;
  private volatile Consumer<Msg.Told> tell = told -> {};

  /**
   * @param page opens the chat in a browser
   */
  public DemoCommands(DemoCluster cluster, ClusterClient client, URI page) {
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

  /** Sets the receiver of reports about the nodes. */
  void reportTo(Consumer<Msg.Told> consumer) {
    tell = consumer;
  }

  @Override
  public void begin(Consumer<Msg.Told> consumer) {
    reportTo(consumer);
    String nodes = cluster.nodes().size() + " nodes run on this machine, ";
    tell.accept(
        new Msg.Told(nodes + "join from another terminal with: " + cluster.howToJoin(), false));
    tell.accept(new Msg.Told("in a browser: " + page, false));
    tell.accept(
        new Msg.Told(
            "try /kill leader to see what happens when a machine dies; F1 lists all commands",
            false));
  }

  /** A node has ended unexpectedly. */
  void onDeath(String words) {
    tell.accept(new Msg.Told(words, true));
  }

  @Override
  public void run(Cmd.Extra command) {
    try {
      Optional<DemoNode> node = find(command.arguments());
      if (node.isEmpty()) {
        tell.accept(new Msg.Told(whichNode(command), true));
        return;
      }
      switch (command.name()) {
        case "kill" -> kill(node.get());
        case "start" -> start(node.get());
        case "pause" -> pause(node.get());
        case "resume" -> resume(node.get());
        default -> throw new IllegalArgumentException(command.name());
      }
    } catch (IOException e) {
      tell.accept(new Msg.Told(command.name() + " failed: " + e.getMessage(), true));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<DemoNode> find(String name) {
    if (name.equals("leader")) {
      return cluster.ledStatus(client).flatMap(ClusterStatus::leader).flatMap(cluster::node);
    }
    return cluster.node(name.matches("\\d") ? "node" + name : name);
  }

  private String whichNode(Cmd.Extra command) {
    if (command.arguments().equals("leader")) {
      return "there is no leader at the moment";
    }
    return "which node? /"
        + command.name()
        + " leader, or one of "
        + String.join(" ", cluster.nodes().stream().map(DemoNode::id).toList());
  }

  private void kill(DemoNode node) throws InterruptedException {
    if (!node.isRunning()) {
      tell.accept(new Msg.Told(node.id() + " isn't running", true));
      return;
    }
    Optional<ClusterStatus> before = cluster.ledStatus(client);
    long began = System.nanoTime();
    node.kill();
    lost(node, "killed", before, began);
  }

  private void pause(DemoNode node) throws IOException, InterruptedException {
    if (!node.isRunning() || node.isPaused()) {
      tell.accept(new Msg.Told(node.id() + " isn't running", true));
      return;
    }
    Optional<ClusterStatus> before = cluster.ledStatus(client);
    long began = System.nanoTime();
    node.pause();
    lost(node, "paused", before, began);
  }

  /** Reports the consequences of losing a node, and the new leader. */
  private void lost(DemoNode node, String how, Optional<ClusterStatus> before, long began)
      throws InterruptedException {
    boolean led = before.flatMap(ClusterStatus::leader).filter(node.id()::equals).isPresent();
    String up = cluster.working() + " of " + cluster.nodes().size() + " nodes left";
    tell.accept(new Msg.Told(how + " " + node.id() + (led ? ", the leader; " : "; ") + up, false));
    if (!cluster.hasMajority()) {
      tell.accept(
          new Msg.Told("no majority: messages wait until a node is back (/start nodeN)", true));
    } else if (led) {
      long oldTerm = before.map(ClusterStatus::term).orElse(0L);
      awaitLeader(oldTerm, began).ifPresent(words -> tell.accept(new Msg.Told(words, false)));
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
                    "%s leads now, term %d, %s later"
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
    tell.accept(new Msg.Told("starting " + node.id() + " ...", false));
    while (node.isRunning() && System.nanoTime() - began < PATIENCE.toNanos()) {
      if (client.isReady(node.url())) {
        tell.accept(
            new Msg.Told(node.id() + " is back and has caught up, " + seconds(began), false));
        return;
      }
      Thread.sleep(LOOK_EVERY_MILLIS);
    }
  }

  private void resume(DemoNode node) throws IOException, InterruptedException {
    if (!node.isPaused()) {
      tell.accept(new Msg.Told(node.id() + " isn't paused", true));
      return;
    }
    node.resume();
    tell.accept(new Msg.Told(node.id() + " continues", false));
  }

  private static String seconds(long began) {
    return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - began) / 1e9);
  }
}
