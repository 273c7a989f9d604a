package dchat.client.bench;

import static dchat.client.fake.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.ClusterClient;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.messages.ChatEvent;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode.Behavior;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs complete benchmarks against a fake cluster until the test has seen enough. */
@Tag("gate")
class LoadRunTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final FakeCluster cluster = new FakeCluster(3);
  private final ClusterClient client = new ClusterClient(ClientSettings.of(cluster.urls()));
  private final List<String> steps = new CopyOnWriteArrayList<>();

  @TempDir private Path folder;

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  private static LoadPlan plan(OptionalDouble rate, int reads, int linearizable, int subscribers) {
    return new LoadPlan(
        4,
        rate,
        Duration.ZERO,
        Duration.ofHours(1),
        20,
        1,
        1,
        reads,
        linearizable,
        subscribers,
        0,
        0,
        0,
        false,
        Duration.ZERO);
  }

  private LoadRun run(LoadPlan plan) {
    return new LoadRun(
        plan, client, Victims.none(), Optional.of(folder.resolve("log")), progress -> {});
  }

  private static FutureTask<LoadRun.Result> start(LoadRun run) {
    FutureTask<LoadRun.Result> result = new FutureTask<>(run::run);
    Thread.ofPlatform().daemon().start(result);
    return result;
  }

  private static JsonNode end(LoadRun run, FutureTask<LoadRun.Result> result) throws Exception {
    run.abort();
    LoadRun.Result ended = result.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    assertThat(ended).isInstanceOf(LoadRun.Result.Measured.class);
    Report report = ((LoadRun.Result.Measured) ended).report();
    return new ObjectMapper().readTree(report.json());
  }

  private void awaitMoreMessages() {
    int enough = cluster.log().size() + 50;
    eventually(TIMEOUT, () -> assertThat(cluster.log()).hasSizeGreaterThan(enough));
  }

  private List<String> ids() {
    return cluster.log().stream().map(ChatEvent::id).toList();
  }

  @Test
  void the_load_follows_each_new_leader_without_errors() throws Exception {
    LoadRun run = run(plan(OptionalDouble.empty(), 0, 0, 0));
    FutureTask<LoadRun.Result> result = start(run);
    awaitMoreMessages();
    cluster.lead(1);
    awaitMoreMessages();
    cluster.holdElection();
    cluster.lead(2);
    awaitMoreMessages();
    JsonNode json = end(run, result);
    assertThat(json.path("writes_per_second").asDouble()).isPositive();
    assertThat(json.path("errors").asInt()).isZero();
    assertThat(json.path("retries_by_reason").path("http 302").asInt()).isPositive();
    assertThat(ids()).doesNotHaveDuplicates();
  }

  @Test
  void a_message_with_a_lost_outcome_is_retried_with_the_same_id() throws Exception {
    LoadRun run = run(plan(OptionalDouble.empty(), 0, 0, 0));
    FutureTask<LoadRun.Result> result = start(run);
    awaitMoreMessages();
    cluster.node(0).setBehavior(new Behavior.LosesOutcome());
    eventually(TIMEOUT, () -> assertThat(cluster.node(0).answeredWith(504)).isPositive());
    cluster.lead(0);
    awaitMoreMessages();
    JsonNode json = end(run, result);
    assertThat(json.path("errors").asInt()).isZero();
    assertThat(json.path("retries_by_reason").path("http 504").asInt()).isPositive();
    assertThat(ids()).doesNotHaveDuplicates();
  }

  @Test
  void a_refused_message_is_an_error() throws Exception {
    LoadRun run = run(plan(OptionalDouble.empty(), 0, 0, 0));
    FutureTask<LoadRun.Result> result = start(run);
    awaitMoreMessages();
    cluster.node(0).setBehavior(new Behavior.Refuses(422, "id-reused", "no"));
    eventually(TIMEOUT, () -> assertThat(cluster.node(0).answeredWith(422)).isGreaterThan(20));
    JsonNode json = end(run, result);
    assertThat(json.path("errors_by_kind").path("http 422").asInt()).isPositive();
    assertThat(json.path("failed_messages").asInt()).isPositive();
    assertThat(json.path("failed_other_requests").asInt(-1)).isZero();
  }

  @Test
  void an_open_loop_reads_writes_and_subscribes() throws Exception {
    LoadRun run = run(plan(OptionalDouble.of(400), 30, 20, 3));
    FutureTask<LoadRun.Result> result = start(run);
    awaitMoreMessages();
    JsonNode json = end(run, result);
    assertThat(json.path("errors").asInt()).isZero();
    assertThat(json.path("reads_per_second").asDouble()).isPositive();
    assertThat(json.path("linearizable_per_second").asDouble()).isPositive();
    assertThat(json.path("deliveries_per_second").asDouble()).isPositive();
    assertThat(json.path("stream_bytes_per_second").asLong()).isPositive();
    assertThat(json.path("delivery_p99_us").isNumber()).isTrue();
  }

  private LoadRun restarting(int kills, boolean rolling, Duration afterwards) {
    LoadPlan plan =
        new LoadPlan(
            4,
            OptionalDouble.empty(),
            Duration.ZERO,
            afterwards,
            20,
            1,
            1,
            0,
            0,
            0,
            0,
            0,
            kills,
            rolling,
            Duration.ZERO);
    Victims victims = url -> Optional.of(new Deposed(cluster.urls().indexOf(url)));
    return new LoadRun(plan, client, victims, Optional.empty(), progress -> {});
  }

  @Test
  void a_rolling_restart_stops_one_node_at_a_time_and_the_load_continues() throws Exception {
    LoadRun run = restarting(0, true, Duration.ofHours(1));
    FutureTask<LoadRun.Result> result = start(run);
    eventually(
        TIMEOUT,
        () ->
            assertThat(steps)
                .containsExactly("stop 2", "start 2", "stop 1", "start 1", "stop 0", "start 0"));
    for (int i = 0; i < 5; i++) {
      awaitMoreMessages();
    }
    assertThat(result).isNotDone();
    assertThat(end(run, result).path("restarts").findValuesAsText("node"))
        .containsExactly("node2", "node1", "node0");
  }

  @Test
  void each_killed_leader_is_a_gap_and_the_run_ends_after_the_last() throws Exception {
    LoadRun run = restarting(2, false, Duration.ofMillis(1));
    LoadRun.Result ended = start(run).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    JsonNode json = new ObjectMapper().readTree(((LoadRun.Result.Measured) ended).report().json());
    assertThat(json.path("gaps").asInt()).isEqualTo(2);
    assertThat(json.path("errors").asInt()).isZero();
  }

  /** Hands leadership to the next node instead of dying. */
  private final class Deposed implements Victims.Victim {
    private final int node;

    Deposed(int node) {
      this.node = node;
    }

    @Override
    public void kill() {
      cluster.lead((node + 1) % 3);
    }

    @Override
    public void stop() {
      steps.add("stop " + node);
    }

    @Override
    public void revive() {
      steps.add("start " + node);
    }

    @Override
    public String id() {
      return "node" + node;
    }
  }

  @Test
  void the_histogram_log_can_be_read_back() throws Exception {
    LoadRun run = run(plan(OptionalDouble.empty(), 0, 0, 0));
    FutureTask<LoadRun.Result> result = start(run);
    awaitMoreMessages();
    end(run, result);
    Path log = folder.resolve("log");
    assertThat(Files.readString(log)).contains("Tag=write,");
    try (HistogramLogReader reader = new HistogramLogReader(log.toFile())) {
      assertThat(reader.nextIntervalHistogram()).isNotNull();
    }
  }
}
