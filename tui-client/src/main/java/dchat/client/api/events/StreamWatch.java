package dchat.client.api.events;

import dchat.client.api.common.Pauses;
import dchat.client.api.common.Timings;
import dchat.client.api.transport.Backoff;
import dchat.client.api.transport.Home;
import dchat.client.api.transport.Routes;
import dchat.client.api.transport.StateRequest;
import dchat.client.api.transport.Transport;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Watches one connection of an {@link EventStream}. It replaces a silent stream as soon as a new
 * connection works, and leaves a node that has no leader, lags or keeps failing requests if another
 * one is ready. The stream's thread reports to it.
 */
final class StreamWatch implements AutoCloseable {
  private final Transport transport;
  private final URI node;
  private final Routes.Place place;
  private final SilenceLimit limit;
  private final Backoff searches = new Backoff(Pauses.SEARCHES);
  private final Backoff probes = new Backoff(Pauses.SEARCHES);
  private final Thread thread;
  private volatile boolean isWaiting;
  private volatile long heardNanos = System.nanoTime();
  private volatile long readyNanos;
  private volatile boolean isReady = true;
  private volatile Duration turn = Duration.ZERO;
  private volatile boolean closed;

  /** When the last search began that no node has answered. */
  private long unansweredNanos = heardNanos;

  StreamWatch(Transport transport, URI node, SilenceLimit limit, Consumer<URI> move) {
    this.transport = transport;
    this.node = node;
    this.limit = limit;
    place = transport.routes.placeOf(node);
    thread = Thread.ofVirtual().name("events-watch").start(() -> run(move));
  }

  /** Time that the stream's listener takes isn't the node's silence. */
  void isWaiting(boolean now) {
    heardNanos = System.nanoTime();
    isWaiting = now;
    transport.home().ifPresent(Home::heard);
  }

  /**
   * @param isNowReady whether the node has a leader and isn't catching up
   * @param pause all clients of a node notice its trouble at once, so each bears it a bit longer
   */
  void heartbeat(boolean isNowReady, Duration pause) {
    limit.heartbeat(System.nanoTime() / 1_000_000);
    if (isReady && !isNowReady) {
      readyNanos = System.nanoTime();
      searches.reset();
    }
    isReady = isNowReady;
    turn = pause;
  }

  private boolean hasWaited(long sinceNanos, Duration time) {
    return isWaiting && System.nanoTime() - sinceNanos > time.toNanos();
  }

  private boolean isSilent() {
    return hasWaited(heardNanos, turn.plusMillis(limit.millis()));
  }

  private boolean isUseless() {
    return !isReady && hasWaited(readyNanos, turn.plus(Timings.LEADERLESS))
        || transport.home().filter(Home::keepsFailing).isPresent();
  }

  private void run(Consumer<URI> move) {
    try {
      while (!closed) {
        Thread.sleep(Timings.WATCH_EVERY);
        boolean wasSilent = isSilent();
        if (wasSilent ? probes.tryNow() : isUseless() && searches.tryNow()) {
          List<URI> all = transport.addresses.after(node);
          Optional<URI> next = wasSilent ? working(all) : ready(all);
          if (next.isPresent() && (wasSilent ? isSilent() : isUseless()) && !closed) {
            move.accept(next.get());
            return;
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** If no node has answered, the network is down or all are slow, so one probe is enough. */
  private Optional<URI> working(List<URI> nodes) throws InterruptedException {
    long began = System.nanoTime();
    boolean isRepeated = unansweredNanos - heardNanos > 0;
    Optional<URI> working =
        isRepeated ? transport.routes.working(place) : transport.routes.working(place, nodes);
    unansweredNanos = working.isEmpty() ? began : unansweredNanos;
    if (working.map(transport.routes::placeOf).equals(Optional.of(place))) {
      // The slower the node has answered, the likelier it is that its heartbeat is only late.
      Thread.sleep(Duration.ofNanos(2 * (System.nanoTime() - began)));
    }
    return working;
  }

  /**
   * During an election, all clients ask at once, so they use the connections that they have. The
   * node's own URL comes last: a load balancer, or another address of its name, may lead elsewhere.
   */
  private Optional<URI> ready(List<URI> nodes) throws InterruptedException {
    Optional<URI> ready = firstReady(nodes);
    if (isReady) {
      // Only its requests fail, and any node that is as busy would be no better.
      searches.postpone(Pauses.SEARCHES.longest());
    } else if (ready.isEmpty()) {
      transport.routes.doubt(node);
      // A balancer of TCP connections keeps the open ones at their node.
      boolean isOnlyWay = transport.home().filter(Home::hasReachedStandby).isEmpty();
      if (isOnlyWay && transport.routes.isReadyOnNewConnection(place)) {
        transport.renewConnections();
        return Optional.of(node);
      }
    }
    return ready;
  }

  /** If no node answers at all, a new leader is unlikely soon, so later searches wait longer. */
  private Optional<URI> firstReady(List<URI> nodes) throws InterruptedException {
    int silent = 0;
    for (URI one : nodes) {
      try {
        if (new StateRequest(transport).askIfReady(one).statusCode() == 200) {
          return Optional.of(one);
        }
      } catch (IOException e) {
        silent++;
      }
    }
    if (silent == nodes.size()) {
      searches.skipStep();
    }
    return Optional.empty();
  }

  /** What has silenced the stream, such as a change of network, has hit the other connections. */
  @Override
  public void close() {
    closed = true;
    thread.interrupt();
    if (hasWaited(heardNanos, Timings.QUIET)) {
      transport.renewConnections();
    }
  }
}
