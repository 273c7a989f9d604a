package dchat.service;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Limits the failed attempts of an address. An attempt counts from its start, so that parallel
 * guesses gain nothing, and is given back when it has succeeded. Thread-safe.
 */
final class AddressLimit {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private final RateLimiter attempts;
  private final Consumer<String> onLockout;

  /** How many attempts of each address may still be given back. */
  private final Map<String, Integer> running = new HashMap<>();

  AddressLimit(RateLimiter attempts, Consumer<String> onLockout) {
    this.attempts = attempts;
    this.onLockout = onLockout;
  }

  /**
   * Counts an attempt for good.
   *
   * @throws Refusal if there were too many
   */
  synchronized void count(String address) {
    Optional<Duration> wait = attempts.tryTake(address);
    if (wait.isEmpty()) {
      return;
    }
    if (running.containsKey(address)) {
      // Colleagues who arrive together must not be told that they did something wrong. Clients
      // repeat a request to a busy node by themselves.
      throw new Refusal(
          Refusal.Reason.OVERLOADED,
          "Too many passwords are being checked.",
          Optional.of(RETRY_AFTER));
    }
    onLockout.accept(address);
    throw SignInLimits.tooMany(wait.get());
  }

  /**
   * Counts an attempt until {@link #end} is called.
   *
   * @throws Refusal if there were too many
   */
  synchronized void begin(String address) {
    count(address);
    running.merge(address, 1, Integer::sum);
  }

  synchronized void end(String address, boolean counts) {
    running.computeIfPresent(address, (key, count) -> count == 1 ? null : count - 1);
    if (!counts) {
      attempts.giveBack(address);
    }
  }
}
