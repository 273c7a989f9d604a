package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Draft;
import dchat.client.tui.model.EventChanges;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.PaneChanges;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Presence;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Settings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Switches rooms, on request or because a room was deleted. */
final class Rooms {
  private Rooms() {}

  /** Enters {@code room}, if it exists. What was typed stays behind; text that was cut doesn't. */
  static Model enter(Model model, ConversationId room) {
    Chat chat = model.chat();
    if (!chat.has(room) || chat.isOpen(room) && chat.panes().thread().isEmpty()) {
      return model;
    }
    Settings settings = model.ui().settings();

    Model entered =
        chat.isOpen(room)
            ? model.chat(PaneChanges.entering(chat, room))
            : Bookmarks.resume(
                model.chat(PaneChanges.entering(Bookmarks.leave(model).chat(), room)));
    Model there =
        entered.ui(
            model.ui().settings(settings.closed(Settings.with(settings.closed(), room, false))));
    // Without a connection, the newest messages are better than an empty pane.
    boolean isMissing =
        !model.link().isConnected()
            && there
                .pane()
                .anchor()
                .filter(at -> !there.chat().shown().loaded().covers(at.index()))
                .isPresent();
    return Seen.leaving(isMissing ? Keys.toNow(there) : there, false);
  }

  /** Goes elsewhere if this conversation is the open one. */
  static Model exit(Model model, ConversationId id) {
    return model.chat().isOpen(id) ? goHome(model) : model;
  }

  /** Goes to #general. A limited account may have only other conversations, or just its notes. */
  private static Model goHome(Model model) {
    Chat chat = model.chat();
    ConversationId home =
        Stream.concat(Stream.of(ConversationId.GENERAL), chat.ids().stream())
            .filter(id -> chat.has(id) && !chat.isOpen(id) && chat.room(id).gone().isEmpty())
            .findFirst()
            .or(() -> model.me().map(ConversationId::direct))
            .orElse(chat.current());
    Model there = enter(model.chat(chat.withRoom(home)), home);
    return home.isDirect()
        ? there.note("you have no room to open; ask your contact here to add you")
        : there;
  }

  /** {@code /close}: takes a conversation off the list. */
  static Model close(Model model, ConversationId name) {
    if (name.equals(ConversationId.GENERAL)) {
      return model.error("#general always stays; /mute silences it");
    }
    Model away = exit(model, name);
    if (model.chat().room(name).gone().isPresent() || model.chat().room(name).isArchived()) {
      return away;
    }
    Settings settings = away.ui().settings();
    Settings closed = settings.closed(Settings.with(settings.closed(), name, true));
    String back =
        name.isDirect()
            ? "the next message"
            : "a message that mentions you or /join " + name.name();
    // Otherwise its unread messages would open it again at once.
    Model read =
        name.isDirect()
            ? away.change(Place.of(name), room -> room.cleared(model.chat().lastIndex()))
            : away;
    return read.ui(read.ui().settings(closed))
        .note(name.label() + " is closed; " + back + " opens it again");
  }

  /** Puts the closed direct conversations that have a new message back on the list. */
  static Model reopen(Model model, Predicate<ConversationId> hasNews) {
    Settings settings = model.ui().settings();
    Set<ConversationId> rest =
        settings.closed().stream()
            .filter(id -> !(id.isDirect() && model.chat().has(id) && hasNews.test(id)))
            .collect(Collectors.toSet());
    return rest.equals(settings.closed())
        ? model
        : model.ui(model.ui().settings(settings.closed(rest)));
  }

  /** Goes to the room of a command that creates one, unless the reader has gone on meanwhile. */
  static Model created(Model model, String command, ConversationId room) {
    return Moves.isAwaited(model, command)
        ? enter(model, room)
        : model.note(room.label() + " is created; /join " + room.name() + " goes there");
  }

  /**
   * Handles the end of the current room. The reader stays there with everything typed, because the
   * next key would otherwise end up in another room. Readers who ended it themselves, or who have
   * just started, leave it unless they are typing.
   */
  static Model settle(Model before, Model after, Optional<ChatEvent> deletion) {
    Model free = dropStaleMode(after);
    Conversation room = free.chat().currentRoom();
    Optional<String> known =
        before.chat().has(room.id()) ? before.chat().currentRoom().gone() : Optional.empty();
    if (room.gone().isEmpty() || room.gone().equals(known)) {
      return free;
    }
    String what = room.id().label() + " ";
    // A limited account's departure may arrive after further keys, or from another device.
    boolean own =
        deletion
            .filter(d -> room.isPrivate() || !EventChanges.isRemoval(d))
            .filter(d -> free.me().equals(Optional.of(d.user())))
            .isPresent();
    boolean starting = before.chat().lastIndex() == Line.LOCAL;
    Optional<ConversationId> meant = free.chat().roomNamed(room.id().key());
    if (starting && meant.isPresent() && free.pane().draft().isEmpty()) {
      return enter(free, meant.get());
    }
    if ((own || starting) && free.pane().draft().isEmpty()) {
      Model home = goHome(free);
      // Every client starts in #general, whether or not its user has asked for it.
      return starting && room.id().equals(ConversationId.GENERAL)
          ? home
          : home.note(
              own ? Line.Kind.NOTE : Line.Kind.WARNING,
              what
                  + (own ? room.gone().get() : "doesn't exist or is archived")
                  + "; you are in "
                  + home.chat().current().label()
                  + " now");
    }
    return free.warning(
        what
            + room.gone().get()
            + (free.pane().draft().isEmpty()
                ? "; ^N goes to another room"
                : ". What you typed stays here"));
  }

  /** Returns why nothing can be sent in a conversation that is gone, and what to do. */
  static Optional<String> obstacle(Model model, ConversationId conversation) {
    return Optional.of(conversation)
        .filter(model.chat()::has)
        .flatMap(name -> model.chat().room(name).gone())
        .map(
            why ->
                conversation.label()
                    + " "
                    + why
                    + ". Your text stays here: ^U cuts it, ^Y pastes it in another room");
  }

  /** A question about a deleted room is obsolete. */
  private static Model dropStaleMode(Model model) {
    boolean stale =
        switch (model.pane().mode()) {
          case Mode.Browsing(ConversationId room) -> !model.chat().has(room);
          case Mode.Confirming(Question.DeleteRoom(ConversationId room), Draft kept) ->
              !model.chat().has(room) || model.chat().room(room).gone().isPresent();
          default -> false;
        };
    return stale ? Prompts.back(model) : model;
  }

  /** {@code /who}. */
  static String who(Model model) {
    List<Presence.Active> active = model.chat().active(model.now());
    String here = names(model, active.stream().filter(Presence.Active::here).toList());
    String before = names(model, active.stream().filter(a -> !a.here() && !a.isIdle()).toList());
    String idle = names(model, active.stream().filter(Presence.Active::isIdle).toList());
    String group =
        model.chat().current().isGroup()
            ? "in this group: you, "
                + model.chat().displayNames().label(model.chat().current())
                + "; "
            : "";
    String now = group + (here.isEmpty() ? "nobody is here" : "here: " + here);
    return now
        + (before.isEmpty() ? "" : "; posted in the last five minutes: " + before)
        + (idle.isEmpty() ? "" : "; idle: " + idle);
  }

  private static String names(Model model, List<Presence.Active> people) {
    return people.stream()
        .map(
            a ->
                (a.guest() ? a.label() : model.chat().displayNames().of(a.user()))
                    + a.ago()
                        .filter(ago -> ago.toMinutes() > 0)
                        .map(ago -> " (" + ago.toMinutes() + " min ago)")
                        .orElse(""))
        .collect(Collectors.joining(", "));
  }
}
