package dchat.client.api.transport;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Pauses that double up to a limit. Each is randomly shortened by up to half, so that clients that
 * lost the same node don't reconnect at the same moment.
 */
public final class Backoff {
  private final Duration first;
  private final Duration longest;
  private final RandomGenerator random;
  private Duration next;

  public Backoff(Duration first, Duration longest, RandomGenerator random) {
    this.first = first;
    this.longest = longest;
    this.random = random;
    this.next = first;
  }

  public Duration next() {
    Duration pause = next;
    Duration doubled = next.multipliedBy(2);
    next = doubled.compareTo(longest) < 0 ? doubled : longest;
    return Duration.ofNanos((long) (pause.toNanos() * (0.5 + random.nextDouble() / 2)));
  }

  public void reset() {
    next = first;
  }
}
