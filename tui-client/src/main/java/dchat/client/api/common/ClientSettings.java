package dchat.client.api.common;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * How to reach a cluster, and how long to wait.
 *
 * @param seeds configured nodes, tried in this order; at least one
 * @param publicAddress the load balancer's address, to which redirects may lead as well
 * @param connectTimeout for one connection
 * @param attemptTimeout for one node's first answer; after that the outcome of the attempt is
 *     unknown
 * @param maxHops redirects followed in a row
 * @param firstPause before the first retry; doubles from then on
 * @param longestPause between two attempts
 * @param trust the CAs to trust; empty for Java's own
 * @param adminToken sent with administrative requests; if empty, the token that a node on this
 *     machine keeps in its data folder
 */
public record ClientSettings(
    List<URI> seeds,
    Optional<URI> publicAddress,
    Duration connectTimeout,
    Duration attemptTimeout,
    int maxHops,
    Duration firstPause,
    Duration longestPause,
    Optional<SSLContext> trust,
    Optional<String> adminToken) {

  public ClientSettings {
    seeds = List.copyOf(seeds);
  }

  public static ClientSettings of(List<URI> seeds) {
    return of(seeds, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Returns settings with the usual times. */
  public static ClientSettings of(
      List<URI> seeds,
      Optional<URI> publicAddress,
      Optional<SSLContext> trust,
      Optional<String> adminToken) {
    // Long, because the first TLS handshake of a new JVM takes a second on a busy machine.
    boolean encrypted = seeds.stream().anyMatch(seed -> seed.getScheme().equals("https"));
    return new ClientSettings(
        seeds,
        publicAddress,
        Duration.ofSeconds(encrypted ? 3 : 1),
        Duration.ofSeconds(encrypted ? 4 : 2),
        5,
        Pauses.ATTEMPTS.first(),
        Pauses.ATTEMPTS.longest(),
        trust,
        adminToken);
  }

  /** Doesn't contain the token. */
  @Override
  public String toString() {
    return "ClientSettings" + seeds;
  }
}
