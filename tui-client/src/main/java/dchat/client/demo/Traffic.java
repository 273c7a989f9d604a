package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.messages.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Bots that post through different nodes while someone uses the demo. Thread-safe. */
final class Traffic implements AutoCloseable {
  static final ConversationId ROOM = ConversationId.room("traffic");
  private static final Duration PACE = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int READ_EVERY = 3;

  /** A confirmed message. The times are from {@link System#nanoTime}. */
  record Receipt(String id, long index, long sentAt, long confirmedAt) {}

  private final DemoCluster cluster;
  private final Duration idleAfter;
  private final List<Thread> threads = new ArrayList<>();
  private final List<Receipt> receipts = new ArrayList<>();
  private final Map<Session, Integer> finishedRounds = new HashMap<>();
  private final Map<Session, String> refusals = new HashMap<>();
  private int round;
  private Optional<DemoNode> detour = Optional.empty();
  private volatile long lastInput = System.nanoTime();

  Traffic(DemoCluster cluster, Duration idleAfter) {
    this.cluster = cluster;
    this.idleAfter = idleAfter;
  }

  /**
   * @param owner gets no backlog in the room, which would hide that the bots are still writing
   */
  synchronized void start(List<Session> bots, Session owner) {
    for (Session bot : bots) {
      DemoNode node = cluster.nodes().get(threads.size() % cluster.nodes().size());
      Optional<Session> reader = Optional.of(owner).filter(any -> threads.isEmpty());
      finishedRounds.put(bot, -1);
      threads.add(Thread.ofPlatform().daemon().start(() -> write(bot, node, reader)));
    }
  }

  void onInput() {
    lastInput = System.nanoTime();
  }

  /** Makes every bot post at once, even if it was idle. The first to do so uses {@code via}. */
  synchronized void startRound(Optional<DemoNode> via) {
    detour = via;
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

  private void write(Session bot, DemoNode home, Optional<Session> reader) {
    try (var client = new ClusterClient(cluster.clientSettings())) {
      client.use(reader);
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
        DemoNode node = takeDetour().orElse(home);
        if (node.isAlive()) {
          client.prefer(node.url());
        }
        long sentAt = System.nanoTime();
        var outcome = client.send(post, Optional.of(bot), Duration.ofDays(1), progress -> {});
        finish(
            bot,
            current,
            outcome.map(reply -> new Receipt(id, reply.index(), sentAt, System.nanoTime())));
        if (reader.isPresent() && number % READ_EVERY == 0) {
          outcome.answer().ifPresent(reply -> markRead(client, ROOM, reply.index()));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  static void markRead(ClusterClient client, ConversationId room, long index) {
    client.library().markRead(room, OptionalLong.empty(), Optional.empty(), index);
  }

  private synchronized Optional<DemoNode> takeDetour() {
    Optional<DemoNode> taken = detour;
    detour = Optional.empty();
    return taken;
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
