package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.Session;
import dchat.client.api.messages.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Bots that post through different nodes while someone uses the demo. Thread-safe. */
final class Traffic implements AutoCloseable {
  static final ConversationId ROOM = ConversationId.room("traffic");
  private static final Duration PACE = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** A confirmed message. The times are from {@link System#nanoTime}. */
  record Receipt(String id, long index, long sentAt, long confirmedAt) {}

  private final DemoCluster cluster;
  private final Duration idleAfter;
  private final List<Thread> threads = new ArrayList<>();
  private final List<Receipt> receipts = new ArrayList<>();
  private final Map<Session, Integer> finishedRounds = new HashMap<>();
  private final Map<Session, String> refusals = new HashMap<>();
  private int round;
  private volatile long lastInput = System.nanoTime();

  Traffic(DemoCluster cluster, Duration idleAfter) {
    this.cluster = cluster;
    this.idleAfter = idleAfter;
  }

  synchronized void start(List<Session> bots) {
    for (Session bot : bots) {
      DemoNode node = cluster.nodes().get(threads.size() % cluster.nodes().size());
      finishedRounds.put(bot, -1);
      threads.add(Thread.ofPlatform().daemon().start(() -> write(bot, node)));
    }
  }

  void onInput() {
    lastInput = System.nanoTime();
  }

  /** Makes every bot post at once, even if it was idle. */
  synchronized void startRound() {
    onInput();
    round++;
    notifyAll();
  }

  /** Returns whether every bot got an answer in the latest round. False if there are no bots. */
  synchronized boolean awaitRound() throws InterruptedException {
    long began = System.nanoTime();
    while (finishedRounds.values().stream().anyMatch(finished -> finished < round)) {
      if (!cluster.hasMajority() || System.nanoTime() - began > TIMEOUT.toNanos()) {
        return false;
      }
      wait(PACE.toMillis());
    }
    return !threads.isEmpty();
  }

  synchronized List<Receipt> receipts() {
    return List.copyOf(receipts);
  }

  /** Returns why a bot's latest message was refused, for example in an archived room. */
  synchronized Optional<String> refusal() {
    return refusals.values().stream().findFirst();
  }

  private void write(Session bot, DemoNode node) {
    try (var client = new ClusterClient(cluster.clientSettings())) {
      for (int number = 1; !Thread.currentThread().isInterrupted(); number++) {
        int current = awaitTurn(bot);
        String id = DemoAccounts.newId();
        // A follower forwards this request, whereas it would redirect POST /chat to the leader.
        var post =
            new Command.Change(
                id,
                bot.name(),
                ROOM,
                "PUT",
                ROOM.path(id),
                Map.of("text", "Message " + number),
                "",
                false);
        if (node.isAlive()) {
          client.prefer(node.url());
        }
        long sentAt = System.nanoTime();
        var outcome = client.send(post, Optional.of(bot), Duration.ofDays(1), progress -> {});
        finish(
            bot,
            current,
            outcome.map(reply -> new Receipt(id, reply.index(), sentAt, System.nanoTime())));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized int awaitTurn(Session bot) throws InterruptedException {
    long due = System.nanoTime() + PACE.toNanos();
    while (finishedRounds.get(bot) == round
        && (System.nanoTime() - due < 0 || System.nanoTime() - lastInput > idleAfter.toNanos())) {
      wait(PACE.toMillis());
    }
    return round;
  }

  private synchronized void finish(Session bot, int finished, Outcome<Receipt> outcome) {
    outcome.answer().ifPresent(receipts::add);
    refusals.remove(bot);
    if (outcome instanceof Outcome.Failed<Receipt> failed) {
      refusals.put(bot, failed.detail());
    }
    finishedRounds.put(bot, finished);
    notifyAll();
  }

  @Override
  public synchronized void close() {
    threads.forEach(Thread::interrupt);
  }
}
