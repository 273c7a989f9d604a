package dchat.chat.message;

import dchat.chat.account.PeopleQueries;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.attention.Attention;
import dchat.chat.attention.QuietHours;
import dchat.chat.attention.Reminders;
import dchat.chat.attention.Subscriptions;
import dchat.chat.attention.UnreadIndexes;
import dchat.chat.command.Conversation;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import dchat.chat.message.ConversationHistory.DirectUnread;
import dchat.chat.message.ConversationHistory.RoomUnread;
import dchat.chat.message.ConversationHistory.Unread;
import dchat.chat.thread.UnreadThreads;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/** Counts the unread messages of an account. */
public final class UnreadCounts {
  /**
   * Only so many of the newest messages are looked at in each conversation. Programs never read,
   * and their own messages since the last read one may be half a million.
   */
  private static final int MAX_LOOKED_AT = 200;

  /**
   * When the reader has read {@code c}, has registered or joined, or has last been shut out. These
   * lower bounds are combined into one, so that the database can use the index.
   */
  private static final String BOUND =
      "(SELECT max(bound) FROM (SELECT coalesce(s.unread_after, :me) AS bound UNION ALL"
          + " SELECT m.marker UNION ALL SELECT "
          + Visibility.MISSED_UNTIL
          + ") AS bounds)";

  private static final String AFTER =
      "chat_event WHERE conversation = c.id AND type = 'chat' AND text IS NOT NULL AND log_index >";

  /** Programs that know nothing of threads see replies as messages, but the clients don't. */
  private static final String COLLAPSED = " AND thread_only IS NULL";

  private static final String IS_NEWS =
      "account IS DISTINCT FROM :me AND NOT " + EventRows.IS_IMPORTED;

  private static final String FIRST_UNREAD =
      "(SELECT log_index FROM %s c.bound %s AND %s ORDER BY log_index LIMIT 1)"
          .formatted(AFTER, COLLAPSED, IS_NEWS);

  private static final String LAST_MESSAGE =
      "(SELECT max(log_index) FROM chat_event WHERE conversation = c.id AND type = 'chat')";

  /** Then a marker of 0 would send a reader to the beginning of years that aren't unread. */
  private static final String BEGINS_WITH_IMPORT =
      "EXISTS (SELECT 1 FROM chat_mark WHERE name = 'imported' AND target = (SELECT min(log_index)"
          + " FROM chat_event WHERE conversation = c.id AND type = 'chat'))";

  private static final String JOINED = Subscriptions.joined(":me");

  private static final String COUNT =
      "(SELECT count(*) FROM (%s LIMIT :most) AS unread)".formatted(news(AFTER + BOUND));

  private static final String ALL =
      select(COUNT, "NULL", "0", " AND (c.id >= 0 OR c.last_index > 0)");

  private static final String DIRECT =
      select(COUNT, "NULL", "0", " AND c.id < 0 AND c.last_index > 0");

  private static final String OWN =
      select(
          "0",
          """
          CASE WHEN c.id < 0 THEN (SELECT string_agg(CAST(log_index AS TEXT), ',')
              FROM (%1$s ORDER BY log_index DESC LIMIT :most) AS unread)
            ELSE CAST((%1$s ORDER BY log_index DESC LIMIT 1) AS TEXT) END
          """
              .formatted(news(AFTER + BOUND + COLLAPSED)),
          """
          CASE WHEN c.id < 0 AND NOT %s THEN 0 WHEN c.indexes IS NOT NULL THEN %s - 1
            ELSE coalesce(%s, 0) END
          """
              .formatted(BEGINS_WITH_IMPORT, FIRST_UNREAD, LAST_MESSAGE),
          " AND (c.id >= 0 OR c.last_index > 0 OR s.starred = 1 OR s.level <> 'all') AND"
              + " (y.mentions > 0 OR "
              + JOINED
              + ")");

  private UnreadCounts() {}

  private static String news(String later) {
    return """
    SELECT log_index
    FROM (SELECT account, log_index FROM %s ORDER BY log_index DESC LIMIT :newest) AS chat_event
    WHERE %s
    """
        .formatted(later, IS_NEWS);
  }

  /**
   * Builds a query that either counts the unread messages or lists their indexes.
   *
   * @param read an index up to which nothing is unread, even if the marker is lower. It can use the
   *     other columns, which are computed only once
   */
  private static String select(String count, String indexes, String read, String condition) {
    return """
    WITH listed AS MATERIALIZED (
    SELECT c.id, c.name, c.created_at, c.topic, c.last_index, coalesce(m.marker, 0), %s, %s,
      c.id < 0 AND NOT EXISTS (SELECT 1 FROM chat_membership p JOIN chat_account a ON a.id = p.account
        WHERE p.conversation = c.id AND a.id <> :me AND a.deleted_at IS NULL),
      %s, s.starred, %s, y.mentions, y.first_message, %s AS bound, %s AS indexes, y.items,
      CASE WHEN s.unread_after > coalesce(s.back_index, 0) THEN s.unread_after END AS join_index
    FROM chat_conversation c
      LEFT JOIN chat_membership m ON m.conversation = c.id AND m.account = :me
      LEFT JOIN chat_subscription s ON s.conversation = c.id AND s.account = :me
      LEFT JOIN (%s) y ON y.conversation = c.id
    WHERE c.state = 'active' AND %s)
    SELECT c.*, %s AS read_until,
      CASE WHEN c.id < 0 THEN (SELECT max(log_index) FROM chat_event
        WHERE conversation = c.id AND type = 'chat' AND text IS NOT NULL) END AS last_message
    FROM listed c ORDER BY c.last_index DESC, c.id
    """
        .formatted(
            count,
            Conversations.participantsOf("c.id"),
            JOINED,
            Subscriptions.level(":me"),
            BOUND,
            indexes,
            "NULL".equals(indexes)
                ? ActivityHistory.COUNT_BY_CONVERSATION
                : ActivityHistory.UNREAD_BY_CONVERSATION,
            Visibility.ALL_KNOWN + condition,
            read);
  }

  /** Counts in all conversations that the account can see. */
  public static Unread of(Handle handle, long account) {
    return read(handle, account, ALL);
  }

  /**
   * Leaves out rooms that the account hasn't joined, unless it is mentioned there. A room has at
   * most one unread message, and its marker is right before the first unread one, even if the
   * account has never read there. Replies that are only in a thread don't count. A direct
   * conversation without messages is listed if it has a star or is muted.
   */
  public static Unread ofJoined(Handle handle, long account) {
    return read(handle, account, OWN);
  }

  static List<DirectUnread> directs(Handle handle, long account) {
    return query(handle, account, DIRECT).map((row, context) -> direct(row, account)).list();
  }

  private static Query query(Handle handle, long account, String query) {
    return handle
        .createQuery(query)
        .bind("me", account)
        .bind("newest", MAX_LOOKED_AT)
        .bind("most", ConversationHistory.MAX_UNREAD);
  }

  private static Unread read(Handle handle, long account, String query) {
    long cursor = PublicHistory.appliedIndex(handle);
    List<RoomUnread> rooms = new ArrayList<>();
    List<DirectUnread> directs = new ArrayList<>();
    query(handle, account, query)
        .map(
            (row, context) ->
                row.getLong(1) >= 0 ? rooms.add(room(row)) : directs.add(direct(row, account)))
        .list();
    return new Unread(
        cursor,
        rooms,
        directs,
        UnreadThreads.of(handle, account),
        Reminders.countUnread(handle, account),
        PeopleQueries.pausedUntil(handle, account),
        QuietHours.of(handle, account));
  }

  private static RoomUnread room(ResultSet row) throws SQLException {
    Attention attention = attention(row);
    return new RoomUnread(
        new Room(row.getString(2), row.getLong(1), row.getLong(3), row.getString(4)),
        row.getInt(7) + attention.indexes().messages().size(),
        Math.max(row.getLong(6), row.getLong("read_until")),
        row.getLong("join_index"),
        attention);
  }

  private static Attention attention(ResultSet row) throws SQLException {
    return new Attention(
        row.getBoolean(10),
        row.getLong(11) == 1,
        row.getString(12),
        row.getInt(13),
        row.getLong(14),
        UnreadIndexes.parse(row.getString("indexes"), row.getString("items")));
  }

  private static DirectUnread direct(ResultSet row, long account) throws SQLException {
    List<Conversation.With> all = Conversations.participants(row.getString(8));
    Conversation with = Conversation.among(all, account);
    String ownName =
        all.stream().filter(one -> one.partner() == account).findAny().orElseThrow().name();
    Attention attention = attention(row);
    return new DirectUnread(
        // The stored id of a pair is too large for JavaScript's numbers.
        with instanceof Conversation.With one ? one.partner() : -row.getLong(1),
        with,
        with.participants(ownName),
        all.size() > 1 && row.getBoolean(9),
        row.getLong(5),
        row.getLong("last_message"),
        row.getInt(7) + attention.indexes().messages().size(),
        Math.max(row.getLong(6), row.getLong("read_until")),
        attention);
  }
}
