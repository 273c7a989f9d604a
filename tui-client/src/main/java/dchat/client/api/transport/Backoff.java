package dchat.client.api.transport;

import dchat.client.api.common.Pauses;
import dchat.client.api.common.Timings;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Pauses that double up to a limit. Each is randomly shortened by up to half, so that clients that
 * lost the same node don't reconnect at the same moment. Thread-safe.
 */
public final class Backoff {
  private final Duration first;
  private final Duration longest;
  private Duration next;
  private long dueNanos = System.nanoTime();

  public Backoff(Pauses pauses) {
    this(pauses.first(), pauses.longest());
  }

  public Backoff(Duration first, Duration longest) {
    this.first = first;
    this.longest = longest;
    this.next = first;
  }

  public synchronized Duration next() {
    Duration pause = next;
    skipStep();
    return Duration.ofNanos(
        (long) (pause.toNanos() * (0.5 + ThreadLocalRandom.current().nextDouble() / 2)));
  }

  /** Doubles the next pause. */
  public synchronized void skipStep() {
    next = Durations.shorter(next.multipliedBy(2), longest);
  }

  /** Begins the next pause without blocking. */
  public synchronized void postpone(Duration atLeast) {
    dueNanos = System.nanoTime() + atLeast.plus(next()).toNanos();
  }

  /** Returns whether more than one pause has begun since the last reset. */
  synchronized boolean isRepeating() {
    return next.compareTo(first.multipliedBy(2)) > 0;
  }

  public synchronized boolean isDue() {
    return System.nanoTime() - dueNanos >= 0;
  }

  /**
   * Returns whether the pause is over, and if so begins the next one. For probes, whose only
   * success is that none has been needed for a while.
   */
  public synchronized boolean tryNow() {
    if (System.nanoTime() - dueNanos > longest.toNanos()) {
      reset();
    }
    boolean isDue = isDue();
    if (isDue) {
      postpone(Duration.ZERO);
    }
    return isDue;
  }

  public synchronized void reset() {
    dueNanos = System.nanoTime();
    next = first;
  }

  /** Returns the pause that a response asks for, or zero. */
  public static Duration retryAfter(HttpResponse<?> response) {
    return retryAfter(response.headers());
  }

  static Duration retryAfter(HttpHeaders headers) {
    String seconds = headers.firstValue("Retry-After").orElse("");
    if (!seconds.matches("\\d{1,6}")) {
      return Duration.ZERO;
    }
    return Durations.shorter(
        Duration.ofSeconds(Long.parseLong(seconds)), Timings.LONGEST_RETRY_AFTER);
  }
}
