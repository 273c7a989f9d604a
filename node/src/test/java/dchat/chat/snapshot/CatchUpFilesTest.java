package dchat.chat.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.Conversation.InRoom;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.FileCommand.ChecksumFiles;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.file.CheckedFiles;
import dchat.chat.file.PartRecovery;
import dchat.raft.StateMachine.SnapshotReader;
import dchat.raft.StateMachine.SnapshotWriter;
import dchat.storage.Statements;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower that was away gets a snapshot with only the parts of files that it lacks. */
@Tag("gate")
class CatchUpFilesTest {
  private static final byte[] LABEL = {1};

  @TempDir Path folder;
  ChatFixture leader;
  ChatFixture follower;
  private SessionRef ann;

  ChatFixture fixture(String name) {
    return new ChatFixture(folder.resolve(name));
  }

  @BeforeEach
  void open() {
    leader = fixture("leader");
    follower = fixture("follower");
    ann = new People(leader).join("ann");
    leader.commit(new ChecksumFiles());
    send("a", "b");
    assertThat(catchUp()).containsExactly("a", "b");
  }

  @AfterEach
  void close() {
    leader.close();
    follower.close();
  }

  /** Returns the commands that send a file of one part, whose content is its id. */
  private LogCommand[] sending(String id) {
    return new LogCommand[] {
      new AddFile(ann, new SharedFile(id, "a.txt", "text/plain", id.length(), 0, 0)),
      new AddFilePart(ann, id, 0, id.getBytes(StandardCharsets.UTF_8)),
      new PostFiles(ann, id, new InRoom("general"), List.of(id), "", Optional.empty())
    };
  }

  private void send(String... ids) {
    for (String id : ids) {
      assertThat(leader.commit(sending(id))).allMatch(Accepted.class::isInstance);
    }
  }

  private void erase(ChatFixture node, String id) {
    node.commit(new DeleteMessage(ann, "general", id));
    for (int i = 0; i < 3; i++) {
      node.commit(new CleanUp());
    }
  }

  private SnapshotReader snapshot() {
    return leader.chat.openSnapshotForPeer().orElseThrow();
  }

  /** Transfers chunks until this many parts have arrived, and returns their content. */
  private static List<String> transfer(SnapshotReader reader, SnapshotWriter writer, int parts) {
    List<String> sent = new ArrayList<>();
    while (sent.size() < parts) {
      // One row in each chunk, so that a transfer can end after any part.
      Optional<byte[]> chunk = reader.nextChunk(parts == Integer.MAX_VALUE ? 100_000 : 1);
      if (chunk.isEmpty()) {
        break;
      }
      writer.write(chunk.get());
      if (reader.awaitsRequest()) {
        reader.request(writer.request().orElseThrow());
      } else {
        SnapshotRows.decode(chunk.get()).stream()
            .filter(row -> row.table().equals("chat_file_part"))
            .forEach(row -> sent.add(text((byte[]) row.cells().get(2))));
      }
    }
    return sent;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static List<String> install(SnapshotReader snapshot, ChatFixture node) {
    try (snapshot;
        SnapshotWriter writer = node.chat.receiveSnapshot()) {
      List<String> sent = transfer(snapshot, writer, Integer.MAX_VALUE);
      writer.install(LABEL);
      return sent;
    }
  }

  private List<String> catchUp() {
    return install(snapshot(), follower);
  }

  /** Ends a transfer as a kill does: the writer isn't closed. */
  private List<String> killFollowerAfter(int parts) {
    try (SnapshotReader reader = snapshot()) {
      List<String> sent = transfer(reader, follower.chat.receiveSnapshot(), parts);
      follower.chat.close();
      follower.reopen();
      return sent;
    }
  }

  private static List<String> bytesOnDisk(ChatFixture node) throws SQLException {
    try (Statements sql = Statements.open(node.data().chat().reader())) {
      return sql.list(
          "SELECT bytes FROM chat_file_part ORDER BY file, number", row -> text(row.getBytes(1)));
    }
  }

  private void assertCaughtUp() throws Exception {
    assertThat(follower.stateHash()).isEqualTo(leader.stateHash());
    assertThat(follower.rows("received_part")).isEmpty();
    assertThat(follower.rows("released_part")).isEmpty();
  }

  @Test
  void only_missed_parts_are_sent() throws Exception {
    byte[] first = new byte[SharedFile.PART_BYTES];
    LogCommand[] begun = {
      new AddFile(ann, new SharedFile("long", "a.txt", "text/plain", first.length + 3, 0, 0)),
      new AddFilePart(ann, "long", 0, first)
    };
    leader.commit(begun);
    leader.commit(sending("c"));
    assertThat(catchUp()).hasSize(2);
    leader.commit(new AddFilePart(ann, "long", 1, "end".getBytes(StandardCharsets.UTF_8)));
    send("d");

    assertThat(catchUp()).containsExactly("end", "d");
    assertCaughtUp();
    assertThat(catchUp()).isEmpty();
    assertCaughtUp();
  }

  /** Only a look at the bytes could notice the change. That is left to the background check. */
  @Test
  void neither_side_reads_or_rewrites_a_kept_part() throws Exception {
    for (ChatFixture node : List.of(leader, follower)) {
      node.sql("UPDATE chat_file_part SET bytes = substr(bytes, 2)");
    }
    send("c");

    assertThat(catchUp()).containsExactly("c");
    assertThat(bytesOnDisk(follower)).containsExactly("", "", "c");
  }

  @Tag("heavy")
  @Test
  void thousands_of_kept_and_erased_parts_cost_no_transfer() throws Exception {
    int kept = Integer.getInteger("dchat.kept.parts", 5_000);
    multiplyFirstPart(leader, kept);
    multiplyFirstPart(follower, kept + 5_000);
    send("c");

    assertThat(catchUp()).containsExactly("c");
    assertCaughtUp();
  }

  private static void multiplyFirstPart(ChatFixture node, int copies) throws SQLException {
    String copy =
        """
        INSERT INTO %1$s
        WITH RECURSIVE counter (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM counter WHERE n < %3$s)
        SELECT file, n, %2$s FROM counter, (SELECT * FROM %1$s ORDER BY file LIMIT 1) original\
        """;
    node.sql(copy.formatted("chat_file_part", "bytes", copies));
    node.sql(copy.formatted("chat_file_checksum", "checksum", copies));
  }

  @Test
  void a_transfer_continues_after_each_kill() throws Exception {
    long before = follower.chat.lastAppliedIndex();
    send("c", "d", "e", "f");

    assertThat(killFollowerAfter(2)).containsExactly("c", "d");
    erase(leader, "c");
    assertThat(killFollowerAfter(1)).containsExactly("e");
    assertThat(follower.chat.lastAppliedIndex()).isEqualTo(before);
    assertThat(bytesOnDisk(follower)).containsExactly("a", "b", "d", "e");

    assertThat(catchUp()).containsExactly("f");
    assertCaughtUp();
  }

  @Test
  void a_file_that_is_erased_during_the_transfer_arrives_whole() throws Exception {
    send("c", "d");
    String atSnapshot = leader.stateHash();
    SnapshotReader reader = snapshot();
    erase(leader, "d");

    assertThat(install(reader, follower)).containsExactly("c", "d");
    assertThat(follower.stateHash()).isEqualTo(atSnapshot);
  }

  @Test
  void erased_parts_make_room_before_new_ones_arrive_and_raise_no_alarm() throws Exception {
    erase(leader, "a");
    send("c", "d");

    killFollowerAfter(1);

    assertThat(bytesOnDisk(follower)).containsExactly("", "b", "c");
    try (var files = new CheckedFiles(follower.data().chat(), PartRecovery.NONE, why -> {})) {
      files.checkAll().toCompletableFuture().join();
      assertThat(files.health().damaged()).isZero();
    }
    assertThat(catchUp()).containsExactly("d");
    assertCaughtUp();
  }

  @Test
  void an_earlier_snapshot_brings_back_what_a_later_one_has_released() throws Exception {
    send("c");
    String earlier = leader.stateHash();
    SnapshotReader fromAnotherLeader = snapshot();
    erase(leader, "a");
    send("d");
    killFollowerAfter(2);

    assertThat(install(fromAnotherLeader, follower)).containsExactly("a");
    assertThat(follower.stateHash()).isEqualTo(earlier);
  }

  @Test
  void the_log_gives_the_same_tables_after_an_unfinished_snapshot() throws Exception {
    erase(leader, "a");
    send("c", "d");
    killFollowerAfter(1);

    erase(follower, "a");
    follower.commit(sending("c"));
    follower.commit(sending("d"));

    assertThat(follower.stateHash()).isEqualTo(leader.stateHash());
  }

  @Test
  void a_snapshot_with_a_hole_is_refused() {
    send("c", "d");
    long before = follower.chat.lastAppliedIndex();
    try (SnapshotReader reader = snapshot();
        SnapshotWriter writer = follower.chat.receiveSnapshot()) {
      transfer(reader, writer, 1);
      assertThatThrownBy(() -> writer.install(LABEL)).hasMessageContaining("lacks part 0");
    }
    assertThat(follower.chat.lastAppliedIndex()).isEqualTo(before);
  }

  @Test
  void a_snapshot_is_refused_if_an_entry_has_discarded_its_parts() {
    send("c");
    try (SnapshotReader reader = snapshot();
        SnapshotWriter writer = follower.chat.receiveSnapshot()) {
      transfer(reader, writer, Integer.MAX_VALUE);
      follower.commit(sending("c")[0]);
      assertThatThrownBy(() -> writer.install(LABEL)).hasMessageContaining("lacks part 0");
    }
  }

  @Test
  void a_key_that_means_other_bytes_is_replaced_only_by_the_installation() throws Exception {
    follower.commit(sending("x"));
    String before = follower.stateHash();
    send("c");

    assertThat(killFollowerAfter(1)).containsExactly("c");
    assertThat(follower.stateHash()).isEqualTo(before);

    assertThat(catchUp()).containsExactly("c");
    assertCaughtUp();
  }

  @Test
  void a_backup_contains_the_whole_state_and_nothing_of_an_unfinished_snapshot() throws Exception {
    String before = follower.stateHash();
    send("c", "d");
    killFollowerAfter(1);

    try (var restored = new ChatFixture(folder.resolve("restored"))) {
      assertThat(install(follower.chat.openSnapshot(), restored)).containsExactly("a", "b");
      assertThat(restored.stateHash()).isEqualTo(before);
    }
  }

  @Test
  void parts_without_a_checksum_are_always_sent_but_not_stored_twice() throws Exception {
    send("c", "d");
    String withoutChecksum = "DELETE FROM chat_file_checksum WHERE file = (%s)";
    for (ChatFixture node : List.of(leader, follower)) {
      node.sql(withoutChecksum.formatted("SELECT log_index FROM chat_file WHERE id = 'a'"));
    }

    try (SnapshotReader reader = snapshot();
        SnapshotWriter writer = follower.chat.receiveSnapshot()) {
      assertThat(transfer(reader, writer, Integer.MAX_VALUE)).containsExactly("a", "c", "d");
      assertThat(follower.rows("staged_chat_file_part")).isEmpty();
      assertThat(bytesOnDisk(follower)).containsExactly("a", "b", "c", "d");
      writer.install(LABEL);
    }
    assertCaughtUp();
  }
}
