package dchat.http.api;

import dchat.http.message.Problem;
import dchat.http.message.ProblemType;
import dchat.net.Subnet;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.RaftStatus;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects a node from other websites that are open in a user's browser. Such a site could point
 * its own host name at this node and read everything (DNS rebinding); the {@code Host} header
 * reveals that. Or it could send commands across sites; the {@code Origin} header reveals that.
 */
public final class Sites {
  private static final Logger LOG = LoggerFactory.getLogger(Sites.class);

  /** Stands for a missing {@code Host} header, as in HAProxy's health checks. */
  public static final String NO_HOST = "no-host.invalid";

  /** Kubelets, load balancers and Prometheus may use any host name for a node. */
  private static final Set<String> PROBES =
      Set.of("/live", "/ready", "/started", "/health", "/metrics");

  private static final String HOOKS = "/v1/hooks/";

  private static final Duration LONGEST_LOOK_UP = Duration.ofSeconds(2);

  private final List<String> allowed;
  private final List<String> allowedOrigins;
  private final Optional<String> publicHost;
  private final Supplier<RaftStatus> status;
  private final Supplier<List<String>> publicOrigins;
  private final CompletableFuture<String> machine;
  private final AtomicBoolean hostWarned = new AtomicBoolean();
  private final AtomicBoolean originWarned = new AtomicBoolean();

  /** Saves parsing it again, because nearly all requests name the same host. */
  private volatile String lastNumericHost = "127.0.0.1";

  public Sites(
      HttpSettings settings,
      Supplier<RaftStatus> status,
      Supplier<List<String>> publicOrigins,
      Executor blocking) {
    this.publicOrigins = publicOrigins;
    allowed = settings.allowedHosts();
    allowedOrigins = settings.allowedOrigins();
    publicHost = settings.publicHost().map(Sites::authority);
    this.status = status;
    machine = CompletableFuture.supplyAsync(Sites::machineName, blocking);
  }

  /**
   * Completes when this machine's name is known, which the node would refuse until then. Doesn't
   * wait for long, because a look-up can take seconds if DNS is broken.
   */
  public CompletionStage<String> ready() {
    return machine.copy().completeOnTimeout("", LONGEST_LOOK_UP.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns whether this may be a request from a supervisor or load balancer. */
  public static boolean isProbe(HttpRequest request) {
    return PROBES.contains(request.getUri().getPathString());
  }

  /**
   * Returns whether this may be a message for a webhook, or a link in a mail. Programs use any name
   * that leads here, and a page that knows the secret in the path needs no other trick.
   */
  private static boolean hasSecretPath(HttpRequest request) {
    String path = request.getUri().getPathString();
    return path.startsWith(HOOKS) && path.indexOf('/', HOOKS.length()) > 0
        || path.startsWith("/mail/");
  }

  /** Returns why this request is refused; empty if it isn't. */
  public Optional<Problem> refusal(HttpRequest request) {
    if (request.getUri().getHost().address().equals(NO_HOST) && !isProbe(request)) {
      return Optional.of(Problem.of(ProblemType.BAD_REQUEST, "The Host header is missing."));
    }
    if (hasSecretPath(request)) {
      return Optional.empty();
    }
    // An HTTP/1.0 client may name the host in the URL instead, which browsers never do.
    String host = request.getHeader("Host").map(header -> authority(header.value())).orElse("");
    if (!host.isEmpty() && !isKnown(hostOf(host)) && !isProbe(request)) {
      return Optional.of(foreignHost(hostOf(host)));
    }
    HttpMethod method = request.method();
    if (method.equals(HttpMethods.GET) || method.equals(HttpMethods.HEAD)) {
      return Optional.empty();
    }
    return request
        .getHeader("Origin")
        .map(header -> header.value())
        .filter(origin -> !isOwn(origin, host))
        .map(this::foreignOrigin);
  }

  /**
   * Returns whether pages from this origin may use the chat: those of this node and its cluster.
   */
  public boolean isOwn(String origin, HttpRequest request) {
    return isOwn(
        origin, request.getHeader("Host").map(header -> authority(header.value())).orElse(""));
  }

  /** For a numeric address, the browser used no DNS, so it can't have been misled. */
  private boolean isKnown(String host) {
    return host.startsWith("[")
        || isNumeric(host)
        || host.equals("localhost")
        || host.endsWith(".localhost")
        || isAllowed(host)
        || publicHost.filter(known -> hostOf(known).equals(host)).isPresent()
        || publicOrigins.get().stream().anyMatch(url -> hostOf(site(url)).equals(host))
        || isMember(host)
        || isMachine(host);
  }

  private boolean isNumeric(String host) {
    if (host.equals(lastNumericHost)) {
      return true;
    }
    boolean numeric = Subnet.address(host).isPresent();
    if (numeric) {
      lastNumericHost = host;
    }
    return numeric;
  }

  private boolean isAllowed(String host) {
    for (String pattern : allowed) {
      if (pattern.equals(host)
          || pattern.equals("*")
          || pattern.startsWith(".") && host.endsWith(pattern)) {
        return true;
      }
    }
    return false;
  }

  private boolean isMember(String host) {
    for (Member member : status.get().membership().members()) {
      if (hostOf(authority(member.raftAddress())).equals(host)
          || member.clientUrl().filter(url -> hostOf(site(url)).equals(host)).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** Compares with the machine's short name, its full name and its multicast DNS name. */
  private boolean isMachine(String host) {
    String name = machine.getNow("");
    String first = name.split("\\.", 2)[0];
    return !name.isEmpty()
        && (host.equals(name) || host.equals(first) || host.equals(first + ".local"));
  }

  /**
   * Returns whether the page comes from this address, from another member, or from a configured
   * site.
   */
  private boolean isOwn(String origin, String host) {
    String site = site(origin);
    return !site.isEmpty()
        && (site.equals(host)
            || allowedOrigins.contains(origin)
            || publicHost.filter(site::equals).isPresent()
            || publicOrigins.get().contains(origin)
            || !allowed.contains("*") && isAllowed(hostOf(site))
            || status.get().membership().members().stream()
                .anyMatch(
                    member -> member.clientUrl().filter(u -> site(u).equals(site)).isPresent()));
  }

  private Problem foreignHost(String host) {
    String detail =
        "This node isn't known as "
            + shortened(host)
            + ". If people use that name for it, add the name to dchat.http.allowed-hosts. If a"
            + " proxy has chosen it, make the proxy pass on the Host header.";
    if (hostWarned.compareAndSet(false, true)) {
      LOG.warn("A request was refused: {}", detail);
    }
    return Problem.of(ProblemType.FOREIGN_HOST, detail);
  }

  private Problem foreignOrigin(String origin) {
    String detail =
        "Pages from "
            + shortened(origin)
            + " can't use this chat. To allow it, add that address to"
            + " dchat.http.allowed-origins. If it is your proxy's, set dchat.http.public-host.";
    if (originWarned.compareAndSet(false, true)) {
      LOG.warn("A request was refused: {}", detail);
    }
    return Problem.of(ProblemType.FOREIGN_ORIGIN, detail);
  }

  /** No real name is this long. */
  private static String shortened(String name) {
    return name.length() > 300 ? name.substring(0, 300) + "..." : name;
  }

  /**
   * Returns host and port of a URL, or an empty string for one without, such as the origin {@code
   * null}.
   */
  private static String site(String url) {
    try {
      return Optional.ofNullable(URI.create(url).getRawAuthority())
          .map(Sites::authority)
          .orElse("");
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  /**
   * Returns host and port as browsers write them: in lower case, without the default ports of HTTP
   * and HTTPS.
   */
  private static String authority(String text) {
    String small = text.toLowerCase(Locale.ROOT);
    return small.endsWith(":80")
        ? small.substring(0, small.length() - 3)
        : small.endsWith(":443") ? small.substring(0, small.length() - 4) : small;
  }

  private static String hostOf(String authority) {
    int port = authority.lastIndexOf(':');
    String host = port > authority.lastIndexOf(']') ? authority.substring(0, port) : authority;
    return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
  }

  private static String machineName() {
    try {
      return InetAddress.getLocalHost().getHostName().toLowerCase(Locale.ROOT);
    } catch (UnknownHostException e) {
      return "";
    }
  }
}
