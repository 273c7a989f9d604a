package dchat.service;

import dchat.sim.Situations;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each silence of a webhook's sender is reported exactly once, and DChat's own outage is none. */
@Tag("gate")
@Tag("search")
class SilencePromiseTest {
  static final int SEEDS = 4;

  private static final String SITUATIONS =
      """
      a proposal is lost; a proposal is late; a proposal is repeated; a deposed leader proposes
      the leader dies with a proposal; all nodes stop; the majority is lost
      the time goes back past a sign of life; a sign of life resolves an alarm; a second silence
      a sender resumes within the grace; a sender doesn't resume; a proposal has no effect
      """;

  @Test
  void in_random_histories(@TempDir Path folder) {
    long first = Long.getLong("dchat.paging.first", 1);
    search(folder, first, Long.getLong("dchat.paging.seeds", SEEDS))
        .require("dchat.paging.", SITUATIONS);
  }

  static Situations search(Path folder, long first, long seeds) {
    return PagingRun.search(folder, first, seeds, 1_500, SilentSenders::new);
  }
}
