package dchat.client.api.threads;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.messages.EventJson;
import dchat.client.api.rooms.UnreadSet;
import dchat.client.api.transport.Json;

/**
 * A thread with something unread for the signed-in user.
 *
 * @param root the log index of its root
 * @param id the id of its root
 * @param unread its mentions are those in replies that weren't also sent to the conversation
 */
public record UnreadThread(long root, String id, ConversationId conversation, UnreadSet unread) {
  /** Reads an element of {@code threads} in the answer of {@code /v1/unread}. */
  public static UnreadThread of(JsonNode node) {
    return new UnreadThread(
        node.path("root").asLong(),
        Json.text(node, "id"),
        EventJson.conversation(node),
        UnreadSet.of(node));
  }

  public UnreadThread in(ConversationId renamed) {
    return new UnreadThread(root, id, renamed, unread);
  }
}
