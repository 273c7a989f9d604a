package dchat.raft;

import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.raft.log.LogEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Every client that waits for an entry receives its result, or learns that the outcome is unknown.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApplierTest {
  private ActorTestKit testKit;
  private TestProbe<RaftActor.Command> raft;
  private ActorRef<Applier.Command> applier;
  private RecordingStateMachine stateMachine;
  private final List<RaftActor.ProposeReply> answers = new ArrayList<>();

  @BeforeAll
  void startActorSystem() {
    testKit = ActorTestKit.create(ConfigFactory.load());
  }

  @BeforeEach
  void startApplier() {
    answers.clear();
    stateMachine = new RecordingStateMachine();
    raft = testKit.createTestProbe();
    applier =
        testKit.spawn(
            Applier.create(
                stateMachine,
                RaftSettings.from(
                    ConfigFactory.parseString("recovery-backoff = 50ms")
                        .withFallback(ConfigFactory.load().getConfig("dchat.raft"))),
                System::nanoTime,
                new IgnoringMeter(),
                raft.ref()));
    raft.expectMessageClass(Applier.StateOpened.class);
  }

  @AfterAll
  void stopActorSystem() {
    testKit.shutdownTestKit();
  }

  @Test
  void rule_15_a_client_never_gets_the_result_of_an_entry_that_replaced_its_own() {
    applier.tell(
        new Applier.Apply(List.of(entry(1, 2)), List.of(new Applier.Waiter(1, 1, answers::add))));
    raft.expectMessage(new Applier.Applied(1));

    assertThat(answers).singleElement().isInstanceOf(RaftActor.OutcomeUnknown.class);
  }

  @Test
  void rule_15_a_committed_command_is_answered_even_after_leadership_was_lost() {
    applier.tell(
        new Applier.LeadershipLost(
            List.of(new Applier.Waiter(1, 1, answers::add), new Applier.Waiter(2, 1, answers::add)),
            1,
            "another node leads"));
    apply(entry(1, 1));

    assertThat(answers).hasSize(2);
    assertThat(answers.getFirst()).isInstanceOf(RaftActor.OutcomeUnknown.class);
    assertThat(answers.getLast()).isInstanceOf(RaftActor.Committed.class);
  }

  @Test
  void an_entry_is_applied_only_once() {
    apply(entry(1, 1), entry(2, 1));

    applier.tell(new Applier.Apply(List.of(entry(2, 1), entry(3, 1)), List.of()));

    raft.expectMessage(new Applier.Applied(3));
  }

  @Test
  void rule_17_making_the_state_durable_is_retried_until_there_is_space() {
    apply(entry(1, 1));
    stateMachine.hasSpace(false);
    applier.tell(new Applier.MakeDurable());
    raft.expectMessage(new Applier.StateNotDurable("no space"));
    raft.expectMessage(new Applier.StateNotDurable("no space"));

    stateMachine.hasSpace(true);

    raft.fishForMessage(
        Duration.ofSeconds(15),
        report ->
            report instanceof Applier.StateDurable(long index) && index == 1
                ? FishingOutcomes.complete()
                : FishingOutcomes.continueAndIgnore());
  }

  private void apply(LogEntry... entries) {
    applier.tell(new Applier.Apply(List.of(entries), List.of()));
    raft.expectMessage(new Applier.Applied(entries[entries.length - 1].index()));
  }
}
