package dchat.http;

import dchat.http.api.ClientAddress;
import dchat.http.api.HttpSettings;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.net.Subnet;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * Limits the requests of each address, per second and in bursts. Works without a lock, because it
 * counts every request. Thread-safe.
 */
final class RequestLimits {
  /** If there are more addresses, new ones aren't limited until others have been dropped. */
  private static final int MOST_ADDRESSES = 50_000;

  private static final long BETWEEN_SWEEPS_NANOS = 1_000_000_000L;

  private final ClientAddress addresses;
  private final HttpSettings.RequestRate rate;
  private final long intervalNanos;
  private final LongSupplier nanoTime;

  /** When the bucket of an address will be full again. */
  private final Map<InetAddress, AtomicLong> fullAtNanos = new ConcurrentHashMap<>();

  private final AtomicLong nextSweepNanos;

  RequestLimits(HttpSettings.RequestRate rate, ClientAddress addresses, LongSupplier nanoTime) {
    this.rate = rate;
    this.addresses = addresses;
    this.nanoTime = nanoTime;
    intervalNanos = rate.perSecond() == 0 ? 0 : 1_000_000_000L / rate.perSecond();
    nextSweepNanos = new AtomicLong(nanoTime.getAsLong());
  }

  /** Counts a request. Returns why it is refused, or empty if it isn't. */
  Optional<Problem> refusal(HttpRequest request) {
    if (addresses.isExempt(request) || rate.perSecond() == 0) {
      return Optional.empty();
    }
    return addresses
        .of(request)
        .flatMap(caller -> tryTake(Subnet.site(caller)))
        .map(RequestLimits::tooMany);
  }

  /** Returns how long to wait for the next request, if none is left. */
  Optional<Duration> tryTake(InetAddress site) {
    long now = nanoTime.getAsLong();
    AtomicLong bucket = fullAtNanos.get(site);
    if (bucket == null) {
      if (fullAtNanos.size() >= MOST_ADDRESSES && !sweep(now)) {
        return Optional.empty();
      }
      bucket = fullAtNanos.computeIfAbsent(site, added -> new AtomicLong(now));
    }
    while (true) {
      long before = bucket.get();
      long fullAt = (before - now > 0 ? before : now) + intervalNanos;
      long wait = fullAt - now - rate.atOnce() * intervalNanos;
      if (wait > 0) {
        return Optional.of(Duration.ofNanos(wait));
      }
      if (bucket.compareAndSet(before, fullAt)) {
        return Optional.empty();
      }
    }
  }

  /** Drops addresses whose buckets are full again. Returns false if there are still too many. */
  private boolean sweep(long now) {
    long due = nextSweepNanos.get();
    if (now - due >= 0 && nextSweepNanos.compareAndSet(due, now + BETWEEN_SWEEPS_NANOS)) {
      fullAtNanos.values().removeIf(fullAt -> fullAt.get() - now <= 0);
    }
    return fullAtNanos.size() < MOST_ADDRESSES;
  }

  private static Problem tooMany(Duration wait) {
    return Problem.of(
            ProblemType.TOO_MANY_REQUESTS, "Too many requests from this address. Wait a moment.")
        .with("Retry-After", Long.toString(wait.toSeconds() + 1));
  }
}
