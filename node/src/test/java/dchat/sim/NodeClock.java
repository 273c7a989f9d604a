package dchat.sim;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/** The two clocks of one node: a monotonic one with a wrong rate, and a wall clock that jumps. */
final class NodeClock implements LongSupplier, InstantSource {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final Simulation simulation;
  private final long offsetNanos;
  private final double rate;
  private long jumpedMillis;
  private long frozenAtNanos = Long.MAX_VALUE;

  /**
   * @param offsetNanos the monotonic clock's time when the run begins
   * @param rate speed of the monotonic clock, 1 being correct
   */
  NodeClock(Simulation simulation, long offsetNanos, double rate) {
    this.simulation = simulation;
    this.offsetNanos = offsetNanos;
    this.rate = rate;
  }

  @Override
  public long getAsLong() {
    return offsetNanos + (long) (Math.min(simulation.nowNanos(), frozenAtNanos) * rate);
  }

  @Override
  public Instant instant() {
    return rightTime(simulation).plusMillis(jumpedMillis);
  }

  static Instant rightTime(Simulation simulation) {
    return START.plusNanos(simulation.nowNanos());
  }

  /** Stops the monotonic clock for good. */
  void freeze() {
    frozenAtNanos = simulation.nowNanos();
  }

  /** Moves the wall clock forward or back. */
  void jump(long millis) {
    jumpedMillis += millis;
  }
}
