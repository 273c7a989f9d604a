package dchat.http.api;

import dchat.net.Subnet;
import dchat.service.ProxyWarnings;
import dchat.service.ProxyWarnings.Fault;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a client's address. Headers with the address count only if a trusted proxy sent them,
 * because anyone can write a header.
 */
public final class ClientAddress {
  private static final Logger LOG = LoggerFactory.getLogger(ClientAddress.class);
  private static final String FORWARDED_FOR = "x-forwarded-for";

  /** Azure's gateway and IIS add the client's port. */
  private static final Pattern WITH_PORT = Pattern.compile("\\[(.*)](?::\\d+)?|([\\d.]+):\\d+");

  private final HttpSettings settings;
  private final ProxyWarnings warnings;
  private final AtomicBoolean warned = new AtomicBoolean();

  public ClientAddress(HttpSettings settings, ProxyWarnings warnings) {
    this.settings = settings;
    this.warnings = warnings;
  }

  /** Returns empty only if there is no connection, for example in a test. */
  public Optional<InetAddress> of(HttpRequest request) {
    Optional<InetAddress> peer = peer(request);
    return peer.isEmpty() || !settings.isProxy(peer.get())
        ? peer
        : forwarded(request).or(() -> peer);
  }

  /**
   * Each proxy appends the address it received the request from, so the last address that isn't a
   * proxy's is the client's.
   */
  private Optional<InetAddress> forwarded(HttpRequest request) {
    List<String> hops = new ArrayList<>();
    for (HttpHeader header : request.getHeaders()) {
      if (header.is(FORWARDED_FOR)) {
        hops.addAll(List.of(header.value().split(",")));
      }
    }
    Optional<InetAddress> caller = Optional.empty();
    for (String hop : hops.reversed()) {
      Matcher withPort = WITH_PORT.matcher(hop.strip());
      Optional<InetAddress> address =
          Subnet.address(withPort.matches() ? withPort.replaceFirst("$1$2") : hop);
      caller = address.isPresent() ? address : caller;
      if (address.filter(settings::isProxy).isEmpty()) {
        break;
      }
    }
    return caller;
  }

  /**
   * Returns whether the client has no limits. A proxy's address says nothing about its clients, so
   * they have limits unless a trusted proxy names them.
   */
  public boolean isExempt(HttpRequest request) {
    if (of(request).filter(this::isExempt).isEmpty()) {
      return false;
    }
    InetAddress peer = peer(request).orElseThrow();
    // Such a proxy passes on any header, so its clients could look like local programs.
    if (warnings.hidingProxy().filter(proxy -> proxy.equals(text(peer))).isPresent()) {
      return false;
    }
    return settings.isProxy(peer) && forwarded(request).isPresent() || !isProxied(request, peer);
  }

  private boolean isExempt(InetAddress address) {
    byte[] bytes = address.getAddress();
    for (Subnet subnet : settings.limits().exempt()) {
      if (subnet.contains(bytes)) {
        return true;
      }
    }
    return false;
  }

  /** For other machines, the URL is no sign, because a router may have changed the port. */
  private boolean isProxied(HttpRequest request, InetAddress peer) {
    return ProxySigns.inHeaders(request)
        || (settings.isProxy(peer) || peer.isLoopbackAddress())
            && ProxySigns.inUrl(request, settings, settings.isProxy(peer));
  }

  /** Raises a warning if the request came through a proxy, and its client is unknown. */
  public void watchProxy(HttpRequest request) {
    Optional<InetAddress> peer = peer(request).filter(sender -> isProxied(request, sender));
    if (peer.isEmpty()) {
      return;
    }
    String proxy = text(peer.get());
    boolean isTrusted = settings.isProxy(peer.get());
    boolean hasHeader = request.getHeader(FORWARDED_FOR).isPresent();
    // Ignore other GET requests, which may come from monitoring tools with unusual headers.
    boolean isFromClient =
        !request.method().equals(HttpMethods.GET) || request.getUri().path().equals("/v1/events");
    if (isTrusted && forwarded(request).isPresent()) {
      warnings.noteNamedClient(proxy);
    } else if (isFromClient && (isTrusted || !hasHeader && isExempt(peer.get()))) {
      warnings.note(Fault.HIDES_CLIENTS, proxy);
    } else if (isFromClient && hasHeader && ProxyWarnings.isPrivate(proxy)) {
      warnings.note(Fault.UNTRUSTED, proxy);
    } else if (!isTrusted && hasHeader && warned.compareAndSet(false, true)) {
      LOG.warn(
          "{} sends X-Forwarded-For but isn't in dchat.http.trusted-proxies. If it is your proxy,"
              + " add it. Until then, all its clients share the limits of one client.",
          proxy);
    }
  }

  private static String text(InetAddress address) {
    return address.getHostAddress().split("%")[0];
  }

  private static Optional<InetAddress> peer(HttpRequest request) {
    return request.getAttribute(AttributeKeys.remoteAddress).flatMap(RemoteAddress::getAddress);
  }

  /** Returns the address as text, as a key for limits. */
  public String name(HttpRequest request) {
    return of(request).map(Subnet::site).map(InetAddress::getHostAddress).orElse("unknown");
  }
}
