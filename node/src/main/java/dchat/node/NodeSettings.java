package dchat.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import dchat.http.api.HttpSettings;
import dchat.node.StartException.BadSettings;
import dchat.raft.RaftSettings;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.service.AccountSettings;
import dchat.service.Subnet;
import dchat.storage.DataPlace;
import dchat.storage.PostgresSettings;
import dchat.tls.TlsFiles;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A node's settings, checked as a whole.
 *
 * @param data where its databases are
 * @param peers the other members, all with ids or all without; never this node
 * @param join base URLs of nodes whose cluster to join, without a trailing slash; never this node's
 *     own
 * @param founder whether this is one of the initial members: it has nothing to join, or the peers
 *     include it. A node that joins has no peers
 * @param observer whether the node keeps a full copy without ever voting
 * @param http where to listen for clients
 * @param clientUrl base URL for clients, without a trailing slash
 * @param raft where peers reach this node
 * @param raftBind where to listen for peers
 * @param announced this node's IP address, to be told to the others at each start; empty if names
 *     in DNS are enough
 * @param presence where peers reach this node's member of Pekko Cluster
 * @param presenceBind where to listen for Pekko Cluster
 * @param consensus timing and limits of Raft
 * @param clients rules and limits of the HTTP interface
 * @param accounts rules of accounts and sessions
 * @param peerTls keys for the connections between nodes; empty for none
 * @param clientTls keys for HTTPS; empty for plain HTTP
 * @param tlsReloadEvery how often to check for changed key files
 * @param logLevel as Logback names it
 * @param logOutput format of the log
 * @param drainFor how long a stopping node keeps answering while it reports that it isn't ready
 * @param forgetObserversAfter how long an observer may be silent before it is removed
 * @param finishRequestsWithin how long a stopping node waits for requests in progress
 * @param stopWithin how long stopping may take before the process is terminated
 * @param config the complete configuration, resolved
 */
record NodeSettings(
    NodeId id,
    String clusterName,
    DataPlace data,
    List<Peer> peers,
    List<URI> join,
    boolean founder,
    boolean observer,
    HostPort http,
    String clientUrl,
    HostPort raft,
    HostPort raftBind,
    Optional<InetAddress> announced,
    HostPort presence,
    HostPort presenceBind,
    RaftSettings consensus,
    HttpSettings clients,
    AccountSettings accounts,
    Optional<TlsFiles> peerTls,
    Optional<TlsFiles> clientTls,
    Duration tlsReloadEvery,
    String logLevel,
    LogSettings logOutput,
    Duration drainFor,
    Duration forgetObserversAfter,
    Duration finishRequestsWithin,
    Duration stopWithin,
    Config config) {
  private static final Pattern CLUSTER_NAME = Pattern.compile("[A-Za-z0-9_.-]{1,64}");

  /** Added to the raft port, so that several nodes on one machine need no further setting. */
  private static final int PRESENCE_OFFSET = 1_000;

  private static final String FROM_PEERS = "from-peers";
  private static final Set<String> LOG_LEVELS = Set.of("error", "warn", "info", "debug", "trace");

  /**
   * @throws BadSettings if something is missing, malformed or contradictory
   */
  static NodeSettings from(Config config) {
    try {
      NodeId id = id(config);
      HostPort http = address(config, "dchat.http.host", "dchat.http.port");
      HostPort raft = raft(config, id);
      HostPort raftBind = raftBind(config, raft);
      HostPort presence = presence(config, raft);
      HostPort presenceBind = presence(config, raftBind);
      refuseClash(http, raft, raftBind, presenceBind);
      refuseHastyStop(config);
      requirePauses(config);
      Optional<TlsFiles> peerTls = tls(config, "dchat.raft.tls", true);
      refuseOpenPeerPort(config, raftBind, peerTls);
      Optional<TlsFiles> clientTls = tls(config, "dchat.http.tls", false);
      String scheme = clientTls.isPresent() ? "https" : "http";
      String clientUrl = clientUrl(config, scheme, http, raft);
      List<Peer> named = namedPeers(config, id, raft);
      List<URI> join = join(config, scheme, clientUrl);
      boolean founder = join.isEmpty() || named.stream().anyMatch(peer -> peer.raft().equals(raft));
      boolean observer = config.getBoolean("dchat.node.observer");
      if (observer && founder) {
        throw new BadSettings(
            "an observer joins a running cluster: --observer needs --join, or dchat.node.join");
      }
      return new NodeSettings(
          id,
          clusterName(config),
          data(config, id),
          founder ? named.stream().filter(peer -> !peer.raft().equals(raft)).toList() : List.of(),
          join,
          founder,
          observer,
          http,
          clientUrl,
          raft,
          raftBind,
          announced(config),
          presence,
          presenceBind,
          checked(() -> RaftSettings.from(config.getConfig("dchat.raft"))),
          checked(() -> HttpSettings.from(http(config, observer))),
          checked(() -> AccountSettings.from(config.getConfig("dchat.accounts"))),
          peerTls,
          clientTls,
          config.getDuration("dchat.node.tls-reload-every"),
          logLevel(config),
          logOutput(config),
          config.getDuration("dchat.node.drain-for"),
          config.getDuration("dchat.node.forget-observers-after"),
          config.getDuration("dchat.node.finish-requests-within"),
          config.getDuration("dchat.node.stop-within"),
          config);
    } catch (ConfigException e) {
      throw new BadSettings(NodeConfig.oneLine(e), e);
    }
  }

  /** Returns this node as a member of its cluster. */
  Member as(Member.Suffrage suffrage) {
    return new Member(id, raft.toString(), Optional.of(clientUrl), suffrage);
  }

  /** Returns this node as it joins a running cluster. */
  Member asNewcomer() {
    return as(observer ? Member.Suffrage.OBSERVER : Member.Suffrage.LEARNER);
  }

  private static NodeId id(Config config) {
    String id = config.getString("dchat.node.id");
    if (id.isEmpty()) {
      throw new BadSettings("the node needs an id: use --id node0, or set dchat.node.id");
    }
    return named("dchat.node.id", () -> new NodeId(id));
  }

  private static String clusterName(Config config) {
    String name = config.getString("dchat.node.cluster-name");
    if (!CLUSTER_NAME.matcher(name).matches()) {
      throw new BadSettings(
          "dchat.node.cluster-name: '"
              + name
              + "' must be 1 to 64 characters of A-Z a-z 0-9 _ . -");
    }
    return name;
  }

  private static HostPort address(Config config, String hostKey, String portKey) {
    String host = config.getString(hostKey);
    int port = config.getInt(portKey);
    return named(hostKey + " and " + portKey, () -> new HostPort(host, port));
  }

  /**
   * Returns the raft address. All nodes can share one list of peers, because each finds its own
   * address there.
   */
  private static HostPort raft(Config config, NodeId self) {
    if (!config.getString("dchat.raft.host").equals(FROM_PEERS)) {
      return address(config, "dchat.raft.host", "dchat.raft.port");
    }
    return texts(config, "dchat.node.peers")
        .map(text -> named("dchat.node.peers", () -> Peer.parse(text)))
        .filter(peer -> peer.id().filter(self::equals).isPresent())
        .map(Peer::raft)
        .findFirst()
        .orElseThrow(
            () ->
                new BadSettings(
                    "dchat.raft.host is from-peers, but dchat.node.peers has no " + self));
  }

  private static HostPort raftBind(Config config, HostPort raft) {
    String host = config.getString("dchat.raft.bind-host");
    int port = config.getInt("dchat.raft.bind-port");
    return named(
        "dchat.raft.bind-host and dchat.raft.bind-port",
        () -> new HostPort(host.isEmpty() ? raft.host() : host, port == 0 ? raft.port() : port));
  }

  private static Optional<InetAddress> announced(Config config) {
    String text = config.getString("dchat.raft.announce-ip");
    Optional<InetAddress> address = Subnet.address(text);
    if (!text.isEmpty() && address.isEmpty()) {
      throw new BadSettings(
          "dchat.raft.announce-ip: '" + text + "' must be an IP address such as 10.0.0.1");
    }
    return address;
  }

  /** An observer always forwards commands, so that its clients can stay connected to it. */
  private static Config http(Config config, boolean observer) {
    Config http = config.getConfig("dchat.http");
    return observer ? http.withValue("not-leader", ConfigValueFactory.fromAnyRef("forward")) : http;
  }

  private static HostPort presence(Config config, HostPort raft) {
    int port = config.getInt("dchat.presence.port");
    return named(
        "dchat.presence.port",
        () -> new HostPort(raft.host(), port == 0 ? raft.port() + PRESENCE_OFFSET : port));
  }

  private static void refuseClash(
      HostPort http, HostPort raft, HostPort raftBind, HostPort presenceBind) {
    if (presenceBind.port() == raftBind.port() || presenceBind.port() == http.port()) {
      throw new BadSettings(
          "dchat.presence.port is %d, but dchat.%s.port already uses that port"
              .formatted(
                  presenceBind.port(), presenceBind.port() == http.port() ? "http" : "raft"));
    }
    if (raft.isEveryInterface()) {
      throw new BadSettings(
          "dchat.raft.host "
              + raft.host()
              + " isn't an address that peers can reach; set dchat.raft.bind-host to it instead");
    }
    if (http.port() == raftBind.port()
        && (http.host().equals(raftBind.host())
            || http.isEveryInterface()
            || raftBind.isEveryInterface())) {
      throw new BadSettings("dchat.http.port and dchat.raft.port are both " + http.port());
    }
  }

  private static void refuseOpenPeerPort(Config config, HostPort raftBind, Optional<TlsFiles> tls) {
    if (tls.isEmpty() && !raftBind.isLoopback() && !config.getBoolean("dchat.raft.insecure")) {
      throw new BadSettings(
          "the port for peers, %s, is open to other machines, which could read and change the chat without TLS:"
                  .formatted(raftBind)
              + " turn dchat.raft.tls on (conf/README.md shows how to create the keys), or set"
              + " dchat.raft.insecure = yes if only the nodes can use this network");
    }
  }

  private static void refuseHastyStop(Config config) {
    Duration courtesies =
        config
            .getDuration("dchat.node.drain-for")
            .plus(config.getDuration("dchat.node.finish-requests-within"));
    if (config.getDuration("dchat.node.stop-within").compareTo(courtesies) <= 0) {
      throw new BadSettings(
          "dchat.node.stop-within must be longer than drain-for and finish-requests-within"
              + " together");
    }
  }

  /** Without these pauses, a task would be repeated all the time. */
  private static void requirePauses(Config config) {
    for (String key : List.of("ask-peers-every", "tls-reload-every", "forget-observers-after")) {
      if (!config.getDuration("dchat.node." + key).isPositive()) {
        throw new BadSettings("dchat.node." + key + " must be positive");
      }
    }
  }

  private static DataPlace data(Config config, NodeId id) {
    String folder = config.getString("dchat.node.data");
    return switch (config.getString("dchat.storage.kind")) {
      case "sqlite" -> {
        try {
          yield new DataPlace.Folder(
              folder.isEmpty() ? Path.of("data", id.value()) : folder(folder));
        } catch (InvalidPathException e) {
          throw new BadSettings("dchat.node.data: '" + folder + "' isn't a path", e);
        }
      }
      case "postgres" -> {
        if (!folder.isEmpty()) {
          throw new BadSettings(
              "dchat.node.data is set, but with dchat.storage.kind = postgres there is no data"
                  + " folder");
        }
        yield new DataPlace.Postgres(
            checked(
                () ->
                    PostgresSettings.from(config.getConfig("dchat.storage.postgres"), id.value())));
      }
      case String other ->
          throw new BadSettings("dchat.storage.kind: '" + other + "' must be sqlite or postgres");
    };
  }

  /**
   * Replaces a tilde by the home folder, as a shell would. Earlier versions made a folder with that
   * name instead; if it exists, its data is still used.
   */
  private static Path folder(String text) {
    Path literal = Path.of(text);
    return text.startsWith("~/") && !Files.exists(literal)
        ? Path.of(System.getProperty("user.home"), text.substring(2))
        : literal;
  }

  private static List<Peer> namedPeers(Config config, NodeId self, HostPort raft) {
    List<Peer> named =
        texts(config, "dchat.node.peers")
            .map(text -> named("dchat.node.peers", () -> Peer.parse(text)))
            .toList();
    Map<HostPort, Peer> byAddress = new HashMap<>();
    Map<NodeId, Peer> byId = new HashMap<>();
    for (Peer peer : named) {
      Peer twin = byAddress.putIfAbsent(peer.raft(), peer);
      if (twin != null) {
        throw new BadSettings("dchat.node.peers has " + peer.raft() + " twice");
      }
      peer.id().ifPresent(id -> refuseTwin(id, byId.putIfAbsent(id, peer)));
      if (peer.id().filter(self::equals).isPresent() && !peer.raft().equals(raft)) {
        throw new BadSettings(
            "dchat.node.peers has this node, "
                + self
                + ", at "
                + peer.raft()
                + ", but it is at "
                + raft);
      }
      if (peer.raft().equals(raft) && !peer.id().map(self::equals).orElse(true)) {
        throw new BadSettings(
            "dchat.node.peers has " + peer + ", but that is the address of this node, " + self);
      }
    }
    if (byId.size() != 0 && byId.size() != named.size()) {
      throw new BadSettings(
          "dchat.node.peers contains some members with ids and some without: use one form for all");
    }
    return named;
  }

  private static void refuseTwin(NodeId id, Peer twin) {
    if (twin != null) {
      throw new BadSettings("dchat.node.peers has the id " + id + " twice");
    }
  }

  private static Optional<TlsFiles> tls(Config config, String path, boolean needsCa) {
    return checked(() -> TlsFiles.from(config.getConfig(path), path, needsCa));
  }

  private static List<URI> join(Config config, String scheme, String clientUrl) {
    List<URI> given = texts(config, "dchat.node.join").map(text -> nodeUrl(text, scheme)).toList();
    List<URI> others =
        given.stream().filter(url -> !url.equals(URI.create(clientUrl))).distinct().toList();
    if (others.isEmpty() && !given.isEmpty()) {
      throw new BadSettings("dchat.node.join contains only this node itself, " + clientUrl);
    }
    return others;
  }

  /** Parses a node's URL. The scheme and a trailing slash are optional. */
  private static URI nodeUrl(String text, String scheme) {
    try {
      URI url = new URI(text.contains("://") ? text : scheme + "://" + text);
      if (isHttp(url) && url.getHost() != null && Set.of("", "/").contains(url.getPath())) {
        return URI.create(url.getScheme().toLowerCase(Locale.ROOT) + "://" + url.getAuthority());
      }
    } catch (URISyntaxException e) {
      // Reported below.
    }
    throw new BadSettings(
        "dchat.node.join: '" + text + "' isn't the URL of a node, such as http://10.0.0.1:9000");
  }

  private static boolean isHttp(URI url) {
    return Set.of("http", "https")
        .contains(String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT));
  }

  /** Returns the elements of a list, or of a string with commas. */
  private static Stream<String> texts(Config config, String key) {
    Stream<String> texts =
        config.getValue(key).valueType() == ConfigValueType.STRING
            ? Stream.of(config.getString(key).split(","))
            : config.getStringList(key).stream();
    return texts.map(String::strip).filter(text -> !text.isEmpty());
  }

  private static String clientUrl(Config config, String scheme, HostPort http, HostPort raft) {
    String url = config.getString("dchat.http.client-url");
    if (url.isEmpty()) {
      return scheme
          + "://"
          + (http.isEveryInterface() ? raft.host() : http.host())
          + ":"
          + http.port();
    }
    try {
      URI parsed = new URI(url);
      if (!isHttp(parsed) || parsed.getHost() == null) {
        throw new BadSettings("dchat.http.client-url: '" + url + "' isn't an http or https URL");
      }
      if (scheme.equals("https") && !parsed.getScheme().equalsIgnoreCase(scheme)) {
        throw new BadSettings(
            "dchat.http.client-url: '" + url + "' isn't https, but dchat.http.tls.enabled is on");
      }
    } catch (URISyntaxException e) {
      throw new BadSettings("dchat.http.client-url: '" + url + "' isn't a URL", e);
    }
    // Clients compare these addresses, and browsers write the scheme in small letters.
    String small = url.replaceFirst("^(?i)http", "http").replaceFirst("^(?i)https:", "https:");
    return small.endsWith("/") ? small.substring(0, small.length() - 1) : small;
  }

  private static String logLevel(Config config) {
    String level = config.getString("dchat.node.log-level");
    if (!LOG_LEVELS.contains(level)) {
      throw new BadSettings(
          "dchat.node.log-level: '" + level + "' must be error, warn, info, debug or trace");
    }
    return level;
  }

  private static LogSettings logOutput(Config config) {
    String format = config.getString("dchat.node.log-format");
    return switch (format) {
      case "text" -> LogSettings.TEXT;
      case "json" -> LogSettings.JSON;
      default ->
          throw new BadSettings("dchat.node.log-format: '" + format + "' must be text or json");
    };
  }

  private static <T> T named(String key, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw new BadSettings(key + ": " + e.getMessage(), e);
    }
  }

  /** For values whose error messages already contain the key. */
  private static <T> T checked(Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw new BadSettings(e.getMessage(), e);
    }
  }
}
