package dchat.storage;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Runs statements on one connection, in its transaction if there is one. Each statement is prepared
 * again, so the tables that every message passes keep their own statements.
 */
public record Statements(Connection connection, Guard guard) implements AutoCloseable {

  /** Runs before each statement, and prevents it by throwing. */
  public interface Guard {
    void before(String sql, Object[] values) throws SQLException;
  }

  public Statements(Connection connection) {
    this(connection, (sql, values) -> {});
  }

  /** Reads one row. */
  public interface Row<T> {
    T read(ResultSet row) throws SQLException;
  }

  /** Takes a connection, which {@link #close} returns. */
  public static Statements open(DataSource source) throws SQLException {
    return new Statements(source.getConnection());
  }

  /**
   * Returns what {@code lower} makes of a name in a column: only ASCII letters change. For a
   * parameter, PostgreSQL would use the database's locale, and Turkish has another small I.
   */
  public static String lower(String name) {
    var lower = new StringBuilder(name.length());
    name.chars().forEach(c -> lower.append((char) (c >= 'A' && c <= 'Z' ? c + 'a' - 'A' : c)));
    return lower.toString();
  }

  /** Begins a transaction. It is rolled back if the connection is closed before {@link #commit}. */
  public void begin() throws SQLException {
    connection.setAutoCommit(false);
  }

  public void commit() throws SQLException {
    connection.commit();
  }

  /** Runs a statement of any kind that has no parameters. */
  public void execute(String sql) throws SQLException {
    guard.before(sql, new Object[0]);
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns the number of changed rows. */
  public int update(String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = prepared(sql, values)) {
      return statement.executeUpdate();
    }
  }

  public <T> List<T> list(String sql, Row<T> reading, Object... values) throws SQLException {
    try (PreparedStatement statement = prepared(sql, values);
        ResultSet row = statement.executeQuery()) {
      List<T> found = new ArrayList<>();
      while (row.next()) {
        found.add(reading.read(row));
      }
      return found;
    }
  }

  public <T> Optional<T> first(String sql, Row<T> reading, Object... values) throws SQLException {
    return list(sql, reading, values).stream().findFirst();
  }

  /** Returns whether a query finds anything. */
  public boolean exists(String sql, Object... values) throws SQLException {
    return first(sql, row -> true, values).isPresent();
  }

  private PreparedStatement prepared(String sql, Object... values) throws SQLException {
    guard.before(sql, values);
    PreparedStatement statement = connection.prepareStatement(sql);
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
