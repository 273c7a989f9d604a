package dchat.client.demo;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node a sends frames to node b. */
class DemoNetworkTest {
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();

  /** Contains the address of a, with port 5. */
  private static final String HANDSHAKE = "127.0.0.1 \5";

  private ServerSocket nodeB;
  private DemoNetwork network;
  private int port;

  @BeforeEach
  void open() throws IOException {
    while (true) {
      nodeB = new ServerSocket(0, 0, HOST);
      port = nodeB.getLocalPort() - DemoNetwork.BIND_OFFSET;
      network = new DemoNetwork(Map.of("a", List.of(5), "b", List.of(port)));
      try {
        network.open("b");
        return;
      } catch (BindException taken) {
        close();
      }
    }
  }

  @AfterEach
  void close() throws IOException {
    network.close("b");
    nodeB.close();
  }

  @Test
  void a_cut_also_stops_a_connection_that_doesnt_begin_with_a_handshake() throws IOException {
    assertThat(deliver(HANDSHAKE, "first")).contains("first");

    network.cut(List.of("a"));
    assertThat(deliver("second")).doesNotContain("second");
    network.cut(List.of("b"));
    assertThat(deliver("third")).doesNotContain("third");

    network.cut(List.of("a", "b"));
    assertThat(deliver("same side")).contains("same side");
    network.cut(List.of());
    assertThat(deliver("healed")).contains("healed");
  }

  @Test
  void a_dead_node_refuses_connections_and_can_start_again_at_once() throws IOException {
    for (int round = 0; round < 100; round++) {
      assertThat(deliver("alive")).contains("alive");
      network.close("b");

      assertThatExceptionOfType(ConnectException.class).isThrownBy(() -> new Socket(HOST, port));
      network.open("b");
    }
  }

  /** Sends frames on a new connection, and returns all that arrives. */
  private String deliver(String... payloads) throws IOException {
    try (var caller = new Socket(HOST, port)) {
      caller.getOutputStream().write("AKKA\2".getBytes(ISO_8859_1));
      for (String payload : payloads) {
        var frame = ByteBuffer.allocate(16 + payload.length()).order(ByteOrder.LITTLE_ENDIAN);
        frame.putInt(frame.capacity() - 4).putInt(0).putLong(77).put(payload.getBytes(ISO_8859_1));
        caller.getOutputStream().write(frame.array());
      }
    }
    try (Socket callee = nodeB.accept()) {
      return new String(callee.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }
}
