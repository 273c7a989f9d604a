package dchat.chat.snapshot;

import dchat.chat.ChatView;
import dchat.chat.SqlDialect;
import dchat.storage.Statements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Stores another replica's state in separate tables until it is complete, then replaces the current
 * state in one transaction.
 */
public final class SnapshotTables {
  /**
   * Takes the place of the current table, because it may be too large to be copied: that would need
   * three times its size on the disk. Only a table without indexes of its own can do that.
   */
  private static final String CONTENT_OF_FILES = "chat_file_part";

  private static final Duration LONGEST_INSTALLATION = Duration.ofMinutes(30);

  private final Connection connection;
  private final Statements sql;
  private final SqlDialect dialect;

  public SnapshotTables(Connection connection, SqlDialect dialect) {
    this.connection = connection;
    sql = new Statements(connection);
    this.dialect = dialect;
  }

  /** Creates empty tables with the same columns, and drops those of an earlier snapshot. */
  public void prepare() throws SQLException {
    drop();
    OlderSnapshot.prepare(sql);
    for (String table : SnapshotRows.TABLES) {
      if (table.equals(CONTENT_OF_FILES)) {
        dialect.createLike(sql, table, "staged_" + table);
      } else {
        sql.execute("CREATE TABLE staged_" + table + " AS SELECT * FROM " + table + " LIMIT 0");
      }
    }
  }

  public void drop() throws SQLException {
    OlderSnapshot.drop(sql);
    for (String table : SnapshotRows.TABLES) {
      sql.execute("DROP TABLE IF EXISTS staged_" + table);
    }
  }

  public void insert(List<SnapshotRows.Row> rows) throws SQLException {
    connection.setAutoCommit(false);
    Map<String, PreparedStatement> inserts = new HashMap<>();
    try {
      for (SnapshotRows.Row row : rows) {
        PreparedStatement insert = inserts.get(row.table());
        if (insert == null) {
          insert = connection.prepareStatement(insertInto(row));
          inserts.put(row.table(), insert);
        }
        for (int i = 0; i < row.cells().size(); i++) {
          insert.setObject(i + 1, row.cells().get(i));
        }
        insert.addBatch();
      }
      for (PreparedStatement insert : inserts.values()) {
        insert.executeBatch();
      }
      connection.commit();
    } finally {
      for (PreparedStatement insert : inserts.values()) {
        insert.close();
      }
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  private static String insertInto(SnapshotRows.Row row) {
    String places = String.join(", ", Collections.nCopies(row.cells().size(), "?"));
    return "INSERT INTO "
        + (row.isOlder() ? OlderSnapshot.PREFIX : "staged_")
        + row.table()
        + " VALUES ("
        + places
        + ")";
  }

  /** Replaces the state, completely or not at all. Durable on return. */
  public void install(byte[] label) throws SQLException {
    requireComplete();
    // Each statement copies a whole table, which may take longer than a lost server is waited for.
    int limit = connection.getNetworkTimeout();
    connection.setNetworkTimeout(Runnable::run, (int) LONGEST_INSTALLATION.toMillis());
    try {
      replaceState(label);
    } finally {
      connection.setNetworkTimeout(Runnable::run, limit);
    }
  }

  private void replaceState(byte[] label) throws SQLException {
    durably(
        () -> {
          for (String table : SnapshotRows.TABLES) {
            if (table.equals(CONTENT_OF_FILES)) {
              sql.execute("DROP TABLE " + table);
              sql.execute("ALTER TABLE staged_" + table + " RENAME TO " + table);
            } else {
              sql.execute("DELETE FROM " + table);
              sql.execute("INSERT INTO " + table + " SELECT * FROM staged_" + table);
            }
          }
          OlderSnapshot.convert(sql);
          sql.update(
              "INSERT INTO installed_snapshot (only_row, label, verified) VALUES (1, ?, 0)"
                  + " ON CONFLICT (only_row) DO UPDATE SET label = excluded.label, verified = 0",
              label);
        });
  }

  /**
   * Prepares a state from a backup for use: ends access that may have been revoked since, and gives
   * the chat another id, because the old one may still exist. For the same reason, programs don't
   * get messages that they hadn't answered. Durable on return.
   *
   * @param begunAtMillis the time of {@code general}, which is the id; see {@link
   *     ChatView#clusterId}
   */
  public RestoredAccess beginAnew(long begunAtMillis, RestoredAccess.Tokens tokens)
      throws SQLException {
    var access = new AtomicReference<RestoredAccess>();
    durably(
        () -> {
          sql.update(
              "UPDATE chat_conversation SET created_at = ? WHERE name = 'general'", begunAtMillis);
          sql.execute("DELETE FROM installed_snapshot");
          access.set(RestoredAccess.end(sql, tokens));
        });
    return access.get();
  }

  private void requireComplete() throws SQLException {
    if (count("staged_chat_applied") != 1) {
      throw new SQLException("the snapshot contains no last applied index");
    }
  }

  private int count(String table) throws SQLException {
    return sql.first("SELECT count(*) FROM " + table, row -> row.getInt(1)).orElseThrow();
  }

  /**
   * Makes every earlier commit durable. The write-ahead log is one file, so this commit's fsync
   * includes them.
   */
  public void makeDurable() throws SQLException {
    durably(() -> sql.execute(dialect.writeAnything()));
  }

  public Optional<byte[]> label() throws SQLException {
    return sql.first("SELECT label FROM installed_snapshot", row -> row.getBytes(1));
  }

  public boolean isUnverifiedCopy() throws SQLException {
    return sql.exists("SELECT 1 FROM installed_snapshot WHERE verified = 0");
  }

  public void confirmCopy() throws SQLException {
    sql.update("UPDATE installed_snapshot SET verified = 1");
  }

  private interface Change {
    void make() throws SQLException;
  }

  private void durably(Change change) throws SQLException {
    sql.execute(dialect.durableFromNow());
    try {
      connection.setAutoCommit(false);
      change.make();
      connection.commit();
    } finally {
      connection.rollback();
      connection.setAutoCommit(true);
      sql.execute(dialect.durableAtCheckpoints());
    }
  }
}
