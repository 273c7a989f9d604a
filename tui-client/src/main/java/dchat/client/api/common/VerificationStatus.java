package dchat.client.api.common;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** What one node has learned from comparing the tables of all nodes. */
public record VerificationStatus(Optional<Latest> latest, List<Difference> differences) {

  /** The status of a node that hasn't taken part in a verification since its start. */
  public static final VerificationStatus NONE = new VerificationStatus(Optional.empty(), List.of());

  /**
   * The latest verification.
   *
   * @param complete whether the node has stopped waiting for reports
   * @param agreeing the members with the majority's tables; empty if there is no majority
   * @param silent the members without a report
   */
  public record Latest(long index, boolean complete, List<String> agreeing, List<String> silent) {

    /** Returns the result in one line. */
    public String describe() {
      if (!complete) {
        return "verification at index %d: waiting for %s"
            .formatted(index, String.join(", ", silent));
      }
      return "verification at index %d: %s%s"
          .formatted(
              index,
              agreeing.isEmpty()
                  ? "no majority has the same tables"
                  : "same tables on " + String.join(", ", agreeing),
              silent.isEmpty() ? "" : "; no report from " + String.join(", ", silent));
    }
  }

  /**
   * The last time that a node's tables differed.
   *
   * @param detail what happened, and what to do
   */
  public record Difference(String node, long index, String detail) {}

  /** Reads it from the answer to {@code GET /v1/cluster}. */
  public static VerificationStatus of(JsonNode cluster) {
    return new VerificationStatus(
        Optional.of(cluster.path("verification"))
            .filter(JsonNode::isObject)
            .map(
                latest ->
                    new Latest(
                        latest.path("index").asLong(),
                        latest.path("complete").asBoolean(),
                        latest.path("agreeing").valueStream().map(JsonNode::asText).toList(),
                        latest.path("silent").valueStream().map(JsonNode::asText).toList())),
        cluster
            .path("differences")
            .valueStream()
            .map(
                found ->
                    new Difference(
                        found.path("node").asText(),
                        found.path("index").asLong(),
                        found.path("detail").asText()))
            .toList());
  }
}
