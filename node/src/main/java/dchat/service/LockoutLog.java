package dchat.service;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the addresses that have made too many attempts. Thread-safe. */
public final class LockoutLog {
  private static final Logger LOG = LoggerFactory.getLogger(LockoutLog.class);

  private final RateLimiter lines =
      new RateLimiter(new RateLimiter.Rate(1, Duration.ofMinutes(1)), System::nanoTime);

  /** Logs a lockout, and again each minute while it lasts. */
  public void note(String address, String attempts) {
    if (lines.tryTake(address + attempts).isEmpty()) {
      LOG.warn("{} is locked out for a moment after too many {}", address, attempts);
    }
  }
}
