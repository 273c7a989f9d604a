package dchat.sim;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Turns one seed into an independent source of random numbers for each purpose. Seeds that differ
 * by a multiple of a billion are variations of each other: they have the same nodes, settings,
 * clients and kinds of faults, but another course of events.
 */
record SplittableSeed(long seed) {
  private static final long VARIATION = 1_000_000_000;

  static long variation(long seed, int number) {
    return seed + number * VARIATION;
  }

  /** Returns numbers that all variations share. */
  RandomGenerator forPurpose(String purpose) {
    return mix(seed % VARIATION, purpose);
  }

  /** Returns numbers that differ between variations. */
  RandomGenerator forCourse(String purpose) {
    return mix(seed, purpose);
  }

  private static RandomGenerator mix(long number, String purpose) {
    long mixed = number * 0x9E3779B97F4A7C15L;
    for (int i = 0; i < purpose.length(); i++) {
      mixed = (mixed ^ purpose.charAt(i)) * 0xBF58476D1CE4E5B9L;
      mixed ^= mixed >>> 31;
    }
    return new SplittableRandom(mixed);
  }
}
