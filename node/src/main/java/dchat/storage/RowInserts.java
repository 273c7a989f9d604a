package dchat.storage;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Inserts the rows of a snapshot or backup, whose cells have positions but no names. A row from an
 * earlier version is shorter than its table if a migration has added columns since. Those columns
 * get their defaults, as they did in the rows that the migration found.
 */
public final class RowInserts implements AutoCloseable {
  private record Shape(String table, int cells) {}

  private final Connection connection;
  private final Map<Shape, PreparedStatement> inserts = new HashMap<>();

  public RowInserts(Connection connection) {
    this.connection = connection;
  }

  /**
   * Keeps a row until the next {@link #flush}.
   *
   * @throws SQLException if it has more cells than the table has columns
   */
  public void add(String table, List<Object> cells) throws SQLException {
    var shape = new Shape(table, cells.size());
    PreparedStatement insert = inserts.get(shape);
    if (insert == null) {
      insert = connection.prepareStatement(insertInto(shape));
      inserts.put(shape, insert);
    }
    for (int i = 0; i < cells.size(); i++) {
      insert.setObject(i + 1, cells.get(i));
    }
    insert.addBatch();
  }

  /** Inserts the added rows, in the connection's transaction. */
  public void flush() throws SQLException {
    for (PreparedStatement insert : inserts.values()) {
      insert.executeBatch();
    }
  }

  private String insertInto(Shape shape) throws SQLException {
    var names = new StringJoiner(", ");
    try (Statement statement = connection.createStatement();
        ResultSet none = statement.executeQuery("SELECT * FROM " + shape.table() + " LIMIT 0")) {
      ResultSetMetaData columns = none.getMetaData();
      if (shape.cells() > columns.getColumnCount()) {
        throw new SQLException(
            "a row for %s has %s cells instead of %s, so a newer version has written it"
                .formatted(shape.table(), shape.cells(), columns.getColumnCount()));
      }
      for (int column = 1; column <= shape.cells(); column++) {
        names.add('"' + columns.getColumnLabel(column) + '"');
      }
    }
    String places = String.join(", ", Collections.nCopies(shape.cells(), "?"));
    return "INSERT INTO %s (%s) VALUES (%s)".formatted(shape.table(), names, places);
  }

  @Override
  public void close() throws SQLException {
    for (PreparedStatement insert : inserts.values()) {
      insert.close();
    }
  }
}
