package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.process.NodeProcess.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades a cluster from the last release, 0.3.0, to this version under load, node by node. Needs
 * the packaged node of that release: {@code mvn -pl node verify -Dtest=RollingUpgradeTest
 * -Ddchat.old.jar=FILE}.
 */
@Tag("processes")
@Timeout(600)
@Tag("thorough")
class RollingUpgradeTest {
  private static final Path OLD = Path.of(System.getProperty("dchat.old.jar", ""));

  /** Three members, and a node that joins later. A node that was away needs a snapshot. */
  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          4,
          "dchat.raft.compaction.after-entries=60",
          "dchat.raft.compaction.keep-entries=10",
          "dchat.raft.compaction.after-bytes=4KiB",
          "dchat.raft.compaction.keep-for-peers-bytes=4KiB");

  @BeforeAll
  static void needsAnOlderVersion() {
    boolean found = Files.isRegularFile(OLD);
    if (!found) {
      System.err.println("skipped: RollingUpgradeTest, no older version: -Ddchat.old.jar=FILE");
    }
    assumeTrue(found, "no older version: -Ddchat.old.jar=FILE");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_rolling_upgrade_loses_no_message_and_disturbs_no_client(boolean leaderFirst)
      throws Exception {
    List<NodeProcess> members = cluster.nodes().subList(0, 3);
    String peers =
        String.join(
            ",", members.stream().map(node -> node.id() + "=" + node.raftAddress()).toList());
    for (NodeProcess node : members) {
      node.useJar(OLD);
      node.start(peers);
    }
    members.forEach(cluster::awaitReady);
    NodeProcess leader = cluster.awaitLeader();
    List<NodeProcess> order = new ArrayList<>(members);
    order.remove(leader);
    order.add(leaderFirst ? 0 : 2, leader);
    try (StreamReader stream = new StreamReader(cluster);
        Load load = new Load(cluster)) {
      load.awaitMore(200);
      for (NodeProcess node : order) {
        node.terminate();
        assertThat(node.awaitExit()).isZero();
        load.awaitMore(100);
        node.useThisVersion();
        node.startAgain();
        cluster.awaitReady(node);
        load.awaitMore(100);
      }
      NodeProcess joiner = cluster.node(3);
      // With so short a log, a follower may need one snapshot after the other and answer no read.
      joiner.join(cluster.awaitLeader());
      cluster.awaitReady(joiner);
      load.awaitMore(50);
      load.stop();
      List<Message> messages = load.requireAllOn(cluster.nodes());
      stream.requireAll(messages);
    }
  }
}
