package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClusterStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One partition of a demo, from the cut to the healing. It asks the nodes what happens. */
final class PartitionRun {
  private final DemoCluster cluster;
  private final ClusterClient client;
  private final Partition observed;
  private final long cutAt;
  private long droppedBefore;
  private boolean hasRejoined;

  /** Cuts the network between these nodes and the others. */
  PartitionRun(DemoCluster cluster, ClusterClient client, List<String> side) {
    this.cluster = cluster;
    this.client = client;
    observed = new Partition(side, cluster.ids(), cluster.ledStatus(client));
    cluster.cut(observed.minority());
    cutAt = System.nanoTime();
    look();
  }

  Optional<DemoNode> oldLeader() {
    return observed.oldLeader().flatMap(cluster::node);
  }

  private List<ClusterStatus> look() {
    List<ClusterStatus> states = cluster.states(client);
    observed.observe(states, Duration.ofNanos(System.nanoTime() - cutAt));
    return states;
  }

  /** Returns whether the old leader has stepped down and the other side has a leader. */
  boolean hasSettled() {
    look();
    return observed.isSettled(cluster.hasMajority());
  }

  String describe() {
    look();
    return observed.describe();
  }

  void heal() throws IOException {
    look();
    observed.onHealing();
    try {
      droppedBefore = dropped();
    } finally {
      cluster.cut(List.of());
    }
  }

  /** Returns whether the minority's running nodes follow a leader again, and have its entries. */
  boolean hasRejoined() {
    hasRejoined = observed.hasRejoined(look(), cluster.alive());
    return hasRejoined;
  }

  String describeHealing() throws IOException {
    // Until the old leader has rejoined, it may drop further entries.
    boolean isFinal = hasRejoined && oldLeader().filter(DemoNode::isAlive).isPresent();
    return observed.describeHealing(
        isFinal ? Optional.of(dropped() - droppedBefore) : Optional.empty());
  }

  private long dropped() throws IOException {
    return oldLeader().isPresent() ? oldLeader().get().droppedEntries() : 0;
  }
}
