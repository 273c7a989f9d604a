package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.Cause;
import dchat.client.api.rooms.Activity;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.tui.input.Editor;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Choices;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Entry;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.Layout;
import dchat.client.tui.view.ListPage;
import dchat.client.tui.view.Timeline;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Handles the keys in the list. A key without a meaning doesn't close it, because the rest of a
 * filter would then be posted.
 */
record ListKeys(Timeline timeline, Picker picker, Supplier<String> newId) {
  Step press(Model model, Mode.Choosing list, Key key) {
    if (Prompts.isLeaving(key) || key.name() == Key.Name.F2 || key.name() == Key.Name.F3) {
      return Step.of(Prompts.back(model));
    }
    String filter = EditKeys.press(Editor.of(list.filter()), key).text();
    Mode.Choosing next = filter.equals(list.filter()) ? list : list.filter(filter);
    Layout layout = Layout.of(model);
    ListPage page = new ListPage(timeline, model, next, layout.columns() - 2, layout.height());
    Choices choices = page.choices();
    return switch (key.name()) {
      case ENTER -> enter(model, list, choices);
      case TAB -> tab(model, list, choices);
      case DELETE -> choices.chosen().map(one -> remove(model, list, one)).orElse(Step.of(model));
      default -> {
        Choices moved = choices.moved(position(key, page));
        Model shown = moved.shown(model, next);
        boolean isNearEnd = moved.at() + page.end() - page.first() >= moved.all().size();
        yield isNearEnd && list.loaded().older().isPresent()
            ? Lists.load(shown, list.source(), list.loaded().older())
            : AccountSearch.find(shown, list);
      }
    };
  }

  private static int position(Key key, ListPage page) {
    int at = page.choices().at();
    return switch (key.name()) {
      case UP, WHEEL_UP, BACK_TAB -> at - 1;
      case DOWN, WHEEL_DOWN -> at + 1;
      case PAGE_UP -> page.first() - 1;
      case PAGE_DOWN -> page.end();
      case HOME -> 0;
      case END -> page.choices().all().size();
      default -> key.equals(Key.control('n')) ? at + 1 : key.equals(Key.control('p')) ? at - 1 : at;
    };
  }

  private Step enter(Model model, Mode.Choosing list, Choices choices) {
    if (choices.chosen().isEmpty()) {
      return Step.of(list.filter().isEmpty() ? Prompts.back(model) : model);
    }
    if (list.source() instanceof Source.Forward what
        && choices.chosen().get() instanceof Entry.Chatting to) {
      return Forwarding.forward(Prompts.back(model), what, to.id(), newId.get());
    }
    Model left =
        list.source() instanceof Source.Search search && !search.isPins()
            ? model.ui(model.ui().search(Optional.of(list)))
            : model;
    Step there = go(Prompts.back(left), choices.chosen().get(), picker);
    return list.source().equals(new Source.Switcher(true))
        ? there.then(m -> OwnRooms.joinIfVisiting(m, m.chat().current()))
        : there;
  }

  static Step go(Model model, Entry entry, Picker picker) {
    return switch (entry) {
      case Entry.Chatting(ConversationId id, boolean _) ->
          Step.of(Statuses.opened(Rooms.enter(model.chat(model.chat().withRoom(id)), id), id));
      case Entry.Called(Activity.Item item) -> jump(model, item, picker);
      case Entry.Followed thread -> ThreadPanes.open(model, thread.target(), picker);
      case Entry.Saved saved -> picker.open(model, saved.message());
      case Entry.Listed listed -> RoomCommands.go(model, listed.room().name());
      case Entry.Found found ->
          picker
              .open(model, found.message())
              .then(m -> Step.of(picker.mark(m, found.message().index(), found.words())));
    };
  }

  /** A mention is read once it is on the screen, because it may fail to load. */
  private static Step jump(Model model, Activity.Item item, Picker picker) {
    if (item.cause() != Cause.ADDED && item.cause() != Cause.REMINDER) {
      return picker.open(model, item.message());
    }
    Step shown =
        item.cause() == Cause.ADDED
            ? RoomCommands.go(model, item.message().conversation().key())
            : picker.open(model, item.message());
    return item.read() ? shown : shown.then(m -> Step.of(m, ReadingPosition.markRead(m, item)));
  }

  private static Step tab(Model model, Mode.Choosing list, Choices choices) {
    return switch (list.source()) {
      case Source.Activity(boolean onlyUnread) ->
          Lists.open(model, new Source.Activity(!onlyUnread), list.filter());
      case Source.Threads(boolean onlyUnread) ->
          Lists.open(model, new Source.Threads(!onlyUnread), list.filter());
      case Source.Saved() when choices.chosen().orElse(null) instanceof Entry.Saved saved ->
          Step.of(Picker.write(Prompts.back(model), Mode.Act.REMINDER, Line.of(saved.message())));
      case Source.Directory() when choices.chosen().isPresent() ->
          joinOrLeave(model, (Entry.Listed) choices.chosen().get());
      default -> Step.of(choices.moved(choices.at() + 1).shown(model, list));
    };
  }

  private static Step joinOrLeave(Model model, Entry.Listed listed) {
    // Leaving a private room can't be undone, so that needs /leave.
    if (model.isLimited()
        || listed.room().isPrivate()
        || listed.id().equals(ConversationId.GENERAL)) {
      return Step.of(model);
    }
    return Step.of(
        Moves.await(model, Lists.ACTION),
        Cmd.Query.of(
            model,
            AttentionCalls.setJoined(listed.id(), !listed.isJoined(model.chat())),
            (m, outcome) ->
                Step.of(
                    outcome instanceof Outcome.Failed<Reply> failed
                        ? Lists.failed(m, failed.detail())
                        : m)));
  }

  private static Step remove(Model model, Mode.Choosing list, Entry entry) {
    return switch (entry) {
      case Entry.Saved saved ->
          SavedMessages.set(model, saved.message().conversation(), saved.message().id(), false);
      case Entry.Followed thread
          when list.source() instanceof Source.Threads && model.hasOwnRooms() ->
          ThreadPanes.follow(Moves.await(model, Lists.ACTION), thread.target().place(), false);
      default -> Step.of(model);
    };
  }
}
