package dchat.chat.thread;

import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** Writes who follows threads and how far they have read, in the transaction of its connection. */
public record FollowerTables(Statements sql) {

  /** The causes that make somebody follow. {@code @here} and {@code @channel} don't. */
  public static final String IS_PERSONAL = "cause IN ('mention', 'reply', 'group', 'page')";

  /** The root's author, those whom it is meant for, and everybody in a direct conversation. */
  public static final String STARTERS_IF =
      "SELECT account FROM chat_event WHERE log_index = ? UNION SELECT account FROM chat_activity"
          + " WHERE message = ? AND %s UNION SELECT account FROM chat_membership WHERE conversation"
          + " = ? AND conversation < 0";

  /** Those, without the people whom a program has paged: they would follow its alert for good. */
  static final String STARTERS =
      STARTERS_IF.formatted(
          IS_PERSONAL
              + " AND (cause <> 'page' OR EXISTS (SELECT 1 FROM chat_event e JOIN chat_account a ON"
              + " a.id = e.account WHERE e.log_index = chat_activity.message AND a.deleted_at IS"
              + " DISTINCT FROM 0 AND NOT EXISTS (SELECT 1 FROM chat_role r WHERE r.account = a.id"
              + " AND r.role = 'bot')))");

  /** Selects the newest reply that can reach the row of {@code chat_follower}, or 0. */
  private static final String NEWEST =
      "coalesce((SELECT e.log_index FROM chat_event e WHERE e.thread = chat_follower.root AND"
          + " e.log_index > chat_follower.since AND e.log_index <= %s AND e.type = 'chat' AND"
          + " e.text IS NOT NULL AND e.account IS DISTINCT FROM chat_follower.account AND "
          + ThreadColumns.isForFollowers("e")
          + " ORDER BY e.log_index DESC LIMIT 1), 0)";

  /**
   * Makes an account follow a thread, even if it has left it.
   *
   * @param since replies up to this index aren't unread
   * @return false if it follows already
   */
  public boolean follow(long root, long account, long since) throws SQLException {
    return add(root, since, true, "?", account) > 0;
  }

  /** The same, unless the account has left the thread. */
  public void followUnlessLeft(long root, long account, long since) throws SQLException {
    add(root, since, false, "?", account);
  }

  /** Adds the accounts of a query such as {@link #STARTERS}, except those who have left. */
  public void addStarters(String starters, long root, long conversation, long since)
      throws SQLException {
    add(root, since, false, starters, root, root, conversation);
  }

  /** Adds those whom a reply names since the entry at this index: the reply or its edit. */
  public void addMentioned(long root, long reply, long index) throws SQLException {
    add(
        root,
        index - 1,
        true,
        "SELECT account FROM chat_activity WHERE message = ? AND log_index = ? AND " + IS_PERSONAL,
        reply,
        index);
  }

  private int add(long root, long since, boolean evenIfLeft, String accounts, Object... values)
      throws SQLException {
    return sql.update(
        "INSERT INTO chat_follower (root, account, since, marker) SELECT ?, id, ?, ? FROM"
            + " chat_account WHERE deleted_at IS NULL AND id IN ("
            + accounts
            + ") ON CONFLICT (root, account) DO UPDATE SET since = excluded.since, marker ="
            + " excluded.marker, has_left = 0 WHERE chat_follower.since IS NULL"
            + (evenIfLeft ? "" : " AND chat_follower.has_left = 0"),
        Stream.concat(Stream.of(root, since, since), Stream.of(values)).toArray());
  }

  /** Returns false if the account has left already. */
  boolean leave(long root, long account, long index) throws SQLException {
    return sql.update(
            "INSERT INTO chat_follower (root, account, marker, has_left) VALUES (?, ?, ?, 1) ON"
                + " CONFLICT (root, account) DO UPDATE SET since = NULL, marker = excluded.marker,"
                + " last_reply = 0, has_left = 1 WHERE chat_follower.has_left = 0",
            root,
            account,
            index)
        > 0;
  }

  /** Makes a new reply unread for all followers except its author. */
  void deliver(long root, long reply, long author) throws SQLException {
    sql.update(
        "UPDATE chat_follower SET last_reply = ? WHERE root = ? AND since IS NOT NULL AND account"
            + " <> ?",
        reply,
        root,
        author);
  }

  /** Makes a reply that is no news read for the followers who have read all others. */
  public void skip(long root, long reply) throws SQLException {
    sql.update(
        "UPDATE chat_follower SET marker = ?, since = CASE last_reply WHEN 0 THEN ? ELSE since END"
            + " WHERE root = ? AND since IS NOT NULL AND last_reply <= marker AND marker < ?",
        reply,
        reply,
        root,
        reply);
  }

  /** Returns the followers that a reply has reached, whether or not they may read it. */
  List<Long> reachedBy(long reply) throws SQLException {
    return sql.list(
        "SELECT f.account FROM chat_event e JOIN chat_follower f ON f.root = e.thread WHERE"
            + " e.log_index = ? AND "
            + ThreadColumns.reaches("e"),
        row -> row.getLong(1),
        reply);
  }

  /** Goes back to an earlier reply for those whose newest one is gone. */
  void forgetMissingReplies(long root) throws SQLException {
    sql.update(
        "UPDATE chat_follower SET last_reply = "
            + NEWEST.formatted("chat_follower.last_reply")
            + " WHERE root = ? AND last_reply > 0",
        root);
  }

  /** Returns false if the marker is there already, or further. */
  boolean read(long root, long account, long marker) throws SQLException {
    return sql.update(
            "INSERT INTO chat_follower (root, account, marker) VALUES (?, ?, ?) ON CONFLICT (root,"
                + " account) DO UPDATE SET marker = excluded.marker WHERE chat_follower.marker <"
                + " excluded.marker",
            root,
            account,
            marker)
        > 0;
  }

  /** Returns false if nothing was unread up to this index. */
  boolean readAll(long account, long marker) throws SQLException {
    return sql.update(
            "UPDATE chat_follower SET marker = ? WHERE account = ? AND last_reply > marker AND"
                + " marker < ?",
            marker,
            account,
            marker)
        > 0;
  }

  /** Reads the thread that stands in the account's activity with this reply, if one does. */
  boolean readItem(long account, long reply) throws SQLException {
    return sql.update(
            "UPDATE chat_follower SET marker = last_reply WHERE account = ? AND last_reply = ? AND"
                + " marker < last_reply AND NOT EXISTS (SELECT 1 FROM chat_activity y WHERE"
                + " y.message = ? AND y.account = ?)",
            account,
            reply,
            reply,
            account)
        > 0;
  }

  /** Makes a follower's thread unread from this reply on. */
  void unreadFrom(long root, long account, long reply, long index) throws SQLException {
    String own = " WHERE root = ? AND account = ?";
    for (String column : List.of("since", "marker")) {
      sql.update(
          "UPDATE chat_follower SET " + column + " = ?" + own + " AND " + column + " >= ?",
          reply - 1,
          root,
          account,
          reply);
    }
    sql.update(
        "UPDATE chat_follower SET last_reply = " + NEWEST.formatted("?") + own,
        index,
        root,
        account);
  }

  /** Forgets all threads of a deleted account. */
  public void forget(long account) throws SQLException {
    sql.update("DELETE FROM chat_follower WHERE account = ?", account);
  }

  /** Forgets the followers of a message whose row is deleted. */
  public void forgetRoot(long root) throws SQLException {
    sql.update("DELETE FROM chat_follower WHERE root = ?", root);
  }
}
