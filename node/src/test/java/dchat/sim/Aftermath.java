package dchat.sim;

import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Faults that only show their effect if nothing else goes wrong for a while. So some runs end with
 * one of them, after the cluster has recovered from all others.
 */
final class Aftermath {
  /** A node's clock may run at half speed. */
  private static final Duration BOUND = Duration.ofSeconds(30);

  /** On slow lines, a stuck leader waits for many long election timeouts. */
  private static final int ROUND_TRIPS = 200;

  private static final Duration SEVERAL_ELECTIONS = Duration.ofSeconds(4);

  private final SimulatedCluster cluster;
  private final Simulation simulation;

  Aftermath(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.simulation = cluster.simulation();
  }

  /**
   * @param history receives the commands that are sent meanwhile
   */
  void run(History history, FaultInjector faults) {
    int draw = simulation.random("aftermath").nextInt(8);
    if (cluster.wasSetBack() || !hasThreeVotersThatCount()) {
      return;
    }
    ScriptedFaults scripts = new ScriptedFaults(cluster, history);
    switch (draw) {
      case 0 -> entriesOfTheLeaderAreLost(history);
      case 1 -> allButTheLeaderLoseTheirDisks();
      case 2 -> scripts.formerLeaderReturnsWithLongerLog();
      case 3 -> scripts.deposedLeaderIsAskedToRead();
      case 4 -> scripts.followerRestartsBeforeItsAnswerArrives();
      case 5 -> scripts.formerLeaderForwardsBeforeItsLogIsRepaired();
      default -> minorityFailsForGood(history, faults);
    }
  }

  /** Former members and a chat begun alone are left out, because they may have data, too. */
  private boolean hasThreeVotersThatCount() {
    Optional<RaftStatus> leading = cluster.leader().flatMap(SimulatedNode::status);
    List<SimulatedNode> nodes = cluster.nodes();
    return nodes.size() >= 3
        && leading.isPresent()
        && leading.get().membership().members().size() == nodes.size()
        && nodes.stream().allMatch(node -> counts(node, leading.get()));
  }

  private static boolean counts(SimulatedNode node, RaftStatus leading) {
    return leading.membership().isVoter(node.id())
        && leading.membership().recordsDisks()
        && leading.membership().counts(node.id(), Optional.of(node.diskId()));
  }

  /** Its heartbeats still arrive, as with an entry that is too large to be sent. */
  private void entriesOfTheLeaderAreLost(History history) {
    cluster.loseEntriesOf(cluster.leader().orElseThrow().id());
    Client client = new Client(cluster, history, "stuck", 0, false);
    long acknowledged = history.acknowledged();
    client.start();
    require("another node leads and commits", () -> history.acknowledged() > acknowledged);
    client.stop();
  }

  /**
   * If a majority is healthy and connected, writes resume, whatever the other nodes do. Each leader
   * in turn joins the faulty minority, until that is as large as it can be.
   */
  private void minorityFailsForGood(History history, FaultInjector faults) {
    int tolerated = (cluster.nodes().size() - 1) / 2;
    Set<SimulatedNode> faulty = new LinkedHashSet<>();
    for (int round = 0; round <= tolerated; round++) {
      if (faulty.size() < tolerated) {
        cluster.leader().ifPresent(faulty::add);
      }
      faulty.forEach(faults::harmForGood);
      // The first answers may have been on their way before the fault.
      long goal = history.acknowledged() + 5;
      Client client = new Client(cluster, history, "majority" + round, 0, false);
      client.stayWithWorkingNode();
      client.start();
      require("the healthy majority acknowledges writes", () -> history.acknowledged() >= goal);
      client.stop();
    }
  }

  private void allButTheLeaderLoseTheirDisks() {
    SimulatedNode survivor = cluster.leader().orElseThrow();
    List<SimulatedNode> others = cluster.nodes().stream().filter(node -> node != survivor).toList();
    if (!others.stream().allMatch(node -> node.bootstrap().isVoter(survivor.id()))) {
      return;
    }
    cluster.suspendRules();
    survivor.crash(false);
    others.forEach(SimulatedNode::loseDisk);
    survivor.start();
    require(
        "the survivor has started",
        () -> survivor.status().filter(s -> s.appliedIndex() > 0).isPresent());
    others.forEach(SimulatedNode::start);
    require(
        "the survivor asks for a backup",
        () -> survivor.status().flatMap(RaftStatus::trouble).orElse("").contains("dchat backup"));
    simulation.runFor(SEVERAL_ELECTIONS);
    cluster.nodes().forEach(node -> node.crash(true));
    others.forEach(SimulatedNode::start);
    if (simulation.runUntil(() -> cluster.leader().isPresent(), SEVERAL_ELECTIONS)) {
      throw new Violation("nodes that had met the survivor began a new chat");
    }
  }

  private void require(String what, BooleanSupplier condition) {
    Duration bound = BOUND.plus(cluster.network().longestRoundTrip().multipliedBy(ROUND_TRIPS));
    cluster.require(what, bound, condition);
  }
}
