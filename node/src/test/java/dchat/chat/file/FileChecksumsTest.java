package dchat.chat.file;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.backup.IncompleteFiles;
import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.Conversation.InRoom;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddFilePart;
import dchat.chat.command.FileCommand.AddPreview;
import dchat.chat.command.FileCommand.ChecksumFiles;
import dchat.chat.command.FileCommand.PostFiles;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.SessionRef;
import dchat.chat.command.SharedFile;
import dchat.chat.snapshot.ChatSnapshotReader;
import dchat.raft.StateMachine;
import dchat.storage.DiskDamage;
import dchat.storage.SeparateConnection;
import dchat.storage.Statements;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checksums of files: how they are stored, and what happens to a part that doesn't match. */
@Timeout(120)
@Tag("gate")
class FileChecksumsTest {
  static final byte[] CONTENT = random(SharedFile.PART_BYTES);
  private static final byte[] END = random(9);
  private static final PartRecovery GOOD_PEER = damaged -> Optional.of(CONTENT);

  enum Fault {
    CHANGED_BYTE,
    MISSING_ROW,
    UNREADABLE
  }

  @TempDir Path folder;
  ChatFixture node;
  private SessionRef ann;
  private CheckedFiles files;
  private volatile PartRecovery peers = GOOD_PEER;
  private final List<String> damageReports = new CopyOnWriteArrayList<>();

  ChatFixture fixture() {
    return new ChatFixture(folder.resolve("node"));
  }

  /** Makes the database fail when it reads {@link #CONTENT}. */
  void makeUnreadable() throws Exception {
    node.close();
    DiskDamage.zeroPage(folder.resolve("node/chat.db"), CONTENT, 50_000);
    node = fixture();
  }

  /** SQLite can't delete a row whose chain of pages is broken. */
  boolean replacesUnreadableRows() {
    return false;
  }

  @BeforeEach
  void open() throws Exception {
    node = fixture();
    ann = new People(node).join("ann");
    // As after an upgrade: no command of the new format has been applied yet.
    node.sql("DELETE FROM chat_format");
    node.reopen();
    openFiles();
  }

  private void openFiles() {
    files = new CheckedFiles(node.data().chat(), part -> peers.recover(part), damageReports::add);
  }

  @AfterEach
  void close() {
    files.close();
    node.close();
  }

  private static byte[] random(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  private AddFile file(String id, long size) {
    return new AddFile(ann, new SharedFile(id, "a.bin", "text/plain", size, 0, 0));
  }

  private Accepted accepted(LogCommand command) {
    return (Accepted) node.commit(command).getFirst();
  }

  /** Stores a file of two parts, and returns the key of the first. */
  private PartKey store() {
    long index = accepted(file("f1", CONTENT.length + END.length)).index();
    node.commit(new AddFilePart(ann, "f1", 0, CONTENT), new AddFilePart(ann, "f1", 1, END));
    return new PartKey(index, 0);
  }

  private void post() {
    accepted(new PostFiles(ann, "m1", new InRoom("general"), List.of("f1"), "", Optional.empty()));
  }

  private void erase() {
    accepted(new DeleteMessage(ann, "general", "m1"));
    int step = 0;
    while (People.cleanUpGoesOn(accepted(new CleanUp()), step)) {
      step++;
    }
  }

  private PartKey storeDamaged(Fault fault) throws Exception {
    accepted(new ChecksumFiles());
    PartKey key = store();
    switch (fault) {
      case CHANGED_BYTE -> {
        byte[] changed = CONTENT.clone();
        changed[50_000] ^= 8;
        try (var sql = new Statements(SeparateConnection.to(node.data().chat()))) {
          sql.update("UPDATE chat_file_part SET bytes = ? WHERE number = 0", changed);
        }
      }
      case MISSING_ROW -> node.sql("DELETE FROM chat_file_part WHERE number = 0");
      case UNREADABLE -> {
        files.close();
        makeUnreadable();
        openFiles();
      }
    }
    return key;
  }

  private void checkAll() {
    files.checkAll().toCompletableFuture().join();
  }

  private ChatFixture copy(PartRecovery recovery) {
    var other = new ChatFixture(folder.resolve("other"));
    try (var reader = new ChatSnapshotReader(node.data().chat().snapshots(), recovery);
        StateMachine.SnapshotWriter writer = other.chat.receiveSnapshot()) {
      for (var chunk = reader.nextChunk(1 << 17);
          chunk.isPresent();
          chunk = reader.nextChunk(1 << 17)) {
        writer.write(chunk.get());
      }
      writer.install(new byte[0]);
    }
    return other;
  }

  private static Optional<byte[]> intactBytes(ChatFixture replica, PartKey key) {
    try (var alone = new CheckedFiles(replica.data().chat(), PartRecovery.NONE, reason -> {})) {
      return alone.ownCopy(key);
    }
  }

  @Test
  void the_checksum_never_changes() {
    // The check values of CRC-32C and CRC-32.
    assertThat(StoredPart.checksumOf("123456789".getBytes(US_ASCII)))
        .isEqualTo(0xe3069283_cbf43926L);
  }

  @Test
  void earlier_parts_get_checksums_in_steps_and_later_ones_at_once() throws Exception {
    List<LogCommand> commands = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      commands.addAll(List.of(file("small" + i, 9), new AddFilePart(ann, "small" + i, 0, END)));
    }
    node.commit(commands.subList(20, 80).toArray(LogCommand[]::new));
    assertThat(node.rows("chat_file_checksum")).as("0.3.0 lacks the table").isEmpty();

    // Some parts aren't even committed yet.
    commands.add(20, new ChecksumFiles());
    node.commit(commands.subList(0, 21).toArray(LogCommand[]::new));
    assertThat(node.rows("chat_file_checksum")).hasSize(32);
    node.commit(file("new", 9), new AddFilePart(ann, "new", 0, END));
    assertThat(node.rows("chat_file_checksum")).hasSize(33);

    assertThat(accepted(new ChecksumFiles()).replayed()).isFalse();
    assertThat(accepted(new ChecksumFiles()).replayed()).isTrue();
    assertThat(node.rows("chat_file_checksum"))
        .hasSize(41)
        .allMatch(row -> row.endsWith("|0|" + StoredPart.checksumOf(END)));
  }

  @Test
  void an_unreadable_earlier_part_gets_another_checksum_and_stops_nothing() throws Exception {
    long file = store().file();
    makeUnreadable();

    List<ChatResult> results = node.commit(new ChecksumFiles(), file("f2", 9));

    assertThat(results).allMatch(Accepted.class::isInstance);
    assertThat(node.rows("chat_file_checksum"))
        .containsExactly(file + "|0|0", file + "|1|" + StoredPart.checksumOf(END));
  }

  @ParameterizedTest
  @EnumSource
  void a_reader_gets_a_peers_copy_of_a_damaged_part(Fault fault) throws Exception {
    PartKey key = storeDamaged(fault);

    assertThat(files.read(key)).contains(CONTENT);

    checkAll();
    assertThat(files.health().damaged()).isOne();
    if (fault != Fault.UNREADABLE || replacesUnreadableRows()) {
      assertThat(intactBytes(node, key)).contains(CONTENT);
      assertThat(files.health().repaired()).isOne();
      assertThat(files.health().warnings()).isEmpty();
      assertThat(damageReports).isEmpty();
    } else {
      assertThat(files.health().unrepaired()).isOne();
      assertThat(damageReports).first().asString().contains("part 0 of file f1");
    }
  }

  @Test
  void damage_is_reported_until_a_peer_has_a_good_copy() throws Exception {
    PartKey key = storeDamaged(Fault.CHANGED_BYTE);
    peers = damaged -> Optional.of(new byte[CONTENT.length]);

    checkAll();
    assertThat(files.health().warnings())
        .singleElement()
        .asString()
        .startsWith("File f1 is damaged. No other node");
    assertThatThrownBy(() -> files.read(key)).isInstanceOf(DamagedFileException.class);
    assertThat(files.ownCopy(key)).isEmpty();

    peers = GOOD_PEER;
    checkAll();
    assertThat(files.health().unrepaired()).isZero();
    assertThat(intactBytes(node, key)).contains(CONTENT);
  }

  @ParameterizedTest
  @EnumSource
  void a_snapshot_has_the_right_bytes_of_a_damaged_part(Fault fault) throws Exception {
    PartKey key = storeDamaged(fault);
    try (ChatFixture other = copy(files)) {
      assertThat(intactBytes(other, key)).contains(CONTENT);
      assertThat(intactBytes(other, new PartKey(key.file(), 1))).contains(END);
    }
  }

  @Test
  void a_snapshot_has_no_bytes_of_a_part_that_nobody_can_supply() throws Exception {
    PartKey key = storeDamaged(Fault.CHANGED_BYTE);
    try (ChatFixture other = copy(PartRecovery.NONE);
        var later = new CheckedFiles(other.data().chat(), GOOD_PEER, damageReports::add)) {
      assertThat(other.rows("chat_file_part")).hasSize(2).contains(key.file() + "|0|[]");
      assertThat(other.rows("chat_file_checksum")).isEqualTo(node.rows("chat_file_checksum"));

      later.checkAll().toCompletableFuture().join();
      assertThat(intactBytes(other, key)).contains(CONTENT);
    }
  }

  @Test
  void the_check_of_a_backup_counts_the_files_that_it_lacks() throws Exception {
    storeDamaged(Fault.CHANGED_BYTE);

    assertThat(incompleteFiles(GOOD_PEER)).isZero();
    assertThat(incompleteFiles(PartRecovery.NONE)).isOne();
  }

  private int incompleteFiles(PartRecovery recovery) {
    var incomplete = new IncompleteFiles();
    try (var reader = new ChatSnapshotReader(node.data().chat().snapshots(), recovery)) {
      Stream.generate(() -> reader.nextChunk(1 << 17))
          .takeWhile(Optional::isPresent)
          .forEach(chunk -> incomplete.accept(chunk.orElseThrow()));
    }
    return incomplete.count();
  }

  @Test
  void a_damaged_preview_leaves_its_file_readable_and_is_repaired_and_erased() throws Exception {
    accepted(new ChecksumFiles());
    var key = new PartKey(store().file(), PartKey.PREVIEW);
    byte[] preview = random(5);
    accepted(new AddPreview(ann, "f1", 4, 3, preview));
    post();
    node.sql("UPDATE chat_file_part SET bytes = substr(bytes, 2) WHERE number < 0");
    peers = PartRecovery.NONE;

    checkAll();
    assertThat(files.health().unrepaired()).isOne();
    assertThatThrownBy(() -> files.read(key)).isInstanceOf(DamagedFileException.class);
    files.requireRecoverable(key.file());

    peers = damaged -> Optional.of(preview);
    checkAll();
    assertThat(intactBytes(node, key)).contains(preview);

    erase();
    assertThat(node.rows("chat_file_part")).isEmpty();
    assertThat(node.rows("chat_file_checksum")).isEmpty();
  }

  @Test
  void a_missing_row_changes_no_result() throws Exception {
    storeDamaged(Fault.MISSING_ROW);

    assertThat(accepted(new AddFilePart(ann, "f1", 0, CONTENT)).replayed()).isTrue();
    post();
    assertThat(new FileHistory(node.queries).find("f1").orElseThrow().isComplete()).isTrue();
    erase();

    assertThat(node.rows("chat_file_checksum")).isEmpty();
  }

  @Test
  void a_part_that_is_erased_during_its_repair_stays_erased() throws Exception {
    storeDamaged(Fault.CHANGED_BYTE);
    post();
    peers =
        damaged -> {
          erase();
          return Optional.of(CONTENT);
        };

    checkAll();

    assertThat(node.rows("chat_file_part")).isEmpty();
    assertThat(node.rows("chat_file_checksum")).isEmpty();
    assertThat(files.health().warnings()).isEmpty();
  }
}
