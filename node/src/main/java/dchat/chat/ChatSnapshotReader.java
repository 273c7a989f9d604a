package dchat.chat;

import dchat.raft.StateMachine;
import dchat.storage.Statements;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Iterator;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Reads the chat's tables as of one moment, in one read transaction that doesn't see later writes.
 */
final class ChatSnapshotReader implements StateMachine.SnapshotReader {
  private final Connection connection;
  private final StateMachine.Position position;
  private final Iterator<String> tablesLeft = SnapshotRows.TABLES.iterator();
  private String table;
  private Optional<ResultSet> rows = Optional.empty();
  private Optional<byte[]> carried = Optional.empty();

  /**
   * @throws ChatStorageException if the tables can't be read
   */
  ChatSnapshotReader(DataSource reader) {
    try {
      connection = reader.getConnection();
    } catch (SQLException e) {
      throw failed(e);
    }
    try {
      connection.setAutoCommit(false);
      keepFiles();
      position = readPosition();
    } catch (SQLException e) {
      close();
      throw failed(e);
    }
  }

  /**
   * In PostgreSQL, a table that replaces this one while it waits for its turn would look empty. The
   * lock has to come before the first query.
   */
  private void keepFiles() throws SQLException {
    if (connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
      new Statements(connection).execute("LOCK TABLE chat_file_part IN ACCESS SHARE MODE");
    }
  }

  private StateMachine.Position readPosition() throws SQLException {
    return new Statements(connection)
        .first(
            "SELECT log_index, term, applied_at FROM chat_applied",
            row -> new StateMachine.Position(row.getLong(1), row.getLong(2), row.getLong(3)))
        .orElseThrow(() -> new SQLException("chat_applied is empty"));
  }

  @Override
  public StateMachine.Position position() {
    return position;
  }

  /** Returns the next rows: at least one, even if it is larger than {@code maxBytes}. */
  @Override
  public Optional<byte[]> nextChunk(int maxBytes) {
    ByteArrayOutputStream chunk = new ByteArrayOutputStream();
    chunk.write(SnapshotRows.VERSION);
    try {
      for (Optional<byte[]> row = nextRow(); row.isPresent(); row = nextRow()) {
        if (chunk.size() > 1 && chunk.size() + row.get().length > maxBytes) {
          carried = row;
          return Optional.of(chunk.toByteArray());
        }
        chunk.writeBytes(row.get());
      }
    } catch (SQLException e) {
      throw failed(e);
    }
    return chunk.size() > 1 ? Optional.of(chunk.toByteArray()) : Optional.empty();
  }

  private Optional<byte[]> nextRow() throws SQLException {
    if (carried.isPresent()) {
      Optional<byte[]> row = carried;
      carried = Optional.empty();
      return row;
    }
    while (rows.isEmpty() || !rows.get().next()) {
      if (rows.isPresent()) {
        rows.get().getStatement().close();
        rows = Optional.empty();
      }
      if (!tablesLeft.hasNext()) {
        return Optional.empty();
      }
      table = tablesLeft.next();
      Statement statement = connection.createStatement();
      if (table.equals("chat_file_part")) {
        // PostgreSQL's driver keeps this many rows in memory, and these are large.
        statement.setFetchSize(10);
      }
      rows = Optional.of(statement.executeQuery("SELECT * FROM " + table));
    }
    return Optional.of(SnapshotRows.encode(table, rows.get()));
  }

  @Override
  public void close() {
    try (connection) {
      connection.rollback();
      connection.setAutoCommit(true);
    } catch (SQLException e) {
      // Nothing can be lost, because the connection was only read from.
    }
  }

  private static ChatStorageException failed(SQLException e) {
    return new ChatStorageException("the chat tables can't be read: " + e.getMessage(), e);
  }
}
