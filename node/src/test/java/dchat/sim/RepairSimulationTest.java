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
  static final int DEFAULT_RUNS = 160;

  private static final String SITUATIONS =
      """
      Member to Disputed by reports; Member to Disputed by its twin; Member to Outvoted by reports
      Upgraded to Member by reports; Upgraded to Disputed by reports
      Disputed to Member by reports; Disputed to Outvoted by reports
      Disputed to Member by trust; Disputed to Member by trust in its twin
      Disputed to Outvoted by trust; refuses trust: damaged; refuses trust: outvoted
      starts as Disputed; starts as Outvoted; starts as Repairing; starts as Rejoining
      reports as Disputed; reports as Outvoted; a report of another version
      copies don't count; non-voters don't count; confirms a copy; fails to store a stage
      installs as Disputed; installs as Outvoted; a peer needs contradicted tables
      verdict VERIFIED; verdict UNVERIFIED; verdict DISPUTED; verdict OUTVOTED
      repairs a voter; repairs an observer
      """;

  @Tag("search")
  @Test
  void every_seed_keeps_correct_data_and_its_quorum_and_heals() {
    List<RepairRun.Summary> runs = new ArrayList<>();
    var situations = new Situations();
    new Seeds(RepairSimulationTest.class)
        .forEach(
            DEFAULT_RUNS,
            (world, seed, trace) -> runs.add(RepairRun.run(world, seed, trace, situations)));
    System.out.printf(
        "%d runs: %d with damage, %d with repairs, %d with a decision, %d with unnoticed spread%n",
        runs.size(),
        runs.stream().filter(run -> run.damages() > 0).count(),
        runs.stream().filter(run -> run.repairs() > 0).count(),
        runs.stream().filter(run -> run.decisions() > 0).count(),
        runs.stream().filter(run -> run.unnoticedSpreads() > 0).count());
    situations.require("dchat.sim.", SITUATIONS);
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
