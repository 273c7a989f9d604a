package dchat.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code -wal} files contain the latest commits, although they look like leftovers. */
class WriteAheadLogTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"journal.db-wal", "chat.db-wal"})
  void a_running_node_learns_that_a_log_was_deleted_or_replaced(String name) throws Exception {
    Path log = folder.resolve(name);
    try (DataFolder data = NewData.in(folder)) {
      write(data);
      Files.delete(log);
      assertThat(data.loss()).contains(log + " was deleted while the node was running");
      Files.createFile(log);
      assertThat(data.loss()).contains(log + " was replaced while the node was running");
    }
  }

  @Test
  void connections_and_checkpoints_raise_no_alarm() throws Exception {
    try (DataFolder data = NewData.in(folder)) {
      for (Database database : List.of(data.journal(), data.chat())) {
        try (Statements sql = new Statements(SeparateConnection.to(database))) {
          sql.execute("CREATE TABLE note (text TEXT)");
          sql.first("PRAGMA wal_checkpoint(TRUNCATE)", row -> row.getInt(1));
        }
        assertThat(data.loss()).isEmpty();
      }
      data.renewSearch();
      assertThat(data.loss()).isEmpty();
    }
  }

  @Test
  void no_log_remains_after_a_stop_even_if_a_transaction_is_open() throws Exception {
    DataFolder data = NewData.in(folder);
    write(data);
    // The state machine never returns its connection to the pool.
    Connection held = data.chat().writer().getConnection();
    held.setAutoCommit(false);
    new Statements(held).execute("INSERT INTO note VALUES ('not committed')");
    data.close();

    assertThat(folder).isDirectoryNotContaining("glob:**-{wal,shm}");
    assertNotesAreKept();
  }

  @Test
  void a_stop_saves_the_commits_of_deleted_logs() throws Exception {
    try (DataFolder data = NewData.in(folder)) {
      write(data);
      // Neither connection is closed by its user.
      data.chat().writer().getConnection();
      data.journal().writer().getConnection();
      Files.delete(folder.resolve("journal.db-wal"));
      Files.delete(folder.resolve("chat.db-wal"));
    }
    assertNotesAreKept();
  }

  @Test
  void a_killed_node_does_not_start_without_the_log_of_its_journal(@TempDir Path killed)
      throws Exception {
    try (DataFolder data = NewData.in(folder)) {
      write(data);
      copyWithoutLogs(killed);
    }
    assertThatThrownBy(() -> NewData.in(killed))
        .hasMessageContaining(killed.resolve("journal.db-wal") + " was deleted")
        .hasMessageEndingWith("delete " + killed.resolve("journal.db-shm"));

    Files.delete(killed.resolve("journal.db-shm"));
    NewData.in(killed).close();
  }

  @Test
  void a_log_whose_commits_are_all_in_the_database_is_not_missed(@TempDir Path killed)
      throws Exception {
    try (DataFolder data = NewData.in(folder)) {
      write(data);
      try (Statements sql = Statements.open(data.journal().writer())) {
        sql.first("PRAGMA wal_checkpoint(FULL)", row -> row.getInt(1));
      }
      copyWithoutLogs(killed);
    }
    NewData.in(killed).close();
  }

  private void copyWithoutLogs(Path to) throws Exception {
    for (String name : List.of("journal.db", "journal.db-shm")) {
      Files.copy(folder.resolve(name), to.resolve(name));
    }
  }

  private static void write(DataFolder data) throws SQLException {
    for (Database database : List.of(data.journal(), data.chat())) {
      try (Statements sql = Statements.open(database.writer())) {
        sql.execute("CREATE TABLE note (text TEXT)");
        sql.execute("INSERT INTO note VALUES ('kept')");
      }
    }
  }

  private void assertNotesAreKept() throws SQLException {
    try (DataFolder data = NewData.in(folder)) {
      for (Database database : List.of(data.journal(), data.chat())) {
        try (Statements sql = Statements.open(database.reader())) {
          assertThat(sql.list("SELECT text FROM note", row -> row.getString(1)))
              .containsExactly("kept");
        }
      }
    }
  }
}
