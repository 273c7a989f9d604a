package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs seeds of the {@link Simulation}. {@code -Ddchat.seeds=17,100-5000} chooses those of the
 * first test, and {@code -Ddchat.trace=true} prints each step.
 */
public class SimulationTest {
  @Tag("search")
  @Test
  void the_invariants_hold() {
    run(seeds("0-1"), SimulationTest::simulate);
  }

  @Tag("gate")
  @Test
  void they_hold_for_more_seeds_which_reach_every_situation() {
    Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
    run(
        // In the last seed, a room is silenced while its notification is delayed.
        LongStream.concat(LongStream.range(2, 160), LongStream.of(657_714_071)),
        seed ->
            simulate(seed)
                .forEach((situation, count) -> reached.merge(situation, count, Integer::sum)));
    System.out.println("reached: " + reached);
    assertThat(Situation.values())
        .as("situations that the seeds reach")
        .allMatch(situation -> reached.getOrDefault(situation, 0) > 0);
  }

  public static LongStream seeds(String usual) {
    return Stream.of(System.getProperty("dchat.seeds", usual).split(","))
        .map(range -> range.split("-"))
        .flatMapToLong(
            ends ->
                LongStream.rangeClosed(
                    Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
  }

  private static Map<Situation, Integer> simulate(long seed) {
    return new Simulation(new SimulatedCluster("ann", seed % 5 == 2), seed, "", seed % 8 == 3)
        .run();
  }

  static void run(LongStream seeds, LongConsumer simulate) {
    List<AssertionError> failures = new ArrayList<>();
    for (long seed : seeds.toArray()) {
      try {
        simulate.accept(seed);
      } catch (AssertionError | RuntimeException e) {
        failures.add(new AssertionError("seed " + seed + ": " + e, e));

        // A long run shows its failures while it goes on.
        System.out.println(
            "failed: seed %d: %.400s".formatted(seed, e.toString().replaceAll("\\s+", " ")));
      }
    }
    if (!failures.isEmpty()) {
      throw new AssertionError(
          failures.stream()
              .map(failure -> failure.getMessage().replaceAll("\\s+", " "))
              .collect(Collectors.joining("\n", failures.size() + " seeds failed\n", "")),
          failures.getFirst());
    }
  }
}
