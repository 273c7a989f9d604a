package dchat.export;

import dchat.chat.conversation.Visibility;
import dchat.storage.Statements;
import java.sql.SQLException;

/**
 * Decides which messages and files are exported, and fills two tables with them.
 *
 * <p>In {@code export_message}, {@code conversation} and {@code secret} name the channel. Messages
 * are secret if only those who were admitted to a public room may read them. A thread can't span
 * channels or lack its root, so {@code root} is its first message in the same channel. Mattermost
 * identifies and sorts posts by time, so {@code at} is unique in a channel, and not before the
 * root's.
 */
final class Selection {
  /** Whether the row {@code e} of {@code chat_event} is a message that wasn't deleted. */
  static final String IS_MESSAGE = "e.type = 'chat' AND e.text IS NOT NULL";

  /** Whether an erasure of its author was under way, which the cluster would have completed. */
  static final String IS_BEING_ERASED =
      """
      EXISTS (SELECT 1 FROM chat_erasure x LEFT JOIN chat_erased_guest g USING (log_index)
        WHERE x.done_index < x.log_index AND e.log_index <= x.log_index
        AND (e.account = x.account OR e.account IS NULL AND lower(e.author) = lower(g.name)))\
      """;

  /** The topic of a row of {@code chat_conversation}, unless its author is being erased. */
  static final String TOPIC =
      """
      CASE WHEN (id, topic) IN (SELECT conversation, text FROM chat_event
        WHERE type = 'room_topic' AND account IN (SELECT account FROM chat_erasure))
      THEN '' ELSE topic END\
      """;

  /** The reason of the row {@code u} of {@code chat_audit}, without an inviter's erased name. */
  static final String REASON =
      """
      coalesce((SELECT 'invited by account-' || a.id
        FROM chat_erasure x JOIN chat_account a ON a.id = x.account
        WHERE u.action IN ('register', 'accept-invitation')
          AND u.reason = 'invited by ' || a.name), u.reason)\
      """;

  /** The last step adds the fewest milliseconds that make each time later than the one before. */
  private static final String MESSAGES =
      """
      WITH kept AS (
        SELECT e.log_index, e.conversation, c.kind = 'public' AND %s AS secret,
          coalesce(e.thread, e.log_index) AS thread, e.at
        FROM chat_event e NOT INDEXED CROSS JOIN chat_conversation c ON c.id = e.conversation
        WHERE %s AND c.state <> 'deleted' AND NOT %s),
      threaded AS (
        SELECT log_index, conversation, secret, first_value(log_index) OVER w AS root,
          max(1, at, first_value(at) OVER w) AS at
        FROM kept WINDOW w AS (PARTITION BY conversation, secret, thread ORDER BY log_index)),
      numbered AS (
        SELECT *, row_number() OVER (PARTITION BY conversation, secret ORDER BY at, log_index) AS n
        FROM threaded)
      INSERT INTO export_message
      SELECT log_index, conversation, secret, root, n + max(at - n)
        OVER (PARTITION BY conversation, secret ORDER BY n ROWS UNBOUNDED PRECEDING)
      FROM numbered\
      """
          .formatted(Visibility.secret("e.log_index"), IS_MESSAGE, IS_BEING_ERASED);

  /** A part has no bytes if no node had a good copy when the backup was made. */
  private static final String FILES =
      """
      CREATE TABLE export_file AS
      SELECT f.log_index, f.message, f.place, f.name, f.size
      FROM chat_file f JOIN export_message m ON m.log_index = f.message
      WHERE f.size = (SELECT sum(p.size) FROM export_part p WHERE p.file = f.log_index)\
      """;

  private Selection() {}

  static void make(Statements sql) throws SQLException {
    sql.execute(
        "CREATE TABLE export_message (log_index INTEGER PRIMARY KEY, conversation INTEGER,"
            + " secret INTEGER, root INTEGER, at INTEGER)");
    sql.execute(MESSAGES);
    sql.execute("CREATE INDEX export_order ON export_message (conversation, secret, root, at)");
    sql.execute(FILES);
    sql.execute("CREATE INDEX export_file_by_message ON export_file (message, place)");
  }
}
