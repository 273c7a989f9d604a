package dchat.client.tui.update;

import static java.util.stream.Collectors.joining;

import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.QuietHours;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;

/** {@code /quiet}. The node reads the hours and the zone, and says what it has understood. */
final class QuietCommand {
  private static final String USAGE =
      "/quiet daily 18:00-9:00; sat-sun all day sets them, /quiet off removes them. Also: /quiet"
          + " allow ROOM, /quiet deny ROOM, /quiet zone Europe/Berlin";

  private QuietCommand() {}

  static Step run(Model model, String argument) {
    if (!model.hasOwnRooms()) {
      return Step.of(OwnRooms.unavailable(model));
    }
    String[] words = (argument + " ").split("\\s+", 2);
    String rest = words[1].strip();
    return switch (words[0].toLowerCase(Locale.ROOT)) {
      case "" -> withStored(model, QuietCommand::show);
      case "allow" -> breakThrough(model, rest, true);
      case "deny" -> breakThrough(model, rest, false);
      case "zone" -> zone(model, rest);
      default -> withStored(model, (m, stored) -> hours(m, stored, argument));
    };
  }

  /** The model may still lack the change of the previous command. */
  private static Step withStored(Model model, BiFunction<Model, QuietHours, Step> then) {
    return Actions.send(
        model, AttentionCalls.unread(), (m, reply) -> then.apply(m, QuietHours.in(reply.body())));
  }

  private static Step show(Model model, QuietHours stored) {
    String rooms = stored.rooms().stream().map(one -> "#" + one.room()).collect(joining(", "));
    String state = describe(stored.timeZone(), stored.hours());
    Model told = model.note(rooms.isEmpty() ? state : state + "; breaking through: " + rooms);
    return Step.of(Actions.show(told, notified(stored)).note(USAGE));
  }

  private static List<String> notified(QuietHours stored) {
    return stored.hours().isEmpty()
        ? List.of()
        : List.of("you are notified: " + stored.notifiedTimes());
  }

  private static Step hours(Model model, QuietHours stored, String typed) {
    boolean hasZone = !stored.timeZone().isEmpty();
    if ("off".equalsIgnoreCase(typed)) {
      // Colleagues see the time zone, so removing the hours must not set one.
      return hasZone ? store(model, stored.timeZone(), "") : Step.of(model.note(describe("", "")));
    }
    return store(model, hasZone ? stored.timeZone() : ZoneId.systemDefault().getId(), typed);
  }

  private static Step zone(Model model, String typed) {
    if ("off".equalsIgnoreCase(typed)) {
      return Actions.ask(
          model,
          ApiAction.of(
              ProfileCalls.removeQuietHours(), "your time zone and quiet hours are removed"));
    }
    return typed.isEmpty()
        ? Step.of(
            model.error(
                "add a time zone, such as this device's: /quiet zone " + ZoneId.systemDefault()))
        : withStored(model, (m, stored) -> store(m, typed, stored.hours()));
  }

  private static Step store(Model model, String zone, String hours) {
    var times =
        new ApiAction<>(AttentionCalls.unread(), reply -> notified(QuietHours.in(reply.body())));
    return Actions.send(
        model,
        ProfileCalls.setQuietHours(zone, hours),
        (m, stored) -> Actions.mention(m.note(describe(stored.timeZone(), stored.hours())), times));
  }

  private static String describe(String zone, String hours) {
    return (hours.isEmpty() ? "you have no quiet hours" : "quiet hours: " + hours)
        + (zone.isEmpty() ? "" : " (time zone " + zone + ")");
  }

  private static Step breakThrough(Model model, String name, boolean allowed) {
    Optional<ConversationId> listed =
        name.isEmpty() ? Optional.of(model.chat().current()) : RoomCommands.listed(model, name);
    ConversationId room = listed.orElseGet(() -> ConversationId.room(name.replaceFirst("^#", "")));
    if (room.isDirect() || !Names.isValid(room.name())) {
      return Step.of(model.error("only rooms can break through: /quiet allow #alerts"));
    }
    String done =
        allowed
            ? " breaks through your quiet hours; /notify there decides which messages do"
            : " is silent during your quiet hours";
    return Actions.ask(
        model, ApiAction.of(AttentionCalls.setBreakthrough(room, allowed), room.label() + done));
  }
}
