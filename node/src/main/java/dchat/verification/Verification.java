package dchat.verification;

import dchat.chat.ChatStateMachine;
import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.chat.command.VerificationCommand.Verify;
import dchat.chat.snapshot.TableHashes;
import dchat.raft.StateMachine;
import dchat.raft.cluster.RaftStatus;
import dchat.storage.Database;
import dchat.storage.RootCause;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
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
   * @param database the chat's
   * @param every how often a leader starts a verification
   * @param checkFiles starts a check of all files in the background
   * @param onOutvoted stops the node, so that it can heal; receives the reason
   */
  public record Setup(
      Supplier<RaftStatus> status,
      VerificationLog log,
      Database database,
      Duration every,
      InstantSource clock,
      Runnable checkFiles,
      Consumer<String> onOutvoted) {}

  private final Setup setup;
  private final ActorRef<Verifier.Command> verifier;
  private final SnapshotGate snapshots = new SnapshotGate(this::verifySnapshot, System::nanoTime);
  private final AtomicReference<VerificationStatus> status =
      new AtomicReference<>(VerificationStatus.NONE);
  private final AtomicLong verifiedIndex = new AtomicLong();

  /** Starts the verifier as a child of the calling actor, which is notified if it fails. */
  public Verification(ActorContext<?> parent, Setup setup) {
    this.setup = setup;
    verifier = parent.spawn(Verifier.create(setup, status::set, verifiedIndex::set), "verifier");
    parent.watch(verifier);
  }

  /** Returns the state machine that consensus has to use instead of {@code chat}. */
  public StateMachine around(ChatStateMachine chat) {
    return new VerifiedStateMachine(chat, this);
  }

  /** Returns what this node knows now. Cheap. */
  public VerificationStatus status() {
    return status.get();
  }

  /** Compares this node's tables with those of the others. Takes minutes in a large, busy chat. */
  public CompletionStage<Verdict> verify() {
    return setup.log().verify(false).thenCompose(this::verdictAt);
  }

  /** Makes the node heal as soon as a majority of the others agrees with each other. */
  public void reportDamagedFiles(String reason) {
    verifier.tell(new Verifier.Damaged(TableHashes.CONTENT_OF_FILES, reason));
  }

  private CompletionStage<Verdict> verifySnapshot() {
    return setup
        .log()
        .verify(false)
        .toCompletableFuture()
        .completeOnTimeout(
            OptionalLong.empty(), COMMIT_BEFORE_SNAPSHOT.toMillis(), TimeUnit.MILLISECONDS)
        .thenCompose(this::verdictAt);
  }

  private CompletionStage<Verdict> verdictAt(OptionalLong index) {
    if (index.isEmpty()) {
      return CompletableFuture.completedFuture(Verdict.UNVERIFIED);
    }
    var verdict = new CompletableFuture<Verdict>();
    verifier.tell(new Verifier.Await(index.getAsLong(), verdict));
    return verdict;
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
              index,
              verify.indexes(),
              unverifiedCopy,
              Hashing.at(index, setup.database().snapshots())));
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
