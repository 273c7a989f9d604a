package dchat.storage;

import java.sql.SQLException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the write-ahead log of a database from filling its disk.
 *
 * @param freeBytes of that disk
 */
record LogLimit(SqliteDatabase database, LongReads reads, LongSupplier freeBytes) {
  private static final Logger LOG = LoggerFactory.getLogger(LogLimit.class);

  /** SQLite checkpoints at 4 MiB and then reuses the file, so a log of this size is normal. */
  private static final long USUAL_BYTES = 5 << 20;

  /** Posts wait for the checkpoint after a long read, so erasure adds no more than this to it. */
  private static final long LONG_BYTES = 32 << 20;

  /** Returns whether writes that can wait should, because a long read makes the log grow. */
  boolean isNear() {
    long growth = reads.logGrowth();
    return growth > LONG_BYTES || growth > 0 && database.logBytes() > maxBytes() / 8;
  }

  /** Empties a log that is too large, and aborts the reads that prevent it. */
  void enforce() {
    long bytes = database.logBytes();
    if (bytes <= maxBytes()) {
      return;
    }
    try {
      if (reads.abortIfLogHasGrown()) {
        LOG.warn(
            "Aborted a backup, snapshot or verification, because the write-ahead log has grown to"
                + " {} MiB and only {} MiB are free. Enlarge the disk of {}",
            bytes >> 20,
            freeBytes.getAsLong() >> 20,
            database.file());
      }
    } catch (SQLException e) {
      throw new StorageException("can't abort a read: " + RootCause.describe(e), e);
    }
    // SQLite itself checkpoints only after a commit, and on a full disk none succeeds.
    database.emptyLog();
  }

  /** Leaves room for the checkpoint, which may add all of the log to the database's file. */
  private long maxBytes() {
    return Math.max(USUAL_BYTES, freeBytes.getAsLong() / 2);
  }
}
