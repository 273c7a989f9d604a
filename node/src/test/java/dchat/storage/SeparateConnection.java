package dchat.storage;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** Opens a separate connection to a database that a node is using. */
public final class SeparateConnection {
  private SeparateConnection() {}

  public static Connection to(Database database) throws SQLException {
    return switch (database) {
      case SqliteDatabase sqlite -> DriverManager.getConnection(sqlite.jdbcUrl());
      case PostgresDatabase postgres -> postgres.connect().connection();
    };
  }
}
