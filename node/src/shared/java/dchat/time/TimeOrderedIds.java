package dchat.time;

import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Creates ids that begin with the time (UUID version 7, RFC 9562, section 5.7). They are as unique
 * as random ids, but ids from the same time are next to each other in an index. With millions of
 * random ids in a table, each new message would change another disk page.
 */
public final class TimeOrderedIds {
  private static final long VERSION_7 = 0x7000L;
  private static final long VARIANT = 0x8000_0000_0000_0000L;

  private final InstantSource clock;
  private final RandomGenerator random;

  public TimeOrderedIds(InstantSource clock) {
    this(clock, new SplittableRandom(new SecureRandom().nextLong()));
  }

  /**
   * @param random used under this object's lock
   */
  TimeOrderedIds(InstantSource clock, RandomGenerator random) {
    this.clock = clock;
    this.random = random;
  }

  /** Returns a new id in the usual 36 characters. Thread-safe. */
  public synchronized String next() {
    long high = clock.millis() << 16 | VERSION_7 | random.nextLong() & 0xfffL;
    long low = random.nextLong() >>> 2 | VARIANT;
    return new UUID(high, low).toString();
  }
}
