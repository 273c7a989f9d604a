package dchat.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides which HTTPS requests go through an HTTP proxy. */
public final class ProxyRules extends ProxySelector {
  /** Not {@link URI}, which rejects unescaped passwords and quotes them in its exception. */
  private static final Pattern URL =
      Pattern.compile(
          "(?i)(?:http://|(?![a-z0-9]+://))(?:(.+)@)?([\\w.-]+|\\[[0-9a-f:.]+])(?::(\\d{1,5}))?/?");

  private static final Pattern WITH_PORT = Pattern.compile("([^:]+|\\[.+]):(\\d{1,5})");

  private final Optional<Server> server;
  private final List<Predicate<URI>> exceptions;

  /**
   * A proxy server.
   *
   * @param credentials the token for Basic authentication
   */
  public record Server(String host, int port, Optional<String> credentials) {
    /** Returns an unresolved address, so that each connection follows changes in DNS. */
    public InetSocketAddress address() {
      return InetSocketAddress.createUnresolved(bare(host), port);
    }

    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  /**
   * Parses the values of {@code HTTPS_PROXY} and {@code NO_PROXY}. An invalid URL means no proxy.
   */
  public ProxyRules(String url, String except) {
    server = parse(url.strip());
    exceptions =
        Stream.of(except.toLowerCase(Locale.ROOT).split("[,;|\\s]+"))
            .filter(entry -> !entry.isEmpty())
            .map(ProxyRules::exception)
            .toList();
  }

  public Optional<Server> server() {
    return server;
  }

  /**
   * Lets Java's HTTP client send a password to a proxy. Java reads this property only once, so call
   * this before the first client is built.
   */
  public static void allowCredentials() {
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  private static Optional<Server> parse(String url) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int port = Optional.ofNullable(parts.group(3)).map(Integer::parseInt).orElse(80);
    Optional<String> credentials = Optional.ofNullable(parts.group(1)).map(ProxyRules::basic);
    return port < 1 || port > 65_535
        ? Optional.empty()
        : Optional.of(new Server(parts.group(2), port, credentials));
  }

  private static String basic(String userInfo) {
    // A plus, and a percent sign that begins no escape, stand for themselves.
    String escaped = userInfo.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
    String pair =
        URLDecoder.decode(escaped, StandardCharsets.UTF_8) + (userInfo.contains(":") ? "" : ":");
    return Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
  }

  /** Parses an entry of {@code NO_PROXY}. As in curl, one that makes no sense matches nothing. */
  private static Predicate<URI> exception(String entry) {
    Matcher parts = WITH_PORT.matcher(entry);
    if (parts.matches()) {
      int port = Integer.parseInt(parts.group(2));
      return exception(parts.group(1))
          .and(url -> port == (url.getPort() < 0 ? 443 : url.getPort()));
    }
    if (entry.equals("*")) {
      return url -> true;
    }
    try {
      Subnet network = Subnet.parse(bare(entry));
      return url -> Subnet.address(bare(url.getHost())).filter(network::contains).isPresent();
    } catch (IllegalArgumentException notANetwork) {
      String domain = "." + bare(entry).replaceFirst("^\\*?\\.", "");
      return url -> ("." + bare(url.getHost())).endsWith(domain);
    }
  }

  private static String bare(String host) {
    return host.toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]|\\.$", "");
  }

  /** Returns the proxy for this URL, or empty for a direct connection. */
  public Optional<Server> serverFor(URI url) {
    boolean isDirect =
        !"https".equalsIgnoreCase(url.getScheme())
            || url.getHost() == null
            || Subnet.isLoopback(url.getHost())
            || exceptions.stream().anyMatch(exception -> exception.test(url));
    return isDirect ? Optional.empty() : server;
  }

  /**
   * Adds the proxy's credentials, which Java sends to the proxy only. An {@code Authenticator}
   * would supply them only after the proxy has refused a request.
   */
  public HttpRequest.Builder authorize(HttpRequest.Builder request, URI url) {
    serverFor(url)
        .flatMap(Server::credentials)
        .ifPresent(token -> request.setHeader("Proxy-Authorization", "Basic " + token));
    return request;
  }

  @Override
  public List<Proxy> select(URI url) {
    return List.of(
        serverFor(url)
            .map(proxy -> new Proxy(Proxy.Type.HTTP, proxy.address()))
            .orElse(Proxy.NO_PROXY));
  }

  @Override
  public void connectFailed(URI url, SocketAddress proxy, IOException failure) {
    // There is no other proxy to try, and the caller gets the failure.
  }
}
