package dchat.chat.command;

import java.util.Optional;

/**
 * A request that changes the chat. The log contains it as bytes (see {@link CommandCodec}), and
 * {@code ChatStateMachine} applies it on every replica.
 */
public sealed interface ChatCommand extends LogCommand {

  /** Chosen by the client. Only one command with this id ever takes effect. */
  String id();

  /** The user who sends the command. */
  String user();

  /** The room it concerns. */
  String room();

  @Override
  default Optional<SessionRef> sender() {
    return Optional.empty();
  }

  @Override
  default Optional<Conversation> where() {
    return Optional.of(new Conversation.InRoom(room()));
  }

  /**
   * Posts a message in a room.
   *
   * @param text not empty, see {@link ChatSyntax#forbiddenCharacter}; only the node that receives
   *     the request limits its length
   * @param replyTo the id of the message in the same room that this one answers
   */
  @Stored(
      name = "chat",
      format = 1,
      array = true,
      order = {"id", "user", "room", "text", "replyTo"})
  record Chat(
      String id,
      String user,
      String text,
      String room,
      @Stored(name = "reply", format = 5) Optional<String> replyTo)
      implements ChatCommand {
    /** Creates a message that isn't a reply. */
    public Chat(String id, String user, String text, String room) {
      this(id, user, text, room, Optional.empty());
    }

    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public Chat {
      requireValid(id, user, room);
      if (text.isEmpty() || ChatSyntax.forbiddenCharacter(text).isPresent()) {
        throw new IllegalArgumentException("text is empty or has forbidden characters");
      }
    }
  }

  /** Creates a room. */
  @Stored(name = "room_add", format = 1, array = true)
  record RoomAdd(String id, String user, String room) implements ChatCommand {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public RoomAdd {
      requireValid(id, user, room);
    }

    @Override
    public Need needs() {
      return Need.ADD_ROOM;
    }
  }

  /** Deletes a room. */
  @Stored(name = "room_delete", format = 1, array = true)
  record RoomDelete(String id, String user, String room) implements ChatCommand {
    /**
     * @throws IllegalArgumentException if a field isn't valid
     */
    public RoomDelete {
      requireValid(id, user, room);
    }

    @Override
    public Need needs() {
      return Need.CHANGE_ROOM;
    }
  }

  private static void requireValid(String id, String user, String room) {
    if (!ChatSyntax.isId(id)) {
      throw new IllegalArgumentException("id isn't valid");
    }
    if (!ChatSyntax.isName(user)) {
      throw new IllegalArgumentException("user isn't a valid name");
    }
    if (!ChatSyntax.isName(room)) {
      throw new IllegalArgumentException("room isn't a valid name");
    }
  }
}
