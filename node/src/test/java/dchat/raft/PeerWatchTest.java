package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class PeerWatchTest {
  private static final ActorTestKit TEST_KIT = ActorTestKit.create();

  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  @AfterAll
  static void end() {
    TEST_KIT.shutdownTestKit();
  }

  @Test
  void reports_that_a_peer_has_ended() throws Exception {
    ServerSocket peer = listen();
    watch(peer);
    Socket connection = peer.accept();

    peer.close();
    connection.close();

    ended.get(10, TimeUnit.SECONDS);
  }

  @Test
  void a_peer_that_accepts_another_connection_has_not_ended() throws Exception {
    try (ServerSocket peer = listen()) {
      Runnable endOfWatch = watch(peer);
      peer.accept().close();
      Socket another = peer.accept();

      endOfWatch.run();

      assertThat(another.getInputStream().read()).isEqualTo(-1);
      assertThat(ended).isNotDone();
    }
  }

  @Test
  void a_peer_whose_backlog_is_full_has_not_ended() throws Exception {
    ServerSocket peer = listen();
    watch(peer);
    Socket connection = peer.accept();
    List<Socket> backlog = new ArrayList<>();
    while (connects(peer, backlog)) {
      assertThat(backlog).hasSizeLessThan(100);
    }

    connection.close();

    assertThat(connects(peer, backlog)).isFalse();
    assertThat(ended).isNotDone();
    peer.close();
    ended.get(10, TimeUnit.SECONDS);
    for (Socket socket : backlog) {
      socket.close();
    }
  }

  /** Gives up later than the watch does. */
  private static boolean connects(ServerSocket peer, List<Socket> sockets) throws IOException {
    sockets.add(new Socket(Proxy.NO_PROXY));
    try {
      sockets.getLast().connect(peer.getLocalSocketAddress(), 1_500);
      return true;
    } catch (SocketTimeoutException e) {
      return false;
    }
  }

  private Runnable watch(ServerSocket peer) {
    return PeerWatch.start(
        TEST_KIT.system(),
        InetSocketAddress.createUnresolved("127.0.0.1", peer.getLocalPort()),
        () -> ended.complete(null));
  }

  private static ServerSocket listen() throws IOException {
    // With port 0, another test could get the same port after the peer has ended.
    ServerSocket socket = new ServerSocket(FreePorts.one(), 5, InetAddress.getLoopbackAddress());
    socket.setSoTimeout(10_000);
    return socket;
  }
}
