package dchat.chat.thread;

import dchat.chat.conversation.Visibility;
import dchat.chat.message.MessageDetails.Quote;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Selects and reads the {@link Threading} of a row of {@code chat_event}. */
public final class ThreadColumns {

  /**
   * Selects the root's index, its beginning, and {@code thread_only}; an empty text if {@code :me}
   * may not read the root.
   */
  private static final String ROOT =
      """
      (SELECT CASE WHEN %s THEN m.log_index || ' ' || coalesce(chat_event.thread_only, 0) || ' '
          || m.id || ' ' || m.author || ' ' || coalesce(substr(m.text, 1, %d), '') ELSE '' END
        FROM chat_event m WHERE m.log_index = chat_event.thread)\
      """
          .formatted(Visibility.readableMessage("m"), Quote.MAX_CHARACTERS);

  /**
   * A thread that the reader doesn't follow has new replies if the last one came after the reader
   * has read the thread or, if that never happened, the conversation. A page's rounds and notices
   * don't count.
   */
  private static final String IS_NEW =
      """
      CASE WHEN t.root IS NULL OR chat_event.thread IS NOT NULL THEN FALSE
        WHEN f.since IS NOT NULL THEN f.last_reply > f.marker
        ELSE :me > 0 AND (SELECT l.log_index FROM chat_event l
            WHERE l.thread = t.root AND l.log_index <= t.last_reply AND l.type = 'chat'
              AND l.text IS NOT NULL AND %s
            ORDER BY l.log_index DESC LIMIT 1) > coalesce(f.marker,
            (SELECT nullif(own.marker, 0) FROM chat_membership own
              WHERE own.conversation = t.place AND own.account = :me), :me)
          AND NOT EXISTS (SELECT 1 FROM chat_event l
            WHERE l.log_index = t.last_reply AND l.account = :me)
          AND NOT EXISTS (SELECT 1 FROM chat_mark WHERE name = 'imported' AND target = t.last_reply)
      END\
      """
          .formatted(isForFollowers("l"));

  /** The subqueries hide columns that {@code chat_event} has too, which callers don't qualify. */
  private static final String FROM =
      """
       FROM chat_event LEFT JOIN (SELECT root, conversation AS place, replies, last_reply, authors,
        state, changed_index FROM chat_thread) t
        ON t.root = coalesce(chat_event.thread, chat_event.log_index)
      """
          + ThreadSummary.WITH_PAGE;

  /** The last columns and the tables for lists of events, without what the reader follows. */
  public static final String SHARED =
      ROOT + ", t.root, FALSE, FALSE, " + ThreadSummary.COLUMNS + FROM;

  /** The same, with whether {@code :me} follows the thread and has read it. */
  public static final String PERSONAL =
      """
      %s, t.root, f.since IS NOT NULL, %s, %s %s
      LEFT JOIN (SELECT root, since, marker, last_reply FROM chat_follower WHERE account = :me) f
        ON f.root = t.root
      """
          .formatted(ROOT, IS_NEW, ThreadSummary.COLUMNS, FROM);

  private ThreadColumns() {}

  /** Returns the condition that the reply with this alias has reached {@code :me} as a follower. */
  public static String reachesMe(String reply) {
    return "EXISTS (SELECT 1 FROM chat_follower f WHERE f.root = %s.thread AND f.account = :me AND %s)"
        .formatted(reply, reaches(reply));
  }

  /** Returns the condition that the reply with this alias has reached the follower {@code f}. */
  static String reaches(String reply) {
    return ("%1$s.log_index > f.since AND %1$s.log_index <= f.last_reply AND %1$s.account IS"
            + " DISTINCT FROM f.account AND %1$s.type = 'chat' AND %1$s.text IS NOT NULL AND %2$s")
        .formatted(reply, isForFollowers(reply));
  }

  /** Returns the condition that this reply isn't a page's round or notice. */
  static String isForFollowers(String reply) {
    return """
    (%1$s.author <> 'dchat' OR NOT EXISTS (SELECT 1 FROM chat_mark
      WHERE name IN ('round', 'pageNotice') AND target = %1$s.log_index))\
    """
        .formatted(reply);
  }

  /**
   * Reads the columns from this one on.
   *
   * @param index the event's
   */
  public static Threading read(ResultSet row, int column, long index) throws SQLException {
    String root = row.getString(column);
    boolean hasThread = row.getLong(column + 1) > 0;
    if (root == null ? !hasThread : root.isEmpty()) {
      return Threading.NONE;
    }
    ThreadSummary summary =
        hasThread ? ThreadSummary.read(row, column + 4) : ThreadSummary.empty(index);
    if (root == null) {
      return new Threading.Root(summary, row.getBoolean(column + 2), row.getBoolean(column + 3));
    }
    String[] parts = root.split(" ", 3);
    return new Threading.Within(
        Long.parseLong(parts[0]), Quote.stored(parts[2]), parts[1].equals("1"), summary);
  }
}
