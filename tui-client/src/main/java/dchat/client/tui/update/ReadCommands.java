package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.threads.UnreadThread;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Listing;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Reading;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.ThreadChanges;
import dchat.client.tui.model.ThreadTarget;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** The commands that go to unread messages, and mark messages as read or unread. */
final class ReadCommands {
  private ReadCommands() {}

  /**
   * Goes to the next unread messages: to mentions and direct messages, to unseen ones above the
   * screen, to threads, and then to the rest.
   */
  static Step next(Model model, Picker picker) {
    Listing listing = model.listing();
    Optional<ConversationId> next = listing.nextUnread();
    boolean isCalled = next.filter(id -> listing.badge(id) > 0).isPresent();
    List<UnreadThread> threads =
        listing.threads().stream().sorted(Comparator.comparing(one -> !calls(one))).toList();
    boolean isUrgent = isCalled || threads.stream().anyMatch(ReadCommands::calls);
    for (Pane pane : model.visible()) {
      Reading reading = model.chat().in(pane.place()).reading();
      boolean hasDirect = pane.conversation().isDirect() && listing.badge(pane.conversation()) > 0;
      // A closed thread wouldn't remember what was overlooked.
      if (isUrgent && !pane.place().isThread() && !hasDirect) {
        continue;
      }
      if (picker.hasScreen() && hasOverlooked(reading)) {
        return Step.of(model.inPaneOf(pane.place(), ReadCommands::toOverlooked));
      }
      if (reading.phase() == Reading.Phase.READING
          && picker.hasUnreadAbove(model.focus(pane.place()))) {
        return Step.of(model.inPaneOf(pane.place(), ReadCommands::more));
      }
    }
    Step step = elsewhere(model, isCalled ? List.of() : threads, isCalled, picker);
    // Leaving dismisses the hint, but a later F4 has to come back to these messages.
    Reading here = model.chat().currentRoom().main().reading();
    UnaryOperator<PlaceState> remember =
        left -> left.reading(left.reading().overlooking(here.overlooked().get().after(), false));
    return hasOverlooked(here) && !step.model().chat().isOpen(model.chat().current())
        ? step.then(m -> Step.of(m.change(Place.of(model.chat().current()), remember)))
        : step;
  }

  private static boolean calls(UnreadThread thread) {
    return thread.unread().mentionCount() > 0 || thread.conversation().isDirect();
  }

  private static boolean hasOverlooked(Reading reading) {
    return reading.overlooked().filter(one -> !one.isKnown()).isPresent();
  }

  private static Step elsewhere(
      Model model, List<UnreadThread> threads, boolean isCalled, Picker picker) {
    for (UnreadThread thread : threads) {
      ThreadTarget target = ThreadTarget.of(thread);
      if (!target.place().equals(model.chat().place())) {
        return ThreadPanes.open(model, target, picker);
      } else if (!model.chat().shown().isRead()
          && model.chat().shown().reading().unread().unlisted().mentions() == 0) {
        return Step.of(more(model));
      }
    }
    for (ConversationId id : model.listing().ids()) {
      if (!isCalled
          && picker.hasScreen()
          && hasOverlooked(model.chat().room(id).main().reading())) {
        return Step.of(toOverlooked(Rooms.enter(model, id)));
      }
    }
    Optional<ConversationId> next = model.listing().nextUnread();
    Conversation here = model.chat().currentRoom();
    if (next.isEmpty()) {
      return Step.of(model);
    }
    OptionalLong mention = here.main().reading().firstMention();
    boolean isFurther =
        mention.orElse(0) > here.main().reading().start()
            && (!here.main().loaded().covers(mention.getAsLong())
                || here.main().lines().stream()
                    .anyMatch(line -> line.index() == mention.getAsLong() && line.isSaid()));
    boolean isDirectNext = next.get().isDirect() && model.listing().badge(next.get()) > 0;
    boolean mayStay =
        !isDirectNext
            && model.hasOwnRooms()
            && here.main().reading().phase() != Reading.Phase.HELD
            && !mention.equals(model.pane().chosen());
    return isFurther && (mayStay || next.get().equals(here.id()))
        ? picker.open(model, here.id(), mention.getAsLong())
        : Step.of(more(Rooms.enter(model, next.get())));
  }

  /** Goes to the first unread message of the pane. */
  static Model more(Model model) {
    return model.chat().shown().reading().hasNews()
        ? model.pane(Picker.jumping(model).atEnd()).changeShown(PlaceState::entered)
        : model.note("there are no unread messages here");
  }

  /** Also finds new messages that became read because the user was at the end of the room. */
  static Model firstNew(Model model, Picker picker) {
    PlaceState here = model.chat().shown();
    if (here.reading().overlooked().isPresent()) {
      return toOverlooked(model);
    }
    return here.reading().hasNews() || here.newSince().isEmpty()
        ? more(model)
        : picker.highlight(model, here.newSince().getAsLong());
  }

  /** Puts the first overlooked message near the top. The pane loads it if necessary. */
  private static Model toOverlooked(Model model) {
    PlaceState here = model.chat().shown();
    long after = here.reading().overlooked().orElseThrow().after();
    OptionalLong first =
        here.coversOverlooked()
            ? here.overlooked(model.reader()).stream().mapToLong(Line::index).min()
            : OptionalLong.empty();
    Reading going = here.reading().overlooking(after, true);
    var top = new Pane.Anchor(first.orElse(after + 1), 2, model.chat().lastIndex());
    return model
        .pane(Picker.jumping(model).atEnd().anchor(Optional.of(top)))
        .changeShown(state -> state.reading(first.isPresent() ? going.since(first) : going));
  }

  /** {@code /unread}. */
  static String list(Model model) {
    String all = model.listing().summary();
    return all.isEmpty() ? "no unread messages" : "unread: " + all + "; F4 or /next goes there";
  }

  /** {@code /read}. */
  static Step read(Model model, String argument) {
    long upTo = model.chat().lastIndex();
    ConversationId here = model.chat().current();
    return argument.isEmpty()
        ? Step.of(
            Keys.toNow(model.changeShown(room -> room.cleared(upTo)))
                .marks(model.marks().hurried())
                .note(
                    (model.chat().place().isThread() ? "the thread" : here.label())
                        + " is marked as read"))
        : readAll(model, upTo);
  }

  private static Step readAll(Model model, long upTo) {
    if (!model.hasOwnRooms()) {
      return Step.of(allRead(model, upTo, room -> room.cleared(upTo)));
    }
    return Step.of(
        model,
        Cmd.Query.of(
            model,
            AttentionCalls.markAllRead(upTo),
            (m, outcome) ->
                Step.of(
                    outcome instanceof Outcome.Failed<Reply> failed
                        ? m.error("can't mark everything as read: " + failed.detail())
                        : Badges.stale(allRead(m, upTo, room -> room.marked(upTo))))));
  }

  private static Model allRead(Model model, long upTo, UnaryOperator<PlaceState> change) {
    Model read = model;
    for (ConversationId id : model.chat().ids()) {
      read =
          read.change(Place.of(id), room -> change.apply(room).bookmark(Optional.empty()))
              .change(id, room -> ThreadChanges.allRead(room, upTo));
    }
    return Keys.toNow(read).note("everything is marked as read");
  }

  /** Makes a message of the pane and all later ones unread again. */
  static Step markUnread(Model model, Line line) {
    long index = line.index();
    ConversationId here = model.chat().current();
    Place place = line.isOnlyInThread() ? model.chat().place() : Place.of(here);
    if (!place.isThread() && !model.chat().currentRoom().isJoined()) {
      return Step.of(
          model.error("only rooms that you have joined can be unread; /join joins this one"));
    }
    Model back = model.change(place, room -> room.unreadAfter(index - 1, model.reader()));
    String done = "marked as unread from there on";
    if (!model.hasOwnRooms()) {
      return Step.of(back.note(done));
    }
    Cmd.Query<Reply> store =
        Cmd.Query.of(
            model,
            AttentionCalls.markUnread(here, index),
            (m, outcome) ->
                Step.of(
                    outcome instanceof Outcome.Failed<Reply> failed
                        ? m.error(
                            "can't mark it as unread on your other devices: " + failed.detail())
                        : m.note(done)));
    return Step.of(back.marks(back.marks().then(store)));
  }
}
