package dchat.raft;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;

/**
 * Remembers how long the line has recently held the leader's messages back. After a lost packet,
 * TCP delivers nothing until it has repeated that packet, which the shortest round trip doesn't
 * show.
 */
final class Stalls {
  /** The shortest delay that counts as a stall. Busy machines cause shorter ones all the time. */
  static final Duration SHORTEST = Duration.ofMillis(150);

  /** A line that loses packets stalls again within that time, while an accident is forgotten. */
  static final Duration MEMORY = Duration.ofMinutes(1);

  /**
   * Fewer within {@link #MEMORY} are accidents, such as a pause of this node or TCP probing a full
   * line. They must not delay the replacement of a leader.
   */
  static final int FREQUENT = 8;

  /** How many stalls are added up, as a margin for a longer one than any seen so far. */
  private static final int COUNTED = 4;

  private record Arrival(long term, long sentMillis, long nanos) {}

  private record Stall(Duration length, long endedNanos) {}

  private final Deque<Stall> recent = new ArrayDeque<>();
  private Optional<Arrival> previous = Optional.empty();

  /**
   * Records a message of the leader of {@code term}. The time in which the leader sent nothing
   * doesn't count, so a leader that hangs doesn't teach its followers to wait for it.
   *
   * @param sentMillis the leader's clock. Only differences are used
   * @return whether this message ended a stall
   */
  boolean arrived(long term, long sentMillis, long nowNanos) {
    Optional<Arrival> before = previous;
    previous = Optional.of(new Arrival(term, sentMillis, nowNanos));
    if (before.isEmpty() || before.get().term() != term) {
      return false;
    }
    Duration length =
        Duration.ofNanos(nowNanos - before.get().nanos())
            .minusMillis(Math.max(0, sentMillis - before.get().sentMillis()));
    if (length.compareTo(SHORTEST) < 0) {
      return false;
    }
    forgetOld(nowNanos);
    recent.add(new Stall(length, nowNanos));
    return true;
  }

  /** Returns the sum of the few longest stalls within {@link #MEMORY}, if stalls are frequent. */
  Duration sumOfLongest(long nowNanos) {
    forgetOld(nowNanos);
    if (recent.size() < FREQUENT) {
      return Duration.ZERO;
    }
    return recent.stream()
        .map(Stall::length)
        .sorted(Comparator.reverseOrder())
        .limit(COUNTED)
        .reduce(Duration.ZERO, Duration::plus);
  }

  private void forgetOld(long nowNanos) {
    while (!recent.isEmpty() && nowNanos - recent.peek().endedNanos() >= MEMORY.toNanos()) {
      recent.remove();
    }
  }
}
