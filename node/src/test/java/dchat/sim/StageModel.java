package dchat.sim;

import static dchat.sim.SimulatedStateMachine.UNREADABLE;

import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.lifecycle.Stage;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.Membership;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.verification.Comparison;
import dchat.verification.Decision;
import dchat.verification.Difference;
import dchat.verification.Difference.State;
import dchat.verification.Verdict;
import dchat.verification.VerificationStatus;
import dchat.verification.VerifierTap;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Predicts the stage, reports, verdicts and warnings of one process from the reports and decisions
 * that it has received, and compares them after each step of its verifier.
 */
final class StageModel implements VerifierTap.Listener {
  private static final long WAITS_FOR_REPORTS = Duration.ofSeconds(10).toNanos();

  /** The tables at the index of a verification, and how many snapshots had arrived by then. */
  private record Reading(long index, Map<String, String> hashes, boolean isCopy, int installs) {}

  private final SimulatedNode node;
  private final ProcessChecks checks;
  private final SnapshotRules snapshots;
  private final Supplier<RaftStatus> raft;
  private final String schema;
  private final Queue<Reading> readings = new ArrayDeque<>();
  private final SortedMap<NodeId, ReportHashes> reports = new TreeMap<>();
  private final Map<CompletableFuture<Verdict>, Long> waiting = new LinkedHashMap<>();
  private final Map<NodeId, State> warnings = new TreeMap<>();
  private final Map<NodeId, Instant> noticed = new TreeMap<>();
  private Stage stage;
  private Optional<Reading> round = Optional.empty();
  private Optional<String> damagedTable = Optional.empty();
  private boolean isDamaged;
  private boolean hasMajorityAgainst;
  private boolean hasRequiredSnapshots;
  private boolean showsDispute = true;
  private long reportedNanos;
  private int installs;

  StageModel(
      SimulatedNode node,
      ProcessChecks checks,
      Supplier<RaftStatus> raft,
      String schema,
      Stage first) {
    this.node = node;
    this.checks = checks;
    this.raft = raft;
    this.schema = schema;
    stage = first;
    snapshots = new SnapshotRules(node, checks);
    warnOfOwnStage();
  }

  SnapshotRules snapshots() {
    return snapshots;
  }

  boolean knowsOfDamage() {
    return damagedTable.isPresent();
  }

  // --- what the node does

  void reads(long index, Map<String, String> hashes) {
    checks.equal("the index of the hashed tables", index, node.state().lastAppliedIndex());
    readings.add(new Reading(index, hashes, node.state().isUnverifiedCopy(), snapshots.installs()));
  }

  void reports(ReportHashes report) {
    Reading read = round.orElseThrow();
    isDamaged = damagedTable.isPresent() || read.hashes().containsValue(UNREADABLE);
    Collection<String> givenUp = damagedTable.stream().toList();
    if (stage instanceof Stage.Outvoted(var tables, _)) {
      givenUp = tables.isEmpty() ? read.hashes().keySet() : tables;
    }
    Map<String, String> hashes = new TreeMap<>(givenUp.isEmpty() ? read.hashes() : Map.of());
    givenUp.forEach(table -> hashes.put(table, UNREADABLE));
    checks.count("reports as " + name(stage));
    checks.equal(
        "the report",
        new ReportHashes(
            read.index(),
            node.id().value(),
            schema + (stage instanceof Stage.Disputed ? Evidence.DISPUTED : ""),
            read.isCopy() || isUpgraded(),
            hashes),
        report);
  }

  void requiresSnapshots() {
    hasRequiredSnapshots = true;
  }

  void asksToRetire() {
    checks.require(
        stage instanceof Stage.Outvoted && node.life().hasOnDisk(stage),
        "asks to retire without having stored that it is outvoted");
  }

  // --- what the verifier receives

  @Override
  public void onBegun(long index) {
    round = Optional.of(readings.remove());
    reports.clear();
    checks.equal("the verification", round.get().index(), index);
    checks.equal("the snapshots that the verifier knows of", round.get().installs(), installs);
  }

  @Override
  public void onOwnReport(ReportHashes report) {
    if (isCurrent(report)) {
      reports.put(node.id(), report);
      reportedNanos = checks.simulation().nowNanos();
    }
  }

  @Override
  public void onLoggedReport(ReportHashes report) {
    boolean isComparable = List.of(schema, schema + Evidence.DISPUTED).contains(report.schema());
    checks.countIf(!isComparable, "a report of another version");
    if (isCurrent(report) && isComparable && !report.node().equals(node.id().value())) {
      reports.put(new NodeId(report.node()), report);
    }
  }

  private boolean isCurrent(ReportHashes report) {
    return round.filter(read -> read.index() == report.index()).isPresent();
  }

  @Override
  public void onAwait(long index, CompletableFuture<Verdict> verdict) {
    waiting.put(verdict, index);
    verdict.thenAccept(reached -> snapshots.onVerdict(index, reached));
  }

  @Override
  public void onInstalling() {
    installs++;
    damagedTable = Optional.empty();
    isDamaged = false;
    forgetRound();
  }

  @Override
  public void onDamaged(String table) {
    damagedTable = Optional.of(table);
  }

  @Override
  public void onTrust(NodeId trusted, Decision decision) {
    boolean isSelf = trusted.equals(node.id());
    Optional<String> refusal = isSelf ? whyUntrustworthy() : Optional.empty();
    if (refusal.isPresent()) {
      checks.count("refuses trust: " + refusal.get());
      checks.equal("the decision", Decision.REFUSES, decision);
      return;
    }
    boolean agrees = new Evidence(raft.get().membership(), reports).agree(node.id(), trusted);
    if (isSelf) {
      enter(new Stage.Member(), "trust");
      snapshots.onConfirmation(snapshots.installs());
      checks.require(hasRequiredSnapshots, "is trusted, but lets others replay the log");
    } else if (agrees && !isDamaged && !(stage instanceof Stage.Outvoted)) {
      enter(new Stage.Member(), "trust in its twin");
    } else if (stage instanceof Stage.Disputed disputed) {
      enter(new Stage.Outvoted(disputed.tables(), disputed.index()), "trust");
    }
    boolean repairs = stage instanceof Stage.Outvoted;
    checks.equal("the decision", repairs ? Decision.REPAIRS : Decision.KEEPS, decision);
    warnings.values().removeIf(State.DISPUTED::equals);
    warnings.remove(trusted);
    forgetRound();
  }

  private Optional<String> whyUntrustworthy() {
    RaftStatus status = raft.get();
    if (isDamaged || isBehind(status)) {
      return Optional.of(isDamaged ? "damaged" : "behind");
    }
    boolean isFinal = hasMajorityAgainst || !status.membership().isVoter(node.id());
    return Optional.of(hasMajorityAgainst ? "outvoted" : "retired")
        .filter(why -> isFinal && stage instanceof Stage.Outvoted);
  }

  static boolean isBehind(RaftStatus status) {
    boolean lacksEntries = status.lastLogIndex() < status.heardCommitIndex();
    boolean lags =
        status.isCatchingUp()
            || status.progress() == RaftStatus.Progress.LATE && status.lag() > 0
            || status.progress() == RaftStatus.Progress.DELAYED && status.lag() > 0;
    return status.leader().isEmpty() ? lacksEntries : lags && !status.isLeader();
  }

  private void forgetRound() {
    round = Optional.empty();
    reports.clear();
    showsDispute = true;
    checks.require(
        waiting.keySet().stream().allMatch(CompletableFuture::isDone),
        "still waits for a verification that it has abandoned");
  }

  // --- what must follow

  @Override
  public void afterStep() {
    if (checks.isDead().getAsBoolean()) {
      return;
    }
    VerificationStatus status = node.life().status();
    Membership members = raft.get().membership();
    round.ifPresent(read -> judge(read, members, status.latest().orElseThrow()));
    for (var verdict : waiting.keySet()) {
      checks.equal(
          "a verdict without reports", Verdict.UNVERIFIED, verdict.getNow(Verdict.UNVERIFIED));
    }
    waiting.keySet().removeIf(CompletableFuture::isDone);
    checks.equal("the stage", stage, node.life().stage());
    checks.equal("refusing clients", stage instanceof Stage.Outvoted, status.outvoted());
    checks.require(
        !node.life().isStored() || node.life().hasOnDisk(stage), "hasn't stored its stage");
    compareWarnings(status, members);
    hasRequiredSnapshots = false;
  }

  private void compareWarnings(VerificationStatus status, Membership members) {
    warnOfOwnStage();
    Instant yesterday = node.clock().instant().minus(Duration.ofDays(1));
    warnings
        .keySet()
        .removeIf(
            id ->
                warnings.get(id) == State.RESOLVED
                    ? noticed.get(id).isBefore(yesterday)
                    : !id.equals(node.id()) && members.find(id).isEmpty());
    Map<NodeId, State> shown = new TreeMap<>();
    for (Difference difference : status.differences()) {
      shown.put(difference.node(), difference.state());
      noticed.put(difference.node(), difference.noticedAt());
    }
    checks.equal("the warnings", warnings, shown);
  }

  private void judge(Reading read, Membership members, VerificationStatus.Latest latest) {
    var evidence = new Evidence(members, reports);
    Comparison proven = evidence.comparison();
    checks.equal("the comparison", proven, latest.comparison());
    boolean mayGiveUp =
        reports.containsKey(node.id())
            && checks.simulation().nowNanos() - reportedNanos >= WAITS_FOR_REPORTS;
    boolean isComplete = proven.silent().isEmpty() || mayGiveUp && latest.complete();
    checks.equal("the end of the verification", isComplete, latest.complete());
    boolean hasMajority = !proven.agreeing().isEmpty();
    if (!hasMajority && evidence.wouldWinWith(any -> true)) {
      checks.count(
          evidence.wouldWinWith(Member::isVoter) ? "copies don't count" : "non-voters don't count");
    }
    checks.require(
        hasRequiredSnapshots || !hasMajority || proven.differing().isEmpty(),
        "lets an outvoted node replay the log");
    Verdict verdict = follow(read, evidence, proven);
    showsDispute |= isComplete;
    if (hasMajority || isComplete) {
      warnOf(proven, hasMajority);
    }
    boolean isDue = isComplete || verdict == Verdict.VERIFIED || verdict == Verdict.OUTVOTED;
    for (var waiter : List.copyOf(waiting.keySet())) {
      if (waiting.get(waiter) <= read.index() && isDue) {
        waiting.remove(waiter);
        checks.count("verdict " + verdict);
        checks.equal("the verdict", verdict, waiter.getNow(null));
      }
    }
  }

  /** Takes the transition that the reports call for, and returns what they say so far. */
  private Verdict follow(Reading read, Evidence evidence, Comparison proven) {
    List<String> tables = proven.differing().getOrDefault(node.id(), List.of());
    boolean isOutvoted = stage instanceof Stage.Outvoted;
    hasMajorityAgainst = !proven.agreeing().isEmpty() && !tables.isEmpty();
    if (hasMajorityAgainst) {
      enter(isOutvoted ? stage : new Stage.Outvoted(tables, read.index()), "reports");
      return Verdict.OUTVOTED;
    }
    if (proven.agreeing().contains(node.id())) {
      boolean isOld = stage instanceof Stage.Disputed it && read.index() < it.index();
      checks.countIf(isOld, "a majority from before the dispute");
      checks.countIf(isOutvoted, "a majority for an outvoted node");
      enter(isOld || isOutvoted ? stage : new Stage.Member(), "reports");
      snapshots.onConfirmation(read.installs());
      return Verdict.VERIFIED;
    }
    if (!proven.agreeing().isEmpty() || tables.isEmpty() && !evidence.sharesDispute(node.id())) {
      return Verdict.UNVERIFIED;
    }
    if (!isOutvoted && !(stage instanceof Stage.Disputed)) {
      showsDispute = false;
      enter(
          new Stage.Disputed(tables, read.index(), isUpgraded()),
          tables.isEmpty() ? "its twin" : "reports");
    }
    return Verdict.DISPUTED;
  }

  private void warnOf(Comparison proven, boolean hasMajority) {
    for (NodeId other : proven.differing().keySet()) {
      ReportHashes report = reports.get(other);
      boolean needsDecision = !Evidence.isDamaged(report) || Evidence.remembersDispute(report);
      if (hasMajority) {
        warnings.put(other, State.REPAIRING);
      } else if (needsDecision && warnings.get(other) != State.REPAIRING) {
        warnings.put(other, State.DISPUTED);
      }
    }
    for (NodeId other : proven.agreeing()) {
      warnings.remove(other, State.DISPUTED);
      warnings.replace(other, State.RESOLVED);
    }
  }

  private void warnOfOwnStage() {
    if (stage instanceof Stage.Outvoted) {
      warnings.put(node.id(), State.REPAIRING);
    } else if (stage instanceof Stage.Disputed && showsDispute) {
      warnings.put(node.id(), State.DISPUTED);
    }
  }

  private void enter(Stage next, String cause) {
    if (!next.equals(stage)) {
      checks.count("%s to %s by %s".formatted(name(stage), name(next), cause));
      stage = next;
    }
  }

  private boolean isUpgraded() {
    return stage instanceof Stage.Upgraded || stage instanceof Stage.Disputed it && it.upgraded();
  }

  static String name(Stage stage) {
    return stage.getClass().getSimpleName();
  }
}
