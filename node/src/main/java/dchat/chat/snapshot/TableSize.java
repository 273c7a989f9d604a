package dchat.chat.snapshot;

import dchat.storage.Database;
import dchat.storage.Statements;
import java.sql.SQLException;

/**
 * Measures the tables and indexes of a chat in SQLite, without the content of files. A snapshot
 * needs that much space a second time. Thread-safe.
 */
public final class TableSize {
  /** Adding up the files reads a row for each, so small changes don't cause it. */
  private static final long PRECISION_BYTES = 1 << 20;

  private static final String USED =
      "SELECT (page_count - freelist_count) * page_size"
          + " FROM pragma_page_count, pragma_freelist_count, pragma_page_size";

  /** A file without a message may be an upload that hasn't reached its announced size. */
  private static final String FILES =
      "SELECT coalesce(sum(CASE WHEN message > 0 THEN size + coalesce((SELECT length(bytes)"
          + " FROM chat_file_part WHERE file = log_index AND number < 0), 0) ELSE"
          + " (SELECT sum(length(bytes)) FROM chat_file_part WHERE file = log_index) END), 0)"
          + " FROM chat_file";

  private final Database chat;
  private long usedBytes;
  private long fileBytes;

  /** Creates the measure. It reads nothing until {@link #bytes} is called. */
  public TableSize(Database chat) {
    this.chat = chat;
  }

  /** Returns the size, or the last known one if the database can't be read. Blocks on the disk. */
  public synchronized long bytes() {
    try (Statements sql = Statements.open(chat.reader())) {
      long used = sql.first(USED, row -> row.getLong(1)).orElseThrow();
      if (Math.abs(used - usedBytes) >= PRECISION_BYTES) {
        fileBytes = sql.first(FILES, row -> row.getLong(1)).orElseThrow();
        usedBytes = used;
      }
      return Math.max(0, usedBytes - fileBytes);
    } catch (SQLException e) {
      // Other parts of the node report that.
      return Math.max(0, usedBytes - fileBytes);
    }
  }
}
