package dchat.client.api.events;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * Receives the events of conversations as the node has sent them, each of them once and in order.
 */
public interface Records {
  /** Does nothing. */
  Records NONE =
      new Records() {
        @Override
        public void past(List<JsonNode> lines) {}

        @Override
        public void happened(JsonNode event) {}
      };

  /** The newest messages from before the stream began. Some may have been received earlier. */
  void past(List<JsonNode> lines);

  void happened(JsonNode event);

  /** Returns whether an event of the stream belongs to a room or a direct conversation. */
  static boolean isRecord(String type, JsonNode event) {
    return (event.has("room") || event.has("from")) && !"read".equals(type);
  }
}
