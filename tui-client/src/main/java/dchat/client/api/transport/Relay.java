package dchat.client.api.transport;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A proxy on this machine that connects every {@code CONNECT} request to one fixed address. Java's
 * HTTP client has no other way to use a name's second address and still check the certificate for
 * the name. The relay sees only encrypted bytes.
 */
final class Relay implements AutoCloseable {
  private static final int END_OF_HEAD = 0x0d0a0d0a;
  private static final byte[] CONNECTED =
      "HTTP/1.1 200 Connected\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] UNREACHABLE =
      "HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final InetSocketAddress target;
  private final int connectMillis;

  Relay(InetSocketAddress target, Duration connectTimeout) throws IOException {
    this.target = target;
    connectMillis = Math.toIntExact(connectTimeout.toMillis());
    Thread.ofVirtual().name("relay").start(this::accept);
  }

  InetSocketAddress address() {
    return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
  }

  private void accept() {
    try (server) {
      while (true) {
        Socket client = server.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException e) {
      // The relay was closed.
    }
  }

  private void serve(Socket client) {
    try (client;
        Socket node = new Socket()) {
      skipHead(client.getInputStream());
      try {
        node.connect(target, connectMillis);
      } catch (IOException e) {
        client.getOutputStream().write(UNREACHABLE);
        return;
      }
      node.setTcpNoDelay(true);
      client.setTcpNoDelay(true);
      client.getOutputStream().write(CONNECTED);
      Thread.startVirtualThread(() -> copy(client, node));
      copy(node, client);
    } catch (IOException e) {
      // The HTTP client reports that its connection has ended.
    }
  }

  private static void skipHead(InputStream request) throws IOException {
    for (int last = 0; last != END_OF_HEAD; ) {
      int next = request.read();
      if (next < 0) {
        throw new IOException("the request has ended");
      }
      last = last << Byte.SIZE | next;
    }
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // One side has closed, which ends the other direction, too.
    }
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      // It accepts nothing more either way.
    }
  }
}
