package dchat.service;

import dchat.sim.Situations;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A page rings every phone of the people on call that has turned notifications on, until somebody
 * ends that on purpose. The health counts a phone only while it can be expected to ring.
 */
@Tag("gate")
@Tag("search")
class StandbyPromiseTest {
  static final int SEEDS = 6;

  private static final String SITUATIONS =
      """
      a phone rings after its expiry; a phone rings after its displacement
      a phone rings after its refusal
      a phone rings before the clean-up; a phone rings after the clean-up
      a phone rings after the health has stopped counting it; a round rings without a session
      a rotation calls a phone without a session; a sign-out ends a session
      a removal ends a phone without a session; a new password ends a phone without a session
      a reset ends a phone without a session; a ban ends a phone without a session
      a deactivation ends a phone without a session; its service ends a phone without a session
      another sign-in ends a phone without a session
      """;

  @Test
  void in_random_histories(@TempDir Path folder) {
    long first = Long.getLong("dchat.paging.first", 1);
    search(folder, first, Long.getLong("dchat.paging.seeds", SEEDS))
        .require("dchat.paging.", SITUATIONS);
  }

  static Situations search(Path folder, long first, long seeds) {
    return PagingRun.search(folder, first, seeds, 200, StandbyUsers::new);
  }
}
