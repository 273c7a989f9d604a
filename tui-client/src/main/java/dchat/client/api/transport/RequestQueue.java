package dchat.client.api.transport;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * Limits the terminal's load on each node. Attempts wait for a connection instead of opening one.
 * After a failure, the same request fails locally until its backoff has passed, so callers can
 * retry as often as they like. Thread-safe.
 */
final class RequestQueue {
  /** A healthy node answers sooner. */
  static final Duration LATE = Duration.ofMillis(700);

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(15);

  /** Sends a request to one node. */
  interface Attempt {
    Answer run() throws InterruptedException;
  }

  /** Messages have their own connection, so that nothing else can delay them. */
  record Lane(URI node, boolean isForMessages) {}

  private record Pending(URI node, long sinceNanos) {}

  private record Failure(Answer answer, Backoff backoff) {}

  private final Map<Lane, Semaphore> lanes = new ConcurrentHashMap<>();
  private final Map<Thread, Pending> pending = new ConcurrentHashMap<>();
  private final Map<List<?>, Failure> failures = new ConcurrentHashMap<>();

  /**
   * Queues an attempt. Cancelling the result doesn't abort one that has begun, because that would
   * close its connection.
   */
  CompletableFuture<Answer> submit(Lane lane, Request request, Attempt attempt) {
    var result = new CompletableFuture<Answer>();
    Thread.startVirtualThread(() -> run(lane, request, attempt, result));
    return result;
  }

  private void run(Lane lane, Request request, Attempt attempt, CompletableFuture<Answer> result) {
    Semaphore connections =
        lanes.computeIfAbsent(lane, key -> new Semaphore(key.isForMessages ? 1 : 2, true));
    pending.put(Thread.currentThread(), new Pending(lane.node, System.nanoTime()));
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
      pending.remove(Thread.currentThread());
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
      Duration first = Duration.ofMillis(lane.isForMessages ? 20 : 1_000);
      Backoff backoff = last == null ? new Backoff(first, LONGEST_PAUSE) : last.backoff;
      backoff.postpone(answer instanceof Answer.Busy busy ? busy.pause() : Duration.ZERO);
      failures.put(key, new Failure(answer, backoff));
    } else {
      failures.remove(key);
    }
    return answer;
  }

  boolean isLate() {
    long now = System.nanoTime();
    return pending.values().stream().anyMatch(one -> now - one.sinceNanos > LATE.toNanos());
  }

  /** Ends the pauses after an election or an outage, except those that a node has asked for. */
  void resume() {
    failures.values().removeIf(failure -> !(failure.answer instanceof Answer.Busy));
  }

  /** Aborts all attempts at a node, so that they continue elsewhere. */
  void abort(URI node) {
    pending.entrySet().stream()
        .filter(entry -> entry.getValue().node.equals(node))
        .forEach(entry -> entry.getKey().interrupt());
  }
}
