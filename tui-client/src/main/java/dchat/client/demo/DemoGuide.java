package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Session;
import dchat.client.tui.model.Msg;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** The sample chat: signs the owner in, and checks the messages of its bots after failures. */
final class DemoGuide {
  private final DemoCluster cluster;
  private final ClusterClient client;
  private final Traffic traffic;
  private final DemoAccounts accounts;
  private final ReentrantLock joining = new ReentrantLock(true);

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

  /** Returns whether the sample chat is being set up. */
  boolean isJoining() {
    return joining.isLocked();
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
    traffic.startRound(Optional.empty());
    traffic.awaitRound();
  }

  /** Makes every bot post at once, the first one through {@code via}. */
  void postNow(Optional<DemoNode> via) {
    traffic.startRound(via);
  }

  /**
   * Checks the bots' messages after a change that began at that {@link System#nanoTime}. Returns
   * nothing without a majority or without bots.
   */
  Optional<Msg.Told> check(long began) throws InterruptedException {
    if (!cluster.hasMajority() || accounts.owner().isEmpty()) {
      return Optional.empty();
    }
    Optional<String> problem =
        traffic.awaitRound() ? traffic.refusal() : Optional.of("They got no answer.");
    return Optional.of(
        problem.isPresent()
            ? new Msg.Told(
                "Nothing was checked, because the bots can't post. " + problem.get(), false)
            : new TrafficCheck(traffic.receipts()).run(cluster, client, began));
  }
}
