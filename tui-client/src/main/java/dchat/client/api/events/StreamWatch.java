package dchat.client.api.events;

import dchat.client.api.ClusterClient;
import dchat.client.api.transport.Backoff;
import dchat.client.api.transport.Home;
import dchat.client.api.transport.Routes;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Watches one connection of an {@link EventStream}, and moves the stream if its node falls silent,
 * loses its leader or keeps failing requests while another one works. The stream's thread reports
 * to it.
 */
final class StreamWatch implements AutoCloseable {
  /** Nodes send something every two seconds. Older ones don't, and pass the check. */
  private static final Duration QUIET = Duration.ofMillis(2_600);

  /** An election is over sooner. */
  private static final Duration LEADERLESS = Duration.ofMillis(600);

  private static final Duration LOOK_EVERY = Duration.ofMillis(250);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(20);

  private final ClusterClient cluster;
  private final URI node;
  private final Routes.Place place;
  private final Backoff checks = new Backoff(LOOK_EVERY, LONGEST_PAUSE);
  private final Thread thread;
  private volatile boolean isWaiting;
  private volatile long heardNanos = System.nanoTime();
  private volatile long ledNanos;
  private volatile boolean hasLeader = true;
  private volatile Duration turn = Duration.ZERO;
  private volatile boolean closed;

  StreamWatch(ClusterClient cluster, URI node, Consumer<URI> move) {
    this.cluster = cluster;
    this.node = node;
    place = cluster.routes().placeOf(node);
    thread = Thread.ofVirtual().name("events-watch").start(() -> run(move));
  }

  /** Time that the stream's listener takes isn't the node's silence. */
  void isWaiting(boolean now) {
    heardNanos = System.nanoTime();
    isWaiting = now;
  }

  void hasLeader(boolean now) {
    if (hasLeader && !now) {
      ledNanos = System.nanoTime();
      checks.reset();
    }
    hasLeader = now;
    cluster.home().ifPresent(home -> home.hasLeader(now));
  }

  /** All clients of a node notice its trouble at the same moment, so each bears it a bit longer. */
  void letsOthersGoFirst(Duration pause) {
    turn = pause;
  }

  private Duration trouble() {
    if (!isWaiting) {
      return Duration.ZERO;
    }
    Duration quiet = Duration.ofNanos(System.nanoTime() - heardNanos).minus(QUIET);
    Duration leaderless = Duration.ofNanos(System.nanoTime() - ledNanos).minus(LEADERLESS);
    return (hasLeader ? quiet : leaderless).minus(turn);
  }

  private boolean shouldLeave() {
    return trouble().isPositive() || cluster.home().filter(Home::keepsFailing).isPresent();
  }

  private void run(Consumer<URI> move) {
    try {
      while (!closed) {
        Thread.sleep(LOOK_EVERY);
        if (shouldLeave()) {
          Optional<URI> better = better();
          if (better.isPresent() && shouldLeave() && !closed) {
            move.accept(better.get());
            return;
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * During an election, all clients ask at once, so they use the connections that they have. The
   * node's own URL comes last: a load balancer, or another address of its name, may lead elsewhere.
   */
  private Optional<URI> better() throws InterruptedException {
    List<URI> others = cluster.addresses().after(node);
    if (hasLeader && trouble().isPositive()) {
      return cluster.routes().betterThan(place, others);
    }
    if (!checks.tryNow()) {
      return Optional.empty();
    }
    Optional<URI> ready = others.stream().filter(cluster::isReady).findFirst();
    if (hasLeader) {
      checks.postpone(LONGEST_PAUSE);
    } else if (ready.isEmpty()) {
      cluster.routes().doubt(node);
    }
    return ready;
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
