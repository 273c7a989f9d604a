package dchat.presence;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import dchat.process.Await;
import dchat.process.CapturedLog;
import dchat.process.FreePorts;
import dchat.raft.cluster.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three presence systems in one process. Node a leads. Reports are exchanged without a network. */
@Tag("extended")
@Tag("network")
class PresenceSystemTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private record Node(
      NodeId id, String address, PeerReports reports, Presence presence, PresenceSystem system) {}

  private final ScheduledExecutorService exchange = Executors.newSingleThreadScheduledExecutor();
  private List<Node> nodes = List.of();

  @BeforeEach
  void start() {
    nodes = List.of(start("a"), start("b"), start("c"));
    exchange.scheduleWithFixedDelay(this::exchange, 0, 50, TimeUnit.MILLISECONDS);
    await(this::allSeeAll);
  }

  @AfterEach
  void stop() {
    exchange.shutdownNow();
    nodes.forEach(node -> node.system().close());
  }

  @Test
  void every_node_knows_who_is_online_or_idle_on_any_node() {
    Runnable leave = nodes.get(1).presence().enter(7);
    await(() -> nodes.stream().allMatch(node -> node.presence().connected().equals(Set.of(7L))));

    assertThat(nodes).allMatch(node -> node.presence().isIdle(7));
    nodes.get(2).presence().use(7);
    await(() -> nodes.stream().noneMatch(node -> node.presence().isIdle(7)));

    leave.run();
    await(() -> nodes.stream().allMatch(node -> node.presence().connected().isEmpty()));
  }

  @Test
  void a_typing_notice_reaches_the_readers_of_all_nodes_once() {
    List<String> read = new CopyOnWriteArrayList<>();
    nodes.forEach(node -> node.presence().onTyping(typing -> read.add(node.id() + typing.user())));
    // Notices may be lost while the nodes are still finding each other.
    await(
        () -> {
          publish("first");
          return read.containsAll(List.of("bfirst", "cfirst"));
        });
    publish("last");
    await(() -> read.containsAll(List.of("alast", "blast", "clast")));
    publish("after");
    await(() -> read.containsAll(List.of("aafter", "bafter", "cafter")));
    assertThat(read.stream().filter("alast"::equals)).hasSize(1);
  }

  @Test
  void a_system_that_fails_is_replaced_and_joins_the_others_again() {
    nodes.get(0).presence().enter(1);
    nodes.get(2).presence().enter(3);
    for (Node failing : nodes) {
      failing.system().fail();
      await(() -> failing.presence().stateOf(failing.id()).isEmpty());
      await(this::allSeeAll);
      await(
          () ->
              nodes.stream().allMatch(node -> node.presence().connected().equals(Set.of(1L, 3L))));
    }
  }

  @Test
  void a_node_that_stops_is_seen_leaving_and_then_down() {
    Node last = nodes.get(2);
    last.presence().enter(3);
    await(() -> nodes.getFirst().presence().connected().equals(Set.of(3L)));

    last.system().leave();

    await(() -> nodes.getFirst().presence().stateOf(last.id()).equals(Optional.of(NodeState.DOWN)));
    assertThat(nodes.getFirst().presence().connected()).isEmpty();
  }

  @Test
  void a_port_in_use_is_logged_once() throws IOException {
    var attempts = new AtomicInteger();
    try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        CapturedLog log = new CapturedLog(PresenceSystem.class.getName())) {
      PresenceSystem system =
          start(
              new NodeId("d"),
              busy.getLocalPort(),
              new PeerReports(),
              new Presence(InstantSource.system()),
              config -> {
                attempts.incrementAndGet();
                return setup(config);
              });
      await(() -> attempts.get() >= 3);
      system.close();
      assertThat(log.lines())
          .singleElement()
          .asString()
          .startsWith("d can't find out who is online on other nodes: ");
    }
  }

  private void publish(String user) {
    nodes
        .getFirst()
        .presence()
        .publish(
            new Typing(
                user, Optional.of("general"), OptionalLong.empty(), List.of(), Optional.empty()));
  }

  private boolean allSeeAll() {
    return nodes.stream()
        .allMatch(
            node ->
                nodes.stream()
                    .allMatch(
                        other ->
                            node.presence().stateOf(other.id()).equals(Optional.of(NodeState.UP))));
  }

  private static Node start(String name) {
    NodeId id = new NodeId(name);
    int port = FreePorts.one();
    PeerReports reports = new PeerReports();
    Presence presence = new Presence(InstantSource.system());
    return new Node(
        id,
        "127.0.0.1:" + port,
        reports,
        presence,
        start(id, port, reports, presence, PresenceSystemTest::setup));
  }

  private static PresenceSystem start(
      NodeId id,
      int port,
      PeerReports reports,
      Presence presence,
      Function<Config, ActorSystemSetup> setup) {
    return PresenceSystem.start(
        id,
        false,
        new PresenceSystem.Address("127.0.0.1", port, "127.0.0.1", port, false),
        () -> JoinRuleTest.status(id, Optional.of(new NodeId("a"))),
        reports,
        presence,
        setup);
  }

  private static ActorSystemSetup setup(Config config) {
    return ActorSystemSetup.create(BootstrapSetup.create(config));
  }

  private void exchange() {
    for (Node from : nodes) {
      for (Node to : nodes) {
        if (from != to) {
          to.reports()
              .heard(from.id(), new PeerReports.Report(from.address(), from.reports().hasJoined()));
        }
      }
    }
  }

  private static void await(BooleanSupplier condition) {
    Await.until("the nodes agree", TIMEOUT, condition);
  }
}
