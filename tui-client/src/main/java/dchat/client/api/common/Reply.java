package dchat.client.api.common;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A successful answer as the node has sent it.
 *
 * @param replayed whether a change was committed before, so that the node only repeated its answer
 * @param applied the answer reflects at least this log index; empty if the node didn't report it
 * @param node the id of the node that has answered, if it has named itself
 */
public record Reply(JsonNode body, boolean replayed, OptionalLong applied, Optional<String> node) {
  /** Creates an answer without a log position. */
  public Reply(JsonNode body, boolean replayed) {
    this(body, replayed, OptionalLong.empty(), Optional.empty());
  }

  /** Converts the body to a record whose components are its fields. */
  public <T> Outcome<T> as(Class<T> type) {
    return type.isInstance(this) ? new Outcome.Done<>(type.cast(this)) : Binding.read(body, type);
  }

  /** Returns the log index of a command. */
  public long index() {
    return body.path("index").asLong();
  }
}
