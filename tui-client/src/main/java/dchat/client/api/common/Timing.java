package dchat.client.api.common;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The election timeouts that a node uses, and the round trips that it has measured.
 *
 * @param roundTripMillis by the ids of the other members that answer the node
 */
public record Timing(
    long minTimeoutMillis, long maxTimeoutMillis, Map<String, Double> roundTripMillis) {

  /** Copies the map. */
  public Timing {
    roundTripMillis = Map.copyOf(roundTripMillis);
  }

  /** Reads the answer to {@code GET /v1/cluster}. Empty if it has no timing. */
  public static Optional<Timing> of(JsonNode cluster) {
    JsonNode timeout = cluster.path("electionTimeoutMs");
    if (!timeout.isObject()) {
      return Optional.empty();
    }
    Map<String, Double> roundTrips = new HashMap<>();
    for (JsonNode member : cluster.path("members")) {
      if (member.path("roundTripMs").isNumber()) {
        roundTrips.put(member.path("id").asText(), member.path("roundTripMs").asDouble());
      }
    }
    return Optional.of(
        new Timing(timeout.path("min").asLong(), timeout.path("max").asLong(), roundTrips));
  }
}
