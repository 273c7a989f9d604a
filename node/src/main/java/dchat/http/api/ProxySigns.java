package dchat.http.api;

import dchat.net.Subnet;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpProtocols;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * Tells a proxy's requests from those of other programs on the proxy's machine, even if the proxy
 * adds no header. A client can forge these signs, so they may only take privileges away.
 */
public final class ProxySigns {
  private static final List<String> HEADERS =
      List.of("x-forwarded-for", "x-forwarded-proto", "x-real-ip", "forwarded");

  private ProxySigns() {}

  /** Returns whether a request has the headers of a proxy. */
  public static boolean inHeaders(HttpRequest request) {
    for (HttpHeader header : request.getHeaders()) {
      if (HEADERS.contains(header.lowercaseName())) {
        return true;
      }
    }
    // nginx's default. For other clients of HTTP/1.0, this header would be redundant.
    return request.protocol().equals(HttpProtocols.HTTP_1_0)
        && request.getHeader("Connection").filter(h -> h.value().equals("close")).isPresent();
  }

  /**
   * Returns whether the client has opened another URL than this node's.
   *
   * @param isTrusted whether the sender is a configured proxy. Others may be tunnels, such as those
   *     of {@code ssh} and {@code kubectl}, which lead from another port of localhost
   */
  static boolean inUrl(HttpRequest request, HttpSettings settings, boolean isTrusted) {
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
    // nginx replaces the Host header by its upstream's address.
    return isTrusted && !isOwnPort
        || settings
            .publicHost()
            .filter(host -> !Subnet.isLoopback(HttpSettings.hostOf(host)))
            .filter(host -> origin.equals(Optional.of(settings.publicScheme() + "://" + host)))
            .isPresent();
  }
}
