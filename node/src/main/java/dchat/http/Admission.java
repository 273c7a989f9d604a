package dchat.http;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Admits connections only as fast as the node can set them up. The rest of a crowd waits in the
 * {@link Acceptor}, where it doesn't delay the requests and events of those who are connected.
 *
 * @param threads serve all connections
 * @param longestWait lets new connections in even if the threads never catch up
 */
record Admission(Executor threads, Duration longestWait) {

  /** A connection passes through the queue about this often until its handshake is done. */
  static final int PASSES = 3;

  /**
   * Each pass comes from the timer's thread. A worker runs its own tasks before those of other
   * threads, so a task from a worker would overtake the data that sockets have received.
   */
  Admission(Executor threads) {
    this(
        CompletableFuture.delayedExecutor(0, TimeUnit.NANOSECONDS, threads),
        Duration.ofMillis(100));
  }

  /** Returns the connection when the threads have had time to set up the one before it. */
  <T> CompletionStage<T> admit(T connection) {
    var admitted = CompletableFuture.completedFuture(connection);
    for (int pass = 0; pass < PASSES; pass++) {
      admitted = admitted.thenApplyAsync(same -> same, threads);
    }
    return admitted.completeOnTimeout(connection, longestWait.toNanos(), TimeUnit.NANOSECONDS);
  }
}
