package dchat.storage;

import java.sql.SQLException;
import java.util.List;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/**
 * Checks that the indexes of an SQLite table match its rows. A changed byte in an index gives wrong
 * answers although every row is right. PostgreSQL has data checksums for that.
 */
public final class IndexCheck {

  private static final int INSTRUCTIONS_PER_STEP = 1_000;
  private static final int MAX_FAULTS = 3;

  private IndexCheck() {}

  /**
   * Returns SQLite's descriptions of the first faults, or none on PostgreSQL.
   *
   * @param step called often; may pause, or throw to end the check
   */
  public static List<String> faultsOf(Statements sql, String table, Runnable step)
      throws SQLException {
    if (!sql.connection().isWrapperFor(SQLiteConnection.class)) {
      return List.of();
    }
    SQLiteConnection sqlite = sql.connection().unwrap(SQLiteConnection.class);
    // The driver closes under this lock. Changing the handler of a closed connection would crash.
    synchronized (sqlite.getDatabase()) {
      ProgressHandler.setHandler(sqlite, INSTRUCTIONS_PER_STEP, new Steps(step));
      try {
        return sql.list("PRAGMA integrity_check(" + table + ")", row -> row.getString(1)).stream()
            .filter(line -> !"ok".equals(line))
            .limit(MAX_FAULTS)
            .toList();
      } finally {
        ProgressHandler.clearHandler(sqlite);
      }
    }
  }

  /** An exception must not pass through SQLite's native code, so this interrupts the query. */
  private static final class Steps extends ProgressHandler {
    private final Runnable step;

    Steps(Runnable step) {
      this.step = step;
    }

    @Override
    protected int progress() {
      try {
        step.run();
        return 0;
      } catch (RuntimeException e) {
        return 1;
      }
    }
  }
}
