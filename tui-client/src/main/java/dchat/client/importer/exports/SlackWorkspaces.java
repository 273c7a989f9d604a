package dchat.client.importer.exports;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.importer.exports.SlackConversation.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the lists of users and conversations in a Slack export. An export of Enterprise Grid has
 * those of each workspace in {@code teams/NAME/}, and the shared ones at the top.
 */
final class SlackWorkspaces {
  /** The team of the channels at the top. */
  private static final String TOP = "slack";

  private static final Pattern LIST_OF_WORKSPACE =
      Pattern.compile("teams/([^/]+)/(?:users|channels|groups|dms|mpims)\\.json");

  private static final Pattern IN_WORKSPACE = Pattern.compile("teams/[^/]+/");

  private final SlackFiles files;
  private final People people;
  private final String root;
  private final SlackFolders folders = new SlackFolders();
  private final SlackConnect connect = new SlackConnect();

  /** By the folder of the workspace, below the root. */
  private final Map<String, Team> teams = new LinkedHashMap<>();

  /**
   * @param root the export's top folder, empty or ending with a slash
   */
  SlackWorkspaces(SlackFiles files, People people, String root) {
    this.files = files;
    this.people = people;
    this.root = root;
  }

  /**
   * Adds the users to {@code people}, and returns all conversations with their files.
   *
   * @param paths the JSON files below the root, without uploads
   */
  List<SlackConversation> read(List<String> paths) throws IOException {
    readUsers("org_users.json");
    readUsers("users.json");
    for (String path : paths) {
      Matcher list = LIST_OF_WORKSPACE.matcher(path);
      String folder = list.matches() ? "teams/" + list.group(1) + "/" : "";
      if (!folder.isEmpty() && !teams.containsKey(folder)) {
        teams.put(
            folder,
            new Team(list.group(1), Team.Access.UNSTATED, readUsers(folder + "users.json")));
      }
    }
    paths.forEach(this::addToFolder);
    List<SlackConversation> all = conversations("", top());
    for (Map.Entry<String, Team> workspace : teams.entrySet()) {
      all.addAll(conversations(workspace.getKey(), workspace.getValue()));
    }
    if (connect.knowsOwnTeams()) {
      for (String day : all.stream().flatMap(each -> each.days().stream()).toList()) {
        files.scan(day, message -> connect.guest(message).ifPresent(people::add));
      }
    }
    return all;
  }

  private void addToFolder(String path) {
    Matcher start = IN_WORKSPACE.matcher(path);
    String workspace = start.lookingAt() && teams.containsKey(start.group()) ? start.group() : "";
    int slash = path.lastIndexOf('/');
    if (slash > workspace.length()) {
      folders.add(workspace, path.substring(workspace.length(), slash), root + path);
    }
  }

  /** The export doesn't say which workspaces share a channel, so only members of all count. */
  private Team top() {
    if (teams.isEmpty()) {
      return new Team(TOP, Team.Access.OPEN, Set.of());
    }
    Set<String> everywhere = new HashSet<>(teams.values().iterator().next().members());
    teams.values().forEach(team -> everywhere.retainAll(team.members()));
    return new Team(TOP, Team.Access.UNSTATED, everywhere);
  }

  /** Returns the ids of the full members. */
  private Set<String> readUsers(String list) throws IOException {
    Set<String> members = new HashSet<>();
    for (JsonNode user : files.list(root + list)) {
      String shown = user.path("profile").path("real_name").asText("");
      String realName = user.path("real_name").asText("");
      var person =
          new Person(
              user.path("id").asText(""),
              user.path("name").asText(""),
              List.of(user.path("profile").path("display_name").asText(""), realName),
              (shown.isBlank() ? realName : shown).strip(),
              kind(user));
      people.add(person);
      connect.addListed(person, user.path("team_id").asText(""));
      if (person.kind() == Person.Kind.MEMBER) {
        members.add(person.id());
      }
    }
    return members;
  }

  private static Person.Kind kind(JsonNode user) {
    if (user.path("deleted").asBoolean()) {
      return Person.Kind.DEACTIVATED;
    }
    if (user.path("is_bot").asBoolean() || user.path("id").asText("").equals("USLACKBOT")) {
      return Person.Kind.BOT;
    }
    boolean isGuest =
        user.path("is_restricted").asBoolean()
            || user.path("is_ultra_restricted").asBoolean()
            || user.path("is_stranger").asBoolean();
    return isGuest ? Person.Kind.GUEST : Person.Kind.MEMBER;
  }

  private List<SlackConversation> conversations(String workspace, Team team) throws IOException {
    List<SlackConversation> listed = new ArrayList<>();
    for (String list : List.of("channels", "groups", "dms", "mpims")) {
      for (JsonNode entry : files.list(root + workspace + list + ".json")) {
        Kind kind =
            switch (list) {
              case "channels" -> isPrivate(entry) ? Kind.PRIVATE : Kind.PUBLIC;
              case "groups" -> Kind.PRIVATE;
              default -> Kind.DIRECT;
            };
        listed.add(new SlackConversation(entry, kind, team, new ArrayList<>()));
      }
    }
    folders.assign(workspace, listed);
    return listed;
  }

  /** Other programs than Slack put all kinds of conversations into {@code channels.json}. */
  private static boolean isPrivate(JsonNode channel) {
    return List.of("is_private", "is_group", "is_im", "is_mpim").stream()
        .anyMatch(flag -> channel.path(flag).asBoolean());
  }

  /** Returns the files with messages that belong to none of the conversations. */
  List<String> unassigned() {
    return folders.unassigned();
  }
}
