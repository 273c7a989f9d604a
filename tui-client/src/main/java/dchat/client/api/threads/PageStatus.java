package dchat.client.api.threads;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.transport.Json;
import java.util.Optional;

/**
 * How a page stands. A page repeats the mention of a group until somebody takes it.
 *
 * @param id the log index of the message that paged
 * @param takenBy empty unless it is taken, and if that account is gone
 */
public record PageStatus(
    long id, @JsonSetter(nulls = Nulls.FAIL) PageState state, Optional<String> takenBy) {
  /** Returns empty if the page is missing. */
  public static Optional<PageStatus> of(JsonNode page) {
    return Json.optional(page, "state")
        .map(PageState::of)
        .map(
            state ->
                new PageStatus(page.path("id").asLong(), state, Json.optional(page, "takenBy")));
  }

  public boolean isTaken() {
    return state == PageState.TAKEN;
  }
}
