package dchat.chat;

import dchat.storage.Statements;
import java.sql.Connection;
import java.sql.SQLException;

/** The few statements that differ between SQLite and PostgreSQL. */
public enum SqlDialect {
  SQLITE {
    @Override
    String begin() {
      return "BEGIN IMMEDIATE";
    }

    @Override
    String selectApplied() {
      return SELECT_APPLIED;
    }

    @Override
    public String durableFromNow() {
      return "PRAGMA synchronous = FULL";
    }

    @Override
    public String durableAtCheckpoints() {
      return "PRAGMA synchronous = NORMAL";
    }

    /** Writes the first page even if the value stays the same, unlike an UPDATE. */
    @Override
    public String writeAnything() {
      return "PRAGMA user_version = 0";
    }

    @Override
    public String indexedBy(String index) {
      return "INDEXED BY " + index;
    }

    @Override
    public void createLike(Statements sql, String table, String copy) throws SQLException {
      String definition =
          sql.first("SELECT sql FROM sqlite_master WHERE name = ?", row -> row.getString(1), table)
              .orElseThrow(() -> new SQLException("there is no table " + table));
      // After a table was renamed, its name is in quotes.
      sql.update(definition.replaceFirst("\"?" + table + "\"?", copy));
    }
  },

  POSTGRES {
    @Override
    String begin() {
      return "BEGIN";
    }

    /**
     * Locks the table, to wait for a commit that may still be running on a broken connection. The
     * server may notice the broken connection later than this node, and the state read here must
     * not change afterwards.
     */
    @Override
    String selectApplied() {
      return SELECT_APPLIED + " FOR UPDATE";
    }

    /** Always durable, because the server may crash while the node keeps running. */
    @Override
    public String durableFromNow() {
      return "SET synchronous_commit = on";
    }

    @Override
    public String durableAtCheckpoints() {
      return durableFromNow();
    }

    @Override
    public String writeAnything() {
      return "UPDATE chat_applied SET log_index = log_index";
    }

    @Override
    public void createLike(Statements sql, String table, String copy) throws SQLException {
      sql.update("CREATE TABLE " + copy + " (LIKE " + table + " INCLUDING ALL)");
    }
  };

  /**
   * @throws SQLException if it is another kind of database
   */
  public static SqlDialect of(Connection connection) throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    return switch (product) {
      case "SQLite" -> SQLITE;
      case "PostgreSQL" -> POSTGRES;
      default -> throw new SQLException("unsupported database: " + product);
    };
  }

  private static final String SELECT_APPLIED = "SELECT log_index, term FROM chat_applied";

  /** Begins a transaction that will write. */
  abstract String begin();

  /** Reads the last applied index. Always the first statement on a new connection. */
  abstract String selectApplied();

  /** Makes all following commits on this connection durable when they return. */
  public abstract String durableFromNow();

  /** Reverts {@link #durableFromNow} where lost commits can be applied again from the log. */
  public abstract String durableAtCheckpoints();

  /** Writes without changing the state, so that the next commit isn't empty. */
  public abstract String writeAnything();

  /** Follows a table's name. SQLite has no statistics here, and may choose a slower index. */
  public String indexedBy(String index) {
    return "";
  }

  /** Creates an empty table with the columns and the key of another one. */
  public abstract void createLike(Statements sql, String table, String copy) throws SQLException;
}
