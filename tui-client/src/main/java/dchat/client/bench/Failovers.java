package dchat.client.bench;

import dchat.client.bench.Leadership.Leader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Kills the leader and measures how long writing stops, or restarts all nodes gracefully. */
final class Failovers {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_GAP = Duration.ofSeconds(60);

  /**
   * Waits for the first write that another node than {@code killed} has committed.
   *
   * @param deadNanos when the process had ended
   */
  private record Gap(
      String killed, CompletableFuture<Long> deadNanos, CompletableFuture<Long> endNanos) {}

  private final Leadership leadership;
  private final Victims victims;
  private final Consumer<String> onStop;
  private final Consumer<Duration> onGap;
  private volatile Optional<Gap> gap = Optional.empty();

  Failovers(
      Leadership leadership, Victims victims, Consumer<String> onStop, Consumer<Duration> onGap) {
    this.leadership = leadership;
    this.victims = victims;
    this.onStop = onStop;
    this.onGap = onGap;
  }

  /** Records an acknowledgement. Late answers from a killed leader don't count. */
  void acknowledged(Leader by, long nowNanos) {
    gap.filter(g -> !g.killed().equals(by.id())).ifPresent(g -> g.endNanos().complete(nowNanos));
  }

  /** Records an acknowledgement that any node has passed on. The killed leader's may be late. */
  void passedOn(long sentNanos) {
    gap.filter(g -> sentNanos - g.deadNanos().getNow(sentNanos) > 0)
        .ifPresent(g -> g.endNanos().complete(System.nanoTime()));
  }

  /**
   * Returns when the last restarted node is ready.
   *
   * @throws IOException if a node doesn't come back or writing doesn't resume
   */
  void run(LoadPlan plan, List<Target> nodes) throws IOException, InterruptedException {
    for (int i = 0; i < (plan.rollingRestart() ? nodes.size() : plan.failovers()); i++) {
      Thread.sleep(i == 0 ? FIRST_PAUSE : plan.restartPause());
      // Like Kubernetes, a rolling restart begins with the last node.
      Victims.Victim victim = plan.rollingRestart() ? stop(nodes.reversed().get(i)) : killLeader();
      victim.revive();
    }
  }

  private Victims.Victim choose(Target node) throws IOException {
    Victims.Victim victim =
        victims.at(node.url()).orElseThrow(() -> new IOException(node.url() + " wasn't spawned"));
    onStop.accept(victim.id());
    return victim;
  }

  private Victims.Victim stop(Target node) throws IOException, InterruptedException {
    Victims.Victim victim = choose(node);
    victim.stop();
    return victim;
  }

  private Victims.Victim killLeader() throws IOException, InterruptedException {
    Leader leader =
        leadership
            .fresh()
            .await(System.nanoTime() + LONGEST_GAP.toNanos())
            .orElseThrow(() -> new IOException("no leader to kill"));
    Victims.Victim victim = choose(leader.target());
    CompletableFuture<Long> end = new CompletableFuture<>();
    CompletableFuture<Long> dead = new CompletableFuture<>();
    gap = Optional.of(new Gap(leader.id(), dead, end));
    long killed = System.nanoTime();
    victim.kill();
    dead.complete(System.nanoTime());
    try {
      long ended = end.get(LONGEST_GAP.toMillis(), TimeUnit.MILLISECONDS);
      onGap.accept(Duration.ofNanos(ended - killed));
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(
          "nothing was acknowledged for %d s after %s was killed"
              .formatted(LONGEST_GAP.toSeconds(), leader.id()),
          e);
    }
    gap = Optional.empty();
    return victim;
  }
}
