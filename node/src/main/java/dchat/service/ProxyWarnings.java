package dchat.service;

import dchat.net.PrivateNetworks;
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

  private static final int MANY_PEOPLE = 5;
  private static final int MAX_SOURCES = 20_000;
  private static final Duration PEOPLE_KEPT_FOR = Duration.ofDays(1);

  /** What is wrong. Every user may read the texts, which take the address. */
  public enum Fault {
    HIDES_CLIENTS(
        "The proxy at %s doesn't pass on its clients' addresses, so they share one rate limit. In"
            + " HAProxy, add `option forwardfor`. In nginx, add `proxy_set_header X-Forwarded-For"
            + " $proxy_add_x_forwarded_for;`. A TCP forwarder can do neither: see the manual."),
    UNTRUSTED(
        "If %s is your proxy, add `dchat.http.trusted-proxies += \"%1$s\"` to each node's"
            + " configuration. Until then, its clients share one rate limit."),
    SHARED(
        "Many people seem to share one address, so one visitor's wrong passwords can lock them all"
            + " out. The log has that address. Only if it belongs to your tunnel or CDN, add it to"
            + " `dchat.http.trusted-proxies`. Every proxy must append to X-Forwarded-For."),
    LOCKED_OUT(
        "Sign-ins from a private or shared address were refused after too many wrong passwords."
            + " The log has that address. If it is a proxy's, all its clients were locked out.");

    private final String text;

    Fault(String text) {
      this.text = text;
    }
  }

  private record Sign(String address, Instant at) {}

  private record Source(String address, boolean isRelay) {}

  private record Visit(long account, Instant at) {}

  /** The latest few people from each source, the newest first. */
  private final Map<Source, List<Visit>> visits = new ConcurrentHashMap<>();

  private final Map<Fault, Sign> signs = new ConcurrentHashMap<>();
  private final InstantSource clock;

  public ProxyWarnings(InstantSource clock) {
    this.clock = clock;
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

  /**
   * Records a person's request, and warns if many come through one relay.
   *
   * @param isRelay whether the address may be that of a proxy, tunnel or CDN
   */
  public void notePerson(String address, long account, boolean isRelay) {
    if (visits.size() > MAX_SOURCES) {
      visits.clear();
    }
    var source = new Source(address, isRelay);
    Stream<Visit> others = recent(source).filter(visit -> visit.account() != account);
    List<Visit> latest =
        Stream.concat(Stream.of(new Visit(account, clock.instant())), others)
            .limit(MANY_PEOPLE)
            .toList();
    // A concurrent visit may be lost, which only delays the warning.
    visits.put(source, latest);
    if (isRelay && latest.size() == MANY_PEOPLE && current(Fault.HIDES_CLIENTS).isEmpty()) {
      note(Fault.SHARED, address);
    }
  }

  private Stream<Visit> recent(Source source) {
    Instant since = clock.instant().minus(PEOPLE_KEPT_FOR);
    return visits.getOrDefault(source, List.of()).stream().filter(one -> one.at().isAfter(since));
  }

  /** Warns that nobody can sign in from an address, if that may affect others than the guesser. */
  void noteLockout(String address) {
    if (PrivateNetworks.contain(address)
        || Stream.of(true, false).anyMatch(via -> recent(new Source(address, via)).count() > 1)) {
      note(Fault.LOCKED_OUT, address);
    }
  }

  /** Ends the warning about a proxy that now names its clients, so that no restart is needed. */
  public void noteNamedClient(String proxy) {
    current(Fault.HIDES_CLIENTS)
        .filter(sign -> sign.address().equals(proxy) && isOlder(sign, CORRECTED_AFTER))
        .ifPresent(sign -> signs.remove(Fault.HIDES_CLIENTS, sign));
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
