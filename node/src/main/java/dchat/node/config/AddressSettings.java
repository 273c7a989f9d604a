package dchat.node.config;

import static dchat.node.config.StartException.BadSettings.named;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueType;
import dchat.net.Subnet;
import dchat.node.config.StartException.BadSettings;
import dchat.raft.cluster.NodeId;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads and checks the settings that say where this node and the others are. */
final class AddressSettings {
  /** Added to the raft port, so that several nodes on one machine need no further setting. */
  private static final int PRESENCE_OFFSET = 1_000;

  private static final String FROM_PEERS = "from-peers";

  private AddressSettings() {}

  static HostPort of(Config config, String hostKey, String portKey) {
    String host = config.getString(hostKey);
    int port = config.getInt(portKey);
    return named(hostKey + " and " + portKey, () -> new HostPort(host, port));
  }

  /**
   * Returns the raft address. All nodes can share one list of peers, because each finds its own
   * address there.
   */
  static HostPort raft(Config config, NodeId self) {
    if (!config.getString("dchat.raft.host").equals(FROM_PEERS)) {
      return of(config, "dchat.raft.host", "dchat.raft.port");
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

  static HostPort raftBind(Config config, HostPort raft) {
    String host = config.getString("dchat.raft.bind-host");
    int port = config.getInt("dchat.raft.bind-port");
    return named(
        "dchat.raft.bind-host and dchat.raft.bind-port",
        () -> new HostPort(host.isEmpty() ? raft.host() : host, port == 0 ? raft.port() : port));
  }

  static Optional<InetAddress> announced(Config config) {
    String text = config.getString("dchat.raft.announce-ip");
    Optional<InetAddress> address = Subnet.address(text);
    if (!text.isEmpty() && address.isEmpty()) {
      throw new BadSettings(
          "dchat.raft.announce-ip: '" + text + "' must be an IP address such as 10.0.0.1");
    }
    return address;
  }

  static HostPort presence(Config config, HostPort raft) {
    int port = config.getInt("dchat.presence.port");
    return named(
        "dchat.presence.port",
        () -> new HostPort(raft.host(), port == 0 ? raft.port() + PRESENCE_OFFSET : port));
  }

  static void refuseClash(HostPort http, HostPort raft, HostPort raftBind, HostPort presenceBind) {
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

  static List<Peer> namedPeers(Config config, NodeId self, HostPort raft) {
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

  static List<URI> join(Config config, String scheme, String clientUrl) {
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

  static String clientUrl(Config config, String scheme, HostPort http, HostPort raft) {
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
}
