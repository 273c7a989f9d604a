package dchat.http.events;

import java.time.Duration;

/**
 * The time over which this node's clients should spread their reconnects if it fails. A node
 * accepts connections in order, so a crowd that arrives at once would delay everybody who wants to
 * write. Only this node knows how large the crowd is, and it assumes that its peers are as fast as
 * itself.
 *
 * @param encrypted whether clients use HTTPS
 */
public record ReconnectSpread(boolean encrypted, int processors) {

  /** Fewer streams reconnect at once. */
  public static final int CROWD = 50;

  /**
   * Less than resuming a stream costs a node that has just started, because two nodes share the
   * crowd, and they pace their handshakes.
   */
  private static final Duration PLAIN = Duration.ofMillis(2);

  private static final Duration ENCRYPTED = Duration.ofMillis(6);

  /** The browser reports an outage after 13 s without events. */
  private static final Duration LONGEST = Duration.ofSeconds(8);

  /** Returns the time for this many streams, or 0. */
  long millis(int streams) {
    long work = (encrypted ? ENCRYPTED : PLAIN).toMillis() * streams;
    return streams < CROWD ? 0 : Math.min(LONGEST.toMillis(), work / processors);
  }
}
