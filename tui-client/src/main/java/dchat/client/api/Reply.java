package dchat.client.api;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A successful answer as the node has sent it.
 *
 * @param replayed whether a change was committed before, so that the node only repeated its answer
 */
public record Reply(JsonNode body, boolean replayed) {
  /** Returns the log index of a command. */
  public long index() {
    return body.path("index").asLong();
  }
}
