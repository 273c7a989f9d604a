package dchat.chat.search;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.argument.Argument;
import org.jdbi.v3.core.statement.StatementContext;
import org.jdbi.v3.core.statement.StatementCustomizer;
import org.postgresql.PGStatement;

/** PostgreSQL's {@code tsvector}. It gets terms instead of texts. */
final class PostgresWords implements SearchWords {
  /**
   * The best plan for a common word is the worst for a rare one, and the driver would soon reuse
   * the same plan for all words.
   */
  private static final StatementCustomizer PLANNED_EACH_TIME =
      new StatementCustomizer() {
        @Override
        public void beforeExecution(PreparedStatement statement, StatementContext context)
            throws SQLException {
          statement.unwrap(PGStatement.class).setPrepareThreshold(0);
        }
      };

  /**
   * The server gathers new messages in a list and moves them to the index together. A longer list
   * makes that cheaper, but slows searches down until {@link #manyAdded}.
   */
  @Override
  public void expectMany(Handle handle) {
    handle.execute("SET LOCAL gin_pending_list_limit = '16MB'");
  }

  /** Sends arrays, because a statement for each message takes the server twice as long. */
  @Override
  public void put(Handle handle, List<Line> lines) {
    handle
        .createUpdate(
            "INSERT INTO search_message (log_index, room, low, high, terms)"
                + " SELECT i, room, low, high, CAST(terms AS tsvector)"
                + " FROM unnest(:indexes, :rooms, :lows, :highs, :terms)"
                + " AS line (i, room, low, high, terms)"
                + " ON CONFLICT (log_index) DO UPDATE SET room = excluded.room,"
                + " terms = excluded.terms")
        .bind("indexes", array("bigint", lines, Line::index))
        .bind("rooms", array("text", lines, line -> line.room().orElse(null)))
        .bind("lows", array("bigint", lines, line -> inPair(line, List::getFirst)))
        .bind("highs", array("bigint", lines, line -> inPair(line, List::getLast)))
        .bind("terms", array("text", lines, PostgresWords::vector))
        .execute();
  }

  private static Argument array(String type, List<Line> lines, Function<Line, Object> value) {
    Object[] values = lines.stream().map(value).toArray();
    return (position, statement, context) ->
        statement.setArray(position, statement.getConnection().createArrayOf(type, values));
  }

  /**
   * Groups have 0 instead, because the columns have room for only two. Their terms name everybody.
   */
  private static Long inPair(Line line, Function<List<Long>, Long> which) {
    if (line.room().isPresent()) {
      return null;
    }
    return line.participants().size() > 2 ? 0L : which.apply(line.participants());
  }

  private static String vector(Line line) {
    return Stream.concat(
            Words.terms(line.text()).stream(),
            line.participants().stream().map(SearchWords::person))
        .distinct()
        .map(PostgresWords::quoted)
        .collect(Collectors.joining(" "));
  }

  /** Terms contain no quotation marks. */
  private static String quoted(String term) {
    return '\'' + term + '\'';
  }

  @Override
  public void remove(Handle handle, Collection<Long> messages) {
    if (!messages.isEmpty()) {
      handle
          .createUpdate("DELETE FROM search_message WHERE log_index IN (<messages>)")
          .bindList("messages", List.copyOf(messages))
          .execute();
    }
  }

  /**
   * Empties the list of {@link #expectMany}. Without statistics, the server reads all messages with
   * a word, however common it is, instead of the newest ones.
   */
  @Override
  public void manyAdded(Handle handle) {
    handle.execute("SELECT gin_clean_pending_list('search_message_by_term')");
    handle.execute("ANALYZE search_message");
  }

  @Override
  public List<Long> after(Handle handle, long index, int max) {
    return handle
        .createQuery(
            "SELECT log_index FROM search_message WHERE log_index > :after"
                + " ORDER BY log_index LIMIT :max")
        .bind("after", index)
        .bind("max", max)
        .mapTo(Long.class)
        .list();
  }

  @Override
  public List<Long> inRoom(Handle handle, String room, long first, long last) {
    return handle
        .createQuery(
            "SELECT log_index FROM search_message WHERE room = :room"
                + " AND log_index BETWEEN :first AND :last")
        .bind("room", room)
        .bind("first", first)
        .bind("last", last)
        .mapTo(Long.class)
        .list();
  }

  @Override
  public List<Long> find(Handle handle, Wanted wanted, Scope scope, long before, int max) {
    String query =
        wanted.terms().stream()
            .map(term -> quoted(term.text()) + (term.isBeginning() ? ":*" : ""))
            .collect(Collectors.joining(" & "));
    var statement =
        handle
            .createQuery(
                "SELECT log_index FROM search_message WHERE terms @@ CAST(:query AS tsquery)"
                    + (scope.room().isPresent()
                        ? " AND room = :room"
                        : " AND (low IS NULL OR low = :me OR high = :me OR low = 0 AND terms @@"
                            + " CAST(:person AS tsquery))"
                            + (scope.hidden().isEmpty()
                                ? ""
                                : " AND (room IS NULL OR room NOT IN (<hidden>))"))
                    + " AND log_index < :before AND log_index > :after"
                    + " ORDER BY log_index DESC LIMIT :max")
            .addCustomizer(PLANNED_EACH_TIME)
            .bind("query", query)
            .bind("before", before)
            .bind("after", scope.after())
            .bind("max", max);
    if (scope.room().isPresent()) {
      statement.bind("room", scope.room().get());
    } else {
      long me = scope.reader().orElse(-1);
      statement.bind("me", me).bind("person", quoted(SearchWords.person(me)));
      if (!scope.hidden().isEmpty()) {
        statement.bindList("hidden", scope.hidden());
      }
    }
    return statement.mapTo(Long.class).list();
  }
}
