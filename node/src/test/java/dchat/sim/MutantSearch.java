package dchat.sim;

import java.util.function.IntToLongFunction;

/** Runs seeds until one fails. Loaded together with a {@link Mutant}, and called by reflection. */
public final class MutantSearch {
  private MutantSearch() {}

  /**
   * Alternates between the seeds from {@code first} on and variations of {@code first}. Any change
   * to consensus changes the course of a seed, but its kinds of faults still suit the mistake.
   *
   * @param runs of each of the two kinds
   * @return the run that failed with its error, or an empty string if none did
   */
  public static String search(long first, long runs) {
    return search(
        2 * runs,
        run -> run % 2 == 1 ? SplittableSeed.variation(first, run) : first + run / 2,
        ClusterRun::run);
  }

  /** The same with verifications and repairs, on consecutive seeds. */
  public static String searchRepairs(long first, long runs) {
    return search(runs, run -> first + run, RepairRun::run);
  }

  /** The same with disks that stay slow. */
  public static String searchSlowDisks(long first, long runs) {
    return search(runs, run -> first + run, SlowDisksRun::run);
  }

  /** The same with the scripted outcome from a later term. */
  public static String searchLateOutcomes(long first, long runs) {
    return search(runs, run -> first + run, LateOutcomeRun::run);
  }

  private static String search(long runs, IntToLongFunction seeds, Seeds.Scenario scenario) {
    try (SimulatedSystem world = SimulatedSystem.start()) {
      for (int run = 0; run < runs; run++) {
        long seed = seeds.applyAsLong(run);
        try {
          scenario.run(world, seed, Trace.off());
        } catch (AssertionError | RuntimeException caught) {
          return "run %d, seed %d: %s".formatted(run + 1, seed, caught.getMessage());
        }
      }
      return "";
    }
  }
}
