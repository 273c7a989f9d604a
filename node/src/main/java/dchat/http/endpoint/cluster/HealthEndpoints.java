package dchat.http.endpoint.cluster;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.RaftStatus;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * Answers health probes of supervisors and load balancers, with a reason: has the node started,
 * should it get requests, does it still work?
 */
public final class HealthEndpoints extends Endpoint {
  private final BooleanSupplier stopping;

  /**
   * Whether the journal has been read once. Stays true, because reading it again after a failure
   * isn't a new start.
   */
  private volatile boolean started;

  /**
   * @param stopping whether the node was asked to stop
   */
  public HealthEndpoints(Context context, BooleanSupplier stopping) {
    super(context);
    this.stopping = stopping;
  }

  @Override
  public Route routes() {
    return concat(
        probe("/health", this::health),
        probe("/started", this::started),
        probe("/ready", this::ready),
        probe("/live", this::live));
  }

  /**
   * Treats HAProxy's checks as probes. By default, it sends {@code OPTIONS /}. A browser's {@code
   * OPTIONS} always has an {@code Origin}.
   */
  public org.apache.pekko.japi.function.Function<HttpRequest, CompletionStage<HttpResponse>> before(
      org.apache.pekko.japi.function.Function<HttpRequest, CompletionStage<HttpResponse>> routes) {
    return request -> {
      if (!request.method().equals(HttpMethods.OPTIONS)
          || request.getHeader("Origin").isPresent()) {
        return routes.apply(request);
      }
      String path = request.getUri().path().replaceFirst("^/$", "/ready");
      return routes.apply(
          path.matches("/(health|started|ready|live)")
              ? request.withMethod(HttpMethods.GET).withUri(request.getUri().path(path))
              : request);
    };
  }

  private Route probe(String path, Function<RaftStatus, CompletionStage<HttpResponse>> probe) {
    return api.resource(path, () -> get(() -> api.anyone(request -> answer(request, probe))));
  }

  private CompletionStage<HttpResponse> answer(
      Request request, Function<RaftStatus, CompletionStage<HttpResponse>> probe) {
    request.parameters();
    return probe.apply(consensus.status());
  }

  /** Shows only that the process responds. */
  private CompletionStage<HttpResponse> health(RaftStatus status) {
    return done(
        HttpResponse.create()
            .withEntity(ContentTypes.TEXT_PLAIN_UTF8, "OK".getBytes(StandardCharsets.US_ASCII)));
  }

  /** Answers whether the journal has been read since the start. */
  private CompletionStage<HttpResponse> started(RaftStatus status) {
    if (status.role() != RaftStatus.Role.RECOVERING) {
      started = true;
    }
    return done(
        started
            ? yes("started", "The journal has been read.")
            : no(status.trouble().orElse("The node is reading its journal.")));
  }

  /** Answers whether the node should get requests. */
  private CompletionStage<HttpResponse> ready(RaftStatus status) {
    return refusal(status)
        .thenApply(
            reason ->
                reason.map(HealthEndpoints::no).orElseGet(() -> yes("ready", describe(status))));
  }

  /** Returns why {@code /ready} refuses, or empty if it doesn't. */
  CompletableFuture<Optional<String>> refusal(RaftStatus status) {
    Optional<String> reason = unreadiness(status);
    return reason.isPresent()
        ? CompletableFuture.completedFuture(reason)
        : CompletableFuture.supplyAsync(services.diskFailure(), blocking);
  }

  /** Returns why the node shouldn't get requests, or empty if it should. Doesn't check the disk. */
  public Optional<String> unreadiness(RaftStatus status) {
    if (stopping.getAsBoolean()) {
      return Optional.of("The node is stopping.");
    }
    Optional<String> trouble = services.trouble(status);
    if (trouble.isPresent()) {
      return trouble;
    }
    if (status.role() == RaftStatus.Role.RECOVERING) {
      return Optional.of("The node is reading its journal.");
    }
    if (status.leader().isEmpty()) {
      return Optional.of(
          "No leader is known%s.".formatted(status.noLeaderCause().map(": "::concat).orElse("")));
    }
    if (status.lateness().isPresent()) {
      return status.lateness();
    }
    if (status.isBehind(settings.readyMaxLag())) {
      return Optional.of(describeBacklog(status));
    }
    return status
        .membership()
        .find(status.self())
        .filter(self -> self.suffrage() == Member.Suffrage.LEARNER)
        .map(self -> "The node is a learner until it has caught up with the cluster.")
        // Whoever waits for this node may stop another one next, and then its vote is needed.
        .or(
            () ->
                status.admitted()
                    ? Optional.empty()
                    : Optional.of("The cluster hasn't recorded this node's disk yet."));
  }

  private static String describeBacklog(RaftStatus status) {
    if (status.lag() == 0) {
      return "The new leader hasn't committed an entry yet.";
    }
    return "The node is %s. It has applied %d of %d committed entries, and is %d behind."
        .formatted(
            status.progress() == RaftStatus.Progress.RECEIVING_SNAPSHOT
                ? "catching up with a snapshot"
                : "catching up",
            status.appliedIndex(),
            status.heardCommitIndex(),
            status.lag());
  }

  private static String describe(RaftStatus status) {
    return "%s leads. This node has %d committed entries left to apply."
        .formatted(
            status.leader().map(leader -> leader.id().value()).orElse("nobody"), status.lag());
  }

  /**
   * Answers whether consensus still handles messages. A missing leader or majority is no reason to
   * restart: that wouldn't help, and the cluster would lose another member.
   */
  private CompletionStage<HttpResponse> live(RaftStatus status) {
    return consensus
        .cluster()
        .view(settings.liveWithin())
        .thenApply(
            view ->
                view.isPresent()
                    ? yes("live", "Consensus responds.")
                    : no(
                        "Consensus hasn't responded for %d ms."
                            .formatted(settings.liveWithin().toMillis())));
  }

  private static HttpResponse yes(String status, String detail) {
    ObjectNode body = Json.object().put("status", status).put("detail", detail);
    return Json.response(body);
  }

  private static HttpResponse no(String reason) {
    return Problem.of(ProblemType.NOT_READY, reason).with("Retry-After", "1").response();
  }

  private static CompletionStage<HttpResponse> done(HttpResponse response) {
    return CompletableFuture.completedFuture(response);
  }
}
