package dchat.client.tui.update;

import dchat.client.api.Names;
import dchat.client.text.Loss;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.PeopleRequest;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Restriction;
import dchat.client.tui.model.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The slash commands for moderators, and for reports and the reader's own devices. */
final class Moderation {
  private static final int SHORT_ID = 8;
  private static final int AUDIT_LINES = 20;
  private static final int LONGEST_SLOW_MODE = 3_600;
  private static final List<String> ROLES = List.of("member", "bot", "moderator", "owner");

  private final Supplier<String> newId;

  Moderation(Supplier<String> newId) {
    this.newId = newId;
  }

  static Step reports(Model model, String argument) {
    return ask(
        model, argument.isEmpty() ? PeopleRequest.reports() : PeopleRequest.closeReport(argument));
  }

  static Step devices(Model model, String argument) {
    return ask(
        model, argument.isEmpty() ? PeopleRequest.devices() : PeopleRequest.endDevice(argument));
  }

  static Step audit(Model model, String argument) {
    return ask(model, PeopleRequest.audit(AUDIT_LINES));
  }

  static Step mod(Model model, String argument) {
    if (argument.isEmpty()) {
      return ask(model, PeopleRequest.restrictions());
    }
    String[] words = argument.split("\\s+");
    String role = words.length == 1 ? "moderator" : words[1];
    return words.length <= 2 && Names.isValid(words[0]) && ROLES.contains(role)
        ? confirm(model, PeopleRequest.setRole(words[0], role))
        : error(model, "/mod NAME makes a moderator; /mod NAME member removes the role");
  }

  static Step restrict(Model model, String kind, String argument) {
    return of(model, kind, argument)
        .map(restriction -> restrict(model, restriction))
        .orElseGet(() -> error(model, usage(kind)));
  }

  private static Step restrict(Model model, Restriction restriction) {
    if (restriction.reason().startsWith("#")) {
      return error(model, "to limit this to one room, go there and write 'here'");
    }
    return restriction
        .unknownDuration()
        .map(word -> error(model, word + " can't be the duration: write 30m, 2h, 3d or 1w"))
        .orElseGet(() -> ask(model, PeopleRequest.restrict(restriction)));
  }

  static Step lift(Model model, String kind, String argument) {
    return of(model, kind, argument)
        // A mistyped "here" would lift it in all rooms.
        .filter(restriction -> restriction.reason().isEmpty() && restriction.duration().isEmpty())
        .map(restriction -> Step.of(model, new Cmd.Lift(restriction)))
        .orElseGet(() -> error(model, "/un" + kind + " NAME, or /un" + kind + " NAME here"));
  }

  private static Optional<Restriction> of(Model model, String kind, String argument) {
    return Optional.of(argument)
        .filter(text -> !text.isEmpty())
        .map(text -> Restriction.parse(kind, text, model.chat().current().key()))
        .filter(Restriction::isValid);
  }

  private static String usage(String kind) {
    return "/"
        + kind
        + " NAME [here] [1h] [REASON]; ~NAME for a guest; 'here' is this room, otherwise all rooms"
        + (kind.equals("ban") ? "; /ban 203.0.113.0/24 bans addresses" : "");
  }

  /** Helps somebody who has lost their password. */
  static Step reset(Model model, String name) {
    return Names.isValid(name)
        ? ask(model, PeopleRequest.resetPassword(name))
        : error(model, "/reset NAME creates a code for somebody who has lost the password");
  }

  static Step restore(Model model, String argument) {
    String[] words = argument.replaceFirst("^#", "").split("\\s+", 2);
    if (words[0].isEmpty()) {
      return ask(model, PeopleRequest.deletedRooms());
    }
    Optional<String> id = words.length > 1 ? Optional.of(words[1]) : Optional.empty();
    return Names.isValid(words[0]) && id.orElse("0").matches("\\d{1,18}")
        ? Step.of(model, new Cmd.Restore(words[0], id.map(Long::valueOf)))
        : error(
            model,
            "/restore ROOM brings a deleted room back, /restore NAME ID under a new name; /restore"
                + " lists them");
  }

  /** Adds someone to this room, or creates an invitation to the chat. */
  static Step invite(Model model, String argument) {
    if (argument.isEmpty()) {
      return ask(model, PeopleRequest.invite(1, "7d"));
    }
    if (argument.matches("\\d{1,5}")) {
      return ask(model, PeopleRequest.invite(Integer.parseInt(argument), "7d"));
    }
    return Names.isValid(argument) && isRoom(model)
        ? ask(model, PeopleRequest.addToRoom(model.chat().current().name(), argument))
        : error(
            model, "/invite creates an invitation; /invite NAME adds somebody to a private room");
  }

  /** {@code /leave}. */
  static Step leave(Model model) {
    return isRoom(model) && model.identity() instanceof Identity.Member
        ? weigh(
            model,
            Loss.MEMBERSHIP,
            PeopleRequest.leave(model.chat().current().name(), model.me().orElse("")))
        : error(
            model,
            "/leave ends your membership in a private room; /close takes any room off your list");
  }

  static Step makePrivate(Model model) {
    return isRoom(model)
        ? weigh(model, Loss.ACCESS, PeopleRequest.makePrivate(model.chat().current().name()))
        : error(model, "only rooms can be private; direct messages always are");
  }

  static Step slow(Model model, String argument) {
    if (!isRoom(model)) {
      return error(model, "only rooms have a slow mode");
    }
    if (argument.equals("off")) {
      return ask(model, PeopleRequest.slowMode(model.chat().current().name(), 0));
    }
    int seconds = argument.matches("\\d{1,4}") ? Integer.parseInt(argument) : -1;
    return seconds >= 0 && seconds <= LONGEST_SLOW_MODE
        ? ask(model, PeopleRequest.slowMode(model.chat().current().name(), seconds))
        : error(model, "/slow 10 allows each person one message in 10 s; /slow off ends it");
  }

  /** Reports the last message of a person in this room. */
  Step report(Model model, String argument) {
    String[] words = argument.split("\\s+", 2);
    String name = words[0].startsWith("~") ? words[0].substring(1) : words[0];
    if (name.isEmpty() || !isRoom(model)) {
      return error(model, "/report NAME [REASON] reports the last message of NAME in this room");
    }
    return model.chat().currentRoom().lines().reversed().stream()
        .filter(line -> line.isSaid() && line.user().equals(name) && !line.isTakenBack())
        .findFirst()
        .map(
            line ->
                ask(
                    model,
                    PeopleRequest.report(
                        shortId(),
                        model.chat().current().name(),
                        line.id(),
                        words.length > 1 ? words[1] : "")))
        .orElseGet(() -> error(model, "there is no message of " + name + " here"));
  }

  /** Moderators type it to close the report. */
  private String shortId() {
    String id = newId.get();
    return id.substring(Math.max(0, id.length() - SHORT_ID));
  }

  static Step policy(Model model, String argument) {
    if (argument.isEmpty()) {
      return ask(model, PeopleRequest.policy());
    }
    Map<String, String> changes = new LinkedHashMap<>();
    for (String change : argument.replaceFirst("^set\\s+", "").split("\\s+")) {
      String[] parts = change.split("=", 2);
      if (parts.length < 2) {
        return error(model, "/policy KEY=VALUE, such as /policy registration=invite");
      }
      changes.put(parts[0], parts[1]);
    }
    PeopleRequest change = PeopleRequest.changePolicy(changes);
    return PeopleRequest.previewPolicy(changes)
        .map(preview -> Step.of(model, new Cmd.Weigh(preview, Loss.MESSAGES, change)))
        .orElseGet(() -> confirm(model, change));
  }

  /** Asks first if a change opens the chat or gives it away. */
  private static Step confirm(Model model, PeopleRequest change) {
    List<String> warnings = change.exposes();
    return warnings.isEmpty()
        ? ask(model, change)
        : Step.of(
            Prompts.ask(model.note(String.join(", and ", warnings)), new Question.GoOn(change)));
  }

  private static Step weigh(Model model, Loss loss, PeopleRequest change) {
    PeopleRequest preview = PeopleRequest.previewRoom(model.chat().current().name());
    return Step.of(model, new Cmd.Weigh(preview, loss, change));
  }

  private static boolean isRoom(Model model) {
    return !model.chat().current().isDirect() && model.chat().currentRoom().gone().isEmpty();
  }

  private static Step ask(Model model, PeopleRequest request) {
    return Step.of(model, new Cmd.Ask(request));
  }

  private static Step error(Model model, String text) {
    return Step.of(model.error(text));
  }
}
