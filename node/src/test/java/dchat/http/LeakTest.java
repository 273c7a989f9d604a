package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** In random histories, everybody gets the texts that they may read, and nobody gets any other. */
@ResourceLock(LeakFixture.LOG)
@Tag("gate")
class LeakTest {
  private LeakFixture nodes;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    nodes = new LeakFixture(folder, Optional::empty);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  @Tag("search")
  @Test
  void many_histories() throws Exception {
    new LeakSearch(nodes::play).run(1, 33);
  }

  /** A message waits for its webhook, and is edited after its room has become private. */
  @Test
  void a_history_that_once_leaked() throws Exception {
    assertThat(nodes.play(890, Set.of())).isEmpty();
  }

  @Test
  void the_histories_can_call_every_route_and_read_the_log() throws Exception {
    LeakRun run = nodes.with(0, LeakRun::callEveryRoute);

    assertThat(run.findings.byKind()).isEmpty();
    Set<String> covered = new HashSet<>(run.reads.answered());
    covered.addAll(LeakReads.LEFT_OUT.keySet());
    assertThat(covered)
        .as("LeakReads must get a 200 from each GET route, or list it with a reason")
        .containsExactlyInAnyOrderElementsOf(LeakReads.ROUTES);
    assertThat(nodes.receivers.lines).hasPositiveValue();
  }
}
