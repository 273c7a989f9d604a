package dchat.verification;

import dchat.chat.snapshot.TableHashes;
import dchat.storage.Damage;
import dchat.storage.IndexCheck;
import dchat.storage.RootCause;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hashes the tables as they were at one index, in a read transaction, while the chat goes on. */
final class Hashing {

  private static final Logger LOG = LoggerFactory.getLogger(Hashing.class);

  private final Statements sql;
  private volatile boolean cancelled;

  private Hashing(Statements sql) {
    this.sql = sql;
  }

  /** Begins the transaction. Call it before the entry after {@code index} is stored. */
  static Hashing at(long index, DataSource database) throws SQLException {
    Statements sql = Statements.open(database);
    try {
      sql.begin();
      // The first query decides which state the transaction sees.
      if (!sql.exists("SELECT 1 FROM chat_applied WHERE log_index = ?", index)) {
        throw new SQLException("the tables aren't at index " + index);
      }
      return new Hashing(sql);
    } catch (SQLException e) {
      sql.close();
      throw e;
    }
  }

  /** Makes {@link #run} end soon. Thread-safe. */
  void cancel() {
    cancelled = true;
  }

  /**
   * Returns the hashes of the tables that have rows, and ends the transaction. If a table is
   * damaged, returns only that.
   *
   * @param indexes whether to check that the indexes match the tables, too
   * @throws SQLException if the database can't be read for a reason that may pass
   * @throws CancellationException after {@link #cancel}
   */
  Map<String, String> run(boolean indexes, Pace pace) throws SQLException {
    Runnable step =
        () -> {
          if (cancelled) {
            throw new CancellationException();
          }
          pace.pauseIfDue();
        };
    try (sql) {
      Map<String, String> hashes = new TreeMap<>();
      for (String table : TableHashes.TABLES) {
        step.run();
        try {
          hashes.put(table, TableHashes.of(sql.connection(), table, step));
          if (indexes && !TableHashes.CONTENT_OF_FILES.equals(table)) {
            List<String> faults = IndexCheck.faultsOf(sql, table, step);
            if (!faults.isEmpty()) {
              return damaged(table, String.join("; ", faults));
            }
          }
        } catch (SQLException e) {
          if (!Damage.isIn(e)) {
            throw e;
          }
          return damaged(table, RootCause.describe(e));
        }
      }
      // Reports go through the log, and many tables of a chat are empty.
      hashes.values().removeIf(TableHashes.EMPTY::equals);
      return hashes;
    }
  }

  private static Map<String, String> damaged(String table, String reason) {
    LOG.error("The table {} is damaged: {}", table, reason);
    return Map.of(table, Comparison.DAMAGED);
  }
}
