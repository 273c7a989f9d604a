package dchat.storage;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.LongSupplier;

/**
 * Knows how much of a database's file is free for new rows. A database that was created before
 * 0.7.0 keeps the space of deleted rows. A newer one returns it, but only at the next checkpoint.
 * Thread-safe.
 */
final class UnusedPages implements AutoCloseable {
  private final Connection connection;
  private final LongSupplier fileBytes;
  private final PreparedStatement count;

  /**
   * @param connection used for nothing else, so that no search can delay an answer
   */
  UnusedPages(Connection connection, LongSupplier fileBytes) throws SQLException {
    this.fileBytes = fileBytes;
    this.connection = connection;
    count =
        connection.prepareStatement(
            "SELECT freelist_count * page_size, page_count * page_size"
                + " FROM pragma_freelist_count, pragma_page_count, pragma_page_size");
  }

  /** Returns their size; 0 if the database can't tell. */
  synchronized long bytes() {
    try (ResultSet row = count.executeQuery()) {
      return row.next() ? row.getLong(1) + Math.max(0, fileBytes.getAsLong() - row.getLong(2)) : 0;
    } catch (SQLException e) {
      return 0;
    }
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new StorageException("can't close a database: " + e.getMessage(), e);
    }
  }
}
