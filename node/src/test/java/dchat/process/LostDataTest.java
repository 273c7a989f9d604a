package dchat.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a node does when its files are deleted or damaged. */
@Tag("processes")
@Tag("extended")
@Tag("disks")
class LostDataTest {
  private static final String REPLACE_IT =
      "damaged; move this node's data aside, then let it rejoin, or restore a backup if it is the"
          + " only node";

  @RegisterExtension final ProcessCluster cluster = new ProcessCluster(1);
  private NodeProcess node;

  @BeforeEach
  void start() {
    node = cluster.node(0);
    node.start(node.raftAddress());
    cluster.awaitReady(node);
    Await.until("a message is stored", ProcessCluster.TIMEOUT, () -> node.post("pay-1000"));
  }

  @Test
  void a_node_stops_when_its_folder_is_deleted() throws Exception {
    Files.move(node.data(), node.data().resolveSibling("elsewhere"));

    assertThat(node.awaitExit()).isEqualTo(1);
    assertThat(node.log(1)).endsWith("node0 stopped: its data folder was deleted: " + node.data());
  }

  @Test
  void a_node_whose_logs_are_deleted_acknowledges_no_more_and_loses_nothing() throws Exception {
    Files.delete(node.data().resolve("journal.db-wal"));
    Files.delete(node.data().resolve("chat.db-wal"));

    assertThat(node.post("too-late")).isFalse();
    assertThat(node.awaitExit()).isEqualTo(1);
    assertThat(node.log(1)).endsWith("-wal was deleted while the node was running");
    node.startAgain();
    cluster.awaitReady(node);
    assertThat(ProcessCluster.awaitSameMessages(cluster.nodes()))
        .extracting(NodeProcess.Message::id)
        .contains("pay-1000");

    node.terminate();
    assertThat(node.awaitExit()).isZero();
    assertThat(node.data()).isDirectoryNotContaining("glob:**-wal");
  }

  @Test
  void a_node_does_not_start_with_damaged_tables() throws Exception {
    node.kill();
    Path chat = node.data().resolve("chat.db");
    byte[] bytes = Files.readAllBytes(chat);
    Files.deleteIfExists(node.data().resolve("chat.db-wal"));
    // The first page says that this is a database.
    Arrays.fill(bytes, 4_096, bytes.length, (byte) 0);
    Files.write(chat, bytes);
    node.startAgain();

    assertThat(node.awaitExit()).isEqualTo(1);
    assertThat(node.log(1)).endsWith(REPLACE_IT);
  }

  @Test
  void a_node_with_a_changed_message_in_its_journal_does_not_take_part() throws Exception {
    node.terminate();
    node.awaitExit();
    Path journal = node.data().resolve("journal.db");
    replace(journal, "pay-1000", "pay-9000");
    node.startAgain();

    Await.until(
        "the damage is reported",
        ProcessCluster.TIMEOUT,
        () -> node.trouble().filter(trouble -> trouble.endsWith(REPLACE_IT)).isPresent());
    assertThat(node.isReady()).isFalse();
  }

  private static void replace(Path file, String from, String to) throws IOException {
    String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
    assertThat(bytes).contains(from);
    Files.writeString(file, bytes.replace(from, to), StandardCharsets.ISO_8859_1);
  }
}
