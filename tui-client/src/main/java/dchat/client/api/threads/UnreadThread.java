package dchat.client.api.threads;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.transport.Json;

/**
 * A thread with something unread for the signed-in user.
 *
 * @param root the log index of its root
 * @param id the id of its root
 * @param unread the new replies of others
 * @param mentions the unread items of Activity that are only in this thread
 */
public record UnreadThread(
    long root, String id, ConversationId conversation, int unread, int mentions) {
  /** Reads an element of {@code threads} in the answer of {@code /v1/unread}. */
  public static UnreadThread of(JsonNode node) {
    return new UnreadThread(
        node.path("root").asLong(),
        Json.text(node, "id"),
        Json.conversation(node),
        Math.max(0, node.path("unread").asInt()),
        Math.max(0, node.path("mentions").asInt()));
  }
}
