package dchat.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import dchat.node.config.StartException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The memory limit of a node's container or service, and the heap that must fit into it. A node
 * with too little memory would start, become ready and be killed minutes later, when a rolling
 * update has given the same limit to all nodes.
 */
record MemoryLimit(long limitMib, Heap heap) {
  /** What a busy node needs for classes, compiled code, threads, the collector and SQLite. */
  static final long BESIDE_HEAP_MIB = 256;

  /** The JVM takes about this much even if its share of the limit is less. */
  private static final long MIN_SHARE_MIB = 128;

  /** A minimum that follows from a share is rounded up to a multiple of this. */
  private static final long STEP_MIB = 64;

  private static final long MIB = 1 << 20;

  /** How the largest size of the heap is set. */
  sealed interface Heap {
    /** By {@code -Xmx}. */
    record Fixed(long mib) implements Heap {}

    /** By {@code -XX:MaxRAMPercentage}, so it grows with the limit. */
    record Share(double percent) implements Heap {}
  }

  /** Returns nothing if only the machine limits this process, because a machine may swap. */
  static Optional<MemoryLimit> ofThisProcess() {
    // In a control group with a limit, Java reports that limit as the total.
    long total =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize() / MIB;
    return machineMib()
        .filter(machine -> total < machine)
        .flatMap(machine -> heapOfThisProcess())
        .map(heap -> new MemoryLimit(total, heap));
  }

  /**
   * Checks that the heap and the rest of a node fit.
   *
   * @throws StartException.BadSettings with the smallest limit that is enough
   */
  void check() {
    switch (heap) {
      case Heap.Fixed(long mib) -> require(mib + BESIDE_HEAP_MIB, mib + " MiB");
      case Heap.Share(double percent) -> {
        // No limit is enough for a share of 100 %, and the message needs a number.
        double rest = Math.max(100 - percent, 1);
        long forShare = (long) Math.ceil(BESIDE_HEAP_MIB * 100 / rest / STEP_MIB) * STEP_MIB;
        require(
            Math.max(forShare, MIN_SHARE_MIB + BESIDE_HEAP_MIB),
            Math.round(percent) + " % of the limit");
      }
    }
  }

  private void require(long minimumMib, String heapSize) {
    if (limitMib < minimumMib) {
      throw new StartException.BadSettings(
          ("the memory limit of %s MiB is too low. Raise it to at least %s MiB: the heap may take"
                  + " %s, and a node needs %s MiB beside it.")
              .formatted(limitMib, minimumMib, heapSize, BESIDE_HEAP_MIB));
    }
  }

  private static Optional<Long> machineMib() {
    try {
      return Files.readAllLines(Path.of("/proc/meminfo")).stream()
          .filter(line -> line.startsWith("MemTotal:"))
          .map(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
          .findFirst();
    } catch (IOException e) {
      // Only Linux has this file, and only Linux has control groups.
      return Optional.empty();
    }
  }

  private static Optional<Heap> heapOfThisProcess() {
    List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
    try {
      var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      long max = Long.parseLong(jvm.getVMOption("MaxHeapSize").getValue());
      long initial = Long.parseLong(jvm.getVMOption("InitialHeapSize").getValue());
      // The option's origin can't tell: a size that the JVM has rounded up counts as its own
      // choice.
      // A large -Xms raises the maximum, too.
      boolean fixed =
          initial >= max || options.stream().anyMatch(o -> o.matches("(-Xmx|-XX:MaxHeapSize=).*"));
      return Optional.of(
          fixed
              ? new Heap.Fixed(max / MIB)
              : new Heap.Share(Double.parseDouble(jvm.getVMOption("MaxRAMPercentage").getValue())));
    } catch (IllegalArgumentException e) {
      // This JVM isn't HotSpot.
      return Optional.empty();
    }
  }
}
