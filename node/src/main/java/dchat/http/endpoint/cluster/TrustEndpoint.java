package dchat.http.endpoint.cluster;

import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.ProblemType;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.verification.Decision;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code POST /v1/cluster/trust}: an administrator decides whose tables are right. The decision
 * goes to each member directly, because a dispute may be the reason why nothing commits.
 */
public final class TrustEndpoint extends Endpoint {
  private static final String TRUST = "trust";

  /** A member writes to its disk before it answers. Clients wait eight seconds for the result. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  public TrustEndpoint(Context context) {
    super(context);
    services.peers().serve(TRUST, question -> onVirtualThread(() -> decideForPeer(question)));
  }

  @Override
  public Route routes() {
    return api.resource("/v1/cluster/trust", () -> post(() -> asAdministrator(this::trust)));
  }

  private HttpResponse trust(Request request) {
    request.parameters();
    String id = await(request.fields("node")).required("node");
    return trust(request, MembershipEndpoints.memberId("node", id));
  }

  /**
   * The trusted node is asked first, because it may refuse. It is asked again at the end, because
   * the others may have contradicted it once more in between.
   */
  private HttpResponse trust(Request request, NodeId id) {
    Membership members = consensus.status().membership();
    Member trusted =
        members
            .find(id)
            .filter(Member::isVoter)
            .orElseThrow(() -> ProblemType.NOT_A_VOTER.exception("node", id + " isn't a voter."));
    SortedMap<NodeId, CompletableFuture<Optional<Decision>>> others = new TreeMap<>();
    tellTrusted(trusted);
    for (Member member : members.othersThan(id)) {
      others.put(member.id(), onVirtualThread(() -> tell(member, id)).toCompletableFuture());
    }
    others.values().forEach(Endpoint::await);
    tellTrusted(trusted);
    auditNote(request.addressName(), "members", "trusted the tables of " + id);
    return Json.response(describe(id, others));
  }

  private void tellTrusted(Member trusted) {
    NodeId id = trusted.id();
    Optional<Decision> decision = tell(trusted, id);
    if (decision.isEmpty()) {
      throw ProblemType.WRONG_TABLES.exception(
          "node", id + " doesn't answer. Start or upgrade it, and try again.");
    }
    if (decision.get() == Decision.REFUSES) {
      throw ProblemType.WRONG_TABLES.exception(
          "node",
          id
              + " is still catching up, or its tables are damaged or outvoted. Look at"
              + " 'dchat cluster status', and try again.");
    }
  }

  private Optional<Decision> tell(Member member, NodeId trusted) {
    if (member.id().equals(consensus.status().self())) {
      return Optional.of(await(services.trust().apply(trusted)));
    }
    ObjectNode question = Json.object().put("node", trusted.value());
    return await(services.peers().call(member, TRUST, question, TIMEOUT))
        .map(json -> Decision.valueOf(json.path("decision").asText()));
  }

  private ObjectNode decideForPeer(JsonNode question) {
    var trusted = new NodeId(question.path("node").asText());
    return Json.object().put("decision", await(services.trust().apply(trusted)).name());
  }

  private static ObjectNode describe(
      NodeId trusted, Map<NodeId, CompletableFuture<Optional<Decision>>> others) {
    ObjectNode body = Json.object().put("status", "ok");
    ArrayNode repairing = body.putArray("repairing");
    ArrayNode silent = body.putArray("silent");
    var detail = new StringBuilder("The tables of " + trusted + " are trusted.");
    others.forEach(
        (id, answer) -> {
          if (answer.join().isEmpty()) {
            silent.add(id.value());
            detail.append(" " + id + " didn't answer. Start or upgrade it, and decide again.");
          } else if (answer.join().get() == Decision.REPAIRS) {
            repairing.add(id.value());
            detail.append(" " + id + " sets its data aside and gets them.");
          }
        });
    body.put("detail", detail.toString());
    return body;
  }
}
