package dchat.chat.snapshot;

import dchat.chat.ChatView;
import dchat.chat.SqlDialect;
import dchat.chat.file.FileTables;
import dchat.chat.file.PartKey;
import dchat.storage.RowInserts;
import dchat.storage.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Stores another replica's state in separate tables until it is complete, then replaces the current
 * state in one transaction. The parts of files are too large for that, see {@link IncomingParts}.
 */
public final class SnapshotTables {
  /** Their rows are looked up by key before the installation. */
  private static final Set<String> STAGED_WITH_KEY =
      Set.of(SnapshotParts.TABLE, "chat_file_checksum");

  /** With the longest messages, a step fills about 4 MiB of the write-ahead log. */
  private static final int ROWS_PER_DELETION = 250;

  private static final Duration LONGEST_INSTALLATION = Duration.ofMinutes(30);

  private final Connection connection;
  private final Statements sql;
  private final SqlDialect dialect;
  private final IncomingParts parts;

  public SnapshotTables(Connection connection, SqlDialect dialect) {
    this.connection = connection;
    sql = new Statements(connection);
    this.dialect = dialect;
    parts = new IncomingParts(sql);
  }

  /**
   * Creates empty tables with the same columns and defaults, and drops those of an earlier
   * snapshot.
   */
  public void prepare() throws SQLException {
    drop();
    OlderSnapshot.prepare(sql);
    parts.prepare(dialect);
    for (String table : SnapshotRows.TABLES) {
      if (dialect == SqlDialect.SQLITE || STAGED_WITH_KEY.contains(table)) {
        dialect.createLike(sql, table, "staged_" + table);
      } else {
        sql.execute("CREATE TABLE staged_" + table + " (LIKE " + table + " INCLUDING DEFAULTS)");
      }
    }
  }

  /**
   * Drops an unfinished snapshot, but keeps its parts of files for the next one. Also drops the
   * tables that a snapshot has replaced.
   */
  public void drop() throws SQLException {
    OlderSnapshot.drop(sql);
    parts.drop();
    if (dialect == SqlDialect.SQLITE) {
      for (String table :
          sql.list(
              "SELECT name FROM sqlite_master WHERE type = 'table'"
                  + " AND (name GLOB 'staged_*' OR name GLOB 'replaced_*')",
              row -> row.getString(1))) {
        dropInSteps(table);
      }
    } else {
      for (String table : SnapshotRows.TABLES) {
        sql.execute("DROP TABLE IF EXISTS staged_" + table);
      }
    }
  }

  /**
   * SQLite overwrites what it deletes. In one transaction, the write-ahead log would need the
   * table's space once more.
   */
  private void dropInSteps(String table) throws SQLException {
    List<String> columns =
        sql.list(
            "SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk",
            row -> row.getString(1),
            table);
    String key = columns.isEmpty() ? "rowid" : String.join(", ", columns);
    String some =
        "DELETE FROM %1$s WHERE (%2$s) IN (SELECT %2$s FROM %1$s LIMIT %3$s)"
            .formatted(table, key, ROWS_PER_DELETION);
    int deleted;
    do {
      deleted = sql.update(some);
    } while (deleted == ROWS_PER_DELETION);
    sql.execute("DROP TABLE " + table);
  }

  public void insert(List<SnapshotRows.Row> rows) throws SQLException {
    connection.setAutoCommit(false);
    try (var inserts = new RowInserts(connection)) {
      for (SnapshotRows.Row row : rows) {
        if (row.table().equals(SnapshotParts.TABLE)) {
          List<Object> cells = row.cells();
          parts.store(new PartKey((Long) cells.get(0), (Long) cells.get(1)), (byte[]) cells.get(2));
        } else {
          inserts.add(
              (row.isOlder() ? OlderSnapshot.PREFIX : "staged_") + row.table(), row.cells());
        }
      }
      inserts.flush();
      connection.commit();
    } finally {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  /**
   * Makes room for the listed parts of files that this node lacks, and returns the request for
   * them. Call it when all tables have arrived.
   */
  public byte[] requestParts() throws SQLException {
    parts.releaseObsolete();
    return parts.missing().encode();
  }

  /** Returns whether an unfinished snapshot has left parts of files. */
  public boolean hasReceivedParts() throws SQLException {
    return parts.hasReceived();
  }

  /** Deletes those parts. Rules would take them for parts of the state. */
  public void discardReceivedParts() throws SQLException {
    parts.discardReceived();
  }

  /** Replaces the state, completely or not at all. Durable on return. */
  public void install(byte[] label) throws SQLException {
    // A statement reads a whole table, which may take longer than a lost server is waited for.
    int limit = connection.getNetworkTimeout();
    connection.setNetworkTimeout(Runnable::run, (int) LONGEST_INSTALLATION.toMillis());
    try {
      requireComplete();
      replaceState(label);
    } finally {
      connection.setNetworkTimeout(Runnable::run, limit);
    }
  }

  private void replaceState(byte[] label) throws SQLException {
    durably(
        () -> {
          // First, because it reads the staged checksums.
          parts.install();
          for (String table : SnapshotRows.TABLES) {
            if (!table.equals(SnapshotParts.TABLE)) {
              switch (dialect) {
                case SQLITE -> replaceByRenaming(table);
                case POSTGRES -> replaceByCopying(table);
              }
            }
          }
          OlderSnapshot.convert(sql);
          sql.update(
              "INSERT INTO installed_snapshot (only_row, label, verified) VALUES (1, ?, 0)"
                  + " ON CONFLICT (only_row) DO UPDATE SET label = excluded.label, verified = 0",
              label);
        });
  }

  /** A copy would need the table's space once more, in the write-ahead log. */
  private void replaceByRenaming(String table) throws SQLException {
    // SQLite can't rename an index. Those without a statement are keys, which the staged table has.
    record Index(String name, String definition) {}
    List<Index> indexes =
        sql.list(
            "SELECT name, sql FROM sqlite_master WHERE tbl_name = ? AND type = 'index'"
                + " AND sql IS NOT NULL ORDER BY rowid",
            row -> new Index(row.getString(1), row.getString(2)),
            table);
    for (Index index : indexes) {
      sql.execute("DROP INDEX " + index.name());
    }
    boolean hasRows = sql.exists("SELECT 1 FROM " + table + " LIMIT 1");
    sql.execute(
        hasRows
            ? "ALTER TABLE %1$s RENAME TO replaced_%1$s".formatted(table)
            : "DROP TABLE " + table);
    sql.execute("ALTER TABLE staged_" + table + " RENAME TO " + table);
    for (Index index : indexes) {
      sql.execute(index.definition());
    }
  }

  /**
   * PostgreSQL shows a renamed table to transactions that began earlier, so a backup or a
   * verification could read a mix of both states.
   */
  private void replaceByCopying(String table) throws SQLException {
    sql.execute("DELETE FROM " + table);
    sql.execute("INSERT INTO " + table + " SELECT * FROM staged_" + table);
  }

  /**
   * Prepares a state from a backup for use: ends access that may have been revoked since, and gives
   * the chat another id, because the old one may still exist. For the same reason, programs don't
   * get messages that they hadn't answered. Durable on return.
   *
   * @param begunAtMillis the time of {@code general}, which is the id; see {@link
   *     ChatView#clusterId}
   */
  public RestoredAccess beginAnew(
      BackupFile backup, long begunAtMillis, RestoredAccess.Tokens tokens) throws SQLException {
    var access = new AtomicReference<RestoredAccess>();
    durably(
        () -> {
          sql.update(
              "UPDATE chat_conversation SET created_at = ? WHERE name = 'general'", begunAtMillis);
          sql.execute("DELETE FROM installed_snapshot");
          List<String> lost = new ArrayList<>();
          for (long file : backup.skipped()) {
            new FileTables(sql).eraseLost(file).ifPresent(lost::add);
          }
          access.set(RestoredAccess.end(sql, tokens, lost));
        });
    return access.get();
  }

  private void requireComplete() throws SQLException {
    if (count("staged_chat_applied") != 1) {
      throw new SQLException("the snapshot contains no last applied index");
    }
    parts.requireComplete();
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
