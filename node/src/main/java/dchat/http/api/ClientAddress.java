package dchat.http.api;

import dchat.net.Subnet;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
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

  private final List<Subnet> proxies;
  private final List<Subnet> exempt;
  private final AtomicBoolean warned = new AtomicBoolean();

  public ClientAddress(HttpSettings settings) {
    proxies = settings.trustedProxies();
    exempt = settings.limits().exempt();
  }

  /** Returns empty only if there is no connection, for example in a test. */
  public Optional<InetAddress> of(HttpRequest request) {
    Optional<InetAddress> peer = peer(request);
    return proxies.isEmpty() || peer.isEmpty() || !isProxy(peer.get())
        ? peer
        : Optional.of(forwarded(request, peer.get()));
  }

  /**
   * Each proxy appends the address it received the request from, so the last address that isn't a
   * proxy's is the client's.
   */
  private InetAddress forwarded(HttpRequest request, InetAddress peer) {
    List<String> hops = new ArrayList<>();
    for (HttpHeader header : request.getHeaders()) {
      if (header.is(FORWARDED_FOR)) {
        hops.addAll(List.of(header.value().split(",")));
      }
    }
    InetAddress caller = peer;
    for (String hop : hops.reversed()) {
      Optional<InetAddress> address = Subnet.address(hop);
      if (address.isEmpty()) {
        return caller;
      }
      caller = address.get();
      if (!isProxy(caller)) {
        return caller;
      }
    }
    return caller;
  }

  public boolean isProxy(InetAddress address) {
    for (Subnet proxy : proxies) {
      if (proxy.contains(address)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the client has no limits. Clients behind a proxy that isn't configured always
   * have some, because the proxy's address says nothing about them.
   */
  public boolean isExempt(HttpRequest request) {
    boolean unknownProxy = isFromUnknownProxy(request);
    Optional<InetAddress> client = of(request);
    if (unknownProxy || client.isEmpty()) {
      return false;
    }
    byte[] bytes = client.get().getAddress();
    for (Subnet subnet : exempt) {
      if (subnet.contains(bytes)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the request came through a proxy that isn't configured, so that the client is
   * unknown. Logs a warning the first time.
   */
  private boolean isFromUnknownProxy(HttpRequest request) {
    if (request.getHeader(FORWARDED_FOR).isEmpty()) {
      return false;
    }
    Optional<InetAddress> peer = peer(request);
    boolean unknown = peer.filter(address -> !isProxy(address)).isPresent();
    if (unknown && warned.compareAndSet(false, true)) {
      LOG.warn(
          "{} sends X-Forwarded-For but isn't in dchat.http.trusted-proxies. If it is your proxy,"
              + " add it. Until then, all its clients share the limits of one client.",
          peer.get().getHostAddress());
    }
    return unknown;
  }

  private static Optional<InetAddress> peer(HttpRequest request) {
    return request.getAttribute(AttributeKeys.remoteAddress).flatMap(RemoteAddress::getAddress);
  }

  /** Returns the address as text, as a key for limits. */
  public String name(HttpRequest request) {
    return of(request).map(Subnet::site).map(InetAddress::getHostAddress).orElse("unknown");
  }
}
