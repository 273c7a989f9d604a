package dchat.storage;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import org.sqlite.SQLiteConnection;

/**
 * The connection pool for backups, snapshots and verifications. SQLite can't reuse its write-ahead
 * log while one of them reads, so this pool can take its connections back. Thread-safe.
 */
final class LongReads extends HikariDataSource {
  private record Read(Connection lent, SQLiteConnection physical, long logBytesAtStart) {
    boolean hasEnded() {
      try {
        return lent.isClosed() || physical.isClosed();
      } catch (SQLException e) {
        return true;
      }
    }
  }

  private final Queue<Read> reads = new ConcurrentLinkedQueue<>();
  private final LongSupplier logBytes;

  LongReads(LongSupplier logBytes) {
    this.logBytes = logBytes;
  }

  @Override
  public Connection getConnection() throws SQLException {
    Connection lent = super.getConnection();
    reads.removeIf(Read::hasEnded);
    reads.add(new Read(lent, lent.unwrap(SQLiteConnection.class), logBytes.getAsLong()));
    return lent;
  }

  /** Returns by how much the log has grown during the running reads; 0 if there are none. */
  long logGrowth() {
    reads.removeIf(Read::hasEnded);
    long now = logBytes.getAsLong();
    return reads.stream().mapToLong(read -> now - read.logBytesAtStart()).max().orElse(0);
  }

  /**
   * Ends the reads during which the log has grown, and returns whether there were any. Their next
   * row or statement fails. Others continue, so that a node with a full disk can still be backed
   * up.
   */
  boolean abortIfLogHasGrown() throws SQLException {
    reads.removeIf(Read::hasEnded);
    boolean aborted = false;
    for (Read read : reads) {
      // First, so that the pool can't lend a connection again that is about to be closed.
      getHikariPoolMXBean().softEvictConnections();
      if (!read.hasEnded() && logBytes.getAsLong() > read.logBytesAtStart()) {
        read.physical().abort(Runnable::run);
        aborted = true;
      }
    }
    return aborted;
  }
}
