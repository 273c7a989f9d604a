package dchat.service;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Limits attempts per key with token buckets: some attempts at once, then one per interval. Limited
 * in size; the least recently used key is dropped first. Thread-safe.
 */
public final class RateLimiter {
  private static final int MAX_KEYS = 50_000;

  /** {@code burst} attempts at once, then one per interval. */
  public record Rate(int burst, Duration interval) {}

  private final int burst;
  private final long intervalNanos;
  private final LongSupplier nanoTime;

  /** When the bucket of a key will be full again. */
  private final Map<String, Long> fullAtNanos =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > MAX_KEYS;
        }
      };

  public RateLimiter(Rate rate, LongSupplier nanoTime) {
    burst = rate.burst();
    intervalNanos = rate.interval().toNanos();
    this.nanoTime = nanoTime;
  }

  /**
   * Counts an attempt if one is left.
   *
   * @return how long to wait for the next attempt, or empty if this one may go ahead
   */
  public Optional<Duration> tryTake(String key) {
    return tryTake(key, 1);
  }

  /** Counts all of these attempts or none. More than {@link #burst} never fit. */
  synchronized Optional<Duration> tryTake(String key, int attempts) {
    long now = nanoTime.getAsLong();
    long fullAt = Math.max(now, fullAtNanos.getOrDefault(key, now)) + attempts * intervalNanos;
    long wait = fullAt - now - burst * intervalNanos;
    if (wait > 0) {
      return Optional.of(Duration.ofNanos(wait));
    }
    fullAtNanos.put(key, fullAt);
    return Optional.empty();
  }

  /** Returns an attempt that shouldn't count. */
  public void giveBack(String key) {
    giveBack(key, 1);
  }

  synchronized void giveBack(String key, int attempts) {
    fullAtNanos.computeIfPresent(key, (k, fullAt) -> fullAt - attempts * intervalNanos);
  }

  int burst() {
    return burst;
  }
}
