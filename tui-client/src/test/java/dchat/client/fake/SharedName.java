package dchat.client.fake;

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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Stands for a name in DNS with the addresses of several machines: each connection goes to the
 * first one that accepts it, as browsers do it. The machines differ only in their ports.
 */
public final class SharedName implements AutoCloseable {
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final ServerSocket server;
  private final List<Integer> machines;
  private final AtomicReference<Cut> cut = new AtomicReference<>();
  private final List<String> redirects = new CopyOnWriteArrayList<>();
  private final AtomicInteger network = new AtomicInteger();

  private record Cut(
      long bytes, CompletableFuture<Void> resumed, CompletableFuture<Void> reached) {}

  public SharedName(int port, List<Integer> machines) throws IOException {
    this.machines = machines;
    server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    threads.execute(this::accept);
  }

  /**
   * Stalls the first connection that downloads this many bytes, and breaks it when {@code resumed}
   * completes. The result completes when the connection stalls.
   */
  public CompletableFuture<Void> cutAfter(long bytes, CompletableFuture<Void> resumed) {
    var reached = new CompletableFuture<Void>();
    cut.set(new Cut(bytes, resumed, reached));
    return reached;
  }

  /** Lets the open connections swallow all further bytes, as after a change of network. */
  public void dropSilently() {
    network.incrementAndGet();
  }

  /** Returns the beginning of each unencrypted response with status 302. */
  public List<String> redirects() {
    return List.copyOf(redirects);
  }

  public int port() {
    return server.getLocalPort();
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        threads.execute(() -> connect(client));
      } catch (IOException e) {
        // Either this is closed, or the client has gone away.
      }
    }
  }

  private void connect(Socket client) {
    try (client) {
      Optional<Socket> found = machines.stream().flatMap(port -> open(port).stream()).findFirst();
      if (found.isEmpty()) {
        return;
      }
      try (Socket machine = found.get()) {
        threads.execute(() -> copy(machine, client, true));
        copy(client, machine, false);
      }
    } catch (IOException e) {
      // The other side notices that the connection has ended.
    }
  }

  private static Optional<Socket> open(int port) {
    try {
      return Optional.of(new Socket(InetAddress.getLoopbackAddress(), port));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Closes both connections when one has ended. */
  private void copy(Socket from, Socket to, boolean isDownload) {
    try (from;
        to) {
      byte[] buffer = new byte[16_384];
      long copied = 0;
      int opened = network.get();
      for (int n = 0; n >= 0; n = from.getInputStream().read(buffer)) {
        if (opened != network.get()) {
          continue;
        }
        String text = new String(buffer, 0, n, StandardCharsets.ISO_8859_1);
        if (text.startsWith("HTTP/1.1 302")) {
          redirects.add(text);
        }
        to.getOutputStream().write(buffer, 0, n);
        copied += n;
        Cut due = cut.get();
        if (isDownload && due != null && copied >= due.bytes() && due.reached().complete(null)) {
          due.resumed().join();
          return;
        }
      }
    } catch (IOException e) {
      // One side was killed.
    }
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    threads.shutdownNow();
  }
}
