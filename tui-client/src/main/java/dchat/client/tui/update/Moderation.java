package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.accounts.OffboardingCalls;
import dchat.client.api.admin.PolicyCalls;
import dchat.client.api.cluster.ClusterCalls;
import dchat.client.api.moderation.ModerationCalls;
import dchat.client.api.moderation.Restriction;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.api.rooms.RoomCalls.RoomPreview;
import dchat.client.text.AccountText;
import dchat.client.text.AuditText;
import dchat.client.text.Formats;
import dchat.client.text.HealthText;
import dchat.client.text.HoldingsText;
import dchat.client.text.ModerationText;
import dchat.client.text.RoomText;
import dchat.client.text.Warnings;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Question;
import dchat.client.tui.model.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
    return Actions.ask(
        model,
        argument.isEmpty()
            ? new ApiAction<>(ModerationCalls.reports(), ModerationText::reports)
            : ApiAction.of(ModerationCalls.closeReport(argument), "the report is closed"));
  }

  static Step devices(Model model, String argument) {
    return Actions.ask(
        model,
        argument.isEmpty()
            ? new ApiAction<>(AccountCalls.devices(), AccountText::devices)
            : ApiAction.of(AccountCalls.signOutDevice(argument), "signed out on that device"));
  }

  static Step health(Model model, String argument) {
    return Actions.ask(model, new ApiAction<>(ClusterCalls.health(), HealthText::of));
  }

  static Step audit(Model model, String argument) {
    return Actions.ask(model, new ApiAction<>(ModerationCalls.audit(AUDIT_LINES), AuditText::of));
  }

  static Step mod(Model model, String argument) {
    if (argument.isEmpty()) {
      return Actions.ask(
          model, new ApiAction<>(ModerationCalls.restrictions(), ModerationText::restrictions));
    }
    String[] words = argument.split("\\s+");
    String role = words.length == 1 ? "moderator" : words[1];
    return words.length <= 2 && Names.isValid(words[0]) && ROLES.contains(role)
        ? Actions.confirm(
            model,
            Warnings.granting(role),
            ApiAction.of(AccountCalls.setRole(words[0], role), AccountText.roleSet(words[0], role)))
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
        .orElseGet(() -> impose(model, restriction));
  }

  private static Step impose(Model model, Restriction restriction) {
    ApiAction<?> change =
        ApiAction.of(ModerationCalls.restrict(restriction), ModerationText.restricted(restriction));
    return restriction.subject() == Restriction.Subject.ACCOUNT
        ? Actions.weigh(
            model,
            new ApiAction<>(
                ModerationCalls.preview(restriction.name(), restriction.kind(), restriction.room()),
                ModerationCalls.Preview::warnings),
            new Question.GoOn(change, true))
        : Actions.ask(model, change);
  }

  static Step lift(Model model, String kind, String argument) {
    return of(model, kind, argument)
        // A mistyped "here" would lift it in all rooms.
        .filter(restriction -> restriction.reason().isEmpty() && restriction.duration().isEmpty())
        .map(
            restriction ->
                Actions.send(
                    model, ModerationCalls.restrictions(), (m, all) -> lift(m, restriction, all)))
        .orElseGet(() -> error(model, "/un" + kind + " NAME, or /un" + kind + " NAME here"));
  }

  /** Lifts all restrictions of somebody, whichever client made them. */
  private static Step lift(Model model, Restriction lifted, ModerationCalls.Restrictions all) {
    List<String> ids =
        all.restrictions().stream()
            .filter(lifted::concerns)
            .map(ModerationCalls.Active::id)
            .toList();
    return ids.isEmpty()
        ? error(model, ModerationText.nothingToLift(lifted))
        : liftEach(model, ids, ModerationText.lifted(lifted));
  }

  private static Step liftEach(Model model, List<String> ids, String confirmation) {
    return ids.isEmpty()
        ? Step.of(model.note(confirmation))
        : Actions.send(
            model,
            ModerationCalls.lift(ids.getFirst()),
            (m, reply) -> liftEach(m, ids.subList(1, ids.size()), confirmation));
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
        ? Actions.ask(
            model, new ApiAction<>(AccountCalls.resetPassword(name), AccountText::resetCode))
        : error(model, "/reset NAME creates a code for somebody who has lost the password");
  }

  static Step deactivate(Model model, String argument) {
    String name = DirectMessages.bare(argument);
    return Names.isValid(name)
        ? Actions.weigh(
            model,
            new ApiAction<>(
                ModerationCalls.preview(name, "deactivate", Optional.empty()),
                preview ->
                    Formats.join(List.of(AccountText.deactivating(name)), preview.warnings())),
            new ApiAction<>(
                OffboardingCalls.deactivate(name), done -> HoldingsText.deactivated(name, done)))
        : error(model, "/deactivate NAME ends the access of somebody who has left");
  }

  static Step holdings(Model model, String argument) {
    String name = DirectMessages.bare(argument);
    return Names.isValid(name)
        ? Actions.ask(
            model,
            new ApiAction<>(OffboardingCalls.holdings(name), held -> HoldingsText.list(name, held)))
        : error(model, "/holdings NAME lists somebody's devices, bots and webhooks");
  }

  static Step reactivate(Model model, String argument) {
    String name = DirectMessages.bare(argument);
    return Names.isValid(name)
        ? Actions.ask(
            model, ApiAction.of(AccountCalls.reactivate(name), AccountText.reactivated(name)))
        : error(model, "/reactivate NAME lets a deactivated account sign in again");
  }

  static Step restore(Model model, String argument) {
    String[] words = argument.replaceFirst("^#", "").split("\\s+", 2);
    if (words[0].isEmpty()) {
      return Actions.ask(model, new ApiAction<>(RoomCalls.deleted(), RoomText::deleted));
    }
    Optional<String> id = words.length > 1 ? Optional.of(words[1]) : Optional.empty();
    return Names.isValid(words[0]) && id.orElse("0").matches("\\d{1,18}")
        ? restore(model, words[0], id.map(Long::valueOf))
        : error(
            model,
            "/restore ROOM brings a deleted room back, /restore NAME ID under a new name; /restore"
                + " lists them");
  }

  /** Owners of the chat make a private room public by restoring it, so they are asked first. */
  private static Step restore(Model model, String room, Optional<Long> id) {
    return Actions.weigh(
        model,
        new ApiAction<>(
            RoomCalls.deleted(),
            all ->
                all.rooms().stream()
                    .filter(one -> id.isPresent() ? one.id().equals(id) : one.name().equals(room))
                    .findFirst()
                    .map(Warnings::restoring)
                    .orElse(List.of())),
        ApiAction.of(RoomCalls.restore(room, id), "#" + room + " is back"));
  }

  /** Adds someone to this room, or creates an invitation to the chat. */
  static Step invite(Model model, String argument) {
    if (argument.isEmpty()) {
      return Actions.ask(
          model, new ApiAction<>(AccountCalls.invite(1, "7d"), AccountText::invitation));
    }
    if (argument.matches("\\d{1,5}")) {
      return Actions.ask(
          model,
          new ApiAction<>(
              AccountCalls.invite(Integer.parseInt(argument), "7d"), AccountText::invitation));
    }
    // "Anna Schmidt" must not let in the account anna, which may be somebody else's.
    List<String> meant =
        Stream.of(argument.split(","))
            .map(part -> DirectMessages.bare(part.strip()).replaceAll("\\s+", " "))
            .filter(part -> part.contains(" "))
            .flatMap(
                part ->
                    model.chat().displayNames().byAccount().entrySet().stream()
                        .filter(shown -> shown.getValue().name().equalsIgnoreCase(part)))
            .map(shown -> shown.getValue().name() + " is @" + shown.getKey())
            .sorted()
            .toList();
    if (!meant.isEmpty()) {
      return error(model, "add people by their accounts: " + String.join(", ", meant));
    }
    List<String> names =
        Stream.of(argument.split("[\\s,]+"))
            .map(name -> DirectMessages.known(model, DirectMessages.bare(name)))
            .toList();
    if (names.isEmpty() || !names.stream().allMatch(Names::isValid) || !isRoom(model)) {
      return error(model, "/invite creates an invitation; /invite NAMES adds people to a room");
    }
    return RoomMembers.add(model, names);
  }

  /** {@code /leave}. */
  static Step leave(Model model, ConversationId room) {
    // Only the open room's title shows that it is private.
    List<String> loss =
        model.chat().isOpen(room)
            ? List.of()
            : List.of("you lose access to " + room.label() + " until you are added again");
    return !room.isDirect() && model.identity() instanceof Identity.Member
        ? weigh(
            model,
            room.name(),
            preview -> Formats.join(loss, Warnings.leaving(preview)),
            ApiAction.of(
                RoomCalls.removeMember(room.name(), model.me().orElse("")),
                "you are no longer a member of " + room.label()))
        : error(
            model,
            "/leave ends your membership in a private room; /close takes any room off your list");
  }

  static Step makePrivate(Model model) {
    return isRoom(model)
        ? weigh(
            model,
            room(model),
            Warnings::makingPrivate,
            ApiAction.of(
                RoomCalls.makePrivate(room(model)),
                "#" + room(model) + " is private; /invite NAME adds somebody"))
        : error(model, "only rooms can be private; direct messages always are");
  }

  static Step slow(Model model, String argument) {
    if (!isRoom(model)) {
      return error(model, "only rooms have a slow mode");
    }
    int seconds =
        "off".equals(argument) ? 0 : argument.matches("\\d{1,4}") ? Integer.parseInt(argument) : -1;
    String state =
        seconds == 0 ? "slow mode is off" : "one message per person every " + seconds + " s";
    return seconds >= 0 && seconds <= LONGEST_SLOW_MODE
        ? Actions.ask(
            model,
            ApiAction.of(
                RoomCalls.setSlowMode(room(model), seconds), state + " in #" + room(model)))
        : error(model, "/slow 10 allows each person one message in 10 s; /slow off ends it");
  }

  /** Reports a message of a person in this room. */
  Step report(Model model, String argument, Picker picker) {
    String[] words = argument.split("\\s+", 2);
    String name = words[0].replaceFirst("^[~@]+", "");
    if (name.isEmpty() || !isRoom(model)) {
      return error(model, "/report NAME [REASON] reports the last message of NAME in this room");
    }
    return picker
        .target(model, name)
        .map(
            line ->
                Actions.ask(
                    model,
                    ApiAction.of(
                        ModerationCalls.report(
                            shortId(),
                            model.chat().current().name(),
                            line.id(),
                            words.length > 1 ? words[1] : ""),
                        "the moderators will see your report")))
        .orElseGet(() -> error(model, "there is no message of " + name + " here"));
  }

  /** Moderators type it to close the report. */
  private String shortId() {
    String id = newId.get();
    return id.substring(Math.max(0, id.length() - SHORT_ID));
  }

  static Step policy(Model model, String argument) {
    if (argument.isEmpty()) {
      return Actions.ask(model, new ApiAction<>(PolicyCalls.get(), ModerationText::policy));
    }
    Map<String, String> changes = new LinkedHashMap<>();
    for (String change : argument.replaceFirst("^set\\s+", "").split("\\s+")) {
      String[] parts = change.split("=", 2);
      if (parts.length < 2) {
        return error(model, "/policy KEY=VALUE, such as /policy registration=invite");
      }
      changes.put(parts[0], parts[1]);
    }
    ApiAction<?> change = new ApiAction<>(PolicyCalls.change(changes), ModerationText::policy);
    List<String> opening = Warnings.opening(changes);
    return PolicyCalls.preview(changes)
        .map(
            call ->
                new ApiAction<>(
                    call,
                    preview ->
                        Formats.join(
                            Formats.join(Warnings.erasures(preview), Warnings.lockedOut(preview)),
                            opening)))
        .map(preview -> Actions.weigh(model, preview, change))
        .orElseGet(() -> Actions.confirm(model, opening, change));
  }

  private static Step weigh(
      Model model, String room, Function<RoomPreview, List<String>> warnings, ApiAction<?> change) {
    return Actions.weigh(model, new ApiAction<>(RoomCalls.preview(room), warnings), change);
  }

  private static String room(Model model) {
    return model.chat().current().name();
  }

  private static boolean isRoom(Model model) {
    return !model.chat().current().isDirect() && model.chat().currentRoom().gone().isEmpty();
  }

  private static Step error(Model model, String text) {
    return Step.of(model.error(text));
  }
}
