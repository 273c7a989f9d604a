package dchat.node;

import dchat.node.config.NodeSettings;
import dchat.node.config.StatefulSet;
import dchat.node.join.NodeClient;
import dchat.node.join.Rejoin;
import dchat.node.kubernetes.ReplicaCount;
import dchat.node.kubernetes.ScaleDown;
import dchat.raft.cluster.RaftStatus;
import dchat.service.ClusterAdmin;
import dchat.service.Jobs;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Schedules the changes of voters that need no administrator: those that follow a StatefulSet, and
 * the admission of an initial member that came too late.
 */
final class MemberUpkeep {

  /** Shorter than the pods' preStop, so that a pod is usually removed before it gets its signal. */
  private static final Duration CHECK_EVERY = Duration.ofSeconds(2);

  private static final Duration WHILE_STOPPING_EVERY = Duration.ofMillis(500);

  /** A phase of dchat-node.conf, before all of Pekko's. */
  static final String PHASE = "await-scale-down";

  private final ActorSystem<?> system;
  private final Jobs jobs;
  private final CoordinatedShutdown shutdown;
  private final ExecutionContextExecutor blocking;
  private final NodeSettings settings;
  private final Supplier<RaftStatus> status;
  private final Supplier<NodeClient> newClient;

  MemberUpkeep(
      ActorSystem<?> system,
      Jobs jobs,
      NodeSettings settings,
      Supplier<RaftStatus> status,
      Supplier<NodeClient> newClient) {
    this.system = system;
    this.jobs = jobs;
    this.settings = settings;
    this.status = status;
    this.newClient = newClient;
    shutdown = CoordinatedShutdown.get(system);
    blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  void start(ClusterAdmin cluster) {
    if (settings.statefulSet().isPresent()) {
      follow(settings.statefulSet().get(), cluster);
    } else if (settings.founder() && !settings.join().isEmpty()) {
      rejoinIf(now -> now.removed() && now.lastLogIndex() == 0);
    } else if (!settings.join().isEmpty()) {
      rejoinIf(RaftStatus::awaitsCluster);
    }
  }

  private void follow(StatefulSet set, ClusterAdmin cluster) {
    ReplicaCount replicas = ReplicaCount.inPod(set);
    system.getWhenTerminated().thenRun(replicas::close);
    var scaleDown = new ScaleDown(set, replicas::read, status, cluster::removeMember);
    jobs.every("scale-down", CHECK_EVERY, blocking, scaleDown::removeSurplus);
    rejoinIf(now -> replicas.read().stream().anyMatch(n -> !set.isScaledAway(now.self(), n)));
    shutdown.addTask(PHASE, "keep-voting", () -> keepVoting(scaleDown));
  }

  private void rejoinIf(Predicate<RaftStatus> isWanted) {
    Predicate<RaftStatus> isRunning = now -> shutdown.getShutdownReason().isEmpty();
    var rejoin = new Rejoin(settings, status, isRunning.and(isWanted), newClient);
    jobs.every("rejoin", CHECK_EVERY, blocking, rejoin::check);
  }

  /** Uses the part of dchat.node.stop-within that the other phases don't need. */
  private CompletableFuture<Done> keepVoting(ScaleDown scaleDown) {
    var end = new CompletableFuture<Done>();
    Duration spare =
        settings.stopWithin().minus(settings.drainFor()).minus(settings.finishRequestsWithin());
    end.completeOnTimeout(Done.done(), spare.toMillis(), TimeUnit.MILLISECONDS);
    blocking.execute(() -> completeAfter(scaleDown, end));
    return end;
  }

  private void completeAfter(ScaleDown scaleDown, CompletableFuture<Done> end) {
    if (end.isDone() || !scaleDown.isUnderWay()) {
      end.complete(Done.done());
    } else {
      system
          .scheduler()
          .scheduleOnce(WHILE_STOPPING_EVERY, () -> completeAfter(scaleDown, end), blocking);
    }
  }
}
