package dchat.node;

import dchat.lifecycle.JoinedCluster;
import org.apache.pekko.actor.CoordinatedShutdown;

/** Why a node stops. */
public sealed interface StopReason extends CoordinatedShutdown.Reason {

  /** The node was asked to stop, by SIGTERM or SIGINT. No other reason gives exit code 0. */
  record Asked(String by) implements StopReason {}

  /**
   * The node's committed entries contradict the chat's, because disks were set back. It continues
   * without data.
   */
  record Contradicted(String why, JoinedCluster cluster) implements StopReason {}

  /**
   * The node's tables are wrong, and the cluster no longer needs its vote. It continues without
   * data.
   *
   * @param cluster where it gets the majority's state. Its configuration may name no other node
   */
  record Outvoted(String why, JoinedCluster cluster) implements StopReason {}

  /** The node can't continue. */
  record Failed(String why) implements StopReason {}
}
