package dchat.client.api.rooms;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.EventJson;
import dchat.client.api.transport.Json;
import java.util.List;
import java.util.Optional;

/**
 * The messages that are meant for the signed-in user, newest first.
 *
 * @param more whether there are older items
 */
public record Activity(List<Item> items, boolean more) {
  public static final Activity EMPTY = new Activity(List.of(), false);

  public Activity {
    items = List.copyOf(items);
  }

  /**
   * One message.
   *
   * @param index the log entry that caused the item: the message, or an edit of it
   */
  public record Item(long index, Cause cause, boolean read, ChatEvent message) {}

  /** Reads the answer of {@link AttentionCalls#activity} for the user {@code me}. */
  public static Activity of(JsonNode node, String me) {
    List<Item> items =
        node.path("items").valueStream().flatMap(item -> item(item, me).stream()).toList();
    return new Activity(items, node.path("more").asBoolean() && !items.isEmpty());
  }

  private static Optional<Item> item(JsonNode item, String me) {
    return EventJson.event(item.path("message"), me)
        .map(
            message ->
                new Item(
                    item.path("index").asLong(),
                    Cause.named(Json.text(item, "cause")),
                    item.path("read").asBoolean(),
                    message));
  }
}
