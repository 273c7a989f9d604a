package dchat.node;

import dchat.chat.search.SearchIndex;
import dchat.http.HttpServer;
import dchat.node.join.NodeClient;
import dchat.raft.RaftActor;
import dchat.raft.cluster.Member;
import dchat.raft.cluster.RaftStatus;
import dchat.raft.cluster.Timing;
import dchat.raft.log.JournalChecks;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/**
 * What a node does before it stops, in the order of the phases of Pekko's coordinated shutdown:
 *
 * <ol>
 *   <li>hand over leadership and wait until load balancers have noticed that it isn't ready
 *   <li>hand over event streams
 *   <li>finish requests
 *   <li>leave the cluster, if it is an observer, and finish indexing and checking the journal
 * </ol>
 */
final class ShutdownTasks {
  private static final Duration LEAVE_WITHIN = Duration.ofSeconds(1);

  /** For the phases after the last request. */
  private static final Duration CLOSING = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final CoordinatedShutdown shutdown;

  ShutdownTasks(ActorSystem<?> system) {
    this.system = system;
    this.shutdown = CoordinatedShutdown.get(system);
  }

  /**
   * Transfers leadership before a leader stops, so that clients don't have to wait for an election
   * timeout.
   *
   * @param within how long to wait for consensus to report that timeout
   */
  void handOverLeadership(ActorRef<RaftActor.Command> raft, Duration within) {
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "hand-leadership-over",
        () ->
            AskPattern.<RaftActor.Command, RaftActor.ClusterView>ask(
                    raft, RaftActor.GetClusterView::new, within, system.scheduler())
                .thenApply(view -> view.timing().map(Timing::electionTimeoutMax).orElse(within))
                .exceptionally(silent -> within)
                .thenCompose(timeout -> transfer(raft, timeout))
                .handle((reply, failure) -> Done.done()));
  }

  /** Waiting longer than an election timeout would make no sense. */
  private CompletionStage<RaftActor.AdminReply> transfer(
      ActorRef<RaftActor.Command> raft, Duration electionTimeout) {
    return AskPattern.ask(
        raft,
        replyTo -> new RaftActor.TransferLeadership(Optional.empty(), replyTo),
        electionTimeout,
        system.scheduler());
  }

  /**
   * @param drainFor how long the server still accepts connections while {@code /ready} reports that
   *     it is stopping
   * @param finishWithin how long open requests may take after that
   */
  void finishRequests(HttpServer server, Duration drainFor, Duration finishWithin) {
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "drain",
        () -> {
          server.drain();
          if (shutdown
              .getShutdownReason()
              .filter(StopReason.Outvoted.class::isInstance)
              .isPresent()) {
            // Its answers may be wrong.
            return CompletableFuture.completedFuture(Done.done());
          }
          return new CompletableFuture<Done>()
              .completeOnTimeout(Done.done(), drainFor.toMillis(), TimeUnit.MILLISECONDS);
        });
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceRequestsDone(),
        "end-requests",
        () -> server.stop(finishWithin));
  }

  /**
   * Sends the readers to the other nodes gradually, if the stop is planned.
   *
   * @param within counts from the beginning of the shutdown, because earlier phases may take long
   */
  void handOverStreams(
      HttpServer server,
      ActorRef<RaftActor.Command> raft,
      Supplier<RaftStatus> status,
      Duration within) {
    var handOver =
        new StreamHandOver(
            status,
            () -> raft.tell(new RaftActor.TransferLeadership(Optional.empty(), system.ignoreRef())),
            CompletableFuture.delayedExecutor(
                StreamHandOver.CHECK_EVERY.toMillis(), TimeUnit.MILLISECONDS));
    var begunNanos = new AtomicLong(System.nanoTime());
    Supplier<Duration> left =
        () -> within.minus(CLOSING).minusNanos(System.nanoTime() - begunNanos.get());
    shutdown.addTask(
        MemberUpkeep.PHASE,
        "note-the-time",
        () -> {
          begunNanos.set(System.nanoTime());
          return CompletableFuture.completedFuture(Done.done());
        });
    shutdown.addTask(
        CoordinatedShutdown.PhaseServiceUnbind(),
        "hand-streams-over",
        () ->
            shutdown.getShutdownReason().filter(StopReason.Asked.class::isInstance).isPresent()
                ? handOver.run(() -> server.handOver(left.get()))
                : CompletableFuture.completedFuture(Done.done()));
  }

  /** Removes this observer from the cluster. If that fails, the leader removes it later. */
  void leaveCluster(Supplier<RaftStatus> status, Supplier<NodeClient> newClient) {
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
        "leave-cluster",
        () ->
            status
                .get()
                .leader()
                .flatMap(Member::clientUrl)
                .map(leader -> leave(URI.create(leader), status.get(), newClient.get()))
                .orElseGet(() -> CompletableFuture.completedFuture(Done.done())));
  }

  private static CompletionStage<Done> leave(URI leader, RaftStatus status, NodeClient client) {
    return client
        .remove(leader, status.self())
        .<Done>handle((answer, failure) -> Done.done())
        .completeOnTimeout(Done.done(), LEAVE_WITHIN.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((done, failure) -> client.close());
  }

  /** A damaged journal can only be rewritten while its contents are still in memory. */
  void finishChecks(JournalChecks journal) {
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
        "finish-journal-check",
        () -> journal.finished().thenApply(ended -> Done.done()));
  }

  void finishIndexing(SearchIndex search) {
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
        "finish-indexing",
        () -> {
          search.close();
          return CompletableFuture.completedFuture(Done.done());
        });
  }
}
