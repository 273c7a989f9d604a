package dchat.chat.retention;

import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.DirectTables;
import dchat.chat.conversation.Room;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Erases messages and entries of the audit log that are too old, a part at a time. */
public class ExpiryTables {
  /** The condition of an index. With any other, SQLite would read the messages of rooms, too. */
  private static final String DIRECT = "chat_event WHERE conversation < 0";

  /** The present topic of a room stays, however old it is. */
  private static final String EXCEPT_TOPIC = " AND type <> 'room_topic'";

  private static final int AUDIT_ENTRIES_PER_STEP = 5_000;

  private final Statements sql;
  private final EventErasureTables events;

  public ExpiryTables(Statements sql, EventErasureTables events) {
    this.sql = sql;
    this.events = events;
  }

  /** Returns the time of the oldest event in each room, besides its creation and its topic. */
  Map<String, Long> oldestByRoom() throws SQLException {
    Map<String, Long> oldest = new HashMap<>();
    sql.list(
        "SELECT name, coalesce((SELECT at FROM chat_event WHERE conversation = c.id AND log_index >"
            + " c.id"
            + EXCEPT_TOPIC
            + " ORDER BY log_index LIMIT 1), "
            + Long.MAX_VALUE
            + ") FROM chat_conversation c WHERE "
            + Conversations.IS_ROOM,
        row -> oldest.put(row.getString(1), row.getLong(2)));
    return oldest;
  }

  /** How many events were erased, and the index of the last one. */
  record Erased(int events, long last) {}

  /**
   * Erases events of a room from before this time, oldest first. The oldest must be one of them.
   *
   * @param max how many of the oldest to look at
   */
  Erased eraseOldest(Room room, long millis, int max) throws SQLException {
    long last =
        lastOfOldest(
                "chat_event WHERE conversation = ? AND log_index > ?" + EXCEPT_TOPIC,
                max,
                millis,
                room.createdIndex(),
                room.createdIndex())
            .orElseThrow();
    int erased =
        events.erase(
            "conversation = ? AND log_index > ? AND log_index <= ? AND at < ?" + EXCEPT_TOPIC,
            room.createdIndex(),
            room.createdIndex(),
            last,
            millis);
    return new Erased(erased, last);
  }

  /**
   * Erases direct messages from before this time, oldest first.
   *
   * @return the index of the last one, or empty if there was none
   */
  OptionalLong eraseOldestDirect(long millis) throws SQLException {
    OptionalLong last = lastOfOldest(DIRECT, ErasureTables.PART, millis);
    if (last.isPresent()) {
      events.erase(
          "log_index IN (SELECT log_index FROM "
              + DIRECT
              + " ORDER BY log_index LIMIT "
              + ErasureTables.PART
              + ") AND at < ?",
          millis);
      new DirectTables(sql).unlistErased(last.getAsLong());
    }
    return last;
  }

  /**
   * @param rows a table with the condition for its rows
   */
  private OptionalLong lastOfOldest(String rows, int max, long millis, Object... values)
      throws SQLException {
    List<Object> all = new ArrayList<>(List.of(values));
    all.add(millis);
    long last =
        sql.first(
                "SELECT max(log_index) FROM (SELECT log_index, at FROM "
                    + rows
                    + " ORDER BY log_index LIMIT "
                    + max
                    + ") AS oldest WHERE at < ?",
                row -> row.getLong(1),
                all.toArray())
            .orElse(0L);
    return last == 0 ? OptionalLong.empty() : OptionalLong.of(last);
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
