package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.NodeProcess.Message;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Changes members and leaders under load without losing a message. All tests use the same cluster,
 * and each begins with the three members that the previous one left.
 */
@Tag("processes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("extended")
@Tag("operations")
class MembersTest {
  /**
   * Three nodes form the cluster, and two more can join. A node that joins late needs a snapshot.
   */
  @RegisterExtension
  static final ProcessCluster cluster =
      new ProcessCluster(
          5, "dchat.raft.compaction.after-entries=60", "dchat.raft.compaction.keep-entries=10");

  private List<NodeProcess> members = List.of();

  @BeforeAll
  void formCluster() {
    members = cluster.nodes().subList(0, 3);
    String peers =
        String.join(
            ",", members.stream().map(node -> node.id() + "=" + node.raftAddress()).toList());
    members.forEach(node -> node.start(peers));
    members.forEach(cluster::awaitReady);
  }

  @Test
  void two_nodes_join_and_the_leader_and_a_follower_are_removed_without_loss() throws Exception {
    List<NodeProcess> joiners = cluster.nodesExcept(members);
    for (NodeProcess joiner : joiners) {
      ProcessCluster.delete(joiner.data());
    }
    try (Load load = new Load(cluster)) {
      load.awaitMore(100);
      for (NodeProcess joiner : joiners) {
        joiner.join(members.getFirst());
        awaitVoter(joiner);
        cluster.awaitReady(joiner);
        load.awaitMore(50);
      }

      NodeProcess leader = cluster.awaitLeader();
      remove(leader);
      awaitRemoved(leader);
      load.awaitMore(50);
      NodeProcess other = cluster.nodesExcept(leader, cluster.awaitLeader()).getFirst();
      remove(other);
      awaitRemoved(other);
      load.awaitMore(50);
      load.stop();

      members = cluster.nodesExcept(List.of(leader, other));
      List<Message> messages = load.requireAllOn(members);
      for (NodeProcess removed : List.of(leader, other)) {
        List<Message> seen = removed.messages().orElseThrow();
        assertThat(messages).startsWith(seen.toArray(Message[]::new));
      }
      assertThat(members.getFirst().memberIds())
          .containsExactlyElementsOf(members.stream().map(NodeProcess::id).toList());
      cluster.nodesExcept(members).forEach(NodeProcess::kill);
    }
  }

  @Test
  void a_voter_that_lost_its_data_returns_by_itself() throws Exception {
    try (Load load = new Load(cluster)) {
      load.awaitMore(100);
      NodeProcess leader = cluster.awaitLeader();
      NodeProcess wiped = anyMemberExcept(leader);
      wiped.kill();
      ProcessCluster.delete(wiped.data());

      wiped.join(leader);
      awaitVoter(wiped);
      load.awaitMore(50);
      load.stop();
      load.requireAllOn(members);
    }
  }

  @Test
  void leadership_transfers_and_a_rolling_restart_lose_nothing() throws Exception {
    try (Load load = new Load(cluster)) {
      load.awaitMore(100);
      load.resetMeasurements();
      for (int i = 0; i < 5; i++) {
        transferLeadership();
        load.awaitMore(30);
      }
      print("5 leadership transfers", load);

      load.resetMeasurements();
      for (NodeProcess node : members) {
        node.terminate();
        assertThat(node.awaitExit()).isZero();
        node.startAgain();
        cluster.awaitReady(node);
        load.awaitMore(50);
      }
      print("rolling restart of three nodes", load);
      load.stop();
      load.requireAllOn(members);
    }
  }

  private static void print(String what, Load load) {
    System.out.printf(
        "%s under load: longest wait of a writer %d ms, %d unknown%n",
        what, load.longestWait().toMillis(), load.unknownOutcomes());
  }

  private void transferLeadership() {
    NodeProcess before = cluster.awaitLeader();
    NodeProcess successor = anyMemberExcept(before);
    cluster.makeLeader(successor);
  }

  private NodeProcess anyMemberExcept(NodeProcess excluded) {
    return members.stream().filter(node -> node != excluded).findFirst().orElseThrow();
  }

  private void remove(NodeProcess node) {
    administer("DELETE", "/v1/cluster/members/" + node.id(), "");
  }

  /** Sends a request to all nodes until one accepts it. Repeating it is safe. */
  private void administer(String method, String path, String body) {
    Await.until(
        method + " " + path,
        ProcessCluster.TIMEOUT,
        () ->
            cluster.nodes().stream()
                .filter(NodeProcess::isRunning)
                .anyMatch(node -> node.administer(method, path, body).equals(Optional.of(200))));
  }

  private void awaitVoter(NodeProcess node) {
    Await.until(
        node.id() + " is a voter",
        ProcessCluster.TIMEOUT,
        () -> {
          assertThat(node.isRunning()).as("%s runs", node.id()).isTrue();
          return node.hasLogged(node.id() + " has caught up and is now a voter");
        });
  }

  private void awaitRemoved(NodeProcess node) {
    Await.until(
        node.id() + " knows that it was removed",
        ProcessCluster.TIMEOUT,
        () -> !node.isReady() && node.hasLogged(node.id() + " was removed from the cluster"));
  }
}
