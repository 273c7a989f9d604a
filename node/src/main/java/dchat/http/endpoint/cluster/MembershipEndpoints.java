package dchat.http.endpoint.cluster;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.raft.RaftActor;
import dchat.raft.cluster.AddressSyntax;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * Changes the cluster's members and leader. All requests are safe to repeat. Only the leader
 * handles them. Other nodes always redirect, even if the request prefers forwarding, because
 * operators can reach every node.
 */
public final class MembershipEndpoints extends Endpoint {

  public MembershipEndpoints(Context context) {
    super(context);
  }

  @Override
  public Route routes() {
    return concat(
        api.resource("/v1/cluster/leader", () -> post(() -> change(this::transferLeadership))),
        api.resource(
            "/v1/cluster/members/{id}",
            id ->
                concat(
                    put(() -> change(request -> add(request, memberId("id", id)))),
                    delete(() -> change(request -> remove(request, memberId("id", id)))))));
  }

  private Route change(Function<Request, CompletionStage<RaftActor.AdminReply>> change) {
    return api.administrator(
        request -> {
          request.parameters();
          return change.apply(request).thenCompose(reply -> response(request, reply));
        });
  }

  private CompletionStage<RaftActor.AdminReply> add(Request request, NodeId id) {
    return request
        .fields("raft", "http", "observer", "withoutData")
        .thenCompose(
            fields ->
                consensus
                    .cluster()
                    .addMember(
                        id,
                        raftAddress(fields.required("raft")),
                        fields.optional("http").map(MembershipEndpoints::url),
                        fields.flag("observer"),
                        fields.flag("withoutData")));
  }

  private CompletionStage<RaftActor.AdminReply> remove(Request request, NodeId id) {
    return request.optionalFields().thenCompose(none -> consensus.cluster().removeMember(id));
  }

  /** Without a body, the leader chooses its successor. */
  private CompletionStage<RaftActor.AdminReply> transferLeadership(Request request) {
    return request
        .optionalFields("to")
        .thenApply(fields -> fields.optional("to"))
        .thenCompose(
            to -> consensus.cluster().transferLeadership(to.map(id -> memberId("to", id))));
  }

  private CompletionStage<HttpResponse> response(Request request, RaftActor.AdminReply reply) {
    return switch (reply) {
      case RaftActor.Done(String what, Optional<NodeId> leader) -> {
        proposals.note(request, "members", what);
        yield changed(what, leader);
      }
      case RaftActor.NotLeader(Optional<Member> leader) ->
          CompletableFuture.completedFuture(proposals.redirectToNode(request, leader));
      case RaftActor.Refused(RaftActor.Refusal why, String reason) ->
          CompletableFuture.completedFuture(problem(why, reason).response());
    };
  }

  /** Asks consensus for the members, because the status may not show the change yet. */
  private CompletionStage<HttpResponse> changed(String what, Optional<NodeId> leader) {
    return consensus
        .cluster()
        .view(ClusterEndpoints.VIEW_TIMEOUT)
        .thenApply(
            view ->
                describe(
                    what,
                    leader,
                    view.map(RaftActor.ClusterView::status).orElseGet(consensus::status)));
  }

  private static HttpResponse describe(String what, Optional<NodeId> leader, RaftStatus status) {
    ObjectNode body = Json.object();
    body.put("status", "ok");
    body.put("detail", what);
    body.put(
        "leader", leader.or(() -> status.leader().map(Member::id)).map(NodeId::value).orElse(null));
    return Json.response(body.putPOJO("members", ClusterEndpoints.members(status)));
  }

  private static Problem problem(RaftActor.Refusal why, String reason) {
    return switch (why) {
      case CHANGE_UNDER_WAY ->
          Problem.of(ProblemType.CHANGE_UNDER_WAY, reason).with("Retry-After", "1");
      case MEMBER_EXISTS -> Problem.of(ProblemType.MEMBER_EXISTS, reason);
      case LAST_VOTER -> Problem.of(ProblemType.LAST_VOTER, reason);
      case NOT_A_VOTER -> Problem.of(ProblemType.NOT_A_VOTER, reason);
      case TRANSFER_FAILED ->
          Problem.of(ProblemType.TRANSFER_FAILED, reason).with("Retry-After", "1");
      case OUTCOME_UNKNOWN ->
          Problem.of(
              ProblemType.OUTCOME_UNKNOWN, reason + "; it is safe to send the request again.");
    };
  }

  // --- what the request names

  /**
   * @param field the field's name for the problem
   */
  private static NodeId memberId(String field, String id) {
    try {
      return new NodeId(id);
    } catch (IllegalArgumentException e) {
      throw ProblemType.INVALID_ID.exception(
          field, "An id has 1 to 64 characters of A-Z a-z 0-9 _ . -.");
    }
  }

  private static String raftAddress(String text) {
    try {
      return AddressSyntax.ofMember(text);
    } catch (IllegalArgumentException e) {
      throw ProblemType.INVALID_ADDRESS.exception(
          "raft",
          "raft must be the host:port where other members reach the node: " + e.getMessage() + ".");
    }
  }

  /** Returns a base URL without a trailing slash. */
  private static String url(String text) {
    try {
      URI uri = new URI(text);
      boolean http = List.of("http", "https").contains(String.valueOf(uri.getScheme()));
      boolean bare =
          List.of("", "/").contains(String.valueOf(uri.getRawPath()))
              && uri.getRawQuery() == null
              && uri.getRawFragment() == null
              && uri.getRawUserInfo() == null;
      if (http && uri.getHost() != null && bare) {
        return text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
      }
    } catch (URISyntaxException e) {
      // Reported below.
    }
    throw ProblemType.INVALID_ADDRESS.exception(
        "http", "http must be a URL such as http://10.0.0.1:9000.");
  }
}
