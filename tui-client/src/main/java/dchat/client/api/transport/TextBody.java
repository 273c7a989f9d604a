package dchat.client.api.transport;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;

/**
 * Reads a body as text, and gives up if the node stops sending. Before JDK 26, a request's timeout
 * ends with the response's headers, so the JDK's own handler would wait for ever.
 */
public final class TextBody implements BodySubscriber<String> {
  private final BodySubscriber<String> text;
  private final Duration longestPause;
  private final CompletableFuture<String> body = new CompletableFuture<>();
  private volatile Flow.Subscription subscription;

  /** Completes when the next bytes arrive. */
  private volatile CompletableFuture<Boolean> arrival = new CompletableFuture<>();

  private TextBody(BodySubscriber<String> text, Duration longestPause) {
    this.text = text;
    this.longestPause = longestPause;
    text.getBody().thenAccept(body::complete);
  }

  /** Returns a handler that allows pauses as long as the request's timeout, which must be set. */
  public static BodyHandler<String> of(HttpRequest request) {
    Duration longestPause = request.timeout().orElseThrow();
    return info -> new TextBody(BodyHandlers.ofString().apply(info), longestPause);
  }

  @Override
  public CompletionStage<String> getBody() {
    return body;
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription = given;
    expectMore();
    text.onSubscribe(given);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    expectMore();
    text.onNext(buffers);
  }

  @Override
  public void onError(Throwable failure) {
    arrival.complete(true);
    body.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    arrival.complete(true);
    text.onComplete();
  }

  private void expectMore() {
    arrival.complete(true);
    arrival = new CompletableFuture<>();
    arrival
        .completeOnTimeout(false, longestPause.toNanos(), TimeUnit.NANOSECONDS)
        .thenAccept(
            inTime -> {
              if (!inTime) {
                body.completeExceptionally(new HttpTimeoutException("the response has stalled"));
                subscription.cancel();
              }
            });
  }
}
