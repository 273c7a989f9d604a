package dchat.chat.snapshot;

import dchat.chat.ChatStateMachine;
import dchat.chat.ChatStorageException;
import dchat.chat.SqlDialect;
import dchat.raft.StateMachine;
import dchat.storage.RowInserts;
import dchat.storage.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import javax.sql.DataSource;

/**
 * Restores the backup of an earlier release into SQLite. Its rows go into tables of that release,
 * so that the same migrations as in an upgrade can take them to the present schema.
 */
public final class OlderBackup {
  /** The schema of 0.2.0, the first release. */
  public static final int OLDEST_SCHEMA = 9;

  private OlderBackup() {}

  /**
   * Fills new tables that have the backup's schema.
   *
   * @throws dchat.backup.UnusableBackup if the file has changed since it was checked
   */
  public static void load(BackupFile backup, DataSource tables) throws SQLException {
    try (Statements sql = Statements.open(tables)) {
      List<String> names = new ArrayList<>(SnapshotRows.TABLES);
      names.addAll(OlderSnapshot.TABLES.keySet());
      for (String table : names) {
        if (sql.exists("SELECT 1 FROM sqlite_master WHERE name = ?", table)) {
          // Migrations have added the first rows, such as the room general.
          sql.execute("DELETE FROM " + table);
        }
      }
      backup.writeTo(new Rows(sql));
      if (!sql.exists("SELECT 1 FROM chat_applied")) {
        throw new SQLException("the backup contains no last applied index");
      }
    }
  }

  /** Ends the same as {@link ChatStateMachine#restore}, after the tables were migrated. */
  public static RestoredAccess finish(
      BackupFile backup, DataSource tables, RestoredAccess.Tokens tokens) throws SQLException {
    try (Connection connection = tables.getConnection()) {
      long begunAtMillis = System.currentTimeMillis() - new Random().nextLong(1_800_000);
      return new SnapshotTables(connection, SqlDialect.SQLITE)
          .beginAnew(backup, begunAtMillis, tokens);
    }
  }

  /** Commits each part, because one transaction would need the chat's size on the disk twice. */
  private record Rows(Statements sql) implements StateMachine.SnapshotWriter {
    @Override
    public void write(byte[] chunk) {
      List<SnapshotRows.Row> rows = SnapshotRows.decode(chunk);
      try (var inserts = new RowInserts(sql.connection())) {
        sql.begin();
        for (SnapshotRows.Row row : rows) {
          inserts.add(row.table(), row.cells());
        }
        inserts.flush();
        sql.commit();
      } catch (SQLException e) {
        throw new ChatStorageException(
            "the backup's rows couldn't be stored: " + e.getMessage(), e);
      }
    }

    @Override
    public void install(byte[] label) {}

    @Override
    public void close() {}
  }
}
