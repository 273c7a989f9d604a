package dchat.service;

import dchat.net.Subnet;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers signs that a proxy's clients all appear under one address, for the log and the health.
 * Keeps one address for each fault, until that address has shown no sign for an hour. Thread-safe.
 */
public final class ProxyWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyWarnings.class);
  private static final Duration KEPT_FOR = Duration.ofHours(1);

  /** A proxy may send the header for some paths only. */
  private static final Duration CORRECTED_AFTER = Duration.ofMinutes(1);

  private static final List<Subnet> PRIVATE =
      Stream.of(
              "127.0.0.0/8 10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 100.64.0.0/10 ::/64 fc00::/7"
                  .split(" "))
          .map(Subnet::parse)
          .toList();

  /** What is wrong. Every user may read the texts, which take the address. */
  public enum Fault {
    HIDES_CLIENTS(
        "The proxy at %s doesn't pass on its clients' addresses, so they share one rate limit. In"
            + " HAProxy, add `option forwardfor`. In nginx, add `proxy_set_header X-Forwarded-For"
            + " $remote_addr;`."),
    UNTRUSTED(
        "If %s is your proxy, add `dchat.http.trusted-proxies += \"%1$s\"` to each node's"
            + " configuration. Until then, its clients share one rate limit."),
    LOCKED_OUT(
        "Sign-ins from a private address were refused after too many wrong passwords. The log has"
            + " that address. If it is a proxy's, all its clients were locked out.");

    private final String text;

    Fault(String text) {
      this.text = text;
    }
  }

  private record Sign(String address, Instant at) {}

  private final Map<Fault, Sign> signs = new ConcurrentHashMap<>();
  private final InstantSource clock;

  public ProxyWarnings(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns whether the address isn't on the Internet, whose users must not raise warnings. */
  public static boolean isPrivate(String address) {
    return Subnet.address(address)
        .filter(known -> PRIVATE.stream().anyMatch(network -> network.contains(known)))
        .isPresent();
  }

  /** Records a sign, and logs it if the warning is new. */
  public void note(Fault fault, String address) {
    Optional<Sign> earlier = current(fault);
    if (earlier.isEmpty()) {
      LOG.warn(
          "{}: {} See 'dchat manual install/load-balancer'.",
          address,
          fault.text.formatted(address));
    }
    if (earlier.map(Sign::address).orElse(address).equals(address)) {
      signs.put(fault, new Sign(address, clock.instant()));
    }
  }

  /** Ends the warning about a proxy that now names its clients, so that no restart is needed. */
  public void noteNamedClient(String proxy) {
    current(Fault.HIDES_CLIENTS)
        .filter(sign -> sign.address().equals(proxy) && isOlder(sign, CORRECTED_AFTER))
        .ifPresent(sign -> signs.remove(Fault.HIDES_CLIENTS, sign));
  }

  /** Returns the proxy that has lately hidden a client's address, if there is one. */
  public Optional<String> hidingProxy() {
    return current(Fault.HIDES_CLIENTS).map(Sign::address);
  }

  List<String> warnings() {
    return Stream.of(Fault.values())
        .flatMap(fault -> current(fault).map(sign -> fault.text.formatted(sign.address())).stream())
        .toList();
  }

  private Optional<Sign> current(Fault fault) {
    return Optional.ofNullable(signs.get(fault)).filter(sign -> !isOlder(sign, KEPT_FOR));
  }

  private boolean isOlder(Sign sign, Duration age) {
    return sign.at().plus(age).isBefore(clock.instant());
  }
}
