package dchat.client.tui.model;

import dchat.client.api.ConversationId;
import java.util.Optional;

/** Changes what the panes show. Each draft stays in its place; text that was cut comes along. */
public final class PaneChanges {
  private PaneChanges() {}

  /** Opens a conversation, and closes the thread. */
  public static Chat entering(Chat before, ConversationId id) {
    if (!before.has(id)) {
      return before;
    }
    Chat chat = closingThread(before);
    if (chat.isOpen(id)) {
      return chat;
    }
    Pane pane = chat.pane().withoutEarlierLine();
    Conversation left =
        chat.currentRoom()
            .main(
                state ->
                    state
                        .left(pane.draft(), chat.currentRoom().isJoined())
                        .history(pane.history()));
    PlaceState kept = chat.room(id).main();
    Pane next =
        pane.place(Place.of(id))
            .draft(kept.draft())
            .history(kept.history())
            .withCutOf(pane)
            .scroll(Pane.Scroll.END);
    Chat rest =
        (left.gone().isPresent() || left.isArchived()) && !left.hasDraft()
            ? chat.removing(left.id())
            : chat.update(left);
    return rest.panes(Panes.of(next)).update(chat.room(id).main(PlaceState::entered));
  }

  /** Opens a thread of the open conversation in the second pane, which gets the keyboard. */
  public static Chat openingThread(Chat before, String root) {
    Place place = Place.of(before.current(), root);
    if (before.panes().showing(place).isPresent()) {
      return focusing(before, place);
    }
    Chat chat = closingThread(before);
    Conversation room = chat.currentRoom();
    PlaceState kept = room.find(place).orElseGet(() -> PlaceState.empty(place));
    PlaceState opened =
        kept.loaded(Lines::reloaded)
            .draft(Draft.EMPTY)
            .root(room.main().message(root).or(kept::root), false);
    Pane pane = Pane.of(place).draft(kept.draft()).withCutOf(chat.pane());
    return chat.update(room.with(place, opened))
        .panes(new Panes(chat.pane(), Optional.of(pane), true));
  }

  /** Gives the keyboard to an open pane. */
  public static Chat focusing(Chat chat, Place place) {
    return chat.panes(
        chat.panes().focusing(place).change(place, pane -> pane.withCutOf(chat.pane())));
  }

  /** Closes the thread, if one is open. */
  public static Chat closingThread(Chat chat) {
    if (chat.panes().thread().isEmpty()) {
      return chat;
    }
    Pane thread = chat.panes().thread().get().withoutEarlierLine();
    Pane room = chat.panes().room().withoutEarlierLine();
    Pane next = room.history(thread.history().after(room.history())).withCutOf(chat.pane());
    return chat.change(thread.place(), replies -> replies.left(thread.draft(), false))
        .change(chat.current(), open -> ThreadChanges.tidied(open, thread.place()))
        .panes(Panes.of(chat.panes().inThread() ? withPrompt(next, thread.mode()) : next));
  }

  /** Removes a line from every input history. */
  public static Chat forgetting(Chat before, String line) {
    Chat chat = before.panes(before.panes().each(p -> p.history(p.history().without(line))));
    for (ConversationId id : chat.ids()) {
      chat = chat.change(Place.of(id), state -> state.history(state.history().without(line)));
    }
    return chat;
  }

  /** An open prompt moves along, because otherwise a password would be typed as a message. */
  private static Pane withPrompt(Pane room, Mode mode) {
    return switch (mode) {
      case Mode.Asking asking -> room.mode(asking);
      case Mode.Confirming asked ->
          room.draft(Draft.EMPTY).mode(new Mode.Confirming(asked.question(), room.draft()));
      default -> room.mode(new Mode.Typing());
    };
  }
}
