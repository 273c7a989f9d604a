package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.node.PeerDiscovery.Found;
import dchat.node.PeerDiscovery.Introduction;
import dchat.process.FreePorts;
import dchat.raft.PeerConnections;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.Deploy;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.remote.RemoteScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Uses real actor systems that connect over loopback, as nodes do. */
@Tag("gate")
class PeerDiscoveryTest {
  private static final Duration INTERVAL = Duration.ofMillis(50);

  private final List<Peer> peers = new ArrayList<>();

  /** Tests usually log nothing, but some of these expect errors. */
  @BeforeAll
  static void enableErrors() {
    ((Logger) LoggerFactory.getLogger(PeerDiscovery.class)).setLevel(Level.ERROR);
  }

  @AfterEach
  void stop() {
    peers.forEach(peer -> peer.kit().shutdownTestKit());
  }

  @Test
  void nodes_that_know_only_addresses_learn_each_others_ids_and_urls() throws Exception {
    Peer a = peer("a", "dchat");
    Peer b = peer("b", "dchat");
    Peer c = peer("c", "dchat");
    Set<String> all = Set.of(a.address(), b.address(), c.address());

    TestProbe<Found> atA = a.find(without(all, a));
    TestProbe<Found> atB = b.find(without(all, b));
    // The last one starts when the others have been asking for a while.
    TestProbe<Found> atC = c.find(without(all, c));

    assertThat(atA.receiveMessage().members()).containsExactlyInAnyOrder(b.member(), c.member());
    assertThat(atB.receiveMessage().members()).containsExactlyInAnyOrder(a.member(), c.member());
    assertThat(atC.receiveMessage().members()).containsExactlyInAnyOrder(a.member(), b.member());
  }

  @Test
  void a_node_without_unknown_peers_still_answers() throws Exception {
    Peer a = peer("a", "dchat");
    Peer b = peer("b", "dchat");
    TestProbe<Found> atB = b.find(Set.of());

    assertThat(a.find(Set.of(b.address())).receiveMessage().members()).containsExactly(b.member());
    atB.expectNoMessage();
  }

  @Test
  void another_process_cannot_stop_an_actor_of_a_node() throws Exception {
    Peer node = peer("a", "dchat");
    Peer stranger = peer("b", "dchat");
    node.find(Set.of());
    String there = "pekko://dchat@" + node.address();

    ActorRefResolver.get(stranger.kit().system())
        .resolveActorRef(there + "/user/" + PeerDiscovery.NAME)
        .tell(PoisonPill.getInstance());

    assertThat(stranger.find(Set.of(node.address())).receiveMessage().members())
        .containsExactly(node.member());
  }

  @Test
  void another_process_cannot_start_an_actor_on_a_node() throws Exception {
    Peer node = peer("a", "dchat");
    node.find(Set.of());
    // By default, Pekko sends such requests only within a Pekko cluster.
    Config elsewhere =
        ConfigFactory.parseMap(
            Map.of(
                "pekko.actor.provider",
                "remote",
                "pekko.remote.use-unsafe-remote-features-outside-cluster",
                "on"));
    Peer stranger = peer("b", "dchat", elsewhere);
    Address there = AddressFromURIString.parse("pekko://dchat@" + node.address());
    Props intruder = Props.create(Intruder.class).withDeploy(new Deploy(new RemoteScope(there)));
    stranger
        .kit()
        .spawn(
            Behaviors.setup(
                context -> {
                  assertThat(Adapter.actorOf(context, intruder).path().address()).isEqualTo(there);
                  return Behaviors.empty();
                }));

    // A later message is answered, so the node has received the request.
    assertThat(stranger.find(Set.of(node.address())).receiveMessage().members()).hasSize(1);
    assertThat(Intruder.STARTED).isFalse();
  }

  /** Records that it was started. */
  private static final class Intruder extends AbstractActor {
    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private Intruder() {
      STARTED.set(true);
    }

    @Override
    public Receive createReceive() {
      return emptyBehavior();
    }
  }

  @Test
  void a_peer_of_another_cluster_is_not_found_and_is_reported_once() throws Exception {
    Peer a = peer("a", "dchat");
    Peer b = peer("b", "other");
    b.find(Set.of());
    TestProbe<Found> atA =
        LoggingTestKit.error(
                "a can't start an election yet: "
                    + b.address()
                    + " belongs to cluster other, not to dchat")
            .withOccurrences(1)
            .expect(a.kit.system(), () -> a.find(Set.of(b.address())));
    atA.expectNoMessage();
  }

  @Test
  void two_peers_with_the_same_id_are_reported_until_one_is_renamed() throws Exception {
    Peer a = peer("a", "dchat");
    Peer b = peer("b", "dchat");
    Peer c = peer("c", "dchat");
    b.find(Set.of());
    AtomicReference<NodeId> name = new AtomicReference<>(new NodeId("b"));
    c.kit.spawn(answerAs(c, name), PeerDiscovery.NAME);

    TestProbe<Found> atA =
        LoggingTestKit.error("both have the id b; give one of them another id")
            .expect(a.kit.system(), () -> a.find(Set.of(b.address(), c.address())));
    atA.expectNoMessage();

    name.set(new NodeId("c"));
    assertThat(atA.receiveMessage().members()).containsExactlyInAnyOrder(b.member(), c.member());
  }

  @Test
  void a_peer_with_this_nodes_own_id_is_not_found() throws Exception {
    Peer a = peer("a", "dchat");
    Peer twin = peer("a", "dchat");
    twin.find(Set.of());
    TestProbe<Found> atA =
        LoggingTestKit.error("both have the id a; give one of them another id")
            .expect(a.kit.system(), () -> a.find(Set.of(twin.address())));
    atA.expectNoMessage();
  }

  private static Behavior<PeerDiscovery.Command> answerAs(Peer peer, AtomicReference<NodeId> name) {
    return Behaviors.setup(
        context ->
            Behaviors.receiveMessage(
                message -> {
                  if (message instanceof PeerDiscovery.Hello hello) {
                    ActorRef<PeerDiscovery.Command> sender =
                        ActorRefResolver.get(context.getSystem())
                            .resolveActorRef(
                                "pekko://dchat@" + hello.sender().raftAddress() + "/user/peers");
                    sender.tell(
                        new PeerDiscovery.Welcome(
                            new Introduction(
                                peer.cluster(), name.get(), peer.address(), peer.url())));
                  }
                  return Behaviors.same();
                }));
  }

  /** The actor system and the identity of one node. */
  private record Peer(ActorTestKit kit, NodeId id, String cluster, String address) {
    String url() {
      return "http://" + id;
    }

    Member member() {
      return Member.voter(id, address).withClientUrl(url());
    }

    TestProbe<Found> find(Set<String> unknown) {
      TestProbe<Found> probe = kit.createTestProbe();
      kit.spawn(
          PeerDiscovery.create(
              new Introduction(cluster, id, address, url()),
              unknown,
              INTERVAL,
              new PeerConnections(kit.system()),
              probe.getRef()),
          PeerDiscovery.NAME);
      return probe;
    }
  }

  private Peer peer(String id, String cluster) throws IOException {
    return peer(id, cluster, ConfigFactory.empty());
  }

  private Peer peer(String id, String cluster, Config overrides) throws IOException {
    int port = FreePorts.one();
    Config config =
        overrides
            .withFallback(
                ConfigFactory.parseMap(
                    Map.of(
                        "pekko.remote.artery.canonical.hostname",
                        "127.0.0.1",
                        "pekko.remote.artery.canonical.port",
                        port,
                        "pekko.loglevel",
                        "WARNING",
                        "pekko.actor.testkit.typed.single-expect-default",
                        "15 s",
                        "pekko.actor.testkit.typed.filter-leeway",
                        "15 s")))
            .withFallback(ConfigFactory.parseResources("dchat-node.conf"))
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve();
    Peer peer =
        new Peer(
            ActorTestKit.create(Node.SYSTEM_NAME, config),
            new NodeId(id),
            cluster,
            "127.0.0.1:" + port);
    peers.add(peer);
    return peer;
  }

  private static Set<String> without(Set<String> all, Peer peer) {
    return all.stream()
        .filter(address -> !address.equals(peer.address()))
        .collect(Collectors.toSet());
  }
}
