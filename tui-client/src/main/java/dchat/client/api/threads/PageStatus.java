package dchat.client.api.threads;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.transport.Json;
import java.util.Optional;

/**
 * How a page stands. A page repeats the mention of a group until somebody takes it.
 *
 * @param id the log index of the message that paged
 * @param state "waiting", "taken" or "unanswered"
 * @param takenBy empty unless it is taken, and if that account is gone
 */
public record PageStatus(long id, String state, Optional<String> takenBy) {
  /** Returns empty if the page is missing. */
  public static Optional<PageStatus> of(JsonNode page) {
    return Json.optional(page, "state")
        .map(
            state ->
                new PageStatus(page.path("id").asLong(), state, Json.optional(page, "takenBy")));
  }

  public boolean isTaken() {
    return "taken".equals(state);
  }
}
