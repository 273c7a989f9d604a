package dchat.sim;

import static dchat.raft.ReplicaFixture.A;
import static dchat.raft.ReplicaFixture.B;
import static dchat.raft.ReplicaFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.raft.ReplicaFixture;
import dchat.raft.cluster.Membership;
import dchat.raft.log.Journal;
import dchat.raft.log.JournalChecks;
import dchat.raft.log.JournalReplay;
import dchat.raft.log.PersistentState;
import dchat.raft.log.RaftLog;
import dchat.raft.log.SnapshotMeta;
import dchat.storage.journal.JournalRows.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the real journal actor on a simulated disk. Checks overlap with writes, truncations and
 * compactions. Then a row is damaged, and the node crashes somewhere in the rewrite.
 */
@Tag("simulation")
@Tag("gate")
class JournalRepairTest {
  private static final Membership BOOTSTRAP = ReplicaFixture.membershipOf(A, B);
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** How far a repair had come at the crash. */
  private enum Stage {
    BEGUN,
    STORED,
    DELETED,
    CHECKED
  }

  @Test
  void a_crash_at_any_step_of_a_rewrite_loses_nothing() {
    var config = ConfigFactory.parseString(JournalStorage.CONFIG);
    Set<Stage> stages = EnumSet.noneOf(Stage.class);
    try (var world = SimulatedSystem.start(config.withFallback(ConfigFactory.load()))) {
      for (long seed = 1; seed <= Long.getLong("dchat.sim.runs", 20); seed++) {
        try (Simulation simulation = Simulation.begin(world, seed, Trace.off())) {
          stages.addAll(new Run(simulation).run());
        } catch (AssertionError | RuntimeException failure) {
          throw new AssertionError("seed " + seed + " failed", failure);
        }
      }
    }
    assertThat(stages).containsExactly(Stage.values());
  }

  private static final class Run {
    private final Simulation simulation;
    private final RandomGenerator random;
    private final JournalStorage storage;
    private final JournalChecks checks;
    private final List<String> unrepairable = new ArrayList<>();
    private Optional<PersistentState> live = Optional.empty();
    private ActorRef<Journal.Command> journal;
    private ActorRef<Journal.Reply> replica;

    Run(Simulation simulation) {
      this.simulation = simulation;
      random = simulation.random("journal");
      storage = JournalStorage.OF.get(simulation.world().pekko());
      storage.reset(simulation);
      checks =
          new JournalChecks(storage, simulation.world().pekko().dispatcher(), unrepairable::add);
    }

    List<Stage> run() {
      List<Stage> stages = new ArrayList<>();
      start();
      for (int round = 0; round < 4; round++) {
        int rewrites = storage.rewrites();
        for (int i = 0; i < 3; i++) {
          simulation.runFor(Duration.ofMillis(random.nextInt(300)));
          await(checks.check().toCompletableFuture()::isDone);
        }
        assertThat(storage.rewrites()).as("rewrites without damage").isEqualTo(rewrites);
        stages.add(damageAndCrash());
        start();
      }
      assertThat(unrepairable).isEmpty();
      return stages;
    }

    private Stage damageAndCrash() {
      long checkpoint = storage.snapshots.isEmpty() ? 0 : storage.snapshots.lastKey();
      List<Row> needed = new ArrayList<>(storage.events.tailMap(checkpoint, false).values());
      boolean hitsSnapshot = checkpoint > 0 && (needed.isEmpty() || random.nextInt(4) == 0);
      Row row =
          hitsSnapshot
              ? storage.snapshots.get(checkpoint)
              : needed.get(random.nextInt(needed.size()));
      int at = random.nextInt(row.payload().length);
      row.payload()[at] ^= 8;
      int rewrites = storage.rewrites();
      CompletableFuture<Void> check = checks.check().toCompletableFuture();
      await(() -> check.isDone() || storage.rewrites() > rewrites);
      long crashAt = simulation.steps() + random.nextInt(1 << random.nextInt(1, 9));
      await(() -> simulation.steps() >= crashAt);
      boolean isChecked = check.isDone();
      crash();

      long first = row.sequenceNr() + (hitsSnapshot ? 1 : 0);
      boolean isReplaced =
          storage.snapshots.tailMap(first, true).values().stream().anyMatch(other -> other != row)
              || hitsSnapshot && storage.snapshots.get(checkpoint) != row;
      if (!isReplaced) {
        assertThat(isChecked).as("the check has ended without a repair").isFalse();
        // The rewrite must not have harmed anything else.
        row.payload()[at] ^= 8;
        return Stage.BEGUN;
      }
      if (isChecked) {
        return Stage.CHECKED;
      }
      return storage.events.firstKey() < storage.snapshots.lastKey() ? Stage.STORED : Stage.DELETED;
    }

    private void crash() {
      storage.crash();
      simulation.stop(replica);
      simulation.stop(journal);
      live = Optional.empty();
      simulation.runFor(Duration.ofSeconds(1));
    }

    private void start() {
      storage.restart();
      List<Journal.Recovered> recovered = new ArrayList<>();
      replica =
          simulation.spawn(
              Behaviors.receiveMessage(
                  reply -> {
                    switch (reply) {
                      case Journal.Recovered contents -> recovered.add(contents);
                      case Journal.Durable(var number) -> {
                        live.orElseThrow().completed(number);
                        write();
                      }
                    }
                    return Behaviors.same();
                  }),
              "n1.replica");
      journal = simulation.spawn(Journal.create(A, BOOTSTRAP, checks, replica), "n1.journal");
      await(() -> !recovered.isEmpty());
      assertThat(describe(recovered.getFirst()))
          .isEqualTo(describe(JournalReplay.recovered(BOOTSTRAP, storage.history)));
      live = Optional.of(PersistentState.of(recovered.getFirst(), 0));
      live.get().advanceTerm(live.get().currentTerm() + 1);
      write();
    }

    private static List<?> describe(Journal.Recovered state) {
      return List.of(
          state.term(),
          state.votedFor(),
          state.log().describe(state.log().baseIndex()),
          JournalReplay.entries(state).stream()
              .map(entry -> List.of(entry.index(), entry.term(), entry.checksum()))
              .toList());
    }

    private void write() {
      PersistentState state = live.orElseThrow();
      RaftLog log = state.log();
      long term = state.currentTerm();
      int draw = random.nextInt(400);
      if (draw == 0) {
        state.install(new SnapshotMeta(log.lastIndex() + 5, term, 0, BOOTSTRAP, 0));
      } else if (draw < 4 && state.durableIndex() > log.baseIndex()) {
        state.compactTo(random.nextLong(log.baseIndex(), state.durableIndex()) + 1);
      } else if (draw < 20 && log.lastIndex() > log.baseIndex()) {
        state.truncateFrom(log.lastIndex());
      } else if (draw < 30) {
        state.advanceTerm(term + 1);
        state.voteFor(B);
      }
      state.append(List.of(entry(log.lastIndex() + 1, state.currentTerm())));
      PersistentState.Write write = state.nextWrite().orElseThrow();
      journal.tell(new Journal.Write(write.number(), write.events()));
    }

    private void await(BooleanSupplier condition) {
      assertThat(simulation.runUntil(condition, LIMIT)).as("reached in time").isTrue();
    }
  }
}
