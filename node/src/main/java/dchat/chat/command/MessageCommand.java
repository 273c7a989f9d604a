package dchat.chat.command;

import java.util.List;
import java.util.Optional;

/** Commands for messages and read markers. {@link ChatCommand} posts a text in a room. */
public sealed interface MessageCommand extends LogCommand {

  /** A new message in a direct conversation. */
  sealed interface DirectMessage extends MessageCommand, InConversation {
    String id();

    Optional<String> replyTo();

    /** Returns the command of the oldest format that can say this. */
    static DirectMessage of(
        String id, SessionRef session, Conversation where, String text, Optional<String> replyTo) {
      return switch (where) {
        case Conversation.With(long to, String _) -> new SendDirect(id, session, to, text, replyTo);
        case Conversation.Group group -> new SendToGroup(id, session, group, text, replyTo);
        case Conversation.InRoom _ -> throw new IllegalArgumentException("a room");
      };
    }
  }

  /**
   * Sends a direct message.
   *
   * @param id the message's id; the same id from the same sender is a repetition
   * @param to the receiver's account
   * @param replyTo id of the message in the same conversation that this one answers
   */
  @Stored(name = "send_direct", format = 2, array = true)
  record SendDirect(
      String id,
      SessionRef session,
      long to,
      String text,
      @Stored(name = "reply_direct", format = 5) Optional<String> replyTo)
      implements DirectMessage {

    /** Creates a message that isn't a reply. */
    public SendDirect(String id, SessionRef session, long to, String text) {
      this(id, session, to, text, Optional.empty());
    }

    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public SendDirect {
      if (!ChatSyntax.isId(id) || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("id or text isn't valid");
      }
    }

    @Override
    public Conversation conversation() {
      return new Conversation.With(to, "");
    }
  }

  /** The same as {@link SendDirect}, to several people. */
  @Stored(name = "send_to_group", format = VERIFIED_REPLICAS, array = true)
  record SendToGroup(
      String id,
      SessionRef session,
      Conversation.Group conversation,
      String text,
      Optional<String> replyTo)
      implements DirectMessage {

    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public SendToGroup {
      if (!ChatSyntax.isId(id) || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("id or text isn't valid");
      }
    }
  }

  /** Deletes one of this account's messages in a room. */
  @Stored(name = "delete_message", format = 2, array = true)
  record DeleteMessage(SessionRef session, String room, String messageId)
      implements MessageCommand, InSession {
    @Override
    public Optional<Conversation> where() {
      return Optional.of(new Conversation.InRoom(room));
    }

    @Override
    public Need needs() {
      return Need.READ;
    }
  }

  /** Deletes one of this account's direct messages. */
  @Stored(name = "delete_direct", format = 2, array = true)
  record DeleteDirect(SessionRef session, long to, String messageId)
      implements MessageCommand, InSession {}

  /** Deletes one of this account's messages in a group. */
  @Stored(name = "delete_in_group", format = VERIFIED_REPLICAS, array = true)
  record DeleteInGroup(SessionRef session, Conversation.Group conversation, String messageId)
      implements MessageCommand, InSession {}

  /** A change that someone else may undo, so a late repetition must have no effect. */
  sealed interface Change extends MessageCommand, InConversation {}

  /** Replaces the text of one of this account's messages. */
  @Stored(name = "edit_message", format = 5, array = true)
  record EditMessage(SessionRef session, Conversation conversation, String messageId, String text)
      implements Change {
    /**
     * @throws IllegalArgumentException if the text isn't valid
     */
    public EditMessage {
      if (text.isEmpty() || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("text is empty or has forbidden characters");
      }
    }
  }

  /**
   * Adds a reaction of this account to a message, or removes it.
   *
   * @param added whether to add it
   */
  @Stored(name = "react", format = 5, array = true)
  record React(
      SessionRef session, Conversation conversation, String messageId, String emoji, boolean added)
      implements Change {
    /**
     * @throws IllegalArgumentException if the emoji can't be one
     */
    public React {
      if (!ChatSyntax.canBeEmoji(emoji)) {
        throw new IllegalArgumentException("not an emoji");
      }
    }
  }

  /**
   * Pins a message for everyone in the conversation.
   *
   * @param pinned false to unpin it
   */
  @Stored(name = "pin", format = 7, array = true)
  record Pin(SessionRef session, Conversation conversation, String messageId, boolean pinned)
      implements Change {
    /** The mark of a pinned message, in the tables and in the API. */
    public static final String MARK = "pinned";
  }

  /**
   * Decides who may pin messages in a room.
   *
   * @param restricted whether only its owner and moderators may
   */
  @Stored(name = "restrict_pins", format = 7, array = true)
  record RestrictPins(SessionRef session, Conversation conversation, boolean restricted)
      implements Change {
    /** The mark of a room in which only the owner and moderators pin messages. */
    public static final String MARK = "pins-restricted";

    @Override
    public Need needs() {
      return Need.CHANGE_ROOM;
    }
  }

  /**
   * Marks a conversation as read up to this index. Markers never move back.
   *
   * @param conversationId as in {@link Expecting}, or {@link #ANYWHERE}
   * @param seen the log index up to which the reader knows all edits. Mentions that later edits
   *     have added stay unread
   */
  @Stored(name = "read_seen", format = RULES_OF_0_5_0, array = true)
  record MoveMarker(
      SessionRef session, Conversation conversation, long marker, long conversationId, long seen)
      implements MessageCommand, InConversation {
    /** Stands for whichever conversation has the name. */
    public static final long ANYWHERE = -1;

    /** Creates a marker without conditions. */
    public MoveMarker(SessionRef session, Conversation conversation, long marker) {
      this(session, conversation, marker, ANYWHERE, Long.MAX_VALUE);
    }

    /** Returns the only kind of marker that versions before 0.5.0 know. */
    public MoveMarker withoutConditions() {
      return new MoveMarker(session, conversation, marker);
    }

    boolean hasConditions() {
      return !equals(withoutConditions());
    }

    @Override
    public Need needs() {
      return Need.READ;
    }
  }

  /**
   * Moves the markers of many people, each as if it had come alone. Rejected if at least one of
   * them was, but the others are moved.
   *
   * @param moves at most one per account, because a person's events are identified by their index
   */
  @Stored(name = "read_seen_together", format = RULES_OF_0_5_0, array = true)
  record MoveMarkers(List<MoveMarker> moves) implements MessageCommand, ByNode {
    /**
     * @throws IllegalArgumentException if there is no marker, or an account has several
     */
    public MoveMarkers {
      if (moves.isEmpty()
          || moves.stream().map(move -> move.session().account()).distinct().count()
              < moves.size()) {
        throw new IllegalArgumentException("no marker, or several of one account");
      }
      moves = List.copyOf(moves);
    }
  }

  /**
   * Posts a message that only one node's data still contained, with its author and time. Messages
   * are accepted once, so this has no effect if the chat has it already.
   *
   * @param member whether the author had an account
   * @param hidden whether the room was private
   * @param recipient the others' names, separated by commas, for a direct message instead of one in
   *     a room
   * @param replyTo left out if that message isn't there
   * @param readers the names of the private room's members
   */
  @Stored(name = "recover", format = 6)
  record Recover(
      Origin origin,
      String id,
      String user,
      boolean member,
      Optional<String> room,
      boolean hidden,
      Optional<String> recipient,
      String text,
      long writtenAtMillis,
      Optional<String> replyTo,
      List<String> readers)
      implements MessageCommand, By {

    public List<String> recipients() {
      return recipient.map(names -> List.of(names.split(","))).orElse(List.of());
    }
  }
}
