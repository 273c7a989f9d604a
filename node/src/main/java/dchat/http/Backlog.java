package dchat.http;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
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

  /** How long the queue must never be empty before it can count as stale. */
  static final Duration PERIOD = Duration.ofSeconds(4);

  /** A few clients always leave, and a TCP health check looks like one of them. */
  private static final int STALE_IF_ONE_IN = 4;

  private final int capacity;
  private final LongSupplier nanoTime;
  private final AtomicInteger left = new AtomicInteger();
  private volatile ServerSocketChannel port;
  private long beginNanos;

  /** The connections of the present period. Others were waiting behind each of them. */
  private int accepted;

  Backlog(int capacity, LongSupplier nanoTime) {
    this.capacity = capacity;
    this.nanoTime = nanoTime;
  }

  @Override
  public void afterBind(ServerSocket socket) {
    port = socket.getChannel();
  }

  /** Records that a client has closed its connection before its first response. Thread-safe. */
  void onLeft() {
    left.incrementAndGet();
  }

  /** Records an accepted connection, and may empty the queue. For one thread at a time. */
  void onAccepted() {
    try {
      if (isEmpty()) {
        accepted = 0;
      } else if (accepted++ == 0) {
        beginNanos = nanoTime.getAsLong();
        left.set(0);
      } else if (nanoTime.getAsLong() - beginNanos >= PERIOD.toNanos()) {
        boolean isStale = left.get() * STALE_IF_ONE_IN >= accepted;
        accepted = 0;
        if (isStale) {
          LOG.warn("The node is overloaded, and has closed {} waiting connections", closeAll());
        }
      }
    } catch (IOException e) {
      // The port is closed, or the process has run out of file descriptors.
      accepted = 0;
    }
  }

  private boolean isEmpty() throws IOException {
    // A selector that stayed open would keep the port open.
    try (Selector selector = Selector.open()) {
      port.register(selector, SelectionKey.OP_ACCEPT);
      return selector.selectNow() == 0;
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
