package dchat.sim;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the seeds after those of {@link ClusterSimulationTest}. */
@Tag("simulation")
@Tag("gate")
class MoreSeedsTest {
  private static final long RUNS = 106;

  @Test
  void every_seed_is_safe_and_recovers() {
    new Seeds(ClusterSimulationTest.class)
        .range(ClusterSimulationTest.DEFAULT_RUNS + 1, RUNS, ClusterRun::run);
  }
}
