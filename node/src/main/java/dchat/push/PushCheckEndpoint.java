package dchat.push;

import static org.apache.pekko.http.javadsl.server.Directives.post;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.chat.push.PushHistory;
import dchat.chat.push.PushHistory.Device;
import dchat.http.api.Context;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.push.PushClient.Push;
import dchat.push.PushClient.Result;
import dchat.raft.cluster.RaftStatus;
import dchat.service.Caller;
import dchat.service.RateLimiter;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /v1/session/push/test}: sends a test notification to the caller's device. This node sends
 * it, because only commands can be forwarded to the leader, so the response names both nodes.
 */
public final class PushCheckEndpoint extends Endpoint {
  private static final Logger LOG = LoggerFactory.getLogger(PushCheckEndpoint.class);
  private static final RateLimiter.Rate TESTS = new RateLimiter.Rate(5, Duration.ofSeconds(30));

  /** A test ignores quiet hours, so it must not arrive much later. */
  private static final Duration KEPT = Duration.ofMinutes(1);

  private final RateLimiter limiter = new RateLimiter(TESTS, System::nanoTime);
  private final PushHistory history;
  private final PushClient client;

  /** Uses the same allowed services, proxy and contact as {@link PushSender}. */
  public PushCheckEndpoint(ActorSystem<?> system, Context context) {
    super(context);
    history = new PushHistory(services.history());
    client = new PushClient(system, settings, services);
  }

  @Override
  public Route routes() {
    return api.resource("/v1/session/push/test", () -> post(() -> asMember(this::test)));
  }

  private HttpResponse test(Request request, Caller member) {
    request.parameters();
    await(request.optionalFields());
    // The browser may have replaced its subscription a moment ago.
    await(consensus.awaitLatest());
    if (!services.policy().sendsPush()) {
      return Json.response(Json.object().put("outcome", "off"));
    }
    Optional<PushHistory.Sender> keys = query(history::sender);
    Optional<Device> device =
        query(() -> history.devicesOf(member.account().id())).stream()
            .filter(one -> one.session() == member.session().session())
            .findAny();
    if (keys.isEmpty() || device.isEmpty()) {
      return Json.response(Json.object().put("outcome", "not-subscribed"));
    }
    Optional<Duration> wait = limiter.tryTake(Long.toString(member.account().id()));
    if (wait.isPresent()) {
      return Problem.of(ProblemType.TOO_MANY_ATTEMPTS, "Too many tests. Try again in 30 seconds.")
          .with("Retry-After", Long.toString(wait.get().toSeconds() + 1))
          .response();
    }
    return Json.response(send(device.get(), keys.get()));
  }

  private ObjectNode send(Device device, PushHistory.Sender keys) {
    RaftStatus status = consensus.status();
    String id = Request.newId();
    long now = services.clock().millis();
    var push = new Push(Json.bytes(Json.object().put("test", id)), KEPT, "test", now, false);
    ObjectNode body =
        switch (await(client.send(device, push, keys, now))) {
          case Result.Taken _ -> Json.object().put("outcome", "accepted");
          case Result.Ended _ -> Json.object().put("outcome", "expired");
          case Result.Later later when later.isAnswer() -> failed(device, "busy", later.why());
          // The error may name the outbound proxy.
          case Result.Later later ->
              failed(device, "unreachable", later.why()).put("reason", "see this server's log");
          case Result.Refused refused ->
              failed(device, refused.isAnswer() ? "refused" : "unreachable", refused.why());
        };
    body.put("id", id).put("service", PushSender.host(device)).put("node", status.self().value());
    status.leader().ifPresent(leader -> body.put("leader", leader.id().value()));
    return body;
  }

  private static ObjectNode failed(Device device, String outcome, String reason) {
    LOG.warn("a test notification failed at {}: {}", PushSender.host(device), reason);
    return Json.object().put("outcome", outcome).put("reason", reason);
  }
}
