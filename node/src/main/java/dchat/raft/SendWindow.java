package dchat.raft;

import java.time.Duration;

/**
 * Estimates how many bytes have to be in flight to fill a line without a long queue: the recent
 * delivery rate times the shortest time that an answer took. The method is that of BBR (Cardwell et
 * al., 2016). Times come from a clock that never jumps. Not thread-safe.
 */
public final class SendWindow {
  /**
   * After that time the window starts again at its minimum. The queue drains, and the next answers
   * show whether the line has become longer.
   */
  static final Duration MEMORY = Duration.ofSeconds(30);

  private static final long UNKNOWN = Long.MAX_VALUE;

  /**
   * A message in flight. Pass it once to {@link #answered} or {@link #dropped}.
   *
   * @param nanos when it was sent
   * @param delivered the bytes that had been answered by then
   * @param deliveredNanos when the last of those was answered
   */
  public record Sent(int bytes, long nanos, long delivered, long deliveredNanos) {}

  private final int minBytes;
  private final int maxBytes;
  private final double gain;

  private long inFlight;
  private long delivered;
  private long deliveredNanos;
  private long shortestNanos = UNKNOWN;
  private long shortestSinceNanos;
  private boolean isDraining = true;

  /** The highest rates of this round trip and the one before, in bytes per nanosecond. */
  private double rate;

  private double previousRate;
  private long roundEnd;

  /**
   * @param gain above 1. The window grows by this factor per round trip, until answers take this
   *     many times as long as on an empty line.
   */
  public SendWindow(int minBytes, int maxBytes, double gain) {
    this.minBytes = Math.min(minBytes, maxBytes);
    this.maxBytes = maxBytes;
    this.gain = gain;
  }

  /** Returns how many bytes may be in flight. */
  public long bytes() {
    double filling = Math.max(rate, previousRate) * shortestNanos;
    return isDraining ? minBytes : Math.clamp((long) (gain * filling), minBytes, maxBytes);
  }

  /** Returns whether another message may be sent. It may exceed the window. */
  public boolean hasRoom() {
    return inFlight < bytes();
  }

  /** Returns the shortest recent time from a message to its answer, or zero if there was none. */
  public Duration shortest() {
    return shortestNanos == UNKNOWN ? Duration.ZERO : Duration.ofNanos(shortestNanos);
  }

  /** Records a message that is sent now. */
  public Sent sent(int bytes, long nowNanos) {
    if (inFlight == 0) {
      deliveredNanos = nowNanos;
    }
    inFlight += bytes;
    return new Sent(bytes, nowNanos, delivered, deliveredNanos);
  }

  /** Records the answer to a message. */
  public void answered(Sent sent, long nowNanos) {
    inFlight -= sent.bytes();
    delivered += sent.bytes();
    deliveredNanos = nowNanos;
    measureTime(sent, nowNanos);
    if (sent.delivered() >= roundEnd) {
      roundEnd = delivered;
      previousRate = rate;
      rate = 0;
    }
    long interval = Math.max(1, nowNanos - sent.deliveredNanos());
    rate = Math.max(rate, (double) (delivered - sent.delivered()) / interval);
  }

  private void measureTime(Sent sent, long nowNanos) {
    long took = Math.max(1, nowNanos - sent.nanos());
    if (!isDraining) {
      shortestNanos = Math.min(shortestNanos, took);
      if (nowNanos - shortestSinceNanos >= MEMORY.toNanos()) {
        isDraining = true;
        shortestSinceNanos = nowNanos;
      }
    } else if (shortestNanos == UNKNOWN || sent.nanos() - shortestSinceNanos >= 0) {
      isDraining = false;
      shortestNanos = took;
      shortestSinceNanos = nowNanos;
      rate = 0;
      previousRate = 0;
    }
  }

  /** Removes a message that is lost, or whose answer says nothing about the line. */
  public void dropped(Sent sent) {
    inFlight -= sent.bytes();
  }
}
