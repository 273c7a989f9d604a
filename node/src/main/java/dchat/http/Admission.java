package dchat.http;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Admits connections only as fast as the node can set them up. The rest of a crowd waits in the
 * kernel, where it doesn't delay the requests and events of those who are connected.
 *
 * @param threads serve all connections
 * @param longestWait lets new connections in even if the threads never catch up
 */
record Admission(Executor threads, Duration longestWait) {

  Admission(Executor threads) {
    this(threads, Duration.ofMillis(25));
  }

  /** Returns the connection when the threads have reached the end of their present queue. */
  <T> CompletionStage<T> admit(T connection) {
    return CompletableFuture.supplyAsync(() -> connection, threads)
        .completeOnTimeout(connection, longestWait.toNanos(), TimeUnit.NANOSECONDS);
  }
}
