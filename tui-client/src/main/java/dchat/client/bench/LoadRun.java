package dchat.client.bench;

import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Survey;
import dchat.client.api.messages.Command;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * Runs one measurement: creates the rooms, generates the load and reports the result. Used once.
 */
public final class LoadRun {
  /** The result of a run. */
  public sealed interface Result {
    record Measured(Report report) implements Result {}

    /** The cluster had no leader. Nothing was written. */
    record NoLeader(String why) implements Result {}
  }

  /** The state of a running measurement. */
  public sealed interface Progress {
    /** The load has started, but isn't measured yet. */
    record WarmingUp() implements Progress {}

    /**
     * One second of measurement.
     *
     * @param linesPerSecond in that second, like the other values
     * @param left time until the end; undefined while leaders are killed
     */
    record Second(
        double linesPerSecond, double readsPerSecond, long p99Micros, long errors, Duration left)
        implements Progress {}

    /** A node is about to be stopped or killed. */
    record Stopping(String node, boolean graceful) implements Progress {}

    /** A leader was killed, and writing has resumed. */
    record Gap(Duration gap) implements Progress {}
  }

  private static final Duration LEADER_PATIENCE = Duration.ofSeconds(5);
  private static final Duration ROOM_PATIENCE = Duration.ofSeconds(15);
  private static final Duration LOOK = Duration.ofSeconds(1);

  /** The default of the policy's {@code rooms.max-per-person}. */
  private static final int ROOMS_PER_CREATOR = 50;

  private final LoadPlan plan;
  private final ClusterClient cluster;
  private final Victims victims;
  private final Optional<Path> histogramLog;
  private final Consumer<Progress> progress;
  private final CountDownLatch aborted = new CountDownLatch(1);

  public LoadRun(
      LoadPlan plan,
      ClusterClient cluster,
      Victims victims,
      Optional<Path> histogramLog,
      Consumer<Progress> progress) {
    this.plan = plan;
    this.cluster = cluster;
    this.victims = victims;
    this.histogramLog = histogramLog;
    this.progress = progress;
  }

  /** Ends the measurement early and reports the results so far. */
  public void abort() {
    aborted.countDown();
  }

  /**
   * Generates the load and measures it.
   *
   * @throws IOException if the cluster can't be measured, or fails during the run
   */
  public Result run() throws IOException, InterruptedException {
    Optional<Survey> found = findLeader();
    if (found.isEmpty()) {
      boolean silent = cluster.survey(LOOK).replies().isEmpty();
      return new Result.NoLeader(
          "no leader within %d s: %s"
              .formatted(
                  LEADER_PATIENCE.toSeconds(), silent ? cluster.reasons() : cluster.nodes()));
    }
    Survey survey = found.get();
    long commitIndex = survey.best().map(leader -> leader.status().commitIndex()).orElse(0L);
    Optional<SSLContext> trust = cluster.settings().trust();
    // Use one address per node, because the survey may contain several.
    List<Target> nodes = memberUrls(survey).stream().map(url -> Target.of(url, trust)).toList();
    Optional<String> obstacle = makeRooms();
    if (obstacle.isPresent()) {
      return new Result.NoLeader(obstacle.get());
    }
    Measurement measurement =
        new Measurement(plan, nodes, new Leadership(cluster), victims, progress, aborted);
    return new Result.Measured(measurement.run(histogramLog, commitIndex));
  }

  private Optional<Survey> findLeader() throws InterruptedException {
    long began = System.nanoTime();
    do {
      Survey survey = cluster.survey(cluster.settings().connectTimeout());
      if (survey.best().flatMap(r -> r.status().leader()).isPresent()) {
        return Optional.of(survey);
      }
    } while (System.nanoTime() - began < LEADER_PATIENCE.toNanos()
        && !aborted.await(100, TimeUnit.MILLISECONDS));
    return Optional.empty();
  }

  private List<URI> memberUrls(Survey survey) {
    List<URI> members = survey.addresses();
    return members.isEmpty() ? cluster.nodes() : members;
  }

  /** Returns the reason for the failure, or empty if all rooms exist now. */
  private Optional<String> makeRooms() throws IOException {
    for (int i = 1; i <= plan.rooms(); i++) {
      String creator = "bench" + (i - 1) / ROOMS_PER_CREATOR;
      Command room =
          new Command.AddRoom(
              UUID.randomUUID().toString(), creator, ConversationId.room(LoadPlan.room(i)));
      Outcome<Reply> outcome = cluster.send(room, ROOM_PATIENCE, p -> {});
      switch (outcome) {
        case Outcome.Done(Reply c) -> {}
        case Outcome.Rejected(String code, String detail) -> {
          if (!code.equals("room-exists")) {
            throw new IOException("no room to measure in: " + detail);
          }
        }
        case Outcome.Unknown(String detail) ->
            throw new IOException("no room to measure in: " + detail);
        case Outcome.Unavailable(String detail) -> {
          return Optional.of(detail);
        }
      }
    }
    return Optional.empty();
  }
}
