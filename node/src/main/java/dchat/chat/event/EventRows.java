package dchat.chat.event;

import dchat.chat.attention.Mentioned;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.Conversation;
import dchat.chat.command.LogCommand;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import dchat.chat.message.MessageDetails;
import dchat.chat.thread.ThreadColumns;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Selects and reads rows of {@code chat_event}, with their {@link MessageDetails}. */
public final class EventRows {
  /** The message of a row: the row itself, or the one that it edits. */
  private static final String MESSAGE =
      "CASE type WHEN 'message_edit' THEN (SELECT r.message FROM chat_reference r WHERE r.log_index"
          + " = chat_event.log_index) ELSE chat_event.log_index END";

  /** An edit has the current text of its message. */
  private static final String TEXT =
      "CASE type WHEN 'message_edit' THEN (SELECT m.text FROM chat_reference r JOIN chat_event m"
          + " ON m.log_index = r.message WHERE r.log_index = chat_event.log_index) ELSE text END";

  /** Whether the row is a reply that has reached {@code :me} as a follower, or its edit. */
  static final String REACHES_FOLLOWER =
      "CASE WHEN thread IS NOT NULL THEN "
          + ThreadColumns.reachesMe("chat_event")
          + " WHEN type = 'message_edit' THEN EXISTS (SELECT 1 FROM chat_reference r JOIN"
          + " chat_event m ON m.log_index = r.message WHERE r.log_index = chat_event.log_index AND "
          + ThreadColumns.reachesMe("m")
          + ") ELSE FALSE END";

  /** For the snapshot and search results, which have the present names of rooms. */
  public static final String MESSAGES =
      select(
          Conversations.ROOM_NOW, "chat_event.conversation", TEXT, MESSAGE, ThreadColumns.PERSONAL);

  /**
   * The same for only the messages of the conversation {@code :id}, which is looked up only once.
   */
  public static final String PAGE =
      select(
          "(SELECT name FROM chat_conversation WHERE id = :id)",
          ":id",
          "text",
          "chat_event.log_index",
          ThreadColumns.PERSONAL);

  /** For lists of events, in which a room has its new name only from its renaming on. */
  static final String EVENTS =
      select(
          Conversations.ROOM_THEN, "chat_event.conversation", TEXT, MESSAGE, ThreadColumns.SHARED);

  /** The condition that a row comes from another chat. */
  public static final String IS_IMPORTED =
      "EXISTS (SELECT 1 FROM chat_mark WHERE name = 'imported' AND target = chat_event.log_index)";

  private EventRows() {}

  /**
   * Returns SQL for the name of a {@link ChatEvent.Standing}.
   *
   * @param account of the author; null or 0 for none
   * @param message its log index
   */
  public static String standing(String account, String message) {
    return """
    coalesce((SELECT CASE WHEN who.deleted_at IS NOT NULL AND who.name <> '%s' THEN 'GONE'
          WHEN EXISTS (SELECT 1 FROM chat_role o WHERE o.account = who.id AND o.role = 'bot') THEN 'BOT'
          ELSE 'MEMBER' END FROM chat_account who WHERE who.id = %s),
        (SELECT CASE w.name WHEN 'webhook' THEN 'WEBHOOK' ELSE 'GUEST' END FROM chat_mark w
          WHERE w.name IN ('webhook', 'imported') AND w.target = %3$s),
        CASE WHEN coalesce((SELECT highest FROM chat_format), 0) < %4$d
          OR %3$s < (SELECT w.log_index FROM chat_mark w WHERE w.name = 'webhooksSince' AND w.target = -1)
          THEN 'UNKNOWN' ELSE 'GUEST' END)\
    """
        .formatted(ChatSyntax.CLUSTER_SENDER, account, message, LogCommand.RULES_OF_0_12_0);
  }

  /** Ids, names and emoji have no space and no comma. */
  private static String select(
      String room, String conversation, String text, String message, String thread) {
    return """
    SELECT log_index, type, id, author, %s, %s, %s,
      at, account, %s,
      (SELECT m.id || ' ' || m.author || ' ' || coalesce(substr(m.text, 1, %d), '')
        FROM chat_reference r JOIN chat_event m ON m.log_index = r.message
        WHERE r.log_index = chat_event.log_index AND %s),
      (SELECT max(e.at) FROM chat_edit e WHERE e.message = chat_event.log_index),
      (SELECT string_agg(r.emoji || ' ' || a.name, ',' ORDER BY r.log_index)
        FROM chat_reaction r JOIN chat_account a ON a.id = r.account
        WHERE a.deleted_at IS NULL AND r.message = chat_event.log_index),
      (SELECT string_agg(f.id || ' ' || f.type || ' ' || f.size || ' ' || f.width || ' ' || f.height
          || ' ' || (SELECT count(*) FROM chat_file_checksum preview
            WHERE preview.file = f.log_index AND preview.number < 0)
          || ' ' || f.name, '\n' ORDER BY f.place)
        FROM chat_file f WHERE f.message = chat_event.log_index),
      (SELECT string_agg(k.name, ',' ORDER BY k.name) FROM chat_mark k
        WHERE k.target = chat_event.log_index AND k.name <> 'webhook'),
      (SELECT n.text FROM chat_mention n WHERE n.message = %s),
      coalesce((SELECT y.cause FROM chat_activity y WHERE y.message = %s AND y.account = :me),
        CASE WHEN %s THEN 'thread' END),
      chat_event.conversation, %s
    """
        .formatted(
            room,
            Conversations.participantsOf(conversation),
            text,
            standing("chat_event.account", "chat_event.log_index"),
            MessageDetails.Quote.MAX_CHARACTERS,
            Visibility.readableMessage("m"),
            message,
            message,
            REACHES_FOLLOWER,
            thread);
  }

  /** Reads a row of {@link #MESSAGES} or {@link #EVENTS}. */
  public static ChatEvent read(ResultSet row) throws SQLException {
    return read(row, conversation(row, row.getLong(9)));
  }

  /** Reads the conversation of a row, as this account names it. */
  public static Conversation conversation(ResultSet row, long account) throws SQLException {
    return Conversations.read(row, 5, account);
  }

  /**
   * Returns a reader for the rows of one {@link #PAGE}. It parses the conversation only once per
   * author.
   */
  public static PublicHistory.Reading<ChatEvent> pageReader() {
    Map<Long, Conversation> byAuthor = new HashMap<>();
    return row -> {
      long author = row.getLong(9);
      if (!byAuthor.containsKey(author)) {
        byAuthor.put(author, conversation(row, author));
      }
      return read(row, byAuthor.get(author));
    };
  }

  private static ChatEvent read(ResultSet row, Conversation where) throws SQLException {
    var event =
        new ChatEvent(
            row.getLong(1),
            ChatEvent.Type.ofWireName(row.getString(2)),
            row.getString(3),
            row.getString(4),
            where,
            Optional.ofNullable(row.getString(7)),
            row.getLong(8),
            standing(row),
            MessageDetails.stored(
                    row.getString(11),
                    row.getLong(12),
                    row.getString(13),
                    row.getString(14),
                    row.getString(15))
                .with(Mentioned.stored(row.getString(16), row.getString(17)))
                .with(ThreadColumns.read(row, 19, row.getLong(1))));
    long conversation = row.getLong(18);
    return row.wasNull() ? event : event.inRoom(conversation);
  }

  private static ChatEvent.Standing standing(ResultSet row) throws SQLException {
    var standing = ChatEvent.Standing.valueOf(row.getString(10));
    if (row.getString(2).equals(ChatEvent.Type.CHAT.wireName())) {
      return standing;
    }
    return switch (standing) {
      case BOT -> ChatEvent.Standing.MEMBER;
      case WEBHOOK, UNKNOWN -> ChatEvent.Standing.GUEST;
      case GUEST, MEMBER, GONE -> standing;
    };
  }
}
