package dchat.sim;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays {@link LateOutcomeRun}. The simulator's rules fail it if a wrong entry is committed. */
@Tag("simulation")
@Tag("gate")
class LateOutcomeTest {
  static final long RUNS = 3;

  @Test
  void rule_7_an_outcome_from_a_later_term_commits_nothing_on_a_follower() {
    new Seeds(LateOutcomeTest.class).range(1, RUNS, LateOutcomeRun::run);
  }
}
