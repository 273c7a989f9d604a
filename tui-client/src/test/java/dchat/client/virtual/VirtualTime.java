package dchat.client.virtual;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Runs virtual threads one at a time on the test's thread, and advances the clock when all of them
 * are blocked. Threads that they start inherit this scheduler.
 */
final class VirtualTime {
  private record Timer(long millis, long number, Runnable action) {}

  private final Queue<Runnable> runnable = new ArrayDeque<>();
  private final Queue<Timer> timers =
      new PriorityQueue<>(Comparator.comparingLong(Timer::millis).thenComparingLong(Timer::number));
  private final List<Throwable> failures = new ArrayList<>();
  private long millis;
  private long count;

  long millis() {
    return millis;
  }

  void after(long delayMillis, Runnable action) {
    timers.add(new Timer(millis + Math.max(0, delayMillis), count++, action));
  }

  Thread start(Runnable work) {
    try {
      // The JDK has no public way to choose the scheduler.
      var builder =
          Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
              .getDeclaredConstructor(Executor.class);
      builder.setAccessible(true);
      return ((Thread.Builder) builder.newInstance((Executor) runnable::add))
          .uncaughtExceptionHandler((thread, failure) -> failures.add(failure))
          .start(work);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  void pass(long durationMillis) {
    long end = millis + durationMillis;
    while (!runnable.isEmpty() || !timers.isEmpty() && timers.peek().millis <= end) {
      if (runnable.isEmpty()) {
        Timer next = timers.remove();
        millis = next.millis;
        next.action.run();
      } else {
        runnable.remove().run();
      }
    }
    millis = end;
    if (!failures.isEmpty()) {
      throw new AssertionError(failures.getFirst());
    }
  }
}
