package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.rooms.Room;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Adds, renames and removes conversations. One that is open or has a draft is never removed, and
 * never taken for another one of the same name.
 */
public final class RoomChanges {
  /** Ends the name of a conversation that is gone while another one has its name. */
  private static final String CLOSED = " (closed)";

  private static final String REPLACED = "was deleted; another room has its name now";

  private static final String NOBODY = "doesn't exist";

  private RoomChanges() {}

  /** Applies what a node reports about one room, and adds it if it is unknown. */
  public static Chat told(Chat chat, Room room) {
    return exists(chat, room).withRoom(room.id()).change(room.id(), known -> known.told(room));
  }

  /** Puts a room on the list, or takes it off unless it is needed. */
  public static Chat archived(Chat chat, ConversationId id, boolean archived) {
    Chat with = chat.withRoom(id).change(id, room -> room.archived(archived));
    return archived && !with.isNeeded(with.room(id)) ? with.removing(id) : with;
  }

  /** Records that the cluster doesn't have an archived room any more. */
  public static Chat missing(Chat chat, ConversationId id) {
    return chat.change(
        id,
        room -> room.isArchived() ? room.gone("was deleted, or you were removed from it") : room);
  }

  /** Closes an empty direct conversation with an unknown account, so that it leaves the list. */
  public static Chat nobody(Chat chat, ConversationId id) {
    return chat.change(
        id, room -> room.main().lines().stream().anyMatch(Line::isSaid) ? room : room.gone(NOBODY));
  }

  /** Adds the conversation of a message, or reopens it if its account was registered meanwhile. */
  static Chat written(Chat chat, ConversationId id) {
    return chat.withRoom(id)
        .change(id, room -> room.gone().equals(Optional.of(NOBODY)) ? room.archived(false) : room);
  }

  /** Removes a conversation, or only closes it if it is needed. */
  static Chat closed(Chat chat, ConversationId id, String why) {
    return chat.isNeeded(chat.room(id)) ? chat.update(chat.room(id).gone(why)) : chat.removing(id);
  }

  /**
   * Records that a room exists. If it is a different one than the reader knows, the old one gets
   * another name, because what was typed there isn't meant for the new one.
   *
   * @param created when it was created; empty if it is known to be the same
   */
  static Chat exists(
      Chat chat, ConversationId id, Optional<Instant> created, OptionalLong permanentId) {
    if (chat.has(id) && !chat.room(id).origin().isSame(created, permanentId)) {
      return aside(chat, id, REPLACED);
    }
    // The stream has left out the time in which the reader had no access.
    return chat.change(id, room -> room.gone().isEmpty() ? room : room.archived(false).reloaded());
  }

  static Chat exists(Chat chat, Room room) {
    return exists(chat, room.id(), Optional.of(room.createdAt()), room.conversationId());
  }

  /** Closes a conversation under a name that no other can have, and without its id. */
  private static Chat aside(Chat before, ConversationId id, String why) {
    Chat chat = closed(before, id, why).change(id, room -> room.refused(room.permanentId()));
    return chat.has(id) ? renamed(chat, Map.of(id, closedName(chat, id))) : chat;
  }

  /** Returns a conversation's present name, or an unused one if another has taken its name. */
  public static ConversationId presentName(Chat chat, ConversationId name, OptionalLong id) {
    return chat.identified(id)
        .orElseGet(
            () ->
                chat.has(name) && chat.room(name).origin().differsFrom(id)
                    ? closedName(chat, name)
                    : name);
  }

  private static ConversationId closedName(Chat chat, ConversationId id) {
    ConversationId free = ConversationId.parse(id.key() + CLOSED);
    while (chat.has(free)) {
      free = ConversationId.parse(free.key() + "*");
    }
    return free;
  }

  /** Gives conversations new ids, all at once. Their panes follow. */
  static Chat renamed(Chat before, Map<ConversationId, ConversationId> renames) {
    Chat chat = before;
    for (ConversationId id : renames.values()) {
      if (chat.has(id) && !renames.containsKey(id)) {
        chat = aside(chat, id, REPLACED);
      }
    }
    UnaryOperator<ConversationId> rename = id -> renames.getOrDefault(id, id);
    return chat.conversations(chat.conversations().renamed(rename))
        .panes(chat.panes().renamed(rename));
  }

  /** Makes one conversation of a room and what is known under one of its former names. */
  static Chat merged(Chat before, ConversationId former, Room room) {
    ConversationId id = room.id();
    if (!before.has(former)
        || !before.room(former).isSame(room)
        || before.isOpen(former) && before.isOpen(id)) {
      return before;
    }
    Chat chat = exists(before, room);
    Chat one =
        before.isOpen(former) || !chat.has(id)
            ? renamed(chat.removing(id), Map.of(former, id))
            : chat.removing(former);
    return Drafts.put(one, Drafts.merged(chat, former, id));
  }

  /** Returns an empty chat for another cluster, with the conversations that are needed, closed. */
  public static Chat afterMove(Chat before) {
    Chat chat = before;
    for (ConversationId id : before.ids()) {
      chat = aside(chat, id, "belongs to the previous chat");
    }
    chat =
        Chat.EMPTY
            .conversations(chat.conversations())
            .panes(chat.panes())
            .withRoom(ConversationId.GENERAL);
    return before.pane().draft().isEmpty()
        ? PaneChanges.entering(chat, ConversationId.GENERAL)
        : chat;
  }

  /** Drops the messages of some conversations, and the recent authors. Drafts stay. */
  public static Chat emptied(Chat chat, Predicate<Conversation> isLost) {
    List<Conversation> all =
        chat.conversations().all().stream()
            .map(one -> isLost.test(one) ? one.latest(List.of()) : one)
            .toList();
    return chat.conversations(chat.conversations().only(all))
        .presence(chat.presence().withoutAuthors());
  }

  /** Drops all messages and people. */
  public static Chat emptied(Chat chat) {
    return emptied(chat, any -> true).presence(Presence.NOBODY);
  }

  /** Removes or closes the direct conversations. */
  public static Chat withoutDirects(Chat before, String why) {
    Chat chat = before;
    for (ConversationId id : before.ids()) {
      chat = id.isDirect() ? closed(chat, id, why) : chat;
    }
    return chat;
  }
}
