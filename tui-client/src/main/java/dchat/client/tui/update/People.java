package dchat.client.tui.update;

import dchat.client.api.ConversationId;
import dchat.client.api.Names;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.accounts.AccountCalls.AccountList;
import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.text.AccountText;
import dchat.client.text.Formats;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Attention.PeopleRead;
import dchat.client.tui.model.Chat;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Mentionable;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Presence;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.RoomChanges;
import dchat.client.tui.model.Step;
import dchat.client.tui.view.InputHint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says who is in a conversation and who somebody is, and changes the reader's name. */
final class People {
  private static final int MOST_NAMES = 100;

  private People() {}

  /** Reads the list of people. An outdated one would hide that somebody external is in a room. */
  static Step read(Model model) {
    int number = model.chat().attention().people().number() + 1;
    return Step.of(
        model.attention(old -> old.people(new PeopleRead(number, false))),
        new Cmd.Query<>(
            new Request.People(),
            (m, outcome) -> Step.of(followLimit(m, onRead(m, number, outcome)))));
  }

  private static Model onRead(Model model, int number, Outcome<Request.People.Answer> outcome) {
    Chat chat = model.chat();
    if (number != chat.attention().people().number()) {
      return model;
    }
    return switch (outcome) {
      case Outcome.Done(Request.People.Answer(var names, Mentionable read)) -> {
        // If only the groups couldn't be read, the old ones still cause the question about a page.
        var old =
            model.identity().signedIn().flatMap(any -> chat.presence().mentionable().groups());
        var next = new Mentionable(read.statuses(), read.groups().or(() -> old));
        // This follows each start, outage and change of a group.
        yield PageWatch.stale(
            model.chat(chat.presence(chat.presence().names(names).mentionable(next))));
      }
      case Outcome.Rejected<?> _ -> model;
      case Outcome.Failed<?> _ -> model.attention(old -> old.people(new PeopleRead(number, true)));
    };
  }

  /** Whenever a limited account loses a room, the list of people changes too. */
  private static Model followLimit(Model before, Model after) {
    if (!after.isLimited()) {
      return after;
    }
    Model next = after.chat(RoomChanges.emptied(after.chat(), room -> room.gone().isPresent()));
    return before.isLimited() ? next : next.note("your account is limited to the listed rooms");
  }

  static Step retry(Model model) {
    return model.chat().attention().people().hasFailed() ? read(model) : Step.of(model);
  }

  /** {@code /members}. */
  static Step members(Model model, String argument) {
    ConversationId id = model.chat().current();
    if (id.isDirect()) {
      List<String> all =
          Stream.concat(model.me().stream(), InputHint.partners(id).stream()).distinct().toList();
      return Step.of(model.note(members(model, "this conversation", all)));
    }
    String room = (model.chat().currentRoom().isPrivate() ? "the private " : "") + id.label();
    return Actions.send(
        model,
        RoomCalls.members(id.name()),
        (m, answer) -> Step.of(m.note(members(m, room, answer.joined().orElse(answer.members())))));
  }

  private static String members(Model model, String where, Collection<String> names) {
    return names.isEmpty()
        ? "no members are listed for " + where + "; /who shows who is online"
        : Formats.count(names.size(), "member", "members")
            + " in "
            + where
            + ": "
            + listed(model, names);
  }

  /** Lists those who are online first, with the sign that they have in the people's pane. */
  private static String listed(Model model, Collection<String> names) {
    Set<String> online = online(model);
    return names.stream()
            .map(name -> (online.contains(name) ? "*" : "") + model.chat().displayNames().of(name))
            .sorted(String.CASE_INSENSITIVE_ORDER)
            .limit(MOST_NAMES)
            .collect(Collectors.joining(", "))
        + (names.size() > MOST_NAMES ? " and " + (names.size() - MOST_NAMES) + " more" : "");
  }

  private static Set<String> online(Model model) {
    return model.chat().active(model.now()).stream()
        .filter(person -> person.here() && !person.guest())
        .map(Presence.Active::user)
        .collect(Collectors.toSet());
  }

  /** {@code /whois}: takes an account, or the beginning of an account or of a display name. */
  static Step whois(Model model, String argument) {
    List<String> partners = InputHint.partners(model.chat().current());
    String typed =
        argument.isEmpty() && partners.size() == 1
            ? partners.getFirst()
            : DirectMessages.bare(argument).replaceAll("\\s+", " ");
    if (typed.length() < 2) {
      return Step.of(model.error("add at least two letters of a name: /whois ann"));
    }
    String name =
        model.chat().displayNames().byAccount().entrySet().stream()
            .filter(shown -> typed.contains(" ") && shown.getValue().name().equalsIgnoreCase(typed))
            .filter(shown -> !shown.getValue().mistakable())
            .map(shown -> shown.getKey())
            .findFirst()
            .orElse(typed.split(" ")[0]);
    return Actions.send(
        model, AccountCalls.list(name, "", MOST_NAMES), (m, found) -> who(m, name, found));
  }

  private static Step who(Model model, String typed, AccountList found) {
    List<String> exact = found.names().stream().filter(typed::equalsIgnoreCase).toList();
    List<String> names = exact.isEmpty() ? found.names() : exact;
    List<String> lines =
        switch (names.size()) {
          case 0 -> List.of("nobody is called " + typed);
          case 1 -> profile(model, names.getFirst(), found);
          default ->
              List.of("several people are called " + typed + ": " + String.join(", ", names));
        };
    Model shown = Actions.show(model, lines);
    return names.size() == 1 && model.hasOwnRooms()
        ? Actions.mention(
            shown, new ApiAction<>(ProfileCalls.localTime(names.getFirst()), People::localTime))
        : Step.of(shown);
  }

  private static List<String> localTime(ProfileCalls.LocalTime found) {
    String time = found.localTime().replaceFirst(".*T(\\d\\d:\\d\\d).*", "$1");
    return time.isEmpty()
        ? List.of()
        : List.of("local time: " + time + " (" + found.timeZone() + ")");
  }

  private static List<String> profile(Model model, String name, AccountList found) {
    String shown = model.chat().displayNames().of(name);
    // Nodes don't tell everybody the roles.
    String state =
        found.accounts().stream()
            .flatMap(List::stream)
            .filter(account -> account.name().equals(name))
            .map(account -> account.role() + ", " + AccountText.lastUse(account))
            .findFirst()
            .orElseGet(() -> online(model).contains(name) ? "here now" : "not here now");
    List<String> lines = new ArrayList<>();
    lines.add((shown.equals(name) ? "" : shown + ", ") + "@" + name + ": " + state);
    var known = model.chat().presence().mentionable();
    known
        .status(name, model.now())
        .ifPresent(status -> lines.add("status: " + InputHint.describe(status)));
    List<String> groups =
        known.groups().stream()
            .flatMap(List::stream)
            .filter(group -> group.members().contains(name))
            .map(group -> "@" + group.name())
            .toList();
    if (!groups.isEmpty()) {
      lines.add("groups: " + String.join(", ", groups));
    }
    return lines;
  }

  /** Guests choose the name under which they write. Members have an account for that. */
  static Step rename(Model model, String name) {
    if (model.identity() instanceof Identity.Member) {
      return name.isEmpty()
          ? Step.of(
              model.note(
                  "others see you as %s; /name and a new name changes that, /name - removes it"
                      .formatted(model.chat().displayNames().of(model.me().orElse("")))))
          : Actions.ask(
              model, setDisplayName(Optional.of(name).filter(given -> !given.equals("-"))));
    }
    if (!Names.isValid(name)) {
      return Step.of(model.error("a name has 1 to 32 letters, digits, dots, dashes, underscores"));
    }
    Model seat = SigningIn.seat(model, name);
    Step renamed =
        Step.of(
            seat.identity(new Identity.Guest()),
            new Cmd.Remember(name),
            new Cmd.Recall(name),
            FoundNames.welcome(name));
    // What the reader sees may depend on the name. The stream also waits if the cluster has refused
    // it.
    return model.identity() instanceof Identity.Locked
        ? renamed.then(m -> Step.of(m, new Cmd.Use(name, Optional.empty())))
        : renamed;
  }

  private static ApiAction<Reply> setDisplayName(Optional<String> name) {
    return ApiAction.of(
        AccountCalls.setDisplayName(AccountCalls.ME, name),
        AccountText.displayNameSet(AccountCalls.ME, name));
  }
}
