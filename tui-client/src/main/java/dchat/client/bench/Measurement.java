package dchat.client.bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** Starts load, event streams and failovers, and collects their results every second. */
final class Measurement {
  private static final Duration STREAMS_PATIENCE = Duration.ofSeconds(30);

  /** A stream of some rooms may report its last position only with its next heartbeat. */
  private static final Duration LAST_DELIVERIES = Duration.ofSeconds(12);

  private static final Duration UNTIL_TOLD = Duration.ofDays(365);
  private static final long LOOK_EVERY_MILLIS = 50;
  private static final long SECOND_NANOS = 1_000_000_000L;

  private final LoadPlan plan;
  private final List<Target> nodes;
  private final Leadership leadership;
  private final Consumer<LoadRun.Progress> progress;
  private final CountDownLatch aborted;
  private final Victims victims;
  private final Failovers failovers;
  private final Measurements measurements = new Measurements();
  private final Map<Kind, Histogram> totals = new EnumMap<>(Kind.class);
  private final List<Duration> gaps = new CopyOnWriteArrayList<>();
  private Optional<HistogramLog> log = Optional.empty();
  private Optional<Long> firstTerm = Optional.empty();
  private long cpuBeforeNanos;
  private List<Victims.Usage> usageBefore = List.of();

  Measurement(
      LoadPlan plan,
      List<Target> nodes,
      Leadership leadership,
      Victims victims,
      Consumer<LoadRun.Progress> progress,
      CountDownLatch aborted) {
    this.plan = plan;
    this.nodes = nodes;
    this.leadership = leadership;
    this.progress = progress;
    this.aborted = aborted;
    this.victims = victims;
    failovers = new Failovers(leadership, victims, this::onStop, this::onGap);
    for (Kind kind : plan.kinds()) {
      totals.put(kind, Measurements.histogram());
    }
  }

  /**
   * Measures until the plan is complete or the run is aborted.
   *
   * @param after index of the last event before the measurement
   * @throws IOException if streams can't be opened or a killed node doesn't come back
   */
  Report run(Optional<Path> logFile, long after) throws IOException, InterruptedException {
    firstTerm = leadership.term();
    try (Crowd crowd =
        plan.people() > 0
            ? new People(plan, nodes, measurements, failovers::passedOn)
            : new Subscribers(plan, nodes, leadership, measurements, failovers)) {
      crowd.prepare();
      // Like browsers, people begin with a snapshot.
      return run(crowd, logFile, plan.people() > 0 ? OptionalLong.empty() : OptionalLong.of(after));
    }
  }

  private Report run(Crowd crowd, Optional<Path> logFile, OptionalLong after)
      throws IOException, InterruptedException {
    try (EventStreams streams = new EventStreams(crowd.readers(), after, nodes, measurements)) {
      if (!streams.open(STREAMS_PATIENCE)) {
        throw new IOException(
            "not all %d event streams could be opened".formatted(crowd.readers().size()));
      }
      long begin = System.nanoTime() + plan.warmup().toNanos();
      Duration duration = plan.restartsNodes() ? UNTIL_TOLD : plan.duration();
      measurements.open(begin, begin + duration.toNanos());
      if (logFile.isPresent()) {
        long beginMillis = System.currentTimeMillis() + plan.warmup().toMillis();
        log = Optional.of(new HistogramLog(logFile.get(), beginMillis));
      }
      try (Load load = new Load(plan, measurements, crowd::client)) {
        watch();
        Duration ownCpu = Duration.ofNanos(Math.max(0, cpuNanos() - cpuBeforeNanos));
        List<Victims.Usage> usage = usage();
        Optional<Ledger.Balance> balance = Optional.empty();
        if (!isAborted()) {
          load.finish();
          balance = awaitDeliveries(crowd, streams);
        }
        takeSecond(System.nanoTime());
        return report(ownCpu, usage, balance);
      }
    } finally {
      log.ifPresent(HistogramLog::close);
    }
  }

  private boolean isAborted() {
    return aborted.getCount() == 0;
  }

  /** Reports every second until the measurement has ended or is aborted. */
  private void watch() throws IOException, InterruptedException {
    progress.accept(new LoadRun.Progress.WarmingUp());
    FutureTask<Void> killing =
        new FutureTask<>(
            () -> {
              failovers.run(plan, nodes);
              Thread.sleep(plan.duration());
              return null;
            });
    boolean measuring = false;
    long tick = measurements.beginNanos();
    while (!measurements.isOver(System.nanoTime())
        && !aborted.await(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS)) {
      long now = System.nanoTime();
      if (!measuring && now - measurements.beginNanos() >= 0) {
        measuring = true;
        cpuBeforeNanos = cpuNanos();
        usageBefore = victims.usage();
        if (plan.restartsNodes()) {
          // A virtual thread could wait behind the people's TLS handshakes.
          Thread.ofPlatform().name("bench-restarts").daemon().start(killing);
        }
      }
      if (killing.isDone()) {
        result(killing);
        measurements.endNow();
      }
      if (now - tick >= SECOND_NANOS) {
        takeSecond(now);
        tick += SECOND_NANOS;
      }
    }
    killing.cancel(true);
    measurements.endNow();
  }

  private void onStop(String node) {
    measurements.stopping(node, System.nanoTime());
    progress.accept(new LoadRun.Progress.Stopping(node, plan.rollingRestart()));
  }

  private void onGap(Duration gap) {
    gaps.add(gap);
    progress.accept(new LoadRun.Progress.Gap(gap));
  }

  /** Waits for a task, and throws its failure. */
  static void result(Future<?> future) throws IOException, InterruptedException {
    try {
      future.get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e);
    }
  }

  private Optional<Ledger.Balance> awaitDeliveries(Crowd crowd, EventStreams streams)
      throws InterruptedException {
    long deadline = System.nanoTime() + LAST_DELIVERIES.toNanos();
    while (!crowd.hasEverything(streams) && System.nanoTime() - deadline < 0) {
      if (aborted.await(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS)) {
        return Optional.empty();
      }
    }
    return crowd.settle(streams);
  }

  private void takeSecond(long now) {
    long lines = 0;
    long reads = 0;
    long p99 = 0;
    for (Map.Entry<Kind, Histogram> total : totals.entrySet()) {
      Kind kind = total.getKey();
      Histogram interval = measurements.takeInterval(kind);
      total.getValue().add(interval);
      log.ifPresent(l -> l.write(kind, interval));
      switch (kind) {
        case WRITE -> {
          lines = interval.getTotalCount() * plan.linesPerRequest();
          p99 = interval.getValueAtPercentile(99);
        }
        case LOCAL_READ, LINEARIZABLE_READ -> reads += interval.getTotalCount();
        case OTHER, DELIVERY -> {}
      }
    }
    long errors = measurements.errors().values().stream().mapToLong(Long::longValue).sum();
    Duration left = Duration.ofNanos(Math.max(0, measurements.endNanos() - now));
    progress.accept(new LoadRun.Progress.Second(lines, reads, p99, errors, left));
  }

  /** Returns what each node has used during the measurement, unless one has ended by itself. */
  private List<Victims.Usage> usage() {
    List<Victims.Usage> now = victims.usage();
    List<Victims.Usage> used =
        IntStream.range(0, usageBefore.size())
            .mapToObj(i -> now.get(i).since(usageBefore.get(i)))
            .toList();
    return used.stream().anyMatch(node -> node.cpu().isNegative()) ? List.of() : used;
  }

  private Report report(
      Duration ownCpu, List<Victims.Usage> usage, Optional<Ledger.Balance> balance) {
    double seconds =
        Math.max(0, measurements.endNanos() - measurements.beginNanos()) / (double) SECOND_NANOS;
    Map<Kind, Long> completed = new EnumMap<>(Kind.class);
    totals.keySet().forEach(kind -> completed.put(kind, measurements.completed(kind)));
    return new Report(
        plan,
        nodes.size(),
        seconds,
        totals,
        completed,
        new TreeMap<>(measurements.errors()),
        new TreeMap<>(measurements.retries()),
        measurements.failures(),
        measurements.restarts(),
        List.copyOf(gaps),
        measurements.longestPause(),
        ownCpu,
        usage,
        measurements.streamedBytes(),
        balance,
        firstTerm.flatMap(first -> leadership.term().map(last -> last - first)));
  }

  private static long cpuNanos() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
  }
}
