package dchat.client.api.transport;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A response that may take any time to read. Limits the wait for its beginning and each pause in
 * its body. A request timeout can't do that: from JDK 26 on, it limits the total time, and in
 * earlier JDKs it doesn't apply to the body at all.
 */
public final class LongAnswer extends InputStream {
  private final int status;
  private final HttpHeaders headers;
  private final StreamBody body = new StreamBody();
  private final Duration longestPause;
  private final Deque<ByteBuffer> received = new ArrayDeque<>();
  private boolean ended;

  private LongAnswer(
      HttpResponse<Flow.Publisher<List<ByteBuffer>>> response, Duration longestPause) {
    this.status = response.statusCode();
    this.headers = response.headers();
    this.longestPause = longestPause;
    response.body().subscribe(body);
  }

  /**
   * Sends a request. It must have no timeout of its own.
   *
   * @param patience how long to wait for the beginning of the answer
   */
  public static LongAnswer to(
      HttpClient http, HttpRequest request, Duration patience, Duration longestPause)
      throws IOException, InterruptedException {
    return new LongAnswer(begin(http, request, BodyHandlers.ofPublisher(), patience), longestPause);
  }

  /** Waits for the beginning of a response and leaves its body to the handler. */
  public static <T> HttpResponse<T> begin(
      HttpClient http, HttpRequest request, BodyHandler<T> handler, Duration patience)
      throws IOException, InterruptedException {
    CompletableFuture<HttpResponse<T>> answer = http.sendAsync(request, handler);
    try {
      return Failures.requireConnected(answer.get(patience.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      answer.cancel(true);
      throw new HttpTimeoutException("no answer in " + patience.toMillis() + " ms");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
    } catch (InterruptedException e) {
      answer.cancel(true);
      throw e;
    }
  }

  public int status() {
    return status;
  }

  public Optional<String> header(String name) {
    return headers.firstValue(name);
  }

  public Duration retryAfter() {
    return Backoff.retryAfter(headers);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (!ended && (received.isEmpty() || !received.peek().hasRemaining())) {
      received.poll();
      if (received.isEmpty()) {
        receive();
      }
    }
    if (ended) {
      return -1;
    }
    int count = Math.min(length, received.peek().remaining());
    received.peek().get(bytes, offset, count);
    return count;
  }

  private void receive() throws IOException {
    try {
      received.addAll(body.next(longestPause));
    } catch (EOFException e) {
      ended = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** Closes the connection if the answer wasn't read completely. */
  @Override
  public void close() {
    body.close();
  }
}
