package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.process.Await;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.remote.UniqueAddress;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
class QuarantineWatchTest {
  private final ActorTestKit testKit =
      ActorTestKit.create(ManualTime.config().withFallback(ConfigFactory.load()));
  private final Queue<StopReason> stops = new ConcurrentLinkedQueue<>();
  private final ActorRef<QuarantineWatch.Command> watch =
      testKit.spawn(QuarantineWatch.create(stops::add));

  @AfterEach
  void stopActorSystem() {
    testKit.shutdownTestKit();
  }

  /** Otherwise one slow node could stop the majority. */
  @Test
  void a_node_that_has_a_leader_goes_on() {
    var leader =
        new AtomicReference<>(Optional.of(Member.voter(new NodeId("node1"), "node1:10000")));
    var looks = new AtomicInteger();
    watch.tell(
        new QuarantineWatch.Started(
            () -> {
              looks.incrementAndGet();
              return ledBy(leader.get());
            }));
    watch.tell(new QuarantineWatch.Quarantined("for a test"));
    letTimePassUntil("it has looked for its leader", () -> looks.get() > 10);
    assertThat(stops).isEmpty();

    leader.set(Optional.empty());
    letTimePassUntil("it starts again", () -> !stops.isEmpty());
    assertThat(stops).contains(new StopReason.CutOff("for a test"));
  }

  /** If two nodes quarantine each other, neither learns it from the other. */
  @Test
  void a_node_that_ignores_another_one_starts_again_too() {
    var peer = new UniqueAddress(new Address("pekko", "dchat", "10.0.0.2", 10000), 1);
    letTimePassUntil(
        "it starts again",
        () -> {
          var event = new QuarantinedEvent(peer);
          testKit.system().eventStream().tell(new EventStream.Publish<>(event));
          return !stops.isEmpty();
        });
  }

  private void letTimePassUntil(String what, BooleanSupplier condition) {
    ManualTime time = ManualTime.get(testKit.system());
    Await.until(
        what,
        Duration.ofSeconds(60),
        () -> {
          time.timePasses(Duration.ofSeconds(5));
          return condition.getAsBoolean();
        });
  }

  private static RaftStatus ledBy(Optional<Member> leader) {
    return new RaftStatus(
        new NodeId("node0"),
        RaftStatus.Role.FOLLOWER,
        1,
        leader,
        0,
        0,
        0,
        0,
        new Membership(List.of()),
        true,
        false,
        Optional.empty());
  }
}
