package dchat.client.demo;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.cluster.ClusterStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The report on a partition claims only what the nodes have answered. */
class PartitionTest {
  private final Optional<ClusterStatus> before = Optional.of(state("a", "a", 2, 10, 10));

  @Test
  void a_leader_is_cut_off() {
    var partition = new Partition(List.of("a"), 3, before);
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
    var partition = new Partition(List.of("d", "e"), 5, before);

    partition.observe(List.of(state("a", "a", 2, 12, 12), state("d", "a", 2, 11, 10)), ofMillis(5));

    assertThat(partition.isSettled(true)).isTrue();
    assertThat(partition.describe())
        .startsWith("d and e were cut off. a still leads in term 2.")
        .endsWith("needs 3 of 5 nodes.");
  }

  @Test
  void a_cut_that_doesnt_work_isnt_reported_as_a_success() {
    var partition = new Partition(List.of("a"), 3, before);

    partition.observe(List.of(state("a", "a", 2, 10, 10)), ofMillis(5));
    partition.observe(List.of(state("a", "a", 2, 14, 14), state("b", "a", 2, 14, 14)), ofMillis(9));

    assertThat(partition.describe())
        .contains("No leader answered on the other side", "rose from 10 to 14")
        .doesNotContain("stepped down", "committed nothing");
  }

  @Test
  void nothing_is_said_about_a_minority_that_doesnt_answer() {
    var partition = new Partition(List.of("a"), 3, before);

    partition.observe(List.of(state("b", "b", 3, 12, 12)), ofMillis(900));

    assertThat(partition.describe()).isEqualTo("a was cut off. b leads in term 3.");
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
