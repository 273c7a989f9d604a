package dchat.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@code -wal} file of a database open, which contains its latest commits. SQLite deletes
 * that file only when the last connection closes. So if it disappears while this one is open,
 * somebody else has deleted it, and this connection can still save its content.
 */
final class WriteAheadLog implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(WriteAheadLog.class);

  /** Where the {@code -shm} file says how many pages the log contains ({@code mxFrame}). */
  private static final int PAGES_AT = 16;

  /** Where it says how many of them are in the database, too ({@code nBackfill}). */
  private static final int COPIED_PAGES_AT = 96;

  /** Writers wait as long as {@link #empty} waits for readers. */
  private static final int WAIT_FOR_READERS_MILLIS = 20;

  private final Path database;
  private final Statements sql;

  /**
   * @param sql used for nothing else, and closed with this
   */
  WriteAheadLog(Path database, Statements sql) throws SQLException {
    this.database = database;
    this.sql = sql;
    // A connection opens the log when it first reads.
    sql.exists("SELECT 1 FROM sqlite_master");
  }

  /** Returns the log of a database. If that is a link, SQLite keeps the log beside its target. */
  static Path fileOf(Path database) throws IOException {
    return Path.of((Files.isSymbolicLink(database) ? database.toRealPath() : database) + "-wal");
  }

  /**
   * Refuses a journal whose log was deleted after its node was killed. SQLite would silently open
   * an older state, and the node would forget entries that it has acknowledged. Call this before
   * any connection is opened, because that resets the {@code -shm} file.
   */
  static void refuseIfDeleted(Path journal) throws IOException {
    if (!Files.exists(journal)) {
      return;
    }
    Path wal = fileOf(journal);
    Path shm = Path.of(journal.toRealPath() + "-shm");
    if (Files.notExists(wal) && Files.exists(shm) && listsCommits(shm)) {
      throw new StorageException(
          wal
              + " was deleted, so this node's latest votes and log entries are lost. If the other"
              + " nodes have their data, move this node's data aside and start it again. To start"
              + " without those entries instead, delete "
              + shm);
    }
  }

  private static boolean listsCommits(Path shm) throws IOException {
    int length = COPIED_PAGES_AT + Integer.BYTES;
    try (InputStream in = Files.newInputStream(shm)) {
      ByteBuffer header = ByteBuffer.wrap(in.readNBytes(length)).order(ByteOrder.nativeOrder());
      return header.limit() == length && header.getInt(PAGES_AT) > header.getInt(COPIED_PAGES_AT);
    }
  }

  /** Moves all commits into the database and cuts the log off, unless somebody still reads it. */
  synchronized void empty() {
    try {
      int usual = sql.first("PRAGMA busy_timeout", row -> row.getInt(1)).orElseThrow();
      // This does most of the work, and doesn't block writers.
      sql.execute("PRAGMA wal_checkpoint(PASSIVE)");
      sql.execute("PRAGMA busy_timeout = " + WAIT_FOR_READERS_MILLIS);
      try {
        sql.execute("PRAGMA wal_checkpoint(TRUNCATE)");
      } finally {
        sql.execute("PRAGMA busy_timeout = " + usual);
      }
    } catch (SQLException e) {
      // No commit depends on this, and the next one reports a disk that has failed.
      log.debug("{}-wal can't be emptied: {}", database, RootCause.describe(e));
    }
  }

  /** Moves all commits into the database. If that fails, they stay in the log. */
  @Override
  public synchronized void close() {
    try (Statements last = sql) {
      if (last.first("PRAGMA wal_checkpoint(TRUNCATE)", row -> row.getBoolean(1)).orElse(false)) {
        warn("another connection is using the database");
      }
    } catch (SQLException e) {
      warn(RootCause.describe(e));
    }
  }

  private void warn(String reason) {
    log.warn(
        "{}-wal still contains the latest changes, so don't delete it. The checkpoint failed: {}",
        database,
        reason);
  }
}
