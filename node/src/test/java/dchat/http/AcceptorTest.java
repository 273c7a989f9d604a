package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The order in which a busy server gets its connections. */
class AcceptorTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  private final ActorSystem<?> system = HttpTest.KIT.system();
  private final List<Socket> clients = new ArrayList<>();
  private final Semaphore clockReads = new Semaphore(0);
  private volatile long nowNanos;
  private Acceptor acceptor;
  private CompletableFuture<Optional<Acceptor.Socket>> busy;
  private CompletionStage<List<SocketAddress>> served;

  private Acceptor acceptor(int port, int backlog) {
    return new Acceptor(
        new InetSocketAddress("127.0.0.1", port),
        ServerSettings.create(system.classicSystem()).withBacklog(backlog),
        () -> {
          long now = nowNanos;
          clockReads.release();
          return now;
        });
  }

  /** Starts a server that will take this many connections once it is no longer busy. */
  private void listen(int backlog, int connections) {
    acceptor = acceptor(0, backlog);
    var server = Source.<Acceptor.Socket>maybe().preMaterialize(system);
    busy = server.first();
    served =
        server
            .second()
            .concatLazy(Source.fromGraph(acceptor))
            .<SocketAddress>map(Acceptor.Socket::client)
            .take(connections)
            .runWith(Sink.seq(), system);
    assertThat(acceptor.listening()).succeedsWithin(LONG);
  }

  /** Returns once the acceptor has recorded the time of the connection. */
  private SocketAddress connect() throws IOException, InterruptedException {
    var client = new Socket("127.0.0.1", acceptor.localAddress().getPort());
    clients.add(client);
    client.setSoTimeout((int) LONG.toMillis());
    assertThat(clockReads.tryAcquire(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
    return client.getLocalSocketAddress();
  }

  private List<SocketAddress> serve() throws Exception {
    busy.complete(Optional.empty());
    return served.toCompletableFuture().get(LONG.toSeconds(), TimeUnit.SECONDS);
  }

  private static boolean isClosed(Socket client) throws IOException {
    try {
      return client.getInputStream().read() < 0;
    } catch (SocketException reset) {
      return true;
    }
  }

  @AfterEach
  void disconnect() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
    busy.complete(Optional.empty());
    assertThat(acceptor.unbind()).succeedsWithin(LONG);
  }

  @Test
  void a_server_that_keeps_up_gets_them_in_order() throws Exception {
    listen(200, 150);
    List<SocketAddress> crowd = new ArrayList<>();
    while (crowd.size() < 150) {
      crowd.add(connect());
    }
    assertThat(serve()).isEqualTo(crowd);
  }

  @Test
  void a_server_that_is_behind_gets_the_newest_first_and_then_the_others() throws Exception {
    listen(10, 3);
    SocketAddress first = connect();
    SocketAddress second = connect();
    nowNanos += Acceptor.PATIENCE.toNanos();
    SocketAddress newest = connect();
    assertThat(serve()).containsExactly(newest, second, first);
  }

  @Test
  void beyond_the_backlog_the_oldest_is_closed() throws Exception {
    listen(2, 2);
    connect();
    List<SocketAddress> kept = List.of(connect(), connect());
    assertThat(isClosed(clients.getFirst())).isTrue();
    assertThat(serve()).isEqualTo(kept);
  }

  @Test
  void those_that_still_wait_are_closed_after_the_port() throws Exception {
    listen(2, 1);
    connect();
    assertThat(acceptor.unbind()).succeedsWithin(LONG);
    assertThat(isClosed(clients.getFirst())).isTrue();
  }

  @Test
  void a_port_in_use_is_reported() {
    listen(2, 1);
    Acceptor second = acceptor(acceptor.localAddress().getPort(), 2);
    Source.fromGraph(second).runWith(Sink.ignore(), system);
    assertThat(second.listening())
        .failsWithin(LONG)
        .withThrowableThat()
        .withCauseInstanceOf(BindException.class);
  }
}
