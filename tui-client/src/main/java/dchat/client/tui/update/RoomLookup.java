package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Room;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Renames;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.RoomChanges;
import dchat.client.tui.model.Settings;
import dchat.client.tui.model.Step;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Asks about rooms that the event stream doesn't list, because they may be archived. */
final class RoomLookup {
  private RoomLookup() {}

  /**
   * Looks up a room and goes there.
   *
   * @param unknown says that there is no such room; it is told whether it may move the keyboard
   * @param then opens the room, which gets its present name
   */
  static Step find(
      Model model,
      ConversationId room,
      BiFunction<Model, Boolean, Model> unknown,
      BiFunction<Model, ConversationId, Step> then) {
    String request = "find " + room.key();
    return Step.of(
        Moves.await(model, request),
        Cmd.Query.replaying(
            model,
            new Request.OneRoom(room),
            (m, outcome, later) ->
                switch (outcome) {
                  case Outcome.Done(Room found) when Moves.isAwaited(m, request) -> {
                    Model known =
                        isCurrent(m, found, later)
                            ? with(Renames.follow(m, List.of(found)), found)
                            : m;
                    ConversationId id = name(known, found);
                    yield known.chat().has(id)
                        ? then.apply(known, id)
                        : Step.of(unknown.apply(m, true));
                  }
                  case Outcome.Done<Room> _ -> Step.of(Moves.tooLate(m));
                  case Outcome.Rejected<Room> _ ->
                      Step.of(unknown.apply(m, Moves.isAwaited(m, request)));
                  case Outcome.Failed<Room> failed ->
                      Step.of(m.error("can't look for " + room.label() + ": " + failed.detail()));
                }));
  }

  /** Looks up the room of a message that the reader wants to see. */
  static Step find(Model model, ConversationId room, BiFunction<Model, ConversationId, Step> then) {
    String gone = "there is no room " + room.label() + " any more";
    return find(model, room, (m, isAwaited) -> m.error(gone), then);
  }

  /** Checks what has become of these rooms. */
  static Step check(Model model, Stream<ConversationId> rooms) {
    return new Step(
        model,
        rooms.filter(id -> !id.isDirect() && id.isValid()).map(id -> check(model, id)).toList());
  }

  private static Cmd check(Model model, ConversationId id) {
    OptionalLong meant = model.chat().permanentId(id);
    return Cmd.Query.replaying(
        model,
        new Request.OneRoom(id),
        (m, outcome, later) -> {
          // If the room was renamed meanwhile, the answer may be about the name's next owner.
          ConversationId present = m.chat().identified(meant).orElse(id);
          return Step.of(
              switch (outcome) {
                case Outcome.Done(Room found)
                    when present.equals(id) && isCurrent(m, found, later) ->
                    checked(m, found);
                case Outcome.Rejected<Room> _ when present.equals(id) ->
                    Rooms.settle(m, m.chat(RoomChanges.missing(m.chat(), id)), Optional.empty());
                default ->
                    m.attention(old -> old.unknown(Settings.with(old.unknown(), present, true)));
              });
        });
  }

  /** Repeats the checks that got no usable answer. */
  static Step retry(Model model) {
    Set<ConversationId> rooms = model.chat().attention().unknown();
    return rooms.isEmpty()
        ? Step.of(model)
        : check(
            model.attention(old -> old.unknown(Set.of())),
            rooms.stream().sorted(Comparator.comparing(ConversationId::key)));
  }

  /** Returns whether one of these events adds, removes or changes a room of this name. */
  private static boolean changes(List<ChatEvent> events, ConversationId room) {
    return events.stream()
        .filter(event -> event.type() != ChatEvent.Type.CHAT && !event.type().changesMessage())
        .anyMatch(
            event ->
                event.conversation().equals(room) || event.renamedFrom().equals(Optional.of(room)));
  }

  private static ConversationId name(Model model, Room room) {
    return model.chat().identified(room.conversationId()).orElse(room.id());
  }

  /**
   * Returns whether an answer fits the stream's position. It doesn't if the stream has reported
   * something newer, or has yet to report a new name: events have the names of their time.
   */
  private static boolean isCurrent(Model model, Room room, List<ChatEvent> later) {
    Chat chat = model.chat();
    ConversationId name = name(model, room);
    // Snapshots lack archived rooms, so the stream may never report what became of one.
    boolean isListed =
        chat.has(name)
            && chat.room(name).gone().isEmpty()
            && !(room.archived() && chat.room(name).isArchived());
    return !changes(later, room.id())
        && (!isListed || name.equals(room.id()) && chat.room(name).isSame(room));
  }

  private static Model with(Model model, Room room) {
    return model.chat(RoomChanges.told(model.chat(), room));
  }

  private static Model checked(Model model, Room room) {
    Model before = Renames.follow(model, List.of(room));
    Model after = with(before, room);
    ConversationId id = room.id();
    if (!before.chat().has(id)) {
      return room.archived()
          ? before.note(id.label() + " is archived; /join " + id.name() + " opens it")
          : before;
    }
    Model tidy = after.chat(RoomChanges.archived(after.chat(), id, room.archived()));
    return id.equals(tidy.chat().current()) && !before.chat().room(id).isArchived()
        ? sayIfArchived(tidy)
        : tidy;
  }

  /** Explains why nothing can be sent in the current room, if it is archived. */
  static Model sayIfArchived(Model model) {
    String typed = model.pane().draft().isEmpty() ? "" : ". What you typed stays here";
    return readOnly(model, model.chat().current())
        .map(why -> model.note(why + typed))
        .orElse(model);
  }

  /** Returns why a room can only be read, or empty if it isn't archived. */
  static Optional<String> readOnly(Model model, ConversationId id) {
    return model.chat().has(id) && model.chat().room(id).isArchived()
        ? Optional.of(id.label() + " is archived and read-only; /unarchive reopens it")
        : Optional.empty();
  }
}
