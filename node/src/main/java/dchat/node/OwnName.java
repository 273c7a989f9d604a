package dchat.node;

import static dchat.http.api.HttpSettings.hostOf;

import dchat.acme.Renewal;
import dchat.http.api.HttpSettings;
import dchat.node.config.NodeSettings;
import dchat.service.HostLookup;
import dchat.service.NodeName;
import dchat.tls.Credentials;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds out whether this node has a public name at which clients can reach it. Thread-safe. */
final class OwnName implements Supplier<NodeName> {
  private final NodeSettings settings;
  private final HttpSettings http;
  private final Optional<Credentials> keys;
  private final Optional<Renewal> renewal;
  private final HostLookup dns;
  private final Optional<String> authority;

  private volatile NodeName latest;

  /** Clients keep a name while this node's own DNS server is away. Used by one thread at a time. */
  private boolean hasResolved;

  OwnName(
      NodeSettings settings,
      Optional<Credentials> keys,
      Optional<Renewal> renewal,
      HostLookup dns) {
    this.settings = settings;
    this.keys = keys;
    this.renewal = renewal;
    this.dns = dns;
    http = settings.clients();
    authority = http.nodeAuthority(settings.id().value());
    latest = NodeName.unknown(origins());
  }

  @Override
  public NodeName get() {
    return latest;
  }

  /** Looks the names up again. Blocks. Needs a public host. */
  synchronized void look() {
    String common = hostOf(http.publicHost().orElseThrow());
    boolean isWanted = http.hasChosenNodeHost() || renewal.isPresent();
    boolean isDirect =
        !http.hasNoNodeHost() && (isWanted || covers(common) && http.trustedProxies().isEmpty());
    List<InetAddress> shared = isDirect ? dns.addresses(common) : List.of();
    Optional<String> name = authority.filter(any -> isDirect).map(HttpSettings::hostOf);
    List<InetAddress> own = name.map(dns::addresses).orElse(List.of());
    hasResolved |= !own.isEmpty();
    boolean isUsable = hasResolved && name.filter(this::isPresented).isPresent();
    // Debian's /etc/hosts gives a machine's own name a loopback address.
    boolean isHidden = isLoopback(own) && !isLoopback(shared);
    latest =
        new NodeName(
            isUsable ? url(authority.orElseThrow()) : "",
            origins(),
            isDirect ? problem(name, own) : "",
            isWanted,
            isHidden ? List.of() : texts(own.stream()),
            isDirect ? ownAddresses(own, shared, isHidden) : List.of(),
            texts(shared.stream()),
            renewal.map(Renewal::trouble).orElse(""),
            renewal.filter(Renewal::keepsFailing).isPresent());
  }

  private String problem(Optional<String> name, List<InetAddress> addresses) {
    if (name.isEmpty()) {
      return "its id can't be part of a host name";
    }
    if (addresses.isEmpty()) {
      return name.get() + " has no DNS record";
    }
    return isPresented(name.get()) ? "" : "its certificate doesn't include " + name.get();
  }

  /** Doesn't depend on DNS, because clients come back as soon as a restarted node listens. */
  private List<String> origins() {
    Optional<String> former =
        http.publicHost()
            .filter(any -> http.formerPort() > 0)
            .map(common -> hostOf(common) + ":" + http.formerPort());
    Optional<String> own =
        authority.filter(name -> http.hasChosenNodeHost() || covers(hostOf(name)));
    return Stream.of(http.publicHost(), former, own)
        .flatMap(Optional::stream)
        .map(this::url)
        .toList();
  }

  /** Without TLS on the node, a name was chosen for plain HTTP or for a proxy on this machine. */
  private boolean isPresented(String name) {
    return keys.isEmpty() || covers(name);
  }

  private boolean covers(String name) {
    String common = hostOf(http.publicHost().orElseThrow());
    return keys.filter(shown -> shown.presentsOneCertificateFor(common, name)).isPresent();
  }

  /** Behind NAT, only its name tells a node's public address. Elsewhere, that may be outdated. */
  private List<String> ownAddresses(
      List<InetAddress> ofName, List<InetAddress> shared, boolean isNameHidden) {
    List<InetAddress> all = new ArrayList<>(dns.addresses(settings.raft().host()));
    if (all.stream().allMatch(InetAddress::isSiteLocalAddress)) {
      ofName.stream().filter(one -> !one.isSiteLocalAddress() && !isNameHidden).forEach(all::add);
    }
    try {
      NetworkInterface.networkInterfaces()
          .flatMap(NetworkInterface::inetAddresses)
          .filter(one -> !one.isLoopbackAddress() && !one.isLinkLocalAddress())
          .forEach(all::add);
    } catch (SocketException e) {
      return List.of();
    }
    return isNameHidden && Collections.disjoint(all, shared) ? List.of() : texts(all.stream());
  }

  private String url(String hostAndPort) {
    String usualPort = http.publicScheme().equals("https") ? ":443$" : ":80$";
    return http.publicScheme() + "://" + hostAndPort.replaceFirst(usualPort, "");
  }

  private static boolean isLoopback(List<InetAddress> addresses) {
    return !addresses.isEmpty() && addresses.stream().allMatch(InetAddress::isLoopbackAddress);
  }

  private static List<String> texts(Stream<InetAddress> addresses) {
    return addresses.map(one -> one.getHostAddress().split("%")[0]).distinct().sorted().toList();
  }
}
