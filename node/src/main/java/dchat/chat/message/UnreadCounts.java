package dchat.chat.message;

import dchat.chat.command.Conversation;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import dchat.chat.message.ConversationHistory.DirectUnread;
import dchat.chat.message.ConversationHistory.RoomUnread;
import dchat.chat.message.ConversationHistory.Unread;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Counts the unread messages of an account. */
final class UnreadCounts {
  /**
   * Only so many of the newest messages are looked at in each conversation. Programs never read,
   * and their own messages since the last read one may be half a million.
   */
  private static final int MAX_LOOKED_AT = 200;

  /** Counts only messages since the reader has registered, and has last been shut out. */
  private static final String COUNT =
      "(SELECT count(*) FROM (SELECT 1 FROM (SELECT account, log_index FROM chat_event"
          + " WHERE conversation = c.id AND type = 'chat' AND text IS NOT NULL"
          // Combine the lower bounds into one, so that the database can use the index.
          + " AND log_index > (SELECT max(bound) FROM (SELECT :me AS bound UNION ALL SELECT"
          + " m.marker UNION ALL SELECT "
          + Visibility.MISSED_UNTIL
          + ") AS bounds) ORDER BY log_index DESC LIMIT :newest) AS chat_event"
          + " WHERE account IS DISTINCT FROM :me AND NOT "
          + EventRows.IS_IMPORTED
          + " LIMIT :most) AS unread)";

  private static final String LISTED =
      "SELECT c.id, c.name, c.created_at, c.topic, c.last_index, coalesce(m.marker, 0), "
          + COUNT
          + ", "
          + Conversations.participantsOf("c.id")
          + ", c.id < 0 AND NOT EXISTS (SELECT 1 FROM chat_membership p JOIN chat_account a ON a.id"
          + " = p.account WHERE p.conversation = c.id AND a.id <> :me AND a.deleted_at IS NULL)"
          + " FROM chat_conversation c LEFT JOIN chat_membership m ON m.conversation = c.id AND"
          + " m.account = :me WHERE c.state = 'active' AND (c.id >= 0 OR c.last_index > 0) AND "
          + Visibility.ALL_KNOWN
          + " ORDER BY c.last_index DESC, c.id";

  private UnreadCounts() {}

  static Unread of(Handle handle, long account) {
    long cursor = PublicHistory.appliedIndex(handle);
    List<RoomUnread> rooms = new ArrayList<>();
    List<DirectUnread> directs = new ArrayList<>();
    handle
        .createQuery(LISTED)
        .bind("me", account)
        .bind("newest", MAX_LOOKED_AT)
        .bind("most", ConversationHistory.MAX_UNREAD)
        .map(
            (row, context) ->
                row.getLong(1) >= 0 ? rooms.add(room(row)) : directs.add(direct(row, account)))
        .list();
    return new Unread(cursor, rooms, directs);
  }

  private static RoomUnread room(ResultSet row) throws SQLException {
    return new RoomUnread(
        new Room(row.getString(2), row.getLong(1), row.getLong(3), row.getString(4)),
        row.getInt(7),
        row.getLong(6));
  }

  private static DirectUnread direct(ResultSet row, long account) throws SQLException {
    List<Conversation.With> all = Conversations.participants(row.getString(8));
    Conversation with = Conversation.among(all, account);
    String ownName =
        all.stream().filter(one -> one.partner() == account).findAny().orElseThrow().name();
    return new DirectUnread(
        with,
        with.participants(ownName),
        all.size() > 1 && row.getBoolean(9),
        row.getLong(5),
        row.getInt(7),
        row.getLong(6));
  }
}
