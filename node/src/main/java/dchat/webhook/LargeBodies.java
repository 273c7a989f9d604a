package dchat.webhook;

import dchat.http.api.Request;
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

  /** Reads a body and passes it on. It counts against the budget until {@code use} completes. */
  <T> CompletionStage<T> read(Request request, Function<byte[], CompletionStage<T>> use) {
    var held = new AtomicInteger();
    CompletionStage<byte[]> body = request.body(MAX_BYTES, size -> reserve(size, held));
    return body.thenCompose(
            bytes -> body.thenComposeAsync(use, bytes.length > SMALL_BYTES ? forLarge : forSmall))
        .whenComplete((result, failure) -> freeBytes.release(held.get()));
  }

  /** A refused body frees its share at once, so that the others can finish. */
  private boolean reserve(int size, AtomicInteger held) {
    int more = Math.max(0, size - SMALL_BYTES - held.get());
    if (freeBytes.tryAcquire(more)) {
      held.addAndGet(more);
      return true;
    }
    freeBytes.release(held.getAndSet(0));
    return false;
  }
}
