package dchat.client.tui.update;

import java.util.ArrayList;
import java.util.List;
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
class SimulationTest {
  @Tag("search")
  @Test
  void the_invariants_hold() {
    run(seeds("0-3"), SimulationTest::simulate);
  }

  @Tag("gate")
  @Test
  void they_hold_for_seeds_that_once_failed() {
    run(
        LongStream.of(
            810, 870, 876, 988, 1050, 1145, 1182, 1352, 1382, 1572, 1768, 1998, 2006, 2121, 3069,
            3458, 3752, 3770, 4121, 4142, 4917),
        seed -> {
          // They were found before lists had filters.
          Simulation simulation = simulation(seed);
          simulation.filters = false;
          simulation.run();
        });
  }

  @Tag("gate")
  @Test
  void they_hold_for_more_seeds() {
    run(LongStream.range(4, 100), SimulationTest::simulate);
  }

  static LongStream seeds(String usual) {
    return Stream.of(System.getProperty("dchat.seeds", usual).split(","))
        .map(range -> range.split("-"))
        .flatMapToLong(
            ends ->
                LongStream.rangeClosed(
                    Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])));
  }

  private static void simulate(long seed) {
    Simulation simulation = simulation(seed);
    simulation.reminds = seed % 4 == 2;
    simulation.run();
  }

  private static Simulation simulation(long seed) {
    return new Simulation(new SimulatedCluster("ann"), seed, "", seed % 4 == 3);
  }

  static void run(LongStream seeds, LongConsumer simulate) {
    List<AssertionError> failures = new ArrayList<>();
    for (long seed : seeds.toArray()) {
      try {
        simulate.accept(seed);
      } catch (AssertionError | RuntimeException e) {
        failures.add(new AssertionError("seed " + seed + ": " + e, e));
        // A long run shows its failures while it goes on.
        System.out.println("failed: seed " + seed);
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
