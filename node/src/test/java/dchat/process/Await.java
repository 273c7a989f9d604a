package dchat.process;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits until a condition holds that another thread or process fulfils. */
public final class Await {
  private static final long PAUSE_NANOS = Duration.ofMillis(20).toNanos();
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMillis(150).toNanos();

  private Await() {}

  /**
   * @param what the condition in words, for the error message
   * @throws AssertionError if the condition doesn't hold within that time
   */
  public static void until(String what, Duration within, BooleanSupplier condition) {
    value(what, within, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  /**
   * @throws AssertionError if there is no value within that time
   */
  public static <T> T value(String what, Duration within, Supplier<Optional<T>> attempt) {
    return poll(within, attempt, Optional::isPresent, last -> what).orElseThrow();
  }

  /**
   * Asks until an answer is the expected one, and returns it.
   *
   * @throws AssertionError with the last answer, if none is accepted within that time
   */
  public static <T> T answer(String what, Duration within, Supplier<T> ask, Predicate<T> expected) {
    return poll(within, ask, expected, last -> what + "; the last answer was " + last);
  }

  private static <T> T poll(
      Duration within, Supplier<T> ask, Predicate<T> expected, Function<T, String> describe) {
    long start = System.nanoTime();
    long end = start + within.toNanos();
    T last;
    do {
      last = ask.get();
      if (expected.test(last)) {
        return last;
      }
      // In a long wait, frequent attempts would take processor time from what is awaited.
      long waited = System.nanoTime() - start;
      LockSupport.parkNanos(Math.clamp(waited / 20, PAUSE_NANOS, LONGEST_PAUSE_NANOS));
    } while (System.nanoTime() < end);
    throw new AssertionError(
        "timed out after " + within.toSeconds() + " s: " + describe.apply(last));
  }

  static void pause() {
    LockSupport.parkNanos(PAUSE_NANOS);
  }
}
