package dchat.chat.push;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.Conversation;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads what the leader needs to send notifications to devices on which the chat is closed. All
 * methods block on the disk.
 */
public final class PushHistory {
  /** The newest messages among which to look for the first one of a period. */
  private static final int MAX_LOOKED_BACK = 10_000;

  private final ReadOnlyJdbi reading;

  public PushHistory(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * The chat as the sender of notifications.
   *
   * @param sentIndex the log index up to which nothing is left to send, if there was anything
   */
  public record Sender(String publicKey, String privateKey, long sentIndex) {}

  /** Returns the keys, once the log contains them. */
  public Optional<Sender> sender() {
    return reading.withHandle(
        handle ->
            handle
                .createQuery("SELECT public_key, private_key, sent_index FROM chat_push_sender")
                .map(
                    (row, context) ->
                        new Sender(row.getString(1), row.getString(2), row.getLong(3)))
                .findOne());
  }

  /**
   * A device that gets notifications.
   *
   * @param session the log index of its session
   * @param address at the push service of the browser
   * @param key the browser's public key, and {@code secret} its secret, for encryption
   * @param muted conversations that are silent there, such as {@code #ops} or {@code @bob}
   * @param since earlier messages are no news for it
   */
  public record Device(
      long session,
      long account,
      String address,
      String key,
      String secret,
      Set<String> muted,
      long since) {}

  public List<Device> devicesOf(long account) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT session, account, address, key, secret, muted, since FROM chat_push"
                        + " WHERE account = :account ORDER BY session")
                .bind("account", account)
                .map(
                    (row, context) ->
                        new Device(
                            row.getLong(1),
                            row.getLong(2),
                            row.getString(3),
                            row.getString(4),
                            row.getString(5),
                            Set.copyOf(List.of(row.getString(6).split(" "))),
                            row.getLong(7)))
                .list());
  }

  /** Returns whether any device gets notifications. */
  public boolean hasDevices() {
    return reading.withHandle(
        handle ->
            handle
                .createQuery("SELECT 1 FROM chat_push LIMIT 1")
                .mapTo(Integer.class)
                .findOne()
                .isPresent());
  }

  /**
   * A message that may concern somebody.
   *
   * @param author an account; 0 for a guest or a program
   * @param participants of a direct conversation; none in a room
   * @param room empty for a direct message
   */
  public record Posted(
      long index,
      long atMillis,
      long author,
      List<Conversation.With> participants,
      String room,
      String text) {}

  /** Returns the messages in a part of the log, except imported ones. */
  public List<Posted> posted(long after, long upTo) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT log_index, at, coalesce(account, 0), "
                        + Conversations.participantsOf("chat_event.conversation")
                        + ", coalesce("
                        + Conversations.ROOM_NOW
                        + ", ''), text FROM chat_event"
                        + " WHERE log_index > :after AND log_index <= :upTo AND type = 'chat'"
                        + " AND text IS NOT NULL AND NOT "
                        + EventRows.IS_IMPORTED
                        + " ORDER BY 1")
                .bind("after", after)
                .bind("upTo", upTo)
                .map(
                    (row, context) ->
                        new Posted(
                            row.getLong(1),
                            row.getLong(2),
                            row.getLong(3),
                            Optional.ofNullable(row.getString(4))
                                .map(Conversations::participants)
                                .orElse(List.of()),
                            row.getString(5),
                            row.getString(6)))
                .list());
  }

  /** Returns the index before the first message after {@code after} that isn't older than this. */
  public long before(long after, long millis) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT coalesce(min(log_index) - 1, (SELECT log_index FROM chat_applied)) FROM"
                        + " (SELECT log_index, at FROM chat_event WHERE log_index > :after ORDER BY"
                        + " log_index DESC LIMIT :max) AS newest WHERE at >= :millis")
                .bind("after", after)
                .bind("millis", millis)
                .bind("max", MAX_LOOKED_BACK)
                .mapTo(Long.class)
                .one());
  }

  /** Returns a message, unless the account may not read it or has done so. */
  public Optional<ChatEvent> unread(long account, long message) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    EventRows.MESSAGES
                        + " WHERE log_index = :message AND type = 'chat' AND text IS NOT NULL AND "
                        + Visibility.READABLE
                        + " AND NOT EXISTS (SELECT 1 FROM chat_membership m WHERE m.conversation ="
                        + " chat_event.conversation AND m.account = :me AND m.marker >= :message)")
                .bind("me", account)
                .bind("message", message)
                .map((row, context) -> EventRows.read(row))
                .findOne());
  }
}
