package dchat.verification;

import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.verification.Difference.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers and logs the last difference of each member. A repair may take only seconds, so a
 * resolved difference stays for a day: someone should look at the disk.
 */
final class Differences {

  private static final Logger LOG = LoggerFactory.getLogger(Differences.class);
  private static final Duration KEEP_RESOLVED = Duration.ofDays(1);

  private final SortedMap<NodeId, Difference> byNode = new TreeMap<>();

  /**
   * Records a comparison that has a majority, or that won't get further reports.
   *
   * @param hasGivenUp the nodes that need no decision. Without a majority, only their own status
   *     says so
   */
  void record(long index, Comparison comparison, Predicate<NodeId> hasGivenUp, Instant now) {
    State state = comparison.hasMajority() ? State.REPAIRING : State.DISPUTED;
    comparison
        .differing()
        .forEach(
            (node, tables) -> {
              if (comparison.hasMajority() || !hasGivenUp.test(node)) {
                record(new Difference(node, tables, index, now, state));
              }
            });
    for (NodeId node : comparison.agreeing()) {
      Difference known = byNode.get(node);
      if (known != null && known.state() == State.DISPUTED) {
        // It was right all along.
        byNode.remove(node);
      } else if (known != null && known.state() == State.REPAIRING) {
        byNode.put(node, known.resolved());
        LOG.info("{} agrees with the majority again, at index {}", node, index);
      }
    }
  }

  /** A node that was outvoted stays so, even if the majority isn't there at the next comparison. */
  void record(Difference found) {
    Difference known = byNode.get(found.node());
    if (known != null && known.state() == State.REPAIRING && found.state() == State.DISPUTED) {
      return;
    }
    byNode.put(found.node(), found);
    if (known == null || !known.describe().equals(found.describe())) {
      LOG.error("{}", found.describe());
    }
  }

  /** Records what this node's stage says, unless a later comparison has shown the same. */
  void recall(Difference own) {
    Difference known = byNode.get(own.node());
    if (known == null || known.state() != own.state()) {
      byNode.remove(own.node());
      record(own);
    }
  }

  /**
   * An administrator has decided for this node's tables. The next comparison finds any node that
   * has missed it.
   */
  void trust(NodeId node) {
    byNode.values().removeIf(known -> known.state() == State.DISPUTED);
    byNode.remove(node);
  }

  /** Returns the differences that still matter, and forgets the others. */
  List<Difference> current(RaftStatus status, Instant now) {
    byNode
        .values()
        .removeIf(
            known ->
                known.state() == State.RESOLVED
                    ? known.noticedAt().plus(KEEP_RESOLVED).isBefore(now)
                    : !known.node().equals(status.self())
                        && status.membership().find(known.node()).isEmpty());
    return List.copyOf(byNode.values());
  }
}
