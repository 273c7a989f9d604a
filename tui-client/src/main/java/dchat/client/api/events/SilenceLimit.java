package dchat.client.api.events;

import dchat.client.api.common.Timings;
import java.util.Arrays;

/**
 * Decides how long a stream may be silent before it is checked, from the last gaps between
 * heartbeats. A replaced stream counts as a gap too. Otherwise late heartbeats, which a new stream
 * doesn't cure, would make the client reconnect again and again. Times are in milliseconds.
 * Thread-safe.
 */
public final class SilenceLimit {
  private final long[] limits = new long[3];
  private long heartbeats;
  private long lastAt;

  public synchronized void heartbeat(long now) {
    long gap = heartbeats == 0 ? 0 : now - lastAt;
    long dead = Timings.DEAD_STREAM.toMillis();
    // A longer gap was an outage, or the computer was asleep.
    boolean isLate = gap > Timings.QUIET.toMillis() && gap < dead;
    limits[(int) (heartbeats++ % limits.length)] = isLate ? Math.min(dead, gap * 3 / 2) : 0;
    lastAt = now;
  }

  /** Forgets the gaps, which say nothing about another node. */
  public synchronized void reset() {
    Arrays.fill(limits, 0);
    heartbeats = 0;
  }

  public synchronized long millis() {
    return Arrays.stream(limits).reduce(Timings.QUIET.toMillis(), Math::max);
  }
}
