package dchat.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;

/**
 * Opens a connection that may write to a database whose {@link Database#writer} is in use. Its
 * transactions must be short, because the writer may have to wait for them.
 */
public final class SeparateConnection {
  private SeparateConnection() {}

  public static Connection to(Database database) throws SQLException {
    return switch (database) {
      case SqliteDatabase sqlite -> new SqliteDriver().connect(sqlite.jdbcUrl(), new Properties());
      case PostgresDatabase postgres -> postgres.connect().connection();
    };
  }
}
