package dchat.client.api.transport;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.threads.ThreadRoot;
import dchat.client.api.threads.ThreadSummary;
import dchat.client.api.threads.Threading;
import dchat.client.unicode.Sanitizer;
import java.util.Optional;

/** Reads the fields that messages and deletions have about threads. */
final class ThreadJson {
  private ThreadJson() {}

  static Threading threading(JsonNode message) {
    return new Threading(
        Json.optional(message, "thread").map(id -> root(id, message.path("root"))),
        summary(message));
  }

  private static ThreadRoot root(String id, JsonNode root) {
    return new ThreadRoot(
        id,
        root.path("index").asLong(),
        Json.text(root, "user"),
        Sanitizer.text(Json.raw(root, "text")),
        summary(root).orElse(ThreadSummary.NONE));
  }

  private static Optional<ThreadSummary> summary(JsonNode root) {
    if (!root.path("replies").isIntegralNumber()) {
      return Optional.empty();
    }
    return Optional.of(
        new ThreadSummary(
            Math.max(0, root.path("replies").asInt()),
            root.path("lastReply").asLong(),
            Json.optionalInstant(root, "lastReplyAt"),
            Json.texts(root.path("repliedBy")),
            state(Json.raw(root, "state")),
            root.path("threadVersion").asLong()));
  }

  private static Optional<ThreadSummary.State> state(String name) {
    return switch (name) {
      case "firing" -> Optional.of(ThreadSummary.State.FIRING);
      case "resolved" -> Optional.of(ThreadSummary.State.RESOLVED);
      default -> Optional.empty();
    };
  }
}
