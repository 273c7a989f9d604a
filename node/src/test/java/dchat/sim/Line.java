package dchat.sim;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * One direction of a TCP connection over a long distance. It delivers everything in order, so a
 * message waits for all earlier ones, and for their retransmissions. Congestion control isn't
 * simulated.
 *
 * @param roundTrip of a small message; this direction takes half of it
 * @param jitter the longest random delay on top of that
 * @param packetLoss the share of packets that have to be sent again, 0 to 1
 */
record Line(Duration roundTrip, long bitsPerSecond, Duration jitter, double packetLoss) {
  private static final int PACKET_BYTES = 1448;

  /** Linux waits this much longer than a round trip before it repeats a packet. */
  private static final long RETRANSMISSION_MARGIN_NANOS = 200_000_000;

  /** Returns a line without jitter and loss. */
  static Line of(long roundTripMillis, long megabitsPerSecond) {
    return new Line(
        Duration.ofMillis(roundTripMillis), megabitsPerSecond * 1_000_000, Duration.ZERO, 0);
  }

  Line withNoise(Duration maxJitter, double lossShare) {
    return new Line(roundTrip, bitsPerSecond, maxJitter, lossShare);
  }

  /** Returns how long the line is busy with that many bytes. */
  long transmissionNanos(long bytes) {
    return bytes * 8_000_000L / (bitsPerSecond / 1_000);
  }

  /** Draws the time from the departure of a message's last byte until all of it has arrived. */
  long drawTravelNanos(int bytes, RandomGenerator random) {
    long jitterNanos = random.nextLong(jitter.toNanos() + 1);
    return roundTrip.toNanos() / 2 + jitterNanos + drawStallNanos(bytes, random);
  }

  /**
   * Later packets reveal a loss after one round trip. The last packet of a message has to wait for
   * the retransmission timeout, which doubles with each further loss.
   */
  private long drawStallNanos(int bytes, RandomGenerator random) {
    long stall = 0;
    long timeout = roundTrip.toNanos() + RETRANSMISSION_MARGIN_NANOS;
    while (random.nextDouble() < packetLoss) {
      stall += timeout;
      timeout *= 2;
    }
    boolean losesEarlierPacket =
        random.nextDouble() >= StrictMath.pow(1 - packetLoss, bytes / PACKET_BYTES);
    return Math.max(stall, losesEarlierPacket ? roundTrip.toNanos() : 0);
  }
}
