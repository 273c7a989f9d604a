package dchat.chat.search;

import dchat.chat.SqlDialect;
import dchat.chat.search.SearchWords.Scope;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * The index of earlier versions. It answers searches until the present one is complete, which takes
 * a minute for a million messages, and is then deleted.
 */
final class EarlierIndex {
  private final boolean isSqlite;
  private volatile long end;

  EarlierIndex(SqlDialect dialect) {
    isSqlite = dialect == SqlDialect.SQLITE;
  }

  void open(Handle handle) {
    end = handle.createQuery("SELECT log_index FROM search_progress").mapTo(Long.class).one();
  }

  /** Returns the log index up to which messages are indexed, or 0 if the index is deleted. */
  long end() {
    return end;
  }

  void forget() {
    end = 0;
  }

  void delete(Handle handle) {
    forget();
    handle.execute("UPDATE search_progress SET log_index = 0");
    handle.execute("DELETE FROM search_line");
    if (isSqlite) {
      handle.execute("INSERT INTO search_word (search_word) VALUES ('delete-all')");
    }
  }

  List<Long> find(Handle handle, String text, Scope scope, long before, long after, int max) {
    List<String> words =
        Arrays.stream(text.split("[^\\p{L}\\p{M}\\p{N}]+"))
            .map(EarlierIndex::folded)
            .filter(word -> !word.isEmpty())
            .toList();
    if (words.isEmpty()) {
      return List.of();
    }
    String matching =
        isSqlite
            ? " JOIN search_word ON search_word.rowid = log_index WHERE search_word MATCH :query"
            : " WHERE words @@ CAST(:query AS tsquery)";
    var query =
        handle
            .createQuery(
                "SELECT log_index FROM search_line"
                    + matching
                    + (scope.places().isEmpty()
                        ? " AND (low IS NULL OR low = :me OR high = :me)"
                        : " AND room IN (<places>)")
                    + (scope.hidden().isEmpty()
                        ? ""
                        : " AND (room IS NULL OR room NOT IN (<hidden>))")
                    + " AND log_index < :before AND log_index > :after"
                    + " ORDER BY log_index DESC LIMIT :max")
            .bind("query", query(words))
            .bind("before", before)
            .bind("after", Math.max(after, scope.after()))
            .bind("max", max);
    if (scope.places().isEmpty()) {
      query.bind("me", scope.reader().orElse(-1));
    } else {
      query.bindList("places", scope.places());
    }
    if (!scope.hidden().isEmpty()) {
      query.bindList("hidden", scope.hidden());
    }
    return query.mapTo(Long.class).list();
  }

  private String query(List<String> words) {
    String quote = isSqlite ? "\"" : "'";
    String beginning = isSqlite ? "*" : ":*";
    return words.stream()
            .map(word -> quote + word + quote)
            .collect(Collectors.joining(isSqlite ? " " : " & "))
        + (words.getLast().length() > 1 ? beginning : "");
  }

  private static String folded(String word) {
    String bare =
        Normalizer.normalize(word, Normalizer.Form.NFD).replaceAll("[\\u0300-\\u036f]", "");
    return Normalizer.normalize(bare, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
  }
}
