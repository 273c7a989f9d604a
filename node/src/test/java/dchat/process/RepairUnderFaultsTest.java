package dchat.process;

import static dchat.process.NodeFiles.asides;
import static dchat.process.NodeFiles.stage;
import static dchat.process.NodeFiles.text;
import static dchat.process.ProcessCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.process.NodeProcess.Message;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Damages a node while others are away, or kills it during its repair. As after {@code dchat
 * setup}, the first node was started alone and the others have joined it.
 *
 * <p>{@code -Ddchat.repair.kills=20} kills more often, and {@code -Ddchat.repair.seed=2} at other
 * moments.
 */
@Tag("processes")
@Timeout(600)
@Tag("extended")
@Tag("disks")
class RepairUnderFaultsTest {
  private static final int KILLS = Integer.getInteger("dchat.repair.kills", 3);
  private static final long SEED = Long.getLong("dchat.repair.seed", 1);

  private static final int LOG_KIB = 256;
  private static final String PAYMENT = "payment";
  private static final String RIGHT = "pay-1000";
  private static final String WRONG = "pay-9000";
  private static final String NO_SNAPSHOT = "doesn't get it while the replicas differ";

  @RegisterExtension
  static final ProcessCluster CLUSTER =
      new ProcessCluster(
          3,
          ApiClient.ADMIN_TOKEN_SETTING,
          "dchat.raft.compaction.after-bytes=" + LOG_KIB + "KiB",
          "dchat.raft.compaction.keep-for-peers-bytes=" + LOG_KIB + "KiB");

  private static final ApiClient ADMIN = new ApiClient(CLUSTER.http(), ApiClient.ADMIN_TOKEN);
  private static final ApiClient GUEST = new ApiClient(CLUSTER.http(), "");

  private final NodeProcess first = CLUSTER.node(0);
  private final NodeProcess second = CLUSTER.node(1);
  private final NodeProcess third = CLUSTER.node(2);
  private final List<String> acknowledged = new ArrayList<>();

  @BeforeAll
  static void start() {
    NodeProcess first = CLUSTER.node(0);
    first.start(first.id() + "=" + first.raftAddress());
    CLUSTER.awaitReady(first);
    CLUSTER.nodesExcept(first).forEach(node -> node.join(first));
    CLUSTER.nodes().forEach(CLUSTER::awaitReady);
    GUEST.json(first, "POST", "/chat", message(PAYMENT, RIGHT));
    awaitThreeEqualVoters();
  }

  /** After a failure, the remaining tests would each wait for their timeout. */
  @BeforeEach
  void requireIntactCluster() {
    assertThat(CLUSTER.nodes())
        .as("the cluster that the previous test left")
        .allMatch(node -> node.isRunning() && stage(node).equals("none"));
  }

  @Test
  void a_disputed_leader_spreads_no_damage_and_an_administrator_decides() throws Exception {
    List<Path> before = asides(first);
    List<List<Path>> othersBefore = List.of(asides(second), asides(third));
    CLUSTER.makeLeader(first);
    third.kill();
    List<String> missed = writeBeyondTheLog();
    beginDispute(first, second);

    second.kill();
    // After its restart, the leader knows only what it has stored, and nobody contradicts it.
    first.kill();
    first.startAgain();
    third.startAgain();
    Await.until("the snapshot is refused", TIMEOUT, () -> first.hasLogged(NO_SNAPSHOT));
    assertThat(ADMIN.cluster(first).path("warnings").toString())
        .contains("node0", "chat_event", "nothing is repaired", "dchat cluster trust");
    assertThat(text(third.data(), PAYMENT)).contains(RIGHT);
    assertThat(text(third.data(), missed.getLast())).isEmpty();

    second.startAgain();
    awaitWarning(second, "dchat cluster trust");
    // A node that is still catching up can't be trusted.
    write(second);
    CLUSTER.awaitReady(second);
    assertThat(List.of(stage(first), stage(second))).containsOnly("disputed");
    assertThat(asides(first)).isEqualTo(before);
    JsonNode decision = ADMIN.json(first, "POST", "/v1/cluster/trust", "{\"node\":\"node1\"}");

    assertThat(decision.path("repairing").toString()).isEqualTo("[\"node0\"]");
    assertThat(text(awaitNextAside(first, before), PAYMENT)).contains(WRONG);
    requireHealed();
    assertThat(List.of(asides(second), asides(third))).isEqualTo(othersBefore);
  }

  @Test
  void a_disputed_node_keeps_a_copy_of_its_tables_when_it_takes_a_snapshot() throws Exception {
    List<Path> before = asides(first);
    CLUSTER.makeLeader(second);
    third.kill();
    beginDispute(first, second);
    first.kill();
    third.startAgain();
    Await.until("the third node confirms the second", TIMEOUT, () -> stage(second).equals("none"));
    writeBeyondTheLog();
    first.startAgain();

    Path copy = awaitNextAside(first, before);
    requireHealed();
    assertThat(first.hasLogged("A copy is in " + copy)).isTrue();
    assertThat(asides(first)).hasSize(before.size() + 1);
    assertThat(text(copy, PAYMENT)).contains(WRONG);
    assertThat(recover(copy, second)).containsPattern(": [1-9]\\d* messages, 0 of which the chat");
  }

  @Test
  void an_outvoted_node_keeps_voting_until_the_others_can_do_without_it() throws Exception {
    List<Path> before = asides(third);
    ADMIN.awaitAutomaticVerifications(first);
    CLUSTER.makeLeader(first);
    damage(third);
    third.pause();
    long index = ADMIN.startVerification(first);
    Await.until("the two others agree", TIMEOUT, () -> agreeing(first, index) == 2);
    second.kill();
    third.resume();

    Await.until("it is outvoted", TIMEOUT, () -> stage(third).equals("outvoted"));
    requireVotingButNotServing(third, first);
    third.kill();
    third.startAgain();
    requireVotingButNotServing(third, first);
    assertThat(asides(third)).isEqualTo(before);

    second.startAgain();
    assertThat(text(awaitNextAside(third, before), PAYMENT)).contains(WRONG);
    requireHealed();
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void the_first_node_begins_no_new_chat_if_it_is_killed_during_its_repair() throws Exception {
    var random = new Random(SEED);
    try (Load load = new Load(CLUSTER)) {
      for (int kill = 0; kill < KILLS; kill++) {
        List<Path> before = asides(first);
        boolean leads = random.nextBoolean();
        CLUSTER.makeLeader(leads ? first : second);
        load.awaitMore(10);
        damage(first);
        ADMIN.startVerification(second);

        Step step = Step.values()[(Step.SET_ASIDE.ordinal() + 5 * kill) % Step.values().length];
        int delayMillis = random.nextInt(step.withinMillis);
        awaitClosely(step.name(), () -> hasReached(step, before));
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(delayMillis));
        first.kill();
        System.out.printf(
            "seed %d, kill %d: as %s, %d ms after %s; stage %s, new aside folders %d, files %s%n",
            SEED,
            kill + 1,
            leads ? "leader" : "follower",
            delayMillis,
            step,
            stage(first),
            asides(first).size() - before.size(),
            Stream.of("setting-aside", "journal.db", "chat.db")
                .filter(name -> Files.exists(first.data().resolve(name)))
                .toList());

        first.startAgain();
        Await.until("it is repaired", TIMEOUT, () -> isRepairedAndNotAlone(before));
        awaitThreeEqualVoters();
        assertThat(asides(first)).hasSize(before.size() + 1);
        assertThat(text(asides(first).getLast(), PAYMENT)).contains(WRONG);
        assertThat(text(first.data(), PAYMENT)).contains(RIGHT);
        String report = "The chat has all messages in " + asides(first).getLast();
        Await.until(report, TIMEOUT, () -> first.log(Integer.MAX_VALUE).contains(report));
      }
      load.stop();
      load.requireAllOn(CLUSTER.nodes());
    }
    requireHealed();
  }

  /** What can be seen of a repair from outside, in order. */
  private enum Step {
    OUTVOTED(500),
    STOPPED(5),
    REPAIRING(10),
    SET_ASIDE(5),
    NEW_DATABASES(500),
    REJOINED(1_000);

    /** About how long it is until the next step. */
    final int withinMillis;

    Step(int withinMillis) {
      this.withinMillis = withinMillis;
    }
  }

  /** Also true after the step, because some last only for milliseconds. */
  private boolean hasReached(Step step, List<Path> asidesBefore) {
    boolean isSetAside = asides(first).size() > asidesBefore.size();
    return switch (step) {
      case OUTVOTED -> isSetAside || stage(first).equals("outvoted");
      case STOPPED ->
          isSetAside
              || !stage(first).equals("none") && !Files.exists(first.data().resolve("chat.db-wal"));
      case REPAIRING -> isSetAside || stage(first).equals("repairing");
      case SET_ASIDE -> isSetAside;
      case NEW_DATABASES -> isSetAside && Files.exists(first.data().resolve("journal.db"));
      case REJOINED -> hasReached(Step.NEW_DATABASES, asidesBefore) && stage(first).equals("none");
    };
  }

  private boolean isRepairedAndNotAlone(List<Path> asidesBefore) {
    assertThat(first.isRunning()).as("node0 runs").isTrue();
    first
        .get("/v1/cluster")
        .map(answer -> ApiClient.parse(answer.body()))
        .filter(view -> view.path("role").asText().equals("leader"))
        .ifPresent(view -> assertThat(view.path("members")).as(view.toString()).hasSize(3));
    return asides(first).size() > asidesBefore.size() && first.isReady();
  }

  /** Unlike {@link Await}, notices the condition within a millisecond. */
  private static void awaitClosely(String what, BooleanSupplier condition) {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(end - System.nanoTime()).as("time left for " + what).isPositive();
      LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
    }
  }

  private void requireVotingButNotServing(NodeProcess outvoted, NodeProcess other) {
    Await.until(
        "it reports its trouble",
        TIMEOUT,
        () -> outvoted.trouble().filter(why -> why.contains("tables are wrong")).isPresent());
    for (int i = 0; i < 5; i++) {
      write(other);
    }
    for (String path : List.of("/messages", "/v1/rooms/general/messages", "/v1/events")) {
      HttpResponse<String> answer = outvoted.get(path).orElseThrow();
      assertThat(answer.statusCode()).as(path).isEqualTo(503);
      assertThat(answer.body()).contains("tables are wrong");
    }
    assertThat(outvoted.send("POST", "/chat", message("refused", "x"))).contains(503);
    assertThat(outvoted.isReady()).isFalse();
    assertThat(voters(other)).isEqualTo(3);
  }

  /** The remaining node must be away. */
  private static void beginDispute(NodeProcess damaged, NodeProcess intact) throws SQLException {
    damage(damaged);
    ADMIN.startVerification(intact);
    Await.until(
        "both have stored the dispute",
        TIMEOUT,
        () -> stage(damaged).equals("disputed") && stage(intact).equals("disputed"));
  }

  private static void damage(NodeProcess node) throws SQLException {
    NodeFiles.change(
        node, "UPDATE chat_event SET text = '%s' WHERE id = '%s'".formatted(WRONG, PAYMENT));
  }

  private void write(NodeProcess node) {
    String id = UUID.randomUUID().toString();
    Await.until(node.id() + " acknowledges a message", TIMEOUT, () -> node.post(id));
    acknowledged.add(id);
  }

  /** Writes so much that a node that is away needs a snapshot. Returns the messages' ids. */
  private List<String> writeBeyondTheLog() {
    List<String> ids = new ArrayList<>();
    int kibPerBatch = 32;
    for (int kib = 0; kib < 3 * LOG_KIB; kib += kibPerBatch) {
      List<String> batch =
          Stream.generate(() -> UUID.randomUUID().toString()).limit(kibPerBatch / 4).toList();
      String body =
          batch.stream()
              .map(id -> message(id, ".".repeat(4_096)))
              .collect(Collectors.joining(",", "[", "]"));
      GUEST.json(CLUSTER.awaitLeader(), "POST", "/chat", body);
      ids.addAll(batch);
    }
    acknowledged.addAll(ids);
    return ids;
  }

  private static String message(String id, String text) {
    return "{'type':'chat','user':'ann','room':'general','id':'%s','text':'%s'}"
        .formatted(id, text)
        .replace('\'', '"');
  }

  private void requireHealed() throws SQLException {
    awaitThreeEqualVoters();
    assertThat(ProcessCluster.awaitSameMessages(CLUSTER.nodes()))
        .extracting(Message::id)
        .contains(PAYMENT)
        .containsAll(acknowledged);
    for (NodeProcess node : CLUSTER.nodes()) {
      assertThat(text(node.data(), PAYMENT)).as(node.id()).contains(RIGHT);
      assertThat(stage(node)).as(node.id()).isEqualTo("none");
      assertThat(ADMIN.cluster(node).path("differences").findValuesAsText("state"))
          .as(node.id())
          .isSubsetOf("resolved");
    }
  }

  /** The write lets each copy note that it is verified, so that it counts in the next test. */
  private static void awaitThreeEqualVoters() {
    CLUSTER.nodes().forEach(CLUSTER::awaitReady);
    for (NodeProcess node : CLUSTER.nodes()) {
      Await.until(node.id() + " knows three voters", TIMEOUT, () -> voters(node) == 3);
    }
    long index = ADMIN.startVerification(CLUSTER.awaitLeader());
    for (NodeProcess node : CLUSTER.nodes()) {
      Await.until(node.id() + " sees all agree", TIMEOUT, () -> agreeing(node, index) == 3);
    }
    String id = UUID.randomUUID().toString();
    Await.until("a message is stored", TIMEOUT, () -> CLUSTER.awaitLeader().post(id));
    for (NodeProcess node : CLUSTER.nodes()) {
      GUEST.json(node, "GET", "/v1/rooms?consistency=linearizable", "");
    }
  }

  private static long voters(NodeProcess node) {
    return ADMIN.cluster(node).path("members").findValuesAsText("suffrage").stream()
        .filter("voter"::equals)
        .count();
  }

  /** Returns how many nodes agree in the verification at this index, or in a later one. */
  private static int agreeing(NodeProcess node, long index) {
    JsonNode latest = ADMIN.cluster(node).path("verification");
    return latest.path("index").asLong() >= index ? latest.path("agreeing").size() : 0;
  }

  private static void awaitWarning(NodeProcess node, String text) {
    Await.until(
        node.id() + " warns: " + text,
        TIMEOUT,
        () -> ADMIN.cluster(node).path("warnings").toString().contains(text));
  }

  private static Path awaitNextAside(NodeProcess node, List<Path> before) {
    return Await.value(
        node.id() + " keeps its tables aside",
        TIMEOUT,
        () -> asides(node).stream().filter(aside -> !before.contains(aside)).findFirst());
  }

  /** Runs {@code dchat recover}, which must succeed, and returns its output. */
  private static String recover(Path folder, NodeProcess node) throws Exception {
    List<String> line = new ArrayList<>(NodeJar.command(List.of()));
    line.addAll(List.of("recover", "--data", folder.toString(), "--yes"));
    line.addAll(List.of("--node", node.uri("").toString()));
    ProcessBuilder command = new ProcessBuilder(line).redirectErrorStream(true);
    command.environment().put("DCHAT_ADMIN_TOKEN", ApiClient.ADMIN_TOKEN);
    Process process = command.start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor()).as(output).isZero();
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
