package dchat.http.message;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.stream.StreamLimitReachedException;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;

/** Reads the bodies of requests, limited in size and time. */
public final class RequestBody {
  private static final CompletionStage<Done> DONE =
      CompletableFuture.completedFuture(Done.getInstance());

  /** How much of an oversized body is read before responding. */
  private static final long MAX_DRAINED_BYTES = 16 << 20;

  private final ActorSystem<?> system;
  private final int maxBytes;
  private final Duration timeout;

  public RequestBody(ActorSystem<?> system, int maxBytes, Duration timeout) {
    this.system = system;
    this.maxBytes = maxBytes;
    this.timeout = timeout;
  }

  /** Fails with a {@link ProblemException} if the body is too large or too slow. */
  public CompletionStage<byte[]> read(HttpRequest request) {
    return read(request, maxBytes, size -> true);
  }

  /**
   * The same with another limit.
   *
   * @param hasRoom is asked for each size that a streamed body reaches
   */
  public CompletionStage<byte[]> read(HttpRequest request, int maxBytes, IntPredicate hasRoom) {
    if (request.entity() instanceof HttpEntity.Strict strict) {
      return strict.getData().size() <= maxBytes
          ? CompletableFuture.completedFuture(strict.getData().toArrayUnsafe())
          : CompletableFuture.failedFuture(tooLarge(maxBytes));
    }
    return request
        .entity()
        .withoutSizeLimit()
        .getDataBytes()
        .completionTimeout(timeout)
        .limitWeighted(Math.max(maxBytes, MAX_DRAINED_BYTES), part -> (long) part.size())
        .runFold(
            Received.NOTHING, (received, part) -> received.and(part, maxBytes, hasRoom), system)
        .thenApply(
            received -> {
              if (received.bytes() > maxBytes) {
                throw tooLarge(maxBytes);
              }
              if (received.kept().size() < received.bytes()) {
                // Alertmanager retries after 503, but not after 429.
                throw Problem.of(ProblemType.NOT_READY, "Too many large bodies at once. Try again.")
                    .with("Retry-After", "1")
                    .asException();
              }
              return received.kept().toArrayUnsafe();
            })
        .exceptionally(
            failure -> {
              throw problem(failure, maxBytes);
            });
  }

  /**
   * The received part of a body. An oversized body is read to the end and dropped, up to a limit:
   * responding while the client is still sending would close the connection, and the client might
   * never see the response.
   */
  private record Received(ByteString kept, long bytes) {
    static final Received NOTHING = new Received(ByteString.emptyByteString(), 0);

    Received and(ByteString part, int max, IntPredicate hasRoom) {
      long all = bytes + part.size();
      boolean keeps = kept.size() == bytes && all <= max && hasRoom.test((int) all);
      return new Received(keeps ? kept.concat(part) : ByteString.emptyByteString(), all);
    }
  }

  /**
   * Completes when an unneeded body has been read and dropped. Responding earlier would close the
   * connection, and the client might never see the response.
   */
  public CompletionStage<Done> skip(HttpRequest request) {
    return request.entity().isStrict()
        ? DONE
        : request
            .entity()
            .withoutSizeLimit()
            .getDataBytes()
            .completionTimeout(timeout)
            .limitWeighted(MAX_DRAINED_BYTES, part -> (long) part.size())
            .runWith(Sink.ignore(), system)
            .exceptionally(failure -> Done.getInstance());
  }

  private static ProblemException tooLarge(int maxBytes) {
    return ProblemType.BODY_TOO_LARGE.exception(
        "The body may have at most " + maxBytes + " bytes.");
  }

  private RuntimeException problem(Throwable failure, int maxBytes) {
    Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
    return switch (cause) {
      case ProblemException problem -> problem;
      case StreamLimitReachedException e -> tooLarge(maxBytes);
      case TimeoutException e ->
          ProblemType.REQUEST_TIMEOUT.exception(
              "The body took more than " + timeout.toMillis() + " ms.");
      default -> ProblemType.BAD_REQUEST.exception("The body can't be read.");
    };
  }
}
