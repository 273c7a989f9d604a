package dchat.client.bench;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Results that all threads record and the reporter collects every second. Requests that began
 * outside the measurement window don't count.
 */
final class Measurements {
  /** Requests that failed for good. Optional ones, skipped or failed, don't count as errors. */
  record Failures(long messages, long otherRequests, long optionalRequests) {}

  /** A kill or stop, with the slowest delivery that arrived before the next one, or 0. */
  record Restart(String node, Duration at, AtomicLong slowestMicros) {}

  /** Histograms are in microseconds and reach up to an hour. */
  private static final long LONGEST_MICROS = 3_600_000_000L;

  private static final int DIGITS = 3;
  private static final long NOT_SOON_NANOS = Long.MAX_VALUE / 4;

  private final Map<Kind, Recorder> recorders = new EnumMap<>(Kind.class);
  private final Map<Kind, LongAdder> completed = new EnumMap<>(Kind.class);
  private final Map<String, Long> errors = new ConcurrentSkipListMap<>();
  private final Map<String, Long> retries = new ConcurrentSkipListMap<>();
  private final List<Restart> restarts = new CopyOnWriteArrayList<>();
  private final LongAdder failedMessages = new LongAdder();
  private final LongAdder failedOthers = new LongAdder();
  private final LongAdder dropped = new LongAdder();
  private final LongAdder streamedBytes = new LongAdder();
  private final AtomicLong lastWriteNanos = new AtomicLong(System.nanoTime());
  private final AtomicLong longestPauseNanos = new AtomicLong();
  private volatile long beginNanos = System.nanoTime() + NOT_SOON_NANOS;
  private volatile long endNanos = beginNanos;

  Measurements() {
    for (Kind kind : Kind.values()) {
      recorders.put(kind, new Recorder(1, LONGEST_MICROS, DIGITS));
      completed.put(kind, new LongAdder());
    }
  }

  /** Sets the window, in {@link System#nanoTime()}. Nothing is recorded before. */
  void open(long begin, long end) {
    lastWriteNanos.set(begin);
    beginNanos = begin;
    endNanos = end;
  }

  static Histogram histogram() {
    return new Histogram(1, LONGEST_MICROS, DIGITS);
  }

  long beginNanos() {
    return beginNanos;
  }

  long endNanos() {
    return endNanos;
  }

  /** Ends the window now, if it hasn't ended. */
  void endNow() {
    long now = System.nanoTime();
    if (!isOver(now)) {
      endNanos = Math.max(now, beginNanos);
    }
  }

  boolean isOver(long nanos) {
    return nanos - endNanos >= 0;
  }

  private boolean isInside(long nanos) {
    return nanos - beginNanos >= 0 && !isOver(nanos);
  }

  /**
   * Records a successful request.
   *
   * @param amount messages for writes, 1 for reads
   */
  void done(Kind kind, long dueNanos, long nowNanos, long amount) {
    if (isInside(dueNanos)) {
      long micros = (nowNanos - dueNanos) / 1000;
      recorders.get(kind).recordValue(Math.clamp(micros, 0, LONGEST_MICROS));
      if (kind == Kind.DELIVERY && !restarts.isEmpty()) {
        restarts.getLast().slowestMicros().accumulateAndGet(micros, Math::max);
      }
    }
    if (isInside(nowNanos)) {
      completed.get(kind).add(amount);
      if (kind == Kind.WRITE) {
        long pause = nowNanos - lastWriteNanos.getAndAccumulate(nowNanos, Math::max);
        longestPauseNanos.accumulateAndGet(pause, Math::max);
      }
    }
  }

  void failed(String reason, long dueNanos, long times) {
    if (times > 0 && isInside(dueNanos)) {
      errors.merge(reason, times, Long::sum);
    }
  }

  void failed(Kind kind, String reason, long dueNanos, long times) {
    failed(reason, dueNanos, times);
    (kind == Kind.WRITE ? failedMessages : failedOthers).add(isInside(dueNanos) ? times : 0);
  }

  void dropped(long nowNanos) {
    dropped.add(isInside(nowNanos) ? 1 : 0);
  }

  Failures failures() {
    return new Failures(failedMessages.sum(), failedOthers.sum(), dropped.sum());
  }

  void stopping(String node, long nowNanos) {
    restarts.add(new Restart(node, Duration.ofNanos(nowNanos - beginNanos), new AtomicLong()));
  }

  List<Restart> restarts() {
    return List.copyOf(restarts);
  }

  void retried(String reason, long nowNanos) {
    if (isInside(nowNanos)) {
      retries.merge(reason, 1L, Long::sum);
    }
  }

  void streamed(int bytes, long nowNanos) {
    if (isInside(nowNanos)) {
      streamedBytes.add(bytes);
    }
  }

  /** Returns how much all event streams have received. */
  long streamedBytes() {
    return streamedBytes.sum();
  }

  /** Returns the longest time in the closed window in which no write was acknowledged. */
  Duration longestPause() {
    return Duration.ofNanos(Math.max(longestPauseNanos.get(), endNanos - lastWriteNanos.get()));
  }

  long completed(Kind kind) {
    return completed.get(kind).sum();
  }

  /** Returns what was recorded since the last call. */
  Histogram takeInterval(Kind kind) {
    return recorders.get(kind).getIntervalHistogram();
  }

  /** Returns how many requests finally failed, by reason. */
  Map<String, Long> errors() {
    return errors;
  }

  Map<String, Long> retries() {
    return retries;
  }
}
