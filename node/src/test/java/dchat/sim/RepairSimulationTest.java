package dchat.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verification and repair under damage, absences and all other faults. See {@link Seeds}. */
@Tag("simulation")
@Tag("gate")
class RepairSimulationTest {
  private static final int DEFAULT_RUNS = 100;

  @Tag("search")
  @Test
  void every_seed_keeps_correct_data_and_its_quorum_and_heals() {
    List<RepairRun.Summary> runs = new ArrayList<>();
    new Seeds(RepairSimulationTest.class)
        .forEach(DEFAULT_RUNS, (world, seed, trace) -> runs.add(RepairRun.run(world, seed, trace)));
    System.out.printf(
        "%d runs: %d with damage, %d with repairs, %d with a decision, %d with unnoticed spread%n",
        runs.size(),
        runs.stream().filter(run -> run.damages() > 0).count(),
        runs.stream().filter(run -> run.repairs() > 0).count(),
        runs.stream().filter(run -> run.decisions() > 0).count(),
        runs.stream().filter(run -> run.unnoticedSpreads() > 0).count());
  }

  @Test
  void the_same_seed_takes_the_same_course() {
    try (SimulatedSystem world = SimulatedSystem.start()) {
      for (long seed = 1; seed <= 5; seed++) {
        assertThat(RepairRun.run(world, seed, Trace.on()))
            .isEqualTo(RepairRun.run(world, seed, Trace.off()));
      }
    }
  }
}
