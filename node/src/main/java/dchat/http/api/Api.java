package dchat.http.api;

import static java.util.stream.Collectors.joining;
import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.extractRequest;
import static org.apache.pekko.http.javadsl.server.Directives.handle;
import static org.apache.pekko.http.javadsl.server.Directives.handleRejections;
import static org.apache.pekko.http.javadsl.server.Directives.mapRequest;
import static org.apache.pekko.http.javadsl.server.Directives.mapResponse;
import static org.apache.pekko.http.javadsl.server.Directives.pathEnd;
import static org.apache.pekko.http.javadsl.server.Directives.pathPrefix;
import static org.apache.pekko.http.javadsl.server.Directives.withRequestTimeoutResponse;
import static org.apache.pekko.http.javadsl.server.PathMatchers.segment;
import static org.apache.pekko.http.javadsl.server.PathMatchers.separateOnSlashes;

import dchat.chat.ChatStorageException;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.Role;
import dchat.chat.moderation.Moderation;
import dchat.http.message.Problem;
import dchat.http.message.ProblemException;
import dchat.http.message.ProblemType;
import dchat.http.message.RequestBody;
import dchat.service.Authenticator;
import dchat.service.Caller;
import dchat.service.HeapBudget.Use;
import dchat.service.Refusal;
import dchat.service.Services;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.MethodRejection;
import org.apache.pekko.http.javadsl.server.RejectionHandler;
import org.apache.pekko.http.javadsl.server.Route;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directives that all routes share. An endpoint declares its path with {@link #resource}, the
 * method with Pekko's {@code get}, {@code put} and so on, and then who may send the request. {@link
 * #anyone}, {@link #reader} and {@link #member} take handlers that never block; {@code Endpoint}
 * has the directives for all others.
 *
 * <p>An endpoint may throw a {@link ProblemException} or {@link Refusal}, or complete its future
 * with one.
 */
public final class Api {
  private static final Logger LOG = LoggerFactory.getLogger(Api.class);

  /** The labels in the metrics for unknown methods and paths. */
  private static final String OTHER_METHOD = "OTHER";

  private static final String OTHER_ROUTE = "other";
  private static final List<String> METHODS = List.of("GET", "POST", "PUT", "PATCH", "DELETE");

  /** The cluster's state is needed most when a node is full, and a stream borrows for itself. */
  private static final Set<String> WITHOUT_QUERY = Set.of("/v1/cluster", "/v1/events");

  private final RejectionHandler methodNotAllowed =
      RejectionHandler.newBuilder().handleAll(MethodRejection.class, this::notAllowed).build();

  private final Authenticator authenticator;
  private final Supplier<Moderation> moderation;
  private final RequestBody bodies;
  private final ClientAddress addresses;
  private final ProxyWatch proxies;
  private final HttpMeter meter;
  private final AdminAccess administrators;
  private final CommonHeaders headers;
  private final Function<HttpRequest, Optional<Problem>> limits;

  /**
   * @param encrypted whether clients use HTTPS
   * @param limits returns why a request is refused regardless of its path
   */
  public Api(
      ActorSystem<?> system,
      HttpSettings settings,
      Services services,
      HttpMeter meter,
      AdminAccess administrators,
      boolean encrypted,
      Function<HttpRequest, Optional<Problem>> limits) {
    this.meter = meter;
    this.limits = limits;
    authenticator = services.authenticator();
    moderation = services::moderation;
    bodies = new RequestBody(system, settings.maxRequestBytes(), settings.bodyTimeout());
    addresses = new ClientAddress(settings);
    proxies = new ProxyWatch(settings, services.proxies());
    this.administrators = administrators;
    headers = new CommonHeaders(services, encrypted);
  }

  /**
   * Wraps all resources: applies the limits, adds the common headers, and answers requests for
   * unknown paths.
   */
  public Route everyRequest(Route resources) {
    Route unknownPath =
        handled(
            meters(OTHER_ROUTE),
            () -> refuse(Problem.of(ProblemType.NOT_FOUND, "There is nothing at this path.")));
    Route all = concat(resources, unknownPath);
    return mapResponse(
        headers::addTo, () -> withRequestTimeoutResponse(request -> timedOut(), () -> all));
  }

  private HttpResponse timedOut() {
    return headers.addTo(
        Problem.of(ProblemType.UNAVAILABLE, "The node didn't answer in time.")
            .with("Retry-After", "1")
            .response());
  }

  // --- which path

  /**
   * Declares a path. Its requests are measured under this name, and unsupported methods get a 405.
   *
   * @param path for example {@code /v1/rooms}
   * @param methods the routes of its methods
   */
  public Route resource(String path, Supplier<Route> methods) {
    return resourceAt(path, arguments -> methods.get());
  }

  /**
   * @param path for example {@code /v1/rooms/{room}}
   */
  public Route resource(String path, Function<String, Route> methods) {
    return resourceAt(path, arguments -> methods.apply(arguments.getFirst()));
  }

  /**
   * @param path for example {@code /v1/rooms/{room}/messages/{id}}
   */
  public Route resource(String path, BiFunction<String, String, Route> methods) {
    return resourceAt(path, arguments -> methods.apply(arguments.getFirst(), arguments.getLast()));
  }

  /** The methods of a path with three arguments. */
  public interface ThreeArguments {
    Route apply(String first, String second, String third);
  }

  /**
   * @param path for example {@code /v1/rooms/{room}/messages/{id}/reactions/{emoji}}
   */
  public Route resource(String path, ThreeArguments methods) {
    return resourceAt(
        path, arguments -> methods.apply(arguments.get(0), arguments.get(1), arguments.get(2)));
  }

  private Route resourceAt(String path, Function<List<String>, Route> methods) {
    Map<String, HttpMeter.Route> meters = meters(path);
    // Split around the arguments. Most resources don't match a given request, and one matcher for
    // consecutive fixed segments rules them out faster.
    return matching(
        List.of(path.substring(1).split("/(?=\\{)|(?<=})/")),
        List.of(),
        arguments ->
            mapRequest(
                http ->
                    http.addAttribute(
                        LimitedRoutes.MATCH, new LimitedRoutes.Match(path, arguments)),
                () -> handled(meters, () -> methods.apply(arguments))));
  }

  /** Matches the rest of a path. Each part is an argument or a run of fixed segments. */
  private static Route matching(
      List<String> pattern, List<String> arguments, Function<List<String>, Route> inner) {
    if (pattern.isEmpty()) {
      return pathEnd(() -> inner.apply(arguments));
    }
    List<String> rest = pattern.subList(1, pattern.size());
    return pattern.getFirst().startsWith("{")
        ? pathPrefix(
            segment(),
            argument ->
                matching(
                    rest, Stream.concat(arguments.stream(), Stream.of(argument)).toList(), inner))
        : pathPrefix(separateOnSlashes(pattern.getFirst()), () -> matching(rest, arguments, inner));
  }

  /** Measures the requests of a known path and answers unsupported methods. */
  private Route handled(Map<String, HttpMeter.Route> meters, Supplier<Route> methods) {
    return extractRequest(
        request -> {
          long begun = System.nanoTime();
          HttpMeter.Route meter =
              meters.getOrDefault(request.method().name(), meters.get(OTHER_METHOD));
          return mapResponse(
              response -> measured(response, meter, begun),
              () ->
                  limits
                      .apply(request)
                      .map(this::refuse)
                      .orElseGet(() -> handleRejections(methodNotAllowed, methods)));
        });
  }

  private static HttpResponse measured(HttpResponse response, HttpMeter.Route route, long begun) {
    route.answered(response.status().intValue(), System.nanoTime() - begun);
    return response;
  }

  private Map<String, HttpMeter.Route> meters(String route) {
    Map<String, HttpMeter.Route> meters = new HashMap<>();
    METHODS.forEach(method -> meters.put(method, meter.route(method, route)));
    meters.put(OTHER_METHOD, meter.route(OTHER_METHOD, route));
    return meters;
  }

  private Route notAllowed(List<MethodRejection> rejections) {
    return methodNotAllowed(
        rejections.stream().map(rejection -> rejection.supported().name()).toArray(String[]::new));
  }

  /** Refuses an unsupported method. */
  public Route methodNotAllowed(String... allowed) {
    // The server turns HEAD into GET before the request reaches a route.
    String list =
        Stream.of(allowed)
            .flatMap(method -> method.equals("GET") ? Stream.of("GET", "HEAD") : Stream.of(method))
            .sorted()
            .collect(joining(", "));
    return refuse(
        Problem.of(ProblemType.METHOD_NOT_ALLOWED, "This path supports " + list + ".")
            .with("Allow", list));
  }

  /**
   * Answers the requests with one method and path without Pekko's router, which would use a tenth
   * of the leader's CPU time for a message. Limits, headers and metrics are the same as for all
   * others.
   */
  public Function<HttpRequest, CompletionStage<HttpResponse>> withoutRouter(
      String method, String path, Function<Request, CompletionStage<HttpResponse>> endpoint) {
    HttpMeter.Route route = meter.route(method, path);
    return http -> {
      long begun = System.nanoTime();
      Optional<Problem> refusal = limits.apply(http);
      var request = new Request(http, bodies, addresses);
      return answer(
              request,
              refusal.isPresent()
                  ? _ -> CompletableFuture.completedFuture(refusal.get().response())
                  : ifThereIsRoom(endpoint))
          .thenApply(response -> headers.addTo(measured(response, route, begun)));
    };
  }

  // --- who may send the request

  /** For everyone. */
  public Route anyone(Function<Request, CompletionStage<HttpResponse>> endpoint) {
    return answering(ifThereIsRoom(endpoint));
  }

  /** Runs the endpoint if the node has a connection and memory for it. Probes need neither. */
  private static Function<Request, CompletionStage<HttpResponse>> ifThereIsRoom(
      Function<Request, CompletionStage<HttpResponse>> endpoint) {
    return request -> {
      Exchange exchange = request.exchange();
      if (!request.http().method().equals(HttpMethods.GET)
          || WITHOUT_QUERY.contains(request.http().getUri().getPathString())) {
        return exchange.admit(Use.MESSAGE, 0).thenCompose(_ -> endpoint.apply(request));
      }
      return Sites.isProbe(request.http())
          ? endpoint.apply(request)
          : exchange
              .admit(Use.QUERY, Exchange.PAGE_BYTES)
              .thenCompose(_ -> endpoint.apply(request))
              .thenApply(exchange::keep);
    };
  }

  private Route answering(Function<Request, CompletionStage<HttpResponse>> endpoint) {
    return handle(
        http -> {
          var request = new Request(http, bodies, addresses);
          return http.method().equals(HttpMethods.GET)
              ? headers.reading(request, () -> answer(request, endpoint))
              : answer(request, endpoint);
        });
  }

  /** For signed-in users, and for guests where they are allowed. */
  public Route reader(
      BiFunction<Request, Optional<Caller>, CompletionStage<HttpResponse>> endpoint) {
    return anyone(asReader(endpoint));
  }

  /** Checks the session before the endpoint runs. */
  public Function<Request, CompletionStage<HttpResponse>> asReader(
      BiFunction<Request, Optional<Caller>, CompletionStage<HttpResponse>> endpoint) {
    return request ->
        authenticator
            .reader(request.token())
            .thenCompose(
                reader -> endpoint.apply(request, reader.map(it -> admitted(request, it))));
  }

  /** For signed-in users. */
  public Route member(BiFunction<Request, Caller, CompletionStage<HttpResponse>> endpoint) {
    return anyone(
        request ->
            authenticator
                .member(request.token())
                .thenCompose(member -> endpoint.apply(request, admitted(request, member))));
  }

  /**
   * Returns the signed-in user or administrator who sent the request. The admin token is checked
   * before an unknown session, because administrators need these routes most when no majority can
   * confirm a session. Blocks.
   */
  public Authority authorityOf(Request request) {
    String token =
        request
            .bearer()
            .orElseThrow(() -> administrators.signInOrToken(request.http()).asException());
    Optional<Caller> member =
        authenticator.isKnown(token)
            ? Optional.of(memberOf(request))
            : administrators.refusal(request.http()).map(refusal -> memberOr(refusal, request));
    return new Authority(member, request.addressName());
  }

  /** The same, but returns empty for a guest where guests may read. */
  public Optional<Authority> readerOrAuthorityOf(Request request) {
    // token() refuses an Authorization header of another scheme.
    if (request.bearer().isEmpty() && authenticator.guestsMayRead() && request.token().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(authorityOf(request));
  }

  /** Returns the signed-in user who sent the request. Blocks. */
  public Caller memberOf(Request request) {
    return admitted(request, Futures.await(authenticator.member(request.token())));
  }

  /** Every session passes here, so a new route is closed to limited accounts. */
  private Caller admitted(Request request, Caller caller) {
    if (moderation.get().isLimited(caller.id())
        && !LimitedRoutes.allow(request.http(), caller.name())) {
      throw Rejections.of(Reason.LIMITED_ACCOUNT, "").asException();
    }
    if (moderation.get().role(caller.id()) != Role.BOT) {
      proxies.notePerson(request.http(), caller.id());
    }
    return caller;
  }

  /** Looks for a session that this node doesn't know yet, after the admin token didn't match. */
  private Caller memberOr(Problem refusal, Request request) {
    try {
      Caller member = memberOf(request);
      administrators.forgive(request.http());
      return member;
    } catch (RuntimeException e) {
      throw isNoSession(cause(e))
          ? administrators.neither(request.http(), refusal).asException()
          : e;
    }
  }

  private static boolean isNoSession(Throwable failure) {
    return switch (failure) {
      case Refusal refusal -> Rejections.of(refusal).type() == ProblemType.SESSION_ENDED;
      case ProblemException unusable -> unusable.problem().type() == ProblemType.SESSION_ENDED;
      default -> false;
    };
  }

  /** Refuses requests without the admin token. */
  public Route withAdminToken(Supplier<Route> inner) {
    return extractRequest(
        request -> administrators.refusal(request).map(this::refuse).orElseGet(inner));
  }

  /** Refuses the request. */
  public Route refuse(Problem problem) {
    return answering(_ -> CompletableFuture.completedFuture(problem.response()));
  }

  private CompletionStage<HttpResponse> answer(
      Request request, Function<Request, CompletionStage<HttpResponse>> endpoint) {
    CompletionStage<HttpResponse> answer;
    try {
      answer = endpoint.apply(request);
    } catch (RuntimeException e) {
      answer = CompletableFuture.failedFuture(e);
    }
    return answer
        .exceptionally(failure -> failed(request.http(), failure))
        .thenCompose(response -> request.skipBody().thenApply(skipped -> response));
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException wrapped && wrapped.getCause() != null
        ? wrapped.getCause()
        : failure;
  }

  private static HttpResponse failed(HttpRequest request, Throwable failure) {
    Throwable cause = cause(failure);
    return switch (cause) {
      case ProblemException expected -> expected.problem().response();
      case Refusal refusal -> Rejections.of(refusal).response();
      case ChatStorageException unavailable -> {
        LOG.warn("{} failed: {}", name(request), unavailable.getMessage());
        // Don't reveal the database's address. And don't answer "not-ready", because that promises
        // that nothing was proposed.
        yield Problem.of(ProblemType.UNAVAILABLE, "The chat can't be read at the moment.")
            .with("Retry-After", "1")
            .response();
      }
      default -> {
        LOG.error("{} failed", name(request), cause);
        yield Problem.of(ProblemType.INTERNAL, "See the log of this node.").response();
      }
    };
  }

  /** Leaves out the query and the tokens of webhooks and mails, which are private. */
  private static String name(HttpRequest request) {
    String path = request.getUri().path().replaceFirst("^(/v1/hooks/[^/]*/|/mail/).*", "$1...");
    return request.method().name() + " " + path;
  }
}
