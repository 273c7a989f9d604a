package dchat.client.bench;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Measures the cost of idle processes: CPU time, wake-ups and memory. */
final class IdleCost {
  private static final String SWITCHES = "voluntary_ctxt_switches:";
  private static final String RESIDENT = "VmRSS:";

  private final Path proc;

  /**
   * @param proc usually {@code /proc}. Systems without it report no wake-ups
   */
  IdleCost(Path proc) {
    this.proc = proc;
  }

  /** The totals of several processes since they started. */
  record Use(Duration cpu, OptionalLong wakeUps) {}

  Use of(List<ProcessHandle> processes) throws IOException {
    Duration cpu = Duration.ZERO;
    OptionalLong wakeUps = OptionalLong.of(0);
    for (ProcessHandle process : processes) {
      cpu = cpu.plus(process.info().totalCpuDuration().orElse(Duration.ZERO));
      OptionalLong more = wakeUps(process.pid());
      wakeUps =
          wakeUps.isPresent() && more.isPresent()
              ? OptionalLong.of(wakeUps.getAsLong() + more.getAsLong())
              : OptionalLong.empty();
    }
    return new Use(cpu, wakeUps);
  }

  private OptionalLong wakeUps(long pid) throws IOException {
    Path threads = proc.resolve(Long.toString(pid), "task");
    if (!Files.isDirectory(threads)) {
      return OptionalLong.empty();
    }
    long sum = 0;
    try (DirectoryStream<Path> each = Files.newDirectoryStream(threads)) {
      for (Path thread : each) {
        sum += number(thread.resolve("status"), SWITCHES).orElse(0);
      }
    }
    return OptionalLong.of(sum);
  }

  /** Returns the memory of a process, if it is running and the system tells. */
  OptionalLong residentBytes(Optional<ProcessHandle> process) {
    return process.stream()
        .flatMapToLong(one -> number(proc.resolve(one.pid() + "/status"), RESIDENT).stream())
        .map(kibibytes -> kibibytes * 1024)
        .findFirst();
  }

  private static OptionalLong number(Path status, String name) {
    try {
      return Files.readAllLines(status).stream()
          .filter(line -> line.startsWith(name))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .findFirst();
    } catch (IOException e) {
      // The thread or process has just ended.
      return OptionalLong.empty();
    }
  }

  /** Describes the difference between two measurements, per process. */
  static String describe(Use before, Use after, int processes, Duration time) {
    double seconds = time.toNanos() / 1e9 * processes;
    double percent = after.cpu().minus(before.cpu()).toNanos() / 1e7 / seconds;
    String wakeUps =
        before.wakeUps().isPresent() && after.wakeUps().isPresent()
            ? String.format(
                Locale.ROOT,
                ", %.0f wake-ups per second",
                (after.wakeUps().getAsLong() - before.wakeUps().getAsLong()) / seconds)
            : "";
    return String.format(Locale.ROOT, "an idle node: %.1f %% of a core%s", percent, wakeUps);
  }
}
