package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Unread;
import dchat.client.api.threads.ThreadRoot;
import java.time.Instant;
import java.util.Optional;

/** Applies the events of the log to the chat. */
public final class EventChanges {
  /** The ids of events by which the cluster itself adds a reader to a room or removes them. */
  private static final String OF_CLUSTER = "room ";

  private EventChanges() {}

  /**
   * Applies the next event of the log.
   *
   * @param isNew whether it has just happened, so that its time shows the cluster's clock
   */
  public static Chat apply(
      Chat before, ChatEvent event, Reader reader, Instant now, boolean isNew) {
    Chat chat =
        new Chat(
            before.conversations(),
            before.panes(),
            isNew ? before.presence().at(event.at(), now) : before.presence(),
            before.attention(),
            before.recent().with(event),
            event.type() == ChatEvent.Type.CHAT ? before.quotes() : before.quotes().after(event));
    ConversationId id = event.conversation();
    Chat changed =
        switch (event.type()) {
          case CHAT ->
              said(RoomChanges.written(chat, id), event)
                  .change(
                      id,
                      room ->
                          event.index() > before.lastIndex() ? counted(room, event, reader) : room);
          case ROOM_ADD -> added(chat, event, reader);
          case ROOM_DELETE -> deleted(chat, event, reader);
          case ROOM_CHANGE -> with(archived(chat, event), id, Line.of(event));
          case ROOM_TOPIC ->
              with(chat.withRoom(id), id, Line.of(event))
                  .change(id, room -> room.topic(event.text()));
          case MESSAGE_DELETE, MESSAGE_CHANGE, MESSAGE_EDIT, REACTION_ADD, REACTION_DELETE ->
              chat.change(id, room -> room.each(state -> state.changed(event, reader)));
        };
    return changed.change(
        id, room -> room.each(state -> ThreadChanges.summarized(state, event, reader)));
  }

  /** Returns whether an event shows the reader a room that existed before. */
  public static boolean isReturn(ChatEvent event) {
    return event.type() == ChatEvent.Type.ROOM_ADD && event.id().startsWith(OF_CLUSTER);
  }

  /** Returns whether an event takes the reader out of a room that still exists. */
  public static boolean isRemoval(ChatEvent event) {
    return event.type() == ChatEvent.Type.ROOM_DELETE && event.id().startsWith(OF_CLUSTER);
  }

  /** Adds a message whose index is known before the stream reaches it. */
  public static Chat own(Chat chat, ConversationId conversation, Line line) {
    if (line.index() <= chat.lastIndex()) {
      return chat;
    }
    return with(chat, conversation, line)
        .change(
            new Place(conversation, line.root().map(ThreadRoot::id)),
            there -> line.root().isPresent() ? there.with(line, true) : there)
        .presence(chat.presence().spoke(line.user(), line.standing().isUnregistered(), line.at()));
  }

  /** Counts a message that has just arrived, if it is somebody else's. */
  public static Conversation counted(Conversation room, ChatEvent event, Reader reader) {
    if (event.type() != ChatEvent.Type.CHAT
        || event.isTakenBack()
        || reader.is(event.user())
        || room.gone().isPresent()) {
      return room;
    }
    boolean isMention = reader.isCalledBy(Line.of(event));
    boolean inRoom = !event.isOnlyInThread();
    Conversation next =
        inRoom
            ? room.main(state -> state.arrived(event.index(), room.isJoined(), isMention))
            : room;
    return event.root().isEmpty()
        ? next
        : next.change(
            Place.of(event), state -> state.arrived(event.index(), true, isMention && !inRoom));
  }

  private static Chat said(Chat before, ChatEvent event) {
    Place place = Place.of(event);
    Chat chat =
        with(before, event.conversation(), Line.of(event))
            .change(place, there -> place.isThread() ? there.with(Line.of(event), true) : there);
    if (event.isTakenBack()) {
      return chat;
    }
    // Who writes to whom is private, so direct messages don't show that somebody is active.
    Presence presence = chat.presence();
    return chat.presence(
        event.conversation().isDirect()
            ? presence.typing(presence.typing().without(event.user()))
            : presence.spoke(event));
  }

  /** Adds a line that has just arrived, unless the stream carries only a part of that room. */
  private static Chat with(Chat chat, ConversationId id, Line line) {
    boolean open = chat.isOpen(id);
    return chat.change(
        id,
        room ->
            (open || room.isJoined()) && !line.isOnlyInThread()
                ? room.main(state -> state.with(line, open))
                : room);
  }

  private static Chat added(Chat chat, ChatEvent event, Reader reader) {
    ConversationId id = event.conversation();
    // The next counts say whether the reader is in somebody else's new room.
    boolean joined =
        !chat.attention().kept() || chat.has(id) || isReturn(event) || reader.is(event.user());
    Optional<Instant> created = isReturn(event) ? Optional.empty() : Optional.of(event.at());
    Chat added =
        RoomChanges.exists(chat, id, created, event.conversationId())
            .withRoom(id)
            .change(
                id,
                room ->
                    room.origin(
                        known -> known.existedAt(event.at()).identified(event.conversationId())))
            .change(
                id,
                room ->
                    joined
                        ? room
                        : room.subscription(Subscription.of(Unread.Entry.UNJOINED, event.index())));
    return archived(with(added, id, Line.of(event)), event);
  }

  private static Chat archived(Chat chat, ChatEvent event) {
    return event
        .archived()
        .map(is -> RoomChanges.archived(chat, event.conversation(), is))
        .orElse(chat);
  }

  private static Chat deleted(Chat chat, ChatEvent deletion, Reader reader) {
    ConversationId id = deletion.conversation();
    String why =
        !deletion.id().startsWith(OF_CLUSTER)
            ? "was deleted by " + deletion.user()
            : reader.is(deletion.user())
                ? "is closed, because you left"
                : "is closed: " + deletion.user() + " removed you";
    return chat.has(id) ? RoomChanges.closed(chat, id, why) : chat;
  }
}
