package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.process.NodeProcess.Message;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Acknowledged messages survive when nodes are killed. */
@Tag("processes")
@Tag("gate")
class LeaderKilledTest {
  /** Compacts so often that a node that missed a hundred messages needs a snapshot. */
  @RegisterExtension
  static final ProcessCluster cluster =
      ProcessCluster.withDefaultTimeouts(
          3,
          "dchat.raft.compaction.after-entries=60",
          "dchat.raft.compaction.keep-entries=10",
          "dchat.raft.compaction.after-bytes=4KiB",
          "dchat.raft.compaction.keep-for-peers-bytes=4KiB");

  @BeforeEach
  void startAll() {
    cluster.startAll();
  }

  /** Returns the messages, after checking that all nodes have every acknowledged one. */
  private static List<Message> killAndRestartLeaderUnderLoad() throws Exception {
    try (Load load = new Load(cluster)) {
      load.awaitMore(100);
      NodeProcess killed = cluster.awaitLeader();
      killed.kill();
      Optional<String> oldSnapshot = installedSnapshot(killed);
      load.awaitMore(100);
      cluster.start(killed);
      cluster.awaitReady(killed);
      Await.until(
          "the restarted node has installed a snapshot",
          ProcessCluster.TIMEOUT,
          () ->
              installedSnapshot(killed)
                  .filter(label -> !oldSnapshot.equals(Optional.of(label)))
                  .isPresent());
      load.awaitMore(100);
      load.stop();
      return load.requireAllOn(cluster.nodes());
    }
  }

  @Test
  void nothing_is_lost_if_the_leader_is_killed_and_then_all_nodes() throws Exception {
    List<Message> messages = killAndRestartLeaderUnderLoad();
    assertThat(messages).hasSizeGreaterThanOrEqualTo(300);
    try (Load load = new Load(cluster)) {
      load.awaitMore(100);
      cluster.nodes().forEach(NodeProcess::kill);
      load.stop();
      cluster.startAll();
      List<Message> after = load.requireAllOn(cluster.nodes());
      assertThat(after).startsWith(messages.toArray(Message[]::new));
    }
  }

  @Tag("extended")
  @Tag("operations")
  @Test
  void a_leader_that_was_paused_during_an_election_follows_and_a_clean_restart_loses_nothing()
      throws Exception {
    try (Load load = new Load(cluster)) {
      load.awaitMore(50);
      NodeProcess paused = cluster.awaitLeader();
      paused.pause();
      load.awaitMore(50);
      paused.resume();
      cluster.awaitReady(paused);
      load.awaitMore(50);
      load.stop();
      List<Message> before = load.requireAllOn(cluster.nodes());

      cluster.nodes().forEach(NodeProcess::terminate);
      assertThat(cluster.nodes()).allMatch(node -> node.awaitExit() == 0);
      cluster.startAll();
      assertThat(load.requireAllOn(cluster.nodes())).isEqualTo(before);
    }
  }

  @Test
  void one_node_of_three_acknowledges_nothing_until_another_returns() {
    List<Message> before = ProcessCluster.awaitSameMessages(cluster.nodes());
    NodeProcess last = cluster.node(0);
    cluster.nodesExcept(last).forEach(NodeProcess::kill);
    // The last node may still believe that it leads, but it can't commit anything.
    String id = UUID.randomUUID().toString();
    Writer writer = new Writer(cluster, "ann");
    long end = System.nanoTime() + Duration.ofSeconds(3).toNanos();
    while (System.nanoTime() < end) {
      assertThat(writer.attempt(id)).isEmpty();
    }
    assertThat(last.messages()).hasValue(before);

    NodeProcess returned = cluster.node(1);
    cluster.start(returned);
    long index =
        Await.value(
                "the write is acknowledged",
                ProcessCluster.TIMEOUT,
                () -> Optional.of(writer.attempt(id)).filter(i -> i.isPresent()))
            .getAsLong();
    List<Message> all = new ArrayList<>(before);
    all.add(new Message(index, id));
    Await.until(
        "both nodes have the message once",
        ProcessCluster.TIMEOUT,
        () ->
            List.of(last, returned).stream()
                .allMatch(node -> node.messages().equals(Optional.of(all))));
  }

  private static Optional<String> installedSnapshot(NodeProcess node) {
    try (Connection chat =
            DriverManager.getConnection("jdbc:sqlite:" + node.data().resolve("chat.db"));
        Statement statement = chat.createStatement();
        ResultSet rows = statement.executeQuery("SELECT label FROM installed_snapshot")) {
      return rows.next()
          ? Optional.of(HexFormat.of().formatHex(rows.getBytes("label")))
          : Optional.empty();
    } catch (SQLException e) {
      throw new AssertionError("chat.db can't be read", e);
    }
  }
}
