package dchat.chat.snapshot;

import dchat.backup.HeldFiles;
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
  private enum Stage {
    /** Reads the tables with all parts of files, or the parts that the receiver has requested. */
    TO_THE_END,
    /** Reads the tables, whose checksums list the parts of files for the receiver. */
    TABLES,
    AWAITING_REQUEST,
    /** The request has arrived. Another chunk must follow, even if it has no rows. */
    REQUESTED
  }

  private final Connection connection;
  private final StoredParts stored;
  private final PartRecovery recovery;
  private final StateMachine.Position position;
  private final Iterator<String> tablesLeft = SnapshotRows.TABLES.iterator();
  private SnapshotParts parts;
  private Stage stage = Stage.TO_THE_END;
  private String table = "";
  private Optional<ResultSet> rows = Optional.empty();
  private Optional<byte[]> carried = Optional.empty();
  private Runnable onClose = () -> {};

  /**
   * Opens a snapshot with all parts of files.
   *
   * @throws ChatStorageException if the tables can't be read
   */
  public ChatSnapshotReader(DataSource reader, PartRecovery recovery) {
    try {
      connection = reader.getConnection();
    } catch (SQLException e) {
      throw failed(e);
    }
    this.recovery = recovery;
    stored = new StoredParts(new Statements(connection));
    parts = SnapshotParts.all(stored, recovery);
    try {
      connection.setAutoCommit(false);
      position = readPosition();
    } catch (SQLException e) {
      close();
      throw failed(e);
    }
  }

  /**
   * Opens a snapshot whose receiver chooses the parts of files that it needs.
   *
   * @throws ChatStorageException if the tables can't be read
   */
  public static ChatSnapshotReader forPeer(DataSource reader, PartRecovery recovery) {
    var opened = new ChatSnapshotReader(reader, recovery);
    try {
      if (opened.stored.sql().exists("SELECT 1 FROM chat_file_checksum LIMIT 1")) {
        opened.stage = Stage.TABLES;
        opened.parts = SnapshotParts.withoutChecksum(opened.stored, recovery);
      }
      return opened;
    } catch (SQLException e) {
      opened.close();
      throw failed(e);
    }
  }

  /** Replaces the parts of each of these files by one row. Call it before the first chunk. */
  void leaveOut(HeldFiles files) {
    parts.leaveOut(files);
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
    return switch (stage) {
      case TO_THE_END -> nextRows(maxBytes);
      case TABLES -> nextRows(maxBytes).or(this::endTables);
      case AWAITING_REQUEST -> Optional.empty();
      case REQUESTED -> {
        stage = Stage.TO_THE_END;
        yield nextRows(maxBytes).or(() -> Optional.of(new byte[] {SnapshotRows.VERSION}));
      }
    };
  }

  private Optional<byte[]> endTables() {
    stage = Stage.AWAITING_REQUEST;
    return Optional.of(new byte[] {SnapshotRows.END_OF_TABLES});
  }

  @Override
  public boolean awaitsRequest() {
    return stage == Stage.AWAITING_REQUEST;
  }

  @Override
  public void request(byte[] request) {
    parts = SnapshotParts.within(PartRanges.decode(request), stored, recovery);
    table = SnapshotParts.TABLE;
    stage = Stage.REQUESTED;
  }

  private Optional<byte[]> nextRows(int maxBytes) {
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

  /** Sets what to run when this snapshot is closed. */
  public void whenClosed(Runnable action) {
    onClose = action;
  }

  @Override
  public void close() {
    onClose.run();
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
