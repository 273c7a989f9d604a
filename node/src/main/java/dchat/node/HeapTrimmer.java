package dchat.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes G1 return unused heap to the system, without a full collection.
 *
 * <p>G1 shrinks the heap only after marking it, and marks a large heap rarely. A fixed {@code
 * G1PeriodicGCInterval} doesn't help: a long one never passes between two ordinary collections, and
 * a short one keeps an idle node marking. So this class sets a short one for a few seconds.
 */
final class HeapTrimmer {
  private static final String INTERVAL_OPTION = "G1PeriodicGCInterval";
  private static final String INTERVAL_MILLIS = "1000";

  private static final Duration READ_EVERY = Duration.ofSeconds(1);
  private static final Duration DECIDE_EVERY = Duration.ofSeconds(10);

  /** Only a marking finds what has become garbage, such as the connections of people who left. */
  private static final Duration TRIM_EVERY = Duration.ofSeconds(40);

  /**
   * Above this share of a core, G1 soon marks the heap by itself. Marking it every 40 seconds too
   * would cost a loaded node a tenth of its throughput.
   */
  private static final double MAX_QUIET_CORES = 0.15;

  /** A node that collects every second by itself gets no periodic collections. */
  private static final Duration GIVE_UP_AFTER = Duration.ofSeconds(30);

  /** The first finds the garbage. The second shrinks the heap after it has been collected. */
  private static final int MARKINGS_PER_TRIM = 2;

  private static final long MIN_GAIN_BYTES = 16 << 20;

  /** If pauses took more of the time, G1 would soon grow the heap again. */
  private static final double MAX_PAUSE_SHARE = 0.02;

  /**
   * The collector's state.
   *
   * @param retainedBytes what has survived a collection, including old garbage
   * @param paused the sum of all pauses so far
   * @param worked the CPU time of the process so far
   */
  record Reading(
      Duration uptime,
      long committedBytes,
      long retainedBytes,
      Duration paused,
      Duration worked,
      long markings) {
    /** Returns the size to which G1 shrinks with the {@code MaxHeapFreeRatio} of jvm.options. */
    long neededBytes() {
      return 2 * retainedBytes;
    }

    long spareBytes() {
      return Math.max(0, committedBytes - neededBytes());
    }

    boolean isAfter(Reading earlier, Duration time) {
      return uptime.minus(earlier.uptime).compareTo(time) >= 0;
    }
  }

  private static final Reading AT_START =
      new Reading(Duration.ZERO, 0, 0, Duration.ZERO, Duration.ZERO, 0);

  private Reading decided = AT_START;
  private Reading trimmed = AT_START;
  private boolean trimming;

  /**
   * Trims this process's heap until it exits. Does nothing if the JVM has another collector, or if
   * its periodic collections are configured.
   */
  static void start() {
    Thread.ofPlatform().name("heap-trimmer").daemon().start(new HeapTrimmer()::run);
  }

  private void run() {
    if (!mayTrim()) {
      return;
    }
    var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    while (true) {
      jvm.setVMOption(INTERVAL_OPTION, shouldCollect(read()) ? INTERVAL_MILLIS : "0");
      LockSupport.parkNanos(READ_EVERY.toNanos());
    }
  }

  static boolean mayTrim() {
    try {
      var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return Boolean.parseBoolean(jvm.getVMOption("UseG1GC").getValue())
          // Otherwise each periodic collection is a full one, which can cause an election.
          && Boolean.parseBoolean(jvm.getVMOption("G1PeriodicGCInvokesConcurrent").getValue())
          && jvm.getVMOption(INTERVAL_OPTION).getOrigin() == VMOption.Origin.DEFAULT;
    } catch (IllegalArgumentException _) {
      // This JVM isn't HotSpot, or has no G1.
      return false;
    }
  }

  static Reading read() {
    long committed = 0;
    long retained = 0;
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getType() == MemoryType.HEAP) {
        MemoryUsage usage = pool.getUsage();
        committed += usage.getCommitted();
        retained += pool.getName().equals("G1 Eden Space") ? 0 : usage.getUsed();
      }
    }
    Duration paused = Duration.ZERO;
    long markings = 0;
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      paused = paused.plusMillis(collector.getCollectionTime());
      if (collector.getName().equals("G1 Concurrent GC")) {
        // It counts both pauses of a marking, Remark and Cleanup.
        markings = collector.getCollectionCount() / 2;
      }
    }
    Duration uptime = Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime());
    Duration worked = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    return new Reading(uptime, committed, retained, paused, worked, markings);
  }

  /** Returns whether G1 should collect periodically until the next reading. */
  boolean shouldCollect(Reading now) {
    if (trimming) {
      if (now.markings - decided.markings >= MARKINGS_PER_TRIM
          || now.isAfter(decided, GIVE_UP_AFTER)) {
        trimming = false;
        trimmed = now;
        decided = now;
      }
    } else if (now.isAfter(decided, DECIDE_EVERY)) {
      // What the last trim left can't be returned, for example because of -Xms.
      boolean hasGrown = now.spareBytes() - trimmed.spareBytes() >= MIN_GAIN_BYTES;
      boolean isQuiet = shareOf(now.worked.minus(decided.worked), now) <= MAX_QUIET_CORES;
      trimming = (hasGrown || isQuiet && now.isAfter(trimmed, TRIM_EVERY)) && canShrink(now);
      decided = now;
    }
    return trimming;
  }

  /** Assumes that a heap of half the size is collected twice as often. */
  private boolean canShrink(Reading now) {
    double pauseShare = shareOf(now.paused.minus(decided.paused), now);
    return pauseShare * Math.max(now.committedBytes, now.neededBytes())
        <= MAX_PAUSE_SHARE * now.neededBytes();
  }

  /** Divides by the time since the last decision. */
  private double shareOf(Duration part, Reading now) {
    return (double) part.toMillis() / now.uptime.minus(decided.uptime).toMillis();
  }
}
