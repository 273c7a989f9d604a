package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.EventChanges;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Renames;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Timeline;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies an event of the log to the chat, the outbox, the badges and the panes. */
final class Events {
  private Events() {}

  static Step apply(Model model, ChatEvent event, Timeline timeline) {
    return onEvent(reloadFormerOwner(followName(model, event), event), event, timeline);
  }

  /**
   * Loads a renamed room again when another one takes its former name. Pages are requested by name,
   * so a node that was ahead of the stream may have refused them.
   */
  private static Model reloadFormerOwner(Model model, ChatEvent event) {
    if (event.type() != ChatEvent.Type.ROOM_ADD && event.renamedFrom().isEmpty()) {
      return model;
    }
    return model.chat().recent().all().reversed().stream()
        .filter(earlier -> earlier.renamedFrom().equals(Optional.of(event.conversation())))
        .findFirst()
        .flatMap(rename -> model.chat().identified(rename.conversationId()))
        .filter(id -> !id.equals(event.conversation()) && model.chat().room(id).gone().isEmpty())
        .map(id -> model.change(id, Conversation::reloaded))
        .orElse(model);
  }

  /** Moves a renamed room, or a direct conversation that the reader has spelled differently. */
  private static Model followName(Model model, ChatEvent event) {
    ConversationId id = event.conversation();
    Optional<ConversationId> old =
        id.isDirect() && !model.chat().has(id)
            ? model.chat().roomNamed(id.key())
            : event.renamedFrom().filter(from -> model.chat().has(from) || !hasName(model, event));
    return old.map(from -> Renames.follow(model, from, id)).orElse(model);
  }

  /** A lookup may have reported the new name before the stream. */
  private static boolean hasName(Model model, ChatEvent rename) {
    return model
        .chat()
        .identified(rename.conversationId())
        .equals(Optional.of(rename.conversation()));
  }

  private static Step onEvent(Model model, ChatEvent event, Timeline timeline) {
    ConversationId conversation = event.conversation();
    if (conversation.isDirect() && !(model.identity() instanceof Identity.Member)) {
      return Step.of(model);
    }
    boolean own = model.outbox().find(event.id()).isPresent();
    Model after =
        model
            .chat(
                EventChanges.apply(
                    model.chat(),
                    event,
                    model.reader(),
                    model.now(),
                    model.link().isNew(event.index())))
            .link(model.link().reached(event.index()))
            .outbox(model.outbox().without(event.id()))
            .settled(event.id());
    if (event.type() == ChatEvent.Type.ROOM_DELETE) {
      after =
          after.outbox(
              after
                  .outbox()
                  .heldBack(conversation, conversation.label() + " was closed meanwhile"));
    }
    after = Rooms.settle(model, missed(after, event), Optional.of(event));
    after =
        model
            .outbox()
            .find(event.id())
            .flatMap(sent -> Forwarding.confirmation(model, sent.command()))
            .map(after::note)
            .orElse(after);
    if (own && event.type() == ChatEvent.Type.ROOM_ADD) {
      after = Rooms.created(after, event.id(), conversation);
    }
    if (event.type() == ChatEvent.Type.ROOM_DELETE && own) {
      after = after.note(conversation.label() + " is deleted");
    }
    if (event.archived().isPresent() && conversation.equals(after.chat().current())) {
      after = RoomLookup.sayIfArchived(after);
    }
    if (event.type() == ChatEvent.Type.CHAT && model.link().isNew(event.index())) {
      after = Rooms.reopen(after, conversation::equals);
    }
    boolean wrote =
        event.type() == ChatEvent.Type.CHAT
            && model.reader().is(event.user())
            && model.link().isNew(event.index())
            && model.chat().isOpen(conversation);
    return Notifications.onEvent(
            model,
            PageWatch.onEvent(Badges.onEvent(model, after, event), event),
            event,
            m -> Seen.isOnScreen(timeline, m, event))
        .then(m -> wrote ? OwnRooms.joinIfVisiting(m, conversation) : Step.of(m))
        .then(m -> RoomLookup.check(m, reappeared(model, event)))
        .then(m -> Forgetting.onEvent(model, m, event))
        .then(m -> Posting.onEvent(m, event))
        .then(Outgoing::pump);
  }

  /** Returns the room that an event puts back on the list, without its topic or its state. */
  private static Stream<ConversationId> reappeared(Model before, ChatEvent event) {
    return Stream.of(event.conversation())
        .filter(
            id ->
                EventChanges.isReturn(event)
                    || event.archived().equals(Optional.of(false)) && !before.chat().has(id));
  }

  /** Marks where the reader stopped reading an open conversation or thread. */
  private static Model missed(Model model, ChatEvent event) {
    Model marked = model;
    for (Pane pane : model.chat().panes().all()) {
      boolean missed =
          event.type() == ChatEvent.Type.CHAT
              && !model.reader().is(event.user())
              && pane.place().shows(event)
              && !(Seen.isActive(model) && model.isVisible(pane.place()))
              && event.index() > Seen.upTo(Seen.drawn(model), pane.place());
      marked = missed ? marked.change(pane.place(), there -> there.missed(event.index())) : marked;
    }
    return marked;
  }
}
