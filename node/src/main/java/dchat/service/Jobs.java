package dchat.service;

import dchat.raft.cluster.NodeId;
import dchat.storage.RootCause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.Scheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;

/**
 * Runs a node's periodic jobs, and reports those that keep failing. Pekko's scheduler alone would
 * never run a job again after an exception. Thread-safe.
 */
public final class Jobs {
  private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);

  /** Shorter failures, such as during a database restart, are only logged. */
  private static final Duration REPORT_AFTER = Duration.ofSeconds(10);

  /** One good run proves little: it may have had nothing to do, or only started work that fails. */
  private static final Duration RECOVERED_AFTER = Duration.ofSeconds(30);

  private record Failing(long firstNanos, long lastNanos) {}

  private final Scheduler scheduler;
  private final LongSupplier nanos;
  private final BooleanSupplier stopping;
  private final Map<String, Failing> failing = new TreeMap<>();

  public Jobs(Scheduler scheduler, LongSupplier nanos, BooleanSupplier stopping) {
    this.scheduler = scheduler;
    this.nanos = nanos;
    this.stopping = stopping;
  }

  /** Repeats a job, with a pause before each run. Runs never overlap. */
  public Cancellable every(String name, Duration pause, Executor executor, Runnable job) {
    return every(name, pause, pause, executor, job);
  }

  /** The same, with another pause before the first run. */
  public Cancellable every(
      String name, Duration first, Duration pause, Executor executor, Runnable job) {
    Runnable guarded =
        () -> {
          try {
            job.run();
            succeeded(name);
          } catch (RuntimeException e) {
            failed(name, e);
          }
        };
    return scheduler.scheduleWithFixedDelay(
        first, pause, guarded, ExecutionContext.fromExecutor(executor));
  }

  /** Returns whether the node's shutdown has begun. */
  public boolean isStopping() {
    return stopping.getAsBoolean();
  }

  /** Records a failure. A job calls this for asynchronous work that outlives its run. */
  public synchronized void failed(String name, Throwable failure) {
    LOG.debug("background job '{}' failed", name, failure);
    if (stopping.getAsBoolean()) {
      // The shutdown may have closed the database during the run.
      return;
    }
    Throwable cause = RootCause.of(failure);
    if (cause instanceof Refusal refusal && refusal.reason() == Refusal.Reason.NO_QUORUM) {
      // Elections are normal, and an outage has its own warning.
      return;
    }
    if (!failing.containsKey(name)) {
      LOG.warn("background job '{}' failed, and will be retried: {}", name, cause.toString());
    }
    long now = nanos.getAsLong();
    failing.merge(
        name, new Failing(now, now), (known, latest) -> new Failing(known.firstNanos(), now));
  }

  synchronized void succeeded(String name) {
    Failing known = failing.get(name);
    if (known != null && nanos.getAsLong() - known.lastNanos() >= RECOVERED_AFTER.toNanos()) {
      failing.remove(name);
      LOG.info("background job '{}' has stopped failing", name);
    }
  }

  /** Leaves out the errors, which may quote private data. */
  synchronized List<String> warnings(NodeId self) {
    return failing.entrySet().stream()
        .filter(
            job ->
                job.getValue().lastNanos() - job.getValue().firstNanos() >= REPORT_AFTER.toNanos())
        .map(job -> "The background job '%s' keeps failing on %s.".formatted(job.getKey(), self))
        .toList();
  }
}
