package dchat.http;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.apache.pekko.io.Inet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kernel's queue of connections for one port. If they wait longer than their clients do, a node
 * only shakes hands with clients that have left, and their retries keep the queue full long after
 * the overload has ended. So such a queue is emptied: the remaining clients connect again, and are
 * served in time.
 *
 * <p>It is a socket option because that is how Pekko reveals its socket. Never blocks.
 */
final class Backlog extends Inet.AbstractSocketOptionV2 {
  private static final Logger LOG = LoggerFactory.getLogger(Backlog.class);

  /** Clients give up after 3 to 20 s. */
  static final Duration PATIENCE = Duration.ofSeconds(4);

  /** Holds a TLS greeting or an ordinary request. */
  private static final int FIRST_BYTES = 16 * 1024;

  private final int capacity;
  private final LongSupplier nanoTime;
  private volatile ServerSocketChannel port;
  private OptionalLong busySinceNanos = OptionalLong.empty();

  Backlog(int capacity, LongSupplier nanoTime) {
    this.capacity = capacity;
    this.nanoTime = nanoTime;
  }

  @Override
  public void afterBind(ServerSocket socket) {
    port = socket.getChannel();
  }

  /** Call it after each accepted connection, from one thread at a time. */
  void shedIfStale() {
    try {
      long now = nanoTime.getAsLong();
      if (isEmpty()) {
        busySinceNanos = OptionalLong.empty();
      } else if (busySinceNanos.isEmpty()) {
        busySinceNanos = OptionalLong.of(now);
      } else if (now - busySinceNanos.getAsLong() >= PATIENCE.toNanos()) {
        busySinceNanos = OptionalLong.of(now);
        if (oldestHasLeft()) {
          LOG.warn("The node is overloaded, and has closed {} waiting connections", closeAll());
        }
      }
    } catch (IOException e) {
      // The port is closed, or the process has no file descriptor left, which Pekko reports.
    }
  }

  private boolean isEmpty() throws IOException {
    // A selector that stayed open would keep the port open.
    try (Selector selector = Selector.open()) {
      port.register(selector, SelectionKey.OP_ACCEPT);
      return selector.selectNow() == 0;
    }
  }

  /** Closes the oldest connection, because only reading it shows whether its client has left. */
  private boolean oldestHasLeft() throws IOException {
    try (SocketChannel oldest = port.accept()) {
      return oldest != null && hasLeft(oldest);
    }
  }

  private static boolean hasLeft(SocketChannel client) {
    ByteBuffer sent = ByteBuffer.allocate(FIRST_BYTES);
    try {
      client.configureBlocking(false);
      return client.read(sent) < 0 || client.read(sent) < 0;
    } catch (IOException reset) {
      return true;
    }
  }

  private int closeAll() throws IOException {
    int closed = 0;
    for (SocketChannel next; closed < capacity && (next = port.accept()) != null; closed++) {
      next.close();
    }
    return closed;
  }
}
