package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.history.AccountClient;
import dchat.history.AccountClient.Part;
import dchat.history.Event;
import dchat.history.Forgeries;
import dchat.history.HistoryLines;
import dchat.history.HistoryStatistics;
import dchat.history.LincheckJudge;
import dchat.history.Recorder;
import dchat.process.Adversary.Fault;
import dchat.testing.Hosts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lets Lincheck judge what clients of three real nodes saw during partitions, slow disks, pauses
 * and kills. See {@code docs/develop/testing.md} for what this covers.
 */
@Tag("processes")
@Tag("extended")
@Tag("network")
@Timeout(900)
class LincheckTest {
  private static final Path HISTORY = Path.of("target", "histories", "lincheck.jsonl");
  private static final Path CONTROL = HISTORY.resolveSibling("lincheck-control.jsonl");
  private static final String CONTROL_ROOM = "control";
  private static final int FORGERIES_PER_KIND = 10;
  private static final int WRITES_PER_PARTITION = 50;
  private static final List<Fault> FAULTS =
      List.of(Fault.PAUSE_LEADER, Fault.TRANSFER, Fault.KILL_LEADER, Fault.KILL_ALL);

  /** More than the log keeps. */
  private static final int WRITES_FOR_SNAPSHOT = 400;

  /** Longer than a read waits for a follower, and long enough to replace a leader. */
  private static final Duration SLOW_SYNC = Duration.ofSeconds(3);

  /** Clients always reach every node. */
  private enum Partition {
    ISOLATE_LEADER,
    DROP_TO_LEADER,
    DROP_FROM_LEADER,
    CUT_LEADER_FROM_FOLLOWER
  }

  @RegisterExtension
  final ProcessCluster cluster =
      ProcessCluster.withDefaultTimeouts(
              3,
              ApiClient.ADMIN_TOKEN_SETTING,
              "dchat.raft.compaction.after-entries=200",
              "dchat.raft.compaction.keep-entries=50",
              "dchat.raft.compaction.after-bytes=32KiB",
              "dchat.raft.compaction.keep-for-peers-bytes=32KiB")
          .onSeparateHosts();

  @TempDir Path scratch;

  @BeforeAll
  static void needsNamespaces() {
    Hosts.assumeSupported(LincheckTest.class);
  }

  @Test
  void lincheck_accepts_the_histories_and_rejects_the_controls() throws Exception {
    record();
    List<Event> history = HistoryLines.read(HISTORY);
    Map<String, Boolean> verdicts = LincheckJudge.judge(history, scratch);
    System.out.printf("%d histories: %s%n", verdicts.size(), HistoryStatistics.of(history));
    assertThat(verdicts.keySet())
        .filteredOn(room -> !verdicts.get(room))
        .as("rooms in %s that aren't linearizable", HISTORY)
        .isEmpty();

    List<Event> controls = new ArrayList<>(HistoryLines.read(CONTROL));
    for (Forgeries.Kind kind : Forgeries.Kind.values()) {
      controls.addAll(Forgeries.of(history, kind, FORGERIES_PER_KIND));
    }
    assertThat(LincheckJudge.judge(controls, scratch))
        .as("the verdicts on stale reads and falsified histories")
        .hasSize(Part.values().length + Forgeries.Kind.values().length * FORGERIES_PER_KIND)
        .doesNotContainValue(true);
  }

  private void record() throws Exception {
    SlowDisk disks = SlowDisk.prepare(cluster.nodes(), scratch);
    cluster.startAll();
    new ApiClient(cluster.http(), ApiClient.ADMIN_TOKEN)
        .json(
            cluster.awaitLeader(),
            "PATCH",
            "/v1/policy",
            "{\"rooms.max\":9999,\"rooms.max-per-person\":9999}");
    ApiClient ann = ApiClient.registered(cluster.http(), cluster.awaitLeader(), "ann");
    ann.json(cluster.awaitLeader(), "PUT", "/v1/rooms/" + CONTROL_ROOM, "{}");
    for (NodeProcess node : cluster.nodes()) {
      ann.json(node, "GET", "/v1/rooms/" + CONTROL_ROOM + "?consistency=linearizable", "");
    }
    try (var recorder = new Recorder(HISTORY);
        var clients = new ShortHistories(recorder, ann, uris(cluster.nodes()))) {
      var adversary = new Adversary(cluster, recorder, clients::beginReads, new Random());
      clients.start();
      inject("ISOLATE_FOLLOWER", clients, () -> isolateFollower(recorder, ann));
      for (Partition partition : Partition.values()) {
        inject(partition, clients, () -> partition(partition, recorder));
      }
      inject("SLOW_FOLLOWER", clients, () -> slowFollower(disks, recorder));
      inject("SLOW_LEADER", clients, () -> slowLeader(disks, recorder));
      for (Fault fault : FAULTS) {
        inject(fault, clients, () -> endsTerm(adversary, fault));
      }
      clients.finish();
    }
    assertThat(cluster.nodes()).as("nodes with a snapshot").anyMatch(LincheckTest::hasSnapshot);
  }

  /** A stray election can rob a fault of its effect, so it gets three attempts. */
  private void inject(Object name, ShortHistories clients, Callable<Boolean> fault)
      throws Exception {
    for (int attempt = 0; attempt < 3; attempt++) {
      long began = System.nanoTime();
      boolean hadEffect = fault.call();
      clients.requireRunning();
      cluster.nodes().forEach(cluster::awaitReady);
      System.out.printf(
          "%s: %d ms, effective: %s%n", name, (System.nanoTime() - began) / 1_000_000, hadEffect);
      if (hadEffect) {
        return;
      }
    }
    throw new AssertionError(name + " had no effect");
  }

  private boolean endsTerm(Adversary adversary, Fault fault) throws Exception {
    long term = cluster.awaitLeader().term();
    adversary.inject(fault);
    return term > 0 && cluster.awaitLeader().term() > term;
  }

  /** Returns whether the partition ended the leader's term, or left the follower behind. */
  private boolean partition(Partition partition, Recorder recorder) {
    NodeProcess leader = cluster.awaitLeader();
    List<NodeProcess> followers = cluster.nodesExcept(leader);
    NodeProcess follower = followers.getFirst();
    long term = leader.term();
    switch (partition) {
      case ISOLATE_LEADER -> followers.forEach(other -> cut(leader, other));
      case DROP_TO_LEADER -> followers.forEach(other -> cluster.drop(other, leader));
      case DROP_FROM_LEADER -> followers.forEach(other -> cluster.drop(leader, other));
      case CUT_LEADER_FROM_FOLLOWER -> cut(leader, follower);
    }
    awaitWrites(recorder, WRITES_PER_PARTITION);
    boolean hadEffect =
        partition == Partition.CUT_LEADER_FROM_FOLLOWER
            ? lags(follower, leader)
            : term > 0 && follower.term() > term;
    cluster.heal();
    return hadEffect;
  }

  /** Returns whether the follower fell behind. */
  private boolean slowFollower(SlowDisk disks, Recorder recorder) throws IOException {
    NodeProcess leader = cluster.awaitLeader();
    NodeProcess follower = cluster.nodesExcept(leader).getFirst();
    disks.delay(follower, SLOW_SYNC);
    awaitWrites(recorder, WRITES_PER_PARTITION);
    boolean hadEffect = false;
    for (int round = 0; round < 3; round++) {
      long committed = leader.appliedIndex();
      awaitWrites(recorder, WRITES_PER_PARTITION / 2);
      hadEffect |= follower.appliedIndex() < committed;
    }
    disks.delay(follower, Duration.ZERO);
    return hadEffect;
  }

  /** Returns whether the slow disk ended the leader's term. */
  private boolean slowLeader(SlowDisk disks, Recorder recorder) throws IOException {
    NodeProcess leader = cluster.awaitLeader();
    long term = leader.term();
    disks.delay(leader, SLOW_SYNC);
    awaitWrites(recorder, 2 * WRITES_PER_PARTITION);
    boolean hadEffect = term > 0 && cluster.awaitLeader().term() > term;
    disks.delay(leader, Duration.ZERO);
    return hadEffect;
  }

  /** Also records the control: the isolated node's ordinary reads miss acknowledged writes. */
  private boolean isolateFollower(Recorder recorder, ApiClient ann) {
    NodeProcess alone = cluster.nodesExcept(cluster.awaitLeader()).getFirst();
    List<NodeProcess> others = cluster.nodesExcept(alone);
    others.forEach(other -> cut(alone, other));
    try (var control = new Recorder(CONTROL)) {
      var client = new AccountClient(control, ann.http(), ann.token(), Duration.ofSeconds(10));
      for (Part part : Part.values()) {
        Await.until(
            "the majority acknowledges a write",
            ProcessCluster.TIMEOUT,
            () -> client.write(uris(others), CONTROL_ROOM, part, "c" + System.nanoTime()));
        Await.until(
            "the isolated node answers a read",
            ProcessCluster.TIMEOUT,
            () -> client.readLocally(alone.uri("/"), CONTROL_ROOM, part));
      }
    }
    awaitWrites(recorder, WRITES_FOR_SNAPSHOT);
    boolean hadEffect = lags(alone, others.getFirst());
    cluster.heal();
    return hadEffect;
  }

  private void cut(NodeProcess one, NodeProcess other) {
    cluster.drop(one, other);
    cluster.drop(other, one);
  }

  private static boolean lags(NodeProcess node, NodeProcess other) {
    long ahead = other.appliedIndex();
    long applied = node.appliedIndex();
    return applied > 0 && applied < ahead - WRITES_PER_PARTITION / 2;
  }

  private static void awaitWrites(Recorder recorder, int count) {
    long goal = recorder.acknowledged() + count;
    Await.until(
        count + " more writes are acknowledged",
        ProcessCluster.TIMEOUT,
        () -> recorder.acknowledged() >= goal);
  }

  private static boolean hasSnapshot(NodeProcess node) {
    String url = "jdbc:sqlite:" + node.data().resolve("chat.db").toUri() + "?mode=ro";
    try (var chat = DriverManager.getConnection(url);
        var sql = chat.createStatement();
        var rows = sql.executeQuery("SELECT 1 FROM installed_snapshot")) {
      return rows.next();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  private static List<URI> uris(List<NodeProcess> nodes) {
    return nodes.stream().map(node -> node.uri("/")).toList();
  }
}
