package dchat.chat;

import dchat.storage.RootCause;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.jdbi.v3.core.statement.ColonPrefixSqlParser;
import org.jdbi.v3.core.statement.SqlParser;

/**
 * Reads the chat's tables on separate connections. If the database isn't available or its disk
 * fails, throws a {@link ChatStorageException} with the database's message. Wrong queries cause
 * other exceptions.
 */
public final class ReadOnlyJdbi {
  /** SQLITE_IOERR, _CORRUPT, _FULL, _CANTOPEN and _NOTADB. */
  private static final Set<Integer> SQLITE_DISK_FAILURES = Set.of(10, 11, 13, 14, 26);

  /**
   * Shared, because it remembers what it has parsed, and parsing a statement takes longer than
   * running it.
   */
  private static final SqlParser PARSER = new ColonPrefixSqlParser();

  private final Jdbi jdbi;

  public ReadOnlyJdbi(DataSource dataSource) {
    jdbi = Jdbi.create(dataSource).setSqlParser(PARSER);
  }

  public <T> T withHandle(HandleCallback<T, RuntimeException> read) {
    try {
      return jdbi.withHandle(read);
    } catch (JdbiException e) {
      throw translated(e);
    }
  }

  /** Reads everything as of one moment. */
  public <T> T inTransaction(HandleCallback<T, RuntimeException> read) {
    try {
      return jdbi.inTransaction(read);
    } catch (JdbiException e) {
      throw translated(e);
    }
  }

  private static RuntimeException translated(JdbiException e) {
    boolean away =
        e instanceof ConnectionException
            || isOfServer(state(e))
            || e.getCause() instanceof SQLException said
                && SQLITE_DISK_FAILURES.contains(said.getErrorCode());
    // Don't use Jdbi's own message, because it contains the statement and its values.
    return away
        ? new ChatStorageException("the chat can't be read: " + RootCause.describe(e), e)
        : e;
  }

  /**
   * Returns whether the server is the problem: the connection is lost, or the server is stopping,
   * is out of resources, can't use its disk or has found damaged data.
   */
  private static boolean isOfServer(String state) {
    return Stream.of("08", "57P", "53", "58", "XX001", "XX002").anyMatch(state::startsWith);
  }

  /**
   * Returns whether the database refuses this value, so that repeating the statement won't help.
   */
  public static boolean isOfContent(JdbiException e) {
    String state = state(e);
    // Bad data, above a limit, or a value that can't be parsed.
    return state.startsWith("22") || state.startsWith("54") || state.equals("42601");
  }

  private static String state(JdbiException e) {
    return e.getCause() instanceof SQLException said && said.getSQLState() != null
        ? said.getSQLState()
        : "";
  }
}
