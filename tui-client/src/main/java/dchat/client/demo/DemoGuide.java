package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.Session;
import dchat.client.tui.model.Msg;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Leads through the sample chat: signs the owner in, reports on failures, and gives hints. */
final class DemoGuide {
  /** The next step, and the slash command that takes it. */
  record Hint(String text, String command) {}

  private final DemoCluster cluster;
  private final ClusterClient client;
  private final Traffic traffic;
  private final DemoAccounts accounts;
  private final Lock joining = new ReentrantLock(true);
  private final AtomicInteger changes = new AtomicInteger();
  private volatile boolean hasLostMajority;
  private volatile String report = "";

  DemoGuide(DemoCluster cluster, ClusterClient client, Traffic traffic) {
    this.cluster = cluster;
    this.client = client;
    this.traffic = traffic;
    accounts = new DemoAccounts(cluster, traffic);
  }

  /** Returns a session of the owner, or empty if that needs a name and none was given. */
  Optional<Session> join(String name, Consumer<Msg> tell) throws IOException, InterruptedException {
    joining.lockInterruptibly();
    try {
      if (name.isBlank() && accounts.owner().isEmpty()) {
        return Optional.empty();
      }
      if (accounts.owner().isEmpty()) {
        tell.accept(new Msg.Told("setting up your account and a sample chat ...", false));
      }
      if (!StartWatch.await(
          cluster,
          () -> cluster.urls().stream().anyMatch(client::isReady),
          text -> tell.accept(new Msg.Told(text, false)))) {
        throw new IOException("no node is ready; see the logs in " + cluster.data());
      }
      return Optional.of(accounts.signIn(name, text -> tell.accept(new Msg.Told(text, true))));
    } finally {
      joining.unlock();
    }
  }

  void onInput() {
    traffic.onInput();
  }

  Optional<String> howToJoin() {
    return accounts.howToJoin();
  }

  /** Waits until the bots exist and are writing, so that a failure has messages to lose. */
  void beforeFailure() throws InterruptedException {
    joining.lockInterruptibly();
    joining.unlock();
    traffic.startRound();
    traffic.awaitRound();
  }

  /** Called as soon as a node has stopped or returned. Returns the number of that change. */
  int onChange() {
    hasLostMajority |= !cluster.hasMajority();
    report = cluster.hasMajority() ? "" : "No majority: messages wait until a node is back.";
    traffic.startRound();
    return changes.incrementAndGet();
  }

  /** Checks the messages and gives the next hint, unless a later change has taken over. */
  void check(int change, long began, String event, Consumer<Msg> tell) throws InterruptedException {
    if (cluster.hasMajority() && accounts.owner().isPresent()) {
      Optional<String> problem =
          traffic.awaitRound() ? traffic.refusal() : Optional.of("They got no answer.");
      Msg.Told result =
          problem.isPresent()
              ? new Msg.Told(
                  "Nothing was checked, because the bots can't post. " + problem.get(), false)
              : new TrafficCheck(traffic.receipts()).run(cluster, client, began);
      if (change == changes.get() || result.bad()) {
        report = event + ". " + result.text();
        tell.accept(result);
      }
    }
    if (change == changes.get()) {
      suggest(tell);
    }
  }

  void suggest(Consumer<Msg> tell) {
    Hint hint = hint();
    tell.accept(new Msg.Told(hint.text() + ": " + hint.command(), false));
  }

  String report() {
    return report;
  }

  Hint hint() {
    List<String> alive = cluster.alive();
    Optional<DemoNode> down =
        cluster.nodes().stream().filter(n -> !alive.contains(n.id())).findFirst();
    int spare = alive.size() - (cluster.nodes().size() / 2 + 1);
    if (spare < 0) {
      DemoNode node = down.orElseThrow();
      return new Hint(
          "Write a message, then bring a node back",
          (node.isPaused() ? "/resume " : "/start ") + node.id());
    }
    if (hasLostMajority) {
      return new Hint("Next, open the thread in #general, or try a search", "/search checkout");
    }
    return spare > 0
        ? new Hint("Bots write in #traffic. Try a failover", "/kill leader")
        : new Hint("Next, see what happens without a majority", "/kill " + alive.getLast());
  }
}
