package dchat.chat.command;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Commands for rooms and their members. {@link ChatCommand} adds public rooms and deletes rooms.
 */
public sealed interface RoomCommand extends LogCommand {

  /**
   * Creates a room that only its creator sees. Nobody else learns its name, which they would if it
   * were created as a public room first.
   */
  @Stored(name = "add_private_room", format = 6)
  record AddPrivateRoom(Origin origin, String room) implements RoomCommand, By {
    /**
     * @throws IllegalArgumentException if the name isn't valid
     */
    public AddPrivateRoom {
      if (!ChatSyntax.isName(room)) {
        throw new IllegalArgumentException("room isn't a valid name");
      }
    }
  }

  /** Creates a public room without an owner. Only administrators may. */
  @Stored(name = "add_unowned_room", format = LogCommand.RULES_OF_0_13_0)
  record AddUnownedRoom(Origin origin, String room) implements RoomCommand, By {
    /**
     * @throws IllegalArgumentException if the name isn't valid
     */
    public AddUnownedRoom {
      if (!ChatSyntax.isName(room)) {
        throw new IllegalArgumentException("room isn't a valid name");
      }
    }
  }

  /** Sets a room's topic. */
  @Stored(name = "set_topic", format = 2, array = true)
  record SetTopic(String id, SessionRef session, String room, String topic)
      implements RoomCommand, InSession {
    @Override
    public Optional<Conversation> where() {
      return Optional.of(new Conversation.InRoom(room));
    }

    @Override
    public Need needs() {
      return Need.CHANGE_ROOM;
    }

    @Override
    public String text() {
      return topic;
    }
  }

  /**
   * Changes a room's settings. Empty ones stay unchanged.
   *
   * @param hidden whether only members of the room see it
   * @param slowModeSeconds how long a person must wait between two messages; 0 for no limit
   * @param retention as in {@link Policy#retention}, or {@code policy} to follow the policy
   * @param owner the new owner's account
   * @param name the new name
   * @param archived whether the room is read-only and in no list
   */
  @Stored(name = "change_room", format = 4)
  record ChangeRoom(
      Origin origin,
      String room,
      Optional<Boolean> hidden,
      OptionalInt slowModeSeconds,
      Optional<String> retention,
      Optional<Long> owner,
      @JsonInclude(NON_EMPTY) Optional<String> name,
      @JsonInclude(NON_EMPTY) Optional<Boolean> archived)
      implements RoomCommand, By {

    /** Creates a change that neither renames nor archives the room. */
    public ChangeRoom(
        Origin origin,
        String room,
        Optional<Boolean> hidden,
        OptionalInt slowModeSeconds,
        Optional<String> retention,
        Optional<Long> owner) {
      this(
          origin,
          room,
          hidden,
          slowModeSeconds,
          retention,
          owner,
          Optional.empty(),
          Optional.empty());
    }

    /**
     * @throws IllegalArgumentException if the name isn't valid, or the change needs two events
     */
    public ChangeRoom {
      if (!name.map(ChatSyntax::isName).orElse(true)
          || hidden.isPresent() && (name.isPresent() || archived.isPresent())) {
        throw new IllegalArgumentException("an invalid name, or too much at once");
      }
    }

    public boolean renamesOrArchives() {
      return name.isPresent() || archived.isPresent();
    }
  }

  /**
   * Decides who may post in a room.
   *
   * @param restricted whether only the posters, moderators and the room's owner may
   * @param posters empty to keep the list
   */
  @Stored(name = "set_posting", format = LogCommand.VERIFIED_REPLICAS)
  record SetPosting(Origin origin, String room, boolean restricted, Optional<Posters> posters)
      implements RoomCommand, By {}

  /** Lets an account see a private room. */
  @Stored(name = "add_to_room", format = 4)
  record AddToRoom(Origin origin, String room, long account) implements RoomCommand, By {}

  /** Puts a public room into an account's list. That gives no access if it becomes private. */
  @Stored(name = "add_to_public_room", format = LogCommand.RULES_OF_0_5_0)
  record AddToPublicRoom(Origin origin, String room, long account) implements RoomCommand, By {}

  /** Removes an account from a private room. Members may remove themselves. */
  @Stored(name = "remove_from_room", format = 4)
  record RemoveFromRoom(Origin origin, String room, long account)
      implements RoomCommand, ByAnyAccount {}

  /** Restores the most recently deleted room with this name. */
  @Stored(name = "restore_room", format = 4)
  record RestoreRoom(Origin origin, String room) implements RoomCommand, By {}

  /**
   * Restores one of several deleted rooms, possibly under another name.
   *
   * @param deleted the index of the entry that created the deleted room
   */
  @Stored(name = "restore_room_as", format = 7)
  record RestoreRoomAs(Origin origin, long deleted, String room) implements RoomCommand, By {
    /**
     * @throws IllegalArgumentException if the name isn't valid
     */
    public RestoreRoomAs {
      if (!ChatSyntax.isName(room)) {
        throw new IllegalArgumentException("room isn't a valid name");
      }
    }
  }

  /**
   * Creates a public room for {@link MessageCommand.Recover}, unless the chat has it or has deleted
   * it.
   */
  @Stored(name = "recover_room", format = 7)
  record RecoverRoom(Origin origin, String room) implements RoomCommand, By {}
}
