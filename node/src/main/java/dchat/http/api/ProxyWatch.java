package dchat.http.api;

import dchat.net.PrivateNetworks;
import dchat.net.Subnet;
import dchat.service.ProxyWarnings;
import dchat.service.ProxyWarnings.Fault;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for signs that a proxy's clients share one address. It only raises warnings: no limit or
 * permission depends on its guesses.
 */
public final class ProxyWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyWatch.class);

  private final HttpSettings settings;
  private final ClientAddress addresses;
  private final ProxyWarnings warnings;
  private final AtomicBoolean warned = new AtomicBoolean();

  public ProxyWatch(HttpSettings settings, ProxyWarnings warnings) {
    this.settings = settings;
    this.warnings = warnings;
    addresses = new ClientAddress(settings);
  }

  /** Raises a warning if the request came through a proxy, and its client is unknown. */
  public void noteRequest(HttpRequest request) {
    ClientAddress.peer(request)
        .filter(peer -> addresses.isProxied(request, peer) || hasReplacedHost(request, peer))
        .ifPresent(peer -> noteProxy(request, peer));
  }

  /** If a proxy has replaced the Host header, a browser still names the public host as Origin. */
  private boolean hasReplacedHost(HttpRequest request, InetAddress peer) {
    Optional<String> origin = request.getHeader("Origin").map(HttpHeader::value);
    return origin.isPresent()
        && origin.equals(settings.publicUrl())
        && (settings.isProxy(peer) || peer.isLoopbackAddress())
        && Subnet.isLoopback(ClientAddress.host(request))
        && settings.publicName().isPresent();
  }

  private void noteProxy(HttpRequest request, InetAddress peer) {
    String proxy = peer.getHostAddress().split("%")[0];
    boolean isTrusted = settings.isProxy(peer);
    boolean hasHeader = request.getHeader(ClientAddress.FORWARDED_FOR).isPresent();
    // Ignore other GET requests, which may come from monitoring tools with unusual headers.
    boolean isFromClient =
        !request.method().equals(HttpMethods.GET) || request.getUri().path().equals("/v1/events");
    if (isTrusted && addresses.forwarded(request).isPresent()) {
      warnings.noteNamedClient(proxy);
    } else if (isFromClient && (isTrusted || !hasHeader && settings.limits().exempts(peer, true))) {
      warnings.note(Fault.HIDES_CLIENTS, proxy);
    } else if (isFromClient && hasHeader && PrivateNetworks.contain(peer)) {
      warnings.note(Fault.UNTRUSTED, proxy);
    } else if (!isTrusted && hasHeader && warned.compareAndSet(false, true)) {
      LOG.warn(
          "{} sends X-Forwarded-For but isn't in dchat.http.trusted-proxies. If it is your proxy,"
              + " add it. Until then, all its clients share the limits of one client.",
          proxy);
    }
  }

  /** Records that a person has sent this request, to find addresses that many people share. */
  void notePerson(HttpRequest request, long account) {
    addresses
        .of(request)
        .ifPresent(
            client ->
                warnings.notePerson(addresses.name(request), account, isRelay(request, client)));
  }

  /**
   * Returns whether the supposed client may be a further proxy. Many people at one address prove
   * nothing by themselves, because an office has one address too.
   */
  private boolean isRelay(HttpRequest request, InetAddress client) {
    return settings.isProxy(ClientAddress.peer(request).orElseThrow())
        && (ClientAddress.forwardsForAnother(request, client)
            || client.isLoopbackAddress()
            || settings.isProxy(client));
  }
}
