package dchat.http.endpoint.cluster;

import static org.apache.pekko.http.javadsl.server.Directives.get;

import dchat.chat.command.Role;
import dchat.http.api.Context;
import dchat.http.api.HttpMeter;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.raft.RaftActor.ClusterView;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;

/**
 * {@code GET /metrics} for Prometheus. Reads values that change with every message only on request,
 * so that monitoring costs almost nothing.
 */
public final class MetricsEndpoint extends Endpoint {

  private static final ContentType PROMETHEUS_TEXT =
      ContentTypes.parse("text/plain; version=0.0.4; charset=utf-8");

  private static final String SEND_TOKEN =
      "To read the metrics from here, send a bot's token: Authorization: Bearer TOKEN.";

  private final HttpMeter meter;
  private final HealthEndpoints health;
  private final IntSupplier eventStreams;
  private final AtomicLong requests = new AtomicLong();
  private final Object rendering = new Object();

  // The latest page, and how many requests had arrived when its rendering began.
  private String latest = "";
  private long covered;

  /**
   * @param eventStreams returns the number of open streams
   */
  public MetricsEndpoint(
      Context context, HttpMeter meter, HealthEndpoints health, IntSupplier eventStreams) {
    super(context);
    this.meter = meter;
    this.health = health;
    this.eventStreams = eventStreams;
  }

  @Override
  public Route routes() {
    return api.resource("/metrics", () -> get(() -> asAnyone(this::metrics)));
  }

  private HttpResponse metrics(Request request) {
    boolean hasToken = checkAccess(request);
    request.parameters();
    String page = hasToken ? freshPage() : MergedRoutes.of(freshPage());
    return HttpResponse.create().withEntity(PROMETHEUS_TEXT, page.getBytes(StandardCharsets.UTF_8));
  }

  /** Requests that arrive during a rendering share the next one, so none gets stale values. */
  private String freshPage() {
    long number = requests.incrementAndGet();
    synchronized (rendering) {
      if (covered < number) {
        long arrived = requests.get();
        latest = render();
        covered = arrived;
      }
      return latest;
    }
  }

  /** Returns whether the request has a valid token. Throws if it needs one and has none. */
  private boolean checkAccess(Request request) {
    try {
      requireToken(request);
      return true;
    } catch (RuntimeException e) {
      // Whatever is wrong with a token, the alerts of a scraper that needs none must keep working.
      if (request.directAddress().filter(settings.metricsWithoutToken()::include).isEmpty()) {
        throw e;
      }
      return false;
    }
  }

  /**
   * Needs no leader, because the node knows its sessions. A member's session isn't enough, because
   * anyone can register in an open chat.
   */
  private void requireToken(Request request) {
    if (request.header("Authorization").isEmpty()) {
      throw Problem.of(ProblemType.SIGN_IN_REQUIRED, SEND_TOKEN)
          .with("WWW-Authenticate", "Bearer realm=\"dchat\"")
          .asException();
    }
    if (!api.authorityOf(request).role(services.moderation()).includes(Role.BOT)) {
      throw ProblemType.NOT_ALLOWED.exception(SEND_TOKEN);
    }
  }

  private String render() {
    Optional<ClusterView> view = await(consensus.cluster().view(ClusterEndpoints.VIEW_TIMEOUT));
    return page(view.orElseGet(() -> new ClusterView(consensus.status(), List.of())));
  }

  private String page(ClusterView view) {
    var moment =
        new HttpMeter.Moment(
            view,
            health.unreadiness(view.status()).isEmpty(),
            eventStreams.getAsInt(),
            services.verification().get(),
            services.files().health(),
            services.overload().state(),
            services.warnings(view.warnings()).size());
    return meter.page(moment);
  }
}
