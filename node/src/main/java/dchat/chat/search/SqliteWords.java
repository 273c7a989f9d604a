package dchat.chat.search;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * SQLite's FTS5. It gets terms instead of texts, and also the place of each message as terms, which
 * no word can be equal to. So a search in one room, or without someone else's room, stays fast.
 */
final class SqliteWords implements SearchWords {
  /** Every message in a room has this term. */
  private static final String ROOMS = "-";

  /** FTS5 gathers this many bytes in memory. By default, it writes and merges a part per MiB. */
  private static final int GATHERED_BYTES = 16 << 20;

  @Override
  public void expectMany(Handle handle) {
    handle.execute(
        "INSERT INTO search_message (search_message, rank) VALUES ('hashsize', ?)", GATHERED_BYTES);
  }

  @Override
  public void put(Handle handle, List<Line> lines) {
    PreparedBatch batch =
        handle.prepareBatch("INSERT OR REPLACE INTO search_message (rowid, terms) VALUES (?, ?)");
    for (Line line : lines) {
      batch.add(line.index(), String.join(" ", terms(line)));
    }
    batch.execute();
  }

  private static List<String> terms(Line line) {
    List<String> terms = Words.terms(line.text());
    if (line.room().isPresent()) {
      terms.add(ROOMS);
      terms.add(room(line.room().get()));
    } else {
      line.participants().forEach(account -> terms.add(SearchWords.person(account)));
    }
    return terms;
  }

  /** FTS5 ignores case, but names of rooms don't. */
  private static String room(String name) {
    return "_"
        + name.chars()
            .mapToObj(c -> Character.isUpperCase(c) ? "=" + (char) c : "" + (char) c)
            .collect(Collectors.joining());
  }

  @Override
  public void remove(Handle handle, Collection<Long> messages) {
    PreparedBatch batch = handle.prepareBatch("DELETE FROM search_message WHERE rowid = ?");
    messages.forEach(batch::add);
    if (!messages.isEmpty()) {
      batch.execute();
    }
  }

  @Override
  public List<Long> after(Handle handle, long index, int max) {
    return handle
        .createQuery(
            "SELECT rowid FROM search_message WHERE rowid > :after ORDER BY rowid LIMIT :max")
        .bind("after", index)
        .bind("max", max)
        .mapTo(Long.class)
        .list();
  }

  @Override
  public List<Long> inRoom(Handle handle, String room, long first, long last) {
    return handle
        .createQuery(
            "SELECT rowid FROM search_message WHERE search_message MATCH :query"
                + " AND rowid BETWEEN :first AND :last")
        .bind("query", quoted(room(room)))
        .bind("first", first)
        .bind("last", last)
        .mapTo(Long.class)
        .list();
  }

  @Override
  public List<Long> find(Handle handle, Wanted wanted, Scope scope, long before, int max) {
    return handle
        .createQuery(
            "SELECT rowid FROM search_message WHERE search_message MATCH :query"
                + " AND rowid < :before AND rowid > :after ORDER BY rowid DESC LIMIT :max")
        .bind("query", query(wanted, scope))
        .bind("before", before)
        .bind("after", scope.after())
        .bind("max", max)
        .mapTo(Long.class)
        .list();
  }

  private static String query(Wanted wanted, Scope scope) {
    List<String> conditions = new ArrayList<>();
    for (Wanted.Term term : wanted.terms()) {
      conditions.add(quoted(term.text()) + (term.isBeginning() ? "*" : ""));
    }
    conditions.add(
        scope
            .room()
            .map(name -> quoted(room(name)))
            .orElseGet(
                () ->
                    scope.reader().isPresent()
                        ? "("
                            + quoted(ROOMS)
                            + " OR "
                            + quoted(SearchWords.person(scope.reader().getAsLong()))
                            + ")"
                        : quoted(ROOMS)));
    String query = String.join(" AND ", conditions);
    return scope.hidden().isEmpty() || scope.room().isPresent()
        ? query
        : "("
            + query
            + ") NOT ("
            + scope.hidden().stream()
                .map(name -> quoted(room(name)))
                .collect(Collectors.joining(" OR "))
            + ")";
  }

  /** Terms contain no quotation marks. */
  private static String quoted(String term) {
    return '"' + term + '"';
  }
}
