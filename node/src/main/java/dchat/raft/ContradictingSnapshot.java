package dchat.raft;

import dchat.raft.cluster.NodeId;

/**
 * A leader's snapshot that has another entry at {@code index} than this node has committed. That
 * leader's heartbeats don't show this, so it is remembered for the rest of its term.
 */
record ContradictingSnapshot(NodeId leader, long term, long index) {

  boolean isFromSenderOf(PeerMessage message) {
    return leader.equals(message.from()) && term == message.term();
  }
}
