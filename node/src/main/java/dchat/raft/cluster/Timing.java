package dchat.raft.cluster;

import java.time.Duration;
import java.util.Map;

/**
 * The election timeouts that a node uses, and the measurements behind them.
 *
 * @param roundTrips from this node to each other member that answers
 */
public record Timing(
    Duration electionTimeoutMin, Duration electionTimeoutMax, Map<NodeId, Duration> roundTrips) {

  /** Copies the map, because other threads read it. */
  public Timing {
    roundTrips = Map.copyOf(roundTrips);
  }
}
