package dchat.raft;

import dchat.raft.log.LogEntry;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Measures what each {@link Bottleneck} costs on this node. Delays that come from the node's work
 * are left out, because another node would have them too if it did that work. Used only on the
 * RaftActor's thread.
 */
final class Delays {
  /** An idle machine's timers may be this late. */
  private static final Duration TIMER_SLACK = Duration.ofMillis(20);

  /** A sample is the longest pause within this time, because one tick may fall between two. */
  private static final Duration PAUSE_SPAN = Duration.ofMillis(250);

  /** A larger write or batch counts in proportion. A node that lags has larger ones. */
  private static final int ORDINARY_BYTES = 256 << 10;

  /** This much in one write or awaiting its commit means files or a heavy load. */
  private static final int BULK_BYTES = 64 << 10;

  /** Covers the pause between two parts of a file on a slow link. */
  private static final Duration AFTER_BULK = Duration.ofSeconds(5);

  private final Replica replica;
  private final StateMachine stateMachine;
  private final RecentTimes pauses;
  private final RecentTimes writes;
  private final RecentTimes batches;
  private Optional<Duration> link = Optional.empty();
  private Optional<Duration> bestLink = Optional.empty();
  private long tickedNanos;
  private long watchedNanos;
  private long longestPauseNanos;
  private long bulkNanos;

  Delays(Replica replica, StateMachine stateMachine) {
    this.replica = replica;
    this.stateMachine = stateMachine;
    pauses = new RecentTimes(replica::nanos);
    writes = new RecentTimes(replica::nanos);
    batches = new RecentTimes(replica::nanos);
    bulkNanos = replica.nanos() - AFTER_BULK.toNanos();
  }

  /** Returns whether a follower has to tick although it is idle, to measure its pauses. */
  boolean needsTicks() {
    return pauses.isDue() && !isBusy();
  }

  void ticksBegan() {
    tickedNanos = replica.nanos();
  }

  /**
   * Measures this process's pauses by how late its ticks are. Round trips can't show them, because
   * it sends pings only while it runs.
   */
  void onTick() {
    long elapsed = replica.nanos() - tickedNanos;
    tickedNanos += elapsed;
    if (!needsTicks()) {
      return;
    }
    Duration expected = replica.settings().heartbeatInterval().plus(TIMER_SLACK);
    longestPauseNanos = Math.max(longestPauseNanos, elapsed - expected.toNanos());
    watchedNanos += elapsed;
    if (watchedNanos > PAUSE_SPAN.toNanos()) {
      pauses.add(Duration.ofNanos(longestPauseNanos));
      longestPauseNanos = 0;
      watchedNanos = 0;
    }
  }

  void written(long bytes, Duration took) {
    if (bytes >= BULK_BYTES) {
      bulkNanos = replica.nanos();
    }
    add(writes, bytes, took);
  }

  /**
   * Ignores a full batch: that is a backlog, which the other nodes have applied in small pieces.
   */
  void applied(List<LogEntry> batch, Duration took) {
    if (batches.isDue() && batch.size() < replica.settings().maxApplyEntries()) {
      add(batches, batch.stream().mapToLong(LogEntry::sizeBytes).sum(), took);
    }
  }

  private void add(RecentTimes times, long bytes, Duration took) {
    if (!stateMachine.isBeingBackedUp()) {
      times.add(took.dividedBy(Math.max(1, bytes / ORDINARY_BYTES)));
    }
  }

  /**
   * Updates the link's delay. During bulk traffic it may only fall, because pings then wait in a
   * queue, and would make a healthy link look slow.
   */
  void measureLink() {
    if (replica.log().isAsLarge(replica.commitIndex() + 1, BULK_BYTES)) {
      bulkNanos = replica.nanos();
    }
    Optional<Duration> now = replica.timeouts().roundTripToMajority();
    bestLink = shorter(bestLink, now);
    link = isBusy() ? link.flatMap(known -> shorter(link, now)) : now;
  }

  private static Optional<Duration> shorter(Optional<Duration> one, Optional<Duration> other) {
    return Stream.concat(one.stream(), other.stream()).min(Duration::compareTo);
  }

  /** Returns the shortest round trip to a majority since this node started. */
  Optional<Duration> bestLink() {
    return bestLink;
  }

  private boolean isBusy() {
    return replica.nanos() - bulkNanos < AFTER_BULK.toNanos() || stateMachine.isBeingBackedUp();
  }

  /** Returns the delays that this node has had nearly every time, as far as they are known. */
  Map<Bottleneck, Duration> atLeast() {
    return summary(RecentTimes::atLeast);
  }

  /** Returns the usual delays, as far as they are known. */
  Map<Bottleneck, Duration> usual() {
    return summary(RecentTimes::usual);
  }

  private Map<Bottleneck, Duration> summary(Function<RecentTimes, Optional<Duration>> of) {
    Map<Bottleneck, Duration> known = new EnumMap<>(Bottleneck.class);
    of.apply(pauses).ifPresent(time -> known.put(Bottleneck.PROCESS, time));
    of.apply(writes).ifPresent(time -> known.put(Bottleneck.DISK, time));
    of.apply(batches).ifPresent(time -> known.put(Bottleneck.TABLES, time));
    link.ifPresent(time -> known.put(Bottleneck.LINK, time));
    return known;
  }
}
