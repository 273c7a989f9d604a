package dchat.node;

import dchat.raft.cluster.RaftStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * Decides how long a stopping node keeps moving its readers. That only helps while another node
 * leads, because this one refuses new connections, including those that follow a redirect.
 *
 * @param transfer passes the leadership on, if this node has it
 * @param later runs a task after {@link #CHECK_EVERY}
 */
record StreamHandOver(Supplier<RaftStatus> status, Runnable transfer, Executor later) {
  static final Duration CHECK_EVERY = Duration.ofSeconds(2);

  /** More than an election needs. If all nodes stop together, the transfers go round in circles. */
  private static final int MAX_SETBACKS = 3;

  /** Starts moving the readers, and completes when the node should continue to stop. */
  CompletableFuture<Done> run(Supplier<CompletionStage<Done>> moving) {
    RaftStatus now = status.get();
    if (now.membership().voters().stream().allMatch(voter -> voter.id().equals(now.self()))) {
      return CompletableFuture.completedFuture(Done.done());
    }
    CompletableFuture<Done> end = moving.get().toCompletableFuture().copy();
    later.execute(() -> check(end, 0));
    return end;
  }

  private void check(CompletableFuture<Done> end, int setbacks) {
    RaftStatus now = status.get();
    boolean follows = now.leader().isPresent() && !now.isLeader();
    if (end.isDone() || !follows && setbacks == MAX_SETBACKS) {
      end.complete(Done.done());
      return;
    }
    if (now.isLeader()) {
      transfer.run();
    }
    later.execute(() -> check(end, follows ? setbacks : setbacks + 1));
  }
}
