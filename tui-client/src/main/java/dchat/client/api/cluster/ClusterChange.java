package dchat.client.api.cluster;

import static dchat.client.api.transport.Request.encoded;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.transport.Json;
import dchat.client.api.transport.Request;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A change that only the admin token permits, so it never carries a session. Safe to repeat. */
public final class ClusterChange {
  /** A change waits for a majority, so its answer takes longer than a message's. */
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  private static final String MEMBERS = "/v1/cluster/members/";

  private final Request request;

  private ClusterChange(Request request) {
    // The leader's own address may be unreachable from here, or lead to something else.
    this.request =
        request
            .header("Prefer", "dchat-not-leader=forward")
            .waiting(PATIENCE)
            .with(Request.Trait.ADMINISTRATIVE);
  }

  /**
   * Adds a member. It starts as a learner and becomes a voter when it has caught up.
   *
   * @param raft {@code host:port} where the members reach it
   * @param http where clients reach it; if empty, the node announces it itself
   */
  public static ClusterChange add(String id, String raft, Optional<URI> http) {
    ObjectNode body = Json.object().put("raft", raft);
    http.ifPresent(url -> body.put("http", url.toString()));
    return new ClusterChange(new Request("PUT", MEMBERS + id).json(body));
  }

  /** Removes a member, possibly the leader itself. */
  public static ClusterChange remove(String id) {
    return new ClusterChange(new Request("DELETE", MEMBERS + id));
  }

  /**
   * Makes another node the leader.
   *
   * @param to the successor; if empty, the most up-to-date voter
   */
  public static ClusterChange transfer(Optional<String> to) {
    Request request = new Request("POST", "/v1/cluster/leader");
    return new ClusterChange(
        to.isPresent()
            ? request.json(Map.of("to", to.get()))
            // Without a target, a repeated request could move leadership twice.
            : request.json(Map.of()).with(Request.Trait.ONCE));
  }

  /** Makes all nodes compare their tables at the index of the reply. */
  public static ClusterChange verify() {
    return new ClusterChange(new Request("POST", "/v1/cluster/verification"));
  }

  /** Ends a dispute: this node's tables are right, and those that differ from it are repaired. */
  public static ClusterChange trust(String id) {
    return new ClusterChange(new Request("POST", "/v1/cluster/trust").json(Map.of("node", id)));
  }

  /** Makes an account an owner that can sign in. The reply is a reset code. */
  public static ClusterChange recover(String name, boolean removeSecondFactor) {
    return new ClusterChange(
        new Request("POST", "/v1/accounts/" + encoded(name) + "/recovery")
            .json(Map.of("removeSecondFactor", removeSecondFactor))
            .key(UUID.randomUUID().toString()));
  }

  public Request request() {
    return request;
  }
}
