package dchat.client.tui.update;

import dchat.client.api.Names;
import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;
import java.util.List;
import java.util.Optional;

/** Adds people to the open room, and removes them. */
final class RoomMembers {
  private RoomMembers() {}

  /** Asks first if the person is external, because they will see the room's history. */
  static Step add(Model model, List<String> names) {
    String room = model.chat().current().name();
    long id = model.chat().currentRoom().permanentId().orElse(-1);
    // The cached list of people may be missing or outdated.
    return Actions.send(model, ProfileCalls.people(), (m, all) -> add(m, room, id, names, all));
  }

  private static Step add(
      Model model, String room, long id, List<String> names, ProfileCalls.People all) {
    Optional<String> external =
        all.people().stream()
            .filter(ProfileCalls.Person::limited)
            .map(ProfileCalls.Person::name)
            .filter(name -> names.stream().anyMatch(name::equalsIgnoreCase))
            .sorted()
            .findFirst();
    if (external.isPresent()) {
      String name = external.get();
      String warning =
          "%s will be able to read #%s, including its earlier messages and files"
              .formatted(model.chat().displayNames().of(name), room);
      List<String> present =
          all.people().stream()
              .filter(person -> person.limited() && person.conversationIds().contains(id))
              .map(ProfileCalls.Person::name)
              .toList();
      if (!present.isEmpty()) {
        warning += ". External people already there: " + String.join(", ", present);
      }
      return names.size() == 1
          ? Actions.confirm(model, List.of(warning), adding(room, name))
          : Step.of(
              model.error("nobody was added; add external people separately: /invite " + name));
    }
    Step step = Step.of(model);
    for (String name : names) {
      step = step.then(m -> Actions.ask(m, adding(room, name)));
    }
    return step;
  }

  private static ApiAction<?> adding(String room, String name) {
    return ApiAction.of(RoomCalls.addMember(room, name), name + " is in #" + room + " now");
  }

  static Step remove(Model model, String argument) {
    String name = DirectMessages.bare(argument);
    if (model.chat().current().isDirect() || !Names.isValid(name)) {
      return Step.of(model.error("in a room, /uninvite NAME removes someone"));
    }
    // Leaving may delete the room, so /leave asks first.
    if ("me".equals(name) || model.me().filter(name::equalsIgnoreCase).isPresent()) {
      return Step.of(model.error("use /leave instead"));
    }
    String room = model.chat().current().name();
    return Actions.ask(
        model,
        ApiAction.of(RoomCalls.removeMember(room, name), name + " is no longer in #" + room));
  }
}
