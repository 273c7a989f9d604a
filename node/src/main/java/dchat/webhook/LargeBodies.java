package dchat.webhook;

import dchat.http.api.Request;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Reads the bodies that senders post to webhooks. Large ones wait for one thread, because
 * converting one can take a second and about ten times its size, which the heap's reserve covers.
 * Thread-safe.
 */
final class LargeBodies {
  /** Alerts of a large outage may be longer than any command. */
  private static final int MAX_BYTES = 1 << 20;

  private static final int SMALL_BYTES = 16 << 10;

  private final Executor forSmall;
  private final Executor forLarge;

  LargeBodies(Executor forSmall, Executor forLarge) {
    this.forSmall = forSmall;
    this.forLarge = forLarge;
  }

  /** Reads a body and passes it on. */
  <T> CompletionStage<T> read(Request request, Function<byte[], CompletionStage<T>> use) {
    CompletionStage<byte[]> body = request.body(MAX_BYTES);
    return body.thenCompose(
        bytes -> body.thenComposeAsync(use, bytes.length > SMALL_BYTES ? forLarge : forSmall));
  }
}
