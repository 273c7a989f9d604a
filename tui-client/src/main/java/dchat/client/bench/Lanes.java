package dchat.client.bench;

import dchat.client.api.common.Timings;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Limits the parallel requests to a slow node, like {@code queue.js}. Thread-safe. */
final class Lanes {
  private static final long LATE_MILLIS = Timings.LATE_REQUEST.toMillis();

  private final Semaphore messages = new Semaphore(1, true);
  private final Semaphore others = new Semaphore(2, true);
  private final Queue<Long> running = new ConcurrentLinkedQueue<>();
  private volatile boolean wasLate;

  boolean isLate() {
    Long lateAt = running.peek();
    return lateAt != null && System.currentTimeMillis() > lateAt;
  }

  <T> T run(boolean isMessage, boolean isSettling, Supplier<T> send) throws InterruptedException {
    Semaphore lane = isMessage ? messages : others;
    boolean queues = isSettling || wasLate || isLate();
    if (queues) {
      lane.acquire();
    }
    int permits = queues || lane.tryAcquire() ? 1 : 0;
    long lateAt = System.currentTimeMillis() + LATE_MILLIS;
    running.add(lateAt);
    try {
      return send.get();
    } finally {
      running.remove(lateAt);
      wasLate = System.currentTimeMillis() > lateAt || lane.hasQueuedThreads();
      lane.release(permits);
    }
  }
}
