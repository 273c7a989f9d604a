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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which waiting connections a node gives up. */
@Tag("gate")
class BacklogTest {
  private static final int CAPACITY = 50;
  private static final long PERIOD = Backlog.PERIOD.toNanos();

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

  /** Returns the port of a client in the middle, whose handshake has certainly ended. */
  private int connectCrowd() throws IOException {
    for (int i = 0; i < 3; i++) {
      clients.add(new Socket(InetAddress.getLoopbackAddress(), port.socket().getLocalPort()));
    }
    return clients.get(clients.size() - 2).getLocalPort();
  }

  /** Reports eight connections within this time, and that some of their clients had left. */
  private void serveFor(long nanos, int left) {
    for (int i = 0; i < 7; i++) {
      backlog.onAccepted();
      if (i < left) {
        backlog.onLeft();
      }
    }
    nowNanos += nanos;
    backlog.onAccepted();
  }

  private List<Integer> acceptAll() throws IOException {
    List<Integer> accepted = new ArrayList<>();
    for (SocketChannel next = port.accept(); next != null; next = port.accept()) {
      accepted.add(next.socket().getPort());
      next.close();
    }
    return accepted;
  }

  @Test
  void a_queue_is_emptied_if_a_quarter_of_its_clients_have_left() throws IOException {
    int waiting = connectCrowd();
    serveFor(PERIOD, 2);
    assertThat(acceptAll()).doesNotContain(waiting);
  }

  @Test
  void a_crowd_that_keeps_waiting_loses_no_connection() throws IOException {
    int waiting = connectCrowd();
    for (int i = 0; i < 5; i++) {
      serveFor(PERIOD, 1);
    }
    assertThat(acceptAll()).startsWith(clients.getFirst().getLocalPort(), waiting);
  }

  @Test
  void a_short_wait_loses_no_connection() throws IOException {
    int waiting = connectCrowd();
    serveFor(PERIOD - 1, 7);
    assertThat(acceptAll()).contains(waiting);
  }

  @Test
  void a_queue_that_was_empty_starts_anew() throws IOException {
    connectCrowd();
    serveFor(PERIOD - 1, 7);
    port.configureBlocking(true);
    for (int i = 0; i < clients.size(); i++) {
      port.accept().close();
    }
    port.configureBlocking(false);
    backlog.onAccepted();

    int waiting = connectCrowd();
    serveFor(PERIOD - 1, 7);
    assertThat(acceptAll()).contains(waiting);
  }

  @Test
  void a_queue_that_was_emptied_starts_anew() throws IOException {
    connectCrowd();
    serveFor(PERIOD, 7);
    nowNanos += PERIOD;

    int waiting = connectCrowd();
    serveFor(PERIOD - 1, 7);
    assertThat(acceptAll()).contains(waiting);
  }
}
