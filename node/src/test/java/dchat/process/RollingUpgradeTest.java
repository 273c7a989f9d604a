package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.compat.OldJar;
import dchat.process.NodeProcess.Message;
import java.io.File;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Upgrades a cluster to this version under load, node by node from the last release, {@code
 * -Ddchat.previous.jar=FILE}, and all at once from 0.3.0, whose tables need migrations, {@code
 * -Ddchat.old.jar=FILE}.
 */
@Tag("processes")
@Timeout(600)
@Tag("gate")
class RollingUpgradeTest {
  /** Far more than SQLite's cache, so that a migration writes to the disk before it commits. */
  private static final int OLD_MESSAGES = 30_000;

  private static final int MESSAGES_PER_REQUEST = 50;
  private static final long UNCOMMITTED_BYTES = 2 << 20;

  /** Three members, and a node that joins later. A node that was away needs a snapshot. */
  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          4,
          "dchat.raft.compaction.after-entries=60",
          "dchat.raft.compaction.keep-entries=10",
          "dchat.raft.compaction.after-bytes=4KiB",
          "dchat.raft.compaction.keep-for-peers-bytes=4KiB");

  @RegisterExtension
  final ProcessCluster large = new ProcessCluster(3, ApiClient.ADMIN_TOKEN_SETTING);

  @RegisterExtension final ProcessCluster mixed = ProcessCluster.withDefaultTimeouts(3);

  /** The leader is upgraded last, as the manual recommends. */
  @Test
  void a_rolling_upgrade_loses_no_message_and_disturbs_no_client() throws Exception {
    upgradeFromLastRelease(/* leaderFirst= */ false);
  }

  @Tag("extended")
  @Tag("upgrades")
  @Test
  void a_rolling_upgrade_may_start_with_the_leader() throws Exception {
    upgradeFromLastRelease(/* leaderFirst= */ true);
  }

  private void upgradeFromLastRelease(boolean leaderFirst) throws Exception {
    assumeTrue(Files.isRegularFile(OldJar.PREVIOUS), "no last release: -Ddchat.previous.jar=FILE");
    List<NodeProcess> members = cluster.nodes().subList(0, 3);
    String peers =
        String.join(
            ",", members.stream().map(node -> node.id() + "=" + node.raftAddress()).toList());
    for (NodeProcess node : members) {
      node.useJar(OldJar.PREVIOUS);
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
        stop(node);
        load.awaitMore(100);
        node.useThisVersion();
        node.startAgain();
        awaitReady(node, load);
        load.awaitMore(100);
      }
      NodeProcess joiner = cluster.node(3);
      joiner.join(cluster.awaitLeader());
      awaitReady(joiner, load);
      load.awaitMore(50);
      load.stop();
      List<Message> messages = load.requireAllOn(cluster.nodes());
      stream.requireAll(messages);
    }
  }

  @Tag("extended")
  @Tag("upgrades")
  @Test
  void old_and_new_nodes_elect_each_other() {
    assumeTrue(Files.isRegularFile(OldJar.PREVIOUS), "no last release: -Ddchat.previous.jar=FILE");
    NodeProcess old = mixed.node(0);
    NodeProcess upgraded = mixed.node(1);
    NodeProcess leader = mixed.node(2);
    // A first leader of this version would begin the log in a format that the others can't read.
    mixed.nodes().forEach(node -> node.useJar(OldJar.PREVIOUS));
    mixed.startAll();
    upgraded.kill();
    upgraded.useThisVersion();
    replaceLeader(leader, old, upgraded);
    leader.useThisVersion();
    replaceLeader(leader, upgraded, old);
  }

  /** The voter misses a message, so it can't win, and the winner needs its vote. */
  private void replaceLeader(NodeProcess leader, NodeProcess winner, NodeProcess voter) {
    mixed.startAll();
    mixed.makeLeader(leader);
    voter.kill();
    String missed = "missed-by-" + voter.id();
    Await.until(missed + " is stored", ProcessCluster.TIMEOUT, () -> leader.post(missed));
    mixed.makeLeader(leader);
    leader.kill();
    mixed.start(voter);

    assertThat(mixed.awaitLeader().id()).isEqualTo(winner.id());
    String next = "led-by-" + winner.id();
    Await.until(next + " is stored", ProcessCluster.TIMEOUT, () -> voter.post(next));
    assertThat(ProcessCluster.awaitSameMessages(List.of(winner, voter)))
        .extracting(Message::id)
        .endsWith(missed, next);
  }

  @Tag("extended")
  @Tag("upgrades")
  @Test
  void a_node_that_is_killed_while_it_migrates_ends_with_the_same_tables() throws Exception {
    OldJar.assumePresent(RollingUpgradeTest.class);
    large.nodes().forEach(node -> node.useJar(OldJar.PATH));
    large.startAll();
    var admin = new ApiClient(large.http(), ApiClient.ADMIN_TOKEN);
    NodeProcess leader = large.awaitLeader();
    NodeProcess victim = large.nodesExcept(leader).getFirst();
    postOldMessages(leader);
    assertThat(ProcessCluster.awaitSameMessages(large.nodes())).hasSize(OLD_MESSAGES);
    try (Load load = new Load(large)) {
      load.awaitMore(100);
      stop(victim);
      int oldSchema = schemaVersion(victim);
      killWhileMigrating(victim);
      assertThat(schemaVersion(victim)).as("the schema after the kill").isEqualTo(oldSchema);

      // The administrator may go back, or try again.
      victim.useJar(OldJar.PATH);
      large.startAll();
      stop(victim);
      killWhileMigrating(victim);
      assertThat(schemaVersion(victim)).as("the schema after the kill").isEqualTo(oldSchema);
      for (NodeProcess node : large.nodesExcept(victim)) {
        stop(node);
        node.useThisVersion();
      }
      large.startAll();
      assertThat(schemaVersion(victim)).isGreaterThan(oldSchema);
      load.awaitMore(100);
      load.stop();
      load.requireAllOn(large.nodes());
    }
    assertThat(admin.verify(victim).at("/verification/agreeing")).hasSize(3);
    assertThat(large.nodes())
        .as("repaired nodes")
        .noneMatch(node -> node.hasLogged("differs from") || node.hasLogged("replicas differ"));
  }

  /**
   * With so short a log, a follower may need one snapshot after the other as long as the load
   * lasts. It is then rightly not ready.
   */
  private void awaitReady(NodeProcess node, Load load) {
    Await.until(node.id() + " listens", ProcessCluster.TIMEOUT, () -> !node.isStarting());
    load.awaitMore(50);
    load.suspendDuring(() -> cluster.awaitReady(node));
  }

  private void postOldMessages(NodeProcess leader) {
    var guest = new ApiClient(large.http(), "");
    String message = "{'type':'chat','user':'ann','room':'general','id':'old%d','text':'%s'}";
    for (int first = 0; first < OLD_MESSAGES; first += MESSAGES_PER_REQUEST) {
      String batch =
          IntStream.range(first, first + MESSAGES_PER_REQUEST)
              .mapToObj(i -> message.formatted(i, ".".repeat(1_000)).replace('\'', '"'))
              .collect(Collectors.joining(",", "[", "]"));
      guest.json(leader, "POST", "/chat", batch);
    }
  }

  private static void stop(NodeProcess node) {
    node.terminate();
    assertThat(node.awaitExit()).isZero();
  }

  private void killWhileMigrating(NodeProcess node) {
    File writeAheadLog = node.data().resolve("chat.db-wal").toFile();
    long before = writeAheadLog.length();
    node.useThisVersion();
    large.start(node);
    String begun = "migrating " + node.data().resolve("chat.db");
    Await.until("the migration has begun", ProcessCluster.TIMEOUT, () -> node.hasLogged(begun));
    // A new wait looks more often, and the kill must come before the commit.
    Await.until(
        "the migration has written a part",
        ProcessCluster.TIMEOUT,
        () -> writeAheadLog.length() > before + UNCOMMITTED_BYTES);
    node.kill();
  }

  /** Only reads, so that the recovery is left to the node. */
  private static int schemaVersion(NodeProcess node) throws SQLException {
    String url = "jdbc:sqlite:" + node.data().resolve("chat.db").toUri() + "?mode=ro";
    try (Connection chat = DriverManager.getConnection(url);
        Statement sql = chat.createStatement();
        ResultSet row =
            sql.executeQuery("SELECT max(CAST(version AS INTEGER)) FROM flyway_schema_history")) {
      row.next();
      return row.getInt(1);
    }
  }
}
