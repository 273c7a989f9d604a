package dchat.node;

import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.stream.scaladsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number and the age of one port's connections that haven't delivered a frame of Artery
 * yet. A peer sends one at once, and with TLS only a caller with a certificate can.
 *
 * <p>A follower's {@code PeerWatch} never sends one. It is closed like the others, and reconnects.
 */
final class PendingHandshakes {
  private static final Logger log = LoggerFactory.getLogger(PendingHandshakes.class);

  /** With TLS, each needs about 110 kB of heap. */
  private static final int MAX_PENDING = 100;

  /** Longer than the 20 s after which a peer gives up by itself. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(10);

  /** The magic number, the stream's id, and the length of the first frame. */
  private static final int HEADER_BYTES = 4 + 1 + Integer.BYTES;

  private final Queue<CompletableFuture<Void>> pending = new ArrayDeque<>();
  private long nextWarningNanos = System.nanoTime();

  /**
   * At the limit, closes the oldest connection. Refusing the newest would let a few idle ones lock
   * out the members. Only the accepting stream may call this.
   */
  Handshake add(Tcp.IncomingConnection connection, Consumer<Throwable> close) {
    pending.removeIf(CompletableFuture::isDone);
    if (pending.size() == MAX_PENDING) {
      pending.remove().cancel(false);
      warn(connection);
    }
    var handshake = new Handshake();
    handshake
        .ended
        .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .exceptionally(
            reason -> {
              close.accept(reason);
              return null;
            });
    pending.add(handshake.ended);
    return handshake;
  }

  private void warn(Tcp.IncomingConnection newest) {
    if (System.nanoTime() - nextWarningNanos >= 0) {
      nextWarningNanos = System.nanoTime() + BETWEEN_WARNINGS.toNanos();
      log.warn(
          "too many connections to port {} don't finish their handshake, so the oldest are closed"
              + " (the newest is from {}). Open that port only to the other nodes.",
          newest.localAddress().getPort(),
          newest.remoteAddress().getHostString());
    }
  }

  /** The beginning of one connection. */
  static final class Handshake {
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private ByteString header = ByteString.emptyByteString();
    private long received;

    /** Returns the connection's next decrypted bytes unchanged. */
    ByteString observe(ByteString bytes) {
      if (!ended.isDone()) {
        header = header.concat(bytes).take(HEADER_BYTES).compact();
        received += bytes.size();
        if (received > HEADER_BYTES && received - HEADER_BYTES >= frameLength()) {
          end();
        }
      }
      return bytes;
    }

    private int frameLength() {
      return header.takeRight(Integer.BYTES).iterator().getInt(ByteOrder.LITTLE_ENDIAN);
    }

    /** Stops limiting the connection, because it is a peer's or is closed. */
    void end() {
      ended.complete(null);
    }
  }
}
