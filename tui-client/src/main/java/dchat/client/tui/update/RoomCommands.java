package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.text.RoomText;
import dchat.client.text.Warnings;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Step;
import java.util.Optional;
import java.util.function.Supplier;

/** The slash commands about rooms. */
final class RoomCommands {
  private final Supplier<String> newId;

  RoomCommands(Supplier<String> newId) {
    this.newId = newId;
  }

  Step create(Model model, String argument) {
    String room = bare(argument);
    if (!Names.isValid(room)) {
      return Step.of(
          model.error("a room's name has 1 to 32 letters, digits, dots, dashes, underscores"));
    }
    Optional<ConversationId> known = model.chat().roomNamed(room);
    if (known.isPresent()) {
      return Step.of(Rooms.enter(model, known.get()).note(known.get().label() + " already exists"));
    }
    return Outgoing.add(
        model, new Command.AddRoom(newId.get(), model.me().orElse(""), ConversationId.room(room)));
  }

  /** Asks whether to delete a room for everybody. */
  static Step askToDelete(Model model, String argument) {
    ConversationId room =
        argument.isEmpty()
            ? model.chat().current()
            : model.chat().roomNamed(bare(argument)).orElse(ConversationId.parse(argument));
    if (room.isDirect()) {
      return Step.of(model.error("only rooms can be deleted"));
    }
    if (room.equals(ConversationId.GENERAL)) {
      return Step.of(model.error("#general can't be deleted"));
    }
    if (!model.chat().has(room) || model.chat().room(room).gone().isPresent()) {
      return Step.of(model.error("there is no room " + room.label()));
    }
    Model asked = Prompts.ask(model, new Question.DeleteRoom(room));
    return model.identity() instanceof Identity.Member
        ? Step.of(
            asked,
            new Cmd.Count(new ApiAction<>(RoomCalls.preview(room.name()), Warnings::deleting)))
        : Step.of(asked);
  }

  Step delete(Model model, ConversationId room) {
    return Outgoing.add(model, Command.Change.deleteRoom(newId.get(), model.me().orElse(""), room));
  }

  static Model join(Model model, String argument) {
    String room = bare(argument);
    ConversationId meant = model.chat().roomNamed(room).orElse(ConversationId.parse(room));
    if (model.chat().has(meant)) {
      return Rooms.enter(model, meant);
    }
    if (room.matches("\\d{1,4}")) {
      int number = Integer.parseInt(room);
      return model
          .listing()
          .numbered(number)
          .map(name -> Rooms.enter(model, name))
          .orElseGet(() -> model.error("there is no room number " + number));
    }
    return model.error(
        room.isEmpty()
            ? "add a room; /rooms lists them"
            : "there is no room #" + room + "; /create " + room + " makes it");
  }

  Step topic(Model model, String topic) {
    ConversationId room = model.chat().current();
    if (room.isDirect()) {
      return Step.of(model.error("only rooms have topics"));
    }
    if (topic.isEmpty()) {
      String known = model.chat().currentRoom().topic();
      return Step.of(model.note(known.isEmpty() ? room.label() + " has no topic" : known));
    }
    if (model.identity() instanceof Identity.Guest) {
      return Step.of(model.error("sign in to set a topic"));
    }
    return Outgoing.add(
        model, Command.Change.topic(newId.get(), model.me().orElse(""), room, topic));
  }

  /** Lists the pinned messages, or decides who may pin. */
  static Step pins(Model model, String who) {
    ConversationId conversation = model.chat().current();
    if (who.isEmpty()) {
      return Step.of(model, new Cmd.GetPart(conversation, new Part.Flagged("pinned")));
    }
    if (!(model.identity() instanceof Identity.Member)) {
      return Step.of(model.error("sign in first: /login or /register"));
    }
    if (conversation.isDirect()) {
      return Step.of(model.error("only rooms can restrict pinning"));
    }
    boolean restricted = "moderators".equals(who);
    String room = conversation.name();
    return restricted || "members".equals(who)
        ? Step.of(
            model,
            new Cmd.Ask(
                ApiAction.of(
                    RoomCalls.restrictPinning(room, restricted),
                    RoomText.pinning(room, restricted))))
        : Step.of(model.error("/pins moderators restricts pinning; /pins members allows it again"));
  }

  private static String bare(String room) {
    return room.startsWith("#") ? room.substring(1) : room;
  }
}
