package dchat.storage.journal;

import dchat.storage.PresentFiles;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes to Pekko Persistence JDBC's table of events. Every message waits for this, so one
 * connection stays open with its statement prepared. Used by one thread at a time.
 */
final class EventTable implements AutoCloseable {
  private static final String INSERT =
      "INSERT INTO event_journal (deleted, persistence_id, sequence_number, writer,"
          + " write_timestamp, adapter_manifest, event_payload, event_ser_id, event_ser_manifest)"
          + " VALUES ";
  private static final String ROW = "(?, ?, ?, ?, ?, ?, ?, ?, ?)";
  private static final int COLUMNS = 9;

  private static final String SELECT =
      "SELECT persistence_id, sequence_number, writer, write_timestamp, adapter_manifest,"
          + " event_payload, event_ser_id, event_ser_manifest FROM event_journal"
          + " WHERE sequence_number BETWEEN ? AND ? ORDER BY sequence_number LIMIT ?";

  private static final String SIZES =
      "SELECT length(event_payload) FROM event_journal"
          + " WHERE sequence_number BETWEEN ? AND ? ORDER BY sequence_number LIMIT ?";

  /** A page ends with the event that reaches this size. */
  static final int PAGE_BYTES = 1 << 20;

  /** Uses two queries, because SQLite would read all events to find both values in one. */
  private static final String BOUNDS =
      "SELECT (SELECT min(sequence_number) FROM event_journal),"
          + " (SELECT max(sequence_number) FROM event_journal)";

  /** Has only one condition, because with several, SQLite would scan all events. */
  private static final String DELETE = "DELETE FROM event_journal WHERE sequence_number < ?";

  /** An event in the form that the plug-in's own queries read. */
  record Row(
      String persistenceId,
      long sequenceNumber,
      String writer,
      long atMillis,
      String adapterManifest,
      byte[] payload,
      int serializerId,
      String serializerManifest) {}

  /** Opens connections. */
  interface Connections {
    Connection open() throws SQLException;
  }

  private record Open(Connection connection, PreparedStatement insertOne) {}

  private final Connections connections;
  private Optional<Open> open = Optional.empty();
  private boolean closed;

  /** Outlives the connection, because a new one would take a replaced file for the right one. */
  private Optional<Supplier<Optional<String>>> lossOfFiles = Optional.empty();

  EventTable(Connections connections) {
    this.connections = connections;
  }

  /**
   * Makes these events durable, all or none, because they are written in one transaction.
   *
   * @throws SQLException if they may not be durable; the next write opens a new connection
   */
  synchronized void insert(List<Row> rows) throws SQLException {
    try {
      Open table = opened();
      if (rows.size() == 1) {
        insert(table.insertOne(), rows);
      } else {
        try (PreparedStatement insertAll =
            table
                .connection()
                .prepareStatement(INSERT + (ROW + ", ").repeat(rows.size() - 1) + ROW)) {
          insert(insertAll, rows);
        }
      }
      // After the commit, because a write to a deleted file succeeds. It costs a few microseconds.
      Optional<String> loss = lossOfFiles.flatMap(Supplier::get);
      if (loss.isPresent()) {
        throw new SQLException(loss.get());
      }
    } catch (SQLException e) {
      release();
      throw e;
    }
  }

  /**
   * Deletes the oldest events, up to {@code lastSequenceNumber}. Keeps the newest event of all,
   * because it determines the next sequence number.
   *
   * @param atMost the maximum number of events to delete
   * @return how many were deleted
   */
  synchronized int deleteOldest(long lastSequenceNumber, int atMost) throws SQLException {
    try (PreparedStatement delete = opened().connection().prepareStatement(DELETE)) {
      delete.setLong(1, firstToKeep(lastSequenceNumber, atMost));
      return delete.executeUpdate();
    } catch (SQLException e) {
      release();
      throw e;
    }
  }

  /**
   * Ends its query before the deletion begins. SQLite doesn't wait for another writer while the
   * same connection still reads.
   */
  private long firstToKeep(long lastSequenceNumber, int atMost) throws SQLException {
    try (PreparedStatement bounds = opened().connection().prepareStatement(BOUNDS);
        ResultSet row = bounds.executeQuery()) {
      row.next();
      long oldest = row.getLong(1);
      long newest = row.getLong(2);
      return Math.min(Math.min(lastSequenceNumber + 1, newest), oldest + atMost);
    }
  }

  /**
   * Returns the first page of the events with these numbers, in their order. It is empty only if
   * there are none.
   *
   * @param atMost limits the number of events, as {@link #PAGE_BYTES} limits their size
   */
  synchronized List<Row> read(long from, long to, int atMost) throws SQLException {
    List<Row> rows = new ArrayList<>();
    try (PreparedStatement select = opened().connection().prepareStatement(SELECT)) {
      select.setLong(1, from);
      select.setLong(2, to);
      select.setInt(3, eventsInPage(from, to, atMost));
      try (ResultSet row = select.executeQuery()) {
        while (row.next()) {
          rows.add(
              new Row(
                  row.getString(1),
                  row.getLong(2),
                  row.getString(3),
                  row.getLong(4),
                  row.getString(5),
                  row.getBytes(6),
                  row.getInt(7),
                  row.getString(8)));
        }
      }
    } catch (SQLException e) {
      release();
      throw e;
    }
    return rows;
  }

  /**
   * Reads only lengths. Stopping early among the events themselves wouldn't save memory, because
   * PostgreSQL's driver loads a whole result.
   */
  private int eventsInPage(long from, long to, int atMost) throws SQLException {
    try (PreparedStatement sizes = opened().connection().prepareStatement(SIZES)) {
      sizes.setLong(1, from);
      sizes.setLong(2, to);
      sizes.setInt(3, atMost);
      int events = 0;
      try (ResultSet row = sizes.executeQuery()) {
        for (long bytes = 0; bytes < PAGE_BYTES && row.next(); events++) {
          bytes += row.getLong(1);
        }
      }
      return events;
    }
  }

  private Open opened() throws SQLException {
    if (closed) {
      throw new SQLException("the journal is closed");
    }
    if (open.isEmpty()) {
      Connection connection = connections.open();
      try {
        PreparedStatement insertOne = connection.prepareStatement(INSERT + ROW);
        if (lossOfFiles.isEmpty()) {
          lossOfFiles = PresentFiles.lossOf(connection);
        }
        open = Optional.of(new Open(connection, insertOne));
      } catch (SQLException e) {
        connection.close();
        throw e;
      }
    }
    return open.get();
  }

  private static void insert(PreparedStatement statement, List<Row> rows) throws SQLException {
    int before = 0;
    for (Row row : rows) {
      statement.setBoolean(before + 1, false);
      statement.setString(before + 2, row.persistenceId());
      statement.setLong(before + 3, row.sequenceNumber());
      statement.setString(before + 4, row.writer());
      statement.setLong(before + 5, row.atMillis());
      statement.setString(before + 6, row.adapterManifest());
      statement.setBytes(before + 7, row.payload());
      statement.setInt(before + 8, row.serializerId());
      statement.setString(before + 9, row.serializerManifest());
      before += COLUMNS;
    }
    statement.executeUpdate();
  }

  /**
   * Returns the connection to its pool, which closes its statements and checks whether it is
   * broken.
   */
  private void release() {
    try {
      if (open.isPresent()) {
        open.get().connection().close();
      }
    } catch (SQLException e) {
      // Ignore this, because all writes on the connection have completed.
    }
    open = Optional.empty();
  }

  /** Closes the connection. No events can be written afterwards. */
  @Override
  public synchronized void close() {
    closed = true;
    release();
  }
}
