package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.Reply;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/** The commands that go to unread messages, and mark messages as read or unread. */
final class ReadCommands {
  private ReadCommands() {}

  /** Goes to the next conversation with unread messages, or on in this one. */
  static Step next(Model model, Picker picker) {
    Optional<ConversationId> next = model.listing().nextUnread();
    Conversation here = model.chat().currentRoom();
    if (next.isEmpty()) {
      return Step.of(model);
    }
    if (!next.get().equals(here.id())) {
      return Step.of(Rooms.enter(model, next.get()));
    }
    OptionalLong mention = here.reading().firstMention();
    boolean isFurther =
        mention.orElse(0) > here.reading().start()
            && here.lines().stream()
                .anyMatch(line -> line.index() == mention.getAsLong() && line.isSaid());
    return isFurther ? picker.open(model, here.id(), mention.getAsLong()) : Step.of(more(model));
  }

  /** Goes to the first unread message of the current conversation. */
  static Model more(Model model) {
    return model.chat().currentRoom().reading().hasNews()
        ? model.change(model.chat().current(), Conversation::entered)
        : model.note("there are no unread messages here");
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
    return switch (argument) {
      case "" ->
          Step.of(
              Keys.toNow(model.change(here, room -> room.cleared(upTo)))
                  .marks(model.marks().hurried())
                  .note(here.label() + " is marked as read"));
      case "all" -> readAll(model, upTo);
      default -> Step.of(model.error("/read marks this conversation as read, /read all every one"));
    };
  }

  private static Step readAll(Model model, long upTo) {
    if (!model.hasOwnRooms()) {
      return Step.of(allRead(model, room -> room.cleared(upTo)));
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
                        : Badges.stale(allRead(m, room -> room.marked(upTo, m.reader()))))));
  }

  private static Model allRead(Model model, UnaryOperator<Conversation> change) {
    Model read = model;
    for (ConversationId id : model.chat().ids()) {
      read = read.change(id, change);
    }
    return Keys.toNow(read).note("everything is marked as read");
  }

  /** Makes a message of the current conversation and all later ones unread again. */
  static Step markUnread(Model model, long index) {
    ConversationId here = model.chat().current();
    if (!model.chat().currentRoom().isJoined()) {
      return Step.of(
          model.error("only rooms that you have joined can be unread; /join joins this one"));
    }
    Model back = model.change(here, room -> room.unreadAfter(index - 1, model.reader()));
    String done = "marked as unread from there on";
    if (!model.hasOwnRooms()) {
      return Step.of(back.note(done));
    }
    Cmd store =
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
