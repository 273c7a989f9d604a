package dchat.chat.retention;

import dchat.chat.conversation.Conversations;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;

/** Removes what earlier versions left behind when they erased messages and rooms. */
final class LeftoverTables {

  private final Statements sql;

  LeftoverTables(Statements sql) {
    this.sql = sql;
  }

  /**
   * Removes rows that belong to nothing, in a range of log indexes. Accounts and rooms have the
   * index of the entry that created them.
   */
  void sweep(long after, long upTo) throws SQLException {
    for (String column : List.of("log_index", "message")) {
      sql.update(
          "DELETE FROM chat_reference WHERE log_index > ? AND log_index <= ?"
              + " AND NOT EXISTS (SELECT 1 FROM chat_event e WHERE e.log_index = chat_reference.%1$s)"
                  .formatted(column),
          after,
          upTo);
    }
    sql.update(
        "DELETE FROM chat_detached_marker WHERE account > ? AND account <= ? AND room NOT IN"
            + " (SELECT name FROM chat_conversation)",
        after,
        upTo);
    // Earlier versions kept every topic that a room had.
    sql.update(
        "DELETE FROM chat_event WHERE type = 'room_topic' AND log_index > ? AND log_index <= ?"
            + " AND conversation IN (SELECT id FROM chat_conversation c WHERE "
            + Conversations.IS_ROOM
            + ") AND EXISTS (SELECT 1 FROM chat_event later WHERE later.conversation ="
            + " chat_event.conversation AND later.log_index > chat_event.log_index AND later.type ="
            + " 'room_topic')",
        after,
        upTo);
    sql.update(
        "DELETE FROM chat_room_notice WHERE room > ? AND room <= ? AND room NOT IN (SELECT id FROM"
            + " chat_conversation)",
        after,
        upTo);
    sql.update(
        "DELETE FROM chat_report WHERE log_index > ? AND log_index <= ?"
            + " AND message_index NOT IN (SELECT log_index FROM chat_event)"
            + EventErasureTables.REPORT_IS_EMPTY,
        after,
        upTo);
  }
}
