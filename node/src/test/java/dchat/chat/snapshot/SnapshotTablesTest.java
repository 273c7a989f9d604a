package dchat.chat.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.chat.SqlDialect;
import dchat.chat.snapshot.SnapshotRows.Row;
import dchat.storage.NewData;
import dchat.storage.NodeData;
import dchat.storage.Statements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class SnapshotTablesTest {
  private static final int PARTS = 20;
  private static final int PART_BYTES = 100_000;

  @TempDir Path folder;

  /** SQLite neither writes nor syncs for a transaction that changes nothing. */
  @Test
  void rule_14_making_the_state_durable_writes_to_the_log() throws Exception {
    try (NodeData data = NewData.in(folder);
        Connection connection = data.chat().writer().getConnection()) {
      var tables = new SnapshotTables(connection, SqlDialect.SQLITE);
      for (int i = 0; i < 3; i++) {
        int before = writtenToLog();
        tables.makeDurable();
        assertThat(writtenToLog()).isNotEqualTo(before);
      }
    }
  }

  /** Copying them would need three times the space: twice in the database, once in its log. */
  @Test
  void installing_a_snapshot_does_not_copy_the_content_of_files() throws Exception {
    try (NodeData data = NewData.in(folder);
        Connection connection = data.chat().writer().getConnection()) {
      var tables = new SnapshotTables(connection, SqlDialect.SQLITE);
      for (int snapshot = 1; snapshot <= 2; snapshot++) {
        tables.prepare();
        tables.insert(List.of(new Row("chat_applied", List.of(1L, 100L, 1L, 0L), false)));
        for (long part = 0; part < PARTS; part++) {
          Object content = new byte[PART_BYTES];
          tables.insert(List.of(new Row("chat_file_part", List.of(7L, part, content), false)));
        }
        long staged = pages(connection);

        tables.install(new byte[] {1});

        assertThat(pages(connection) - staged).isLessThan(10);
        assertThat(count(connection, "SELECT count(*) FROM chat_file_part")).isEqualTo(PARTS);
        tables.drop();
      }
      // The key is still there.
      assertThatThrownBy(
              () ->
                  new Statements(connection)
                      .update("INSERT INTO chat_file_part (file, number, bytes) VALUES (7, 0, '')"))
          .isInstanceOf(SQLException.class);
    }
  }

  @Test
  void installing_a_snapshot_copies_no_rows_and_keeps_the_schema() throws Exception {
    try (NodeData data = NewData.in(folder);
        Connection connection = data.chat().writer().getConnection()) {
      var tables = new SnapshotTables(connection, SqlDialect.SQLITE);
      List<String> before = schema(connection);
      // What the schema alone costs depends on the size of the file.
      bytesToInstall(tables, connection, 10_000);
      long forSchema = bytesToInstall(tables, connection, 1);
      for (int snapshot = 1; snapshot <= 2; snapshot++) {
        // The rows have 5 MB.
        assertThat(bytesToInstall(tables, connection, 10_000)).isLessThan(forSchema + 100_000);
        assertThat(count(connection, "SELECT count(*) FROM chat_accepted")).isEqualTo(10_000);
        assertThat(schema(connection)).isEqualTo(before);
        assertThat(new Statements(connection).list("PRAGMA integrity_check", r -> r.getString(1)))
            .containsExactly("ok");
      }
    }
  }

  @Test
  void an_installation_that_fails_half_way_changes_nothing() throws Exception {
    try (NodeData data = NewData.in(folder);
        Connection connection = data.chat().writer().getConnection()) {
      var tables = new SnapshotTables(connection, SqlDialect.SQLITE);
      List<String> before = schema(connection);
      tables.prepare();
      tables.insert(List.of(new Row("chat_applied", List.of(1L, 100L, 1L, 0L), false)));
      new Statements(connection).execute("DROP TABLE staged_" + SnapshotRows.TABLES.getLast());

      assertThatThrownBy(() -> tables.install(new byte[] {1})).isInstanceOf(SQLException.class);

      tables.drop();
      assertThat(schema(connection)).isEqualTo(before);
      assertThat(count(connection, "SELECT log_index FROM chat_applied")).isZero();
    }
  }

  @Test
  void the_size_of_the_tables_leaves_out_files_and_free_pages() throws Exception {
    try (NodeData data = NewData.in(folder);
        Statements sql = Statements.open(data.chat().writer())) {
      var size = new TableSize(data.chat());
      String file =
          "INSERT INTO chat_file (log_index, id, account, at, message, place, name, type, size,"
              + " width, height) VALUES (?, ?, 1, 0, ?, 0, '', '', ?, 0, 0)";
      sql.update(file, 1, "posted", 9, 5_000_000);
      sql.update(file, 2, "half uploaded", 0, 10_000_000);
      sql.update(
          "INSERT INTO chat_file_part SELECT log_index, 0, zeroblob(5000000) FROM chat_file");
      assertThat(size.bytes()).isBetween(1L, 1_000_000L);

      sql.update("INSERT INTO chat_accepted VALUES ('m', 1, zeroblob(3000000))");
      assertThat(size.bytes()).isBetween(3_000_000L, 4_000_000L);

      sql.update("DELETE FROM chat_accepted");
      assertThat(size.bytes()).isBetween(1L, 1_000_000L);
    }
  }

  /** Installs a snapshot with this many rows, and returns what the last step has written. */
  private long bytesToInstall(SnapshotTables tables, Connection connection, int rows)
      throws Exception {
    tables.prepare();
    tables.insert(List.of(new Row("chat_applied", List.of(1L, 100L, 1L, 0L), false)));
    tables.insert(
        LongStream.range(0, rows)
            .mapToObj(id -> List.<Object>of("m" + id, id, new byte[500]))
            .map(cells -> new Row("chat_accepted", cells, false))
            .toList());
    new Statements(connection).execute("PRAGMA wal_checkpoint(TRUNCATE)");
    tables.install(new byte[] {1});
    long written = Files.size(folder.resolve("chat.db-wal"));
    tables.drop();
    return written;
  }

  /** SQLite puts the name of a renamed table in quotes. */
  private static List<String> schema(Connection connection) throws SQLException {
    return new Statements(connection)
        .list(
            "SELECT concat_ws(' ', type, name, tbl_name, sql) FROM sqlite_master ORDER BY name",
            row -> row.getString(1).replaceFirst("CREATE TABLE \"(\\w+)\"", "CREATE TABLE $1"));
  }

  private static long pages(Connection connection) throws SQLException {
    return count(connection, "PRAGMA page_count");
  }

  private static long count(Connection connection, String query) throws SQLException {
    return new Statements(connection).first(query, row -> row.getLong(1)).orElseThrow();
  }

  private int writtenToLog() throws IOException {
    return Arrays.hashCode(Files.readAllBytes(folder.resolve("chat.db-wal")));
  }
}
