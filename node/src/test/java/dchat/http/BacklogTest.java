package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which waiting connections a node gives up. */
class BacklogTest {
  private static final int CAPACITY = 50;

  private final List<Socket> clients = new ArrayList<>();
  private long nowNanos;
  private final Backlog backlog = new Backlog(CAPACITY, () -> nowNanos);
  private ServerSocketChannel port;

  @BeforeEach
  void listen() throws IOException {
    port = ServerSocketChannel.open();
    port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), CAPACITY);
    port.configureBlocking(false);
    backlog.afterBind(port.socket());
  }

  @AfterEach
  void disconnect() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
    port.close();
  }

  private Socket connect() throws IOException {
    var client = new Socket(InetAddress.getLoopbackAddress(), port.socket().getLocalPort());
    clients.add(client);
    client.getOutputStream().write(new byte[500]);
    return client;
  }

  /** Returns the port of a client in the middle, whose handshake has certainly ended. */
  private int connectCrowd() throws IOException {
    connect();
    int middle = connect().getLocalPort();
    connect();
    return middle;
  }

  private void shedAfter(long nanos) {
    nowNanos += nanos;
    backlog.shedIfStale();
  }

  private List<Integer> acceptAll() throws IOException {
    List<Integer> accepted = new ArrayList<>();
    for (SocketChannel next = port.accept(); next != null; next = port.accept()) {
      accepted.add(next.socket().getPort());
      next.close();
    }
    return accepted;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_queue_is_emptied_if_its_oldest_client_has_left(boolean resets) throws IOException {
    try (Socket oldest = connect()) {
      oldest.setSoLinger(resets, 0);
    }
    int waiting = connectCrowd();
    shedAfter(0);
    shedAfter(Backlog.PATIENCE.toNanos());
    assertThat(acceptAll()).doesNotContain(waiting);
  }

  @Test
  void a_crowd_that_still_waits_loses_one_connection_in_each_period() throws IOException {
    connect();
    int second = connect().getLocalPort();
    int waiting = connectCrowd();
    shedAfter(0);
    shedAfter(Backlog.PATIENCE.toNanos());
    shedAfter(Backlog.PATIENCE.toNanos() - 1);
    assertThat(acceptAll()).startsWith(second).contains(waiting);
  }

  @Test
  void a_queue_that_was_empty_a_moment_ago_is_left_alone() throws IOException {
    connect();
    shedAfter(0);
    port.configureBlocking(true);
    port.accept().close();
    port.configureBlocking(false);
    shedAfter(Backlog.PATIENCE.toNanos());

    connect().close();
    int waiting = connectCrowd();
    shedAfter(0);
    shedAfter(Backlog.PATIENCE.toNanos() - 1);
    assertThat(acceptAll()).contains(waiting);
  }
}
