package dchat.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.postgresql.Driver;
import org.postgresql.PGConnection;

/**
 * Refuses a pooler that lends a session for only one transaction. It runs before the first lock or
 * setting, because those would stay in the pooler's sessions and keep the next node out.
 */
final class PoolerCheck {
  private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(4);

  private PoolerCheck() {}

  /**
   * @throws StorageException if two connections share a session, or one changes its session
   */
  static void requireOwnSessions(PostgresSettings settings) {
    try (Connection first = connect(settings)) {
      int session = session(first);
      // Without a pooler, the server has named this session when it was opened.
      if (session == first.unwrap(PGConnection.class).getBackendPID()) {
        return;
      }
      try (Connection second = connect(settings)) {
        // The pooler lends either the session that was returned last, or another one each time.
        if (session(second) == session || session(first) != session || session(first) != session) {
          throw new StorageException(
              "can't use %s: a pooler lends its sessions by transaction; connect directly, or set PgBouncer's pool_mode = session"
                  .formatted(settings));
        }
      }
    } catch (SQLException e) {
      // The node's own connection reports this, in its usual words.
    }
  }

  private static Connection connect(PostgresSettings settings) throws SQLException {
    String url = settings.jdbcUrl(PostgresDriver.VISITOR, "", ANSWERS_WITHIN);
    return new Driver().connect(url, settings.credentials());
  }

  private static int session(Connection connection) throws SQLException {
    try (var statement = connection.createStatement();
        var row = statement.executeQuery("SELECT pg_backend_pid()")) {
      row.next();
      return row.getInt(1);
    }
  }
}
