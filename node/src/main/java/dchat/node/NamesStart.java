package dchat.node;

import dchat.acme.AcmeSettings;
import dchat.acme.Renewal;
import dchat.http.api.HttpSettings;
import dchat.node.config.NodeSettings;
import dchat.raft.cluster.RaftStatus;
import dchat.service.HostLookup;
import dchat.service.Jobs;
import dchat.service.PeerCalls;
import dchat.service.PublicNames;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Starts what keeps the node's public names usable: their lookup, exchange and certificate. */
final class NamesStart {
  private NamesStart() {}

  static PublicNames start(
      ActorSystem<?> system,
      Jobs jobs,
      NodeSettings settings,
      NodeTls tls,
      Supplier<RaftStatus> status,
      PeerCalls peers) {
    Optional<Renewal> renewal =
        tls.acme().map(acme -> renewal(system, acme, settings, tls, status, peers));
    var own = new OwnName(settings, tls.clients(), renewal, HostLookup::system);
    var names = new PublicNames(status, peers, own);
    if (settings.clients().publicHost().isPresent()) {
      Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
      // Separately, because a lookup or an order can hang for a while.
      jobs.every("DNS lookup", Duration.ZERO, PublicNames.EXCHANGE_EVERY, blocking, own::look);
      jobs.every(
          "node names", Duration.ZERO, PublicNames.EXCHANGE_EVERY, blocking, names::exchange);
      renewal.ifPresent(
          orders -> jobs.every("ACME", Duration.ZERO, orders.pause(), blocking, orders::look));
    }
    return names;
  }

  private static Renewal renewal(
      ActorSystem<?> system,
      AcmeSettings acme,
      NodeSettings settings,
      NodeTls tls,
      Supplier<RaftStatus> status,
      PeerCalls peers) {
    HttpSettings http = settings.clients();
    var names =
        new Renewal.Names(
            HttpSettings.hostOf(http.publicHost().orElseThrow()),
            http.nodeAuthority(settings.id().value()).map(HttpSettings::hostOf),
            http.hasChosenNodeHost());
    return Renewal.start(
        system,
        acme,
        names,
        http.host(),
        "https://" + http.publicHost().orElseThrow(),
        tls.clients().orElseThrow(),
        status,
        peers);
  }
}
