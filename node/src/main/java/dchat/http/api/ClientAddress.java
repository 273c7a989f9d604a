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

  private static final List<String> FORWARDING_HEADERS =
      List.of(FORWARDED_FOR, "x-forwarded-proto", "x-real-ip", "forwarded");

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
    Optional<InetAddress> caller = Optional.empty();
    for (String hop : hops(request).reversed()) {
      Optional<InetAddress> address = address(hop);
      caller = address.isPresent() ? address : caller;
      if (address.filter(settings::isProxy).isEmpty()) {
        break;
      }
    }
    return caller;
  }

  private static List<String> hops(HttpRequest request) {
    List<String> hops = new ArrayList<>();
    for (HttpHeader header : request.getHeaders()) {
      if (header.is(FORWARDED_FOR)) {
        hops.addAll(List.of(header.value().split(",")));
      }
    }
    return hops;
  }

  private static Optional<InetAddress> address(String hop) {
    Matcher withPort = WITH_PORT.matcher(hop.strip());
    return Subnet.address(withPort.matches() ? withPort.replaceFirst("$1$2") : hop);
  }

  /**
   * Returns whether the client has no limits. A trusted proxy's clients never count as local
   * programs, because a tunnel in front of it makes every visitor look like one.
   */
  public boolean isExempt(HttpRequest request) {
    Optional<InetAddress> client = of(request);
    if (client.isEmpty()) {
      return false;
    }
    InetAddress peer = peer(request).orElseThrow();
    boolean isTrusted = settings.isProxy(peer);
    if (!settings.limits().exempts(client.get(), isTrusted)) {
      return false;
    }
    // Such a proxy passes on any header, so its clients could look like local programs.
    if (warnings.hidingProxy().filter(proxy -> proxy.equals(text(peer))).isPresent()) {
      return false;
    }
    return isTrusted && forwarded(request).isPresent() || !isProxied(request, peer);
  }

  /**
   * Returns whether the request shows that a proxy has passed it on. A client can forge that, so it
   * may only take privileges away.
   */
  private boolean isProxied(HttpRequest request, InetAddress peer) {
    for (HttpHeader header : request.getHeaders()) {
      if (FORWARDING_HEADERS.contains(header.lowercaseName())) {
        return true;
      }
    }
    // For other machines, the URL is no sign, because a router may have changed the port.
    return (settings.isProxy(peer) || peer.isLoopbackAddress()) && hasForeignHost(request);
  }

  /**
   * Returns whether the client has opened another URL than this node's. Another port of localhost
   * doesn't count, because the tunnels of {@code ssh} and {@code kubectl} start there.
   */
  private boolean hasForeignHost(HttpRequest request) {
    int port = request.getUri().getPort();
    boolean isOwnPort =
        settings.port() == 0
            ? port > 443
            : port == settings.port() || port == settings.formerPort();
    Optional<String> origin = request.getHeader("Origin").map(HttpHeader::value);
    if (isOwnPort && origin.isEmpty()) {
      return false;
    }
    if (!Subnet.isLoopback(request.getUri().getHost().address())) {
      return !isOwnPort;
    }
    // If a proxy has replaced the Host header, a browser still names the public host here.
    return settings
        .publicHost()
        .filter(host -> !Subnet.isLoopback(HttpSettings.hostOf(host)))
        .filter(host -> origin.equals(Optional.of(settings.publicScheme() + "://" + host)))
        .isPresent();
  }

  /** Records that a person has sent this request, to find addresses that many people share. */
  void notePerson(HttpRequest request, long account) {
    of(request)
        .ifPresent(client -> warnings.notePerson(name(request), account, isRelay(request, client)));
  }

  /**
   * Returns whether the supposed client may be a further proxy. Many people at one address prove
   * nothing by themselves, because an office has one address too.
   */
  private boolean isRelay(HttpRequest request, InetAddress client) {
    if (!settings.isProxy(peer(request).orElseThrow())) {
      return false;
    }
    boolean namesAnother =
        hops(request).stream().limit(1).anyMatch(hop -> !address(hop).equals(Optional.of(client)));
    return namesAnother || client.isLoopbackAddress() || settings.isProxy(client);
  }

  /** Logs that the client has made too many attempts of this kind. */
  void logLockout(HttpRequest request, String attempts) {
    warnings.logLockout(name(request), attempts);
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
    } else if (isFromClient
        && (isTrusted || !hasHeader && settings.limits().exempts(peer.get(), false))) {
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
