package dchat.node;

import com.typesafe.config.Config;
import dchat.node.config.NodeSettings;
import dchat.presence.PeerReports;
import dchat.presence.Presence;
import dchat.presence.PresenceExchange;
import dchat.presence.PresenceSystem;
import dchat.raft.PeerConnections;
import dchat.raft.cluster.RaftStatus;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Starts the node's member of Pekko Cluster, and stops it with the node. */
final class PresenceStart {
  private PresenceStart() {}

  /**
   * @param connections to the other nodes' exchanges
   * @param systemSetup adds the keys for peers to an actor system's configuration
   */
  static Presence start(
      ActorContext<?> context,
      NodeSettings settings,
      Supplier<RaftStatus> status,
      PeerConnections connections,
      Function<Config, ActorSystemSetup> systemSetup) {
    Presence presence = new Presence(InstantSource.system());
    PeerReports reports = new PeerReports();
    var address =
        new PresenceSystem.Address(
            settings.presence().host(),
            settings.presence().port(),
            settings.presenceBind().host(),
            settings.presenceBind().port(),
            settings.peerTls().isPresent());
    context.spawn(
        PresenceExchange.create(
            settings.clusterName(), address.external(), status, reports, connections),
        PresenceExchange.NAME);
    PresenceSystem system =
        PresenceSystem.start(
            settings.id(), settings.observer(), address, status, reports, presence, systemSetup);
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(context.getSystem());
    // People count as online until their streams have been handed over.
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceRequestsDone(),
        "leave-pekko-cluster",
        () -> {
          system.leave();
          return CompletableFuture.completedFuture(Done.done());
        });
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
        "end-presence",
        () -> {
          system.close();
          return CompletableFuture.completedFuture(Done.done());
        });
    return presence;
  }
}
