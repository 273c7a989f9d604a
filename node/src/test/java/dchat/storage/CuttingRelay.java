package dchat.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Relays connections to a local port, and breaks one when it carries a given text. */
final class CuttingRelay implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final AtomicReference<Optional<String>> trigger = new AtomicReference<>(Optional.empty());

  private final AtomicInteger generation = new AtomicInteger();
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();

  private final AtomicReference<Optional<CompletableFuture<Void>>> hold =
      new AtomicReference<>(Optional.empty());

  private volatile int target;

  CuttingRelay(int target) throws IOException {
    this.target = target;
    Thread.startVirtualThread(this::accept);
  }

  /** Leaves the open connections where they are. */
  void sendNewConnectionsTo(int port) {
    target = port;
  }

  /** Connects the next client, but relays nothing for it until then. */
  void holdNextConnection(CompletableFuture<Void> until) {
    hold.set(Optional.of(until));
  }

  boolean hasHeld() {
    return hold.get().isEmpty();
  }

  int port() {
    return listener.getLocalPort();
  }

  void cutOnceAt(String text) {
    trigger.set(Optional.of(text));
  }

  /** Silently drops all further traffic of the open connections, even their end. */
  void forgetConnections() {
    generation.incrementAndGet();
  }

  boolean hasCut() {
    return trigger.get().isEmpty();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        var server = new Socket(InetAddress.getLoopbackAddress(), target);
        sockets.addAll(List.of(client, server));
        int born = generation.get();
        Optional<CompletableFuture<Void>> until = hold.getAndSet(Optional.empty());
        Thread.startVirtualThread(
            () -> {
              until.ifPresent(CompletableFuture::join);
              copy(client, server, born);
            });
        Thread.startVirtualThread(() -> copy(server, client, born));
      }
    } catch (IOException e) {
      // The relay was closed.
    }
  }

  private void copy(Socket from, Socket to, int born) {
    byte[] buffer = new byte[8192];
    try {
      int length = from.getInputStream().read(buffer);
      while (length >= 0 && !triggers(new String(buffer, 0, length, StandardCharsets.US_ASCII))) {
        to.getOutputStream().write(buffer, 0, born == generation.get() ? length : 0);
        length = from.getInputStream().read(buffer);
      }
    } catch (IOException e) {
      // One side has closed the connection.
    }
    if (born == generation.get()) {
      List.of(from, to).forEach(CuttingRelay::close);
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean triggers(String sent) {
    Optional<String> text = trigger.get();
    return text.filter(sent::contains).isPresent() && trigger.compareAndSet(text, Optional.empty());
  }

  @Override
  public void close() throws IOException {
    listener.close();
    sockets.forEach(CuttingRelay::close);
  }
}
