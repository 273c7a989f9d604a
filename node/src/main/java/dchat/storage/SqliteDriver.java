package dchat.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import java.util.concurrent.Executor;
import org.sqlite.JDBC;
import org.sqlite.jdbc4.JDBC4Connection;

/**
 * SQLite's driver, with connections whose commits survive a power cut on every system, and that
 * stay usable and report the original error when a transaction fails. When the disk is full, SQLite
 * ends the transaction itself, and a later rollback would fail with "no transaction is active" and
 * hide the original error.
 */
public final class SqliteDriver extends JDBC {

  @Override
  public Connection connect(String url, Properties info) throws SQLException {
    if (!isValidURL(url)) {
      // JDBC expects null for another driver's URL.
      return null;
    }
    Connection connection =
        new ForgivingConnection(url, url.trim().substring(PREFIX.length()), info);
    try (Statement statement = connection.createStatement()) {
      // On macOS, an ordinary fsync may leave data in the disk's cache. Changes nothing elsewhere.
      statement.execute("PRAGMA fullfsync = ON");
      statement.execute("PRAGMA checkpoint_fullfsync = ON");
      // Overwrites deleted rows with zeros. Otherwise erased texts and files stay in free space.
      statement.execute("PRAGMA secure_delete = ON");
    }
    return connection;
  }

  private static final class ForgivingConnection extends JDBC4Connection {

    private ForgivingConnection(String url, String file, Properties info) throws SQLException {
      super(url, file, info);
    }

    /** Rolls back if the commit fails, so that no part of the transaction is committed later. */
    @Override
    public void commit() throws SQLException {
      try {
        super.commit();
      } catch (SQLException failed) {
        try {
          rollback();
        } catch (SQLException notEither) {
          failed.addSuppressed(notEither);
        }
        throw failed;
      }
    }

    /** Also succeeds if SQLite has already rolled back. */
    @Override
    public void rollback() throws SQLException {
      try {
        super.rollback();
      } catch (SQLException failed) {
        if (getAutoCommit() || !begin()) {
          throw failed;
        }
      }
    }

    /**
     * Closes the connection. A pool that is closed calls this for connections in use. SQLite's
     * driver ignores it, which would leave the database open with its write-ahead log.
     */
    @Override
    public synchronized void abort(Executor executor) throws SQLException {
      if (!isClosed()) {
        // Closing waits for a running statement.
        getDatabase().interrupt();
        close();
      }
    }

    /** Waits for {@link #abort}, which would crash the process if it interrupted a freed handle. */
    @Override
    public synchronized void close() throws SQLException {
      super.close();
    }

    /** Begins the next transaction, as JDBC requires. Returns false if one is already open. */
    private boolean begin() {
      try {
        getDatabase().exec(transactionPrefix(), false);
        return true;
      } catch (SQLException underWay) {
        return false;
      }
    }
  }
}
