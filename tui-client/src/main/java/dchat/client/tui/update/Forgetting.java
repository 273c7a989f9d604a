package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageLink;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Excerpt;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.PlaceState;
import dchat.client.tui.model.Quotes;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Drops the copies of messages that were deleted or erased, or that the reader has lost. */
final class Forgetting {
  private Forgetting() {}

  static Step onEvent(Model before, Model after, ChatEvent event) {
    Predicate<Excerpt> isThere = one -> one.conversation().equals(event.conversation());
    return switch (event.type()) {
      case ROOM_DELETE -> forget(before, after, isThere);
      case MESSAGE_DELETE -> forget(before, after, isThere.and(one -> one.id().equals(event.id())));
      default -> Step.of(after);
    };
  }

  /** Loads the messages again, which show their authors differently. No text has changed. */
  static Step onAuthorsChanged(Model model) {
    return Step.of(Badges.stale(reloaded(model, new StreamEvent.Erased(Optional.empty()))));
  }

  /** Loads the affected conversations again. Panes stay where they are. */
  private static Model reloaded(Model model, StreamEvent.Erased erased) {
    Model next = model;
    if (model.chat().quotes().byLink().keySet().stream()
        .anyMatch(to -> erased.affects(to.index()))) {
      next = next.chat(next.chat().quotes(Quotes.NONE));
    }
    List<Conversation> all = model.chat().ids().stream().map(model.chat()::room).toList();
    for (Conversation room : all) {
      if (room.messages().anyMatch(line -> erased.affects(line.index()))) {
        next =
            Badges.stale(next.change(room.id(), old -> old.each(PlaceState::forgotten).reloaded()));
        for (Pane pane : model.chat().panes().all()) {
          if (pane.conversation().equals(room.id()) && pane.anchor().isPresent()) {
            long index = Math.max(0, pane.anchor().get().index());
            next = next.change(pane.place(), state -> state.loaded(lines -> lines.at(index)));
          }
        }
      }
    }
    return next;
  }

  static Step onErased(Model model, StreamEvent.Erased erased) {
    Model next = reloaded(model, erased);
    // The person may have written a room's topic.
    Stream<ConversationId> rooms =
        model.chat().ids().stream()
            .map(model.chat()::room)
            .filter(room -> erased.messages().isEmpty() && !room.topic().isEmpty())
            .map(Conversation::id);
    Step step =
        erased.messages().isEmpty()
            ? recheck(model, Badges.stale(next))
            : forget(model, next, one -> erased.affects(one.index()));
    return step.then(m -> RoomLookup.check(m, rooms));
  }

  /** Asks a node about each copy outside of the conversations, because any may be gone. */
  static Step recheck(Model before, Model after) {
    Stream<Excerpt> inNotices =
        after.chat().ids().stream()
            .flatMap(id -> after.chat().room(id).places().values().stream())
            .flatMap(place -> place.lines().stream())
            .filter(Line::isLocal)
            .flatMap(notice -> Excerpt.in(notice).stream());
    List<Cmd> checks =
        Stream.concat(inNotices, shown(before, after))
            .distinct()
            .map(copy -> check(before, copy))
            .toList();
    return new Step(after, checks).then(m -> listedAgain(m, any -> true));
  }

  private static Cmd check(Model before, Excerpt copy) {
    Predicate<ChatEvent> hasFile =
        now ->
            !(before.pane().mode() instanceof Mode.Preview page)
                || shown(before, before).noneMatch(copy::equals)
                || now.details().files().contains(page.file());
    return new Cmd.Query<>(
        new Request.Quoted(new MessageLink(Optional.empty(), copy.index())),
        (m, outcome) ->
            outcome.answer().filter(now -> !Line.of(now).isTakenBack()).filter(hasFile).isPresent()
                ? Step.of(m)
                : forget(before, m, copy::equals));
  }

  private static Step forget(Model before, Model after, Predicate<Excerpt> isGone) {
    Model next = after;
    Predicate<Line> quotes = notice -> Excerpt.in(notice).filter(isGone).isPresent();
    for (ConversationId id : after.chat().ids()) {
      next = next.change(id, room -> room.each(s -> s.loaded(all -> all.withoutNotices(quotes))));
    }
    return shown(before, next).anyMatch(isGone)
        ? Step.of(Prompts.back(next).note("that message is no longer available"))
        : listedAgain(next, isGone);
  }

  private static Step listedAgain(Model model, Predicate<Excerpt> isAffected) {
    return model.pane().mode() instanceof Mode.Choosing list
            && list.loaded().entries().stream()
                .flatMap(entry -> Excerpt.in(entry).stream())
                .anyMatch(isAffected)
        ? Lists.readAgain(model, list)
        : Step.of(model);
  }

  /** Returns the message that is being forwarded, or those whose file is previewed. */
  private static Stream<Excerpt> shown(Model before, Model after) {
    return switch (after.pane().mode()) {
      case Mode.Choosing list when list.source() instanceof Source.Forward what ->
          Stream.of(Excerpt.of(what.from(), what.line()));
      case Mode.Preview page -> sources(before, page);
      default -> Stream.empty();
    };
  }

  /** Returns the loaded or linked messages that have a previewed file. */
  private static Stream<Excerpt> sources(Model model, Mode.Preview page) {
    Stream<Quotes.Original> here =
        model
            .chat()
            .currentRoom()
            .messages()
            .map(line -> new Quotes.Original(model.chat().current(), line));
    Stream<Quotes.Original> linked =
        model.chat().quotes().byLink().values().stream().flatMap(one -> one.original().stream());
    return Stream.concat(here, linked)
        .filter(one -> one.line().details().files().contains(page.file()))
        .map(one -> Excerpt.of(one.conversation(), one.line()));
  }
}
