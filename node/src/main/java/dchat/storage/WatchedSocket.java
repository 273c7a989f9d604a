package dchat.storage;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.SocketFactory;

/** A socket to PostgreSQL that shows a {@link ConnectionWatch} when it is waiting. */
public final class WatchedSocket extends Socket {
  /** The driver looks for more input with a timeout of one millisecond. */
  private static final int SHORTEST_REAL_TIMEOUT_MILLIS = 1_000;

  /** Counts the beginnings and ends of reads and writes, which never overlap. */
  private final AtomicLong steps = new AtomicLong();

  private volatile boolean hasTimedOut;

  private WatchedSocket() {
    super(Proxy.NO_PROXY);
  }

  /** If Java has a SOCKS proxy, the driver leaves the name for it to resolve. */
  @Override
  public void connect(SocketAddress address, int timeout) throws IOException {
    super.connect(
        address instanceof InetSocketAddress named && named.isUnresolved()
            ? new InetSocketAddress(named.getHostString(), named.getPort())
            : address,
        timeout);
  }

  /** Returns a number that identifies the current read or write, or 0 if there is none. */
  long currentWait() {
    long count = steps.get();
    return count % 2 == 1 ? count : 0;
  }

  /** Returns whether the driver has given up on an answer. */
  boolean hasTimedOut() {
    return hasTimedOut;
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        steps.incrementAndGet();
        try {
          return in.read(bytes, offset, length);
        } catch (SocketTimeoutException e) {
          hasTimedOut = getSoTimeout() >= SHORTEST_REAL_TIMEOUT_MILLIS;
          throw e;
        } finally {
          steps.incrementAndGet();
        }
      }
    };
  }

  @Override
  public OutputStream getOutputStream() throws IOException {
    return new FilterOutputStream(super.getOutputStream()) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        steps.incrementAndGet();
        try {
          out.write(bytes, offset, length);
        } catch (IOException e) {
          // After a failed write, the driver doesn't close the socket, so the watch wouldn't end.
          WatchedSocket.this.close();
          throw e;
        } finally {
          steps.incrementAndGet();
        }
      }
    };
  }

  /** The driver creates one by its name for each connection, and asks for unconnected sockets. */
  public static final class Factory extends SocketFactory {
    private final Properties connection;

    public Factory(Properties connection) {
      this.connection = connection;
    }

    @Override
    public Socket createSocket() {
      var socket = new WatchedSocket();
      Thread.startVirtualThread(new ConnectionWatch(socket, connection));
      return socket;
    }

    @Override
    public Socket createSocket(String host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException();
    }
  }
}
