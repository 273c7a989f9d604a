package dchat.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.Expecting;
import dchat.chat.command.LogCommand;
import dchat.chat.command.Once;
import dchat.sim.Situations;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The same log gives the same results and tables, regardless of batches, restarts and snapshots.
 */
@Tag("gate")
class ReplicasAgreeTest {
  private static final int USUAL_SEEDS = 14;
  private static final int SEEDS_WITH_PAGES = 2;

  @TempDir Path folder;

  static LongStream seeds() {
    return Agreement.seeds(USUAL_SEEDS);
  }

  @Tag("search")
  @ParameterizedTest
  @MethodSource("seeds")
  void replicas_that_applied_the_same_log_hold_equal_tables(long seed) throws Exception {
    try (var reference = new ChatFixture(folder.resolve("reference"));
        var one = new ChatFixture(folder.resolve("one"));
        var other = new ChatFixture(folder.resolve("other"))) {
      Agreement.check(seed, reference, one, other);
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError("seed " + seed, e);
    }
  }

  @Tag("search")
  @Test
  void so_do_replicas_whose_log_has_many_pages() throws Exception {
    var situations = new Situations();
    for (long seed : Agreement.seeds(SEEDS_WITH_PAGES).toArray()) {
      try (var reference = new ChatFixture(folder.resolve("reference" + seed));
          var one = new ChatFixture(folder.resolve("one" + seed));
          var other = new ChatFixture(folder.resolve("other" + seed))) {
        Agreement.check(seed, RandomLog::focusOnPages, reference, one, other)
            .pageStates
            .forEach(situations::count);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    situations.require(
        "dchat.agreement.",
        "waiting; escalated; resolved; taken; unanswered; off; deleted; archived");
  }

  @Test
  void every_command_has_an_example() {
    try (var replica = new ChatFixture(folder)) {
      assertThat(new RandomLog(new Random(1), replica).kindsWithExample())
          .as("the examples of RandomCommands; any of them may be wrapped in Once or Expecting")
          .containsAll(
              commands().stream()
                  .filter(kind -> kind != Once.class && kind != Expecting.class)
                  .toList());
    }
  }

  /** Replicas easily agree on commands that they reject. */
  @Test
  void most_commands_are_accepted_and_every_kind_has_an_effect() {
    Set<Class<?>> effective = new HashSet<>();
    int accepted = 0;
    for (long seed = 1; seed <= USUAL_SEEDS + 1; seed++) {
      try (var replica = new ChatFixture(folder.resolve("seed" + seed))) {
        var log = new RandomLog(new Random(seed), replica);
        if (seed > USUAL_SEEDS) {
          log.focusOnPages();
        }
        while (log.entries.size() < Agreement.ENTRIES) {
          log.append();
        }
        effective.addAll(log.effective);
        accepted += log.accepted;
      }
    }
    assertThat(commands())
        .as("commands without any effect")
        .filteredOn(kind -> !effective.contains(kind))
        .isEmpty();
    assertThat(accepted).isGreaterThan(USUAL_SEEDS * Agreement.ENTRIES / 2);
  }

  private static List<Class<?>> commands() {
    return recordsOf(LogCommand.class).distinct().toList();
  }

  private static Stream<Class<?>> recordsOf(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Arrays.stream(type.getPermittedSubclasses()).flatMap(ReplicasAgreeTest::recordsOf);
  }
}
