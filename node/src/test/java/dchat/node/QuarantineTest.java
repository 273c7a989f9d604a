package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.node.config.NodeSettings;
import dchat.process.Await;
import dchat.process.FreePorts;
import dchat.raft.PeerConnections;
import dchat.raft.RemoteKit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.remote.artery.Association;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node whose messages another one ignores would be cut off until somebody restarts it. */
@Timeout(120)
@Tag("extended")
@Tag("network")
class QuarantineTest {
  @TempDir Path data;
  private final List<Integer> ports = FreePorts.take(3);
  private final ActorTestKit peer = RemoteKit.create();

  @AfterEach
  void stopPeer() {
    peer.shutdownTestKit();
  }

  @Test
  void nodes_that_quarantine_each_other_talk_again_without_a_restart() {
    peer.spawn(QuarantineWatch.create());
    Node node = Node.start(settings());
    try {
      Association there = RemoteKit.association(node.system(), RemoteKit.addressOf(peer));
      Association back = RemoteKit.association(peer, "127.0.0.1:" + ports.get(1));
      awaitMessage(node.system(), peer, "before");
      for (int round = 0; round < 5; round++) {
        back.quarantine("by the test");
        awaitMessage(node.system(), peer, "after-one-" + round);
        back.quarantine("by the test");
        there.quarantine("by the test");
        awaitMessage(node.system(), peer, "after-both-" + round);
      }
    } finally {
      node.stop(new StopReason.Asked("test"));
    }
    assertThat(node.awaitEnd()).isInstanceOf(StopReason.Asked.class);
  }

  /** Two followers that ignore each other can't replace their leader. */
  @Test
  void a_node_talks_to_a_peer_again_that_it_has_quarantined() {
    ActorTestKit other = RemoteKit.create();
    try {
      peer.spawn(QuarantineWatch.create());
      String there = RemoteKit.addressOf(other);
      awaitMessage(peer.system(), other, "before");

      RemoteKit.association(peer, there).quarantine("by the test");

      awaitMessage(peer.system(), other, "after");
      awaitMessage(other.system(), peer, "back");
    } finally {
      other.shutdownTestKit();
    }
  }

  private static void awaitMessage(ActorSystem<?> from, ActorTestKit to, String actor) {
    var received = new AtomicBoolean();
    to.spawn(
        Behaviors.<String>receiveMessage(
            message -> {
              received.set(true);
              return Behaviors.same();
            }),
        actor);
    var connections = new PeerConnections(from);
    Await.until(
        "the message has arrived: " + actor,
        Duration.ofSeconds(20),
        () -> {
          connections.send(RemoteKit.addressOf(to), actor, "hello");
          return received.get();
        });
  }

  private NodeSettings settings() {
    // Without this peer, the node has no leader.
    Map<String, ?> peers = Map.of("dchat.node.peers", "other=127.0.0.1:" + ports.get(2));
    return LocalNode.settings(data, ports.get(0), ports.get(1), peers);
  }
}
