package dchat.raft;

import dchat.raft.cluster.NodeId;

/**
 * A leader's snapshot that disagrees with an entry that this node has committed at {@code index}.
 * Raft rules that out unless disks were rolled back. That leader's heartbeats don't show the
 * conflict, so it is remembered for the rest of its term.
 */
record ContradictingSnapshot(NodeId leader, long term, long index) {

  boolean isFromSenderOf(PeerMessage message) {
    return leader.equals(message.from()) && term == message.term();
  }
}
