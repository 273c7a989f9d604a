package dchat.client.importer.exports;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the teams and users of a Mattermost export, to find out who could read a channel. */
final class MattermostTeams {
  private final People people;
  private final Readers readers;
  private final Map<String, Team.Access> access = new HashMap<>();
  private final Map<String, Set<String>> teamMembers = new HashMap<>();
  private final Map<List<String>, Set<String>> channelMembers = new HashMap<>();
  private final Map<String, Team> teams = new HashMap<>();
  private Team.Access ofUnlisted = Team.Access.UNSTATED;

  MattermostTeams(People people, Readers readers) {
    this.people = people;
    this.readers = readers;
  }

  void addTeam(JsonNode team) {
    boolean isOpen = team.path("allow_open_invite").asBoolean() && !text(team, "type").equals("I");
    access.put(text(team, "name"), isOpen ? Team.Access.OPEN : Team.Access.CLOSED);
  }

  /** The line may have described a closed team. */
  void addDamagedLine() {
    ofUnlisted = Team.Access.CLOSED;
  }

  /**
   * @param distinction differs between the people who have had this name, on any server
   */
  void addUser(JsonNode user, String distinction) {
    String name = text(user, "username");
    String realName = (text(user, "first_name") + " " + text(user, "last_name")).strip();
    people.add(new Person(name, name, List.of(), realName, kind(user, name)), distinction);
    for (JsonNode team : user.path("teams")) {
      if (!text(team, "roles").contains("team_guest")) {
        teamMembers.computeIfAbsent(text(team, "name"), t -> new LinkedHashSet<>()).add(name);
      }
      for (JsonNode channel : team.path("channels")) {
        channelMembers
            .computeIfAbsent(
                List.of(text(team, "name"), text(channel, "name")), c -> new LinkedHashSet<>())
            .add(name);
      }
    }
  }

  private Person.Kind kind(JsonNode user, String name) {
    if (user.path("delete_at").asLong() > 0) {
      return Person.Kind.DEACTIVATED;
    }
    // Version 9 lists bots as users. One outside a team would make all its channels private.
    if (text(user, "email").equals(name + "@localhost")
        && user.path("teams").isEmpty()
        && !people.isAccount(name)) {
      return Person.Kind.BOT;
    }
    return text(user, "roles").contains("system_guest") ? Person.Kind.GUEST : Person.Kind.MEMBER;
  }

  /** Returns the accounts that may read a channel, or empty if everybody may. */
  Optional<List<String>> readers(JsonNode channel) {
    String team = text(channel, "team");
    Set<String> members = members(channel);
    return text(channel, "type").equals("O")
        ? readers.ofPublic(teams.computeIfAbsent(team, this::team), members)
        : Optional.of(readers.ofPrivate(members));
  }

  /** Returns the accounts of a channel's members, or empty if the export lists no memberships. */
  Optional<List<String>> joined(JsonNode channel) {
    return channelMembers.isEmpty()
        ? Optional.empty()
        : Optional.of(people.accounts(members(channel)));
  }

  private Set<String> members(JsonNode channel) {
    return channelMembers.getOrDefault(
        List.of(text(channel, "team"), text(channel, "name")), Set.of());
  }

  private Team team(String name) {
    return new Team(
        name, access.getOrDefault(name, ofUnlisted), teamMembers.getOrDefault(name, Set.of()));
  }

  private static String text(JsonNode node, String field) {
    return node.path(field).asText("");
  }
}
