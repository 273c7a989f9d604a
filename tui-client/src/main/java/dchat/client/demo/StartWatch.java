package dchat.client.demo;

import dchat.client.tui.model.Link;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Waits for nodes while they make progress. Slow nodes still use CPU time; hung ones don't. */
final class StartWatch {
  static final Duration LIMIT = Link.LONG_START;
  private static final Duration STALL = Duration.ofMinutes(2);

  private final Duration stall;
  private Duration progressAt = Duration.ZERO;
  private long cpuSeconds;

  StartWatch() {
    this(STALL);
  }

  /**
   * @param stall how long the nodes may use no CPU time
   */
  StartWatch(Duration stall) {
    this.stall = stall;
  }

  /** Waits for a condition while the nodes make progress. Returns false if they stall. */
  static boolean await(DemoCluster cluster, BooleanSupplier isDone, Consumer<String> say)
      throws InterruptedException {
    var watch = new StartWatch();
    long began = System.nanoTime();
    long sayAt = 20;
    while (!isDone.getAsBoolean()) {
      Duration waited = Duration.ofNanos(System.nanoTime() - began);
      if (watch.hasTimedOut(waited, cluster.cpuTime())) {
        return false;
      }
      if (waited.toSeconds() >= sayAt) {
        say.accept("still starting after " + waited.toSeconds() + " s; the machine may be busy");
        sayAt = 2 * waited.toSeconds();
      }
      Thread.sleep(100);
    }
    return true;
  }

  boolean hasTimedOut(Duration waited, Duration cpuTime) {
    if (cpuTime.toSeconds() != cpuSeconds) {
      cpuSeconds = cpuTime.toSeconds();
      progressAt = waited;
    }
    return waited.minus(progressAt).compareTo(stall) > 0 || waited.compareTo(LIMIT) > 0;
  }
}
