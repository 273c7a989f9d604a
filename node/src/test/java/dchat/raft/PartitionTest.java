package dchat.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs clusters of real RaftActors while links between them are cut. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PartitionTest {
  private ActorTestKit testKit;
  private ManualClock clock;
  private PartitionedCluster cluster;

  @BeforeAll
  void startActorSystem() {
    testKit = ActorTestKit.create(ManualClock.config());
    clock = new ManualClock(testKit.system());
  }

  @BeforeEach
  void startCluster() {
    cluster = new PartitionedCluster(testKit, clock, 3);
  }

  @AfterEach
  void stopCluster() {
    cluster.stop();
  }

  @AfterAll
  void stopActorSystem() {
    testKit.shutdownTestKit();
  }

  @Test
  void an_isolated_leader_steps_down_and_no_acknowledged_command_is_lost() {
    NodeId first = cluster.awaitLeaderAmong(cluster.ids());
    assertCommitted(cluster.proposeAndAwait(first, "one", false));

    cluster.isolate(first);
    BlockingQueue<RaftActor.ProposeReply> uncommitted =
        cluster.propose(first, "uncommitted", false);
    List<NodeId> rest = cluster.idsExcept(first);
    NodeId second = cluster.awaitLeaderAmong(rest);
    assertCommitted(cluster.proposeAndAwait(second, "two", false));

    assertThat(cluster.awaitAnswer(uncommitted)).isInstanceOf(RaftActor.OutcomeUnknown.class);
    cluster.advanceUntil(
        "the old leader has stepped down", () -> !cluster.status(first).isLeader());
    assertThat(cluster.proposeAndAwait(first, "three", false))
        .isEqualTo(new RaftActor.NotLeader(Optional.empty()));

    cluster.heal();
    cluster.advanceUntil(
        "all nodes have the same commands",
        () ->
            cluster.ids().stream()
                .allMatch(id -> cluster.commands(id).equals(List.of("one", "two"))));
  }

  @Test
  void rule_16_an_isolated_node_does_not_depose_the_leader_when_it_returns() {
    NodeId leader = cluster.awaitLeaderAmong(cluster.ids());
    long term = cluster.status(leader).term();
    NodeId isolated = anyFollower(leader);

    cluster.isolate(isolated);
    cluster.advanceUntil(
        "the isolated node campaigns",
        () -> cluster.status(isolated).role() == RaftStatus.Role.PRE_CANDIDATE);
    assertCommitted(cluster.proposeAndAwait(leader, "meanwhile", false));
    cluster.heal();

    cluster.advanceUntil(
        "the follower has caught up",
        () -> cluster.commands(isolated).equals(List.of("meanwhile")));
    assertThat(cluster.status(leader).isLeader()).isTrue();
    assertThat(cluster.status(leader).term()).isEqualTo(term);
  }

  @Test
  void rule_16_a_leader_that_receives_no_messages_is_replaced() {
    NodeId deaf = cluster.awaitLeaderAmong(cluster.ids());
    List<NodeId> rest = cluster.idsExcept(deaf);

    rest.forEach(id -> cluster.cutOneWay(id, deaf));

    NodeId next = cluster.awaitLeaderAmong(rest);
    assertCommitted(cluster.proposeAndAwait(next, "works", false));
  }

  @Test
  void rule_16_a_leader_whose_messages_are_lost_is_replaced() {
    NodeId mute = cluster.awaitLeaderAmong(cluster.ids());
    List<NodeId> rest = cluster.idsExcept(mute);

    rest.forEach(id -> cluster.cutOneWay(mute, id));

    NodeId next = cluster.awaitLeaderAmong(rest);
    assertCommitted(cluster.proposeAndAwait(next, "works", false));
  }

  @Test
  void a_failed_wait_prints_one_line_for_each_node() {
    NodeId leader = cluster.awaitLeaderAmong(cluster.ids());
    NodeId stopped = cluster.idsExcept(leader).getFirst();
    cluster.kill(stopped);

    assertThatThrownBy(() -> cluster.advanceUntil("nothing", () -> false))
        .hasMessageStartingWith("Timed out waiting for: nothing\n")
        .hasMessageContaining(stopped + ": not running")
        .hasMessageFindingMatch(
            leader + ": \\w+ in term \\d+, last index \\d+, committed \\d+, applied \\d+");
  }

  @Test
  void rule_16_a_cut_between_two_followers_has_no_effect() {
    NodeId leader = cluster.awaitLeaderAmong(cluster.ids());
    long term = cluster.status(leader).term();
    List<NodeId> followers = cluster.idsExcept(leader);

    cluster.cut(followers.get(0), followers.get(1));
    for (int i = 0; i < 5; i++) {
      assertCommitted(cluster.proposeAndAwait(leader, "line " + i, false));
    }

    assertThat(cluster.status(leader).term()).isEqualTo(term);
  }

  @Test
  void a_failed_replicator_is_restarted_and_its_follower_catches_up() {
    NodeId leader = cluster.awaitLeaderAmong(cluster.ids());
    long term = cluster.status(leader).term();
    NodeId follower = anyFollower(leader);

    cluster.failNextAppend(leader, follower);
    assertCommitted(cluster.proposeAndAwait(leader, "first attempt lost", false));
    cluster.advanceUntil("the replicator has failed", () -> cluster.hasFailed(leader, follower));

    cluster.advanceUntil(
        "the follower has caught up",
        () -> cluster.commands(follower).equals(List.of("first attempt lost")));
    assertThat(cluster.status(leader).term()).isEqualTo(term);
  }

  @Test
  void without_a_majority_nothing_is_acknowledged() {
    NodeId leader = cluster.awaitLeaderAmong(cluster.ids());
    cluster.idsExcept(leader).forEach(cluster::kill);

    RaftActor.ProposeReply answer = cluster.proposeAndAwait(leader, "alone", false);

    assertThat(answer).isInstanceOf(RaftActor.OutcomeUnknown.class);
    assertThat(cluster.commands(leader)).isEmpty();
  }

  @Test
  void a_restarted_cluster_keeps_all_commands() {
    NodeId leader = cluster.awaitLeaderAmong(cluster.ids());
    assertCommitted(cluster.proposeAndAwait(leader, "kept", false));

    cluster.ids().forEach(cluster::kill);
    cluster.ids().forEach(cluster::start);

    cluster.awaitLeaderAmong(cluster.ids());
    cluster.advanceUntil(
        "all nodes have the same commands",
        () -> cluster.ids().stream().allMatch(id -> cluster.commands(id).equals(List.of("kept"))));
  }

  @Test
  void a_follower_forwards_on_request() {
    NodeId leader = cluster.awaitLeaderAmong(cluster.ids());
    NodeId follower = anyFollower(leader);

    assertCommitted(cluster.proposeAndAwait(follower, "forwarded", true));
    cluster.advanceUntil(
        "the follower has applied the command",
        () -> cluster.commands(follower).equals(List.of("forwarded")));
  }

  @Test
  void a_forwarded_command_has_an_unknown_outcome_if_the_leader_disappears() {
    NodeId leader = cluster.awaitLeaderAmong(cluster.ids());
    NodeId follower = anyFollower(leader);
    cluster.isolate(leader);

    assertThat(cluster.proposeAndAwait(follower, "lost", true))
        .isInstanceOf(RaftActor.OutcomeUnknown.class);
  }

  @Test
  void every_node_learns_the_leaders_address_for_clients() {
    NodeId leader = cluster.awaitLeaderAmong(cluster.ids());
    NodeId follower = anyFollower(leader);

    assertThat(cluster.status(follower).leader().orElseThrow().clientUrl())
        .contains("http://" + leader);
  }

  private NodeId anyFollower(NodeId leader) {
    return cluster.idsExcept(leader).getFirst();
  }

  private static void assertCommitted(RaftActor.ProposeReply reply) {
    assertThat(reply).isInstanceOf(RaftActor.Committed.class);
  }
}
