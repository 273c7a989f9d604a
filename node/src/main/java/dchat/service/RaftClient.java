package dchat.service;

import dchat.raft.RaftActor;
import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Sends requests to this node's {@link RaftActor}, and repeats them during an election. */
final class RaftClient {
  private static final CompletionStage<Done> NOW =
      CompletableFuture.completedFuture(Done.getInstance());

  /** An election takes a few hundred milliseconds, so a retry usually succeeds. */
  private static final Duration ASK_AGAIN_AFTER = Duration.ofMillis(50);

  private final ActorSystem<?> system;
  private final ActorRef<RaftActor.Command> raft;
  private final Supplier<RaftStatus> status;
  private final Duration electionPatience;

  /**
   * @param status what this node knows now; cheap
   * @param electionPatience how long a request waits for a leader
   */
  RaftClient(
      ActorSystem<?> system,
      ActorRef<RaftActor.Command> raft,
      Supplier<RaftStatus> status,
      Duration electionPatience) {
    this.system = system;
    this.raft = raft;
    this.status = status;
    this.electionPatience = electionPatience;
  }

  RaftStatus status() {
    return status.get();
  }

  void tell(RaftActor.Command request) {
    raft.tell(request);
  }

  /**
   * Sends a request and waits for its reply.
   *
   * @param result converts the reply or the failure
   */
  <R, T> CompletionStage<T> ask(
      Function<ActorRef<R>, RaftActor.Command> request,
      Duration timeout,
      BiFunction<R, Throwable, T> result) {
    return AskPattern.ask(raft, request::apply, timeout, system.scheduler())
        // Without this executor, replies would run in the JDK's common pool, and each would start a
        // thread there.
        .handleAsync(result, system.executionContext());
  }

  /** Returns until when a request that begins now waits for a leader. */
  long electionDeadline() {
    return System.nanoTime() + electionPatience.toNanos();
  }

  /** Retries a request while it is refused for lack of a leader. */
  <T> CompletionStage<T> whileElecting(
      Supplier<CompletionStage<T>> request, Predicate<T> hadNoLeader, long deadlineNanos) {
    return request
        .get()
        .thenCompose(
            answer ->
                hadNoLeader.test(answer) && deadlineNanos - System.nanoTime() > 0
                    ? awaitLeader(deadlineNanos)
                        .thenCompose(led -> whileElecting(request, hadNoLeader, deadlineNanos))
                    : CompletableFuture.completedFuture(answer));
  }

  private CompletionStage<Done> awaitLeader(long deadlineNanos) {
    return NOW.thenComposeAsync(
        later ->
            status().leader().isPresent() || deadlineNanos - System.nanoTime() <= 0
                ? NOW
                : awaitLeader(deadlineNanos),
        afterAPause());
  }

  Executor afterAPause() {
    return CompletableFuture.delayedExecutor(
        ASK_AGAIN_AFTER.toMillis(), TimeUnit.MILLISECONDS, system.executionContext());
  }
}
