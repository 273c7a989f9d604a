package dchat.verification;

import static java.util.stream.Collectors.toMap;

import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.lifecycle.Lifecycle;
import dchat.lifecycle.Stage;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.storage.RootCause;
import dchat.verification.Difference.State;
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
  record Begun(long index, boolean indexes, boolean unverifiedCopy, Tables.Reading hashing)
      implements Command {}

  /** The node has applied a report. */
  record Reported(ReportHashes report) implements Command {}

  /** Asks for the verdict of the verification at {@code index}, or of a later one. */
  record Await(long index, CompletableFuture<Verdict> verdict) implements Command {}

  /** Another node's state is about to replace this one's. */
  record Installing() implements Command {}

  /** Another part of the node has found this table damaged beyond repair. */
  record Damaged(String table, String reason) implements Command {}

  /** An administrator has decided that this node has the right tables. */
  record Trust(NodeId node, CompletableFuture<Decision> decision) implements Command {}

  private record Retiring(boolean done) implements Command {}

  private record Hashed(Begun begun, Map<String, String> hashes) implements Command {}

  private record HashingFailed(Begun begun, Throwable cause) implements Command {}

  record ReportSent(ReportHashes report, Duration hashingTime) implements Command {}

  private record Expired(long index) implements Command {}

  private record NotBegun(Await waiter) implements Command {}

  private record Overdue(Await waiter) implements Command {}

  private record Proposed(boolean committed) implements Command {}

  enum Reminder implements Command {
    /** Time for a verification of this node, if the cluster can commit one. */
    DUE,
    REGULAR,
    /** Time to store the stage again, or to ask again for the retirement. */
    STAGE
  }

  /** The pause between attempts while there is no leader, or an upgrade is under way. */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private static final Duration STAGE_EVERY = Duration.ofMillis(250);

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
  private final Lifecycle lifecycle;
  private final Consumer<VerificationStatus> onStatus;
  private final LongConsumer onVerified;
  private final Differences differences = new Differences();
  private final List<Await> waiting = new ArrayList<>();
  private final List<Await> overdue = new ArrayList<>();
  private Optional<Round> round = Optional.empty();
  private Optional<VerificationStatus.Latest> latest = Optional.empty();

  /** The hashing under way. */
  private Optional<Begun> hashing = Optional.empty();

  private Optional<String> damagedTable = Optional.empty();
  private Optional<Instant> verifiedAt = Optional.empty();
  private long begunNanos;
  private long verifiedIndex;
  private boolean isDamaged;
  private boolean hasRetired;

  /**
   * Whether a dispute is worth a warning. It is stored at the first contradiction, and may end with
   * the next report.
   */
  private boolean showsDispute = true;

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
    this.lifecycle = setup.lifecycle();
    this.onStatus = onStatus;
    this.onVerified = onVerified;
    remindSoon();
    timers.startTimerWithFixedDelay(Reminder.REGULAR, setup.every());
    publish();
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
      case Installing _ -> onInstalling();
      case Damaged(var table, var reason) -> {
        if (damagedTable.isEmpty()) {
          getContext().getLog().error("The table {} is damaged: {}", table, reason);
          damagedTable = Optional.of(table);
          proposeIfPossible();
        }
      }
      case Trust(var node, var decision) -> decision.complete(onTrust(node));
      case Reminder.STAGE -> {
        // A node that is retired without knowing why would stay a learner for ever.
        if (lifecycle.store() && lifecycle.stage() instanceof Stage.Outvoted) {
          getContext()
              .pipeToSelf(
                  setup.log().retire(), (done, failure) -> new Retiring(failure == null && done));
        }
      }
      case Retiring(var done) -> {
        if (done
            && !hasRetired
            && lifecycle.stage() instanceof Stage.Outvoted(var tables, var index)) {
          hasRetired = true;
          setup
              .onRetired()
              .accept(
                  "it differs from the majority in %s at index %d"
                      .formatted(Difference.names(tables), index));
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
    publish();
    round.ifPresent(this::answerWaiting);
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
    begunNanos = setup.nanos().getAsLong();
    round =
        Optional.of(
            new Round(setup.status().get().self(), setup.tables().schemaVersion(), begun.index()));
    getContext()
        .pipeToSelf(
            CompletableFuture.supplyAsync(
                () -> hash(begun),
                getContext().getSystem().dispatchers().lookup(DispatcherSelector.blocking())),
            (hashes, failure) ->
                failure == null ? new Hashed(begun, hashes) : new HashingFailed(begun, failure));
  }

  /** Runs on a blocking thread. */
  private static Map<String, String> hash(Begun begun) {
    try {
      return begun.hashing().hash(begun.indexes());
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
    Duration took = Duration.ofNanos(setup.nanos().getAsLong() - begunNanos);
    Stage stage = lifecycle.stage();
    isDamaged = damagedTable.isPresent() || hashes.containsValue(Comparison.DAMAGED);
    // Tables that are given up contradict nobody.
    List<String> givenUp =
        stage instanceof Stage.Outvoted(var tables, var _)
            ? tables.isEmpty() ? List.copyOf(hashes.keySet()) : tables
            : damagedTable.stream().toList();
    var report =
        new ReportHashes(
            begun.index(),
            setup.status().get().self().value(),
            setup.tables().schemaVersion()
                + (stage instanceof Stage.Disputed ? Comparison.DISPUTED : ""),
            begun.unverifiedCopy() || lifecycle.isUpgraded(),
            givenUp.isEmpty()
                ? hashes
                : givenUp.stream().collect(toMap(table -> table, table -> Comparison.DAMAGED)));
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
    damagedTable = Optional.empty();
    isDamaged = false;
    startOver();
  }

  private Decision onTrust(NodeId node) {
    RaftStatus status = setup.status().get();
    boolean isOutvoted = lifecycle.stage() instanceof Stage.Outvoted;
    if (node.equals(status.self())) {
      // Nobody could send it what it lacks, once the others have given up their tables.
      boolean isBehind =
          status.leader().isEmpty()
              ? status.heardCommitIndex() > status.lastLogIndex()
              : status.isBehind(0) && !status.isLeader();
      boolean hasMajorityAgainst =
          latest
              .map(VerificationStatus.Latest::comparison)
              .filter(known -> known.hasMajority() && known.differing().containsKey(node))
              .isPresent();
      if (isDamaged
          || isBehind
          || isOutvoted && (hasMajorityAgainst || !status.membership().isVoter(node))) {
        return Decision.REFUSES;
      }
      lifecycle.trusted();
      onVerified.accept(status.appliedIndex());
      setup.log().requireSnapshots();
    } else if (!isOutvoted
        && !isDamaged
        && round.filter(current -> current.agreesWith(node)).isPresent()) {
      lifecycle.trusted();
    } else {
      lifecycle.overruled();
    }
    differences.trust(node);
    // The reports so far would begin the same dispute again.
    startOver();
    return lifecycle.stage() instanceof Stage.Outvoted ? Decision.REPAIRS : Decision.KEEPS;
  }

  private void startOver() {
    cancelHashing();
    round = Optional.empty();
    showsDispute = true;
    waiting.forEach(waiter -> waiter.verdict().complete(Verdict.UNVERIFIED));
    remindSoon();
  }

  /** Moves the node to the stage that the reports call for. */
  private void evaluate(Round current) {
    Instant now = setup.clock().instant();
    VerificationStatus.Latest compared = current.compare(setup.status().get().membership());
    Comparison comparison = compared.comparison();
    latest = Optional.of(compared);
    if (comparison.hasMajority() || compared.complete()) {
      differences.record(current.index(), comparison, current::hasGivenUp, now);
    }
    if (comparison.hasMajority() && !comparison.differing().isEmpty()) {
      setup.log().requireSnapshots();
    }
    Optional<List<String>> contradiction = current.contradiction(comparison);
    if (contradiction.isPresent() && comparison.hasMajority()) {
      lifecycle.outvoted(contradiction.get(), current.index());
    } else if (contradiction.isPresent() && !lifecycle.isContradicted()) {
      showsDispute = false;
      lifecycle.disputed(contradiction.get(), current.index());
    } else if (comparison.agreeing().contains(setup.status().get().self())) {
      lifecycle.verified(current.index());
      if (verifiedIndex < current.index()) {
        verifiedIndex = current.index();
        verifiedAt = Optional.of(now);
        onVerified.accept(verifiedIndex);
      }
    }
    showsDispute |= compared.complete();
  }

  private void answerWaiting(Round current) {
    current
        .verdict(latest.orElseThrow())
        .ifPresent(
            reached ->
                waiting.stream()
                    .filter(waiter -> waiter.index() <= current.index())
                    .forEach(waiter -> waiter.verdict().complete(reached)));
  }

  /** Publishes the status, and keeps working on a stage that needs it. */
  private void publish() {
    RaftStatus status = setup.status().get();
    Instant now = setup.clock().instant();
    Stage stage = lifecycle.stage();
    if (stage instanceof Stage.Outvoted(var tables, var index)) {
      differences.recall(new Difference(status.self(), tables, index, now, State.REPAIRING));
    } else if (showsDispute && stage instanceof Stage.Disputed(var tables, var index, var _)) {
      differences.recall(new Difference(status.self(), tables, index, now, State.DISPUTED));
    }
    boolean isOutvoted = stage instanceof Stage.Outvoted;
    onStatus.accept(
        new VerificationStatus(latest, differences.current(status, now), verifiedAt, isOutvoted));
    if ((isOutvoted || !lifecycle.isStored()) && !timers.isTimerActive(Reminder.STAGE)) {
      timers.startSingleTimer(Reminder.STAGE, STAGE_EVERY);
    }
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
