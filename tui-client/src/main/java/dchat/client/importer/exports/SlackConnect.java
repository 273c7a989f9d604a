package dchat.client.importer.exports;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognizes people of other organizations, whom Slack may name only in their messages. */
final class SlackConnect {
  private final Set<String> ownTeams = new HashSet<>();

  void addListed(Person person, String team) {
    if (person.kind() == Person.Kind.MEMBER && !team.isEmpty()) {
      ownTeams.add(team);
    }
  }

  /** Returns whether the export names its own teams, which {@link #guest} requires. */
  boolean knowsOwnTeams() {
    return !ownTeams.isEmpty();
  }

  /** Returns a message's author as a guest, if the author is known to be from another team. */
  Optional<Person> guest(JsonNode message) {
    JsonNode profile = message.path("user_profile");
    String id = message.path("user").asText("");
    String team = message.path("user_team").asText(profile.path("team").asText(""));
    boolean isExternal = !team.isEmpty() && !ownTeams.contains(team);
    if (!isExternal || id.isEmpty() || profile.isEmpty()) {
      return Optional.empty();
    }
    List<String> aliases = List.of(name(profile, "display_name"));
    String realName = profile.path("real_name").asText("").strip();
    return Optional.of(new Person(id, name(profile, "name"), aliases, realName, Person.Kind.GUEST));
  }

  /** The suffix keeps an outsider from matching the account of a namesake. */
  private static String name(JsonNode profile, String field) {
    String name = profile.path(field).asText("");
    return name.isBlank() ? "" : name + "-external";
  }
}
