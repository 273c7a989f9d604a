package dchat.client.bench;

import dchat.client.api.common.Timings;
import dchat.client.bench.Connection.Response;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Chooses the node and the time for each attempt at one request, like {@code retry.js}. */
final class Retry {
  private static final int POOL_SIZE = 6;

  private final Route route;
  private final long[] notBefore;
  private CountDownLatch recovery;
  private int start;
  private int steps;
  private int failures;
  private int timeouts;
  private int excused;

  Retry(Route route) {
    this.route = route;
    recovery = route.recovery();
    notBefore = new long[route.size()];
  }

  static long backoff(int failures, long first, long max) {
    return (long) (Math.min(max, first * Math.pow(1.4, failures)) * (1 + Math.random()) / 2);
  }

  int failures() {
    return failures;
  }

  /** Returns whether a stopping node's refusal is free. It refuses each pooled connection once. */
  boolean excuse() {
    return excused++ < POOL_SIZE;
  }

  long timeout(long first) {
    return timeoutAfter(timeouts, first);
  }

  static long timeoutAfter(int timeouts, long first) {
    return (long) Math.min(PageTimings.LONGEST_TIMEOUT, first * Math.pow(2, timeouts));
  }

  int node() {
    if (start != route.current()) {
      start = route.current();
      steps = 0;
    }
    List<Integer> order = new ArrayList<>(route.others(start));
    order.addFirst(start);
    Collections.rotate(order, -steps);
    return Collections.min(order, Comparator.comparingLong(this::blockedFor));
  }

  /** Notes a failure, and returns the pause. */
  long failed(int node, Response response) {
    String header = response.header("retry-after");
    long wish = header.matches("\\d{1,9}") ? 1000 * Long.parseLong(header) : 0;
    long wait = Math.min(wish, Timings.LONGEST_RETRY_AFTER.toMillis());
    if (response.status() == 429) {
      Arrays.fill(notBefore, System.currentTimeMillis() + wait);
    } else if (wait > 1000 || !response.code().equals("no-quorum")) {
      notBefore[node] = System.currentTimeMillis() + wait;
    }
    timeouts += response.reason().equals(Connection.TIMED_OUT) ? 1 : 0;
    steps++;
    return ++failures < route.size()
        ? 20
        : backoff(failures - route.size() - 1, PageTimings.FIRST_PAUSE, PageTimings.LONGEST_PAUSE);
  }

  /** Returns what is left of a node's {@code Retry-After}. */
  long blockedFor(int node) {
    return Math.max(0, notBefore[node] - System.currentTimeMillis());
  }

  void pause(long millis) throws InterruptedException {
    steps = recovery.await(millis, TimeUnit.MILLISECONDS) ? 0 : steps;
    Thread.sleep(blockedFor(node()));
    recovery = route.recovery();
  }
}
