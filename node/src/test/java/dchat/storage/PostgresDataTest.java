package dchat.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.process.Await;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node requires of a PostgreSQL database. */
@Tag("gate")
class PostgresDataTest {
  private static final Identity NODE0 = new Identity("node0", "test");
  private static final Duration WITHIN = Duration.ofSeconds(30);

  @RegisterExtension static final Postgres POSTGRES = new Postgres().withOwnServer();

  private PostgresSettings database;

  @BeforeEach
  void create() {
    database = POSTGRES.server().database("data" + System.nanoTime());
  }

  @Test
  void a_new_database_gets_its_schemas_and_each_commit_is_durable() throws Exception {
    DataPlace place = new DataPlace.Postgres(database);
    assertThat(place.isNew()).isTrue();
    try (NodeData data = place.open(NODE0)) {
      for (Database each : List.of(data.journal(), data.chat(), data.search())) {
        assertThat(string(each, "SHOW synchronous_commit")).isEqualTo("on");
        assertThat(string(each, "SELECT node_id FROM node_identity")).isEqualTo("node0");
      }
      assertThat(string(data.journal(), "SELECT count(*) FROM event_journal")).isEqualTo("0");
      assertThat(data.writeTrouble()).isEmpty();
    }
    assertThat(place.isNew()).isFalse();
    place.open(NODE0).close();
  }

  @Test
  void a_pool_works_although_its_first_connection_broke_while_it_was_set_up() throws Exception {
    try (var relay = new CuttingRelay(database.port());
        NodeData data = PostgresData.open(through(relay), NODE0)) {
      Database search = data.search();
      for (DataSource pool : List.of(search.snapshots(), search.reader(), search.writer())) {
        relay.cutOnceAt("SHOW TRANSACTION ISOLATION LEVEL");
        try (Connection connection = pool.getConnection()) {
          assertThat(relay.hasCut()).isTrue();
          assertThat(connection.getTransactionIsolation())
              .isEqualTo(
                  pool == search.writer()
                      ? Connection.TRANSACTION_READ_COMMITTED
                      : Connection.TRANSACTION_REPEATABLE_READ);
        }
      }
    }
  }

  @Test
  void no_connection_keeps_an_unfriendly_default() throws Exception {
    try (NodeData data = PostgresData.open(database, NODE0)) {
      for (DataSource pool : List.of(data.chat().writer(), data.chat().reader())) {
        try (Connection connection = pool.getConnection();
            Statement statement = connection.createStatement()) {
          for (var setting : PostgresServer.UNFRIENDLY.entrySet()) {
            assertThat(string(statement, "SHOW " + setting.getKey()))
                .as(setting.getKey())
                .isNotEqualTo(setting.getValue());
          }
        }
      }
    }
  }

  @Test
  @Timeout(120)
  void a_dead_connection_ends_with_its_locks_while_a_long_statement_finishes() throws Exception {
    try (var relay = new CuttingRelay(database.port());
        NodeData data = PostgresData.open(through(relay), NODE0);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      String lock = "SELECT log_index FROM chat_applied FOR UPDATE";
      try (var dead = Statements.open(data.chat().writer())) {
        dead.execute("BEGIN; " + lock);
        relay.forgetConnections();
        // It waits for the dead session's lock, and then outlasts several rounds of the watch.
        var waiting =
            threads.submit(
                () -> {
                  try (var next = new Statements(SeparateConnection.to(data.chat()))) {
                    next.execute(lock);
                    return next.exists("SELECT pg_sleep(5)");
                  }
                });

        assertThatExceptionOfType(SQLException.class).isThrownBy(() -> dead.execute("COMMIT"));

        assertThat(waiting.get()).isTrue();
      }
      assertThat(string(data.chat(), "SELECT count(*) FROM chat_applied")).isEqualTo("1");
    }
  }

  @Test
  void no_pool_keeps_a_connection_from_when_the_database_was_read_only() throws Exception {
    String write = "UPDATE node_identity SET node_id = node_id";
    try (NodeData data = PostgresData.open(database, NODE0)) {
      for (Database each : List.of(data.journal(), data.chat(), data.search())) {
        sql("ALTER DATABASE %s SET default_transaction_read_only = on".formatted(name()));
        sql(
            "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE datname = '%s'"
                .formatted(name()));
        Await.until("the write is refused", WITHIN, () -> refusal(each, write).equals("25006"));

        sql("ALTER DATABASE %s RESET default_transaction_read_only".formatted(name()));

        Await.until("the write succeeds", WITHIN, () -> refusal(each, write).isEmpty());
      }
    }
  }

  @Test
  void readers_follow_a_switchover_that_leaves_the_former_server_running() throws Exception {
    try (var next = PostgresServer.create();
        var relay = new CuttingRelay(database.port());
        NodeData data = PostgresData.open(through(relay), NODE0);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      PostgresData.open(next.database(name()), NODE0).close();
      var switched = new CompletableFuture<Void>();
      relay.holdNextConnection(switched);
      DataSource late = data.chat().snapshots();
      var opening = threads.submit(() -> portOf(late));
      Await.until("a connection is being opened", WITHIN, relay::hasHeld);
      List<DataSource> pools = List.of(data.chat().reader(), data.search().reader());
      for (DataSource pool : pools) {
        assertThat(portOf(pool)).isEqualTo(database.port());
      }

      relay.sendNewConnectionsTo(next.port());
      assertThat(data.writeTrouble()).isEmpty();
      switched.complete(null);
      Await.until("the pool has that connection", WITHIN, opening::isDone);

      for (DataSource pool : List.of(late, data.chat().reader(), data.search().reader())) {
        Await.until(
            pool + " has moved",
            WITHIN,
            () -> data.writeTrouble().isEmpty() && portOf(pool) == next.port());
      }
    }
  }

  private static int portOf(DataSource pool) {
    try (var sql = Statements.open(pool)) {
      return sql.first("SELECT inet_server_port()", row -> row.getInt(1)).orElseThrow();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the SQLSTATE of the statement's error, or an empty string. */
  private static String refusal(Database database, String statement) {
    try (var sql = Statements.open(database.writer())) {
      sql.update(statement);
      return "";
    } catch (SQLException e) {
      return String.valueOf(e.getSQLState());
    }
  }

  private String name() {
    return database.database();
  }

  private PostgresSettings through(CuttingRelay relay) {
    return new PostgresSettings(
        database.host(),
        relay.port(),
        database.database(),
        database.user(),
        database.password(),
        database.ca());
  }

  @Test
  void data_can_be_set_aside_twice_in_a_row() throws Exception {
    DataPlace place = new DataPlace.Postgres(database);
    for (int i = 0; i < 2; i++) {
      try (NodeData data = place.open(NODE0)) {
        // The state machine never returns its connection to the pool.
        new Statements(data.chat().writer().getConnection()).execute("CREATE TABLE note (a INT)");
      }
      assertThat(place.setAside().orElseThrow()).contains("aside_");
      assertThat(place.isNew()).isTrue();
    }
    try (NodeData data = place.open(NODE0)) {
      assertThat(string(data.chat(), "SELECT count(*) FROM pg_tables WHERE tablename = 'note'"))
          .isEqualTo("2");
    }
  }

  @Test
  void schemas_are_set_aside_together_or_not_at_all() {
    Instant now = Instant.parse("2026-01-02T03:04:05Z");
    PostgresData.open(database, NODE0).close();
    // Makes the last step fail.
    sqlIn("CREATE SCHEMA aside_20260102_030405_search");
    assertThatThrownBy(() -> PostgresSetAside.schemas(database, now))
        .hasMessageContaining("Rename its schemas");
    sqlIn("SELECT FROM journal.event_journal", "DROP SCHEMA aside_20260102_030405_search");

    assertThat(PostgresSetAside.schemas(database, now).orElseThrow())
        .contains("aside_20260102_030405_chat");
    PostgresData.open(database, NODE0).close();
    assertThat(PostgresSetAside.schemas(database, now).orElseThrow())
        .contains("aside_20260102_030405_2_chat");
  }

  @Test
  void durability_settings_of_the_database_are_overridden() throws Exception {
    sql("ALTER DATABASE \"%s\" SET synchronous_commit = off".formatted(database.database()));
    try (NodeData data = PostgresData.open(database, NODE0)) {
      assertThat(string(data.journal(), "SHOW synchronous_commit")).isEqualTo("on");
    }
  }

  @Test
  void a_connection_that_is_not_durable_is_refused() {
    PostgresSettings careless = database;
    String url =
        careless.jdbcUrl(1, "SET synchronous_commit = off", java.time.Duration.ofSeconds(5));
    assertThatThrownBy(() -> new PostgresDriver().connect(url, careless.credentials()))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("fsync=on synchronous_commit=off instead of on and on");
  }

  @Test
  void a_server_that_does_not_sync_is_refused() {
    POSTGRES.server().sql("postgres", "ALTER SYSTEM SET fsync = off", "SELECT pg_reload_conf()");
    try {
      assertRefused(database, NODE0, "fsync=off synchronous_commit=on instead of on and on");
    } finally {
      POSTGRES.server().sql("postgres", "ALTER SYSTEM RESET fsync", "SELECT pg_reload_conf()");
    }
  }

  @Test
  void readers_cannot_write_and_have_a_consistent_view() throws Exception {
    try (NodeData data = PostgresData.open(database, NODE0);
        Connection reader = data.chat().reader().getConnection();
        Statement reading = reader.createStatement()) {
      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> reading.execute("DELETE FROM chat_conversation"))
          .withMessageContaining("read-only");
      reader.setAutoCommit(false);
      assertThat(string(reading, "SELECT count(*) FROM chat_conversation")).isEqualTo("1");
      try (Connection writer = data.chat().writer().getConnection();
          Statement writing = writer.createStatement()) {
        writing.execute(
            "INSERT INTO chat_conversation (id, kind, name) VALUES (1, 'public', 'ops')");
      }
      assertThat(string(reading, "SELECT count(*) FROM chat_conversation")).isEqualTo("1");
      reader.rollback();
      assertThat(string(reading, "SELECT count(*) FROM chat_conversation")).isEqualTo("2");
      reader.rollback();
    }
  }

  @Test
  void another_nodes_or_clusters_database_is_refused() {
    PostgresData.open(database, NODE0).close();
    assertRefused(
        database,
        new Identity("node1", "test"),
        database + " belongs to node0 of cluster test, not to node1 of cluster test");
    assertRefused(database, new Identity("node0", "other"), "belongs to node0 of cluster test");
    PostgresData.open(database, NODE0).close();
  }

  @Test
  void a_second_process_is_refused_while_the_first_one_is_connected() {
    try (NodeData first = PostgresData.open(database, NODE0)) {
      assertRefused(database, NODE0, "it is in use by a running node (from 127.0.0.1)");
      assertThat(first.writeTrouble()).isEmpty();
    }
    PostgresData.open(database, NODE0).close();
  }

  @Test
  void a_process_that_lost_all_connections_notices_its_successor() {
    try (NodeData first = PostgresData.open(database, NODE0)) {
      POSTGRES
          .server()
          .sql(
              "postgres",
              "ALTER DATABASE \"%s\" CONNECTION LIMIT 0".formatted(database.database()),
              "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = '%s'"
                  .formatted(database.database()),
              "ALTER DATABASE \"%s\" CONNECTION LIMIT -1".formatted(database.database()));
      try (NodeData second = PostgresData.open(database, NODE0)) {
        assertThat(first.writeTrouble())
            .hasValueSatisfying(why -> assertThat(why).contains("it is in use by a running node"));
        assertThat(second.writeTrouble()).isEmpty();
      }
    }
  }

  @Test
  void another_programs_schema_and_a_chat_without_its_journal_are_refused() {
    sqlIn("CREATE SCHEMA chat CREATE TABLE theirs (a TEXT)");
    assertRefused(database, NODE0, "has a schema chat but no schema journal");
    sqlIn("CREATE SCHEMA journal CREATE TABLE theirs (a TEXT)");
    assertRefused(database, NODE0, "schema journal of " + database + " belongs to another program");
  }

  @Test
  void a_failed_connection_is_reported_in_one_line() {
    String where = "can't use PostgreSQL database %s at 127.0.0.1:%d: ";
    assertRefused(
        new PostgresSettings(
            database.host(),
            database.port(),
            database.database(),
            "dchat",
            Optional.of("wrong"),
            Optional.empty()),
        NODE0,
        where.formatted(database.database(), database.port())
            + "password authentication failed for user \"dchat\"");
    assertRefused(
        POSTGRES.server().settings("nowhere"),
        NODE0,
        where.formatted("nowhere", database.port())
            + "database \"nowhere\" does not exist; create it with the node's user as owner"
            + " (createdb -O)");
    assertRefused(
        new PostgresSettings(
            "127.0.0.1", 1, "dchat", "dchat", Optional.of("wrong"), Optional.empty()),
        NODE0,
        where.formatted("dchat", 1) + "Connection refused");
  }

  @ParameterizedTest
  @ValueSource(strings = {"journal", "chat", "search"})
  void sqlite_and_postgresql_have_the_same_schema_versions(String name)
      throws IOException, URISyntaxException {
    assertThat(lastVersion(name + "/postgresql")).isEqualTo(lastVersion(name + "/sqlite"));
  }

  private static int lastVersion(String folder) throws IOException, URISyntaxException {
    Path migrations = Path.of(PostgresData.class.getResource("/db/" + folder).toURI());
    try (Stream<Path> files = Files.list(migrations)) {
      return files
          .map(file -> file.getFileName().toString())
          .mapToInt(name -> Integer.parseInt(name.substring(1, name.indexOf("__"))))
          .max()
          .orElseThrow();
    }
  }

  private static void assertRefused(PostgresSettings settings, Identity owner, String why) {
    assertThatExceptionOfType(StorageException.class)
        .isThrownBy(() -> PostgresData.open(settings, owner))
        .satisfies(e -> assertThat(e.getMessage()).contains(why).doesNotContain("\n"));
  }

  private void sql(String... statements) {
    POSTGRES.server().sql("postgres", statements);
  }

  private void sqlIn(String... statements) {
    POSTGRES.server().sql(database.database(), statements);
  }

  private static String string(Database database, String query) throws SQLException {
    try (Connection connection = database.writer().getConnection();
        Statement statement = connection.createStatement()) {
      return string(statement, query);
    }
  }

  private static String string(Statement statement, String query) throws SQLException {
    try (ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getString(1);
    }
  }
}
