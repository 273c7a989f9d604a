package dchat.client.bench;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Survey;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Knows which node leads. Asks the nodes again whenever a client reports doubts. Thread-safe. */
final class Leadership {
  /**
   * A node that has confirmed that it leads.
   *
   * @param version increases with each answer, so that a doubt can't affect a newer one
   */
  record Leader(long version, String id, Target target) {}

  private static final Duration PATIENCE = Duration.ofMillis(300);
  private static final Duration PAUSE = Duration.ofMillis(10);

  private final ClusterClient cluster;
  private final Supplier<List<Survey.Reply>> replies;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile Optional<Leader> current = Optional.empty();
  private long version;

  Leadership(ClusterClient cluster) {
    this(cluster, () -> cluster.survey(PATIENCE).replies());
  }

  private Leadership(ClusterClient cluster, Supplier<List<Survey.Reply>> replies) {
    this.replies = replies;
    this.cluster = cluster;
  }

  /**
   * Returns an instance that knows no leader yet, and may wait for a TLS handshake because it
   * delays no client.
   */
  Leadership fresh() {
    return new Leadership(cluster, this::leadersReply);
  }

  /** Doesn't wait for the followers, because an overloaded one would postpone the next kill. */
  private List<Survey.Reply> leadersReply() {
    var found = new CompletableFuture<List<Survey.Reply>>();
    Consumer<URI> ask =
        node ->
            cluster
                .refresh(node)
                .filter(reply -> reply.status().isOfLeader())
                .ifPresent(reply -> found.complete(List.of(reply)));
    var asked =
        cluster.nodes().stream()
            .map(
                node ->
                    CompletableFuture.runAsync(() -> ask.accept(node), Thread::startVirtualThread));
    CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .whenComplete((all, failure) -> found.complete(List.of()));
    return found.join();
  }

  /** Returns the leader, or empty if none is known at {@code deadlineNanos}. */
  Optional<Leader> await(long deadlineNanos) throws InterruptedException {
    Optional<Leader> known = current;
    while (known.isEmpty() && System.nanoTime() - deadlineNanos < 0) {
      lock.lockInterruptibly();
      try {
        if (current.isEmpty()) {
          current = ask();
        }
        known = current;
        if (known.isEmpty()) {
          Thread.sleep(PAUSE);
        }
      } finally {
        lock.unlock();
      }
    }
    return known;
  }

  /** Asks the nodes for the highest term. Empty if none answers. */
  Optional<Long> term() {
    return cluster.survey(Connection.PATIENCE).replies().stream()
        .map(reply -> reply.status().term())
        .max(Long::compare);
  }

  /** Reports a sign that {@code leader} no longer leads. */
  void doubt(Leader leader) {
    lock.lock();
    try {
      current = current.filter(newer -> newer.version() > leader.version());
    } finally {
      lock.unlock();
    }
  }

  /**
   * Accepts only the leader's own answer, because a follower may report a leader that has failed.
   */
  private Optional<Leader> ask() {
    return replies.get().stream()
        .filter(r -> r.status().isOfLeader())
        .max(Comparator.comparingLong((Survey.Reply r) -> r.status().term()))
        .map(
            r ->
                new Leader(
                    ++version, r.status().node(), Target.of(r.from(), cluster.settings().trust())));
  }
}
