package dchat.client.api.rooms;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.transport.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An existing room.
 *
 * @param topic may be empty
 * @param formerNames the earlier names that still lead to it
 * @param mayPost whether the reader may post outside of threads; empty if everybody may
 * @param conversationId never changes and is never reused
 */
public record Room(
    String name,
    Instant createdAt,
    String topic,
    List<String> formerNames,
    boolean archived,
    Optional<Boolean> mayPost,
    OptionalLong conversationId,
    boolean isPrivate) {
  /** The room that always exists. */
  public static final String GENERAL = "general";

  public Room {
    formerNames = List.copyOf(formerNames);
  }

  public Room(String name, Instant createdAt) {
    this(name, createdAt, "", List.of(), false, Optional.empty(), OptionalLong.empty(), false);
  }

  public ConversationId id() {
    return ConversationId.room(name);
  }

  public static Room of(JsonNode node) {
    return new Room(
        Json.text(node, "name"),
        Json.instant(node, "createdAt"),
        Json.text(node, "topic"),
        Json.texts(node.path("formerNames")),
        node.path("archived").asBoolean(),
        node.has("mayPost") ? Optional.of(node.path("mayPost").asBoolean()) : Optional.empty(),
        Json.number(node, "conversationId"),
        node.path("private").asBoolean());
  }
}
