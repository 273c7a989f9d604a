package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.storage.Postgres;
import dchat.storage.Statements;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three nodes that store everything in PostgreSQL, each in a separate database. */
@Tag("processes")
@Tag("gate")
class PostgresClusterTest {
  /** A node may first fail to write its journal or to apply entries. */
  private static final Predicate<String> SERVER_DOWN =
      Pattern.compile("can't .*: can't use PostgreSQL database .* Connection refused")
          .asMatchPredicate();

  @RegisterExtension static final Postgres POSTGRES = new Postgres().withOwnServer();

  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          3,
          ApiClient.ADMIN_TOKEN_SETTING,
          "dchat.storage.kind=postgres",
          "dchat.storage.postgres.port=" + POSTGRES.server().port(),
          "dchat.storage.postgres.password=" + POSTGRES.server().password(),
          // There is no data folder.
          "dchat.node.data=",
          // Many attempts fail, although the server is down for a short time only.
          "dchat.raft.recovery-backoff=100ms",
          "dchat.raft.compaction.after-entries=60",
          "dchat.raft.compaction.keep-entries=10");

  @BeforeAll
  static void createDatabases() {
    for (int i = 0; i < 3; i++) {
      POSTGRES.server().database("dchat_node" + i);
    }
  }

  @Test
  void rule_17_nothing_is_lost_when_a_node_is_killed_or_the_server_crashes() throws Exception {
    cluster.startAll();
    try (Load load = new Load(cluster)) {
      load.awaitMore(100);
      NodeProcess killed = cluster.awaitLeader();
      killed.kill();
      load.awaitMore(100);
      cluster.start(killed);
      cluster.awaitReady(killed);

      POSTGRES.server().crash();
      // Only the leader must notice. The other nodes may have nothing to write.
      Await.until(
          "a node reports that PostgreSQL is down",
          ProcessCluster.TIMEOUT,
          () ->
              cluster.nodes().stream()
                  .flatMap(node -> node.trouble().stream())
                  .anyMatch(SERVER_DOWN));
      for (NodeProcess node : cluster.nodes()) {
        // A follower's last test write counts for five seconds.
        Await.until(node.id() + " isn't ready", ProcessCluster.TIMEOUT, () -> !node.isReady());
      }
      Await.until(
          "reading is refused",
          ProcessCluster.TIMEOUT,
          () -> killed.send("GET", "/messages", "").equals(Optional.of(503)));
      POSTGRES.server().start();
      cluster.nodes().forEach(cluster::awaitReady);
      load.awaitMore(50);
      load.stop();
      load.requireAllOn(cluster.nodes());
      changeARowAndAwaitRepair();
      load.requireAllOn(cluster.nodes());
      for (NodeProcess node : cluster.nodes()) {
        assertThat(node.log(Integer.MAX_VALUE).lines().filter(line -> line.contains("\tat ")))
            .as("stack traces of " + node.id())
            .isEmpty();
      }
    }
  }

  private void changeARowAndAwaitRepair() throws SQLException {
    var admin = new ApiClient(cluster.http(), ApiClient.ADMIN_TOKEN);
    NodeProcess witness = cluster.node(0);
    Await.until(
        "all nodes agree",
        ProcessCluster.TIMEOUT,
        () -> admin.verify(witness).at("/verification/agreeing").size() == 3);
    String url = "jdbc:postgresql://127.0.0.1:%d/dchat_node2".formatted(POSTGRES.server().port());
    try (var sql =
        new Statements(DriverManager.getConnection(url, "dchat", POSTGRES.server().password()))) {
      sql.execute("SET statement_timeout = 0; SET lock_timeout = 0");
      assertThat(sql.update("UPDATE chat.chat_event SET id = 'changed'")).isPositive();
    }
    admin.startVerification(witness);
    Await.until(
        "node2 is repaired",
        ProcessCluster.TIMEOUT,
        () -> witness.hasLogged("node2 agrees with the majority again"));
    assertThat(witness.hasLogged("node2 differs from the majority in chat_event")).isTrue();
    cluster.awaitReady(cluster.node(2));
  }
}
