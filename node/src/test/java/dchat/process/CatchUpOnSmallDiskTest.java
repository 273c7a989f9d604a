package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.storage.ReadOnlyDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node with 40 MiB of messages on a disk of 120 MiB can install a snapshot. */
@Timeout(600)
@Tag("processes")
@Tag("extended")
@Tag("disks")
class CatchUpOnSmallDiskTest {
  private static final int MIB = 1 << 20;
  private static final String TEXT_OF_12_KB = "€".repeat(4_000);

  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          3,
          ApiClient.ADMIN_TOKEN_SETTING,
          "dchat.http.not-leader=forward",
          "dchat.node.warn-of-absence-after=20s",
          "dchat.raft.compaction.after-entries=100",
          "dchat.raft.compaction.keep-entries=10",
          "dchat.raft.compaction.after-bytes=2MiB",
          "dchat.raft.compaction.keep-for-peers-bytes=2MiB");

  private final ApiClient admin = new ApiClient(cluster.http(), ApiClient.ADMIN_TOKEN);
  private Optional<SmallDisk> disk = Optional.empty();
  private int posted;

  @AfterEach
  void unmount() {
    cluster.nodes().forEach(NodeProcess::kill);
    disk.ifPresent(SmallDisk::close);
  }

  @Test
  void a_node_catches_up_unless_health_has_warned() throws Exception {
    NodeProcess leader = cluster.node(0);
    NodeProcess small = cluster.node(2);
    disk = SmallDisk.mount(small.data(), 120);
    assumeTrue(disk.isPresent(), "mounting a file system isn't permitted here");
    cluster.startAll();
    cluster.makeLeader(leader);
    post(leader, 3_000);
    awaitHealth(leader, "ok");

    small.kill();
    post(leader, 400);
    requireCatchUp(small);
    awaitHealth(leader, "ok");

    small.kill();
    empty(small.data());
    requireCatchUp(small);
    awaitHealth(leader, "ok");

    long free = Files.getFileStore(small.data()).getUsableSpace();
    Path aside = Files.createDirectory(small.data().resolve("aside-20260101-020000"));
    Files.write(aside.resolve("chat.db"), new byte[(int) free - 30 * MIB]);
    JsonNode health = awaitHealth(leader, "attention");
    assertThat(health.path("matters").findValuesAsText("name")).containsExactly("snapshot:node2");
    assertThat(health.at("/matters/0/advice").asText()).contains("`aside-20260101-020000`");
    assertThat(health.path("summary").asText()).contains("node2 may not have the disk space");
  }

  private void post(NodeProcess leader, int count) throws Exception {
    var guest = new ApiClient(cluster.http(), "");
    String message =
        "{\"type\":\"chat\",\"user\":\"ann\",\"room\":\"general\",\"id\":\"m%d\",\"text\":\"%s\"}";
    try (var senders = Executors.newFixedThreadPool(8)) {
      List<Future<JsonNode>> answers =
          IntStream.range(posted, posted + count)
              .mapToObj(id -> message.formatted(id, TEXT_OF_12_KB))
              .map(body -> senders.submit(() -> guest.json(leader, "POST", "/chat", body)))
              .toList();
      for (Future<JsonNode> answer : answers) {
        answer.get();
      }
    }
    posted += count;
  }

  private void requireCatchUp(NodeProcess node) {
    cluster.start(node);
    String full = "database or disk is full";
    Await.until(
        "the node is ready or its disk is full",
        ProcessCluster.TIMEOUT,
        () -> node.isReady() || node.hasLogged(full));
    assertThat(node.hasLogged(full)).as("the disk was full").isFalse();
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(node.data(), "chat.db")) {
      assertThat(chat.rows("SELECT 1 FROM installed_snapshot")).as("snapshots").hasSize(1);
    }
    assertThat(admin.verify(cluster.node(0)).at("/verification/agreeing")).hasSize(3);
  }

  private JsonNode awaitHealth(NodeProcess node, String state) {
    return Await.answer(
        "the health is " + state,
        ProcessCluster.TIMEOUT,
        () -> admin.json(node, "GET", "/v1/cluster/health", ""),
        health -> health.path("state").asText().equals(state));
  }

  private static void empty(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        ProcessCluster.delete(file);
      }
    }
  }
}
