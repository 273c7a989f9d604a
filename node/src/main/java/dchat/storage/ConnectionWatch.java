package dchat.storage;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a connection to PostgreSQL whose traffic is silently dropped, as by a firewall that has lost
 * its state. A timeout can't tell that from a long statement. So while the node waits, this asks
 * the server on a new connection whether the session is working. If both sides wait for each other,
 * the connection is dead.
 */
final class ConnectionWatch implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionWatch.class);
  private static final Duration ROUND = Duration.ofSeconds(2);
  private static final Duration ANSWERS_WITHIN = Duration.ofSeconds(4);
  private static final String URL = "dchatUrl";
  private static final String ID = "dchatConnection";

  /** Each session holds an advisory lock with its id, because poolers and NAT hide its port. */
  private static final int LOCK_SPACE = 0x44436862;

  private final WatchedSocket socket;
  private final Properties connection;
  private final String session;

  ConnectionWatch(WatchedSocket socket, Properties connection) {
    this.socket = socket;
    this.connection = connection;
    session =
        (" FROM pg_stat_activity WHERE datname = current_database() AND pid IN (SELECT pid FROM"
                + " pg_locks WHERE locktype = 'advisory' AND classid = %d AND objid = %s)")
            .formatted(LOCK_SPACE, connection.getProperty(ID));
  }

  /** Returns properties with which the driver opens a watched connection. */
  static Properties watched(String url, Properties given) {
    var all = new Properties();
    given.stringPropertyNames().forEach(name -> all.setProperty(name, given.getProperty(name)));
    PGProperty.SOCKET_FACTORY.set(all, WatchedSocket.Factory.class.getName());
    all.setProperty(URL, url);
    all.setProperty(ID, "" + ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE));
    return all;
  }

  /** Returns the statement that lets the watch find the connection's session. */
  static String mark(Properties watched) {
    return "SELECT pg_advisory_lock_shared(%d, %s)".formatted(LOCK_SPACE, watched.getProperty(ID));
  }

  @Override
  public void run() {
    try {
      if (awaitDeath()) {
        socket.close();
        // The session may hold locks that the next one needs. But ending a wait for a standby
        // would reveal a commit that isn't replicated.
        try (Statements sql = connect()) {
          sql.execute(
              "SELECT pg_terminate_backend(pid)"
                  + session
                  + " AND wait_event IS DISTINCT FROM 'SyncRep'");
        }
      }
    } catch (IOException | SQLException e) {
      LOG.debug("a lost session can't be ended", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns false if the connection was closed in the ordinary way. */
  private boolean awaitDeath() throws InterruptedException {
    long seen = 0;
    long suspect = 0;
    while (!socket.isClosed()) {
      Thread.sleep(ROUND);
      long wait = socket.currentWait();
      // Twice, because the answer may be on its way.
      if (wait != 0 && wait == seen && isServerWaiting() && wait == socket.currentWait()) {
        if (suspect == wait) {
          LOG.warn(
              "replacing a dead connection to PostgreSQL database {}: check for a firewall or"
                  + " proxy that drops connections",
              PGProperty.PG_DBNAME.getOrDefault(connection));
          return true;
        }
        suspect = wait;
      } else {
        suspect = 0;
      }
      seen = wait;
    }
    return socket.hasTimedOut();
  }

  /** Also true if the session is gone. False if the server can't be asked. */
  private boolean isServerWaiting() {
    try (Statements sql = connect()) {
      return !sql.exists("SELECT 1" + session + " AND wait_event_type IS DISTINCT FROM 'Client'");
    } catch (SQLException e) {
      // A new connection wouldn't work either, and a server at its limit may still be working.
      return false;
    }
  }

  private Statements connect() throws SQLException {
    var plain = new Properties();
    plain.putAll(connection);
    plain.remove(PGProperty.SOCKET_FACTORY.getName());
    String url = connection.getProperty(URL) + "&socketTimeout=" + ANSWERS_WITHIN.toSeconds();
    return new Statements(new Driver().connect(url, plain));
  }
}
