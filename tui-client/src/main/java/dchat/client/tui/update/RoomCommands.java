package dchat.client.tui.update;

import dchat.client.api.Call;
import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.messages.SearchResults;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.text.RoomText;
import dchat.client.text.Warnings;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Choices;
import dchat.client.tui.model.CommandAccess;
import dchat.client.tui.model.Entry;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Loaded;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Source;
import dchat.client.tui.model.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** The slash commands about rooms. */
final class RoomCommands {
  private static final String NAME_RULE =
      "a room's name has 1 to 32 letters, digits, dots, dashes, underscores";

  private final Supplier<String> newId;

  RoomCommands(Supplier<String> newId) {
    this.newId = newId;
  }

  Step create(Model model, String argument) {
    String room = bare(argument);
    if (!Names.isValid(room)) {
      return Step.of(model.error(NAME_RULE));
    }
    Optional<ConversationId> known = model.chat().roomNamed(room);
    if (known.isPresent()) {
      return Step.of(Rooms.enter(model, known.get()).note(known.get().label() + " already exists"));
    }
    String id = newId.get();
    return Outgoing.add(
        Moves.await(model, id),
        new Command.AddRoom(id, model.me().orElse(""), ConversationId.room(room)));
  }

  /** Asks whether to delete a room for everybody. */
  static Step askToDelete(Model model, String argument) {
    if (!CommandAccess.allows(model, "/delete-room")) {
      return Step.of(model.error("limited accounts can't delete rooms"));
    }
    ConversationId room = argument.isEmpty() ? model.chat().current() : meant(model, argument);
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
        ? Actions.mention(
            asked, new ApiAction<>(RoomCalls.preview(room.name()), Warnings::deleting))
        : Step.of(asked);
  }

  Step delete(Model model, ConversationId room) {
    return Outgoing.add(model, Command.Change.deleteRoom(newId.get(), model.me().orElse(""), room));
  }

  /** Returns the known conversation with this name or number. */
  static Optional<ConversationId> listed(Model model, String argument) {
    String room = bare(argument);
    return Optional.of(meant(model, argument))
        .filter(model.chat()::has)
        .or(
            () ->
                room.matches("\\d{1,4}")
                    ? model.listing().numbered(Integer.parseInt(room))
                    : Optional.empty());
  }

  /** Goes to a room by its name or number. One that isn't listed may be archived or renamed. */
  static Step go(Model model, String argument) {
    return go(model, argument, false);
  }

  /**
   * Goes to a room, or offers those with a similar name.
   *
   * @param joins whether the reader joins the one that they choose
   */
  static Step go(Model model, String argument, boolean joins) {
    String room = bare(argument);
    Optional<ConversationId> listed = listed(model, argument);
    if (listed.isPresent()) {
      return Step.of(Rooms.enter(model, listed.get()));
    }
    if (room.matches("\\d{1,4}")) {
      return Step.of(model.error("there is no room number " + Integer.parseInt(room)));
    }
    return Names.isValid(room)
        ? RoomLookup.find(
            model,
            meant(model, argument),
            (m, isAwaited) -> offer(m, room, isAwaited, joins),
            (m, id) -> Step.of(RoomLookup.sayIfArchived(Rooms.enter(m, id))))
        : Step.of(
            room.isEmpty()
                ? model.error("add a room; /rooms lists them")
                : offer(model, room, true, joins));
  }

  private static Model offer(Model model, String name, boolean isAwaited, boolean joins) {
    Mode.Choosing similar =
        Mode.Choosing.of(new Source.Switcher(joins), Loaded.NONE).filter("#" + name);
    String missing = "there is no room #" + name + "; ";
    String create =
        Names.isValid(name) && CommandAccess.allows(model, "/create")
            ? "/create " + name + " makes it"
            : "/rooms lists them";
    return Choices.of(model, similar)
        .chosen()
        .filter(Entry.Chatting.class::isInstance)
        .map(best -> ((Entry.Chatting) best).id().label())
        .map(best -> model.error(missing + "did you mean " + best + "? " + create))
        .map(told -> isAwaited ? Lists.show(told, similar) : told)
        .orElseGet(() -> model.error(missing + create));
  }

  private static ConversationId meant(Model model, String typed) {
    return model.chat().roomNamed(bare(typed)).orElse(ConversationId.parse(typed));
  }

  static Step rename(Model model, String argument) {
    String name = bare(argument);
    return Names.isValid(name)
        ? change(model, "renamed", room -> RoomCalls.rename(room, name))
        : Step.of(model.error(name.isEmpty() ? "add the new name: /rename NEW" : NAME_RULE));
  }

  static Step archive(Model model, String argument) {
    return change(model, "archived", room -> RoomCalls.setArchived(room, true));
  }

  /** Changes the current room. The event stream shows the result. */
  private static Step change(Model model, String changed, Function<String, Call<Reply>> call) {
    ConversationId room = model.chat().current();
    if (room.isDirect() || room.equals(ConversationId.GENERAL)) {
      return Step.of(
          model.error((room.isDirect() ? "only rooms can be " : "#general can't be ") + changed));
    }
    return Actions.ask(model, new ApiAction<>(call.apply(room.name()), reply -> List.of()));
  }

  static Step unarchive(Model model, String argument) {
    ConversationId room = argument.isEmpty() ? model.chat().current() : meant(model, argument);
    boolean active =
        model.chat().has(room)
            && model.chat().room(room).gone().isEmpty()
            && !model.chat().room(room).isArchived();
    return active || room.isDirect() || !room.isValid()
        ? Step.of(model.error(room.label() + " isn't an archived room; /archived lists them"))
        : Moves.ask(
            model,
            new Request.Api<>(RoomCalls.setArchived(room.name(), false)),
            (m, outcome) ->
                switch (outcome) {
                  case Outcome.Done<Reply> _ ->
                      RoomLookup.find(m, room, (known, id) -> Step.of(Rooms.enter(known, id)));
                  case Outcome.Unknown<Reply> unknown ->
                      Step.of(
                          m.error("it isn't known whether this took effect: " + unknown.detail()));
                  case Outcome.Failed<Reply> failed -> Step.of(m.error(failed.detail()));
                });
  }

  static Step listArchived(Model model) {
    return Actions.ask(model, new ApiAction<>(RoomCalls.listArchived(), RoomCommands::archived));
  }

  private static List<String> archived(RoomCalls.RoomList all) {
    List<String> lines = new ArrayList<>(RoomText.list(all, "no room is archived"));
    if (!all.rooms().isEmpty()) {
      lines.addFirst("archived rooms; /join ROOM opens one to read:");
    }
    return lines;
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
    String first = topic.split("\\s")[0];
    if (first.startsWith("#") && (first.equals(topic) || model.chat().has(meant(model, first)))) {
      return Step.of(
          model.error("/topic is for the open room; go to " + first + " and omit its name"));
    }
    if (model.identity() instanceof Identity.Guest) {
      return Step.of(model.error("sign in to set a topic"));
    }
    Optional<String> readOnly = RoomLookup.readOnly(model, room);
    if (readOnly.isPresent()) {
      return Step.of(model.error(readOnly.get()));
    }
    return Outgoing.add(
        model,
        Command.Change.topic(
            newId.get(), model.me().orElse(""), room, "-".equals(topic) ? "" : topic));
  }

  /** Lists the pinned messages, or decides who may pin. */
  static Step pins(Model model, String who) {
    ConversationId conversation = model.chat().current();
    if (who.isEmpty()) {
      return Moves.ask(
          model,
          new Request.Page(conversation, new Part.Flagged("pinned"), OptionalLong.empty()),
          (m, outcome) -> Step.of(showPins(m, conversation, outcome)));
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
        ? Actions.ask(
            model,
            ApiAction.of(
                RoomCalls.restrictPinning(room, restricted), RoomText.pinning(room, restricted)))
        : Step.of(model.error("/pins moderators restricts pinning; /pins members allows it again"));
  }

  private static Model showPins(
      Model model, ConversationId conversation, Outcome<MessagePage> outcome) {
    return switch (outcome) {
      case Outcome.Failed<?> failed -> model.error(failed.detail());
      case Outcome.Done(MessagePage page) when page.lines().isEmpty() ->
          model.note("no message is pinned here; ^X chooses one, and p pins it");
      case Outcome.Done(MessagePage page) ->
          Lists.show(
              model,
              Mode.Choosing.of(
                  new Source.Search("pinned in " + conversation.label(), true),
                  Loaded.of(new SearchResults(page.lines().reversed()))));
    };
  }

  private static String bare(String room) {
    return room.startsWith("#") ? room.substring(1) : room;
  }
}
