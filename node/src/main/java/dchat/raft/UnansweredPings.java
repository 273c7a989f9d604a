package dchat.raft;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Notices that the connection to one peer is dead while the peer's own connection still works, as
 * after a firewall has forgotten one of them. Thread-safe.
 *
 * <p>A missing answer isn't enough, because either direction may be slow or full. The peer pings
 * every second, on the connection that also carries its answers. So if several of its pings arrive
 * without an answer, the way back isn't to blame. And this node's pings get extra time if they are
 * queued after a large message.
 */
final class UnansweredPings {
  /** Longer than TCP stalls on a working link. */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The rate that a large message is assumed to have at least: 64 kbit/s. */
  private static final long MIN_BYTES_PER_SECOND = 8_000;

  /**
   * A new connection may be slow to open on a busy machine, so it gets more time until it answers.
   */
  private static final int MAX_DOUBLINGS = 2;

  private OptionalLong sinceNanos = OptionalLong.empty();
  private int pingsOfPeer;
  private int doublings = 1;

  /** The largest message that may still be under way. */
  private long largestBytes;

  /** The newest ping. Its answer shows that all messages before it have arrived. */
  private long lastPing;

  private long largestBytesAfterPing;

  synchronized void sent(long bytes) {
    largestBytes = Math.max(largestBytes, bytes);
    largestBytesAfterPing = Math.max(largestBytesAfterPing, bytes);
  }

  synchronized void pinged(PeerMessage.Ping ping, long nowNanos) {
    lastPing = ping.sentNanos();
    largestBytesAfterPing = 0;
    if (sinceNanos.isEmpty()) {
      sinceNanos = OptionalLong.of(nowNanos);
      pingsOfPeer = 0;
    }
  }

  synchronized void received(PeerMessage message) {
    if (isAnswer(message)) {
      sinceNanos = OptionalLong.empty();
      doublings = 0;
      if (message instanceof PeerMessage.Pong pong && pong.pingSentNanos() == lastPing) {
        largestBytes = largestBytesAfterPing;
      }
    } else if (message instanceof PeerMessage.Ping) {
      pingsOfPeer++;
    }
  }

  private static boolean isAnswer(PeerMessage message) {
    return message instanceof PeerMessage.Pong
        || message instanceof PeerMessage.PreVoteReply
        || message instanceof PeerMessage.AppendAccepted
        || message instanceof PeerMessage.SnapshotChunkStored
        || message instanceof PeerMessage.ForwardedReply;
  }

  /** Returns whether the connection seems to be dead. */
  synchronized boolean areOverdue(long nowNanos) {
    if (sinceNanos.isEmpty()) {
      return false;
    }
    Duration timeout =
        TIMEOUT
            .multipliedBy(1L << doublings)
            .plusMillis(1000 * largestBytes / MIN_BYTES_PER_SECOND);
    boolean hasPeerWaited = pingsOfPeer + 1 >= timeout.dividedBy(RoundTrip.INTERVAL);
    return hasPeerWaited && nowNanos - sinceNanos.getAsLong() >= timeout.toNanos();
  }

  /** Returns whether the peer has ever answered on the present connection. */
  synchronized boolean hasConnectionWorked() {
    return doublings == 0;
  }

  synchronized void connectionReplaced() {
    doublings = Math.min(doublings + 1, MAX_DOUBLINGS);
    sinceNanos = OptionalLong.empty();
    largestBytes = 0;
    largestBytesAfterPing = 0;
  }
}
