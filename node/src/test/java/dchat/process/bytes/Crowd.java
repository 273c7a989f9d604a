package dchat.process.bytes;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Connections from one address that all send at once, and stay open until this is closed. */
final class Crowd implements AutoCloseable {
  private final List<Socket> sockets = new ArrayList<>();
  private final List<Thread> senders = new ArrayList<>();

  /**
   * @param tls empty to send the bytes as they are
   * @param resets whether the connections end with a reset
   */
  Crowd(InetSocketAddress port, Optional<SSLContext> tls, List<Transmission> all, boolean resets)
      throws IOException {
    for (Transmission transmission : all) {
      var socket = new Socket();
      socket.setSoLinger(resets, 0);
      socket.setTcpNoDelay(true);
      sockets.add(socket);
      long maxFiller = Transmission.ENDLESS_BYTES / all.size();
      senders.add(
          Thread.startVirtualThread(() -> send(socket, port, tls, transmission, maxFiller)));
    }
  }

  private static void send(
      Socket socket,
      InetSocketAddress port,
      Optional<SSLContext> tls,
      Transmission transmission,
      long maxFiller) {
    try {
      socket.connect(port);
      transmission.run(
          tls.isPresent()
              ? tls.get()
                  .getSocketFactory()
                  .createSocket(socket, "127.0.0.1", port.getPort(), false)
              : socket,
          maxFiller);
    } catch (IOException | InterruptedException e) {
      // The node may refuse in any way.
    }
  }

  /** Waits until the node has closed each connection that is being read, or the time is over. */
  void awaitEnd(Duration within) throws InterruptedException {
    for (Thread sender : senders) {
      sender.join(within);
    }
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
