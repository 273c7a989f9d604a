package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.raft.RaftActor.Committed;
import dchat.raft.RaftActor.OutcomeUnknown;
import dchat.raft.cluster.NodeId;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MinorityPartitionTest {
  private final ActorTestKit testKit = ActorTestKit.create(ManualClock.config());
  private final ManualClock clock = new ManualClock(testKit.system());

  @AfterEach
  void stop() {
    testKit.shutdownTestKit();
  }

  @Test
  void only_the_majority_commits_and_the_minority_catches_up() {
    var cluster = new PartitionedCluster(testKit, clock, 5);
    NodeId oldLeader = cluster.awaitLeaderAmong(cluster.ids());
    assertThat(cluster.proposeAndAwait(oldLeader, "before", false)).isInstanceOf(Committed.class);

    // Split the cluster: the leader keeps one follower, and the other three are the majority.
    List<NodeId> followers = cluster.idsExcept(oldLeader);
    List<NodeId> majority = followers.subList(1, 4);
    for (NodeId inMinority : List.of(oldLeader, followers.getFirst())) {
      for (NodeId inMajority : majority) {
        cluster.cut(inMinority, inMajority);
      }
    }

    // The old leader can't commit. The majority elects a leader that can.
    assertThat(cluster.proposeAndAwait(oldLeader, "lost", false))
        .isInstanceOf(OutcomeUnknown.class);
    NodeId newLeader = cluster.awaitLeaderAmong(majority);
    assertThat(cluster.proposeAndAwait(newLeader, "after", false)).isInstanceOf(Committed.class);

    // When the network heals, the minority drops its uncommitted entry and catches up.
    cluster.heal();
    List<String> committed = List.of("before", "after");
    cluster.advanceUntil(
        "all nodes have applied the committed commands",
        () -> cluster.ids().stream().map(cluster::commands).allMatch(committed::equals));
  }
}
