package dchat.chat.snapshot;

import dchat.chat.ChatStorageException;
import dchat.chat.file.PartRecovery;
import dchat.chat.file.StoredParts;
import dchat.raft.StateMachine;
import dchat.storage.Statements;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Reads the chat's tables as of one moment, in one read transaction that doesn't see later writes.
 */
public final class ChatSnapshotReader implements StateMachine.SnapshotReader {
  private final Connection connection;
  private final StateMachine.Position position;
  private final Iterator<String> tablesLeft = SnapshotRows.TABLES.iterator();
  private final SnapshotParts parts;
  private String table = "";
  private Optional<ResultSet> rows = Optional.empty();
  private Optional<byte[]> carried = Optional.empty();

  /**
   * @throws ChatStorageException if the tables can't be read
   */
  public ChatSnapshotReader(DataSource reader, PartRecovery recovery) {
    try {
      connection = reader.getConnection();
    } catch (SQLException e) {
      throw failed(e);
    }
    parts = new SnapshotParts(new StoredParts(new Statements(connection)), recovery);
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
        if (parts.askedPeers()) {
          // Thousands of parts without bytes fit into a chunk, and its receiver would time out.
          break;
        }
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
    Optional<byte[]> row = nextRowOfTable();
    while (row.isEmpty() && tablesLeft.hasNext()) {
      table = tablesLeft.next();
      if (!table.equals(SnapshotParts.TABLE)) {
        rows = Optional.of(connection.createStatement().executeQuery("SELECT * FROM " + table));
      }
      row = nextRowOfTable();
    }
    return row;
  }

  private Optional<byte[]> nextRowOfTable() throws SQLException {
    if (table.equals(SnapshotParts.TABLE)) {
      return parts.nextRow();
    }
    if (rows.isPresent()) {
      if (rows.get().next()) {
        return Optional.of(SnapshotRows.encode(table, rows.get()));
      }
      rows.get().getStatement().close();
      rows = Optional.empty();
    }
    return Optional.empty();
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
