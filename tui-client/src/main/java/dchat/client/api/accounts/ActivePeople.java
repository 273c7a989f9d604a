package dchat.client.api.accounts;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.messages.EventJson;
import dchat.client.api.transport.Json;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Who is online.
 *
 * @param connected signed-in users connected to any node
 * @param idle those of them who haven't used a client lately
 * @param spoke users who have posted in the last minutes, and when
 * @param guests users without an account
 */
public record ActivePeople(
    List<String> connected, Set<String> idle, Map<String, Instant> spoke, Set<String> guests) {
  public ActivePeople {
    guests = Set.copyOf(guests);
    connected = List.copyOf(connected);
    spoke = Map.copyOf(spoke);
  }

  public static ActivePeople of(JsonNode node) {
    Map<String, Instant> spoke = new HashMap<>();
    Set<String> guests = new HashSet<>();
    for (JsonNode speaker : node.path("spoke")) {
      String user = Json.text(speaker, "user");
      spoke.put(user, Json.instant(speaker, "at"));
      if (EventJson.standing(speaker).isUnregistered()) {
        guests.add(user);
      }
    }
    return new ActivePeople(
        Json.texts(node.path("connected")),
        Set.copyOf(Json.texts(node.path("idle"))),
        spoke,
        guests);
  }
}
