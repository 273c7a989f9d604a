package dchat.node;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;

class StreamHandOverTest {
  private static final Member SELF = Member.voter(new NodeId("node0"), "127.0.0.1:9100");
  private static final Member OTHER = Member.voter(new NodeId("node1"), "127.0.0.1:9101");

  private final Queue<Runnable> checks = new ArrayDeque<>();
  private final CompletableFuture<Done> moved = new CompletableFuture<>();
  private Optional<Member> leader = Optional.of(SELF);

  private RaftStatus status(Membership members) {
    var role = leader.equals(Optional.of(SELF)) ? RaftStatus.Role.LEADER : RaftStatus.Role.FOLLOWER;
    return new RaftStatus(
        SELF.id(), role, 1, leader, 0, 0, 0, 0, members, true, false, Optional.empty());
  }

  private CompletableFuture<Done> after(int rounds, Runnable transfer, Member... members) {
    var end =
        new StreamHandOver(() -> status(Membership.of(members)), transfer, checks::add)
            .run(() -> moved);
    for (int i = 0; i < rounds; i++) {
      checks.remove().run();
    }
    return end;
  }

  @Test
  void the_only_voter_stops_at_once() {
    assertThat(after(0, () -> {}, SELF)).isDone();
  }

  @Test
  void a_node_that_still_leads_transfers_again_and_then_takes_its_time() {
    var end = after(30, () -> leader = Optional.of(OTHER), SELF, OTHER);
    assertThat(end).isNotDone();
    moved.complete(Done.done());
    assertThat(end).isDone();
  }

  @Test
  void it_ends_early_if_no_other_node_takes_over() {
    assertThat(after(4, () -> {}, SELF, OTHER)).isDone();
    leader = Optional.empty();
    assertThat(after(4, () -> {}, SELF, OTHER)).isDone();
  }
}
