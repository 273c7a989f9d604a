package dchat.client.api.transport;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The body of a long or endless response. Unlike an input stream, it limits how long the server may
 * be silent. It requests the next part only when the last one was taken, so a slow reader slows the
 * server down instead of filling memory.
 */
public final class StreamBody implements Flow.Subscriber<List<ByteBuffer>>, AutoCloseable {
  private sealed interface Piece {
    record Bytes(List<ByteBuffer> buffers) implements Piece {}

    record End(IOException reason) implements Piece {}
  }

  private final LinkedBlockingQueue<Piece> pieces = new LinkedBlockingQueue<>();
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

  /**
   * Returns the next bytes.
   *
   * @throws java.io.EOFException if the node has ended the body
   * @throws IOException with the reason if the connection was lost or silent for too long
   */
  public List<ByteBuffer> next(Duration longestSilence) throws IOException, InterruptedException {
    Piece piece = pieces.poll(longestSilence.toMillis(), TimeUnit.MILLISECONDS);
    if (piece == null) {
      throw new IOException("silent for " + longestSilence.toSeconds() + " s");
    }
    return switch (piece) {
      case Piece.Bytes(List<ByteBuffer> buffers) -> {
        subscription.join().request(1);
        yield buffers;
      }
      case Piece.End(IOException reason) -> throw reason;
    };
  }

  /** Closes the connection, now or as soon as there is one. A waiting {@link #next} throws. */
  @Override
  public void close() {
    pieces.add(new Piece.End(new IOException("closed by this client")));
    subscription.thenAccept(Flow.Subscription::cancel);
  }

  @Override
  public void onSubscribe(Flow.Subscription s) {
    subscription.complete(s);
    s.request(1);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    pieces.add(new Piece.Bytes(buffers));
  }

  @Override
  public void onError(Throwable failure) {
    pieces.add(new Piece.End(new IOException("connection lost")));
  }

  @Override
  public void onComplete() {
    pieces.add(new Piece.End(new EOFException("closed by the node")));
  }
}
