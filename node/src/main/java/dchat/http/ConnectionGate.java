package dchat.http;

import dchat.http.api.AddressCounts;
import dchat.http.api.HttpSettings;
import dchat.http.api.Sites;
import dchat.http.message.Problem;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.impl.engine.server.HttpAttributes;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;

/**
 * The first stage of every connection. Limits the number of connections, in total and per address.
 * A connection over a limit may still send one request, which is answered if it is a health probe.
 * Otherwise supervisors would conclude that the node is dead.
 */
final class ConnectionGate extends GraphStage<FlowShape<HttpRequest, HttpRequest>> {
  /** How many connections over the limits are accepted for probes, in total and per address. */
  static final int SPARE = 512;

  private static final int SPARE_PER_ADDRESS = 32;
  private static final Duration FIRST_REQUEST_WITHIN = Duration.ofSeconds(2);
  private static final AttributeKey<Boolean> OVER_LIMIT =
      AttributeKey.create("dchat-over-limit", Boolean.class);
  private static final HttpHeader CLOSE = Connection.create("close");

  private final Inlet<HttpRequest> in = Inlet.create("ConnectionGate.in");
  private final Outlet<HttpRequest> out = Outlet.create("ConnectionGate.out");
  private final FlowShape<HttpRequest, HttpRequest> shape = FlowShape.of(in, out);
  private final int most;
  private final int mostPerAddress;
  private final HttpSettings settings;
  private final AtomicInteger open = new AtomicInteger();
  private final AddressCounts counts = new AddressCounts();

  ConnectionGate(HttpSettings settings) {
    most = settings.maxConnections();
    mostPerAddress = settings.connectionsPerAddress();
    this.settings = settings;
  }

  /** Answers the requests of one connection. */
  Flow<HttpRequest, HttpResponse, NotUsed> before(
      Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
    return Flow.of(HttpRequest.class)
        .via(this)
        .mapAsync(
            1,
            request ->
                isOverLimit(request)
                    ? handler.apply(request).thenApply(response -> response.addHeader(CLOSE))
                    : handler.apply(request));
  }

  /** Returns why a request is refused if its connection is over a limit. */
  static Optional<Problem> refusal(HttpRequest request) {
    return isOverLimit(request) && !Sites.isProbe(request)
        ? Optional.of(AddressCounts.tooMany("connections"))
        : Optional.empty();
  }

  private static boolean isOverLimit(HttpRequest request) {
    return request.getAttribute(OVER_LIMIT).isPresent();
  }

  @Override
  public FlowShape<HttpRequest, HttpRequest> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    // Pekko HTTP has no public method that returns the address before the first request.
    return new Logic(
        attributes
            .getAttribute(HttpAttributes.RemoteAddress.class)
            .map(remote -> remote.address().getAddress()));
  }

  private final class Logic extends TimerGraphStageLogic {
    private final Optional<InetAddress> address;
    private boolean overLimit;

    Logic(Optional<InetAddress> address) {
      super(shape);
      this.address = address;
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPush() {
              cancelTimer(FIRST_REQUEST_WITHIN);
              HttpRequest request = grab(in);
              push(out, overLimit ? request.addAttribute(OVER_LIMIT, true) : request);
            }

            @Override
            public void onPull() {
              pull(in);
            }
          });
    }

    @Override
    public void preStart() {
      int all = open.incrementAndGet();
      // Don't limit a proxy's connections, because they belong to many clients. Their streams are
      // counted by client instead.
      int its = address.map(a -> settings.isProxy(a) ? countUnlimited(a) : counts.add(a)).orElse(0);
      overLimit = all > most || its > mostPerAddress;
      if (its > mostPerAddress + SPARE_PER_ADDRESS) {
        completeStage();
      } else if (overLimit) {
        scheduleOnce(FIRST_REQUEST_WITHIN, FIRST_REQUEST_WITHIN);
      }
    }

    private int countUnlimited(InetAddress proxy) {
      counts.add(proxy);
      return 0;
    }

    @Override
    public void onTimer(Object silent) {
      completeStage();
    }

    @Override
    public void postStop() {
      open.decrementAndGet();
      address.ifPresent(counts::remove);
    }
  }
}
