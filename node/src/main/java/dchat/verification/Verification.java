package dchat.verification;

import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.chat.command.VerificationCommand.Verify;
import dchat.chat.snapshot.TableHashes;
import dchat.lifecycle.Lifecycle;
import dchat.lifecycle.Stage;
import dchat.raft.StateMachine;
import dchat.raft.cluster.NodeId;
import dchat.raft.cluster.RaftStatus;
import dchat.storage.RootCause;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects the rest of a node to its {@link Verifier}. Thread-safe. */
public final class Verification {

  private static final Logger LOG = LoggerFactory.getLogger(Verification.class);

  /**
   * If the leader needs the waiting peer for a majority, the entry can't commit, and all clients
   * wait, too.
   */
  private static final Duration COMMIT_BEFORE_SNAPSHOT = Duration.ofSeconds(2);

  /**
   * What verifications work with.
   *
   * @param every how often a leader starts a verification
   * @param checkFiles starts a check of all files in the background
   * @param onRetired stops an outvoted node for its repair; receives the reason
   */
  public record Setup(
      Supplier<RaftStatus> status,
      VerificationLog log,
      Tables tables,
      Lifecycle lifecycle,
      Duration every,
      InstantSource clock,
      LongSupplier nanos,
      Runnable checkFiles,
      Consumer<String> onRetired) {}

  private final Setup setup;
  private final ActorRef<Verifier.Command> verifier;
  private final SnapshotGate snapshots;
  private final ActorSystem<?> system;
  private final AtomicReference<VerificationStatus> status =
      new AtomicReference<>(VerificationStatus.NONE);
  private final AtomicLong verifiedIndex = new AtomicLong();

  /** Starts the verifier as a child of the calling actor, which is notified if it fails. */
  public Verification(ActorContext<?> parent, Setup setup) {
    this.setup = setup;
    system = parent.getSystem();
    snapshots = new SnapshotGate(this::verifySnapshot, setup.nanos());
    if (setup.tables().predateVerifications()) {
      setup.lifecycle().upgraded();
    }
    verifier =
        parent.spawn(
            Verifier.create(setup, status::set, verifiedIndex::set),
            "verifier",
            DispatcherSelector.blocking());
    parent.watch(verifier);
  }

  /** Returns the state machine that consensus has to use instead of the tables' own. */
  public StateMachine stateMachine() {
    return new VerifiedStateMachine(setup.tables(), setup.lifecycle(), this);
  }

  /** Returns what this node knows now. Cheap. */
  public VerificationStatus status() {
    return status.get();
  }

  /** Compares this node's tables with those of the others. Takes minutes in a large, busy chat. */
  public CompletionStage<Verdict> verify() {
    return setup.log().verify(false).thenCompose(this::verdictAt);
  }

  /** Ends this node's dispute, because an administrator has decided for the tables of a node. */
  public CompletionStage<Decision> trust(NodeId node) {
    var decision = new CompletableFuture<Decision>();
    verifier.tell(new Verifier.Trust(node, decision));
    return decision.whenComplete((made, failure) -> snapshots.reset());
  }

  /** Makes the node heal as soon as a majority of the others agrees with each other. */
  public void reportDamagedFiles(String reason) {
    verifier.tell(new Verifier.Damaged(TableHashes.CONTENT_OF_FILES, reason));
  }

  /** The same for a journal that can't be rewritten. */
  public void reportDamagedJournal(String reason) {
    verifier.tell(new Verifier.Damaged("event_journal", reason));
  }

  private CompletionStage<Verdict> verifySnapshot() {
    CompletableFuture<OptionalLong> index = setup.log().verify(false).toCompletableFuture();
    system
        .scheduler()
        .scheduleOnce(
            COMMIT_BEFORE_SNAPSHOT,
            () -> index.complete(OptionalLong.empty()),
            system.executionContext());
    return index.thenCompose(this::verdictAt);
  }

  private CompletionStage<Verdict> verdictAt(OptionalLong index) {
    if (index.isEmpty()) {
      return CompletableFuture.completedFuture(withStage(Verdict.UNVERIFIED));
    }
    var verdict = new CompletableFuture<Verdict>();
    verifier.tell(new Verifier.Await(index.getAsLong(), verdict));
    return verdict.thenApply(this::withStage);
  }

  /** An opponent that is silent hasn't changed its mind. */
  private Verdict withStage(Verdict verdict) {
    return switch (setup.lifecycle().stage()) {
      case Stage.Outvoted _ -> Verdict.OUTVOTED;
      case Stage.Disputed _ when verdict != Verdict.VERIFIED -> Verdict.DISPUTED;
      default -> verdict;
    };
  }

  // --- for the state machine

  /** Call it on the thread that applies entries, before it stores the next one. */
  void onVerify(long index, Verify verify, boolean unverifiedCopy) {
    if (verify.files()) {
      setup.checkFiles().run();
    }
    try {
      verifier.tell(
          new Verifier.Begun(
              index, verify.indexes(), unverifiedCopy, setup.tables().readAt(index)));
    } catch (SQLException e) {
      LOG.warn("The tables can't be hashed at index {}: {}", index, RootCause.describe(e));
    }
  }

  void onReport(ReportHashes report) {
    verifier.tell(new Verifier.Reported(report));
  }

  void beforeInstall() {
    verifier.tell(new Verifier.Installing());
  }

  /** Returns the last index at which a majority had the same tables as this node, or 0. */
  long verifiedIndex() {
    return verifiedIndex.get();
  }

  boolean allowsSnapshot() {
    return snapshots.isOpen();
  }
}
