package dchat.chat.search;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.search.IndexingPace.Turn;
import org.junit.jupiter.api.Test;

class IndexingPaceTest {
  private static final long SECOND = 1_000_000_000;

  private final IndexingPace pace = new IndexingPace(0);

  @Test
  void the_entries_that_a_node_has_at_its_start_are_not_load() {
    assertThat(pace.look(1_000_000, SECOND)).isEqualTo(Turn.CALM);
  }

  @Test
  void a_busy_node_indexes_for_a_thirtieth_of_its_time() {
    takeBusyStepOfOneSecond();
    assertThat(pace.look(100_000, 30 * SECOND)).isEqualTo(Turn.REST);
    assertThat(pace.look(101_000, 31 * SECOND)).isEqualTo(Turn.BUSY);
  }

  @Test
  void the_rest_ends_with_the_load() {
    takeBusyStepOfOneSecond();
    assertThat(pace.look(2_000, 4 * SECOND)).isEqualTo(Turn.REST);
    assertThat(pace.look(2_010, 6 * SECOND)).isEqualTo(Turn.CALM);
  }

  @Test
  void load_is_noticed_during_a_calm_step() {
    assertThat(pace.look(1_000, 0)).isEqualTo(Turn.CALM);
    assertThat(pace.hasBecomeBusy(1_003, SECOND / 1_000)).isFalse();
    assertThat(pace.hasBecomeBusy(1_500, SECOND / 10)).isTrue();
    assertThat(pace.hasBecomeBusy(1_500, 10 * SECOND)).isFalse();
  }

  private void takeBusyStepOfOneSecond() {
    pace.look(1, 0);
    assertThat(pace.look(1_000, SECOND)).isEqualTo(Turn.BUSY);
    pace.busyStepEnded(2 * SECOND);
  }
}
