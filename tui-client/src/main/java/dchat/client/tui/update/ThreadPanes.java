package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.Part;
import dchat.client.api.threads.ThreadCalls;
import dchat.client.api.threads.ThreadPage;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.PaneChanges;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.ThreadChanges;
import dchat.client.tui.model.ThreadTarget;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Opens and closes the pane of a thread, and moves the keyboard between the two panes. */
final class ThreadPanes {
  private ThreadPanes() {}

  /** Opens a thread, with its conversation at the root. */
  static Step open(Model model, ThreadTarget target, Picker picker) {
    ConversationId conversation = target.place().conversation();
    if (!conversation.isDirect() && !model.chat().has(conversation)) {
      return RoomLookup.find(model, conversation, (m, id) -> open(m, target.in(id), picker));
    }
    Model typing = Prompts.back(model.chat(model.chat().withRoom(conversation)));
    Model there = typing.chat().isOpen(conversation) ? typing : Rooms.enter(typing, conversation);
    Model opened =
        there.chat(PaneChanges.openingThread(there.chat(), target.place().thread().orElseThrow()));
    if (target.root().isPresent()) {
      opened =
          opened.inPaneOf(
              Place.of(conversation), m -> picker.highlight(m, target.root().getAsLong()));
    }
    return Step.of(
        target.reply().isPresent() ? picker.choose(opened, target.reply().getAsLong()) : opened);
  }

  /** Closes the thread. Its draft stays with it. */
  static Model close(Model model) {
    return model.chat(PaneChanges.closingThread(model.chat()));
  }

  /** Returns whether Esc closes the thread, because it has nothing else to end. */
  static boolean isClosedByEscape(Model model) {
    return model.chat().panes().thread().isPresent() && model.pane().about().isEmpty();
  }

  /** {@code ^T}: goes to the other pane, or opens a thread if there is only one pane. */
  static Step toggle(Model model, Picker picker) {
    return model.chat().panes().all().stream()
        .filter(pane -> pane != model.pane())
        .findFirst()
        .map(
            other ->
                Step.of(
                    Prompts.back(model.chat(PaneChanges.focusing(model.chat(), other.place())))))
        .orElseGet(() -> openTarget(model, picker));
  }

  /** Without a highlighted message, prefers a thread with new replies, then the latest. */
  private static Step openTarget(Model model, Picker picker) {
    Conversation room = model.chat().currentRoom();
    return picker
        .target(
            model.focus(Place.of(room.id())),
            line -> true,
            Comparator.comparing((Line line) -> ThreadChanges.isNew(room, line))
                .thenComparing(line -> Math.max(line.index(), line.summary().lastReply())))
        .map(line -> ThreadTarget.of(room.id(), line))
        .map(target -> open(model, target.withoutReply(), picker))
        .orElseGet(() -> Step.of(model.error("there is no message here")));
  }

  /**
   * {@code /thread}: its argument is a link, a message's number or id, or the name of its author.
   */
  static Step command(Model model, String argument, Picker picker) {
    if (argument.isEmpty()) {
      return openTarget(model, picker);
    }
    ConversationId here = model.chat().current();
    Optional<MessageLink> link = MessageLink.parse(argument);
    // Without a request, the thread opens before the next key, which is meant for it.
    Optional<Line> loaded =
        link.isPresent()
            ? model.chat().currentRoom().main().lines().stream()
                .filter(
                    line ->
                        line.isChoosable()
                            && link.get().base().isEmpty()
                            && line.index() == link.get().index())
                .findFirst()
            : picker
                .target(model.focus(Place.of(here)), argument)
                .or(() -> model.chat().currentRoom().main().message(argument));
    if (loaded.isPresent()) {
      return open(model, ThreadTarget.of(here, loaded.get()).withoutReply(), picker);
    }
    if (link.isPresent()) {
      return Moves.ask(
          model, new Request.Message(link.get()), (m, outcome) -> onFound(m, outcome, picker));
    }
    return argument.matches("\\p{Graph}+")
        ? Moves.ask(
            model,
            new Request.Replies(
                conversationOf(model.chat(), argument), argument, new Part.Newest()),
            (m, outcome) -> onFound(m, outcome.map(ThreadPage::root), picker))
        : Step.of(
            model.error("/thread takes a link, a message's number or id, or its author's name"));
  }

  /** The plain chat names threads by their ids, also those of other conversations. */
  private static ConversationId conversationOf(Chat chat, String root) {
    return Stream.concat(Stream.of(chat.current()), chat.ids().stream())
        .filter(id -> chat.room(id).main().message(root).isPresent())
        .findFirst()
        .or(
            () ->
                chat.recent().all().stream()
                    .map(Place::of)
                    .filter(place -> place.thread().equals(Optional.of(root)))
                    .map(Place::conversation)
                    .findFirst())
        .orElse(chat.current());
  }

  private static Step onFound(Model model, Outcome<ChatEvent> outcome, Picker picker) {
    return switch (outcome) {
      case Outcome.Done(ChatEvent message) ->
          open(model, ThreadTarget.of(message).withoutReply(), picker);
      case Outcome.Failed<?> failed ->
          Step.of(model.error("can't open the thread: " + failed.detail()));
    };
  }

  /** {@code /also}: decides whether the next reply is also sent to the conversation. */
  static Model toggleAlso(Model model) {
    return model.chat().place().isThread()
        ? model.pane(model.pane().alsoInRoom(!model.pane().alsoInRoom()))
        : model.error("this is for replies in a thread; /thread opens one");
  }

  /** {@code /follow} and {@code /unfollow}, for the open thread. */
  static Step follow(Model model, boolean follows) {
    return model
        .chat()
        .panes()
        .thread()
        .map(pane -> follow(model, pane.place(), follows))
        .orElseGet(() -> Step.of(model.error("no thread is open; /thread opens one")));
  }

  static Step follow(Model model, Place thread, boolean follows) {
    if (!model.hasOwnRooms()) {
      return Step.of(OwnRooms.unavailable(model));
    }
    String root = thread.thread().orElseThrow();
    String done =
        follows
            ? "you follow the thread"
            : "you have left the thread; a reply of yours or a mention brings you back";
    return Step.of(
        model,
        Cmd.Query.of(
            model,
            ThreadCalls.setFollowing(thread.conversation(), root, follows),
            (m, outcome) ->
                Step.of(
                    outcome instanceof Outcome.Failed<Reply> failed
                        ? Lists.failed(
                            m,
                            "can't "
                                + (follows ? "follow" : "leave")
                                + " the thread: "
                                + failed.detail())
                        : Badges.stale(
                            m.change(
                                    thread.conversation(),
                                    room -> ThreadChanges.following(room, root, follows))
                                .note(done)))));
  }
}
