package dchat.chat.search;

import dchat.chat.search.Wanted.Term;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/**
 * SQLite's FTS5. It gets terms instead of texts, and also the place, author and time of each
 * message as terms, which no word can be equal to. So a search with filters stays fast.
 */
final class SqliteWords implements SearchWords {
  /** Every message in a room has this term. */
  private static final String ROOMS = "-";

  /** Every message with a file has this term. */
  private static final String FILE = "--";

  /** FTS5 gathers this many bytes in memory. By default, it writes and merges a part per MiB. */
  private static final int GATHERED_BYTES = 16 << 20;

  private static final int PAGES_PER_MERGE = 500;

  @Override
  public void expectMany(Handle handle) {
    handle.execute(
        "INSERT INTO search_message (search_message, rank) VALUES ('hashsize', ?)", GATHERED_BYTES);
  }

  @Override
  public void put(Handle handle, List<Line> lines) {
    PreparedBatch batch =
        handle.prepareBatch("INSERT OR REPLACE INTO search_message (rowid, terms) VALUES (?, ?)");
    PreparedBatch checksums =
        handle.prepareBatch(
            "INSERT OR REPLACE INTO search_checksum (log_index, checksum) VALUES (?, ?)");
    for (Line line : lines) {
      batch.add(line.index(), String.join(" ", terms(line)));
      checksums.add(line.index(), line.checksum());
    }
    batch.execute();
    checksums.execute();
  }

  private static List<String> terms(Line line) {
    List<String> terms = Words.terms(line.text(), line.fileNames());
    terms.add(place(line.place()));
    terms.add(author(line.author()));
    terms.add(TimeTerms.of(line.atMillis()));
    if (line.isInRoom()) {
      terms.add(ROOMS);
    }
    line.participants().forEach(account -> terms.add(SearchWords.person(account)));
    if (!line.fileNames().isEmpty()) {
      terms.add(FILE);
    }
    return terms;
  }

  private static String author(String name) {
    return "-." + name;
  }

  /** FTS5 ignores case, but names of rooms don't. */
  private static String place(String name) {
    return "_"
        + name.chars()
            .mapToObj(c -> Character.isUpperCase(c) ? "=" + (char) c : "" + (char) c)
            .collect(Collectors.joining());
  }

  @Override
  public void remove(Handle handle, Collection<Long> messages) {
    if (messages.isEmpty()) {
      return;
    }
    for (String table : List.of("search_message", "search_checksum")) {
      PreparedBatch batch = handle.prepareBatch("DELETE FROM " + table + " WHERE rowid = ?");
      messages.forEach(batch::add);
      batch.execute();
    }
  }

  /** FTS5 only marks a removed message. Its terms go when their segment is merged. */
  @Override
  public boolean purge(Handle handle, boolean begins) {
    long before = totalChanges(handle);
    // A negative number begins to merge all segments into one, and a positive one continues.
    handle.execute(
        "INSERT INTO search_message (search_message, rank) VALUES ('merge', ?)",
        begins ? -PAGES_PER_MERGE : PAGES_PER_MERGE);
    // The statement itself counts as one change.
    if (totalChanges(handle) - before > 1) {
      return true;
    }
    handle.createQuery("PRAGMA wal_checkpoint(TRUNCATE)").mapTo(Integer.class).one();
    return false;
  }

  private static long totalChanges(Handle handle) {
    return handle.createQuery("SELECT total_changes()").mapTo(Long.class).one();
  }

  @Override
  public List<Indexed> after(Handle handle, long index, int max) {
    return handle
        .createQuery(
            "SELECT m.rowid, checksum FROM search_message m LEFT JOIN search_checksum"
                + " ON log_index = m.rowid WHERE m.rowid > :after ORDER BY m.rowid LIMIT :max")
        .bind("after", index)
        .bind("max", max)
        .map((row, context) -> new Indexed(row.getLong(1), row.getLong(2)))
        .list();
  }

  @Override
  public List<Long> inRoom(Handle handle, String room, long first, long last) {
    return handle
        .createQuery(
            "SELECT rowid FROM search_message WHERE search_message MATCH :query"
                + " AND rowid BETWEEN :first AND :last")
        .bind("query", quoted(place(room)))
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
    wanted.terms().forEach(term -> conditions.add(anyOf(term.alternatives())));
    if (scope.places().isEmpty()) {
      Stream<String> direct = scope.reader().stream().mapToObj(SearchWords::person);
      conditions.add(anyOf(Stream.concat(Stream.of(ROOMS), direct)));
    } else {
      conditions.add(anyOf(scope.places().stream().map(SqliteWords::place)));
    }
    if (!scope.authors().isEmpty()) {
      conditions.add(anyOf(scope.authors().stream().map(SqliteWords::author)));
    }
    if (scope.needsFile()) {
      conditions.add(quoted(FILE));
    }
    if (!scope.period().equals(Period.ALWAYS)) {
      conditions.add(anyOf(TimeTerms.covering(scope.period())));
    }
    String query = String.join(" AND ", conditions);
    return scope.hidden().isEmpty()
        ? query
        : "(" + query + ") NOT " + anyOf(scope.hidden().stream().map(SqliteWords::place));
  }

  private static String anyOf(Stream<String> terms) {
    return anyOf(terms.map(term -> new Term(term, false)).toList());
  }

  private static String anyOf(List<Term> terms) {
    return terms.stream()
        .map(term -> quoted(term.text()) + (term.isBeginning() ? "*" : ""))
        .collect(Collectors.joining(" OR ", "(", ")"));
  }

  /** Terms contain no quotation marks. */
  private static String quoted(String term) {
    return '"' + term + '"';
  }
}
