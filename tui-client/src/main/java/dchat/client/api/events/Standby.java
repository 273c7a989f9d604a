package dchat.client.api.events;

import dchat.client.api.ClusterClient;
import dchat.client.api.transport.Routes;
import dchat.client.api.transport.TextBody;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/**
 * Keeps a connection to a second node in the HTTP client's pool, so that a failover needs no TLS
 * handshake. Only the stream's thread calls it.
 */
final class Standby {
  /** Java closes a pooled connection after 30 idle seconds. */
  static final Duration REFRESH = Duration.ofSeconds(25);

  private final ClusterClient cluster;
  private final LongSupplier nanoTime;
  private final Executor background;
  private volatile Optional<URI> node = Optional.empty();
  private long dueNanos;

  Standby(ClusterClient cluster, LongSupplier nanoTime, Executor background) {
    this.cluster = cluster;
    this.nanoTime = nanoTime;
    this.background = background;
    take();
  }

  /** Hands over the standby. Clients that move together find their next ones at random times. */
  Optional<URI> take() {
    Optional<URI> taken = node;
    node = Optional.empty();
    long period = REFRESH.toNanos();
    dueNanos = nanoTime.getAsLong() + ThreadLocalRandom.current().nextLong(period / 4, period);
    return taken;
  }

  /** Sends a request if one is due. Another URL may also lead to the node {@code currentId}. */
  void refresh(String currentId, List<URI> others) {
    if (nanoTime.getAsLong() - dueNanos >= 0 && !others.isEmpty()) {
      dueNanos = nanoTime.getAsLong() + REFRESH.toNanos();
      URI any = others.get(ThreadLocalRandom.current().nextInt(others.size()));
      URI next = node.filter(others::contains).orElse(any);
      background.execute(
          () -> node = idIfReady(next).filter(id -> !id.equals(currentId)).map(id -> next));
    }
  }

  private Optional<String> idIfReady(URI url) {
    var request = Routes.request(url.resolve("/ready")).timeout(REFRESH).build();
    try {
      var response = cluster.http().send(request, TextBody.of(request));
      return response
          .headers()
          .firstValue("X-DChat-Node")
          .filter(id -> response.statusCode() == 200);
    } catch (IOException | InterruptedException e) {
      return Optional.empty();
    }
  }
}
