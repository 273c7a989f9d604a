package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.process.FreePorts;
import dchat.raft.PeerConnections;
import dchat.raft.PeerMessage;
import dchat.raft.RemoteTransport;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A leader keeps sending to a peer that restarts, so its first messages arrive when the peer's
 * actor system listens but the RaftActor doesn't exist yet.
 */
@Tag("gate")
class EarlyPeerTest {
  /** Pekko's default is a minute, and later messages would be lost only after that. */
  private static final Duration ADVERTISEMENT_INTERVAL = Duration.ofMillis(20);

  private static final Duration SENDING_TIME = ADVERTISEMENT_INTERVAL.multipliedBy(50);
  private static final int EARLY_MESSAGES = 20;

  private final List<ActorTestKit> kits = new ArrayList<>();
  private long sent;

  @AfterEach
  void shutDown() {
    kits.forEach(ActorTestKit::shutdownTestKit);
  }

  @Test
  void messages_before_the_start_of_the_raft_actor_do_not_block_later_ones() throws Exception {
    ActorTestKit sender = kit(FreePorts.one());
    int port = FreePorts.one();
    ActorTestKit receiver = kit(port);
    PeerConnections connections = new PeerConnections(sender.system());
    RemoteTransport transport = new RemoteTransport(sender.system(), connections);
    Member peer = Member.voter(new NodeId("receiver"), "127.0.0.1:" + port);

    TestProbe<DeadLetter> deadLetters = receiver.createDeadLetterProbe();
    for (int i = 0; i < EARLY_MESSAGES; i++) {
      PeerMessage message = next();
      // The receiver never responds, and a silent peer's connection would be closed.
      connections.heard(peer.raftAddress());
      transport.send(peer, message);
      assertThat(deadLetters.receiveMessage().message()).isEqualTo(message);
    }

    TestProbe<PeerMessage> received = receiver.createTestProbe();
    receiver.spawn(forwardTo(received), RemoteTransport.ACTOR_NAME);
    long end = System.nanoTime() + SENDING_TIME.toNanos();
    while (System.nanoTime() < end) {
      PeerMessage message = next();
      connections.heard(peer.raftAddress());
      transport.send(peer, message);
      assertThat(received.receiveMessage()).isEqualTo(message);
    }
  }

  private static Behavior<PeerMessage> forwardTo(TestProbe<PeerMessage> probe) {
    return Behaviors.receiveMessage(
        message -> {
          probe.ref().tell(message);
          return Behaviors.same();
        });
  }

  private PeerMessage next() {
    return new PeerMessage.TimeoutNow(
        new PeerMessage.Header(
            "dchat",
            new NodeId("sender"),
            ++sent,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  private ActorTestKit kit(int port) {
    String compression = "pekko.remote.artery.advanced.compression.";
    Config config =
        ConfigFactory.parseMap(
                Map.of(
                    "pekko.remote.artery.canonical.hostname",
                    "127.0.0.1",
                    "pekko.remote.artery.canonical.port",
                    port,
                    compression + "actor-refs.advertisement-interval",
                    ADVERTISEMENT_INTERVAL,
                    compression + "manifests.advertisement-interval",
                    ADVERTISEMENT_INTERVAL,
                    "pekko.actor.testkit.typed.single-expect-default",
                    "15 s"))
            .withFallback(ConfigFactory.parseResources("dchat-node.conf"))
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve();
    ActorTestKit kit = ActorTestKit.create(Node.SYSTEM_NAME, config);
    kits.add(kit);
    return kit;
  }
}
