package dchat.sim;

import dchat.lifecycle.Stage;
import dchat.verification.Verdict;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** Checks when one process sends a snapshot, installs one, and considers its copy confirmed. */
final class SnapshotRules {
  private static final long VERDICT_LASTS = Duration.ofSeconds(5).toNanos();
  private static final int VERDICT_LASTS_PER_WAIT = 5;

  private final SimulatedNode node;
  private final ProcessChecks checks;
  private Optional<Stage> copiedIn = Optional.empty();

  /** Attempts count, too. The next two fields are values of this counter. */
  private int installs;

  private int lastInstalled;
  private int lastConfirmed = -1;
  private long askedNanos;
  private long askedIndex;
  private long maySendUntil = Long.MIN_VALUE;

  SnapshotRules(SimulatedNode node, ProcessChecks checks) {
    this.node = node;
    this.checks = checks;
  }

  int installs() {
    return installs;
  }

  void reached(CrashPoint point) {
    switch (point) {
      case SNAPSHOT_OPENED -> {
        checks.count("sends a snapshot");
        checks.require(!isContradicted(), "sends tables that others contradict");
        checks.require(now() < maySendUntil, "sends tables without a recent verification");
      }
      case BEFORE_INSTALL -> {
        installs++;
        Stage stage = node.life().stage();
        checks.count("installs as " + StageModel.name(stage));
        checks.require(
            !isContradicted() || copiedIn.equals(Optional.of(stage)),
            "overwrites contradicted tables without a copy");
      }
      case AFTER_INSTALL -> lastInstalled = installs;
      default -> {}
    }
  }

  void verifiesForPeer(CompletionStage<OptionalLong> committed) {
    long asked = now();
    askedNanos = asked;
    askedIndex = -1;
    maySendUntil = Long.MIN_VALUE;
    checks.countIf(isContradicted(), "a peer needs contradicted tables");
    committed.thenAccept(
        index -> {
          if (askedNanos == asked) {
            askedIndex = index.orElse(0);
            onVerdict(0, Verdict.UNVERIFIED);
          }
        });
  }

  /** Takes the index 0 for a verification that wasn't committed. */
  void onVerdict(long index, Verdict verdict) {
    boolean allows =
        verdict == Verdict.VERIFIED || verdict == Verdict.UNVERIFIED && !isContradicted();
    if (index == askedIndex && allows) {
      maySendUntil = now() + Math.max(VERDICT_LASTS, VERDICT_LASTS_PER_WAIT * (now() - askedNanos));
    }
  }

  void copiesAside() {
    Optional<Stage> stage = Optional.of(node.life().stage());
    checks.require(isContradicted() && !copiedIn.equals(stage), "copies its tables needlessly");
    copiedIn = stage;
  }

  /** A majority or an administrator has confirmed the tables after that many installs. */
  void onConfirmation(int afterInstalls) {
    lastConfirmed = afterInstalls;
  }

  void confirmsCopy() {
    checks.count("confirms a copy");
    checks.require(lastConfirmed >= lastInstalled, "confirms a copy that nobody has verified");
  }

  private boolean isContradicted() {
    Stage stage = node.life().stage();
    return stage instanceof Stage.Disputed || stage instanceof Stage.Outvoted;
  }

  private long now() {
    return node.clock().getAsLong();
  }
}
