package dchat.http.api;

import dchat.net.Subnet;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpProtocols;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;

/**
 * Finds a client's address. Headers with the address count only if a trusted proxy sent them,
 * because anyone can write a header.
 */
public final class ClientAddress {
  static final String FORWARDED_FOR = "x-forwarded-for";

  private static final List<String> FORWARDING_HEADERS =
      List.of(
          FORWARDED_FOR, "x-forwarded-proto", "x-forwarded-host", "x-real-ip", "forwarded", "via");

  /** Azure's gateway and IIS add the client's port. */
  private static final Pattern WITH_PORT = Pattern.compile("\\[(.*)](?::\\d+)?|([\\d.]+):\\d+");

  private final HttpSettings settings;
  private final Optional<String> publicName;

  public ClientAddress(HttpSettings settings) {
    this.settings = settings;
    publicName = settings.publicName();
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
  Optional<InetAddress> forwarded(HttpRequest request) {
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

  /** Returns whether {@code X-Forwarded-For} begins with another address than this one. */
  static boolean forwardsForAnother(HttpRequest request, InetAddress client) {
    return hops(request).stream()
        .limit(1)
        .anyMatch(hop -> !address(hop).equals(Optional.of(client)));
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
   * Returns whether the client has no limits. Loopback means a local program only if the chat has
   * no public name and trusts no proxy there, because a proxy's requests can look exactly the same.
   */
  public boolean isExempt(HttpRequest request) {
    Optional<InetAddress> client = of(request);
    if (client.isEmpty()) {
      return false;
    }
    InetAddress peer = peer(request).orElseThrow();
    boolean isTrusted = settings.isProxy(peer);
    return settings.limits().exempts(client.get(), !isTrusted && publicName.isEmpty())
        && (isTrusted && forwarded(request).isPresent() || !isProxied(request, peer));
  }

  /**
   * Returns the sender, unless anything suggests a proxy. A trusted address alone doesn't, because
   * other programs share the proxy's machine or network. This is stricter than the test for limits:
   * nginx without further settings differs from a local program only by using HTTP/1.0.
   */
  Optional<InetAddress> direct(HttpRequest request) {
    boolean isRelayed =
        request.protocol().equals(HttpProtocols.HTTP_1_0)
            || publicName.filter(host(request)::equalsIgnoreCase).isPresent()
                && !isOwnPort(request);
    return peer(request).filter(peer -> !isRelayed && !isProxied(request, peer));
  }

  /**
   * Returns whether the request shows that a proxy has passed it on. A client can forge that, so it
   * may only take privileges away.
   */
  boolean isProxied(HttpRequest request, InetAddress peer) {
    for (HttpHeader header : request.getHeaders()) {
      if (FORWARDING_HEADERS.contains(header.lowercaseName())) {
        return true;
      }
    }
    // For other machines, the port is no sign, because a router may have changed it. Nor is another
    // port of localhost, where the tunnels of ssh and kubectl start.
    return (settings.isProxy(peer) || peer.isLoopbackAddress())
        && !isOwnPort(request)
        && !Subnet.isLoopback(host(request));
  }

  private boolean isOwnPort(HttpRequest request) {
    int port = request.getUri().getPort();
    return settings.port() == 0
        ? port > 443
        : port == settings.port() || port == settings.formerPort();
  }

  static String host(HttpRequest request) {
    return request.getUri().getHost().address();
  }

  static Optional<InetAddress> peer(HttpRequest request) {
    return request.getAttribute(AttributeKeys.remoteAddress).flatMap(RemoteAddress::getAddress);
  }

  /** Returns the address as text, as a key for limits. */
  public String name(HttpRequest request) {
    return of(request).map(Subnet::site).map(InetAddress::getHostAddress).orElse("unknown");
  }
}
