package dchat.client.api.accounts;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.transport.Json;
import java.util.HashMap;
import java.util.Map;

/**
 * The name that others see instead of an account's.
 *
 * @param mistakable whether others have the same name or a similar one
 */
public record DisplayName(String name, boolean mistakable) {

  public static Map<String, DisplayName> byAccount(JsonNode node) {
    Map<String, DisplayName> names = new HashMap<>();
    for (JsonNode one : node.path("people")) {
      boolean mistakable = one.path("mistakable").asBoolean();
      Json.optional(one, "displayName")
          .ifPresent(name -> names.put(Json.text(one, "name"), new DisplayName(name, mistakable)));
    }
    return names;
  }
}
