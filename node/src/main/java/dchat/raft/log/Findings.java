package dchat.raft.log;

import dchat.raft.cluster.NodeId;
import java.util.Optional;

/**
 * What a node has found out about its own data, and must still know after a restart.
 *
 * @param chatAt a peer that had a chat while this node's log was empty
 * @param copyOf the address of the node of which this one is a copy
 */
public record Findings(Optional<NodeId> chatAt, Optional<String> copyOf) {
  public static final Findings NONE = new Findings(Optional.empty(), Optional.empty());

  Findings withChatAt(NodeId peer) {
    return new Findings(Optional.of(peer), copyOf);
  }

  Findings asCopyOf(String address) {
    return new Findings(chatAt, Optional.of(address));
  }
}
