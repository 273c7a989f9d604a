package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.demo.Faults.Verb;
import dchat.client.tui.Host;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The demo as both clients see it: reads its slash commands, and signs the owner in. */
public final class DemoCommands implements Host {
  private static final List<Model.ExtraCommand> LIST =
      List.of(
          new Model.ExtraCommand(
              "kill", "/kill leader, /kill nodeN", "kill a node, like a power failure"),
          new Model.ExtraCommand("start", "/start nodeN", "start a node that was killed"),
          new Model.ExtraCommand(
              "cut", "/cut leader, /cut nodeN", "cut nodes off from the others; they keep running"),
          new Model.ExtraCommand("heal", "/heal", "reconnect the nodes that were cut off"),
          new Model.ExtraCommand("pause", "/pause leader, /pause nodeN", "freeze a node"),
          new Model.ExtraCommand("resume", "/resume nodeN", "continue a paused node"),
          new Model.ExtraCommand(
              "demo", "/demo", "show how to join from a browser or another terminal"));

  private final DemoCluster cluster;
  private final URI page;
  private final Optional<DemoGuide> guide;
  private final DemoBoard board;
  private final Faults faults;
  private volatile Consumer<Msg> tell = told -> {};
  private volatile Consumer<String> onReport = report -> {};

  /**
   * @param page opens the chat in a browser
   */
  public DemoCommands(DemoCluster cluster, ClusterClient client, URI page) {
    this(cluster, client, page, Optional.empty());
  }

  DemoCommands(DemoCluster cluster, ClusterClient client, URI page, Optional<DemoGuide> guide) {
    this.guide = guide;
    this.cluster = cluster;
    this.page = page;
    board = new DemoBoard(cluster, guide.isPresent());
    faults =
        new Faults(
            cluster,
            client,
            board,
            guide,
            told -> tell.accept(told),
            text -> onReport.accept(text));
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
                + " (%s demo --data DIR keeps them)".formatted(DemoCluster.program()))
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

  DemoBoard board() {
    return board;
  }

  /** Returns a session of the sample chat's owner. A failure is announced. */
  Optional<Session> join(String name) {
    try {
      var session = guide.orElseThrow().join(name.strip(), message -> tell.accept(message));
      session.ifPresent(any -> board.open());
      return session;
    } catch (IOException e) {
      faults.announce("the demo couldn't sign you in: " + e.getMessage(), true);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  /** Passes all notices and reports on as text, instead of showing them in a terminal chat. */
  void reportTo(Consumer<String> print) {
    onReport = print;
    tell =
        message -> {
          if (message instanceof Msg.Told told) {
            print.accept(told.text());
          }
        };
  }

  @Override
  public void begin(Consumer<Msg> consumer) {
    tell = consumer;
    Thread.startVirtualThread(() -> board.watch(consumer));
  }

  /** A node has ended unexpectedly. */
  void onDeath(String words) {
    tell.accept(new Msg.Told(words, true));
  }

  @Override
  public void run(Cmd.Extra command) {
    switch (command.name()) {
      case Cmd.Extra.JOIN ->
          join(command.arguments())
              .ifPresent(session -> tell.accept(new Msg.CodeEnded(new Outcome.Done<>(session))));
      case "demo" -> explainJoining();
      default -> experiment(Verb.named(command.name()).orElseThrow(), targets(command.arguments()));
    }
  }

  private static List<String> targets(String typed) {
    return Stream.of(typed.toLowerCase(Locale.ROOT).split("[\\s,+]+"))
        .filter(word -> !word.isEmpty())
        .map(word -> word.replaceFirst("^(\\d)$", "node$1"))
        .distinct()
        .toList();
  }

  private void experiment(Verb verb, List<String> targets) {
    boolean takesLeader = List.of(Verb.KILL, Verb.PAUSE, Verb.CUT).contains(verb);
    boolean areKnown =
        targets.stream()
            .allMatch(t -> cluster.node(t).isPresent() || takesLeader && t.equals(KillRule.LEADER));
    boolean isEnough = verb == Verb.CUT ? !targets.isEmpty() : targets.size() == 1;
    if (verb != Verb.HEAL && !(areKnown && isEnough)) {
      String ids = String.join(" ", cluster.ids());
      faults.announce("which node? " + (takesLeader ? "leader, or " : "") + "one of " + ids, true);
      return;
    }
    board.commandBegan();
    try {
      faults.run(verb, targets);
    } catch (IOException e) {
      faults.announce(verb.word() + " failed: " + e.getMessage(), true);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      board.commandEnded();
    }
  }

  private void explainJoining() {
    URI link = cluster.aliveUrl().resolve("/#" + page.getRawFragment());
    tell.accept(
        new Msg.Told("in a browser" + (guide.isPresent() ? ", as you: " : ": ") + link, false));
    tell.accept(
        new Msg.Told(
            "in another terminal: "
                + cluster.howToJoin()
                + (guide.isPresent() ? " --name visitor" : ""),
            false));
  }
}
