package dchat.client.api.threads;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.EventJson;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The threads that the signed-in user follows, the latest reply first.
 *
 * @param more whether there are others with earlier replies
 */
public record FollowedThreads(List<Item> items, boolean more) {
  /** Copies the items. */
  public FollowedThreads {
    items = List.copyOf(items);
  }

  /**
   * One thread.
   *
   * @param orMore whether the node stopped counting at {@code unread}
   */
  public record Item(ChatEvent root, int unread, boolean orMore, int mentions) {}

  /** Reads the answer of {@link ThreadCalls#followed} for the user {@code me}. */
  public static FollowedThreads of(JsonNode node, String me) {
    List<Item> items =
        node.path("threads").valueStream().flatMap(item -> item(item, me).stream()).toList();
    return new FollowedThreads(items, node.path("more").asBoolean() && !items.isEmpty());
  }

  private static Optional<Item> item(JsonNode item, String me) {
    return EventJson.event(item.path("root"), me)
        .map(
            root ->
                new Item(
                    root,
                    Math.max(0, item.path("unread").asInt()),
                    item.path("orMore").asBoolean(),
                    Math.max(0, item.path("mentions").asInt())));
  }

  /** Returns the parameter {@code before} for the next page, or empty if there is none. */
  public OptionalLong older() {
    return more
        ? OptionalLong.of(items.getLast().root().summary().orElse(ThreadSummary.NONE).lastReply())
        : OptionalLong.empty();
  }
}
