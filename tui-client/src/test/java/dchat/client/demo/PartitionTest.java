package dchat.client.demo;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.ClusterStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The report on a partition claims only what the nodes have answered. */
class PartitionTest {
  private static final List<String> THREE = List.of("a", "b", "c");

  private final Optional<ClusterStatus> before = Optional.of(state("a", "a", 2, 10, 10));

  @Test
  void a_leader_is_cut_off() {
    var partition = new Partition(List.of("a"), THREE, before);
    partition.observe(List.of(state("a", "a", 2, 10, 10)), ofMillis(5));
    partition.observe(List.of(state("a", "a", 2, 11, 10), state("b", "b", 3, 12, 12)), ofMillis(9));
    assertThat(partition.isSettled(true)).isFalse();
    assertThat(partition.describe()).doesNotContain("stepped down");

    partition.observe(
        List.of(state("a", "", 2, 11, 10), state("b", "b", 3, 12, 12)), ofMillis(600));

    assertThat(partition.isSettled(true)).isTrue();
    assertThat(partition.describe())
        .isEqualTo(
            "a was cut off and stepped down after 0.6 s. b leads in term 3. The minority committed"
                + " nothing, because an entry needs 2 of 3 nodes. a holds 1 uncommitted entry.");
  }

  @Test
  void followers_are_cut_off() {
    var partition = new Partition(List.of("d", "e"), List.of("a", "b", "c", "d", "e"), before);

    partition.observe(List.of(state("a", "a", 2, 12, 12), state("d", "a", 2, 11, 10)), ofMillis(5));

    assertThat(partition.isSettled(true)).isTrue();
    assertThat(partition.describe())
        .startsWith("d and e were cut off. a still leads in term 2.")
        .endsWith("needs 3 of 5 nodes.");
  }

  @Test
  void a_cut_that_doesnt_work_isnt_reported_as_a_success() {
    var partition = new Partition(List.of("a"), THREE, before);

    partition.observe(List.of(state("a", "a", 2, 10, 10)), ofMillis(5));
    partition.observe(List.of(state("a", "a", 2, 14, 14), state("b", "a", 2, 14, 14)), ofMillis(9));

    assertThat(partition.describe())
        .contains("No leader answered on the other side", "rose from 10 to 14")
        .contains("a majority stored just before the cut")
        .doesNotContain("stepped down", "committed nothing");
  }

  @Test
  void nothing_is_said_about_a_minority_that_doesnt_answer() {
    var partition = new Partition(List.of("a"), THREE, before);

    partition.observe(List.of(state("b", "b", 3, 12, 12)), ofMillis(900));

    assertThat(partition.describe()).isEqualTo("a was cut off. b leads in term 3.");
  }

  @Test
  void a_leader_that_misses_one_poll_is_still_reported() {
    var partition = new Partition(List.of("a"), THREE, before);

    partition.observe(List.of(state("a", "", 2, 11, 10), state("b", "b", 3, 12, 12)), ofMillis(9));
    partition.observe(List.of(state("a", "", 2, 11, 10)), ofMillis(600));

    assertThat(partition.describe()).contains("b leads in term 3");
  }

  @Test
  void naming_the_majority_cuts_off_the_other_side_and_says_why() {
    var partition = new Partition(List.of("a", "b"), THREE, before);

    assertThat(partition.minority()).containsExactly("c");
    assertThat(partition.describe()).startsWith("c was cut off").contains("You named the majority");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a | 2 | 0 | a still leads in term 2.
          a | 3 | 0 | a leads in term 3.
          b | 3 | 1 | a, the old leader, dropped 1 uncommitted entry and caught up.
          """)
  void only_a_replaced_leader_is_called_old(String leader, long term, long dropped, String end) {
    var partition = new Partition(List.of("a"), THREE, before);
    partition.observe(List.of(state("a", "a", 2, 11, 10)), ofMillis(5));
    partition.onHealing();
    var states = List.of(state("a", leader, term, 12, 12), state("b", leader, term, 12, 12));

    partition.observe(states, ofMillis(50));

    assertThat(partition.hasRejoined(states, THREE)).isTrue();
    assertThat(partition.describeHealing(Optional.of(dropped))).endsWith(end);
  }

  @Test
  void a_leader_that_nobody_follows_has_not_rejoined() {
    var partition = new Partition(List.of("a"), THREE, before);

    var states = List.of(state("a", "a", 2, 10, 10), state("b", "", 2, 10, 10));

    assertThat(partition.hasRejoined(states, THREE)).isFalse();
  }

  private static ClusterStatus state(
      String node, String leader, long term, long last, long commit) {
    return new ClusterStatus(
        node,
        node.equals(leader) ? "leader" : "follower",
        Optional.of(leader).filter(id -> !id.isEmpty()),
        term,
        commit,
        commit,
        last,
        OptionalLong.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        null,
        Optional.empty());
  }
}
