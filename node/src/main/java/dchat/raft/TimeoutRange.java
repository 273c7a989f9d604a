package dchat.raft;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The range from which election timeouts are drawn, and the rules that fit it to a line. */
record TimeoutRange(Duration min, Duration max) {
  /** Shorter round trips change nothing. A busy machine alone may take that long to answer. */
  static final Duration LOCAL = Duration.ofMillis(20);

  /** No measurement raises the shortest timeout beyond this. */
  static final Duration CEILING = Duration.ofSeconds(4);

  private static final Duration MAX_SPREAD = Duration.ofSeconds(2);

  /**
   * The longest silence that a working line explains, in round trips. It covers a packet that is
   * lost several times, because TCP doubles its pause each time.
   */
  private static final int LONGEST_STALL = 24;

  static TimeoutRange configured(RaftSettings settings) {
    return new TimeoutRange(settings.electionTimeoutMin(), settings.electionTimeoutMax());
  }

  /**
   * Returns the range for a line. It is never below the configured one.
   *
   * @param stalls as in {@link Stalls#sumOfLongest}
   */
  static TimeoutRange suiting(RaftSettings settings, Duration roundTrip, Duration stalls) {
    TimeoutRange floor = configured(settings);
    if (roundTrip.compareTo(LOCAL) < 0) {
      return floor;
    }
    // TCP notices a lost heartbeat by the next one, and repeats it a good round trip later. The
    // rest is room for queues, and lets a round of votes finish.
    Duration oneLoss = settings.heartbeatInterval().multipliedBy(2).plus(roundTrip.multipliedBy(3));
    Duration manyLosses = shorter(stalls.multipliedBy(2), longestStall(roundTrip));
    Duration min = longer(floor.min, shorter(longer(oneLoss, manyLosses), CEILING));
    // The spread covers the link, because the vote splits if two nodes time out before either's
    // request has reached the other.
    Duration spread =
        longer(floor.max.minus(floor.min), shorter(roundTrip.multipliedBy(2), MAX_SPREAD));
    return new TimeoutRange(min, min.plus(spread));
  }

  /**
   * Returns how long a leader waits for a peer's answer. It can be generous from the start, because
   * followers replace a silent leader without waiting for it to step down.
   */
  static Duration contactTimeout(RaftSettings settings, Duration roundTrip) {
    return roundTrip.compareTo(LOCAL) < 0
        ? settings.electionTimeoutMax()
        : longer(suiting(settings, roundTrip, Duration.ZERO).max, longestStall(roundTrip));
  }

  /** Returns the timeout at {@code share} of this range, from 0 to 1. */
  Duration at(double share) {
    return min.plusNanos((long) (share * (max.toNanos() - min.toNanos())));
  }

  private static Duration longestStall(Duration roundTrip) {
    return shorter(roundTrip.multipliedBy(LONGEST_STALL), CEILING);
  }

  private static Duration shorter(Duration one, Duration other) {
    return Collections.min(List.of(one, other));
  }

  private static Duration longer(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }
}
