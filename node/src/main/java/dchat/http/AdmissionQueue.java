package dchat.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Limits the handshakes that wait in HTTP's thread pool. It admits a few new connections, and then
 * queues up behind all other work before it admits more. So an idle node admits everybody at once,
 * and a busy one keeps serving its open connections. There is no permit that a slow or silent
 * client could hold. Thread-safe.
 */
final class AdmissionQueue {
  /**
   * A turn that waited longer than this admits more. Otherwise, a pool that is half a second behind
   * would take minutes for the clients of a failed node.
   */
  private static final Duration SHORT_TURN = Duration.ofMillis(40);

  /** Handshakes lengthen the next turn, so the growth needs a limit. */
  private static final int MAX_GROWTH = 16;

  private final Executor pool;
  private final int perTurn;
  private final LongSupplier nanoTime;

  /** With their times of arrival. */
  private final SequencedMap<Runnable, Long> waiting = new LinkedHashMap<>();

  private boolean isTurnQueued;
  private boolean takesNewest;

  /**
   * @param pool runs its tasks in order
   */
  AdmissionQueue(Executor pool, int perTurn, LongSupplier nanoTime) {
    this.pool = pool;
    this.perTurn = perTurn;
    this.nanoTime = nanoTime;
  }

  /** Runs {@code admit} in its turn. It must neither block nor throw. */
  void add(Runnable admit) {
    synchronized (this) {
      waiting.put(admit, nanoTime.getAsLong());
      if (isTurnQueued) {
        return;
      }
      isTurnQueued = true;
    }
    takeTurn(0);
  }

  synchronized void remove(Runnable admit) {
    waiting.remove(admit);
  }

  /** Returns how long the oldest connection has been waiting. */
  synchronized Duration longestWait() {
    return waiting.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(nanoTime.getAsLong() - waiting.firstEntry().getValue());
  }

  private void takeTurn(long waitedNanos) {
    List<Runnable> admitted =
        next(perTurn * Math.clamp(waitedNanos / SHORT_TURN.toNanos(), 1, MAX_GROWTH));
    if (!admitted.isEmpty()) {
      admitted.forEach(Runnable::run);
      long queuedAt = nanoTime.getAsLong();
      pool.execute(() -> takeTurn(nanoTime.getAsLong() - queuedAt));
    }
  }

  /**
   * Alternates between both ends. In strict order, a long queue would outlast the timeout of every
   * client, including a supervisor's probe.
   */
  private synchronized List<Runnable> next(int limit) {
    List<Runnable> next = new ArrayList<>();
    while (next.size() < limit && !waiting.isEmpty()) {
      next.add((takesNewest ? waiting.pollLastEntry() : waiting.pollFirstEntry()).getKey());
      takesNewest = !takesNewest;
    }
    isTurnQueued = !next.isEmpty();
    return next;
  }
}
