package dchat.chat.retention;

import static java.util.stream.Collectors.joining;

import dchat.chat.thread.ThreadTables;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Erases events that may be part of threads. No reply loses its root: a root that must go earlier
 * becomes a deleted message, and a deleted root goes with the last reply that is erased.
 */
record ThreadErasureTables(Statements sql, EventErasureTables events) {
  /**
   * Whether a row of {@code chat_event} has replies. Deleted ones count, because they are shown.
   */
  static final String IS_ROOT =
      "EXISTS (SELECT 1 FROM chat_event reply WHERE reply.thread = chat_event.log_index"
          + " AND reply.type = 'chat')";

  /** Whether a row of {@code chat_event} is a root or a reply. */
  static final String IN_THREAD = "type = 'chat' AND (thread IS NOT NULL OR " + IS_ROOT + ")";

  /** A root or a reply. */
  private record Member(long index, long root, long conversation) {}

  /**
   * Erases the rows of {@code chat_event} that meet a condition. Each thread among them is counted
   * again, so the caller must limit their number.
   *
   * @param index of the entry that erases
   * @return in {@code last}, only the events under erased roots, which repeat the root's text
   */
  Erased erase(long index, String condition, Object... values) throws SQLException {
    List<Member> members =
        sql.list(
            "SELECT log_index, coalesce(thread, log_index), conversation FROM chat_event WHERE "
                + condition
                + " AND "
                + IN_THREAD,
            row -> new Member(row.getLong(1), row.getLong(2), row.getLong(3)),
            values);
    if (members.isEmpty()) {
      return new Erased(events.erase(condition, values), 0);
    }
    String roots =
        among(members.stream().filter(one -> one.index() == one.root()).map(Member::root).toList());
    int erased = events.erase(condition + " AND log_index NOT" + roots, values);
    erased += events.empty("log_index" + roots);

    SortedMap<Long, Long> conversations = new TreeMap<>();
    members.forEach(one -> conversations.put(one.root(), one.conversation()));
    erased +=
        events.erase(
            "log_index" + among(conversations.keySet()) + " AND text IS NULL AND NOT " + IS_ROOT);
    var threads = new ThreadTables(sql);
    for (var thread : conversations.entrySet()) {
      threads.recount(thread.getKey(), thread.getValue(), index);
    }
    return new Erased(erased, lastUnder(roots));
  }

  private long lastUnder(String roots) throws SQLException {
    return sql.first(
            "SELECT max(log_index) FROM chat_event WHERE thread" + roots, row -> row.getLong(1))
        .orElseThrow();
  }

  /** Returns the end of a condition that a column is one of these log indexes. */
  static String among(Collection<Long> indexes) {
    // PostgreSQL refuses an empty list, and no event has the index 0.
    return indexes.isEmpty()
        ? " IN (0)"
        : indexes.stream().map(String::valueOf).collect(joining(", ", " IN (", ")"));
  }
}
