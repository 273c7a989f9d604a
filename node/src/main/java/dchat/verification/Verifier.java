package dchat.verification;

import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.RaftStatus;
import dchat.storage.RootCause;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.javadsl.AbstractMatchingBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Takes part in verifications for one node: has its tables hashed, reports the hashes, and acts on
 * the comparison. A new verification replaces the one under way, on all nodes at the same index.
 * Also starts one after the node's start, after a snapshot, and on the leader regularly.
 */
final class Verifier extends AbstractMatchingBehavior<Verifier.Command> {

  sealed interface Command {}

  /** The node has applied a {@code Verify} entry. The receiver must run {@code hashing}. */
  record Begun(long index, boolean indexes, boolean unverifiedCopy, Hashing hashing)
      implements Command {}

  /** The node has applied a report. */
  record Reported(ReportHashes report) implements Command {}

  /** Asks for the verdict of the verification at {@code index}, or of a later one. */
  record Await(long index, CompletableFuture<Verdict> verdict) implements Command {}

  /** Another node's state is about to replace this one's. */
  record Installing() implements Command {}

  /** Another part of the node has found this table damaged beyond repair. */
  record Damaged(String table, String reason) implements Command {}

  private record Hashed(Begun begun, Map<String, String> hashes) implements Command {}

  private record HashingFailed(Begun begun, Throwable cause) implements Command {}

  private record ReportSent(ReportHashes report, Duration hashingTime) implements Command {}

  private record Expired(long index) implements Command {}

  private record NotBegun(Await waiter) implements Command {}

  private record Overdue(Await waiter) implements Command {}

  private record Proposed(boolean committed) implements Command {}

  enum Reminder implements Command {
    /** Time for a verification of this node, if the cluster can commit one. */
    DUE,
    REGULAR
  }

  /** The pause between attempts while there is no leader, or an upgrade is under way. */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /** A node applies this many entries in a fraction of a second. */
  private static final long MAX_LAG = 1_000;

  /** How long other nodes may take, in addition to twice the time that this one took. */
  private static final Duration SLOWER_BY = Duration.ofSeconds(10);

  /**
   * Verifications may replace each other before any ends. After this time, a snapshot or backup
   * waits only for the one under way.
   */
  private static final Duration OVERDUE_AFTER = Duration.ofMinutes(2);

  /**
   * @param onStatus receives every change, on the actor's thread
   * @param onVerified receives the index at which a majority had the same tables as this node
   */
  static Behavior<Command> create(
      Verification.Setup setup, Consumer<VerificationStatus> onStatus, LongConsumer onVerified) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new Verifier(context, timers, setup, onStatus, onVerified)));
  }

  private final TimerScheduler<Command> timers;
  private final Verification.Setup setup;
  private final Consumer<VerificationStatus> onStatus;
  private final LongConsumer onVerified;
  private final Differences differences = new Differences();
  private final List<Await> waiting = new ArrayList<>();
  private final List<Await> overdue = new ArrayList<>();
  private Optional<Round> round = Optional.empty();

  /** The hashing under way. */
  private Optional<Begun> hashing = Optional.empty();

  private Optional<String> damagedTable = Optional.empty();
  private Optional<Instant> verifiedAt = Optional.empty();
  private long begunNanos;
  private long verifiedIndex;
  private boolean outvoted;

  private Verifier(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Verification.Setup setup,
      Consumer<VerificationStatus> onStatus,
      LongConsumer onVerified) {
    super(context);
    context.setLoggerName(Verifier.class);
    this.timers = timers;
    this.setup = setup;
    this.onStatus = onStatus;
    this.onVerified = onVerified;
    remindSoon();
    timers.startTimerWithFixedDelay(Reminder.REGULAR, setup.every());
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Begun begun -> onBegun(begun);
      case Hashed(var begun, var hashes) -> onHashed(begun, hashes);
      case HashingFailed(var begun, var cause) -> onHashingFailed(begun, cause);
      case ReportSent(var report, var took) ->
          roundAt(report.index()).ifPresent(current -> onReportSent(current, report, took));
      case Reported(var report) -> round.ifPresent(current -> current.addFromLog(report));
      case Expired(var index) -> roundAt(index).ifPresent(Round::expire);
      case Await waiter -> {
        waiting.add(waiter);
        timers.startSingleTimer(new NotBegun(waiter), SLOWER_BY);
        timers.startSingleTimer(new Overdue(waiter), OVERDUE_AFTER);
      }
      case Overdue(var waiter) -> overdue.add(waiter);
      case NotBegun(var waiter) -> {
        if (round.filter(current -> current.index() >= waiter.index()).isEmpty()) {
          waiter.verdict().complete(Verdict.UNVERIFIED);
        }
      }
      case Installing ignored -> onInstalling();
      case Damaged(var table, var reason) -> {
        if (damagedTable.isEmpty()) {
          getContext().getLog().error("The table {} is damaged: {}", table, reason);
          damagedTable = Optional.of(table);
          proposeIfPossible();
        }
      }
      case Reminder.DUE -> proposeIfPossible();
      case Reminder.REGULAR -> {
        if (setup.status().get().isLeader() && !isUnderWay()) {
          proposeIfPossible();
        }
      }
      case Proposed(var committed) -> {
        if (!committed) {
          remindSoon();
        }
      }
    }
    round.ifPresent(this::evaluate);
    waiting.removeIf(waiter -> waiter.verdict().isDone());
    overdue.retainAll(waiting);
    return this;
  }

  private void onBegun(Begun next) {
    // A quick verification must not cancel the check of the indexes for good.
    boolean indexes = next.indexes() || hashing.filter(Begun::indexes).isPresent();
    cancelHashing();
    overdue.forEach(waiter -> waiter.verdict().complete(Verdict.UNVERIFIED));
    var begun = new Begun(next.index(), indexes, next.unverifiedCopy(), next.hashing());
    hashing = Optional.of(begun);
    begunNanos = System.nanoTime();
    round =
        Optional.of(
            new Round(
                setup.status().get().self(), setup.database().schemaVersion(), begun.index()));
    getContext()
        .pipeToSelf(
            CompletableFuture.supplyAsync(
                () -> hash(begun),
                getContext().getSystem().dispatchers().lookup(DispatcherSelector.blocking())),
            (hashes, failure) ->
                failure == null ? new Hashed(begun, hashes) : new HashingFailed(begun, failure));
  }

  /** Runs on a blocking thread. */
  private Map<String, String> hash(Begun begun) {
    try {
      return begun
          .hashing()
          .run(
              begun.indexes(),
              new Pace(() -> setup.status().get().appliedIndex(), setup.database()::flushLog));
    } catch (SQLException e) {
      throw new CompletionException(e);
    }
  }

  /** The node acts on its report only after sending it, so that the others can name the table. */
  private void onHashed(Begun begun, Map<String, String> hashes) {
    if (!hashing.equals(Optional.of(begun))) {
      return;
    }
    hashing = Optional.empty();
    Duration took = Duration.ofNanos(System.nanoTime() - begunNanos);
    var report =
        new ReportHashes(
            begun.index(),
            setup.status().get().self().value(),
            setup.database().schemaVersion(),
            begun.unverifiedCopy(),
            damagedTable.map(table -> Map.of(table, Comparison.DAMAGED)).orElse(hashes));
    getContext()
        .pipeToSelf(setup.log().report(report), (sent, failure) -> new ReportSent(report, took));
  }

  private void onReportSent(Round current, ReportHashes report, Duration took) {
    current.addOwn(report, took);
    timers.startSingleTimer(
        Expired.class, new Expired(report.index()), SLOWER_BY.plus(took.multipliedBy(2)));
  }

  private void onHashingFailed(Begun begun, Throwable cause) {
    if (hashing.equals(Optional.of(begun))) {
      hashing = Optional.empty();
      getContext().getLog().warn("The tables can't be hashed: {}", RootCause.describe(cause));
      round.ifPresent(Round::expire);
    }
  }

  /** What this node knew about its old state says nothing about the new one. */
  private void onInstalling() {
    cancelHashing();
    round = Optional.empty();
    waiting.forEach(waiter -> waiter.verdict().complete(Verdict.UNVERIFIED));
    damagedTable = Optional.empty();
    remindSoon();
  }

  private void evaluate(Round current) {
    Membership membership = setup.status().get().membership();
    Instant now = setup.clock().instant();
    VerificationStatus.Latest latest = current.compare(membership);
    if (latest.comparison().hasMajority() || latest.complete()) {
      differences.record(current.index(), latest.comparison(), now);
    }
    if (latest.comparison().hasMajority() && !latest.comparison().differing().isEmpty()) {
      setup.log().requireSnapshots();
    }
    Optional<Verdict> verdict = current.verdict(latest);
    if (verdict.equals(Optional.of(Verdict.VERIFIED)) && verifiedIndex < current.index()) {
      verifiedIndex = current.index();
      verifiedAt = Optional.of(now);
      onVerified.accept(verifiedIndex);
    }
    onStatus.accept(
        new VerificationStatus(
            Optional.of(latest), differences.current(membership, now), verifiedAt));
    if (verdict.equals(Optional.of(Verdict.OUTVOTED)) && !outvoted) {
      outvoted = true;
      List<String> tables = latest.comparison().differing().get(setup.status().get().self());
      setup
          .onOutvoted()
          .accept(
              "it differs from the majority in %s at index %d"
                  .formatted(String.join(", ", tables), current.index()));
    }
    verdict.ifPresent(
        reached ->
            waiting.stream()
                .filter(waiter -> waiter.index() <= current.index())
                .forEach(waiter -> waiter.verdict().complete(reached)));
  }

  /** A node that is far behind would reach the entry only after the others have given up. */
  private void proposeIfPossible() {
    RaftStatus status = setup.status().get();
    boolean upToDate =
        status.leader().isPresent()
            && status.appliedIndex() > 0
            && status.heardCommitIndex() - status.appliedIndex() < MAX_LAG
            && status.membership().find(status.self()).isPresent();
    if (upToDate) {
      getContext()
          .pipeToSelf(
              setup.log().verify(true),
              (index, failure) -> new Proposed(failure == null && index.isPresent()));
    } else {
      remindSoon();
    }
  }

  /** This node may be done long before a slower one. */
  private boolean isUnderWay() {
    Membership membership = setup.status().get().membership();
    return round.filter(current -> !current.compare(membership).complete()).isPresent();
  }

  private void remindSoon() {
    timers.startSingleTimer(Reminder.DUE, RETRY_AFTER);
  }

  private Optional<Round> roundAt(long index) {
    return round.filter(current -> current.index() == index);
  }

  private void cancelHashing() {
    hashing.ifPresent(begun -> begun.hashing().cancel());
    hashing = Optional.empty();
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      cancelHashing();
      waiting.forEach(waiter -> waiter.verdict().complete(Verdict.UNVERIFIED));
    }
    return this;
  }
}
