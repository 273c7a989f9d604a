package dchat.client.importer.exports;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * An entry in one of Slack's lists of conversations.
 *
 * @param team of the workspace that lists it
 * @param days the files with its messages, which {@link SlackFolders} adds
 */
record SlackConversation(JsonNode json, Kind kind, Team team, List<String> days) {
  /** The most restricted one comes first. */
  enum Kind {
    DIRECT,
    PRIVATE,
    PUBLIC
  }

  String name() {
    return json.path("name").asText("");
  }

  String id() {
    String id = json.path("id").asText("");
    return id.isEmpty() ? name() : id;
  }

  Set<String> members() {
    Set<String> members = new LinkedHashSet<>();
    json.path("members").forEach(member -> members.add(member.asText()));
    return members;
  }
}
