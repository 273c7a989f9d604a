package dchat.chat.conversation;

import dchat.chat.command.Conversation;
import java.util.Optional;
import java.util.Set;

/**
 * A conversation that a rule has found.
 *
 * @param id as in the tables
 * @param where as the sender names it, with the present names
 * @param readers the accounts that get its new events; empty for a public room
 */
public record Place(long id, Conversation where, Optional<Set<Long>> readers) {

  public static Place of(Room room) {
    return new Place(
        room.createdIndex(), new Conversation.InRoom(room.name()), room.settings().members());
  }
}
