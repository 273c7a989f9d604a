package dchat.raft;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The last few durations of an operation. They are spread over time, so a burst of slow operations
 * counts only once, and they are kept for minutes, so a quiet chat has enough of them.
 */
final class RecentTimes {
  private static final int WINDOW = 7;
  private static final Duration SPACING = Duration.ofSeconds(2);
  private static final Duration MEMORY = Duration.ofMinutes(10);

  private record Sample(long nanos, Duration took) {}

  private final LongSupplier nanos;
  private final Deque<Sample> samples = new ArrayDeque<>();

  RecentTimes(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Returns whether {@link #add} would keep a duration now. */
  boolean isDue() {
    return samples.isEmpty() || nanos.getAsLong() - samples.getLast().nanos() >= SPACING.toNanos();
  }

  void add(Duration took) {
    if (isDue()) {
      samples.add(new Sample(nanos.getAsLong(), took));
    }
    if (samples.size() > WINDOW) {
      samples.remove();
    }
  }

  /** Returns the time that six of the last seven samples reach. One fast outlier is ignored. */
  Optional<Duration> atLeast() {
    List<Duration> times = sorted();
    return times.size() < WINDOW - 1
        ? Optional.empty()
        : Optional.of(times.get(times.size() - (WINDOW - 1)));
  }

  /** Returns the median, if half a window is known. */
  Optional<Duration> usual() {
    List<Duration> times = sorted();
    return times.size() < WINDOW / 2 ? Optional.empty() : Optional.of(times.get(times.size() / 2));
  }

  private List<Duration> sorted() {
    samples.removeIf(sample -> nanos.getAsLong() - sample.nanos() > MEMORY.toNanos());
    return samples.stream().map(Sample::took).sorted().toList();
  }
}
