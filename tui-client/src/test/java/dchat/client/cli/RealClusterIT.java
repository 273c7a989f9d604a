package dchat.client.cli;

import static dchat.client.fake.Eventually.eventually;
import static dchat.client.fake.Eventually.found;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.ClusterClient;
import dchat.client.api.ConversationId;
import dchat.client.api.common.ClientSettings;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.events.EventStream;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.demo.DemoCluster;
import dchat.client.demo.DemoNode;
import dchat.client.fake.Cli;
import dchat.client.fake.RealNodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the client with clusters of real nodes. */
@Tag("gate")
class RealClusterIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir private Path folder;

  @BeforeAll
  static void findNodes() {
    System.setProperty("dchat.home", Path.of("..").toAbsolutePath().normalize().toString());
  }

  /** All other tests run in English. Arabic has other digits, which must not reach SQL or URLs. */
  @Test
  void the_demo_loses_and_duplicates_nothing_in_a_foreign_locale() throws Exception {
    Path output = folder.resolve("output");
    List<String> command = Cli.command("demo");
    command.add(1, "-Ddchat.home=" + System.getProperty("dchat.home"));
    var builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    // The demo's nodes inherit this.
    builder.environment().put("JAVA_TOOL_OPTIONS", "-Duser.language=ar -Duser.country=EG");
    Process demo = builder.start();
    try {
      assertThat(demo.waitFor()).as(Files.readString(output)).isZero();
    } finally {
      demo.destroyForcibly();
    }
    assertThat(Files.readString(output))
        .contains(", the leader; 2 of 3 nodes left")
        .containsPattern("node. was cut off and stepped down after")
        .contains("The minority committed nothing")
        .containsPattern("node., the old leader, dropped [1-9][0-9]* uncommitted entr")
        .containsPattern("node0 +has all [0-9]+ messages, each once, in order")
        .containsPattern("stream +has all [0-9]+ messages, each once, in order")
        .contains("nothing lost, nothing duplicated");
  }

  @Tag("extended")
  @Tag("operations")
  @Nested
  class OneCluster {
    private static DemoCluster cluster;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
      cluster = RealNodes.prepare(3, data, Optional.empty());
      cluster.start();
      try (ClusterClient client = connect()) {
        awaitLeader(cluster, client);
      }
    }

    @AfterAll
    static void stop() throws Exception {
      cluster.close();
    }

    private static ClusterClient connect() {
      return new ClusterClient(ClientSettings.of(cluster.urls()));
    }

    @Test
    void messages_acknowledged_while_leaders_die_and_hang_are_stored_and_streamed_once()
        throws Exception {
      try (ClusterClient client = connect()) {
        List<String> streamed = new ArrayList<>();
        EventStream stream = client.events(OptionalLong.empty(), event -> collect(event, streamed));
        ConcurrentLinkedQueue<String> acknowledged = new ConcurrentLinkedQueue<>();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        // Without turns, the authors could finish before the first fault.
        Semaphore turns = new Semaphore(0);
        List<Future<?>> authors = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
          String user = "user" + i;
          authors.add(threads.submit(() -> postMessages(client, user, turns, acknowledged)));
        }
        DemoNode killed = leader(cluster, client);
        turns.release(30);
        awaitAcknowledged(acknowledged, 5);
        killed.kill();
        turns.release(30);
        awaitAcknowledged(acknowledged, 60);
        killed.start();
        eventually(TIMEOUT, () -> assertThat(client.isReady(killed.url())).isTrue());
        DemoNode hanging = leader(cluster, client);
        turns.release(30);
        awaitAcknowledged(acknowledged, 65);
        hanging.pause();
        turns.release(30);
        awaitAcknowledged(acknowledged, 105);
        hanging.resume();
        for (Future<?> author : authors) {
          author.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
        threads.shutdown();

        for (DemoNode node : cluster.nodes()) {
          eventually(
              TIMEOUT,
              () ->
                  assertThat(idsOf(client, node))
                      .as(node.id())
                      .doesNotHaveDuplicates()
                      .containsExactlyInAnyOrderElementsOf(acknowledged));
        }
        List<String> log =
            found(TIMEOUT, () -> Optional.of(idsOf(client, cluster.nodes().getFirst())));
        eventually(
            TIMEOUT,
            () -> {
              synchronized (streamed) {
                assertThat(streamed).isEqualTo(log);
              }
            });
        stream.close();
      }
    }
  }

  private static void collect(StreamEvent event, List<String> ids) {
    synchronized (ids) {
      switch (event) {
        case StreamEvent.Snapshot s ->
            s.lines().stream()
                .filter(line -> line.user().startsWith("user"))
                .forEach(line -> ids.add(line.id()));
        case StreamEvent.Happened(ChatEvent happened) when happened.user().startsWith("user") ->
            ids.add(happened.id());
        default -> {}
      }
    }
  }

  /** Posts forty messages. Each has to be committed, whichever node dies meanwhile. */
  private static Void postMessages(
      ClusterClient client,
      String user,
      Semaphore turns,
      ConcurrentLinkedQueue<String> acknowledged)
      throws InterruptedException {
    for (int i = 0; i < 40; i++) {
      assertThat(turns.tryAcquire(3 * TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      Command line =
          new Command.Say(UUID.randomUUID().toString(), user, ConversationId.GENERAL, "line " + i);
      Outcome<Reply> outcome = client.send(line, TIMEOUT, progress -> {});
      assertThat(outcome).isInstanceOf(Outcome.Done.class);
      acknowledged.add(line.id());
    }
    return null;
  }

  private static void awaitAcknowledged(ConcurrentLinkedQueue<String> acknowledged, int enough) {
    eventually(TIMEOUT, () -> assertThat(acknowledged).hasSizeGreaterThanOrEqualTo(enough));
  }

  private static void awaitLeader(DemoCluster cluster, ClusterClient client) {
    eventually(
        TIMEOUT, () -> assertThat(cluster.nodes()).allMatch(node -> client.isReady(node.url())));
  }

  private static DemoNode leader(DemoCluster cluster, ClusterClient client) {
    return found(
        TIMEOUT,
        () -> cluster.ledStatus(client).flatMap(ClusterStatus::leader).flatMap(cluster::node));
  }

  private static List<String> idsOf(ClusterClient client, DemoNode node) {
    List<String> ids = new ArrayList<>();
    try {
      Outcome<Long> history =
          client.messages(
              node.url(),
              0,
              event -> {
                if (event.user().startsWith("user")) {
                  ids.add(event.id());
                }
              });
      assertThat(history).isInstanceOf(Outcome.Done.class);
    } catch (InterruptedException e) {
      throw new AssertionError(node.id() + " didn't return its history", e);
    }
    return ids;
  }

  @Tag("extended")
  @Tag("operations")
  @Test
  void a_demo_that_is_killed_leaves_no_node_behind() throws Exception {
    List<String> command = Cli.command("demo", "--data", folder.toString());
    command.add(1, "-Ddchat.home=" + System.getProperty("dchat.home"));
    Process demo = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      eventually(
          TIMEOUT,
          () -> assertThat(demo.descendants().filter(RealClusterIT::isNode).count()).isEqualTo(3));
      List<ProcessHandle> nodes = demo.descendants().filter(RealClusterIT::isNode).toList();
      demo.destroyForcibly().waitFor();
      eventually(TIMEOUT, () -> assertThat(nodes).noneMatch(ProcessHandle::isAlive));
    } finally {
      demo.descendants().forEach(ProcessHandle::destroyForcibly);
      demo.destroyForcibly();
    }
  }

  @Tag("extended")
  @Tag("load")
  @Test
  void bench_measures_writes_reads_and_deliveries() throws IOException {
    JsonNode json =
        bench(
            "--clients=4 --warmup=1s --duration=2s --reads=30% --linearizable=30% --subscribers=3");
    assertThat(json.path("errors").asInt()).as("%s", json).isZero();
    assertThat(json.path("writes_per_second").asDouble()).isPositive();
    assertThat(json.path("reads_per_second").asDouble()).isPositive();
    assertThat(json.path("linearizable_per_second").asDouble()).isPositive();
    assertThat(json.path("deliveries_per_second").asDouble()).isPositive();
    assertThat(json.path("nodes").asInt()).isEqualTo(3);
    assertThat(json.path("node_cpu_us_per_message").asLong()).isPositive();
  }

  @Tag("extended")
  @Tag("load")
  @Test
  void bench_measures_the_gap_and_checks_deliveries_after_it_killed_the_leader()
      throws IOException {
    JsonNode json = bench("--people=6 --rate=1 --warmup=1s --failover=1");
    assertThat(json.path("errors").asInt()).as("%s", json).isZero();
    assertThat(json.path("gaps").asInt()).isEqualTo(1);
    assertThat(json.path("gap_max_ms").isNumber()).isTrue();
    assertThat(json.path("deliveries_expected").asLong()).isPositive();
    assertThat(json.path("deliveries_lost").asLong(-1)).isZero();
    assertThat(json.path("deliveries_doubled").asLong(-1)).isZero();
    assertThat(json.path("by_node").findValues("cpu_us_per_message")).hasSize(3);
  }

  /** Runs a benchmark with its own nodes and returns the JSON of its last line. */
  private JsonNode bench(String options) throws IOException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String all = "bench --spawn=3 -o json --data=" + folder + " " + options;
    int code = Main.run(new PrintWriter(out), new PrintWriter(err), all.split(" "));
    assertThat(code).as("%s%s", out, err).isZero();
    return new ObjectMapper().readTree(out.toString().lines().toList().getLast());
  }

  private static boolean isNode(ProcessHandle process) {
    return process.info().commandLine().filter(line -> line.contains("dchat-node.jar")).isPresent();
  }
}
