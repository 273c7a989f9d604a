package dchat.chat.retention;

import static dchat.chat.retention.ThreadErasureTables.IS_ROOT;
import static dchat.chat.retention.ThreadErasureTables.among;

import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.DirectTables;
import dchat.chat.conversation.Room;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Erases messages and entries of the audit log that are too old, a part at a time.
 *
 * <p>Messages go oldest first, but a root stays while it has replies. {@code chat_expiry} records
 * how far erasure has passed such roots, so that no step has to read them again. {@link
 * #eraseAfter} finds messages whose times aren't in the order of the log.
 */
public class ExpiryTables {
  private static final int AUDIT_ENTRIES_PER_STEP = 5_000;

  private static final int EVENTS_PER_SEARCH = 10_000;

  /** The present topic of a room stays, however old it is. */
  private static final String EXCEPT_TOPIC = " AND type <> 'room_topic'";

  /**
   * Whether a row of {@code chat_event} has no replies, or only deleted ones. It doesn't ask the
   * summary, which lags behind during an import.
   */
  private static final String IS_UNANSWERED =
      "NOT EXISTS (SELECT 1 FROM chat_event reply WHERE reply.thread = chat_event.log_index"
          + " AND reply.type = 'chat' AND reply.text IS NOT NULL)";

  /** Whether anything of an expired row can go. A deleted root stays for its deleted replies. */
  private static final String CAN_GO =
      IS_UNANSWERED + " AND (text IS NOT NULL OR NOT " + IS_ROOT + ")";

  /**
   * Events that expire in the order of the log.
   *
   * @param key in {@code chat_expiry}
   * @param start the index after which they begin
   * @param rows their condition in {@code chat_event}
   */
  record Timeline(long key, long start, String rows) {
    /** The condition of an index. With any other, SQLite would read the messages of rooms, too. */
    static final Timeline DIRECT = new Timeline(-1, 0, "conversation < 0");

    static Timeline of(Room room) {
      long id = room.createdIndex();
      return new Timeline(id, id, "conversation = " + id + EXCEPT_TOPIC);
    }
  }

  /**
   * @param thread the index of its root; 0 if it isn't in a thread
   */
  private record Event(long index, long thread, boolean isDue) {}

  private final Statements sql;
  private final ThreadErasureTables threads;
  private final boolean keepsChoices;

  public ExpiryTables(Statements sql, EventErasureTables events, boolean keepsChoices) {
    this.keepsChoices = keepsChoices;
    this.sql = sql;
    threads = new ThreadErasureTables(sql, events);
  }

  /** Returns the time of the event in each room that expires next. */
  Map<String, Long> oldestByRoom() throws SQLException {
    Map<String, Long> oldest = new HashMap<>();
    sql.list(
        "SELECT name, coalesce((SELECT at FROM chat_event WHERE conversation = c.id AND log_index >"
            + " coalesce(x.passed_index, c.id)"
            + EXCEPT_TOPIC
            + " ORDER BY log_index LIMIT 1), "
            + Long.MAX_VALUE
            + ") FROM chat_conversation c LEFT JOIN chat_expiry x ON x.conversation = c.id WHERE "
            + Conversations.IS_ROOM,
        row -> oldest.put(row.getString(1), row.getLong(2)));
    return oldest;
  }

  /**
   * Erases events from before this time, oldest first, and the roots whose last replies are among
   * them.
   *
   * @param max how many of the oldest to look at
   * @param index of the entry that erases
   */
  Erased eraseOldest(Timeline timeline, long millis, int max, long index) throws SQLException {
    List<Event> oldest =
        sql.list(
            "SELECT log_index, thread, at FROM chat_event WHERE "
                + timeline.rows()
                + " AND log_index > ? ORDER BY log_index LIMIT "
                + max,
            row -> new Event(row.getLong(1), row.getLong(2), row.getLong(3) < millis),
            passed(timeline));
    List<Event> due = oldest.stream().filter(Event::isDue).toList();
    if (due.isEmpty()) {
      return Erased.NOTHING;
    }
    Erased erased = expireWithRoots(due, "at < " + millis, index);
    List<Long> first = oldest.stream().takeWhile(Event::isDue).map(Event::index).toList();
    return tidy(timeline, erased).and(pass(timeline, first));
  }

  /**
   * @param upTo the last index that was searched; {@link Long#MAX_VALUE} at the end
   */
  record Searched(long upTo, Erased erased) {}

  /**
   * Reads a part of all events, and erases some that have expired, whatever lies before them.
   *
   * @param limits the time before which the events of each timeline have expired
   */
  Searched eraseAfter(long after, Map<Timeline, Long> limits, long index) throws SQLException {
    if (limits.isEmpty()) {
      return new Searched(Long.MAX_VALUE, Erased.NOTHING);
    }
    long upTo =
        sql.first(
                "SELECT log_index FROM chat_event WHERE log_index > ? ORDER BY log_index LIMIT 1"
                    + " OFFSET "
                    + (EVENTS_PER_SEARCH - 1),
                row -> row.getLong(1),
                after)
            .orElse(Long.MAX_VALUE);
    String isOld = isOld(limits);
    // The event that has created a room stays.
    List<Event> due =
        sql.list(
            ("SELECT log_index, thread FROM chat_event WHERE log_index > ? AND log_index <= ? AND"
                    + " %s AND log_index > conversation%s AND %s ORDER BY log_index LIMIT %s")
                .formatted(isOld, EXCEPT_TOPIC, CAN_GO, ErasureTables.PART),
            row -> new Event(row.getLong(1), row.getLong(2), true),
            after,
            upTo);
    if (due.isEmpty()) {
      return new Searched(upTo, Erased.NOTHING);
    }
    Erased erased = expireWithRoots(due, isOld, index);
    return new Searched(
        due.size() < ErasureTables.PART ? upTo : due.getLast().index(),
        tidy(Timeline.DIRECT, erased));
  }

  /** Returns one condition for all timelines, for which no database would choose an index. */
  private static String isOld(Map<Timeline, Long> limits) {
    Map<Long, List<Long>> rooms = new HashMap<>();
    var condition = new StringBuilder("at < CASE");
    limits.forEach(
        (timeline, millis) -> {
          if (timeline.equals(Timeline.DIRECT)) {
            condition.append(" WHEN conversation < 0 THEN " + millis);
          } else {
            rooms.computeIfAbsent(millis, same -> new ArrayList<>()).add(timeline.key());
          }
        });
    rooms.forEach(
        (millis, ids) -> condition.append(" WHEN conversation" + among(ids) + " THEN " + millis));
    return condition + " END";
  }

  /** Returns the keys of the timelines in which roots may be left behind. */
  Set<Long> timelinesWithRoots() throws SQLException {
    return new HashSet<>(sql.list("SELECT conversation FROM chat_expiry", row -> row.getLong(1)));
  }

  /** Erases a part of the passed roots whose last replies were deleted before they expired. */
  Erased eraseAbandonedRoots(Timeline timeline, long millis, long index) throws SQLException {
    List<Long> roots =
        sql.list(
            "SELECT log_index FROM chat_event WHERE "
                + timeline.rows()
                + " AND log_index > ? AND log_index <= ? AND at < ? AND "
                + CAN_GO
                + " ORDER BY log_index LIMIT "
                + ErasureTables.PART,
            row -> row.getLong(1),
            timeline.start(),
            passed(timeline),
            millis);
    return roots.isEmpty()
        ? Erased.NOTHING
        : tidy(timeline, expire(roots, "at < " + millis, index));
  }

  private Erased expireWithRoots(List<Event> due, String isOld, long index) throws SQLException {
    Erased erased = expire(due.stream().map(Event::index).toList(), isOld, index);
    List<Long> roots = due.stream().map(Event::thread).filter(root -> root > 0).toList();
    return roots.isEmpty()
        ? erased
        : erased.and(new Erased(0, 0, located(roots))).and(expire(roots, isOld, index));
  }

  /** Must precede the erasure, which may take a direct conversation with it. */
  List<Erased.Message> located(List<Long> events) throws SQLException {
    return sql.list(
        "SELECT e.log_index, e.conversation, m.account FROM chat_event e LEFT JOIN chat_membership"
            + " m ON e.conversation < 0 AND m.conversation = e.conversation WHERE e.log_index"
            + among(events)
            + " ORDER BY 1, 3",
        row -> new Erased.Message(row.getLong(1), row.getLong(2), row.getLong(3)));
  }

  /** Erases those of these events that meet the condition and have no replies. */
  private Erased expire(List<Long> events, String isOld, long index) throws SQLException {
    // Selected once, because erasing repeats its condition for some twenty tables.
    List<Long> due =
        sql.list(
            "SELECT log_index FROM chat_event WHERE log_index%s AND %s AND %s"
                .formatted(among(events), isOld, IS_UNANSWERED),
            row -> row.getLong(1));
    if (due.isEmpty()) {
      return Erased.NOTHING;
    }
    List<Long> changed = new ArrayList<>(due);
    changed.addAll(
        sql.list(
            "SELECT log_index FROM chat_reference WHERE message" + among(due),
            row -> row.getLong(1)));
    List<Erased.Message> messages = located(changed);
    Erased erased = threads.erase(index, "log_index" + among(due));
    return erased.events() == 0
        ? Erased.NOTHING
        : erased.and(new Erased(0, Collections.max(events), messages));
  }

  /** Takes direct conversations off the lists if nothing is left of them. */
  private Erased tidy(Timeline timeline, Erased erased) throws SQLException {
    if (timeline.equals(Timeline.DIRECT) && erased.last() > 0) {
      relistDirects(erased.last());
      new DirectTables(sql).unlistErased(erased.last(), keepsChoices);
    }
    return erased;
  }

  /** After an import, the last event of a conversation may expire before earlier ones. */
  protected void relistDirects(long upTo) throws SQLException {
    for (long conversation :
        sql.list(
            "SELECT id FROM chat_conversation WHERE id < 0 AND last_index BETWEEN 1 AND ?"
                + " AND NOT EXISTS (SELECT 1 FROM chat_event WHERE log_index = last_index)",
            row -> row.getLong(1),
            upTo)) {
      new DirectTables(sql).listByLastMessage(conversation);
    }
  }

  private long passed(Timeline timeline) throws SQLException {
    return sql.first(
            "SELECT passed_index FROM chat_expiry WHERE conversation = ?",
            row -> row.getLong(1),
            timeline.key())
        .orElse(timeline.start());
  }

  /** Lets the next step begin after the first events of a timeline, if any of them has stayed. */
  private Erased pass(Timeline timeline, List<Long> first) throws SQLException {
    int roots =
        sql.first(
                "SELECT count(*) FROM chat_event WHERE log_index" + among(first),
                row -> row.getInt(1))
            .orElseThrow();
    if (roots > 0) {
      sql.update(
          "INSERT INTO chat_expiry (conversation, passed_index) VALUES (?, ?)"
              + " ON CONFLICT (conversation) DO UPDATE SET passed_index = excluded.passed_index",
          timeline.key(),
          first.getLast());
    }
    return new Erased(roots, 0);
  }

  /**
   * Erases a part of the audit log that is older than this time.
   *
   * @return whether there was any
   */
  boolean shortenAuditLog(long millis) throws SQLException {
    return sql.update(
            "DELETE FROM chat_audit WHERE log_index IN (SELECT log_index FROM"
                + " (SELECT log_index, at FROM chat_audit ORDER BY log_index LIMIT "
                + AUDIT_ENTRIES_PER_STEP
                + ") AS oldest WHERE at < ?)",
            millis)
        > 0;
  }
}
