package dchat.service;

import dchat.sim.Situations;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * While a majority runs, each round of a page is posted exactly once, and none after the answer.
 */
@Tag("gate")
@Tag("search")
class PagingPromiseTest {
  static final int SEEDS = 10;

  private static final String SITUATIONS =
      """
      a proposal is lost; a proposal is late; a proposal is repeated; a deposed leader proposes
      the leader dies with a proposal; a round after an outage; the time goes back past a round
      an answer overtakes a round; a page is taken while UNANSWERED; a person pages again
      an alert repeats while WAITING; an alert repeats while TAKEN; an alert flaps while WAITING
      an alert pages again; a round spares somebody; the first group is empty
      a deletion stops a page; archiving stops a page; turning it off stops a page
      """;

  @Test
  void in_random_histories(@TempDir Path folder) {
    long first = Long.getLong("dchat.paging.first", 1);
    search(folder, first, Long.getLong("dchat.paging.seeds", SEEDS))
        .require("dchat.paging.", SITUATIONS);
  }

  static Situations search(Path folder, long first, long seeds) {
    var situations = new Situations();
    for (long seed = first; seed < first + seeds; seed++) {
      try (var run = new PagingRun(seed, folder.resolve("seed" + seed), situations)) {
        play(run, seed);
      }
    }
    return situations;
  }

  private static void play(PagingRun run, long seed) {
    try {
      run.play();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          "-Ddchat.paging.first=%d -Ddchat.paging.seeds=1: %s%nThe log, newest first:%n%s"
              .formatted(seed, e.getMessage(), run.history()),
          e);
    }
  }
}
