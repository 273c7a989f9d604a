package dchat.client.demo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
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

/**
 * Relays the traffic between a demo's nodes, so that it can be cut without the nodes' help. The
 * relay listens on each port that a node announces, and the node binds another one. Thread-safe.
 */
final class DemoNetwork {
  /** A node's own ports are this much higher than those that its peers call. */
  static final int BIND_OFFSET = 2_000;

  private static final String HOST = "127.0.0.1";

  /** Artery's magic number, the stream's id, and the length of the first frame. */
  private static final int HEADER_BYTES = 9;

  private static final int BUFFER_BYTES = 16_384;

  private final Map<String, List<Integer>> ports;
  private final Map<String, List<ServerSocket>> listeners = new HashMap<>();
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
    List<ServerSocket> opened = new ArrayList<>();
    listeners.put(node, opened);
    for (int port : ports.get(node)) {
      var listener = new ServerSocket();
      opened.add(listener);
      listener.setReuseAddress(true);
      listener.bind(new InetSocketAddress(HOST, port));
      Thread.ofPlatform().daemon().start(() -> accept(listener, node));
    }
  }

  /** Refuses new connections to a node. That is how followers notice a dead leader at once. */
  synchronized void close(String node) {
    Optional.ofNullable(listeners.remove(node)).ifPresent(all -> all.forEach(DemoNetwork::close));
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
      forward(caller.getInputStream(), callee.getOutputStream(), receiver);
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

  private void forward(InputStream in, OutputStream out, String receiver) throws IOException {
    var buffer = ByteBuffer.allocate(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    byte[] bytes = buffer.array();
    int count = in.readNBytes(bytes, 0, HEADER_BYTES);
    int frame = Math.clamp(buffer.getInt(HEADER_BYTES - Integer.BYTES), 0, BUFFER_BYTES - count);
    count += in.readNBytes(bytes, count, frame);
    String sender = senderOf(new String(bytes, 0, count, ISO_8859_1), receiver);
    boolean hasGap = false;
    for (; count >= 0; count = in.read(bytes)) {
      List<String> side = cutOff;
      if (side.contains(sender) != side.contains(receiver)) {
        hasGap = true;
      } else if (hasGap) {
        // TCP never delivers a stream with a gap, so the sender has to reconnect.
        return;
      } else {
        out.write(bytes, 0, count);
      }
    }
  }

  /**
   * Finds the sender in a connection's first frame, because all callers have the same IP address.
   * That frame is a handshake or a control message, which contains the sender's host and port in
   * protobuf encoding. Returns an empty string for a node that doesn't belong to the demo.
   */
  private String senderOf(String frame, String receiver) {
    return ports.entrySet().stream()
        .filter(node -> !node.getKey().equals(receiver))
        .filter(node -> node.getValue().stream().map(DemoNetwork::encode).anyMatch(frame::contains))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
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
