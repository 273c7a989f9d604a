package dchat.node;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Slows down a node that is outvoted again and again. Each repair leaves a copy of its data, and
 * the other nodes have to send it everything.
 */
final class RepairPauses {

  private static final Duration FORGET_AFTER = Duration.ofDays(1);
  private static final int WITHOUT_PAUSE = 3;
  private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);

  private final Deque<Long> repairedAtNanos = new ArrayDeque<>();

  /** Records a repair, and returns how long to wait before it. The pause doubles each time. */
  Duration next(long nowNanos) {
    repairedAtNanos.removeIf(at -> nowNanos - at > FORGET_AFTER.toNanos());
    int excess = repairedAtNanos.size() - WITHOUT_PAUSE;
    repairedAtNanos.add(nowNanos);
    return excess < 0 ? Duration.ZERO : FIRST_PAUSE.multipliedBy(1L << excess);
  }
}
