package dchat.client.api.threads;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.EventJson;
import java.util.List;
import java.util.Optional;

/**
 * The waiting and unanswered pages that a person can read, newest first.
 *
 * @param more whether there are older ones
 */
public record OpenPages(List<Item> all, boolean more) {
  public static final OpenPages NONE = new OpenPages(List.of(), false);

  /**
   * One page, with the message that started it.
   *
   * @param mine whether it calls the reader, now or in a later round
   */
  public record Item(PageStatus status, boolean mine, ChatEvent message) {
    public long id() {
      return status.id();
    }
  }

  /** Reads the answer of {@link PageCalls#list}. */
  public static OpenPages of(JsonNode body) {
    List<Item> all = body.path("pages").valueStream().flatMap(one -> item(one).stream()).toList();
    return new OpenPages(all, body.path("more").asBoolean() && !all.isEmpty());
  }

  private static Optional<Item> item(JsonNode page) {
    boolean mine = page.path("mine").asBoolean();
    // Only direct messages need the reader's name, and they never page.
    return EventJson.event(page.path("message"), "")
        .flatMap(message -> PageStatus.of(page).map(status -> new Item(status, mine, message)));
  }

  public List<Item> mine() {
    return all.stream().filter(Item::mine).toList();
  }
}
