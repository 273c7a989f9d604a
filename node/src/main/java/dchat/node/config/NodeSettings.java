package dchat.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import dchat.http.api.HttpSettings;
import dchat.node.config.StartException.BadSettings;
import dchat.raft.RaftSettings;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.NodeId;
import dchat.service.AccountSettings;
import dchat.service.HeapPlan;
import dchat.service.MailSettings;
import dchat.service.OutboundProxy;
import dchat.storage.DataPlace;
import dchat.storage.PostgresSettings;
import dchat.tls.TlsFiles;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.settings.ServerSettings;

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
 * @param statefulSet the StatefulSet whose replicas the members follow
 * @param http where to listen for clients
 * @param clientUrl base URL for clients, without a trailing slash
 * @param raft where peers reach this node
 * @param raftBind where to listen for peers
 * @param announced this node's IP address, to be told to the others at each start; empty if names
 *     in DNS are enough
 * @param presence where peers reach this node's member of Pekko Cluster
 * @param presenceBind where to listen for Pekko Cluster
 * @param heap how the heap is divided. The next three contain its values, and {@code config}
 *     doesn't
 * @param consensus timing and limits of Raft
 * @param clients rules and limits of the HTTP interface
 * @param accounts rules of accounts and sessions
 * @param mail empty without a mail server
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
public record NodeSettings(
    NodeId id,
    String clusterName,
    DataPlace data,
    List<Peer> peers,
    List<URI> join,
    boolean founder,
    boolean observer,
    Optional<StatefulSet> statefulSet,
    HostPort http,
    String clientUrl,
    HostPort raft,
    HostPort raftBind,
    Optional<InetAddress> announced,
    HostPort presence,
    HostPort presenceBind,
    HeapPlan heap,
    RaftSettings consensus,
    HttpSettings clients,
    AccountSettings accounts,
    Optional<MailSettings> mail,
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

  private static final Set<String> LOG_LEVELS = Set.of("error", "warn", "info", "debug", "trace");

  /**
   * @throws BadSettings if something is missing, malformed or contradictory
   */
  public static NodeSettings from(Config config) {
    try {
      NodeId id = id(config);
      HostPort http = AddressSettings.of(config, "dchat.http.host", "dchat.http.port");
      HostPort raft = AddressSettings.raft(config, id);
      HostPort raftBind = AddressSettings.raftBind(config, raft);
      HostPort presence = AddressSettings.presence(config, raft);
      HostPort presenceBind = AddressSettings.presence(config, raftBind);
      AddressSettings.refuseClash(http, raft, raftBind, presenceBind);
      refuseHastyStop(config);
      requirePauses(config);
      readLateSettings(config);
      Optional<TlsFiles> peerTls = tls(config, "dchat.raft.tls", true);
      refuseOpenPeerPort(config, raftBind, peerTls);
      Optional<TlsFiles> clientTls = tls(config, "dchat.http.tls", false);
      String scheme = clientTls.isPresent() ? "https" : "http";
      String clientUrl = AddressSettings.clientUrl(config, scheme, http, raft);
      List<Peer> named = AddressSettings.namedPeers(config, id, raft);
      List<URI> join = AddressSettings.join(config, scheme, clientUrl);
      boolean founder = join.isEmpty() || named.stream().anyMatch(peer -> peer.raft().equals(raft));
      boolean observer = config.getBoolean("dchat.node.observer");
      if (observer && founder) {
        throw new BadSettings(
            "an observer joins a running cluster: --observer needs --join, or dchat.node.join");
      }
      HeapPlan heap = HeapPlan.of(config, Runtime.getRuntime().maxMemory());
      Config fitted = heap.settings().withFallback(config);
      HttpSettings clients = checked(() -> HttpSettings.from(http(fitted, observer)));
      return new NodeSettings(
          id,
          clusterName(config),
          data(config, id),
          founder ? named.stream().filter(peer -> !peer.raft().equals(raft)).toList() : List.of(),
          join,
          founder,
          observer,
          StatefulSet.from(config, id, join),
          http,
          clientUrl,
          raft,
          raftBind,
          AddressSettings.announced(config),
          presence,
          presenceBind,
          heap,
          checked(() -> RaftSettings.from(fitted.getConfig("dchat.raft"))),
          clients,
          checked(
              () ->
                  AccountSettings.from(
                      fitted.getConfig("dchat.accounts"),
                      OutboundProxy.from(config.getConfig("dchat.http")))),
          checked(() -> MailSettings.from(config.getConfig("dchat.mail"), clients.publicUrl())),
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
  public Member as(Member.Suffrage suffrage) {
    return new Member(id, raft.toString(), Optional.of(clientUrl), suffrage);
  }

  /** Returns this node as it joins a running cluster. */
  public Member asNewcomer() {
    return as(observer ? Member.Suffrage.OBSERVER : Member.Suffrage.LEARNER);
  }

  private static NodeId id(Config config) {
    String id = config.getString("dchat.node.id");
    if (id.isEmpty()) {
      throw new BadSettings("the node needs an id: use --id node0, or set dchat.node.id");
    }
    return BadSettings.named("dchat.node.id", () -> new NodeId(id));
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

  /** An observer always forwards commands, so that its clients can stay connected to it. */
  private static Config http(Config config, boolean observer) {
    Config http = config.getConfig("dchat.http");
    return observer ? http.withValue("not-leader", ConfigValueFactory.fromAnyRef("forward")) : http;
  }

  private static void refuseOpenPeerPort(Config config, HostPort raftBind, Optional<TlsFiles> tls) {
    if (tls.isEmpty() && !raftBind.isLoopback() && !config.getBoolean("dchat.raft.insecure")) {
      throw new BadSettings(
          "the port for peers, %s, is open to other machines, which could read and change the chat without TLS:"
                  .formatted(raftBind)
              + " turn dchat.raft.tls on (`dchat manual install/manual` shows how to create the"
              + " keys), or set dchat.raft.insecure = yes if only the nodes can use this network");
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

  /** A mistake in these would otherwise show only after the data has been opened. */
  private static void readLateSettings(Config config) {
    config.getBoolean("dchat.raft.nat");
    BadSettings.named(
        "dchat.http.idle-timeout, or a limit for headers", () -> ServerSettings.create(config));
  }

  /** Without these pauses, a task would be repeated all the time. */
  private static void requirePauses(Config config) {
    for (String key :
        List.of(
            "ask-peers-every",
            "tls-reload-every",
            "forget-observers-after",
            "verify-every",
            "warn-of-absence-after")) {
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
              folder.isEmpty() ? Path.of("data", id.value()) : DataPath.of(folder));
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

  private static Optional<TlsFiles> tls(Config config, String path, boolean needsCa) {
    return checked(() -> TlsFiles.from(config.getConfig(path), path, needsCa));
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

  /** For values whose error messages already contain the key. */
  private static <T> T checked(Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw new BadSettings(e.getMessage(), e);
    }
  }
}
