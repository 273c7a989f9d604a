package dchat.chat.conversation;

import dchat.chat.command.Conversation;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.Event;
import dchat.chat.event.PersonalEvent;
import java.util.Optional;
import java.util.Set;

/**
 * A conversation that a rule has found.
 *
 * @param id as in the tables
 * @param where as the sender names it, with the present names
 * @param readers the accounts that get its new events; empty for a public room
 * @param excluded the limited accounts that don't get those of a public room
 */
public record Place(long id, Conversation where, Optional<Set<Long>> readers, Set<Long> excluded) {

  public static Place of(Room room) {
    return new Place(
        room.createdIndex(),
        new Conversation.InRoom(room.name()),
        room.settings().members(),
        room.excluded());
  }

  public boolean isReadBy(long account) {
    return readers.isPresent() ? readers.get().contains(account) : !excluded.contains(account);
  }

  /** Returns an event of this conversation as its readers get it. */
  public Event addressed(ChatEvent event) {
    return readers
        .<Event>map(accounts -> new PersonalEvent.Addressed(event, accounts, false))
        .orElse(excluded.isEmpty() ? event : new PersonalEvent.Addressed(event, excluded, true));
  }
}
