package dchat.chat.event;

import dchat.chat.Moment;
import dchat.chat.attention.Mentioned;
import dchat.chat.command.ChatSyntax;
import dchat.chat.command.Conversation;
import dchat.chat.command.SessionRef;
import dchat.chat.message.MessageDetails;
import dchat.chat.thread.Threading;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A message, or another event in a conversation. Everybody may see it, unless it is inside of a
 * {@link PersonalEvent.Addressed} or was read for one account.
 *
 * @param index log index at which it happened
 * @param where as {@code user} names it
 * @param text of the message, empty if it was deleted; or the topic, the id of a deleted message,
 *     an emoji or a JSON object with changes
 * @param atMillis milliseconds since 1970 by the leader's clock
 * @param standing the kind of author that {@code user} was when the event was read
 * @param details replies, edits and reactions
 * @param roomId only if the event adds or changes a room, until that room is erased
 */
public record ChatEvent(
    long index,
    Type type,
    String id,
    String user,
    Conversation where,
    Optional<String> text,
    long atMillis,
    Standing standing,
    MessageDetails details,
    OptionalLong roomId)
    implements Event {

  /** The kind of author. Only messages tell bots from members, and webhooks from guests. */
  public enum Standing {
    /** Has no account. */
    GUEST,
    /** Has no account either, and posts under its own name or another free one. */
    WEBHOOK,
    /** One of these two. Up to 0.11.0, their messages were stored alike. */
    UNKNOWN,
    /** Owns the account of this name. */
    MEMBER,
    /** The same with the role of a bot. */
    BOT,
    /** Owned an account that was deleted. */
    GONE;

    private final String code = name().toLowerCase(Locale.ROOT);

    /** Returns the name in the API, which states no kind that it doesn't know. */
    public Optional<String> code() {
      return this == UNKNOWN ? Optional.empty() : Optional.of(code);
    }

    public boolean hasAccount() {
      return this == MEMBER || this == BOT;
    }

    public static Standing of(Optional<SessionRef> session) {
      return session.isPresent() ? MEMBER : GUEST;
    }
  }

  /** Creates an event without the id of its room. */
  public ChatEvent(
      long index,
      Type type,
      String id,
      String user,
      Conversation where,
      Optional<String> text,
      long atMillis,
      Standing standing,
      MessageDetails details) {
    this(index, type, id, user, where, text, atMillis, standing, details, OptionalLong.empty());
  }

  /** Creates an event in a room, without details. */
  public ChatEvent(
      long index,
      Type type,
      String id,
      String user,
      String room,
      Optional<String> text,
      long atMillis,
      Standing standing) {
    this(
        index,
        type,
        id,
        user,
        new Conversation.InRoom(room),
        text,
        atMillis,
        standing,
        MessageDetails.NONE);
  }

  /** Creates an event of a guest. */
  public ChatEvent(
      long index,
      Type type,
      String id,
      String user,
      String room,
      Optional<String> text,
      long atMillis) {
    this(index, type, id, user, room, text, atMillis, Standing.GUEST);
  }

  /** Creates a message that the cluster itself sends. */
  public static ChatEvent fromCluster(
      String id, Conversation where, String text, MessageDetails details, Moment now) {
    return new ChatEvent(
        now.index(),
        Type.CHAT,
        id,
        ChatSyntax.CLUSTER_SENDER,
        where,
        Optional.of(text),
        now.atMillis(),
        Standing.MEMBER,
        details);
  }

  /** The kind of event. The names are part of the API and of the stored format. */
  public enum Type {
    CHAT("chat"),
    ROOM_ADD("room_add"),
    ROOM_DELETE("room_delete"),
    ROOM_TOPIC("room_topic"),
    /** The text is a JSON object with {@code renamedFrom} and {@code archived}, if they apply. */
    ROOM_CHANGE("room_change"),
    MESSAGE_DELETE("message_delete"),
    MESSAGE_EDIT("message_edit"),
    /** Other properties of a message have changed. The text is a JSON object with them. */
    MESSAGE_CHANGE("message_change"),
    REACTION_ADD("reaction_add"),
    REACTION_DELETE("reaction_delete");

    private final String wireName;

    Type(String wireName) {
      this.wireName = wireName;
    }

    public String wireName() {
      return wireName;
    }

    public static Type ofWireName(String name) {
      for (Type type : values()) {
        if (type.wireName.equals(name)) {
          return type;
        }
      }
      throw new IllegalArgumentException("unknown event type " + name);
    }
  }

  /** Returns the room's name, or an empty text in a direct conversation. */
  public String room() {
    return where.room().orElse("");
  }

  public boolean isDirect() {
    return !(where instanceof Conversation.InRoom);
  }

  /** Returns the type in the API, where direct conversations have their own. */
  public String wireType() {
    if (!isDirect()) {
      return type.wireName;
    }
    return switch (type) {
      case CHAT -> "dm";
      case MESSAGE_DELETE -> "dm_delete";
      case MESSAGE_EDIT -> "dm_edit";
      case REACTION_ADD -> "dm_reaction_add";
      case REACTION_DELETE -> "dm_reaction_delete";
      case MESSAGE_CHANGE, ROOM_ADD, ROOM_DELETE, ROOM_TOPIC, ROOM_CHANGE -> type.wireName;
    };
  }

  /** Returns the id of the message that was deleted, edited or got a reaction. */
  public String changedMessage() {
    return type == Type.MESSAGE_DELETE ? text.orElse("") : details.aboutId();
  }

  /** Returns whether this deletes a direct message that has replies. */
  public boolean deletesRoot() {
    return type == Type.MESSAGE_DELETE
        && details.threading() instanceof Threading.Within thread
        && thread.hasRoot(changedMessage(), user);
  }

  public ChatEvent with(Threading threading) {
    return with(details.with(threading));
  }

  public ChatEvent with(Mentioned mentioned) {
    return with(details.with(mentioned));
  }

  /** Returns a copy with the cause if the message reaches this account, or else this instance. */
  public ChatEvent forReader(long account) {
    Mentioned mentioned = details.mentioned();
    return mentioned.reached().containsKey(account) ? with(mentioned.forReader(account)) : this;
  }

  private ChatEvent with(MessageDetails newDetails) {
    return new ChatEvent(
        index, type, id, user, where, text, atMillis, standing, newDetails, roomId);
  }

  /** Returns a copy with the id of its room if it adds or changes one, or else this instance. */
  public ChatEvent inRoom(long room) {
    return type == Type.ROOM_ADD || type == Type.ROOM_CHANGE
        ? new ChatEvent(
            index, type, id, user, where, text, atMillis, standing, details, OptionalLong.of(room))
        : this;
  }

  @Override
  public int weight() {
    return 256 + text.map(String::length).orElse(0) + details.weight();
  }
}
