package dchat.client.api.transport;

import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The nodes that have answered one request with {@code 503 overloaded}. The request tries the other
 * nodes at once, and starts over after {@code Retry-After}. Used by one thread.
 */
public final class FullNodes {
  /** The code of the problem. */
  public static final String OVERLOADED = "overloaded";

  private static final Duration SHORTEST_PAUSE = Duration.ofMillis(100);

  private final Set<URI> nodes = new HashSet<>();
  private final long deadlineNanos;
  private Duration asked = SHORTEST_PAUSE;

  /**
   * @param limit after this time, the request doesn't start over
   */
  public FullNodes(Duration limit) {
    deadlineNanos = System.nanoTime() + limit.toNanos();
  }

  public void add(URI node, Duration retryAfter) {
    nodes.add(node);
    asked = Durations.longer(asked, retryAfter);
  }

  boolean contains(URI node) {
    return nodes.contains(node);
  }

  public boolean isEmpty() {
    return nodes.isEmpty();
  }

  /**
   * Forgets the nodes, and returns the pause. It has jitter, because clients are refused together.
   */
  Duration startOver() {
    long nanos = asked.toNanos();
    nodes.clear();
    asked = SHORTEST_PAUSE;
    return Duration.ofNanos(nanos + ThreadLocalRandom.current().nextLong(1, nanos / 2));
  }

  /**
   * Waits until the nodes may be asked again. Returns false if none was full, or the time is up.
   */
  public boolean awaitRoom() throws InterruptedException {
    if (nodes.isEmpty() || deadlineNanos - System.nanoTime() < asked.toNanos()) {
      return false;
    }
    Thread.sleep(startOver());
    return true;
  }
}
