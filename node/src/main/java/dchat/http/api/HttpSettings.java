package dchat.http.api;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueType;
import dchat.chat.event.EventFeed;
import dchat.net.PrivateNetworks;
import dchat.net.Subnet;
import dchat.service.OutboundProxy;
import dchat.service.RateLimiter;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The settings under {@code dchat.http}. They are documented in {@code reference.conf}.
 *
 * @param port 0 for any free port
 * @param publicHost {@code host} or {@code host:port} that redirects lead to instead of the
 *     leader's own address
 * @param nodeHost as configured; see {@link #nodeAuthority}
 * @param formerPort a second port to listen on; 0 for none
 * @param adminToken the configured token, if any
 * @param allowedHosts names in lower case; {@code .example.org} for all its subdomains, {@code *}
 *     for all names
 * @param maxTextLength in Unicode characters
 * @param allowedOrigins other websites whose pages may use the chat
 * @param pageConnectsTo where the browser client may send requests to besides the members
 * @param hookTargets where webhooks may send messages
 * @param pushServices where notifications for closed browsers may be sent
 * @param pushContact a {@code mailto:} or {@code https:} address for the operators of push services
 * @param readyMaxLag in log entries
 */
public record HttpSettings(
    String host,
    int port,
    boolean forward,
    int redirectStatus,
    Optional<String> publicHost,
    String publicScheme,
    String nodeHost,
    int formerPort,
    int maxTextLength,
    int maxRequestBytes,
    Duration bodyTimeout,
    Duration proposeTimeout,
    Duration readTimeout,
    Optional<AdminToken> adminToken,
    MetricsReaders metricsWithoutToken,
    List<String> allowedHosts,
    List<String> allowedOrigins,
    List<String> pageConnectsTo,
    OutboundProxy outboundProxy,
    AllowedTargets hookTargets,
    AllowedTargets pushServices,
    Optional<String> pushContact,
    List<Subnet> trustedProxies,
    RequestRate limits,
    PersonRate personLimits,
    long readyMaxLag,
    Duration liveWithin,
    int maxConnections,
    int connectionsPerAddress,
    Events events) {

  /** Even encoded in UTF-8, this is well below the size limit for messages between nodes. */
  private static final int MAX_TEXT_LENGTH = 16_384;

  /** Stands for this machine's programs in {@code limits.exempt}. */
  private static final String LOCAL = "local";

  /**
   * The settings under {@code dchat.http.limits} for requests.
   *
   * @param perSecond 0 for no limit
   * @param exempt addresses without a limit
   * @param exemptsLocal whether programs on this machine have no limit either
   */
  public record RequestRate(int perSecond, int atOnce, List<Subnet> exempt, boolean exemptsLocal) {
    boolean exempts(InetAddress client, boolean mayBeLocal) {
      return exemptsLocal && mayBeLocal && client.isLoopbackAddress()
          || exempt.stream().anyMatch(network -> network.contains(client));
    }
  }

  /** The addresses whose direct requests for metrics need no token. */
  public enum MetricsReaders {
    NONE,
    PRIVATE,
    ANY;

    public boolean include(InetAddress address) {
      return switch (this) {
        case NONE -> false;
        case PRIVATE -> PrivateNetworks.contain(address);
        case ANY -> true;
      };
    }
  }

  /** Limits per person. They don't apply to addresses that are exempt from the request limits. */
  public record PersonRate(RateLimiter.Rate commands, long charactersPerHour) {}

  /**
   * The settings under {@code dchat.http.events}.
   *
   * @param heartbeatInterval time between two {@code cluster} events if nothing changes
   * @param gatherFor how long to collect further events for a reader that has just received some
   * @param stallTimeout how long a reader may accept no data before it is disconnected
   * @param feed limits of the memory that all streams share
   */
  public record Events(
      Duration heartbeatInterval,
      Duration gatherFor,
      Duration stallTimeout,
      int snapshotLines,
      int snapshotLinesPerRoom,
      EventFeed.Limits feed) {}

  /**
   * @param config the object at {@code dchat.http}
   * @throws IllegalArgumentException if a value isn't valid; the message is one line that names the
   *     key. {@link Config} reports missing keys and wrong types itself
   */
  public static HttpSettings from(Config config) {
    Config events = config.getConfig("events");
    List<String> exempt = config.getStringList("limits.exempt");
    return new HttpSettings(
        config.getString("host"),
        range(config, "port", 0, 65_535),
        oneOf(config, "not-leader", Set.of("redirect", "forward")).equals("forward"),
        Integer.parseInt(oneOf(config, "redirect-status", Set.of("302", "307"))),
        host(config, "public-host"),
        oneOf(config, "public-scheme", Set.of("http", "https")),
        nodeHost(config),
        range(config, "former-port", 0, 65_535),
        range(config, "max-text-length", 1, MAX_TEXT_LENGTH),
        Math.toIntExact(config.getMemorySize("max-request-size").toBytes()),
        config.getDuration("body-timeout"),
        config.getDuration("propose-timeout"),
        config.getDuration("read-timeout"),
        AdminToken.from(config),
        MetricsReaders.valueOf(
            oneOf(config, "metrics-without-token", Set.of("none", "private", "any"))
                .toUpperCase(Locale.ROOT)),
        allowedHosts(config),
        origins(config, "allowed-origins"),
        origins(config, "page-connects-to"),
        OutboundProxy.from(config),
        targets(config, "hooks.allowed-targets"),
        targets(config, "push.allowed-services"),
        pushContact(config),
        trustedProxies(config),
        new RequestRate(
            range(config, "limits.requests-per-second", 0, 1_000_000),
            range(config, "limits.requests-at-once", 1, 1_000_000),
            networks(exempt.stream().filter(one -> !one.equals(LOCAL)).toList(), "limits.exempt"),
            exempt.contains(LOCAL)),
        new PersonRate(
            new RateLimiter.Rate(
                range(config, "limits.commands-at-once", 1, 1_000_000),
                Duration.ofSeconds(1)
                    .dividedBy(range(config, "limits.commands-per-second", 1, 1_000_000))),
            config.getMemorySize("limits.text-per-hour").toBytes()),
        config.getLong("ready-max-lag"),
        config.getDuration("live-within"),
        range(config, "max-connections", 1, 1_000_000),
        range(config, "limits.connections-per-address", 1, 1_000_000),
        new Events(
            duration(events, "heartbeat-interval", 100, 10_000),
            duration(events, "gather-for", 0, 1_000),
            events.getDuration("stall-timeout"),
            range(events, "snapshot-lines", 0, 10_000),
            range(events, "snapshot-lines-per-room", 0, 10_000),
            new EventFeed.Limits(
                range(events, "ring-events", 1, 10_000_000),
                range(events, "ring-characters", 1, 1_000_000_000),
                range(events, "batch-characters", 1, 10_000_000))));
  }

  private static List<String> allowedHosts(Config config) {
    List<String> hosts =
        config.getValue("allowed-hosts").valueType() == ConfigValueType.STRING
            ? Stream.of(config.getString("allowed-hosts").split(","))
                .map(String::strip)
                .filter(host -> !host.isEmpty())
                .toList()
            : config.getStringList("allowed-hosts");
    for (String host : hosts) {
      if (!host.matches("\\*|\\.?[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*")) {
        throw new IllegalArgumentException(
            "dchat.http.allowed-hosts takes names such as chat.example.org, without scheme, port"
                + " and path, not '"
                + host
                + "'");
      }
    }
    return hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).toList();
  }

  private static List<String> origins(Config config, String key) {
    List<String> origins = config.getStringList(key);
    for (String origin : origins) {
      if (!origin.matches("https?://[a-z0-9.-]+(:[0-9]{1,5})?")) {
        throw new IllegalArgumentException(
            "%s takes addresses such as https://tools.example.org, without a path, not '%s'"
                .formatted(path(config, key), origin));
      }
    }
    return origins;
  }

  private static AllowedTargets targets(Config config, String key) {
    return AllowedTargets.of("dchat.http." + key, config.getStringList(key));
  }

  private static List<Subnet> trustedProxies(Config config) {
    String own = config.getString("proxy.address");
    List<String> ofSetup = own.isEmpty() ? List.of() : List.of(own);
    return Stream.of(networks(config, "trusted-proxies"), networks(ofSetup, "proxy.address"))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Subnet> networks(Config config, String key) {
    return networks(config.getStringList(key), key);
  }

  private static List<Subnet> networks(List<String> texts, String key) {
    try {
      return texts.stream().map(Subnet::parse).toList();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("dchat.http." + key + ": " + e.getMessage(), e);
    }
  }

  private static Duration duration(Config config, String key, long minMillis, long maxMillis) {
    Duration value = config.getDuration(key);
    if (value.toMillis() < minMillis || value.toMillis() > maxMillis) {
      throw new IllegalArgumentException(
          "%s must be %d to %d ms, not %d ms"
              .formatted(path(config, key), minMillis, maxMillis, value.toMillis()));
    }
    return value;
  }

  /** Returns whether the address is that of a trusted proxy. */
  public boolean isProxy(InetAddress address) {
    for (Subnet proxy : trustedProxies) {
      if (proxy.contains(address)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the public host as a URL, without a slash at its end. */
  public Optional<String> publicUrl() {
    return publicHost.map(name -> publicScheme + "://" + name);
  }

  /** Returns the public host without its port, unless only this machine can open it. */
  public Optional<String> publicName() {
    return publicHost.map(HttpSettings::hostOf).filter(name -> !Subnet.isLoopback(name));
  }

  /** Returns whether the administrator has given this node a public name. */
  public boolean hasChosenNodeHost() {
    return !nodeHost.isEmpty() && !hasNoNodeHost();
  }

  /** Returns whether the administrator wants clients to use only the public host. */
  public boolean hasNoNodeHost() {
    return nodeHost.equals("off");
  }

  /** Returns the host, perhaps with a port, at which people may reach the node with this id. */
  public Optional<String> nodeAuthority(String id) {
    if (!nodeHost.isEmpty()) {
      return Optional.of(nodeHost).filter(chosen -> hasChosenNodeHost());
    }
    return publicHost.flatMap(common -> defaultNodeHost(id, common));
  }

  /** Returns {@code ID.COMMON}, or empty if that isn't a host name. */
  public static Optional<String> defaultNodeHost(String id, String common) {
    return id.matches("(?i)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?") && !common.matches("\\[.*|[0-9.:]+")
        ? Optional.of((id + "." + common).toLowerCase(Locale.ROOT))
        : Optional.empty();
  }

  /** Removes the port from a public host. */
  public static String hostOf(String hostAndPort) {
    return hostAndPort.replaceFirst(":[0-9]+$", "");
  }

  private static String nodeHost(Config config) {
    String host = host(config, "node-host").orElse("").toLowerCase(Locale.ROOT);
    if (!Set.of("", "off").contains(host) && config.getString("public-host").isEmpty()) {
      throw new IllegalArgumentException("dchat.http.node-host needs dchat.http.public-host");
    }
    return host;
  }

  private static Optional<String> host(Config config, String key) {
    String host = config.getString(key);
    if (host.isEmpty()) {
      return Optional.empty();
    }
    if (!host.matches("[A-Za-z0-9._-]+(:[0-9]{1,5})?|\\[[0-9a-fA-F:.]+](:[0-9]{1,5})?")) {
      throw new IllegalArgumentException(
          "dchat.http.%s must be a host or host:port without scheme and path, not '%s'"
              .formatted(key, host));
    }
    return Optional.of(host);
  }

  private static Optional<String> pushContact(Config config) {
    String contact = config.getString("push.contact").strip();
    if (!contact.matches("|(mailto:[!-~&&[^@]]+@|https://)[\\w-]+\\.[!-~&&[^@]]+")) {
      throw new IllegalArgumentException(
          "dchat.http.push.contact must be an address such as mailto:ops@example.org or"
              + " https://example.org, not '"
              + contact
              + "'");
    }
    return Optional.of(contact).filter(given -> !given.isEmpty());
  }

  private static int range(Config config, String key, int min, int max) {
    int value = config.getInt(key);
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          "%s must be %d to %d, not %d".formatted(path(config, key), min, max, value));
    }
    return value;
  }

  private static String oneOf(Config config, String key, Set<String> allowed) {
    String value = config.getString(key);
    if (!allowed.contains(value)) {
      throw new IllegalArgumentException(
          "%s must be one of %s, not '%s'"
              .formatted(
                  path(config, key), String.join(", ", allowed.stream().sorted().toList()), value));
    }
    return value;
  }

  private static String path(Config config, String key) {
    return "dchat.http." + (config.hasPath("ring-events") ? "events." : "") + key;
  }
}
