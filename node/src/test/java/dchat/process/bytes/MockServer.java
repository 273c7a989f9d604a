package dchat.process.bytes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLServerSocket;

/** A server that a node calls. It gives the queued answers, and after those a usual one. */
final class MockServer implements AutoCloseable {
  private final ServerSocket server;
  private final String usualAnswer;
  private final Queue<Transmission> answers = new ConcurrentLinkedQueue<>();
  private final Queue<Socket> open = new ConcurrentLinkedQueue<>();

  MockServer(ServerSocketFactory sockets, String usualAnswer) throws IOException {
    this.usualAnswer = usualAnswer;
    server = sockets.createServerSocket(0, 100, InetAddress.getLoopbackAddress());
    Thread.startVirtualThread(this::accept);
  }

  String url() {
    return (server instanceof SSLServerSocket ? "https" : "http")
        + "://127.0.0.1:"
        + server.getLocalPort();
  }

  void answerNext(Transmission answer) {
    answers.add(answer);
  }

  boolean hasAnswered() {
    return answers.isEmpty();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        // Otherwise closing a TLS socket would wait for a blocked write.
        socket.setSoLinger(true, 0);
        open.add(socket);
        Thread.startVirtualThread(() -> serve(socket));
      }
    } catch (IOException e) {
      // The server was closed.
    }
  }

  private void serve(Socket socket) {
    try {
      if (socket.getInputStream().read(new byte[16 << 10]) < 0) {
        return;
      }
      Transmission answer = answers.poll();
      if (answer == null) {
        socket.getOutputStream().write(usualAnswer.getBytes(ISO_8859_1));
      } else {
        answer.run(socket, Transmission.ENDLESS_BYTES);
      }
    } catch (IOException | InterruptedException e) {
      // The node may hang up at any time.
    }
  }

  /** Ends the calls that are under way. */
  void hangUp() throws IOException {
    answers.clear();
    for (Socket socket = open.poll(); socket != null; socket = open.poll()) {
      socket.close();
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    hangUp();
  }
}
