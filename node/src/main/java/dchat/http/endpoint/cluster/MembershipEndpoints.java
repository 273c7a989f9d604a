package dchat.http.endpoint.cluster;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.delete;
import static org.apache.pekko.http.javadsl.server.Directives.post;
import static org.apache.pekko.http.javadsl.server.Directives.put;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.JsonFields;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.raft.RaftActor;
import dchat.raft.cluster.AddressSyntax;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.service.PeerCalls;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * Changes the cluster's members and leader. All requests are safe to repeat. Only the leader makes
 * changes. Other nodes redirect to it, or forward if the request or the configuration asks for
 * that.
 */
public final class MembershipEndpoints extends Endpoint {
  private static final String CHANGE = "change";
  private static final String PING = "ping";
  private static final Duration PING_TIMEOUT = Duration.ofSeconds(1);

  public MembershipEndpoints(Context context) {
    super(context);
    services.peers().serve(CHANGE, question -> onVirtualThread(() -> changeForPeer(question)));
    services.peers().serve(PING, question -> CompletableFuture.completedFuture(Json.object()));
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

  private Route change(Function<Request, ClusterChange> read) {
    return asAdministrator(
        request -> {
          request.parameters();
          return make(request, read.apply(request));
        });
  }

  private ClusterChange add(Request request, NodeId id) {
    JsonFields fields = await(request.fields("raft", "http", "observer", "withoutData"));
    return new ClusterChange.Add(
        id,
        raftAddress(fields.required("raft")),
        fields.optional("http").map(MembershipEndpoints::url),
        fields.flag("observer"),
        fields.flag("withoutData"));
  }

  private ClusterChange remove(Request request, NodeId id) {
    await(request.optionalFields());
    return new ClusterChange.Remove(id);
  }

  private ClusterChange transferLeadership(Request request) {
    Optional<String> to = await(request.optionalFields("to")).optional("to");
    return new ClusterChange.Transfer(to.map(id -> memberId("to", id)));
  }

  private HttpResponse make(Request request, ClusterChange change) {
    RaftActor.AdminReply reply = await(change.applyTo(consensus.cluster()));
    return switch (reply) {
      case RaftActor.Done done -> Json.response(changed(done, request.addressName()));
      case RaftActor.NotLeader(Optional<Member> leader) ->
          leader.isPresent() && redirects.forwardsChange(request)
              ? forward(request, change, leader.get())
              : redirects.toNode(request, leader);
      case RaftActor.Refused(RaftActor.Refusal why, String reason) ->
          problem(why, reason).response();
    };
  }

  /**
   * Redirects if the leader doesn't answer calls. Without the ping, its silence would leave open
   * whether the change was made.
   */
  private HttpResponse forward(Request request, ClusterChange change, Member leader) {
    PeerCalls peers = services.peers();
    ObjectNode question = change.json().put("client", request.addressName());
    if (await(peers.call(leader, PING, Json.object(), PING_TIMEOUT)).isEmpty()) {
      return redirects.toNode(request, Optional.of(leader));
    }
    Duration timeout = settings.proposeTimeout().plus(PING_TIMEOUT);
    return forwarded(request, await(peers.call(leader, CHANGE, question, timeout)));
  }

  private HttpResponse forwarded(Request request, Optional<JsonNode> reply) {
    if (reply.isEmpty()) {
      return problem(RaftActor.Refusal.OUTCOME_UNKNOWN, "the leader didn't answer").response();
    }
    JsonNode answer = reply.get();
    if (answer.has("refusal")) {
      var why = RaftActor.Refusal.valueOf(answer.get("refusal").asText());
      return problem(why, answer.path("reason").asText()).response();
    }
    return answer.has("done")
        ? Json.response(answer.get("done"))
        : redirects.toNode(request, Optional.empty());
  }

  /** Makes a change that another member has forwarded. It has checked the admin token. */
  private ObjectNode changeForPeer(JsonNode question) {
    ObjectNode answer = Json.object();
    RaftActor.AdminReply reply = await(ClusterChange.of(question).applyTo(consensus.cluster()));
    return switch (reply) {
      case RaftActor.Done done ->
          answer.set("done", changed(done, question.path("client").asText()));
      case RaftActor.NotLeader notLeader -> answer;
      case RaftActor.Refused(RaftActor.Refusal why, String reason) ->
          answer.put("refusal", why.name()).put("reason", reason);
    };
  }

  /** Asks consensus for the members, because the status may not show the change yet. */
  private ObjectNode changed(RaftActor.Done done, String client) {
    // An observer repeats its request until it has caught up.
    if (!done.what().equals(RaftActor.Done.ALREADY_MEMBER)) {
      auditNote(client, "members", done.what());
    }
    var view = await(consensus.cluster().view(ClusterEndpoints.VIEW_TIMEOUT));
    return describe(
        done.what(),
        done.leader(),
        view.map(RaftActor.ClusterView::status).orElseGet(consensus::status));
  }

  private static ObjectNode describe(String what, Optional<NodeId> leader, RaftStatus status) {
    ObjectNode body = Json.object();
    body.put("status", "ok");
    body.put("detail", what);
    body.put(
        "leader", leader.or(() -> status.leader().map(Member::id)).map(NodeId::value).orElse(null));
    body.putArray("members").addAll(ClusterEndpoints.members(status));
    return body;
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
  static NodeId memberId(String field, String id) {
    try {
      return new NodeId(id);
    } catch (IllegalArgumentException e) {
      throw ProblemType.INVALID_ID.exception(
          field, "An id must have 1 to 64 characters of A-Z a-z 0-9 _ . -.");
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
