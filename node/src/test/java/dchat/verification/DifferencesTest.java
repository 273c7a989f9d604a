package dchat.verification;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.verification.Difference.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What node a tells administrators about node c. */
class DifferencesTest {
  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
  private static final Member A = Member.voter(new NodeId("a"), "a:1");
  private static final Member B = Member.voter(new NodeId("b"), "b:1");
  private static final Member C = Member.voter(new NodeId("c"), "c:1");
  private static final Membership ALL = Membership.of(A, B, C);

  private final Differences differences = new Differences();

  @Test
  void a_dispute_lasts_until_the_node_agrees_with_a_majority() {
    compare(List.of(), C);
    compare(List.of(A.id(), B.id()));
    assertThat(states(ALL, Duration.ofDays(30))).containsExactly(State.DISPUTED);

    compare(List.of(A.id(), C.id()));
    assertThat(states(ALL, Duration.ZERO)).isEmpty();
  }

  @Test
  void a_node_stays_outvoted_without_a_majority_and_its_repair_is_shown_for_a_day() {
    compare(List.of(A.id(), B.id()), C);
    compare(List.of(), C);
    assertThat(states(ALL, Duration.ZERO)).containsExactly(State.REPAIRING);

    compare(List.of(A.id(), C.id()));
    assertThat(states(ALL, Duration.ofHours(23))).containsExactly(State.RESOLVED);
    assertThat(states(ALL, Duration.ofHours(25))).isEmpty();
  }

  @Test
  void a_removed_node_is_forgotten_except_by_itself() {
    compare(List.of(), C);
    assertThat(states(Membership.of(A, B), Duration.ZERO)).isEmpty();

    compare(List.of(), A);
    assertThat(states(Membership.of(B, C), Duration.ZERO)).containsExactly(State.DISPUTED);
  }

  private void compare(List<NodeId> agreeing, Member odd) {
    var differing = new TreeMap<>(Map.of(odd.id(), List.of("chat_event")));
    differences.record(1, new Comparison(agreeing, differing, List.of()), node -> false, NOW);
  }

  private void compare(List<NodeId> agreeing) {
    differences.record(1, new Comparison(agreeing, new TreeMap<>(), List.of()), node -> false, NOW);
  }

  private List<State> states(Membership members, Duration later) {
    var status =
        new RaftStatus(
            A.id(),
            RaftStatus.Role.LEADER,
            1,
            Optional.of(A),
            1,
            1,
            1,
            1,
            members,
            true,
            false,
            Optional.empty());
    return differences.current(status, NOW.plus(later)).stream().map(Difference::state).toList();
  }
}
