package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.process.Await;
import dchat.process.FreePorts;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.log.MemoryJournal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs replicas with a node's configuration and real sockets while all threads that serve the
 * leader's clients are blocked.
 */
@Tag("gate")
class BusyClientThreadsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** More than the number of threads. */
  private static final int BLOCKING_TASKS = 64;

  private static final String CONFIG =
      """
      # Consensus and clients share only these threads.
      pekko.io.tcp.worker-dispatcher = sockets
      sockets { type = Dispatcher, executor = thread-pool-executor
        thread-pool-executor.fixed-pool-size = 2 }
      # Other tests may use the CPUs at the same time.
      dchat.raft { heartbeat-interval = 100 ms, election-timeout { min = 2 s, max = 4 s } }
      """;

  private record Replica(
      ActorTestKit kit, ActorRef<RaftActor.Command> raft, AtomicReference<RaftStatus> status) {}

  private final List<Integer> ports = FreePorts.take(3);
  private final CountDownLatch released = new CountDownLatch(1);
  private final List<Replica> replicas = new ArrayList<>();

  @AfterEach
  void shutDown() {
    released.countDown();
    replicas.forEach(replica -> replica.kit().shutdownTestKit());
  }

  @Test
  void rule_16_a_leader_commits_while_all_client_threads_are_blocked() {
    ports.forEach(port -> replicas.add(start(port)));
    Await.until("a leader has committed", TIMEOUT, () -> leader().isPresent());
    Replica leader = leader().orElseThrow();
    RaftStatus before = leader.status().get();

    for (int i = 0; i < BLOCKING_TASKS; i++) {
      leader.kit().system().executionContext().execute(this::block);
    }
    for (int i = 1; i <= 100; i++) {
      leader
          .raft()
          .tell(new RaftActor.Propose(new byte[1], false, leader.kit().system().ignoreRef()));
      long index = before.appliedIndex() + i;
      Await.until(
          "entry " + index + " is applied",
          TIMEOUT,
          () -> leader.status().get().appliedIndex() >= index);
    }

    assertThat(leader.status().get().term()).isEqualTo(before.term());
  }

  private Optional<Replica> leader() {
    return replicas.stream()
        .filter(r -> r.status().get().isLeader() && r.status().get().appliedIndex() > 0)
        .findFirst();
  }

  private void block() {
    try {
      released.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Replica start(int port) {
    Config config =
        ConfigFactory.parseMap(
                Map.of(
                    "pekko.remote.artery.canonical.hostname",
                    "127.0.0.1",
                    "pekko.remote.artery.canonical.port",
                    port))
            .withFallback(ConfigFactory.parseString(CONFIG))
            .withFallback(ConfigFactory.parseResources("dchat-node.conf"))
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve();
    ActorTestKit kit = ActorTestKit.create("dchat", config);
    Membership members =
        new Membership(
            IntStream.range(0, ports.size())
                .mapToObj(i -> Member.voter(new NodeId("n" + i), "127.0.0.1:" + ports.get(i)))
                .toList());
    MemoryJournal journal = new MemoryJournal();
    AtomicReference<RaftStatus> status = new AtomicReference<>();
    ActorRef<RaftActor.Command> raft =
        kit.spawn(
            RaftActor.create(
                new RaftActor.Setup(
                    RaftSettings.from(config.getConfig("dchat.raft")),
                    new NodeId("n" + ports.indexOf(port)),
                    "test",
                    "disk of " + port,
                    "data",
                    "127.0.0.1:" + port,
                    "http://127.0.0.1",
                    Map.of(),
                    members,
                    Optional.empty(),
                    replyTo -> journal.behavior(members, replyTo),
                    new RecordingStateMachine(),
                    new RemoteTransport(kit.system(), new PeerConnections(kit.system())),
                    System::nanoTime,
                    new AgreedClock(InstantSource.system(), System::nanoTime),
                    new Random(),
                    status::set,
                    new IgnoringMeter(),
                    new UnsharedLogSpace())),
            RemoteTransport.ACTOR_NAME,
            DispatcherSelector.fromConfig("dchat.raft.dispatcher"));
    Await.until("status", TIMEOUT, () -> status.get() != null);
    return new Replica(kit, raft, status);
  }
}
