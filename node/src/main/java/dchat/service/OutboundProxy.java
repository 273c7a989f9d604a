package dchat.service;

import com.typesafe.config.Config;
import dchat.net.ProxyRules;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP proxy for HTTPS requests that leave the cluster. Its settings, under {@code
 * dchat.http.outbound-proxy}, are documented in {@code reference.conf}.
 */
public final class OutboundProxy {
  public static final OutboundProxy NONE = new OutboundProxy(new ProxyRules("", ""), false);

  private static final Logger LOG = LoggerFactory.getLogger(OutboundProxy.class);

  /** It doesn't quote the value, which may contain a password. */
  private static final String RULE =
      " must be a URL such as http://proxy.example.org:3128 or http://USER:PASSWORD@HOST:PORT."
          + " SOCKS and TLS to the proxy aren't supported";

  private final ProxyRules rules;
  private final boolean ignoresVariable;

  private OutboundProxy(ProxyRules rules, boolean ignoresVariable) {
    this.rules = rules;
    this.ignoresVariable = ignoresVariable;
  }

  /**
   * Reads the settings.
   *
   * @param http the object at {@code dchat.http}
   * @throws IllegalArgumentException with one line that names the key, but never the password
   */
  public static OutboundProxy from(Config http) {
    Config config = http.getConfig("outbound-proxy");
    String url = config.getString("url").strip();
    if (url.isEmpty()) {
      return NONE;
    }
    Object except = config.getAnyRef("except");
    Stream<?> entries = except instanceof List<?> list ? list.stream() : Stream.of(except);
    var rules = new ProxyRules(url, entries.map(Object::toString).collect(Collectors.joining(",")));
    // The variable may be meant for other programs, so it must not keep a node from starting.
    if (rules.server().isEmpty()
        && !config.getValue("url").origin().description().equals("env variables")) {
      throw new IllegalArgumentException("dchat.http.outbound-proxy.url" + RULE);
    }
    return new OutboundProxy(rules, rules.server().isEmpty());
  }

  /** Returns whether the configuration may name this proxy. */
  public static boolean isUrl(String url) {
    return new ProxyRules(url, "").server().isPresent();
  }

  /** Returns the proxy for this URL, or empty for a direct connection. */
  public Optional<ProxyRules.Server> serverFor(URI url) {
    return rules.serverFor(url);
  }

  /** Adds the proxy's credentials. */
  public HttpRequest.Builder authorize(HttpRequest.Builder request, URI url) {
    return rules.authorize(request, url);
  }

  /** Returns words for an error message, such as " through the proxy HOST:PORT", or none. */
  public String route(URI url) {
    return serverFor(url).map(proxy -> " through the proxy " + proxy).orElse("");
  }

  /**
   * Begins a client for servers outside the cluster. Pass its requests to {@link #authorize}.
   * Without a proxy in the settings, Java's proxy properties apply.
   */
  public HttpClient.Builder newClient() {
    HttpClient.Builder builder = HttpClient.newBuilder();
    return rules.server().isEmpty() ? builder : builder.proxy(rules);
  }

  /** Logs which proxy is used, or why the environment's is not. */
  public void log() {
    rules.server().ifPresent(proxy -> LOG.info("outbound HTTPS goes through the proxy {}", proxy));
    if (ignoresVariable) {
      LOG.warn("HTTPS_PROXY is ignored: it{}", RULE);
    }
  }
}
