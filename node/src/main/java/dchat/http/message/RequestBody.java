package dchat.http.message;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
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

  /** Returns the limit for a command. */
  public int maxBytes() {
    return maxBytes;
  }

  /**
   * Fails with a {@link ProblemException} if the body is too large or too slow, or is refused.
   *
   * @param refusal is asked for each size that the body reaches
   * @param progress gets each size, also beyond the limit
   */
  public CompletionStage<byte[]> read(
      HttpRequest request,
      int limit,
      IntFunction<Optional<Problem>> refusal,
      LongConsumer progress) {
    var received = new Received(limit, refusal);
    if (request.entity() instanceof HttpEntity.Strict strict) {
      return received.admits(strict.getData())
          ? CompletableFuture.completedFuture(strict.getData().toArrayUnsafe())
          : CompletableFuture.failedFuture(received.failure());
    }
    return request
        .entity()
        .withoutSizeLimit()
        .getDataBytes()
        .completionTimeout(timeout)
        .limitWeighted(Math.max(limit, MAX_DRAINED_BYTES), part -> (long) part.size())
        .runForeach(part -> progress.accept(received.add(part)), system)
        .thenApply(_ -> received.whole())
        .exceptionally(
            failure -> {
              throw problem(failure, limit);
            });
  }

  /**
   * The received part of a body. A refused body is read to the end and dropped, up to a limit:
   * responding while the client is still sending would close the connection, and the client might
   * never see the response.
   */
  private static final class Received {
    private final int limit;
    private final IntFunction<Optional<Problem>> refusal;
    private Optional<Problem> refused = Optional.empty();
    private long bytes;

    /** A rope would cost an object for each read, and a read can be a single byte. */
    private ByteArrayOutputStream kept = new ByteArrayOutputStream(0);

    Received(int limit, IntFunction<Optional<Problem>> refusal) {
      this.limit = limit;
      this.refusal = refusal;
    }

    boolean admits(ByteString part) {
      bytes += part.size();
      if (bytes <= limit && refused.isEmpty()) {
        refused = refusal.apply((int) bytes);
      }
      return bytes <= limit && refused.isEmpty();
    }

    /** Returns the size so far. */
    long add(ByteString part) {
      if (admits(part)) {
        kept.writeBytes(part.toArrayUnsafe());
      } else {
        kept = new ByteArrayOutputStream(0);
      }
      return bytes;
    }

    byte[] whole() {
      if (kept.size() < bytes) {
        throw failure();
      }
      return kept.toByteArray();
    }

    ProblemException failure() {
      return bytes > limit ? tooLarge(limit) : refused.orElseThrow().asException();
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
