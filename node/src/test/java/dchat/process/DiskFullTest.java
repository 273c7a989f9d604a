package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.history.HistoryChecker;
import dchat.history.HistoryLines;
import dchat.history.Recorder;
import dchat.history.Workload;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Fills the leader's disk under load. Nothing is lost, and the node recovers by itself. */
@Tag("processes")
@Tag("extended")
@Tag("disks")
class DiskFullTest {
  private static final Path HISTORIES = Path.of("target", "histories");
  private static final int MEGABYTES = 24;

  /** SQLite's error message for a full disk. */
  private static final String FULL = "database or disk is full";

  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          3,
          // Many attempts fail, although the disk is full for a short time only.
          "dchat.raft.recovery-backoff=100ms",
          "dchat.raft.compaction.after-entries=200",
          "dchat.raft.compaction.keep-entries=50");

  private final Deque<SmallDisk> disks = new ArrayDeque<>();

  @TempDir Path temp;

  @AfterEach
  void unmount() {
    cluster.nodes().forEach(NodeProcess::kill);
    disks.forEach(SmallDisk::close);
  }

  @Test
  void rule_17_a_leader_with_a_full_disk_steps_down_and_recovers_when_there_is_space()
      throws Exception {
    NodeProcess node = cluster.node(0);
    SmallDisk disk = mount(node.data());
    cluster.startAll();
    fillAndRecover(
        node, disk, "disk-full.jsonl", "can't use its journal", "uses its journal again");
  }

  @Test
  void rule_17_a_leader_with_no_space_for_its_tables_steps_down_and_recovers() throws Exception {
    NodeProcess node = cluster.node(0);
    cluster.startAll();
    node.terminate();
    node.awaitExit();
    SmallDisk disk = mount(temp.resolve("small"));
    moveTables(node.data(), temp.resolve("small"));
    cluster.start(node);
    cluster.awaitReady(node);
    fillAndRecover(node, disk, "tables-full.jsonl", "can't apply entries", "applies entries again");
  }

  private void fillAndRecover(
      NodeProcess node, SmallDisk disk, String file, String trouble, String recovery)
      throws Exception {
    List<URI> nodes = cluster.nodes().stream().map(each -> each.uri("/")).toList();
    Path history = HISTORIES.resolve(file);
    try (Recorder recorder = new Recorder(history);
        Workload clients = new Workload(recorder, cluster.http(), nodes)) {
      clients.start(4);
      cluster.makeLeader(node);
      disk.fill();
      Await.until(
          "the node reports the full disk",
          ProcessCluster.TIMEOUT,
          () -> node.trouble().filter(t -> t.contains(trouble) && t.contains(FULL)).isPresent());
      Await.until(
          "another node leads", ProcessCluster.TIMEOUT, () -> cluster.awaitLeader() != node);
      awaitMore(recorder, 60);
      assertThat(node.isReady()).isFalse();
      assertThat(node.messages()).as("the node still serves reads").isPresent();

      disk.freeSpace();
      cluster.awaitReady(node);
      assertThat(troubleOnceConsensusAnswers(node)).isEmpty();
      assertThat(lines(node, "ERROR")).isNotEmpty().allMatch(line -> line.contains(FULL));
      assertThat(lines(node, "ERROR node0 " + trouble)).as("one error").hasSize(1);
      assertThat(lines(node, recovery)).as("one message about the recovery").hasSize(1);
      assertThat(lines(node, "\tat ")).as("stack traces").isEmpty();
      cluster.makeLeader(node);
      awaitMore(recorder, 50);
      clients.stop();
      clients.readEverything(ProcessCluster.TIMEOUT);
    }
    assertThat(HistoryChecker.check(HistoryLines.read(history)).anomalies()).isEmpty();
  }

  /** On a busy machine, a node may also report that it has stalled for a second. */
  private static Optional<String> troubleOnceConsensusAnswers(NodeProcess node) {
    return Await.value(
        "consensus answers",
        ProcessCluster.TIMEOUT,
        () ->
            Optional.of(node.trouble())
                .filter(trouble -> !trouble.orElse("").startsWith("consensus didn't answer")));
  }

  private SmallDisk mount(Path folder) {
    Optional<SmallDisk> disk = SmallDisk.mount(folder, MEGABYTES);
    disk.ifPresent(disks::push);
    assumeTrue(disk.isPresent(), "mounting a file system isn't permitted here");
    return disk.orElseThrow();
  }

  /**
   * Moves the tables to the small disk. SQLite follows the link and writes its other files there,
   * too.
   */
  private static void moveTables(Path data, Path to) throws IOException {
    Path tables = data.resolve("chat.db");
    Path moved = to.resolve("chat.db");
    Files.move(tables, moved);
    Files.createSymbolicLink(tables, moved);
  }

  private static void awaitMore(Recorder recorder, int count) {
    long goal = recorder.acknowledged() + count;
    Await.until(
        goal + " lines are acknowledged",
        ProcessCluster.TIMEOUT,
        () -> recorder.acknowledged() >= goal);
  }

  private static List<String> lines(NodeProcess node, String text) {
    return node.log(Integer.MAX_VALUE).lines().filter(line -> line.contains(text)).toList();
  }
}
