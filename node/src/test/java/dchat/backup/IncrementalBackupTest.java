package dchat.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.Conversation.InRoom;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.FileCommand.AddPreview;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.SharedFile;
import dchat.chat.snapshot.Backup;
import dchat.chat.snapshot.BackupFile;
import dchat.chat.snapshot.RestoredAccess;
import dchat.export.Exported;
import dchat.node.restore.Restoration;
import dchat.node.restore.RestoreCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Incremental backups of real tables restore and export like full ones. */
@Tag("gate")
class IncrementalBackupTest {
  private static final int PART = SharedFile.PART_BYTES;

  @TempDir Path folder;
  private final List<Path> damaged = new ArrayList<>();
  private ChatFixture node;
  private People people;
  private int night;
  private int transferred;

  ChatFixture fixture(Path data) {
    return new ChatFixture(data);
  }

  @BeforeEach
  void open() {
    node = fixture(folder.resolve("node"));
    people = new People(node);
    people.join("ann");
    people.cleanUp();
    for (String id : List.of("a", "b")) {
      begin(id);
      complete(id);
    }
  }

  @AfterEach
  void close() {
    node.close();
  }

  private void begin(String id) {
    people.accepted(
        new AddFile(
            people.session("ann"), new SharedFile(id, id + ".txt", "text/plain", PART + 9, 0, 0)));
    byte[] bytes = new byte[PART];
    new Random(id.hashCode()).nextBytes(bytes);
    people.accepted(new AddFilePart(people.session("ann"), id, 0, bytes));
  }

  private void complete(String id) {
    var ann = people.session("ann");
    people.accepted(new AddFilePart(ann, id, 1, new byte[9]));
    people.accepted(new AddPreview(ann, id, 4, 3, new byte[5]));
    people.accepted(
        new PostFiles(ann, "m" + id, new InRoom("general"), List.of(id), "", Optional.empty()));
  }

  private Path backUp() throws IOException {
    var store = new FileStore(folder, "chat", damaged::remove, () -> {});
    night++;
    var answer = new ByteArrayOutputStream();
    try (var backup =
        new Backup(
            node.chat.openSnapshot(),
            "old",
            "node0",
            node.data().chat().schemaVersion(),
            ChatFixture.T0)) {
      backup.leaveOut(new HeldFiles(store.held()));
      for (var next = backup.next(); next.isPresent(); next = backup.next()) {
        answer.write(next.get());
      }
    }
    transferred = answer.size() / PART;
    Path file = Files.createFile(folder.resolve(night + ".incremental"));
    long measured =
        new IncrementalWriter(store, Optional.empty())
            .receive(new ByteArrayInputStream(answer.toByteArray()), bytes -> {});
    assertThat(store.added()).isEmpty();
    try (var out = FileChannel.open(file, StandardOpenOption.WRITE)) {
      new IncrementalWriter(store, Optional.of(out))
          .receive(new ByteArrayInputStream(answer.toByteArray()), bytes -> {});
    }
    long written = Files.size(file) + store.added().stream().mapToLong(StoredFile::bytes).sum();
    assertThat(measured).isBetween(written, written + 4096L * store.added().size());
    return file;
  }

  private List<String> restoredParts(BackupFile backup) throws Exception {
    try (var target = new ChatFixture(Files.createTempDirectory(folder, "target"))) {
      target.chat.restore(backup, RestoredAccess.Tokens.END);
      assertThat(target.chat.accounts().named("ann")).isPresent();
      return target.rows("chat_file_part");
    }
  }

  private static Path firstStored(Path backup) {
    BackupContent content = BackupContent.of(backup);
    return content.store().resolve(content.files().getFirst().name());
  }

  private static void flipBit(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void only_changed_files_are_transferred_and_each_night_restores_its_own_state() throws Exception {
    begin("c");
    Path first = backUp();
    List<String> before = node.rows("chat_file_part");
    assertThat(transferred).isEqualTo(3);
    complete("c");
    backUp();
    assertThat(transferred).isOne();
    Path quiet = backUp();
    assertThat(transferred).isZero();

    assertThat(restoredParts(BackupFile.check(first))).isEqualTo(before);
    assertThat(restoredParts(BackupFile.check(quiet))).isEqualTo(node.rows("chat_file_part"));
    Path full = Exported.backUp(node, folder.resolve("full.backup"));
    assertThat(Exported.of(quiet, folder.resolve("a.zip")).entries())
        .usingRecursiveComparison()
        .isEqualTo(Exported.of(full, folder.resolve("b.zip")).entries());
  }

  @Test
  void reusing_a_file_cancels_its_deletion_before_the_backup_has_a_name() throws Exception {
    Path marker = Files.createFile(Path.of(firstStored(backUp()) + StoredFile.UNUSED));
    backUp();
    assertThat(marker).doesNotExist();
  }

  @Test
  void a_file_is_sent_again_while_a_part_has_no_checksum() throws Exception {
    begin("c");
    backUp();
    complete("c");
    node.sql("DELETE FROM chat_file_checksum WHERE number <> 0");
    assertThat(restoredParts(BackupFile.check(backUp()))).isEqualTo(node.rows("chat_file_part"));
  }

  @Test
  void damage_on_the_node_neither_stays_in_the_folder_nor_replaces_a_good_copy() throws Exception {
    List<String> good = node.rows("chat_file_part");
    String lose = "DELETE FROM chat_file_part WHERE number = 1";
    node.sql("CREATE TABLE saved AS SELECT * FROM chat_file_part WHERE number = 1");
    node.sql(lose);
    var incomplete = new IncompleteFiles();
    assertThat(BackupContent.of(backUp()).check(incomplete)).isEmpty();
    assertThat(incomplete.count()).isEqualTo(2);
    node.sql("INSERT INTO chat_file_part SELECT * FROM saved");
    backUp();
    node.sql(lose);
    assertThat(restoredParts(BackupFile.check(backUp()))).isEqualTo(good);
  }

  @Test
  void a_truncated_file_is_repaired_at_once_and_a_flipped_bit_when_it_is_known() throws Exception {
    Path first = backUp();
    Path stored = firstStored(first);
    byte[] good = Files.readAllBytes(stored);
    Files.write(stored, new byte[1]);
    backUp();
    assertThat(stored).hasBinaryContent(good);
    flipBit(stored);
    damaged.add(folder.resolve(folder.toRealPath().relativize(stored)));
    backUp();
    assertThat(stored).hasBinaryContent(good);
  }

  @Test
  void missing_and_damaged_files_are_named_and_skipped_only_on_request() throws Exception {
    Path backup = backUp();
    String name = firstStored(backup).getFileName().toString();
    Path alone =
        Files.copy(
            backup, Files.createDirectories(folder.resolve("other/copy")).resolve("a.backup"));
    assertThatThrownBy(() -> BackupFile.check(alone))
        .hasMessageContainingAll("is missing", "copy/dchat-files/chat");
    Files.createSymbolicLink(
        alone.resolveSibling(StoredFile.FOLDER), folder.resolve(StoredFile.FOLDER));
    assertThat(BackupFile.check(alone).restoredBytes()).isPositive();
    flipBit(firstStored(backup));
    assertThatThrownBy(() -> BackupFile.check(backup)).hasMessageContainingAll("(1 of 2)", name);

    List<String> parts = restoredParts(BackupFile.check(BackupContent.of(backup), true));
    assertThat(parts).hasSize(3).isSubsetOf(node.rows("chat_file_part"));

    var out = new ByteArrayOutputStream();
    Path data = folder.resolve("new chat");
    new CommandLine(new RestoreCommand(new PrintStream(out, true, StandardCharsets.UTF_8)))
        .execute(backup.toString(), "--data", data.toString(), "--skip-damaged-files");
    assertThat(out.toString(StandardCharsets.UTF_8))
        .contains("a.txt (id a) from ann in #general", "--data '" + data + "'")
        .doesNotContain("b.txt");
    try (var tables = Jdbi.open("jdbc:sqlite:" + data.resolve("chat.db"))) {
      assertThat(
              tables
                  .select("SELECT id FROM chat_file WHERE message <> -1")
                  .mapTo(String.class)
                  .list())
          .containsExactly("b");
      assertThat(
              tables.select("SELECT count(*) FROM chat_file_checksum").mapTo(Integer.class).one())
          .as("no part counts as damaged, which would stop the rotation of backups")
          .isEqualTo(3);
    }
  }

  @Test
  void a_backup_that_does_not_fit_is_refused_before_it_is_read() throws Exception {
    var bytes = new ByteArrayOutputStream();
    bytes.write(BackupFormat.header(backUp()).encoded(BackupFormat.INCREMENTAL));
    bytes.write(BackupFormat.framed(BackupContent.fileList("chat", 1L << 60, List.of())));
    bytes.write(new byte[BackupFormat.END_BYTES]);
    Path huge = Files.write(folder.resolve("huge.incremental"), bytes.toByteArray());
    assertThatThrownBy(
            () ->
                new Restoration(
                    huge, folder.resolve("new"), Optional.empty(), false, false, System.out))
        .hasMessageContainingAll("needs at least", "MiB left");
  }
}
