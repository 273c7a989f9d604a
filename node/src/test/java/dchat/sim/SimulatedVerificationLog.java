package dchat.sim;

import dchat.chat.command.LogCommand;
import dchat.chat.command.VerificationCommand.ReportHashes;
import dchat.chat.command.VerificationCommand.Verify;
import dchat.raft.RaftActor;
import dchat.raft.cluster.RaftStatus;
import dchat.verification.VerificationLog;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/** Connects the verifier of one incarnation to its RaftActor, in virtual time. */
final class SimulatedVerificationLog implements VerificationLog {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int REPORT_ATTEMPTS = 5;

  private final Simulation simulation;
  private final SimulatedNode node;
  private final BooleanSupplier isDead;
  private RaftStatus status;

  SimulatedVerificationLog(Simulation simulation, SimulatedNode node, BooleanSupplier isDead) {
    this.simulation = simulation;
    this.node = node;
    this.isDead = isDead;
    status =
        new RaftStatus(
            node.id(),
            RaftStatus.Role.RECOVERING,
            0,
            Optional.empty(),
            0,
            0,
            0,
            0,
            node.bootstrap(),
            false,
            false,
            Optional.empty());
  }

  /** Returns the last status of this incarnation. */
  RaftStatus status() {
    if (!isDead.getAsBoolean()) {
      status = node.status().orElse(status);
    }
    return status;
  }

  @Override
  public CompletionStage<OptionalLong> verify(boolean indexes) {
    CompletionStage<OptionalLong> index =
        node.life().canVerify()
            ? propose(new Verify(indexes))
            : CompletableFuture.completedFuture(OptionalLong.empty());
    if (!indexes && !node.life().isStartingBackup()) {
      model().ifPresent(model -> model.snapshots().verifiesForPeer(index));
    }
    return index;
  }

  @Override
  public CompletionStage<?> report(ReportHashes report) {
    model().ifPresent(model -> model.reports(report));
    var done = new CompletableFuture<Boolean>();
    report(report, REPORT_ATTEMPTS, done);
    return done;
  }

  private void report(ReportHashes report, int attempts, CompletableFuture<Boolean> done) {
    propose(report)
        .thenAccept(
            index -> {
              if (index.isPresent() || attempts == 1) {
                done.complete(index.isPresent());
              } else {
                simulation.after(500_000_000, () -> report(report, attempts - 1, done));
              }
            });
  }

  @Override
  public void requireSnapshots() {
    model().ifPresent(StageModel::requiresSnapshots);
    raft().ifPresent(raft -> raft.tell(new RaftActor.DiscardLogStart()));
  }

  @Override
  public CompletionStage<Boolean> retire() {
    model().ifPresent(StageModel::asksToRetire);
    return this.<RaftActor.AdminReply>ask(RaftActor.Retire::new)
        .thenApply(reply -> reply.filter(RaftActor.Done.class::isInstance).isPresent());
  }

  private CompletionStage<OptionalLong> propose(LogCommand command) {
    simulation.trace().line(() -> node.id() + " proposes " + command);
    return this.<RaftActor.ProposeReply>ask(
            to -> new RaftActor.Propose(command.encoded(), true, to))
        .thenApply(
            reply ->
                reply.orElse(null) instanceof RaftActor.Committed committed
                    ? OptionalLong.of(committed.index())
                    : OptionalLong.empty());
  }

  private <A> CompletionStage<Optional<A>> ask(Function<ActorRef<A>, RaftActor.Command> request) {
    var reply = new CompletableFuture<Optional<A>>();
    raft().ifPresent(raft -> new Requests(simulation).ask(raft, request, TIMEOUT, reply::complete));
    return reply;
  }

  private Optional<StageModel> model() {
    return isDead.getAsBoolean() ? Optional.empty() : Optional.of(node.life().model());
  }

  private Optional<ActorRef<RaftActor.Command>> raft() {
    return isDead.getAsBoolean() ? Optional.empty() : node.raft();
  }
}
