package dchat.node.join;

import dchat.lifecycle.JoinedCluster;
import dchat.node.config.FirstStartMarker;
import dchat.node.config.NodeSettings;
import dchat.node.config.Peer;
import dchat.node.config.StartException.InTheWay;
import dchat.node.config.StatefulSet;
import dchat.node.join.NodeClient.View;
import dchat.raft.cluster.Member;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the cluster that a node without data should join. Asks the given nodes until one answers
 * with the support of a majority. This happens before the data folder is created, so a wrong
 * address or name leaves no files behind.
 */
public final class JoinLookup {
  private static final Logger log = LoggerFactory.getLogger(JoinLookup.class);

  private final NodeSettings settings;
  private final NodeClient pages;
  private final Backoff pace =
      new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5), RandomGenerator.getDefault());

  JoinLookup(NodeSettings settings, NodeClient pages) {
    this.settings = settings;
    this.pages = pages;
  }

  /**
   * Retries until it finds the cluster, or until this node may help to found it.
   *
   * @throws InTheWay if there is a cluster that this node can't join
   */
  private Optional<JoinedCluster> find() {
    log.info("{} asks {} for their cluster", settings.id(), settings.join());
    while (true) {
      List<String> reasons = new ArrayList<>();
      for (URI node : settings.join()) {
        switch (pages.look(node).join()) {
          case View.Cluster(var name, var standing) -> {
            refuseIfForeign(node, name);
            standing.members().forEach(member -> refuseIfInTheWay(node, member));
            return Optional.of(standing.without(settings.id()));
          }
          case View.Nothing(var reason) -> reasons.add(node + " " + reason);
        }
      }
      // The servers that a node once joined may be gone, but the leader knows where the node is.
      if (FirstStartMarker.isUsedUp(settings) && !settings.observer() || mayFound(reasons)) {
        return Optional.empty();
      }
      String all = String.join("; ", reasons);
      if (pace.isWorthLogging(all)) {
        log.warn("{} can't join yet and keeps trying: {}", settings.id(), all);
      }
      pause(pace.next());
    }
  }

  /**
   * The other pods of a StatefulSet found a cluster only with a first pod that expects them. That
   * pod may be starting from a backup, and two empty pods would be a majority without it.
   *
   * @param reasons receives why not
   */
  private boolean mayFound(List<String> reasons) {
    if (!settings.founder()) {
      return false;
    }
    StatefulSet set = settings.statefulSet().orElseThrow();
    Optional<Peer> first =
        settings.peers().stream().filter(p -> p.id().filter(set::isFirstPod).isPresent()).findAny();
    if (first.isEmpty()) {
      return true;
    }
    String scheme = settings.clientTls().isPresent() ? "https" : "http";
    URI node =
        URI.create(
            "%s://%s:%d".formatted(scheme, first.get().raft().host(), settings.http().port()));
    switch (pages.lookLocally(node).join()) {
      case View.Cluster cluster when cluster.lists(settings.id()) -> {
        return true;
      }
      case View.Cluster cluster -> reasons.add(node + " has a cluster without this node");
      case View.Nothing(var reason) -> reasons.add(node + " " + reason);
    }
    return false;
  }

  /**
   * For an initial member without data: asks once whether the cluster runs without it. If so, the
   * node was removed and must join like any other node. As an initial member, it would wait for the
   * others forever.
   *
   * @throws InTheWay if the address belongs to another cluster
   */
  Optional<JoinedCluster> findIfRemoved() {
    for (URI node : settings.join()) {
      if (pages.look(node).join() instanceof View.Cluster cluster) {
        refuseIfForeign(node, cluster.name());
        return cluster.lists(settings.id()) ? Optional.empty() : Optional.of(cluster.standing());
      }
    }
    return Optional.empty();
  }

  private void refuseIfForeign(URI node, String cluster) {
    if (!cluster.equals(settings.clusterName())) {
      throw new InTheWay(
          "can't join: %s belongs to cluster %s, not to %s; to join it, use --cluster-name %s"
              .formatted(node, cluster, settings.clusterName(), cluster));
    }
  }

  private void refuseIfInTheWay(URI node, Member member) {
    boolean sameId = member.id().equals(settings.id());
    boolean sameAddress = member.raftAddress().equals(settings.raft().toString());
    // An observer may return at another address, and another node may now use its old address.
    boolean bothObserve = member.isObserver() && settings.observer();
    if (sameId && !sameAddress && !bothObserve) {
      throw new InTheWay(
          "can't join: %s is already a member at %s, not at %s; choose another --id, or remove it first (./dchat cluster remove %s --node %s)"
              .formatted(
                  settings.id(), member.raftAddress(), settings.raft(), settings.id(), node));
    }
    if (sameAddress && !sameId && !member.isObserver()) {
      throw new InTheWay(
          "can't join: %s is the address of member %s".formatted(settings.raft(), member.id()));
    }
  }

  private static void pause(Duration length) {
    try {
      Thread.sleep(length);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InTheWay("was interrupted while looking for its cluster", e);
    }
  }

  /** Returns the cluster to join, if the settings ask for it and the node has no data. */
  public static Optional<JoinedCluster> findIfAsked(
      NodeSettings settings, Optional<SSLContext> trust, boolean withoutData) {
    if (settings.join().isEmpty() || !withoutData) {
      return Optional.empty();
    }
    try (NodeClient pages = new NodeClient(trust, settings.clients().adminToken())) {
      var lookup = new JoinLookup(settings, pages);
      boolean asksOnce = settings.founder() && settings.statefulSet().isEmpty();
      return asksOnce ? lookup.findIfRemoved() : lookup.find();
    }
  }
}
