package dchat.chat;

import dchat.storage.Statements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Collects rows for one table and inserts them with as few statements as possible, because a
 * statement costs as much as a row. JDBC's batches don't help: SQLite's driver runs them row by
 * row.
 */
final class BulkInsert {
  /** Numbers of rows per statement. Each statement is prepared when it is first needed. */
  private static final int[] SIZES = {32, 8, 1};

  private final Connection connection;
  private final String into;
  private final String row;
  private final String otherwise;
  private final int columns;
  private final Statements.Guard guard;
  private final String oneRow;
  private final PreparedStatement[] inserts = new PreparedStatement[SIZES.length];
  private final List<Object[]> waiting = new ArrayList<>();

  /**
   * @param into the table and its columns: {@code table (a, b)}
   * @param otherwise an {@code ON CONFLICT} clause; empty to fail on conflicts
   * @param guard sees each row when it is added
   */
  BulkInsert(
      Connection connection, String into, int columns, String otherwise, Statements.Guard guard) {
    this.guard = guard;
    this.connection = connection;
    this.into = into;
    this.columns = columns;
    this.otherwise = otherwise;
    row = "(" + String.join(", ", Collections.nCopies(columns, "?")) + ")";
    oneRow = statement(1);
  }

  /**
   * @param cells one per column; null for no value
   */
  void add(Object... cells) throws SQLException {
    guard.before(oneRow, cells);
    waiting.add(cells);
  }

  /** Drops the collected rows. */
  void clear() {
    waiting.clear();
  }

  /**
   * Inserts the collected rows in order.
   *
   * @return whether every row was inserted
   */
  boolean insertAll() throws SQLException {
    int inserted = 0;
    int next = 0;
    for (int size = 0; size < SIZES.length; size++) {
      while (waiting.size() - next >= SIZES[size]) {
        try {
          inserted += insert(prepared(size), waiting.subList(next, next + SIZES[size]));
        } catch (SQLException e) {
          // SQLite's driver closes a statement after most failures.
          forget(size);
          throw e;
        }
        next += SIZES[size];
      }
    }
    waiting.clear();
    return inserted == next;
  }

  private PreparedStatement prepared(int size) throws SQLException {
    if (inserts[size] == null) {
      inserts[size] = connection.prepareStatement(statement(SIZES[size]));
    }
    return inserts[size];
  }

  private void forget(int size) {
    try {
      if (inserts[size] != null) {
        inserts[size].close();
      }
    } catch (SQLException repeated) {
      // SQLite reports the statement's last failure again.
    }
    inserts[size] = null;
  }

  private String statement(int rows) {
    String all = String.join(", ", Collections.nCopies(rows, row));
    return "INSERT INTO " + into + " VALUES " + all + otherwise;
  }

  private int insert(PreparedStatement insert, List<Object[]> rows) throws SQLException {
    int place = 1;
    for (Object[] cells : rows) {
      if (cells.length != columns) {
        throw new IllegalArgumentException(cells.length + " cells for " + into);
      }
      for (Object cell : cells) {
        insert.setObject(place++, cell);
      }
    }
    return insert.executeUpdate();
  }
}
