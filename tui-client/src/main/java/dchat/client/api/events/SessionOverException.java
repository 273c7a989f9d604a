package dchat.client.api.events;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.common.Session;
import dchat.client.api.transport.Json;
import java.util.Optional;

/** Ends the reading loop while a frame is being handled. */
final class SessionOverException extends RuntimeException {
  private final transient JsonNode problem;

  SessionOverException(JsonNode problem) {
    super(Json.text(problem, "detail"), null, false, false);
    this.problem = problem;
  }

  StreamEvent.SessionOver event(Optional<Session> reader) {
    boolean isSignOut = Json.text(problem, "reason").equals("signed-out");
    return new StreamEvent.SessionOver(reader, Json.text(problem, "code"), getMessage(), isSignOut);
  }
}
