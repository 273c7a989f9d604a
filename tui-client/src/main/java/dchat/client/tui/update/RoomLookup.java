package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.rooms.Room;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Renames;
import dchat.client.tui.model.Step;
import dchat.client.tui.model.ThreadTarget;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks about rooms that the event stream doesn't list, because they may be archived. */
final class RoomLookup {
  private RoomLookup() {}

  static Step find(Model model, ConversationId room, Cmd.Purpose purpose) {
    return Step.of(model, new Cmd.FindRoom(room, purpose, model.chat().lastIndex()));
  }

  /** Checks what has become of these rooms. */
  static Step check(Model model, Stream<ConversationId> rooms) {
    return new Step(
        model,
        rooms
            .filter(id -> !id.isDirect() && id.isValid())
            .<Cmd>map(id -> new Cmd.FindRoom(id, new Cmd.Purpose.Check(), model.chat().lastIndex()))
            .toList());
  }

  static Model onFound(Model model, Msg.RoomFound found, Picker picker) {
    Cmd.FindRoom request = found.request();
    if (!(found.outcome() instanceof Outcome.Done<Room>(Room room))) {
      return notFound(model, request, (Outcome.Failed<Room>) found.outcome());
    }
    Model renamed = Renames.follow(model, List.of(room));
    Model known =
        isOutdated(renamed, room, request) ? renamed : renamed.chat(renamed.chat().with(room));
    return switch (request.purpose()) {
      case Cmd.Purpose.Check() -> checked(renamed, known, room);
      case Cmd.Purpose.Join() -> sayIfArchived(Rooms.enter(known, room.id()));
      case Cmd.Purpose.Unarchive() -> Rooms.enter(known, room.id());
      case Cmd.Purpose.Show(long index) -> picker.open(known, room.id(), index).model();
      case Cmd.Purpose.ShowThread(ThreadTarget target) ->
          Prompts.isAsking(known)
              ? known
              : ThreadPanes.open(known, target.in(room.id()), picker).model();
    };
  }

  /** Returns whether the stream has reported a change of the room since the request. */
  private static boolean isOutdated(Model model, Room room, Cmd.FindRoom request) {
    return model.chat().has(room.id())
        && model.chat().room(room.id()).lines().stream()
            .anyMatch(line -> line.kind() == Line.Kind.EVENT && line.index() > request.asOf());
  }

  private static Model checked(Model before, Model after, Room room) {
    ConversationId id = room.id();
    if (!before.chat().has(id)) {
      return room.archived()
          ? before.note(id.label() + " is archived; /join " + id.name() + " opens it")
          : before;
    }
    Model tidy = after.chat(after.chat().tidied(id));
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

  private static Model notFound(Model model, Cmd.FindRoom request, Outcome.Failed<Room> failure) {
    ConversationId id = request.room();
    boolean definite = failure instanceof Outcome.Rejected<Room>;
    String gone = "there is no room " + id.label() + " any more";
    String unanswered = "can't look for " + id.label() + ": " + failure.detail();
    return switch (request.purpose()) {
      case Cmd.Purpose.Check() ->
          definite
              ? Rooms.settle(model, model.chat(model.chat().missing(id)), Optional.empty())
              : model;
      case Cmd.Purpose.Join() ->
          model.error(definite ? RoomCommands.noSuchRoom(id.name()) : unanswered);
      case Cmd.Purpose.Unarchive() ->
          model.error(
              failure instanceof Outcome.Unknown<Room>
                  ? "it isn't known whether this took effect: " + failure.detail()
                  : failure.detail());
      case Cmd.Purpose.Show(long index) -> model.error(definite ? gone : unanswered);
      case Cmd.Purpose.ShowThread(ThreadTarget target) -> model.error(definite ? gone : unanswered);
    };
  }
}
