package dchat.client.demo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Relays the traffic between a demo's nodes, so that it can be cut without the nodes' help. The
 * relay listens on each port that a node announces, and the node binds another one. Thread-safe.
 */
final class DemoNetwork {
  /** A node's own ports are this much higher than those that its peers call. */
  static final int BIND_OFFSET = 2_000;

  private static final String HOST = "127.0.0.1";

  /** A connection begins with Artery's magic number and the stream's id. */
  private static final int GREETING_BYTES = 5;

  /** Where a frame, including its length, contains the UID of the sender's actor system. */
  private static final int UID_OFFSET = 8;

  private static final int MAX_FRAME_BYTES = 2 << 20;

  private record Listener(ServerSocket socket, Thread acceptor) {
    /** The system keeps the port open until the thread has returned from {@code accept}. */
    void close() {
      DemoNetwork.close(socket);
      try {
        acceptor.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private final Map<String, List<Integer>> ports;
  private final Map<String, List<Listener>> listeners = new HashMap<>();
  private final Map<Long, String> senders = new ConcurrentHashMap<>();
  private volatile List<String> cutOff = List.of();

  /**
   * @param ports the ports that each node announces
   */
  DemoNetwork(Map<String, List<Integer>> ports) {
    this.ports = Map.copyOf(ports);
  }

  /** Silently drops all traffic between these nodes and the others. An empty list heals it. */
  void cut(Collection<String> nodes) {
    cutOff = nodes.stream().sorted().toList();
  }

  List<String> cutOff() {
    return cutOff;
  }

  /** Accepts connections for a node. */
  synchronized void open(String node) throws IOException {
    close(node);
    List<Listener> opened = new ArrayList<>();
    listeners.put(node, opened);
    for (int port : ports.get(node)) {
      var socket = new ServerSocket();
      Thread acceptor = Thread.ofPlatform().daemon().unstarted(() -> accept(socket, node));
      opened.add(new Listener(socket, acceptor));
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(HOST, port));
      acceptor.start();
    }
  }

  /** Refuses new connections to a node. That is how followers notice a dead leader at once. */
  synchronized void close(String node) {
    Optional.ofNullable(listeners.remove(node)).ifPresent(all -> all.forEach(Listener::close));
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // It is unusable either way.
    }
  }

  private void accept(ServerSocket listener, String node) {
    int port = listener.getLocalPort() + BIND_OFFSET;
    try {
      while (true) {
        Socket caller = listener.accept();
        // Virtual threads would add two thread switches to each heartbeat.
        Thread.ofPlatform().daemon().start(() -> relay(caller, node, port));
      }
    } catch (IOException e) {
      close(listener);
    }
  }

  private void relay(Socket caller, String receiver, int port) {
    try (caller;
        var callee = new Socket(HOST, port)) {
      callee.setTcpNoDelay(true);
      Thread.startVirtualThread(() -> closeWith(callee, caller));
      var in = new DataInputStream(new BufferedInputStream(caller.getInputStream()));
      forward(in, callee.getOutputStream(), receiver);
    } catch (IOException e) {
      // One of the nodes has closed the connection, or isn't listening yet.
    }
  }

  /** Artery's connections carry data in one direction only. */
  private static void closeWith(Socket callee, Socket caller) {
    try (caller) {
      callee.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // The connection has ended.
    }
  }

  /** Passes on whole frames, so a connection can continue after a cut. */
  private void forward(DataInputStream in, OutputStream out, String receiver) throws IOException {
    out.write(in.readNBytes(GREETING_BYTES));
    while (true) {
      int length = Integer.reverseBytes(in.readInt());
      if (length < UID_OFFSET + Integer.BYTES || length > MAX_FRAME_BYTES) {
        return;
      }
      var frame = ByteBuffer.allocate(Integer.BYTES + length).order(ByteOrder.LITTLE_ENDIAN);
      in.readFully(frame.putInt(length).array(), Integer.BYTES, length);
      String sender = senderOf(frame, receiver);
      List<String> side = cutOff;
      if (side.contains(sender) == side.contains(receiver)) {
        out.write(frame.array());
      }
    }
  }

  /**
   * Identifies the sender by its UID, because all callers have the same IP address. An actor
   * system's first frames are handshakes, which contain its host and port in protobuf encoding.
   * Returns an empty string for a node that doesn't belong to the demo.
   */
  private String senderOf(ByteBuffer frame, String receiver) {
    long uid = frame.getLong(UID_OFFSET);
    if (!senders.containsKey(uid)) {
      String text = new String(frame.array(), ISO_8859_1);
      ports.forEach(
          (node, own) -> {
            if (!node.equals(receiver) && own.stream().anyMatch(p -> text.contains(encode(p)))) {
              senders.put(uid, node);
            }
          });
    }
    return senders.getOrDefault(uid, "");
  }

  private static String encode(int port) {
    // The tag of field 4, followed by a varint.
    var encoded = new StringBuilder(HOST).append((char) 0x20);
    int rest = port;
    for (; rest > 0x7f; rest >>= 7) {
      encoded.append((char) (rest & 0x7f | 0x80));
    }
    return encoded.append((char) rest).toString();
  }
}
