package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates whole clusters of real actors in virtual time, with random faults. If a seed fails, the
 * command that repeats it is printed.
 */
@Tag("simulation")
class ClusterSimulationTest {
  /** {@link MoreSeedsTest} continues after these. */
  static final long DEFAULT_RUNS = 5;

  @Tag("search")
  @Test
  void every_seed_is_safe_and_recovers() {
    LongSummaryStatistics simulatedNanos = new LongSummaryStatistics();
    long began = System.nanoTime();
    new Seeds(ClusterSimulationTest.class)
        .forEach(
            DEFAULT_RUNS,
            (world, seed, trace) -> {
              ClusterRun.Summary summary = ClusterRun.run(world, seed, trace);
              simulatedNanos.accept(summary.simulated().toNanos());
            });
    long real = System.nanoTime() - began;
    System.out.printf(
        "simulated %d runs, %d minutes of virtual time in %d s: %d times as fast%n",
        simulatedNanos.getCount(),
        Duration.ofNanos(simulatedNanos.getSum()).toMinutes(),
        Duration.ofNanos(real).toSeconds(),
        simulatedNanos.getSum() / real);
  }

  @Tag("gate")
  @Test
  void the_same_seed_gives_the_same_trace() {
    try (SimulatedSystem world = SimulatedSystem.start()) {
      LongStream.range(1, 6)
          .forEach(
              seed -> {
                Trace first = Trace.on();
                Trace second = Trace.on();
                ClusterRun.Summary summary = ClusterRun.run(world, seed, first);
                ClusterRun.run(world, seed + 1, Trace.off());
                assertThat(ClusterRun.run(world, seed, second)).isEqualTo(summary);
                assertThat(second.hash()).isEqualTo(first.hash());
              });
    }
  }
}
