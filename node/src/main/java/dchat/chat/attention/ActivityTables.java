package dchat.chat.attention;

import dchat.chat.conversation.Place;
import dchat.chat.conversation.Room;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes whom messages mention and reach, in the transaction of its connection. */
public record ActivityTables(Statements sql) {
  /** Accounts per statement, because each statement is a round trip to PostgreSQL. */
  private static final int CHUNK = 50;

  private static final String ACCOUNTS =
      " IN (" + String.join(", ", Collections.nCopies(CHUNK, "?")) + ")";

  /** Returns the message that an event answers or edits, and the account of its author, or 0. */
  Optional<Referred> referredBy(long index) throws SQLException {
    return sql.first(
        "SELECT m.log_index, m.account FROM chat_reference r JOIN chat_event m ON m.log_index ="
            + " r.message WHERE r.log_index = ?",
        row -> new Referred(row.getLong(1), row.getLong(2)),
        index);
  }

  record Referred(long message, long author) {}

  List<Long> listeners(Place place) throws SQLException {
    return sql.list(Audience.LISTENERS, row -> row.getLong(1), place.id());
  }

  public List<Long> membersOf(String group) throws SQLException {
    return sql.list(Audience.GROUP_MEMBERS, row -> row.getLong(1), group);
  }

  /** Returns whom a message mentions and reaches now. */
  Mentioned of(long message) throws SQLException {
    Map<Long, Cause> reached = new HashMap<>();
    sql.list(
        "SELECT account, cause FROM chat_activity WHERE message = ?",
        row -> Optional.ofNullable(reached.put(row.getLong(1), Cause.ofCode(row.getString(2)))),
        message);
    List<String> names =
        sql.first(
                "SELECT text FROM chat_mention WHERE message = ?",
                row -> List.of(row.getString(1).split(",")),
                message)
            .orElse(List.of());
    return new Mentioned(names, reached, Optional.empty());
  }

  void setNames(long message, List<String> names, long index) throws SQLException {
    sql.update("DELETE FROM chat_mention WHERE message = ?", message);
    if (!names.isEmpty()) {
      sql.update(
          "INSERT INTO chat_mention (message, log_index, text) VALUES (?, ?, ?)",
          message,
          index,
          String.join(",", names));
    }
  }

  /** Gives these accounts an unread item. */
  public void add(List<Long> accounts, Place place, long message, Cause cause, long index)
      throws SQLException {
    update(
        "INSERT INTO chat_activity (account, message, conversation, cause, log_index, is_read,"
            + " thread) SELECT id, ?, ?, ?, ?, 0, (SELECT thread FROM chat_event WHERE log_index ="
            + " ? AND thread_only = 1) FROM chat_account WHERE id",
        accounts,
        message,
        place.id(),
        cause.code(),
        index,
        message);
  }

  /** Replaces what a new message is to these accounts by a page. */
  public void call(List<Long> accounts, Place place, long message) throws SQLException {
    remove(accounts, message);
    add(accounts, place, message, Cause.PAGE, message);
  }

  /** Marks the rounds of a thread as read for everybody. */
  public void readRounds(long root) throws SQLException {
    // CROSS JOIN keeps SQLite from beginning with the rounds of all threads.
    sql.update(
        "UPDATE chat_activity SET is_read = 1 WHERE message IN (SELECT e.log_index FROM chat_event"
            + " e CROSS JOIN chat_mark k WHERE k.name = 'round' AND k.target = e.log_index AND"
            + " e.thread = ?)",
        root);
  }

  void setCause(List<Long> accounts, long message, Cause cause) throws SQLException {
    update(
        "UPDATE chat_activity SET cause = ? WHERE message = ? AND account",
        accounts,
        cause.code(),
        message);
  }

  void remove(List<Long> accounts, long message) throws SQLException {
    update("DELETE FROM chat_activity WHERE message = ? AND account", accounts, message);
  }

  /** Runs a statement that ends with a column of accounts. */
  private void update(String statement, List<Long> accounts, Object... values) throws SQLException {
    for (int first = 0; first < accounts.size(); first += CHUNK) {
      List<Object> all = new ArrayList<>(List.of(values));
      for (int i = first; i < first + CHUNK; i++) {
        all.add(accounts.get(Math.min(i, accounts.size() - 1)));
      }
      sql.update(statement + ACCOUNTS, all.toArray());
    }
  }

  void forgetBeingAdded(Place place, long account) throws SQLException {
    sql.update(
        "DELETE FROM chat_activity WHERE account = ? AND conversation = ? AND cause = 'added'",
        account,
        place.id());
  }

  /**
   * Marks the items as read that a marker passes. An edit of a message that was read before stays
   * unread until the marker passes the edit.
   *
   * @param seen the reader doesn't know of later edits, so their items stay unread
   */
  void readBetween(Place place, long account, long after, long upTo, long seen)
      throws SQLException {
    sql.update(
        "UPDATE chat_activity SET is_read = 1 WHERE account = ? AND conversation = ? AND is_read ="
            + " 0 AND thread IS NULL AND (log_index <= ? OR message > ? AND message <= ? OR cause ="
            + " 'added') AND (log_index = message OR log_index <= ?)",
        account,
        place.id(),
        upTo,
        after,
        upTo,
        seen);
  }

  /** Returns false if there is no such unread item. */
  boolean read(long account, long index) throws SQLException {
    return sql.update(
            "UPDATE chat_activity SET is_read = 1 WHERE account = ? AND log_index = ? AND is_read ="
                + " 0",
            account,
            index)
        > 0;
  }

  /** Returns false if no item has changed. */
  boolean unreadFrom(Place place, long account, long message) throws SQLException {
    return sql.update(
            "UPDATE chat_activity SET is_read = 0 WHERE account = ? AND log_index >= ? AND message"
                + " >= ? AND conversation = ? AND is_read = 1 AND cause <> 'added' AND thread IS"
                + " NULL",
            account,
            message,
            message,
            place.id())
        > 0;
  }

  /**
   * Reads the items of a thread's replies up to this one. Returns false if none was unread.
   *
   * @param seen as in {@link #readBetween}
   */
  public boolean readThread(long account, long root, long upTo, long seen) throws SQLException {
    return sql.update(
            "UPDATE chat_activity SET is_read = 1 WHERE account = ? AND is_read = 0 AND log_index >"
                + " ? AND message <= ? AND (SELECT e.thread FROM chat_event e WHERE e.log_index ="
                + " chat_activity.message) = ? AND (log_index = message OR log_index <= ?)",
            account,
            root,
            upTo,
            root,
            seen)
        > 0;
  }

  /** The same for all items up to this index that are only in a thread. */
  public boolean readThreads(long account, long upTo) throws SQLException {
    return sql.update(
            "UPDATE chat_activity SET is_read = 1 WHERE account = ? AND is_read = 0 AND log_index"
                + " <= ? AND thread IS NOT NULL",
            account,
            upTo)
        > 0;
  }

  public void unreadInThread(long account, long root, long from) throws SQLException {
    sql.update(
        "UPDATE chat_activity SET is_read = 0 WHERE account = ? AND is_read = 1 AND log_index >= ?"
            + " AND message >= ? AND thread = ?",
        account,
        from,
        from,
        root);
  }

  /** A room is public again, and its older messages have lost the edits of its private time. */
  public void undoPrivateEdits(Room room) throws SQLException {
    String edited =
        " WHERE message IN (SELECT e.log_index FROM chat_conversation c JOIN chat_event e ON"
            + " e.conversation = c.id WHERE c.id = ? AND e.type = 'chat' AND e.log_index <"
            + " c.private_from) AND log_index > (SELECT private_from FROM chat_conversation WHERE"
            + " id = ?)";
    long id = room.createdIndex();
    sql.update("DELETE FROM chat_mention" + edited, id, id);
    sql.update("DELETE FROM chat_activity" + edited, id, id);
  }

  /** Lets the items of a message follow it to another conversation. */
  public void move(long message, Place place) throws SQLException {
    sql.update("UPDATE chat_activity SET conversation = ? WHERE message = ?", place.id(), message);
  }
}
