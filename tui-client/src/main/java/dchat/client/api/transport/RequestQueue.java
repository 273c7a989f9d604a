package dchat.client.api.transport;

import dchat.client.api.common.Pauses;
import dchat.client.api.common.Timings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * Limits the terminal's load on each node. Attempts wait for a connection instead of opening one.
 * After a failure, the same request fails locally until its backoff has passed, so callers can
 * retry as often as they like. Thread-safe.
 */
final class RequestQueue {
  /** Sends a request to one node. */
  interface Attempt {
    Answer run() throws InterruptedException;
  }

  /** Messages have their own connection, so that nothing else can delay them. */
  record Lane(URI node, boolean isForMessages) {}

  private record Pending(Thread thread, URI node, long sinceNanos) {}

  private record Failure(Answer answer, Backoff backoff) {}

  private final Map<Lane, Semaphore> lanes = new ConcurrentHashMap<>();
  private final Queue<Pending> pending = new ConcurrentLinkedQueue<>();
  private final Map<List<?>, Failure> failures = new ConcurrentHashMap<>();
  private final Predicate<URI> isUrgent;

  /**
   * @param isUrgent whether messages are likely to get through once that node accepts connections
   */
  RequestQueue(Predicate<URI> isUrgent) {
    this.isUrgent = isUrgent;
  }

  /**
   * Queues an attempt. Cancelling the result doesn't abort one that has begun, because that would
   * close its connection.
   */
  CompletableFuture<Answer> submit(Lane lane, Request request, Attempt attempt) {
    var result = new CompletableFuture<Answer>();
    Thread.startVirtualThread(() -> run(lane, request, attempt, result));
    return result;
  }

  /** Waits for a queued attempt, and withdraws it if the thread is interrupted. */
  static Answer await(CompletableFuture<Answer> answer) throws InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } finally {
      answer.cancel(false);
    }
  }

  private void run(Lane lane, Request request, Attempt attempt, CompletableFuture<Answer> result) {
    Semaphore connections =
        lanes.computeIfAbsent(lane, key -> new Semaphore(key.isForMessages ? 1 : 2, true));
    var own = new Pending(Thread.currentThread(), lane.node, System.nanoTime());
    pending.add(own);
    try {
      connections.acquire();
      try {
        if (!result.isDone()) {
          result.complete(withBackoff(lane, request, attempt));
        }
      } finally {
        connections.release();
      }
    } catch (InterruptedException e) {
      result.complete(new Answer.Unknown("hangs"));
    } catch (RuntimeException e) {
      result.completeExceptionally(e);
    } finally {
      pending.remove(own);
    }
  }

  private Answer withBackoff(Lane lane, Request request, Attempt attempt)
      throws InterruptedException {
    // Per request, so that one which always fails doesn't block the others.
    List<?> key = List.of(lane, request.signature());
    Failure last = failures.get(key);
    if (last != null && !last.backoff.isDue()) {
      return last.answer instanceof Answer.Unknown(String why)
          ? new Answer.NotThere(why)
          : last.answer;
    }
    Answer answer = attempt.run();
    // One room's slow mode must not delay messages to the others.
    boolean isLimited = answer instanceof Answer.Busy && !lane.isForMessages;
    if (answer.isNodeFailure() || answer instanceof Answer.Electing || isLimited) {
      Pauses pauses = lane.isForMessages ? Pauses.MESSAGES : Pauses.OTHER_REQUESTS;
      Backoff backoff = last == null ? new Backoff(pauses) : last.backoff;
      backoff.postpone(answer instanceof Answer.Busy busy ? busy.pause() : Duration.ZERO);
      if (lane.isForMessages && answer instanceof Answer.NotThere && !isUrgent.test(lane.node)) {
        // Each attempt may cost a handshake.
        backoff.skipStep();
      }
      failures.put(key, new Failure(answer, backoff));
    } else {
      failures.remove(key);
    }
    return answer;
  }

  boolean isLate(URI node) {
    long now = System.nanoTime();
    return pending.stream()
        .filter(one -> one.node.equals(node))
        .anyMatch(one -> now - one.sinceNanos > Timings.LATE_REQUEST.toNanos());
  }

  /** Ends the pauses after an election or an outage, except those that a node has asked for. */
  void resume() {
    failures.values().removeIf(failure -> !(failure.answer instanceof Answer.Busy));
  }

  /** Aborts all attempts at these nodes, so that they continue elsewhere. */
  void abort(Predicate<URI> nodes) {
    pending.stream().filter(one -> nodes.test(one.node)).forEach(one -> one.thread.interrupt());
  }
}
