package dchat.chat.retention;

import dchat.chat.account.Accounts;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.DeletedRoomTables;
import dchat.chat.conversation.DirectTables;
import dchat.chat.conversation.MembershipTables;
import dchat.chat.conversation.Room;
import dchat.chat.file.FileTables;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Erases rows permanently, a limited number at a time, in the transaction of its connection. */
public class ErasureTables {
  /** The number of log entries that one transaction searches, or messages that it erases. */
  protected static final int STEP = 5_000;

  private static final String NAME = "(SELECT name FROM chat_account WHERE id = ?)";

  /** The number of events that one transaction erases, so that others hardly wait. */
  static final int PART = 100;

  protected final Statements sql;

  public ErasureTables(Statements sql) {
    this.sql = sql;
  }

  /** Erases what is stored about a person besides messages. */
  void erase(long account) throws SQLException {
    for (String table : List.of("chat_reset", "chat_session", "chat_push", "chat_reaction")) {
      sql.update("DELETE FROM " + table + " WHERE account = ?", account);
    }
    sql.update(
        "DELETE FROM chat_reported WHERE report IN (SELECT id FROM chat_report WHERE reporter = ?)",
        account);
    sql.update("DELETE FROM chat_report WHERE reporter = ?", account);
    sql.update("DELETE FROM chat_restriction WHERE subject = 'account' AND account = ?", account);
    sql.update(
        "UPDATE chat_audit SET actor = ?, address = '' WHERE account = ?",
        "account " + account,
        account);
    sql.update(
        "UPDATE chat_audit SET target = ?, reason = '' WHERE subject = ?",
        "account " + account,
        account);
    FileTables.erasePicture(sql, account);
  }

  /**
   * An account or a guest whose messages must be erased.
   *
   * @param account 0 to remove what earlier versions left behind when they erased messages and
   *     rooms; {@link #GUEST} for a guest
   * @param guest the name of the guest
   */
  record Task(long index, long account, long doneIndex, Optional<String> guest) {}

  private static final long GUEST = -1;

  void sweepLater(long index) throws SQLException {
    eraseMessagesLater(0, index);
  }

  void eraseMessagesLater(long account, long index) throws SQLException {
    sql.update(
        "INSERT INTO chat_erasure (log_index, account, done_index) VALUES (?, ?, 0)",
        index,
        account);
  }

  void eraseGuestLater(String name, long index) throws SQLException {
    eraseMessagesLater(GUEST, index);
    sql.update("INSERT INTO chat_erased_guest (log_index, name) VALUES (?, ?)", index, name);
  }

  Optional<Task> firstTask() throws SQLException {
    return sql.first(
        "SELECT e.log_index, account, done_index, name FROM chat_erasure e"
            + " LEFT JOIN chat_erased_guest g ON g.log_index = e.log_index"
            + " ORDER BY e.log_index LIMIT 1",
        row ->
            new Task(
                row.getLong(1),
                row.getLong(2),
                row.getLong(3),
                Optional.ofNullable(row.getString(4))));
  }

  /**
   * Continues a task. Searches the log in order, because there is no index by author.
   *
   * @return whether everything is erased now, including the name
   */
  boolean proceed(Task task) throws SQLException {
    long upTo = Math.min(task.index(), task.doneIndex() + 10 * STEP);
    if (task.account() == 0) {
      sweep(task.doneIndex(), upTo);
      finish(task, upTo);
      return false;
    }
    if (task.guest().isPresent()) {
      return proceed(task, task.guest().get(), upTo);
    }
    if (task.doneIndex() == 0) {
      eraseTopics(task.account());
    }
    eraseEvents(
        "account = ? AND log_index > ? AND log_index <= ? AND type NOT LIKE 'room%'",
        task.account(), task.doneIndex(), upTo);
    new DirectTables(sql).eraseEmpty();
    if (!finish(task, upTo)) {
      return false;
    }
    FileTables.eraseUnsent(sql, task.account());
    eraseTraces(task.account());
    for (String name :
        List.of(
            "chat_invitation SET made_by = ? WHERE made_by = " + NAME,
            "chat_audit SET reason = 'invited by ' || ? WHERE action = 'register'"
                + " AND reason = 'invited by ' || "
                + NAME,
            "chat_room_notice SET author = ? WHERE author = " + NAME,
            "chat_event SET author = ? WHERE account = ?",
            "chat_reported SET author = ? WHERE account = ?",
            "chat_account SET name = ? WHERE id = ?")) {
      sql.update("UPDATE " + name, "account-" + task.account(), task.account());
    }
    return true;
  }

  private boolean proceed(Task task, String guest, long upTo) throws SQLException {
    String byGuest = "account IS NULL AND lower(author) = lower(?)";
    eraseEvents(
        byGuest + " AND log_index > ? AND log_index <= ? AND type NOT LIKE 'room%'",
        guest,
        task.doneIndex(),
        upTo);
    if (!finish(task, upTo)) {
      return false;
    }
    sql.update(
        "UPDATE chat_event SET author = ? WHERE log_index <= ? AND " + byGuest,
        "guest-" + task.index(),
        task.index(),
        guest);
    sql.update("DELETE FROM chat_erased_guest WHERE log_index = ?", task.index());
    return true;
  }

  protected void eraseTraces(long account) throws SQLException {
    new MembershipTables(sql).removeFromRooms(account);
    eraseNameInRooms(account);
    reserveName(account);
  }

  /** Erases topics that this account has set, including those that rooms still have. */
  protected void eraseTopics(long account) throws SQLException {
    String topics = "chat_event WHERE type = 'room_topic' AND account = ?";
    sql.update(
        "UPDATE chat_conversation SET topic = '' WHERE (name, topic) IN (SELECT %s, text FROM %s)"
            .formatted(Conversations.ROOM_NOW, topics),
        account);
    sql.update("DELETE FROM " + topics, account);
  }

  /**
   * Some events of rooms have the name of their author, but not the account. Only events from the
   * account's lifetime belong to it, because others may have used the name before and after.
   */
  private void eraseNameInRooms(long account) throws SQLException {
    sql.update(
        "UPDATE chat_event SET author = ? WHERE account IS NULL AND type LIKE 'room%'"
            + " AND log_index > ? AND author = "
            + NAME
            + " AND at <= (SELECT deleted_at FROM chat_account WHERE id = ?)",
        "account-" + account,
        account,
        account,
        account);
  }

  /** Others would mistake a new user of the name for the erased person. */
  private void reserveName(long account) throws SQLException {
    record Former(String name, long deletedAt) {}
    Optional<Former> former =
        sql.first(
            "SELECT name, deleted_at FROM chat_account WHERE id = ?",
            row -> new Former(row.getString(1), row.getLong(2)),
            account);
    if (former.isPresent()) {
      sql.update(
          "INSERT INTO chat_reserved_name (hash, deleted_at) VALUES (?, ?)"
              + " ON CONFLICT (hash) DO UPDATE SET deleted_at = excluded.deleted_at",
          Accounts.hash(former.get().name()),
          former.get().deletedAt());
    }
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
                + STEP
                + ") AS oldest WHERE at < ?)",
            millis)
        > 0;
  }

  void freeNamesDeletedBefore(long millis) throws SQLException {
    sql.update("DELETE FROM chat_reserved_name WHERE deleted_at < ?", millis);
  }

  /** Returns whether a deleted account still has its name. */
  boolean isFormer(long account) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_account WHERE id = ? AND deleted_at IS NOT NULL AND name <> ?",
        account,
        "account-" + account);
  }

  /** Stores how far a task is done, and returns whether it is complete. */
  private boolean finish(Task task, long upTo) throws SQLException {
    if (upTo < task.index()) {
      sql.update("UPDATE chat_erasure SET done_index = ? WHERE log_index = ?", upTo, task.index());
      return false;
    }
    sql.update("DELETE FROM chat_erasure WHERE log_index = ?", task.index());
    return true;
  }

  /**
   * Removes rows that belong to nothing, in a range of log indexes. Accounts and rooms have the
   * index of the entry that created them.
   */
  private void sweep(long after, long upTo) throws SQLException {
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
            + REPORT_IS_EMPTY,
        after,
        upTo);
  }

  /** Reports from earlier versions contain no message, so they are useless without it. */
  private static final String REPORT_IS_EMPTY = " AND id NOT IN (SELECT report FROM chat_reported)";

  /**
   * Erases a part of a deleted room's messages, and finally the room itself.
   *
   * @return whether the room is erased completely
   */
  boolean eraseRoom(DeletedRoomTables.Deleted room) throws SQLException {
    int part = partOfRoom();
    long id = room.createdIndex();
    // The creation and the deletion of a public room stay.
    int kept = room.wasPrivate() ? 0 : 1;
    int erased =
        eraseEvents(
            "log_index IN (SELECT log_index FROM chat_event WHERE conversation = ?"
                + " AND log_index BETWEEN ? AND ? ORDER BY log_index LIMIT "
                + part
                + ")",
            id,
            id + kept,
            room.deletedIndex() - kept);
    if (erased == part) {
      return false;
    }
    new DeletedRoomTables(sql).remove(id, room.wasPrivate());
    sql.update("DELETE FROM chat_membership WHERE conversation = ?", id);
    sql.update("DELETE FROM chat_subscription WHERE conversation = ?", id);
    sql.update(
        "DELETE FROM chat_activity WHERE message IN (SELECT log_index FROM chat_room_notice WHERE"
            + " room = ?)",
        id);
    eraseNotices(id);
    return true;
  }

  protected int partOfRoom() {
    return PART;
  }

  protected void eraseNotices(long room) throws SQLException {
    sql.update("DELETE FROM chat_room_notice WHERE room = ?", room);
  }

  /** The condition of an index. With any other, SQLite would read the messages of rooms, too. */
  private static final String DIRECT = "chat_event WHERE conversation < 0";

  /** The present topic of a room stays, however old it is. */
  private static final String EXCEPT_TOPIC = " AND type <> 'room_topic'";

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
        eraseEvents(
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
    OptionalLong last = lastOfOldest(DIRECT, PART, millis);
    if (last.isPresent()) {
      eraseEvents(
          "log_index IN (SELECT log_index FROM "
              + DIRECT
              + " ORDER BY log_index LIMIT "
              + PART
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

  protected int eraseEvents(String condition, Object... values) throws SQLException {
    eraseChanges("SELECT log_index FROM chat_event WHERE " + condition, values);
    return sql.update("DELETE FROM chat_event WHERE " + condition, values);
  }

  /**
   * Erases files, replaced texts, reactions and marks of these messages, and what refers to them.
   */
  private void eraseChanges(String messages, Object... values) throws SQLException {
    FileTables.eraseOf(sql, messages, values);
    erase(
        List.of(
            "chat_edit.message",
            "chat_reaction.message",
            "chat_mark.target",
            "chat_mention.message",
            "chat_activity.message",
            "chat_saved.message"),
        messages,
        values);
    eraseReferences(messages, values);
  }

  protected void eraseReferences(String messages, Object... values) throws SQLException {
    sql.update(
        "DELETE FROM chat_report WHERE message_index IN (" + messages + ")" + REPORT_IS_EMPTY,
        values);
    erase(List.of("chat_reference.message", "chat_reference.log_index"), messages, values);
  }

  private void erase(List<String> columns, String messages, Object... values) throws SQLException {
    for (String column : columns) {
      String[] names = column.split("\\.");
      sql.update(
          "DELETE FROM " + names[0] + " WHERE " + names[1] + " IN (" + messages + ")", values);
    }
  }
}
