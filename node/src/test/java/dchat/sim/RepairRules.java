package dchat.sim;

import dchat.lifecycle.Stage;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.verification.Difference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The invariants of verification and repair. Unlike the nodes, this class knows whose tables are
 * correct. {@link StageModel} checks what a node concludes from its own knowledge.
 */
final class RepairRules {
  private static final int MAX_LOOKS_UNSTORED = 80;

  private final SimulatedCluster cluster;
  private final Map<NodeId, Integer> unstored = new HashMap<>();

  /** The nodes that have warned about their own tables, and haven't seen a majority since. */
  private final Set<NodeId> warned = new HashSet<>();

  private final Set<NodeId> copiedAside = new HashSet<>();
  private final Set<NodeId> overruled = new HashSet<>();
  private final Map<NodeId, Long> outvotedAtNanos = new HashMap<>();
  private final Map<NodeId, Long> stoppedAtNanos = new HashMap<>();
  private final Set<NodeId> correct = new HashSet<>();

  /** The nodes that needed no snapshot when they were trusted. */
  private final Set<NodeId> trustedInTime = new HashSet<>();

  /** Whether damage has become the truth, because no voter was left to contradict it. */
  private boolean isHopeless;

  private int repairs;
  private int unnoticedSpreads;

  RepairRules(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns how often data was set aside or copied aside. */
  int repairs() {
    return repairs;
  }

  /** Returns how often a snapshot spread damage before its sender or receiver knew of it. */
  int unnoticedSpreads() {
    return unnoticedSpreads;
  }

  boolean isHopeless() {
    return isHopeless;
  }

  /** Takes note of the warnings that administrators see now. */
  void look(SimulatedNode node, SimulatedLife life) {
    // A node can't remember what its full disk can't store.
    boolean warns =
        life.status().differences().stream()
            .anyMatch(it -> it.node().equals(node.id()) && it.state() != Difference.State.RESOLVED);
    boolean owesWrite = node.isUp() && !node.isHalted() && !life.isStored();
    int waited = owesWrite && !node.disk().isFull() ? unstored.getOrDefault(node.id(), 0) + 1 : 0;
    unstored.put(node.id(), waited);
    require(waited < MAX_LOOKS_UNSTORED, node.id() + " has stopped trying to store its stage");
    if (warns && !node.disk().isFull() && life.isStored()) {
      warned.add(node.id());
    }
    boolean agrees =
        life.status().latest().stream()
            .anyMatch(latest -> latest.comparison().agreeing().contains(node.id()));
    if (agrees && !warns) {
      warned.remove(node.id());
      copiedAside.remove(node.id());
    }
  }

  /** An administrator has decided, so no earlier warning binds a node. */
  void onDecision(SimulatedNode trusted) {
    warned.clear();
    cluster.nodes().forEach(node -> overruled.add(node.id()));
    isHopeless |= !trusted.state().isCorrect();
    List<SimulatedNode> senders = cluster.leader().map(List::of).orElse(cluster.nodes());
    if (senders.stream().noneMatch(sender -> needsSnapshot(trusted.id(), sender))) {
      trustedInTime.add(trusted.id());
    }
  }

  /**
   * Returns whether a node has missed a compaction since it was trusted, so that only an outvoted
   * leader could bring it up to date. The manual lists this among the limits of repairs.
   */
  boolean isTrustedNodeStranded() {
    return cluster
        .leader()
        .filter(leader -> leader.life().stage() instanceof Stage.Outvoted)
        .filter(leader -> trustedInTime.stream().anyMatch(id -> needsSnapshot(id, leader)))
        .isPresent();
  }

  private boolean needsSnapshot(NodeId node, SimulatedNode leader) {
    return cluster.safety().needsSnapshot(node, leader.id());
  }

  // --- nothing automatic overwrites the last correct copy

  void reached(SimulatedNode node, CrashPoint point) {
    NodeId id = node.id();
    node.life().model().snapshots().reached(point);
    switch (point) {
      case SNAPSHOT_OPENED -> {
        look(node, node.life());
        require(
            isHopeless || node.state().isCorrect() || !warned.contains(id),
            id + " sends damaged tables, although it knows of a dispute");
      }
      case BEFORE_INSTALL -> {
        if (node.state().isCorrect() && node.state().lastAppliedIndex() > 0) {
          correct.add(id);
        } else {
          correct.remove(id);
        }
      }
      case AFTER_INSTALL -> {
        if (!node.state().isCorrect() && !copiedAside.contains(id)) {
          unnoticedSpreads++;
          require(
              !correct.contains(id) || !warned.contains(id),
              id + " has overwritten its correct tables, although it knows of a dispute");
        }
      }
      default -> {}
    }
  }

  void onCopiedAside(SimulatedNode node) {
    repairs++;
    copiedAside.add(node.id());
  }

  void onSetAside(SimulatedNode node) {
    repairs++;
    warned.remove(node.id());
    copiedAside.remove(node.id());
    trustedInTime.remove(node.id());
    outvotedAtNanos.remove(node.id());
  }

  // --- correct tables are never outvoted

  void onConfirmed(SimulatedNode node) {
    isHopeless |= !node.state().isCorrect() && knowsNoCorrectVoter(node);
  }

  private boolean knowsNoCorrectVoter(SimulatedNode node) {
    return node.status()
        .map(status -> status.membership().voters())
        .filter(all -> all.stream().noneMatch(it -> cluster.node(it.id()).state().isCorrect()))
        .isPresent();
  }

  void onStage(SimulatedNode node, String stage) {
    // The majority that ends a dispute may be gone before the next look. StageModel checks it.
    if (stage.isEmpty()) {
      warned.remove(node.id());
    }
    if (stage.contains("outvoted") && !outvotedAtNanos.containsKey(node.id())) {
      outvotedAtNanos.put(node.id(), cluster.simulation().nowNanos());
      // An observer may see the voters agree on their damage before any of them does.
      require(
          isHopeless
              || knowsNoCorrectVoter(node)
              || node.state().wasEverDamaged()
              || overruled.contains(node.id()),
          node.id() + " has correct tables, but was outvoted");
    }
  }

  // --- nothing automatic takes away a quorum

  void onCrash(SimulatedNode node) {
    stoppedAtNanos.put(node.id(), cluster.simulation().nowNanos());
  }

  void onStopsForRepair(SimulatedNode node, RaftStatus status) {
    if (status.membership().isVoter(node.id())) {
      requireQuorumWithout(node.id(), status.membership());
    }
  }

  /** A voter that dies after the repair has begun is bad luck, not a mistake. */
  void onLeaderChangesMembers(Membership before, Membership after) {
    for (Member voter : before.voters()) {
      if (after.find(voter.id()).filter(it -> it.hasRetired(voter.disk().orElse(""))).isPresent()) {
        requireQuorumWithout(voter.id(), after);
      }
    }
  }

  private void requireQuorumWithout(NodeId leaving, Membership members) {
    long begun = outvotedAtNanos.getOrDefault(leaving, cluster.simulation().nowNanos());
    List<NodeId> running =
        cluster.nodes().stream()
            .filter(node -> node.isUp() || stoppedAtNanos.getOrDefault(node.id(), 0L) >= begun)
            .map(SimulatedNode::id)
            .filter(id -> !id.equals(leaving))
            .toList();
    require(
        members.isMajority(running), leaving + " gives up its vote, and only " + running + " run");
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      cluster.simulation().fail(new Violation(otherwise));
    }
  }
}
