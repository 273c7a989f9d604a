package dchat.client.fake;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Waits for assertions about work in the background. */
public final class Eventually {
  private static final Duration INTERVAL = Duration.ofMillis(25);
  private static final Duration LONGEST_INTERVAL = Duration.ofMillis(150);

  private Eventually() {}

  /** Repeats the question until there is an answer. */
  public static <T> T found(Duration deadline, Supplier<Optional<T>> question) {
    AtomicReference<T> answer = new AtomicReference<>();
    eventually(deadline, () -> answer.set(question.get().orElseThrow(AssertionError::new)));
    return answer.get();
  }

  /** Repeats the assertion until it passes, and rethrows its failure at the deadline. */
  public static void eventually(Duration deadline, ThrowingCallable assertion) {
    long start = System.nanoTime();
    long end = start + deadline.toNanos();
    while (true) {
      try {
        assertion.call();
        return;
      } catch (AssertionError e) {
        if (System.nanoTime() > end) {
          throw e;
        }
      } catch (Throwable e) {
        throw new AssertionError(e);
      }
      // In a long wait, frequent attempts would take processor time from what is awaited.
      long waited = System.nanoTime() - start;
      LockSupport.parkNanos(
          Math.clamp(waited / 20, INTERVAL.toNanos(), LONGEST_INTERVAL.toNanos()));
    }
  }
}
