package dchat.http.endpoint.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.raft.cluster.NodeId;
import dchat.verification.Difference;
import dchat.verification.VerificationStatus;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Describes verifications in the answer to {@code GET /v1/cluster}. */
final class VerificationJson {

  private VerificationJson() {}

  static void put(ObjectNode body, VerificationStatus status) {
    status.latest().ifPresent(latest -> put(body.putObject("verification"), latest));
    ArrayNode differences = body.putArray("differences");
    for (Difference difference : status.differences()) {
      ObjectNode described = differences.addObject().put("node", difference.node().value());
      difference.tables().forEach(described.putArray("tables")::add);
      described
          .put("index", difference.index())
          .put("state", difference.state().name().toLowerCase(Locale.ROOT))
          .put("detail", difference.describe());
    }
  }

  private static void put(ObjectNode body, VerificationStatus.Latest latest) {
    body.put("index", latest.index());
    body.put("complete", latest.complete());
    body.put("hashingMs", latest.hashingTime().map(Duration::toMillis).orElse(null));
    put(body.putArray("agreeing"), latest.comparison().agreeing());
    put(body.putArray("silent"), latest.comparison().silent());
  }

  private static void put(ArrayNode array, List<NodeId> nodes) {
    nodes.forEach(node -> array.add(node.value()));
  }
}
