package dchat.chat.conversation;

import dchat.chat.command.Conversation;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Decides who may read what. Every query on behalf of a reader includes one of these conditions,
 * with the reader's account bound to {@code :me}, or 0 for a guest. The methods that take a reader
 * return the same conditions for another SQL expression, such as {@code p.account}.
 */
public final class Visibility {

  /** Whether the reader is admitted to the conversation {@code c}. */
  public static final String AM_ADMITTED = admitted(":me");

  /** Whether the reader may know that the conversation {@code c} exists, or has existed. */
  public static final String KNOWN = knownTo(":me");

  /** The same, but fast if a query has no other condition. */
  public static final String ALL_KNOWN =
      """
      c.id IN (SELECT id FROM chat_conversation c WHERE %s
        UNION SELECT conversation FROM chat_membership WHERE account = :me AND admitted = 1)
      """
          .formatted(publicFor(":me"));

  /**
   * Whether the reader may read a row of {@code chat_event}. Of a deleted room, only the creation
   * and the deletion are visible, and only if it was public. What was written or edited while a
   * room was private stays with those who were admitted.
   */
  public static final String READABLE = readableBy(":me");

  /** The same for a message of a room that the reader sees, and faster for many rows. */
  public static final String READABLE_IN_KNOWN_ROOM =
      """
      (chat_event.conversation NOT IN (SELECT id FROM chat_conversation
        WHERE kind = 'public' AND private_until > 0) OR %s)
      """
          .formatted(READABLE);

  /** The same, but nothing of direct conversations. */
  public static final String READABLE_IN_ROOMS =
      "coalesce(chat_event.conversation, 0) >= 0 AND " + READABLE;

  /** The end of the time that the reader has missed in the known conversation {@code c}, or 0. */
  public static final String MISSED_UNTIL =
      "CASE WHEN c.private_until > 0 AND NOT " + AM_ADMITTED + " THEN c.private_until ELSE 0 END";

  /**
   * The index after which the known conversation {@code c} is readable again, from {@code :after}
   * on.
   */
  public static final String READABLE_AFTER =
      "CASE WHEN c.state = 'deleted' AND :after BETWEEN c.id AND c.deleted_index - 1 THEN"
          + " c.deleted_index - 1 WHEN :after BETWEEN c.private_from - 1 AND "
          + MISSED_UNTIL
          + " - 1 THEN c.private_until ELSE :after END";

  /**
   * A conversation that the reader may see.
   *
   * @param wasPrivate whether it was private for a time that has ended
   */
  public record Found(long id, boolean wasPrivate) {
    /** Returns {@link #READABLE} for its rows. Only such a time can hide any of them. */
    public String readable() {
      return wasPrivate ? READABLE : "TRUE";
    }
  }

  private Visibility() {}

  /** Returns {@link #AM_ADMITTED} for this reader. */
  public static String admitted(String reader) {
    return "EXISTS (SELECT 1 FROM chat_membership mine WHERE mine.conversation = c.id AND"
        + " mine.account = "
        + reader
        + " AND mine.admitted = 1)";
  }

  /** Returns {@link #KNOWN} for this reader. */
  public static String knownTo(String reader) {
    return "(%s OR %s)".formatted(publicFor(reader), admitted(reader));
  }

  /** Returns whether this reader is a guest, or an account that isn't limited. */
  public static String unlimited(String reader) {
    return "%s NOT IN (SELECT account FROM chat_limited)".formatted(reader);
  }

  /** Returns whether this reader sees the room with this id while it is public. */
  public static String withinLimit(String reader, String room) {
    return "(%s OR %s)".formatted(unlimited(reader), limitedTo(reader, room));
  }

  /** The same, but false for a reader who isn't limited. */
  public static String limitedTo(String reader, String room) {
    return """
    EXISTS (SELECT 1 FROM chat_limited_room lr WHERE lr.account = %s AND lr.conversation = %s)\
    """
        .formatted(reader, room);
  }

  private static String publicFor(String reader) {
    return "c.kind = 'public' AND %s".formatted(withinLimit(reader, "c.id"));
  }

  /** Returns {@link #READABLE} for this reader. */
  public static String readableBy(String reader) {
    // An edit, a reaction or a pin shows its message.
    return readableRow(
        "chat_event",
        "coalesce((SELECT changed.message FROM chat_reference changed WHERE changed.log_index ="
            + " chat_event.log_index AND chat_event.type <> 'chat'), chat_event.log_index)",
        reader);
  }

  /** Returns whether the reader may read the message with this alias: a quoted one, or a root. */
  public static String readableMessage(String alias) {
    return readableRow(alias, alias + ".log_index", ":me");
  }

  private static String readableRow(String row, String message, String reader) {
    return """
    (%1$s.conversation IS NULL AND %2$s
      OR EXISTS (SELECT 1 FROM chat_conversation c WHERE c.id = %1$s.conversation AND %3$s))\
    """
        .formatted(row, unlimited(reader), readable(row + ".log_index", message, reader));
  }

  /** Returns whether the reader may read the event at this index of the conversation {@code c}. */
  public static String readable(String index) {
    return readable(index, ":me");
  }

  /** The same for this reader. */
  public static String readable(String index, String reader) {
    return readable(index, index, reader);
  }

  private static String readable(String index, String message, String reader) {
    return """
    (%s AND CASE WHEN c.state = 'deleted' THEN %s IN (c.id, c.deleted_index) ELSE NOT %s END
      OR c.state <> 'deleted' AND %s)\
    """
        .formatted(publicFor(reader), index, secret(index, message), admitted(reader));
  }

  /**
   * Returns whether the message at this index was written or edited while the room {@code c}, now
   * public, was private. After an edit, others get neither text: the earlier one may be a password.
   */
  public static String secret(String message) {
    return secret(message, message);
  }

  private static String secret(String index, String message) {
    return """
    (c.private_until > 0 AND (%s BETWEEN c.private_from AND c.private_until OR EXISTS (
      SELECT 1 FROM chat_edit edited WHERE edited.message = %s
        AND edited.log_index BETWEEN c.private_from AND c.private_until)))\
    """
        .formatted(index, message);
  }

  /**
   * Finds the id of a conversation that the reader may see. A room may have had that name before.
   */
  public static Optional<Long> find(Handle handle, Conversation where, long me) {
    return open(handle, where, me).map(Found::id);
  }

  /** The same, for a query of many rows of this conversation. */
  public static Optional<Found> open(Handle handle, Conversation where, long me) {
    return handle
        .createQuery(
            "SELECT id, private_until FROM chat_conversation c WHERE id = coalesce((SELECT id FROM"
                + " chat_conversation WHERE name = :name AND state <> 'deleted'), (SELECT"
                + " conversation FROM chat_former_name WHERE name = :name AND redirects = 1)) AND"
                + " state <> 'deleted' AND "
                + KNOWN)
        .bind("name", where.room().orElseGet(() -> where.storedName(me)))
        .bind("me", me)
        .map((row, context) -> new Found(row.getLong(1), row.getLong(2) > 0))
        .findOne();
  }
}
