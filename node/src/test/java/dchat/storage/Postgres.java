package dchat.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives a test class the PostgreSQL server that all tests of a run share. If no server can be
 * started here, the class is skipped and the reason is printed.
 */
public final class Postgres implements BeforeAllCallback, AfterAllCallback {
  private static final ExtensionContext.Namespace RUN = ExtensionContext.Namespace.create("dchat");
  private static final Identity OWNER = new Identity("node0", "test");

  private final Map<String, PostgresData> open = new HashMap<>();
  private boolean shared = true;
  private PostgresServer server;

  /** Starts a separate server, for a class that crashes or reconfigures it. */
  public Postgres withOwnServer() {
    shared = false;
    return this;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    PostgresServer.obstacle()
        .ifPresent(
            why -> {
              System.out.println("skipping tests on PostgreSQL: " + why);
              Assumptions.abort(why);
            });
    ExtensionContext owner = shared ? context.getRoot() : context;
    // A store also returns its parent's values, so the keys must differ.
    server =
        owner
            .getStore(RUN)
            .getOrComputeIfAbsent(
                owner.getUniqueId(), key -> PostgresServer.create(), PostgresServer.class);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    open.values().forEach(PostgresData::close);
    open.clear();
  }

  public PostgresServer server() {
    return server;
  }

  /** Opens and migrates the databases of {@code node0} in cluster {@code test}. */
  public static NodeData open(PostgresSettings database) {
    return PostgresData.open(database, OWNER);
  }

  /**
   * Returns the empty databases of {@code node0} in cluster {@code test}. Each name is created once
   * per class and then emptied, which is much faster. They are closed after the class.
   */
  public NodeData emptyDatabase(String database) {
    PostgresData data =
        open.computeIfAbsent(database, name -> PostgresData.open(server.database(name), OWNER));
    try (Connection connection = data.chat().writer().getConnection();
        Statement statement = connection.createStatement()) {
      // TRUNCATE would create and sync new files for every table and index.
      statement.execute(
          "DO $$ DECLARE name text; BEGIN"
              + " FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = current_schema()"
              + " AND (tablename LIKE 'chat%'"
              + " OR tablename IN ('installed_snapshot', 'received_part', 'released_part'))"
              + " LOOP EXECUTE 'DELETE FROM ' || quote_ident(name); END LOOP; END $$");
      for (String table : List.of("search_progress", "search_line", "search_message")) {
        statement.execute("DELETE FROM search." + table);
      }
      statement.execute("UPDATE search.search_done SET log_index = 0");
      statement.execute("INSERT INTO chat_applied VALUES (1, 0, 0, 0)");
      statement.execute(
          "INSERT INTO chat_conversation (id, kind, name) VALUES (0, 'public', 'general')");
      statement.execute("INSERT INTO search.search_progress VALUES (1, 0)");
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
    return data;
  }
}
