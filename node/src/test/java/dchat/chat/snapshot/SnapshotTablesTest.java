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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
