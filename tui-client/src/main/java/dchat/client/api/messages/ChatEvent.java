package dchat.client.api.messages;

import dchat.client.api.ConversationId;
import dchat.client.api.threads.PageState;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.api.threads.ThreadSummary;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A committed event in a room or a direct conversation.
 *
 * @param index its log index; unique and increasing
 * @param text the message, empty if it was deleted; or the topic, an emoji or a room's former name
 * @param id the id of its command; of a changed message, the id of that message
 * @param at time by the leader's clock
 * @param standing whether the user has an account
 * @param details replies, reactions and flags; of a changed message, only the changed flags
 * @param conversationId the room's permanent id, if the event adds or changes the room
 */
public record ChatEvent(
    long index,
    Type type,
    String user,
    String text,
    ConversationId conversation,
    String id,
    Instant at,
    Standing standing,
    MessageDetails details,
    OptionalLong conversationId) {

  /** The kinds of event this client knows. It ignores others. */
  public enum Type {
    CHAT("chat", "dm", "text"),
    ROOM_ADD("room_add", "", ""),
    ROOM_DELETE("room_delete", "", ""),
    ROOM_TOPIC("room_topic", "", "topic"),
    /** A room was renamed, archived or unarchived, or has other posters. */
    ROOM_CHANGE("room_change", "", "renamedFrom"),
    MESSAGE_DELETE("message_delete", "dm_delete", ""),
    /** Some flags of a message have changed. */
    MESSAGE_CHANGE("message_change", "message_change", ""),
    MESSAGE_EDIT("message_edit", "dm_edit", "text"),
    REACTION_ADD("reaction_add", "dm_reaction_add", "emoji"),
    REACTION_DELETE("reaction_delete", "dm_reaction_delete", "emoji");

    private final String wireName;
    private final String directName;
    private final String textField;

    Type(String wireName, String directName, String textField) {
      this.wireName = wireName;
      this.directName = directName;
      this.textField = textField;
    }

    /** Returns the name that rooms have for it, in JSON and in the event stream. */
    public String wireName() {
      return wireName;
    }

    /** Returns the type with this name in rooms or in direct conversations. */
    public static Optional<Type> named(String name) {
      return Stream.of(values())
          .filter(type -> name.equals(type.wireName) || name.equals(type.directName))
          .filter(type -> !name.isEmpty())
          .findFirst();
    }

    /** Returns whether events of this type change an earlier message. */
    public boolean changesMessage() {
      return this == MESSAGE_DELETE
          || this == MESSAGE_CHANGE
          || this == MESSAGE_EDIT
          || this == REACTION_ADD
          || this == REACTION_DELETE;
    }

    /** Returns the JSON field with the id. */
    public String idField() {
      return changesMessage() ? "message" : "id";
    }

    /** Returns the JSON field with the text, or an empty string if there is none. */
    public String textField() {
      return textField;
    }
  }

  /** The kind of author. */
  public enum Standing {
    GUEST,
    WEBHOOK,
    /** Owns the account of that name. */
    MEMBER,
    /** The same with the role of a bot. */
    BOT,
    /** Had an account that was deleted. Its name may belong to someone else now. */
    GONE;

    /** Returns the kind with this name in the API. */
    public static Optional<Standing> of(String code) {
      return Stream.of(values()).filter(kind -> kind.name().equalsIgnoreCase(code)).findAny();
    }

    /** Returns whether anybody might have used the name. */
    public boolean isUnregistered() {
      return this == GUEST || this == WEBHOOK;
    }

    /**
     * Returns a name with its kind. Real names can't begin with a tilde, so guests can't
     * impersonate members.
     *
     * @param displayName that of the account with this name
     */
    public String label(String name, String displayName) {
      return switch (this) {
        case GUEST -> "~" + name;
        case WEBHOOK -> "~" + name + " (bot)";
        case MEMBER -> displayName;
        case BOT -> displayName + " (bot)";
        case GONE -> name + " (deleted)";
      };
    }
  }

  /** Creates an event without a permanent id. */
  public ChatEvent(
      long index,
      Type type,
      String user,
      String text,
      ConversationId conversation,
      String id,
      Instant at,
      Standing standing,
      MessageDetails details) {
    this(index, type, user, text, conversation, id, at, standing, details, OptionalLong.empty());
  }

  /** Creates an event of a guest. */
  public ChatEvent(
      long index,
      Type type,
      String user,
      String text,
      ConversationId conversation,
      String id,
      Instant at) {
    this(index, type, user, text, conversation, id, at, Standing.GUEST, MessageDetails.NONE);
  }

  /** Returns what the user has done, such as "created the room". */
  public String deed() {
    return switch (type) {
      case CHAT -> "wrote: " + text;
      case ROOM_ADD -> cause().isPresent() ? "added you to the room" : "created the room";
      case ROOM_DELETE -> "deleted the room";
      case ROOM_TOPIC -> text.isEmpty() ? "removed the topic" : "set the topic: " + text;
      case ROOM_CHANGE ->
          Stream.of(
                  Stream.of("changed who may post").filter(words -> changesPosting()),
                  renamedFrom().map(old -> "renamed the room from " + old.label()).stream(),
                  archived().map(is -> is ? "archived the room" : "unarchived the room").stream())
              .flatMap(some -> some)
              .collect(Collectors.joining(" and "));
      case MESSAGE_DELETE -> "deleted a message";
      case MESSAGE_CHANGE ->
          details.flags().entrySet().stream()
              .map(flag -> (flag.getValue() ? "" : "not ") + flag.getKey())
              .collect(Collectors.joining(", ", "marked a message as ", ""));
      case MESSAGE_EDIT -> "edited: " + text;
      case REACTION_ADD -> "reacted with " + text;
      case REACTION_DELETE -> "removed the reaction " + text;
    };
  }

  /** Returns why this message reaches the reader; of an edit, why the edited message does. */
  public Optional<Cause> cause() {
    return details.mentions().cause();
  }

  /** Returns the root of the thread, if this is a reply or the deletion of one. */
  public Optional<ThreadRoot> root() {
    return details.threading().root();
  }

  /** Returns the summary of the thread, if this is a root or the deletion of one that stays. */
  public Optional<ThreadSummary> summary() {
    return details.threading().summary();
  }

  /** Returns whether this is a reply that stays out of its conversation's messages. */
  public boolean isOnlyInThread() {
    return type == Type.CHAT && root().isPresent() && !details.is(MessageDetails.ALSO_IN_ROOM);
  }

  /** Returns whether this message or round pages the reader, and that page is still waiting. */
  public boolean pagesReader() {
    return type == Type.CHAT
        && details.is(MessageDetails.PAGED)
        && details
            .threading()
            .page()
            .filter(page -> page.state() == PageState.WAITING && page.id() <= index)
            .isPresent();
  }

  /** Returns the root of the thread if this is a round, whose own text says nothing about it. */
  public Optional<ThreadRoot> repeated() {
    return root().filter(root -> details.is(MessageDetails.ROUND) && !root.text().isEmpty());
  }

  /** Returns whether this is a deleted message. */
  public boolean isTakenBack() {
    return type == Type.CHAT && text.isEmpty();
  }

  /** Returns the room's former name, if this event renames it. */
  public Optional<ConversationId> renamedFrom() {
    return type == Type.ROOM_CHANGE && !text.isEmpty()
        ? Optional.of(ConversationId.room(text))
        : Optional.empty();
  }

  /** Returns whether other people than before may post in the room. */
  public boolean changesPosting() {
    return type == Type.ROOM_CHANGE && details.is("postingChanged");
  }

  /** Returns whether the room is archived now, if this event changes that. */
  public Optional<Boolean> archived() {
    return Optional.ofNullable(details.flags().get("archived"))
        .filter(is -> type == Type.ROOM_CHANGE || type == Type.ROOM_ADD);
  }
}
