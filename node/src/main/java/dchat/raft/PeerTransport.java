package dchat.raft;

import dchat.raft.cluster.Member;

/**
 * Delivers messages to peers: at most once, in any order, and without confirmation. Must be
 * thread-safe.
 */
@FunctionalInterface
public interface PeerTransport {
  void send(Member to, PeerMessage message);

  /** Called for each message from a peer. It may show how to reach the peer. */
  default void heard(PeerMessage message) {}

  /**
   * Reports once when a peer's process has ended, as far as this node can tell. The report may be
   * late, missing or wrong.
   *
   * @param onEnded may run on any thread
   * @return ends the watch
   */
  default Runnable watch(Member peer, Runnable onEnded) {
    return () -> {};
  }

  /** COMPAT(0.12.0): translates a message that has arrived; see {@link Pings0120}. */
  default PeerMessage inCurrentForm(PeerMessage message) {
    return message;
  }
}
