package dchat.client.tui.update;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.Level;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Pane;
import dchat.client.tui.model.Settings;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins, leaves and stars conversations. The nodes keep that with the account. */
final class OwnRooms {
  private OwnRooms() {}

  /** Says why the reader can't use what the nodes keep with an account. */
  static Model unavailable(Model model) {
    return model.error(
        model.identity() instanceof Identity.Member
            ? "the node doesn't offer this: it can't be reached yet, or needs an upgrade"
            : "sign in first: /login or /register");
  }

  /** {@code /join}: goes to a room and joins it. Without a name, it joins the current one. */
  static Step join(Model model, String argument) {
    Optional<ConversationId> room =
        argument.isEmpty() && !model.chat().currentRoom().isJoined()
            ? Optional.of(model.chat().current())
            : RoomCommands.listed(model, argument);
    if (room.isEmpty()) {
      return RoomCommands.go(model, argument, true);
    }
    Model there = Rooms.enter(model, room.get());
    return joinIfVisiting(there, room.get());
  }

  /** Joins a room that the reader only visits. */
  static Step joinIfVisiting(Model model, ConversationId id) {
    return model.hasOwnRooms() && model.chat().has(id) && model.chat().room(id).isVisited()
        ? Actions.ask(
            model,
            ApiAction.of(AttentionCalls.setJoined(id, true), "you have joined " + id.label()))
        : Step.of(model);
  }

  /** {@code /leave}. In a private room, that ends the access. */
  static Step leave(Model model, ConversationId id) {
    Optional<String> gone = Rooms.obstacle(model, id);
    if (gone.isPresent()) {
      return Step.of(model.error(gone.get()));
    }
    if (!model.hasOwnRooms()) {
      return Moderation.leave(model, id);
    }
    if (model.isLimited() && !id.isDirect()) {
      return Actions.confirm(
          model,
          List.of("you lose access to " + id.label() + " until you are added again"),
          ApiAction.of(AttentionCalls.setJoined(id, false), "you have left " + id.label()));
    }
    if (id.isDirect() || id.equals(ConversationId.GENERAL) || model.chat().room(id).isArchived()) {
      return Step.of(Rooms.close(model, id));
    }
    String request = "leave " + id.key();
    return Step.of(
        Moves.await(model, request),
        Cmd.Query.of(
            model,
            RoomCalls.get(id.name()),
            (m, outcome) ->
                switch (outcome) {
                  case Outcome.Failed<?> failed ->
                      Step.of(m.error("can't leave " + id.label() + ": " + failed.detail()));
                  case Outcome.Done(RoomCalls.RoomInfo room) when !room.isPrivate() ->
                      leavePublic(Moves.isAwaited(m, request) ? Rooms.exit(m, id) : m, id);
                  case Outcome.Done(RoomCalls.RoomInfo _) ->
                      Moves.isAwaited(m, request)
                          ? Moderation.leave(m, id)
                          : Step.of(m.error(id.label() + " is private; /leave there asks first"));
                }));
  }

  private static Step leavePublic(Model model, ConversationId id) {
    String done =
        "you have left "
            + id.label()
            + "; mentions still reach you, and /join "
            + id.name()
            + " brings it back";
    return Actions.ask(model, ApiAction.of(AttentionCalls.setJoined(id, false), done));
  }

  /** {@code /star} and {@code /unstar}. */
  static Step star(Model model, ConversationId id, boolean starred) {
    String done = id.label() + (starred ? " is starred" : " is no longer starred");
    return model.hasOwnRooms()
        ? Actions.ask(model, ApiAction.of(AttentionCalls.setStarred(id, starred), done))
        : Step.of(unavailable(model));
  }

  /** {@code /default}: whether people start in the current room. */
  static Step setDefault(Model model, String word) {
    ConversationId id = model.chat().current();
    if (id.isDirect() || !List.of("on", "off").contains(word)) {
      return Step.of(
          model.error(
              "/default on lets people start in this room; /default off leaves it to the"
                  + " directory"));
    }
    boolean on = "on".equals(word);
    String done =
        on ? "people start in " + id.label() : "people find " + id.label() + " in the directory";
    return Actions.ask(model, ApiAction.of(RoomCalls.setDefault(id.name(), on), done));
  }

  /** Lets the stream carry the open rooms that the reader hasn't joined, and reads them afresh. */
  static Step visit(Model model) {
    Chat chat = model.chat();
    Set<ConversationId> open =
        chat.panes().all().stream()
            .map(Pane::conversation)
            .filter(id -> chat.room(id).isVisited())
            .collect(Collectors.toSet());
    if (open.equals(chat.attention().visited())) {
      return Step.of(model);
    }
    Model next = model.attention(old -> old.visited(open));
    for (ConversationId id : open) {
      next =
          chat.attention().visited().contains(id) ? next : next.change(id, Conversation::reloaded);
    }
    return Step.of(next, new Cmd.Visit(open));
  }

  /**
   * Moves what is muted or closed on this device to the account. What fails stays here and is tried
   * again after the next snapshot. Private rooms stay closed only here: leaving would end the
   * access.
   */
  static Step moveToAccount(Model model) {
    Settings settings = model.ui().settings();
    return model.hasOwnRooms()
        ? new Step(
            model,
            Stream.concat(
                    settings.muted().stream()
                        .filter(model.chat()::has)
                        .map(id -> moveMuted(model, id)),
                    settings.closed().stream()
                        .filter(id -> model.chat().has(id) && !id.isDirect())
                        .map(id -> moveClosed(model, id)))
                .toList())
        : Step.of(model);
  }

  private static Cmd moveMuted(Model model, ConversationId id) {
    Level level =
        model.chat().room(id).subscription().level().filter(Level::isMuted).orElse(Level.MUTED);
    return forgetting(
        model,
        AttentionCalls.setLevel(id, level),
        old -> old.muted(Settings.with(old.muted(), id, false)));
  }

  private static Cmd moveClosed(Model model, ConversationId id) {
    return Cmd.Query.of(
        model,
        RoomCalls.get(id.name()),
        (m, outcome) ->
            outcome.answer().filter(room -> !room.isPrivate()).isPresent()
                ? Step.of(m, leaveUnlessLimited(m, id))
                : Step.of(m));
  }

  /** A limited account couldn't come back, and the list of people may not have arrived yet. */
  private static Cmd leaveUnlessLimited(Model model, ConversationId id) {
    return Cmd.Query.of(
        model,
        AccountCalls.me(),
        (m, outcome) ->
            outcome.answer().filter(me -> !me.limited()).isPresent()
                    && m.ui().settings().closed().contains(id)
                ? Step.of(
                    m,
                    forgetting(
                        m,
                        AttentionCalls.setJoined(id, false),
                        old -> old.closed(Settings.with(old.closed(), id, false))))
                : Step.of(m));
  }

  private static Cmd forgetting(Model model, Call<Reply> store, UnaryOperator<Settings> forget) {
    return Cmd.Query.of(
        model,
        store,
        (m, outcome) ->
            Step.of(
                outcome instanceof Outcome.Done
                    ? m.ui(m.ui().settings(forget.apply(m.ui().settings())))
                    : m));
  }
}
