package dchat.client.demo;

import dchat.client.api.ClusterClient;
import dchat.client.api.cluster.ClusterStatus;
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
  private String whileCut = "";
  private long held;
  private long droppedBefore;
  private long commitAtHealing;

  /** Cuts the network between these nodes, which must be a minority, and the others. */
  PartitionRun(DemoCluster cluster, ClusterClient client, List<String> minority) {
    this.cluster = cluster;
    this.client = client;
    observed = new Partition(minority, cluster.nodes().size(), cluster.ledStatus(client));
    cluster.cut(minority);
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
    commitAtHealing = look().stream().mapToLong(ClusterStatus::commitIndex).max().orElse(0);
    whileCut = observed.commits();
    held = observed.uncommitted();
    try {
      droppedBefore = dropped();
    } finally {
      cluster.cut(List.of());
    }
  }

  /** Returns whether the minority's running nodes follow a leader again, and have its entries. */
  boolean hasRejoined() {
    List<ClusterStatus> states = cluster.states(client);
    long term = states.stream().mapToLong(ClusterStatus::term).max().orElse(0);
    List<String> rejoined =
        states.stream()
            .filter(s -> s.term() == term)
            .filter(s -> s.leader().isPresent() && s.appliedIndex() >= commitAtHealing)
            .map(ClusterStatus::node)
            .toList();
    return observed.minority().stream()
        .filter(cluster.alive()::contains)
        .allMatch(rejoined::contains);
  }

  /**
   * @param hasRejoined whether {@link #hasRejoined} was true; until then, entries may still go
   */
  String describeHealing(boolean hasRejoined) throws IOException {
    String text = "The network is healed." + whileCut;
    Optional<DemoNode> old = oldLeader().filter(node -> hasRejoined && node.isAlive());
    if (old.isEmpty()) {
      return text;
    }
    long dropped = dropped() - droppedBefore;
    String kept = held > dropped ? ", kept " + (held - dropped) + " that the majority had," : "";
    return "%s %s, the old leader, dropped %s%s and caught up."
        .formatted(text, old.get().id(), Partition.entries(dropped), kept);
  }

  private long dropped() throws IOException {
    return oldLeader().isPresent() ? oldLeader().get().droppedEntries() : 0;
  }
}
