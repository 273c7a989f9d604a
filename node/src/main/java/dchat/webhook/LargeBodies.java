package dchat.webhook;

import dchat.http.api.Request;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Reads the bodies that senders post to webhooks. Large ones share a budget of memory, and wait for
 * one thread, because converting one can take a second and fifty times its size. Thread-safe.
 */
final class LargeBodies {
  /** Alerts of a large outage may be longer than any command. */
  private static final int MAX_BYTES = 1 << 20;

  private static final int SMALL_BYTES = 16 << 10;

  private final Semaphore freeBytes = new Semaphore(32 * MAX_BYTES);
  private final Executor forSmall;
  private final Executor forLarge;

  LargeBodies(Executor forSmall, Executor forLarge) {
    this.forSmall = forSmall;
    this.forLarge = forLarge;
  }

  /**
   * Reads a request's body and passes it on. It counts until {@code use} has completed.
   *
   * @throws dchat.http.message.ProblemException if the budget is used up
   */
  <T> CompletionStage<T> read(Request request, Function<byte[], CompletionStage<T>> use) {
    long expected = Math.min(request.contentLength().orElse(Long.MAX_VALUE), MAX_BYTES);
    var held = new AtomicInteger(expected > SMALL_BYTES ? (int) expected : 0);
    if (!freeBytes.tryAcquire(held.get())) {
      // Alertmanager retries after 503, but not after 429.
      throw Problem.of(ProblemType.NOT_READY, "Too many large bodies at once. Retry in a second.")
          .with("Retry-After", "1")
          .asException();
    }
    CompletionStage<byte[]> reading = request.body(MAX_BYTES);
    return reading
        .thenCompose(
            body -> {
              if (body.length > SMALL_BYTES) {
                return reading.thenComposeAsync(use, forLarge);
              }
              freeBytes.release(held.getAndSet(0));
              return reading.thenComposeAsync(use, forSmall);
            })
        .whenComplete((result, failure) -> freeBytes.release(held.get()));
  }
}
