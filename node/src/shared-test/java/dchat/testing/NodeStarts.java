package dchat.testing;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reports each node process below this JVM once. It watches the process table, because nodes are
 * also started by the demo and the benchmark, without any test harness.
 */
final class NodeStarts implements AutoCloseable {
  /** Shorter than the start of a node. */
  private static final long INTERVAL_MILLIS = 500;

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  NodeStarts(Consumer<ProcessHandle> onStart) {
    Set<ProcessHandle> seen = new HashSet<>();
    timer.scheduleWithFixedDelay(
        () ->
            ProcessHandle.current()
                .descendants()
                .filter(NodeStarts::isNode)
                .filter(seen::add)
                .forEach(onStart),
        0,
        INTERVAL_MILLIS,
        TimeUnit.MILLISECONDS);
  }

  private static boolean isNode(ProcessHandle process) {
    ProcessHandle.Info info = process.info();
    return info.command().orElse("").endsWith("/java")
        && info.commandLine().orElse("").contains("dchat-node.jar")
        // The launchers' tests have a stand-in of that name, which exits at once.
        && info.totalCpuDuration().orElse(Duration.ZERO).toSeconds() >= 1;
  }

  @Override
  public void close() {
    timer.close();
  }
}
