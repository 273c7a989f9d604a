package dchat.service;

import java.time.Duration;

/**
 * Measures how much time has really passed between a leader's clean-ups. It may measure too little,
 * which only delays erasure, but never too much.
 */
final class Stopwatch {
  /** Monotonic clocks can jump, too, for example when a virtual machine moves. */
  static final Duration MAX_LAP = Duration.ofMinutes(5);

  private long term = -1;
  private long lapNanos;

  /**
   * Returns the time since the last call, in whole milliseconds. Returns 0 in a new term, because
   * another leader may have counted that time already.
   */
  synchronized long lapMillis(long presentTerm, long nanos) {
    long passed = presentTerm == term ? Duration.ofNanos(nanos - lapNanos).toMillis() : 0;
    // The rest of a millisecond counts in the next lap, because laps are short during an erasure.
    lapNanos = presentTerm == term ? lapNanos + Duration.ofMillis(passed).toNanos() : nanos;
    term = presentTerm;
    return Math.clamp(passed, 0, MAX_LAP.toMillis());
  }
}
