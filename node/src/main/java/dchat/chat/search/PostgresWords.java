package dchat.chat.search;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
            """
            INSERT INTO search_message
              (log_index, room, low, high, terms, author, at, has_file, checksum)
            SELECT i, room, low, high, CAST(terms AS tsvector), author, at, has_file, checksum
              FROM unnest(:indexes, :rooms, :lows, :highs, :terms, :authors, :times, :files, :sums)
              AS line (i, room, low, high, terms, author, at, has_file, checksum)
            ON CONFLICT (log_index) DO UPDATE SET room = excluded.room, terms = excluded.terms,
              author = excluded.author, at = excluded.at, has_file = excluded.has_file,
              checksum = excluded.checksum
            """)
        .bind("indexes", array("bigint", lines, Line::index))
        .bind("rooms", array("text", lines, Line::place))
        .bind("lows", array("bigint", lines, line -> inPair(line, List::getFirst)))
        .bind("highs", array("bigint", lines, line -> inPair(line, List::getLast)))
        .bind("terms", array("text", lines, PostgresWords::vector))
        .bind("authors", array("text", lines, Line::author))
        .bind("times", array("bigint", lines, Line::atMillis))
        .bind("files", array("boolean", lines, line -> !line.fileNames().isEmpty()))
        .bind("sums", array("bigint", lines, Line::checksum))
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
    if (line.isInRoom()) {
      return null;
    }
    return line.participants().size() > 2 ? 0L : which.apply(line.participants());
  }

  private static String vector(Line line) {
    return Stream.concat(
            Words.terms(line.text(), line.fileNames()).stream(),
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
  public List<Indexed> after(Handle handle, long index, int max) {
    return handle
        .createQuery(
            "SELECT log_index, checksum FROM search_message WHERE log_index > :after"
                + " ORDER BY log_index LIMIT :max")
        .bind("after", index)
        .bind("max", max)
        .map((row, context) -> new Indexed(row.getLong(1), row.getLong(2)))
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
    List<String> conditions = new ArrayList<>(List.of("log_index < :before", "log_index > :after"));
    Map<String, Object> values =
        new HashMap<>(Map.of("before", before, "after", scope.after(), "max", max));
    Map<String, List<String>> lists = new HashMap<>();
    if (!wanted.phrases().isEmpty()) {
      conditions.add("terms @@ CAST(:query AS tsquery)");
      values.put("query", query(wanted));
    }
    if (scope.places().isEmpty()) {
      long me = scope.reader().orElse(-1);
      conditions.add(
          "(low IS NULL OR low = :me OR high = :me"
              + " OR low = 0 AND terms @@ CAST(:person AS tsquery))");
      values.putAll(Map.of("me", me, "person", quoted(SearchWords.person(me))));
    } else {
      conditions.add("room IN (<places>)");
      lists.put("places", scope.places());
    }
    if (!scope.hidden().isEmpty()) {
      conditions.add("(room IS NULL OR room NOT IN (<hidden>))");
      lists.put("hidden", scope.hidden());
    }
    if (!scope.authors().isEmpty()) {
      conditions.add("author IN (<authors>)");
      lists.put("authors", scope.authors());
    }
    if (scope.needsFile()) {
      conditions.add("has_file");
    }
    if (!scope.period().equals(Period.ALWAYS)) {
      conditions.add("at >= :from AND at < :until");
      values.putAll(Map.of("from", scope.period().from(), "until", scope.period().until()));
    }
    var statement =
        handle
            .createQuery(
                "SELECT log_index FROM search_message WHERE "
                    + String.join(" AND ", conditions)
                    + " ORDER BY log_index DESC LIMIT :max")
            .addCustomizer(PLANNED_EACH_TIME)
            .bindMap(values);
    lists.forEach(statement::bindList);
    return statement.mapTo(Long.class).list();
  }

  private static String query(Wanted wanted) {
    return wanted.terms().stream()
        .map(
            term ->
                term.alternatives().stream()
                    .map(form -> quoted(form.text()) + (form.isBeginning() ? ":*" : ""))
                    .collect(Collectors.joining(" | ", "(", ")")))
        .collect(Collectors.joining(" & "));
  }
}
