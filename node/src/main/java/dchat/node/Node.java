package dchat.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dchat.http.api.AdminToken;
import dchat.lifecycle.JoinedCluster;
import dchat.lifecycle.Lifecycle;
import dchat.node.config.HostPort;
import dchat.node.config.NodeSettings;
import dchat.node.config.OwnAddress;
import dchat.node.config.StartException;
import dchat.node.config.StartException.InTheWay;
import dchat.node.join.JoinLookup;
import dchat.node.kubernetes.ReplicaCount;
import dchat.raft.cluster.NodeId;
import dchat.storage.DataFolder;
import dchat.storage.DataPlace;
import dchat.storage.Identity;
import dchat.storage.NodeData;
import dchat.storage.StorageException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.remote.RemoteTransportException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node: its data and its actor system, started and stopped in the right order. */
public final class Node {
  /** Must be the same on all nodes, because it is part of the addresses between peers. */
  static final String SYSTEM_NAME = "dchat";

  private static final Logger log = LoggerFactory.getLogger(Node.class);

  private final NodeSettings settings;
  private final NodeData data;
  private final Lifecycle lifecycle;
  private final ActorSystem<NodeGuardian.Command> system;
  private final CompletableFuture<Done> stopped = new CompletableFuture<>();

  private Node(
      NodeSettings settings,
      NodeData data,
      Lifecycle lifecycle,
      ActorSystem<NodeGuardian.Command> system) {
    this.lifecycle = lifecycle;
    this.settings = settings;
    this.data = data;
    this.system = system;
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "tell when it has ended",
        () -> {
          // Returns the end of the shutdown that is under way.
          shutdown.runAll(shutdown.getShutdownReason().get()).thenAccept(stopped::complete);
          return CompletableFuture.completedFuture(Done.getInstance());
        });
  }

  /**
   * Starts a node. Returns when its actors run, before the node has found its peers or a leader. A
   * node that joins a running cluster first waits until it has found that cluster.
   *
   * @throws StartException.BadSettings if its keys or certificates can't be used
   * @throws InTheWay if a port is in use, its certificate isn't valid now, or the cluster won't
   *     admit it
   * @throws StorageException if its data can't be used
   */
  public static Node start(NodeSettings settings) {
    NodeTls tls = NodeTls.load(settings, InstantSource.system());
    checkAddresses(settings, HostPort::port);
    Lifecycle lifecycle = Lifecycle.resume(new RepairablePlace(settings));
    Optional<JoinedCluster> found =
        lifecycle
            .formerCluster()
            .or(() -> JoinLookup.findIfAsked(settings, tls.trust(), settings.data().isNew()));
    NodeData data = settings.data().open(identity(settings));
    try {
      Bootstrap origin = Bootstrap.of(settings, tls, data, lifecycle, found);
      return new Node(
          settings,
          data,
          lifecycle,
          ActorSystem.create(
              NodeGuardian.create(
                  settings,
                  tls,
                  data,
                  origin,
                  adminToken(settings),
                  config -> PeerListener.setup(config, tls.peers())),
              SYSTEM_NAME,
              PeerListener.setup(actorConfig(settings, data), tls.peers())));
    } catch (RemoteTransportException e) {
      data.close();
      throw new InTheWay(e.getMessage(), e);
    } catch (Exception e) {
      // Pekko also throws checked exceptions, although it doesn't declare them.
      data.close();
      throw e;
    }
  }

  /**
   * Runs the checks of {@link #start} that take none of its ports, change no file and contact no
   * server, so the node may be running. Throws the same exceptions.
   */
  static void check(NodeSettings settings) {
    NodeTls.read(settings, InstantSource.system(), Optional.empty());
    checkAddresses(settings, _ -> 0);
    if (settings.data() instanceof DataPlace.Folder(Path folder)) {
      DataFolder.check(folder, identity(settings));
    }
    settings.statefulSet().map(ReplicaCount::inPod).ifPresent(ReplicaCount::close);
  }

  private static Identity identity(NodeSettings settings) {
    return new Identity(settings.id().value(), settings.clusterName());
  }

  /** Returns the configured token, or otherwise the one in this node's data folder. */
  static Optional<AdminToken> adminToken(NodeSettings settings) {
    Optional<AdminToken> configured = settings.clients().adminToken();
    if (configured.isPresent()) {
      return configured;
    }
    return switch (settings.data()) {
      case DataPlace.Folder(Path folder) -> {
        try {
          yield Optional.of(AdminToken.keptIn(folder));
        } catch (IllegalArgumentException e) {
          throw new InTheWay(e.getMessage(), e);
        }
      }
      case DataPlace.Postgres postgres -> {
        log.warn(
            "{} has no admin token, so it refuses to change members or create backups. To allow"
                + " that, put the same token in a file on all nodes and set DCHAT_ADMIN_TOKEN_FILE"
                + " or dchat.http.admin-token-file.",
            settings.id());
        yield Optional.empty();
      }
    };
  }

  Lifecycle lifecycle() {
    return lifecycle;
  }

  ActorSystem<?> system() {
    return system;
  }

  NodeId id() {
    return settings.id();
  }

  /** Stops the node: first the requests, then the actors, then the databases. */
  public void stop(StopReason reason) {
    CoordinatedShutdown.get(system).runAll(reason);
  }

  /**
   * Waits until everything has stopped for any reason, then closes the databases. Doesn't wait for
   * parts of Pekko that don't end in time; then only a new process can start the node again.
   *
   * @return why it stopped
   */
  public StopReason awaitEnd() {
    CompletableFuture.anyOf(system.getWhenTerminated().toCompletableFuture(), stopped).join();
    StopReason reason = reason();
    if (!(reason instanceof StopReason.Failed)) {
      CrashCount.recordStop(settings.data());
    }
    data.close();
    switch (reason) {
      case StopReason.Asked(String by) -> log.info("{} stopped ({})", settings.id(), by);
      case StopReason.Contradicted(String why, var cluster) ->
          log.warn("{} stopped: {}", settings.id(), why);
      case StopReason.Outvoted(String why, var cluster) ->
          log.warn("{} stopped: {}", settings.id(), why);
      case StopReason.Failed(String why) -> log.error("{} stopped: {}", settings.id(), why);
    }
    boolean endsProcess = reason instanceof StopReason.Asked || reason instanceof StopReason.Failed;
    if (endsProcess || endsSoon()) {
      return reason;
    }
    log.error("{} can't start again in this process, because a part doesn't end", settings.id());
    return new StopReason.Failed("a part doesn't end");
  }

  /** On a busy machine, parts of Pekko may end late. */
  private boolean endsSoon() {
    return system
        .getWhenTerminated()
        .toCompletableFuture()
        .thenApply(terminated -> true)
        .completeOnTimeout(false, 30, TimeUnit.SECONDS)
        .join();
  }

  private StopReason reason() {
    Optional<CoordinatedShutdown.Reason> reason =
        CoordinatedShutdown.get(system).getShutdownReason();
    return reason
        .filter(StopReason.class::isInstance)
        .map(StopReason.class::cast)
        .orElseGet(() -> new StopReason.Failed("its actor system has ended; see the log above"));
  }

  private static Config actorConfig(NodeSettings settings, NodeData data) {
    return ConfigFactory.parseMap(
            Map.of(
                "pekko.remote.artery.canonical.hostname",
                settings.raft().host(),
                "pekko.remote.artery.canonical.port",
                settings.raft().port(),
                "pekko.remote.artery.bind.hostname",
                settings.raftBind().host(),
                "pekko.remote.artery.bind.port",
                settings.raftBind().port(),
                "pekko.remote.artery.transport",
                settings.peerTls().isPresent() ? "tls-tcp" : "tcp"))
        .withFallback(
            ConfigFactory.parseMap(data.journal().slick(), "storage")
                .atPath("pekko-persistence-jdbc.shared-databases.slick"))
        .withFallback(settings.config());
  }

  /**
   * Checks the ports before the data folder is opened, so that a wrong port changes nothing. Also
   * logs the warnings about the settings.
   *
   * @param port chooses the port to try at an address; 0 for any free one
   */
  private static void checkAddresses(NodeSettings settings, ToIntFunction<HostPort> port) {
    checkAddress("http", settings.http(), port);
    checkAddress("raft", settings.raftBind(), port);
    checkAddress("presence", settings.presenceBind(), port);
    OwnAddress.warning(settings).ifPresent(log::warn);
    settings.heap().warning().ifPresent(log::warn);
  }

  private static void checkAddress(String use, HostPort address, ToIntFunction<HostPort> port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(
          new InetSocketAddress(InetAddress.getByName(address.host()), port.applyAsInt(address)));
    } catch (UnknownHostException e) {
      throw new InTheWay("can't listen for " + use + " at " + address + ": unknown host", e);
    } catch (IOException e) {
      throw new InTheWay("can't listen for " + use + " at " + address + ": " + e.getMessage(), e);
    }
  }
}
