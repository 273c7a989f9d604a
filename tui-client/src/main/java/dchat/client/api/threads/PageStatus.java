package dchat.client.api.threads;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.transport.Json;
import java.util.Optional;

/**
 * How a page stands. A page repeats the mention of a group until somebody takes it.
 *
 * @param id the log index of the message that paged
 * @param takenBy empty unless it is taken, and if that account is gone
 */
public record PageStatus(long id, State state, Optional<String> takenBy) {
  /** An unanswered page has no more rounds, but can still be taken. */
  public enum State {
    WAITING,
    TAKEN,
    UNANSWERED
  }

  /** Returns empty if the page is missing, or has a state of a later version. */
  public static Optional<PageStatus> of(JsonNode page) {
    Optional<State> state =
        switch (Json.raw(page, "state")) {
          case "waiting" -> Optional.of(State.WAITING);
          case "taken" -> Optional.of(State.TAKEN);
          case "unanswered" -> Optional.of(State.UNANSWERED);
          default -> Optional.empty();
        };
    return state.map(
        known -> new PageStatus(page.path("id").asLong(), known, Json.optional(page, "takenBy")));
  }
}
