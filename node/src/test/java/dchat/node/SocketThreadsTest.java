package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.node.config.NodeConfig;
import dchat.service.ClientSockets;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class SocketThreadsTest {
  private static final String RAFT = "dchat.raft.dispatcher";
  private static final String DEFAULT = "pekko.actor.default-dispatcher";
  private static final String SETTINGS =
      """
      pekko.actor.provider = local
      pekko.actor.default-dispatcher.thread-pool-executor.fixed-pool-size = 1
      """;

  private final ActorSystem node =
      ActorSystem.create(
          "sockets", NodeConfig.load(Optional.empty(), ConfigFactory.parseString(SETTINGS)));
  private final ActorSystem clients = ClientSockets.of(node);
  private final Semaphore busy = new Semaphore(0);

  @AfterEach
  void stop() throws Exception {
    busy.release();
    node.terminate();
    clients.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  @Test
  void sockets_between_nodes_work_while_clients_occupy_every_thread() throws Exception {
    assertEchoes(node, RAFT, DEFAULT);
  }

  @Test
  void sockets_of_clients_dont_use_the_thread_of_consensus() throws Exception {
    assertEchoes(clients, DEFAULT, RAFT);
  }

  @Test
  void a_busy_connection_lets_work_from_other_threads_take_its_turn() throws Exception {
    var served = new CompletableFuture<Integer>();
    var turns = new AtomicInteger();
    // Connections are served by the node's pool, which has one thread here.
    node.dispatcher()
        .execute(
            new Runnable() {
              @Override
              public void run() {
                if (turns.incrementAndGet() == 1) {
                  busy.acquireUninterruptibly();
                }
                if (turns.get() < 1_000) {
                  node.dispatcher().execute(this);
                }
              }
            });
    node.dispatcher().execute(() -> served.complete(turns.get()));
    busy.release();

    assertThat(served.get(30, TimeUnit.SECONDS)).isEqualTo(1);
  }

  @Test
  void the_node_stops_if_the_system_of_its_clients_has_ended() throws Exception {
    clients.terminate();
    node.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  private void assertEchoes(ActorSystem owner, String dispatcher, String blocked) throws Exception {
    var attributes = ActorAttributes.dispatcher(dispatcher);
    Tcp.ServerBinding binding =
        Tcp.get(owner)
            .bind("127.0.0.1", 0)
            .to(
                Sink.foreach(
                    peer ->
                        peer.flow()
                            .join(Flow.of(ByteString.class))
                            .withAttributes(attributes)
                            .run(node)))
            .run(node)
            .toCompletableFuture()
            .get(30, TimeUnit.SECONDS);
    try (var socket = new Socket("127.0.0.1", binding.localAddress().getPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(1);
      assertThat(socket.getInputStream().read()).isEqualTo(1);
      var occupied = new CompletableFuture<Boolean>();
      node.dispatchers()
          .lookup(blocked)
          .execute(
              () -> {
                occupied.complete(true);
                busy.acquireUninterruptibly();
              });
      occupied.get(30, TimeUnit.SECONDS);
      socket.getOutputStream().write(2);
      assertThat(socket.getInputStream().read()).isEqualTo(2);
    }
  }
}
