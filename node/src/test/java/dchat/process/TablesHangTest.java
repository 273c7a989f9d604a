package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.storage.Postgres;
import dchat.storage.Statements;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Locks the leader's tables while clients write, first on SQLite and then on PostgreSQL. */
@Tag("processes")
@Tag("extended")
@Tag("disks")
class TablesHangTest {
  /** On a busy machine, a stray election or SQLite's own timeout may come first. */
  private static final int MAX_ATTEMPTS = 5;

  private static final String WARNING = "while another node applied them much faster";

  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @RegisterExtension
  final ProcessCluster cluster =
      ProcessCluster.withDefaultTimeouts(3, ApiClient.ADMIN_TOKEN_SETTING);

  @Test
  void rule_17_another_node_takes_over_while_the_leaders_tables_are_locked() throws Exception {
    NodeProcess onSqlite = cluster.node(0);
    NodeProcess onPostgres = cluster.node(1);
    var server = POSTGRES.server();
    server.ordinaryDatabase("locked_tables");
    onPostgres.setJvmOptions(
        "-Ddchat.storage.kind=postgres",
        "-Ddchat.node.data=",
        "-Ddchat.storage.postgres.database=locked_tables",
        "-Ddchat.storage.postgres.port=" + server.port(),
        "-Ddchat.storage.postgres.password=" + server.password());
    cluster.startAll();
    String url = "jdbc:postgresql://127.0.0.1:%d/locked_tables".formatted(server.port());
    try (Load load = new Load(cluster)) {
      requireHandOver(
          load,
          onSqlite,
          DriverManager.getConnection("jdbc:sqlite:" + onSqlite.data().resolve("chat.db")),
          "BEGIN IMMEDIATE");
      requireHandOver(
          load,
          onPostgres,
          DriverManager.getConnection(url, "dchat", server.password()),
          "BEGIN; LOCK TABLE chat.chat_event");
      load.stop();
      load.requireAllOn(cluster.nodes());
    }
  }

  private void requireHandOver(Load load, NodeProcess node, Connection database, String lock)
      throws SQLException {
    try (var sql = new Statements(database)) {
      for (int i = 0; i == 0 || i < MAX_ATTEMPTS && !node.hasLogged(WARNING); i++) {
        cluster.makeLeader(node);
        load.awaitMore(50);
        sql.execute(lock);
        long locked = System.nanoTime();
        load.resetMeasurements();
        // More than the writers may have had in flight.
        load.awaitMore(10);
        System.out.printf(
            "%s: writes resumed %d ms after the lock; the longest wait was %d ms%n",
            database.getMetaData().getDatabaseProductName(),
            (System.nanoTime() - locked) / 1_000_000,
            load.longestWait().toMillis());
        if (node.hasLogged(WARNING)) {
          assertThat(node.trouble()).isPresent();
          assertThat(node.isReady()).isFalse();
        }
        sql.execute("ROLLBACK");
        cluster.awaitReady(node);
      }
    }
    assertThat(node.hasLogged(WARNING)).as("%s has logged: %s", node.id(), WARNING).isTrue();
  }
}
