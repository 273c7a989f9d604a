package dchat.service;

import dchat.sim.Situations;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each outage is either shown to somebody who then takes it, or calls them. While a majority runs,
 * each round of a page is posted exactly once, and none after the answer.
 */
@Tag("gate")
@Tag("search")
class PagingPromiseTest {
  static final int SEEDS = 10;

  private static final String SITUATIONS =
      """
      a proposal is lost; a proposal is late; a proposal is repeated; a deposed leader proposes
      the leader dies with a proposal; a round after an outage; the time goes back past a round
      an answer overtakes a round; a page is taken after it was given up; a person pages again
      a page follows one that was given up; news adds a round; a round spares somebody
      the first group is empty; an outage follows a take; a shortened text calls; a copy arrives
      a repeat while waiting; a repeat after a take; a repeat an hour after a take
      a waiting page's alerts are all cut off; an outage is silent, because it was cut off
      a silent outage pages later; the all-clear ends a page
      a deletion ends a page; archiving ends a page; turning it off ends a page
      """;

  @Test
  void in_random_histories(@TempDir Path folder) {
    long first = Long.getLong("dchat.paging.first", 1);
    search(folder, first, Long.getLong("dchat.paging.seeds", SEEDS))
        .require("dchat.paging.", SITUATIONS);
  }

  static Situations search(Path folder, long first, long seeds) {
    return PagingRun.search(folder, first, seeds, 300, PagingUsers::new);
  }
}
