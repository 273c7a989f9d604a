package dchat.chat.conversation;

import dchat.chat.moderation.ModerationTables;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Writes which public rooms limited accounts see, in the transaction of its connection. That is
 * separate from being admitted, which would also show what was written while a room was private.
 */
public record LimitedRoomTables(Statements sql) {

  /** Returns {@link Room#excluded} for each room's id. Most rooms share one set. */
  Function<Long, Set<Long>> excluded() throws SQLException {
    Set<Long> all = new ModerationTables(sql).limited().ids();
    Map<Long, Set<Long>> byRoom = new HashMap<>();
    sql.list(
        "SELECT conversation, account FROM chat_limited_room",
        row ->
            byRoom
                .computeIfAbsent(row.getLong(1), room -> new HashSet<>(all))
                .remove(row.getLong(2)));
    return room -> Set.copyOf(byRoom.getOrDefault(room, all));
  }

  /** Returns the ids of an account's rooms, including those that are private or deleted now. */
  public Set<Long> of(long account) throws SQLException {
    return Set.copyOf(
        sql.list(
            "SELECT conversation FROM chat_limited_room WHERE account = ?",
            row -> row.getLong(1),
            account));
  }

  void add(long account, long room) throws SQLException {
    sql.update(
        "INSERT INTO chat_limited_room (account, conversation) VALUES (?, ?)", account, room);
  }

  void recordChange(long account, long room, long by, long removed) throws SQLException {
    forgetAddition(account, room);
    sql.update(
        "INSERT INTO chat_limited_addition (account, conversation, added_by, removed)"
            + " VALUES (?, ?, ?, ?)",
        account,
        room,
        by,
        removed);
  }

  void forgetAddition(long account, long room) throws SQLException {
    sql.update(
        "DELETE FROM chat_limited_addition WHERE account = ? AND conversation = ?", account, room);
  }

  void remove(long account, long room) throws SQLException {
    sql.update(
        "DELETE FROM chat_limited_room WHERE account = ? AND conversation = ?", account, room);
    new MembershipTables(sql).revokeBeyondLimit(account);
  }

  /** Replaces all public rooms of an account. */
  public void set(long account, Set<Long> rooms) throws SQLException {
    sql.update("DELETE FROM chat_limited_room WHERE account = ?", account);
    for (long room : new TreeSet<>(rooms)) {
      add(account, room);
    }
    new MembershipTables(sql).revokeBeyondLimit(account);
  }

  /** Returns the limited accounts that were added to a room, and may have lost it since. */
  List<Long> addedTo(long room) throws SQLException {
    return sql.list(
        "SELECT account FROM chat_limited_room WHERE conversation = ? ORDER BY account",
        row -> row.getLong(1),
        room);
  }

  /** Keeps the limited members in a private room that becomes public. */
  void keepMembers(long room) throws SQLException {
    sql.update(
        """
        INSERT INTO chat_limited_room (account, conversation)
        SELECT account, conversation FROM chat_membership
        WHERE conversation = ? AND admitted = 1 AND account IN (SELECT account FROM chat_limited)
        ON CONFLICT (account, conversation) DO NOTHING
        """,
        room);
  }
}
