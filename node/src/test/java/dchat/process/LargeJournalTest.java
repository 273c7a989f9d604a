package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.compat.OldJar;
import dchat.storage.ReadOnlyDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node with the smallest heap starts on a journal of the size that nodes keep for a peer. */
@Timeout(300)
@Tag("processes")
@Tag("extended")
@Tag("disks")
class LargeJournalTest {
  private static final int FILES = 4;
  private static final String CONTENT = "0123456789abcdef".repeat(1 << 20);

  @RegisterExtension final ProcessCluster cluster = new ProcessCluster(1);

  @Test
  void a_node_with_128_mib_recovers_and_applies_64_mib_of_files() throws Exception {
    NodeProcess node = cluster.node(0);
    if (Files.isRegularFile(OldJar.PREVIOUS)) {
      node.useJar(OldJar.PREVIOUS);
    }
    node.setJvmOptions(
        "-Xmx512m",
        "-Ddchat.raft.compaction.after-bytes=128MiB",
        "-Ddchat.raft.compaction.keep-for-peers-bytes=128MiB");
    cluster.startAll();
    var ann = ApiClient.registered(cluster.http(), node, "ann");
    Path withoutFiles = node.data().resolveSibling("without-files.db");
    try (var chat = DriverManager.getConnection("jdbc:sqlite:" + node.data().resolve("chat.db"));
        var sql = chat.createStatement()) {
      sql.executeUpdate("backup to " + withoutFiles);
    }
    for (int file = 0; file < FILES; file++) {
      ann.json(node, "PUT", "/v1/files/f" + file + "?name=a.bin", CONTENT);
      ann.json(
          node, "PUT", "/v1/rooms/general/messages/m" + file, "{\"files\":[\"f" + file + "\"]}");
    }
    node.kill();
    assertThat(journalBytes(node)).isGreaterThan(64 << 20);
    // As after a power failure, the tables lack what the journal has.
    for (String database : List.of("chat.db", "search.db")) {
      for (String suffix : List.of("", "-wal", "-shm")) {
        Files.deleteIfExists(node.data().resolve(database + suffix));
      }
    }
    Files.move(withoutFiles, node.data().resolve("chat.db"));

    node.useThisVersion();
    node.setJvmOptions(
        "-XX:-UseSerialGC", "-XX:+UseG1GC", "-Xmx128m", "-XX:+ExitOnOutOfMemoryError");
    cluster.startAll();

    for (int file = 0; file < FILES; file++) {
      assertThat(CONTENT.equals(ann.answer(node, "GET", "/v1/files/f" + file, "").body()))
          .as("file %d is complete", file)
          .isTrue();
    }
    ann.json(node, "PUT", "/v1/rooms/general/messages/after", "{\"text\":\"hi\"}");
  }

  private static long journalBytes(NodeProcess node) {
    try (var journal = ReadOnlyDatabase.open(node.data(), "journal.db")) {
      String sum = "SELECT sum(length(event_payload)) AS bytes FROM event_journal";
      return (Long) journal.rows(sum).getFirst().get("bytes");
    }
  }
}
