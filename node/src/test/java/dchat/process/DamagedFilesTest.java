package dchat.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dchat.chat.command.SharedFile;
import dchat.storage.DiskDamage;
import dchat.storage.ReadOnlyDatabase;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Wrong bytes on one disk reach no client, no backup and no other node. */
@Timeout(600)
@Tag("processes")
@Tag("extended")
@Tag("disks")
class DamagedFilesTest {
  private static final int PART = SharedFile.PART_BYTES;

  /** In the second part, so that a download has begun when it gets there. */
  private static final int DAMAGED_AT = PART + 50_000;

  /** An emptied node needs a snapshot. */
  @RegisterExtension
  final ProcessCluster cluster =
      new ProcessCluster(
          3,
          "dchat.raft.compaction.after-entries=10",
          "dchat.raft.compaction.keep-entries=2",
          "dchat.raft.compaction.after-bytes=4KiB",
          "dchat.raft.compaction.keep-for-peers-bytes=4KiB");

  private String token = "";

  @Test
  void damaged_parts_are_fetched_from_peers() throws Exception {
    cluster.startAll();
    NodeProcess leader = cluster.awaitLeader();
    NodeProcess follower = cluster.nodesExcept(leader).getFirst();
    NodeProcess emptied = cluster.nodesExcept(leader).getLast();
    signIn(leader);
    List<String> ids = List.of("unread", "downloaded", "saved", "copied", "zeroed");
    ids.forEach(id -> post(leader, id));
    ProcessCluster.awaitSameMessages(cluster.nodes());

    follower.kill();
    DiskDamage.changeByte(database(follower), content("unread"), DAMAGED_AT);
    cluster.startAll();
    awaitRepair(follower, "unread");

    cluster.makeLeader(leader);
    DiskDamage.changeByte(database(leader), content("downloaded"), DAMAGED_AT);
    requireDownload(leader, "downloaded");
    awaitRepair(leader, "downloaded");

    DiskDamage.changeByte(database(leader), content("saved"), DAMAGED_AT);
    requireInBackup(leader, "saved");

    emptied.kill();
    ProcessCluster.delete(emptied.data());
    DiskDamage.changeByte(database(leader), content("copied"), DAMAGED_AT);
    // Whichever node sends the snapshot needs a part from the other.
    DiskDamage.changeByte(database(follower), content("copied"), DAMAGED_AT - PART);
    cluster.startAll();
    Await.until(
        "the sender of the snapshot repairs its part",
        ProcessCluster.TIMEOUT,
        () -> Stream.of(leader, follower).anyMatch(node -> node.hasLogged("copied is repaired")));
    for (String id : ids) {
      requireDownload(emptied, id);
    }
    assertThat(emptied.hasLogged("is damaged")).isFalse();

    DiskDamage.zeroPage(database(leader), content("zeroed"), DAMAGED_AT);
    requireDownload(leader, "zeroed");
    // SQLite can't replace a row whose pages are broken, so the node needs a new database.
    Await.until(
        "the node sets its data aside",
        ProcessCluster.TIMEOUT,
        () -> leader.hasLogged("keeps its data in"));
    cluster.awaitReady(leader);
    requireDownload(leader, "zeroed");
    requireInBackup(leader, "zeroed");

    for (NodeProcess node : cluster.nodes()) {
      node.kill();
      DiskDamage.changeByte(database(node), content("unread"), DAMAGED_AT);
    }
    cluster.startAll();
    var admin =
        new ApiClient(
            cluster.http(), Files.readString(leader.data().resolve("admin-token")).strip());
    Await.answer(
        "health reports the file that no node can repair",
        ProcessCluster.TIMEOUT,
        () -> admin.json(leader, "GET", "/v1/cluster/health", ""),
        health ->
            health
                .findValuesAsText("name")
                .containsAll(List.of("files:node0", "files:node1", "files:node2")));
  }

  @Test
  void files_of_an_earlier_version_get_checksums() throws Exception {
    Path old = Path.of(System.getProperty("dchat.old.jar", ""));
    assumeTrue(Files.isRegularFile(old), "no older version: -Ddchat.old.jar=FILE");
    cluster.nodes().forEach(node -> node.useJar(old));
    cluster.startAll();
    signIn(cluster.node(0));
    post(cluster.node(0), "old");

    for (NodeProcess node : cluster.nodes()) {
      node.kill();
      node.useThisVersion();
    }
    cluster.startAll();

    for (NodeProcess node : cluster.nodes()) {
      Await.until(node.id() + " has checksums", ProcessCluster.TIMEOUT, () -> checksums(node) == 3);
    }
    DiskDamage.changeByte(database(cluster.node(0)), content("old"), DAMAGED_AT);
    requireDownload(cluster.node(0), "old");
    awaitRepair(cluster.node(0), "old");
  }

  private static byte[] content(String id) {
    byte[] content = new byte[2 * PART + 7];
    new Random(id.hashCode()).nextBytes(content);
    return content;
  }

  private static Path database(NodeProcess node) {
    return node.data().resolve("chat.db");
  }

  private static int checksums(NodeProcess node) {
    try (ReadOnlyDatabase chat = ReadOnlyDatabase.open(node.data(), "chat.db")) {
      return chat.rows("SELECT 1 FROM chat_file_checksum").size();
    }
  }

  private static void awaitRepair(NodeProcess node, String id) {
    Await.until(
        node.id() + " repairs " + id,
        ProcessCluster.TIMEOUT,
        () -> node.hasLogged("part 1 of file " + id + " is repaired"));
  }

  private void requireDownload(NodeProcess node, String id) {
    byte[] received = send(node, token, "GET", "/v1/files/" + id, new byte[0]).body();
    assertThat(Arrays.mismatch(received, content(id))).as("first wrong byte").isEqualTo(-1);
  }

  private void requireInBackup(NodeProcess node, String id) throws IOException {
    String admin = Files.readString(node.data().resolve("admin-token")).strip();
    byte[] backup = send(node, admin, "GET", "/v1/cluster/backup", new byte[0]).body();
    String part = new String(content(id), PART, PART, ISO_8859_1);
    assertThat(new String(backup, ISO_8859_1).contains(part)).as("the backup has " + id).isTrue();
  }

  private void signIn(NodeProcess node) {
    byte[] ann = "{\"name\":\"ann\",\"password\":\"correct horse battery\"}".getBytes(UTF_8);
    // After an unknown outcome, the name may be taken.
    assertThat(send(node, "", "POST", "/v1/accounts", ann).statusCode()).isIn(201, 409);
    String session = new String(send(node, "", "POST", "/v1/session", ann).body(), UTF_8);
    token = session.replaceFirst(".*\"token\":\"([^\"]+)\".*", "$1").strip();
  }

  private void post(NodeProcess node, String id) {
    assertThat(send(node, token, "PUT", "/v1/files/" + id + "?name=a", content(id)).statusCode())
        .isEqualTo(200);
    byte[] message = "{\"files\":[\"%s\"]}".formatted(id).getBytes(UTF_8);
    assertThat(send(node, token, "PUT", "/v1/rooms/general/messages/" + id, message).statusCode())
        .isIn(200, 201);
  }

  /** Repeats a request while the node is unavailable. */
  private HttpResponse<byte[]> send(
      NodeProcess node, String bearer, String method, String path, byte[] body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.uri(path))
            .timeout(Duration.ofMinutes(1))
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
    if (!bearer.isEmpty()) {
      request.header("Authorization", "Bearer " + bearer);
    }
    return Await.value(
        method + " " + path,
        ProcessCluster.TIMEOUT,
        () -> {
          try {
            return Optional.of(
                    cluster.http().send(request.build(), HttpResponse.BodyHandlers.ofByteArray()))
                .filter(answer -> answer.statusCode() < 500);
          } catch (IOException e) {
            return Optional.empty();
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        });
  }
}
