package dchat.http.web;

import dchat.http.api.Context;
import dchat.http.api.Exchange;
import dchat.http.api.HttpSettings;
import dchat.http.api.Sites;
import dchat.http.api.StrictTransport;
import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.http.web.WebFiles.WebFile;
import dchat.manual.ManualSearch;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.RaftStatus;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.util.ByteString;

/**
 * Serves the browser client at {@code /}, and the manual at {@code /help/}. A page from one node
 * may send requests to all nodes, so that it keeps working when its own node fails. Pages from
 * other websites may not.
 */
public final class WebEndpoint {
  /** Where an OpenID provider sends people back to. The page itself reads the query. */
  private static final String RETURN_PATH = "/sign-in";

  private static final String ALLOWED_HEADERS =
      "Authorization, Content-Type, Prefer, Idempotency-Key, Last-Event-ID, X-DChat-Min-Index,"
          + " Range, If-Range";

  private static final String READABLE_HEADERS =
      "Retry-After, Idempotency-Replayed, X-DChat-Node, X-DChat-Leader, X-DChat-Term,"
          + " X-DChat-Applied-Index, X-DChat-Cluster, X-DChat-Replay, Accept-Ranges, Content-Range,"
          + " ETag";

  private static final Problem BUSY =
      Problem.of(
              ProblemType.UNAVAILABLE,
              "Too many people are searching the manual. Try again in a moment.")
          .with("Retry-After", "1");

  private final Context context;
  private final java.util.function.Function<HttpRequest, Optional<Problem>> addressLimits;
  private final HttpSettings settings;
  private final Supplier<RaftStatus> status;
  private final Sites sites;
  private final boolean encrypted;
  private final BooleanSupplier stopping;
  private final Executor blocking;

  /** Loaded when the first browser connects, to keep the node's start short. */
  private final AtomicReference<CompletableFuture<WebFiles>> files = new AtomicReference<>();

  private final AtomicReference<CompletableFuture<HelpSite>> help = new AtomicReference<>();

  /**
   * @param encrypted whether clients use HTTPS
   * @param addressLimits counts a request, and returns why its address is refused
   */
  public WebEndpoint(
      Context context,
      Sites sites,
      boolean encrypted,
      BooleanSupplier stopping,
      java.util.function.Function<HttpRequest, Optional<Problem>> addressLimits) {
    this.addressLimits = addressLimits;
    this.stopping = stopping;
    this.context = context;
    settings = context.settings();
    status = context.services().consensus()::status;
    blocking = context.blocking();
    this.sites = sites;
    this.encrypted = encrypted;
  }

  /**
   * Answers requests for the page, and allows pages from this cluster to read the responses of
   * {@code api}.
   */
  public Function<HttpRequest, CompletionStage<HttpResponse>> before(
      Function<HttpRequest, CompletionStage<HttpResponse>> api) {
    return request -> {
      if (isRead(request) && isForPage(request.getUri().path())) {
        return once(files, WebFiles::load).thenApply(loaded -> page(request, loaded));
      }
      Optional<String> origin =
          request
              .getHeader("Origin")
              .map(HttpHeader::value)
              .filter(from -> sites.isOwn(from, request));
      if (isRead(request) && HelpSite.covers(request.getUri().path())) {
        // A service worker shows the manual in place of its own node's, under the same policy.
        List<HttpHeader> shared =
            origin.map(from -> readableBy(from, "Content-Security-Policy")).orElse(List.of());
        return once(help, () -> new HelpSite(new ManualSearch()::find))
            .thenCompose(site -> help(request, site))
            .thenApply(response -> response.addHeaders(shared));
      }
      if (origin.isEmpty()) {
        return api.apply(request);
      }
      CompletionStage<HttpResponse> answer =
          request.method().equals(HttpMethods.OPTIONS)
              ? CompletableFuture.completedFuture(permission())
              : api.apply(request);
      return answer.thenApply(
          response -> response.addHeaders(readableBy(origin.get(), READABLE_HEADERS)));
    };
  }

  private static boolean isRead(HttpRequest request) {
    return request.method().equals(HttpMethods.GET) || request.method().equals(HttpMethods.HEAD);
  }

  private static boolean isForPage(String path) {
    return path.equals("/")
        || path.equals(RETURN_PATH)
        || path.equals("/worker.js")
        || path.startsWith("/web/");
  }

  /**
   * The answer to a browser's preflight request, which it sends before a request to another node.
   * The page also sends {@code OPTIONS} itself, to keep its standby connection open.
   */
  private HttpResponse permission() {
    // A page accepts only a node that names itself as its standby.
    RaftStatus now = status.get();
    boolean isCurrent =
        now.leader().isPresent()
            && !now.isStale()
            && !stopping.getAsBoolean()
            && context.services().wrongTables().isEmpty();
    return HttpResponse.create()
        .addHeaders(
            isCurrent ? List.of(RawHeader.create("X-DChat-Node", now.self().value())) : List.of())
        .withStatus(StatusCodes.NO_CONTENT)
        .addHeaders(
            List.of(
                RawHeader.create(
                    "Access-Control-Allow-Methods", "GET, POST, PUT, PATCH, DELETE, HEAD, OPTIONS"),
                RawHeader.create("Access-Control-Allow-Headers", ALLOWED_HEADERS),
                RawHeader.create("Access-Control-Max-Age", "7200")));
  }

  private static List<HttpHeader> readableBy(String origin, String headers) {
    return List.of(
        RawHeader.create("Access-Control-Allow-Origin", origin),
        RawHeader.create("Access-Control-Expose-Headers", headers),
        RawHeader.create("Vary", "Origin"));
  }

  private <T> CompletionStage<T> once(
      AtomicReference<CompletableFuture<T>> kept, Supplier<T> load) {
    if (kept.get() == null) {
      var loading = new CompletableFuture<T>();
      if (kept.compareAndSet(null, loading)) {
        loading.completeAsync(load, blocking);
      }
    }
    return kept.get();
  }

  private CompletionStage<HttpResponse> help(HttpRequest request, HelpSite site) {
    String path = request.getUri().path();
    if (HelpSite.SEARCH.equals(path)) {
      return search(request, site);
    }
    return CompletableFuture.completedFuture(
        site.find(path)
            .map(file -> helpPage(request, file))
            .orElseGet(() -> helpPage(request, site.notFound()).withStatus(StatusCodes.NOT_FOUND)));
  }

  private CompletionStage<HttpResponse> search(HttpRequest request, HelpSite site) {
    Optional<Problem> refusal =
        addressLimits.apply(request).or(() -> QueryParameters.tooMany(request));
    Optional<CompletionStage<WebFile>> results =
        refusal.isEmpty() ? site.search(questionIn(request)) : Optional.empty();
    if (results.isPresent()) {
      return results.get().thenApply(file -> helpPage(request, file));
    }
    Problem why = refusal.orElse(BUSY);
    return CompletableFuture.completedFuture(
        helpPage(request, site.refusal(why))
            .withStatus(why.response().status())
            .addHeaders(why.headers()));
  }

  private HttpResponse helpPage(HttpRequest request, WebFile file) {
    return withContent(withHeaders(file, HelpSite.POLICY), request, file);
  }

  private static String questionIn(HttpRequest request) {
    try {
      return request.getUri().query().getOrElse("q", "");
    } catch (IllegalUriException e) {
      return "";
    }
  }

  private HttpResponse page(HttpRequest request, WebFiles loaded) {
    String path = request.getUri().path();
    if ("/web/clear-cache".equals(path)) {
      // A page can't remove downloaded files from the browser's cache when its user signs out.
      return HttpResponse.create()
          .withStatus(StatusCodes.NO_CONTENT)
          .addHeader(RawHeader.create("Cache-Control", "no-store"))
          .addHeader(RawHeader.create("Clear-Site-Data", "\"cache\""));
    }
    if (path.equals("/") && prefersNumericAddress(request)) {
      return answer(request, loaded.loopbackPage(), loaded);
    }
    return loaded
        .find(path.equals(RETURN_PATH) ? "/" : path)
        .map(file -> answer(request, file, loaded))
        .orElseGet(
            () -> Problem.of(ProblemType.NOT_FOUND, "There is nothing at this path.").response());
  }

  private HttpResponse answer(HttpRequest request, WebFile file, WebFiles loaded) {
    String tag = '"' + loaded.version() + '"';
    HttpResponse response =
        withHeaders(file, policy(loaded))
            .addHeader(RawHeader.create("ETag", tag))
            // Open pages look for upgrades here. Proxies may change or remove an ETag.
            .addHeader(RawHeader.create("X-DChat-Page", loaded.version()));
    // Never answer 304 for the page itself, because its headers depend on the members.
    return file.lasting() && has(request, "If-None-Match", tag)
        ? response.withStatus(StatusCodes.NOT_MODIFIED)
        : withContent(response, request, file);
  }

  private HttpResponse withHeaders(WebFile file, String policy) {
    var headers = new ArrayList<HttpHeader>();
    headers.add(
        RawHeader.create(
            "Cache-Control", file.lasting() ? "public, max-age=31536000, immutable" : "no-cache"));
    headers.add(RawHeader.create("Vary", "Accept-Encoding"));
    headers.add(RawHeader.create("Content-Security-Policy", policy));
    headers.add(RawHeader.create("X-Content-Type-Options", "nosniff"));
    headers.add(RawHeader.create("Referrer-Policy", "no-referrer"));
    headers.add(RawHeader.create("Cross-Origin-Opener-Policy", "same-origin"));
    headers.add(RawHeader.create("Cross-Origin-Resource-Policy", "same-origin"));
    StrictTransport.header(encrypted, status.get()).ifPresent(headers::add);
    return HttpResponse.create().addHeaders(headers);
  }

  private static HttpResponse withContent(
      HttpResponse response, HttpRequest request, WebFile file) {
    // Pekko would copy an array for each request, and the bundle has half a megabyte.
    request.getAttribute(Exchange.KEY).ifPresent(Exchange::shareAnswer);
    return has(request, "Accept-Encoding", "gzip")
        ? response
            .addHeader(RawHeader.create("Content-Encoding", "gzip"))
            .withEntity(file.type(), ByteString.fromArrayUnsafe(file.compressed()))
        : response.withEntity(file.type(), ByteString.fromArrayUnsafe(file.plain()));
  }

  private static boolean has(HttpRequest request, String header, String value) {
    return request.getHeader(header).filter(found -> found.value().contains(value)).isPresent();
  }

  /** Allows the page to send requests only to members of this cluster. */
  private String policy(WebFiles loaded) {
    // A node that has restarted without its peers doesn't know their names, but the page may.
    List<String> defaultNames =
        settings
            .nodeAuthority(status.get().self().value())
            .map(own -> settings.publicScheme() + "://" + own)
            .filter(own -> !settings.hasChosenNodeHost())
            .filter(context.services().names().origins()::contains)
            .map(own -> List.of(own.replaceFirst("//[^.]+", "//*")))
            .orElse(List.of());
    String reachable =
        Stream.of(context.urlsForPages(), defaultNames, settings.pageConnectsTo())
            .flatMap(List::stream)
            .map(url -> " " + url)
            .collect(Collectors.joining());
    return "default-src 'none'; script-src 'self' 'sha256-"
        + loaded.scriptHash()
        + "'; style-src 'self' 'sha256-"
        + loaded.styleHash()
        + "'; img-src 'self' blob:; media-src 'self' blob:"
        + "; manifest-src 'self'; worker-src 'self'; connect-src 'self'"
        + reachable
        + "; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"
        + "; require-trusted-types-for 'script'; trusted-types dchat";
  }

  /**
   * Returns whether a browser that opened {@code localhost} should move to {@code 127.0.0.1}.
   * Browsers treat these as different sites, so the page couldn't use the other nodes on this
   * machine. A proxy may send this Host header too, so only the page knows what was opened.
   */
  private boolean prefersNumericAddress(HttpRequest request) {
    if (settings.publicHost().isPresent()) {
      return false;
    }
    String host = request.getHeader("Host").map(HttpHeader::value).orElse("");
    RaftStatus now = status.get();
    return now.membership()
        .find(now.self())
        .flatMap(Member::clientUrl)
        .filter(url -> host.equals("localhost:" + URI.create(url).getPort()))
        .filter(url -> URI.create(url).getHost().equals("127.0.0.1"))
        .isPresent();
  }
}
