package dchat.http.leak;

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
  static final int SEEDS = 18;
  static final int SEEDS_WITH_LIMITS = 4;
  static final int SEEDS_WITH_PAGING = 4;

  /** Somebody must have looked for a text that was hidden for each of these reasons. */
  private static final String SITUATIONS =
      """
      MESSAGE that was deleted; MESSAGE that was replaced; MESSAGE that has expired
      MESSAGE of a private room; MESSAGE of a private room, to a former reader
      MESSAGE of the private time; MESSAGE of the private time, to a former reader
      MESSAGE that was replaced in the private time; MESSAGE of other people's conversation
      MESSAGE of a deleted room, to a former reader; MESSAGE of an erased person
      MESSAGE after the session has ended; MESSAGE although guests may not read
      FILE_CONTENT of a private room, to a former reader; FILE_CONTENT of the private time
      FILE_CONTENT that was deleted; FILE_CONTENT that has expired; TOPIC of the private time
      a write to a hidden message
      """;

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
    new LeakSearch(nodes::play).run(1, SEEDS);
    nodes.situations.require("dchat.leaks.", SITUATIONS);
  }

  @Tag("search")
  @Test
  void many_histories_with_limited_accounts() throws Exception {
    new LeakSearch(nodes::playWithLimits).run(1, SEEDS_WITH_LIMITS);
    nodes.situations.require(
        "dchat.leaks.",
        """
        MESSAGE beyond the limit; MESSAGE beyond the limit, to a former reader
        FILE_CONTENT beyond the limit; TOPIC beyond the limit; a limit is lifted
        a limited account asks for a hidden room; a limited account asks for a stranger
        a limited account mentions a stranger; a limited account is in a room that was private
        a limited account exports its data with a visible message
        a limited account exports its data with a lost message
        """);
  }

  @Tag("search")
  @Test
  void many_histories_with_pages() throws Exception {
    new LeakSearch(nodes::playWithPaging).run(1, SEEDS_WITH_PAGING);
    nodes.situations.require(
        "dchat.leaks.",
        """
        a page is taken; a round is pushed; taking a MESSAGE of a private room
        taking a MESSAGE beyond the limit; a device without a session is paged
        """);
  }

  @Test
  void a_waiting_webhook_does_not_get_an_edit_from_a_room_that_became_private() throws Exception {
    assertThat(nodes.with(0, LeakRun::editWhileWebhookWaits).findings.byKind()).isEmpty();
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
