package dchat.storage;

import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * PostgreSQL's driver with connections that consensus can rely on: their commits are durable, and
 * no other process uses the database. A {@link ConnectionWatch} ends dead ones. If a connection is
 * refused, the reason is one line.
 *
 * <p>Each connection holds a shared advisory lock with its process's number. It is refused while a
 * lock with another number exists. So a new process can connect only when all connections of the
 * previous one have ended, including its last commit. A process that lost all connections because
 * the server restarted finds out if another one has taken its place.
 */
public final class PostgresDriver extends Driver {
  /** URL parameter: the number that all connections of one process share, 1 or more. */
  static final String PROCESS = "dchatProcess";

  /** Instead of that number: the connection takes no lock, and ignores those of others. */
  static final int VISITOR = 0;

  /**
   * URL parameter: the statements that prepare a connection. They aren't sent as options while
   * connecting, because poolers such as PgBouncer refuse or ignore those.
   */
  static final String SESSION = "dchatSession";

  /** Separates these locks from those of other programs: "DCha". */
  private static final int LOCK_SPACE = 0x44436861;

  /** The SQLSTATE of a refusal because another process uses the database. */
  static final String IN_USE = "55006";

  private static final String NO_SUCH_DATABASE = "3D000";

  /** The driver's own logger. Switched off, because its exceptions contain everything it logs. */
  private static final Logger ITS_OWN = Logger.getLogger("org.postgresql");

  static {
    ITS_OWN.setLevel(Level.OFF);
  }

  @Override
  public Connection connect(String url, Properties info) throws SQLException {
    Properties all = acceptsURL(url) ? parseURL(url, info) : null;
    if (all == null) {
      // JDBC expects null for another driver's URL.
      return null;
    }
    try {
      Properties watched = ConnectionWatch.watched(url, info);
      Connection connection = super.connect(url, watched);
      try {
        try (Statement statement = connection.createStatement()) {
          statement.execute(all.getProperty(SESSION));
          statement.execute(ConnectionWatch.mark(watched));
        }
        requireDurability(connection);
        int process = Integer.parseInt(all.getProperty(PROCESS));
        if (process != VISITOR) {
          takePlace(connection, process);
        }
      } catch (SQLException e) {
        connection.close();
        throw e;
      }
      return PostgresSession.isReading(all.getProperty(SESSION))
          ? connection
          : WritingConnection.of(connection);
    } catch (SQLException e) {
      // Leave out the cause, because this line contains everything from it.
      throw new SQLException(
          "can't use PostgreSQL database %s at %s:%s: %s"
              .formatted(
                  PGProperty.PG_DBNAME.getOrDefault(all),
                  PGProperty.PG_HOST.getOrDefault(all),
                  PGProperty.PG_PORT.getOrDefault(all),
                  reason(e)),
          e.getSQLState());
    }
  }

  private static void requireDurability(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT current_setting('fsync'), current_setting('synchronous_commit'),"
                    + " current_setting('server_encoding'), pg_is_in_recovery()")) {
      row.next();
      if (!row.getString(1).equals("on") || row.getString(2).equals("off")) {
        throw new SQLException(
            "it runs with fsync=%s synchronous_commit=%s instead of on and on: commits wouldn't survive a power cut"
                .formatted(row.getString(1), row.getString(2)));
      }
      if (!row.getString(3).equals("UTF8")) {
        throw new SQLException("its encoding is " + row.getString(3) + " instead of UTF8");
      }
      if (row.getBoolean(4)) {
        throw new SQLException("it is a read-only standby");
      }
    }
  }

  private static void takePlace(Connection connection, int process) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      // Check before locking, so that a refused process doesn't disturb the running one. Check
      // again afterwards, because two processes may start at the same time; then at least one sees
      // the other.
      refuseIfTaken(statement, process);
      statement.execute("SELECT pg_advisory_lock_shared(%d, %d)".formatted(LOCK_SPACE, process));
      refuseIfTaken(statement, process);
    }
  }

  private static void refuseIfTaken(Statement statement, int process) throws SQLException {
    try (ResultSet row =
        statement.executeQuery(
            ("SELECT coalesce(host(client_addr), 'its own machine')"
                    + " FROM pg_locks l LEFT JOIN pg_stat_activity a ON a.pid = l.pid"
                    + " WHERE locktype = 'advisory' AND classid = %d AND objsubid = 2"
                    + " AND objid <> %d AND database ="
                    + " (SELECT oid FROM pg_database WHERE datname = current_database()) LIMIT 1")
                .formatted(LOCK_SPACE, process))) {
      if (row.next()) {
        throw new SQLException(
            "it is in use by a running node (from "
                + row.getString(1)
                + "), or a pooler has kept the sessions of a stopped one",
            IN_USE);
      }
    }
  }

  private static String reason(SQLException e) {
    Throwable root = RootCause.of(e);
    if (root instanceof UnknownHostException) {
      return "unknown host";
    }
    String line =
        Optional.ofNullable(root.getMessage()).flatMap(m -> m.lines().findFirst()).orElse("");
    return line.replaceFirst("^(FATAL|ERROR): ", "")
        + (NO_SUCH_DATABASE.equals(e.getSQLState())
            ? "; create it with the node's user as owner (createdb -O)"
            : "");
  }
}
