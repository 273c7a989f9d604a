package dchat.client.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import dchat.backup.BackupFormat;
import dchat.backup.BackupHeader;
import dchat.client.api.transport.Bytes;
import dchat.client.cli.Main;
import dchat.client.fake.FakeCluster;
import dchat.client.fake.FakeNode.Behavior;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code dchat backup --into} and {@code --check}. */
@Tag("gate")
class BackupRotationTest {
  private static final String FIRST = "chat-2026-01-01T020000Z-chat-1.backup";
  private static final String SECOND = "chat-2026-01-02T020000Z-chat-1.backup";

  private final FakeCluster cluster = new FakeCluster(1);
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir private Path folder;

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static byte[] backup(String name, int day, byte[] framedPart) {
    long madeAt = Instant.parse("2025-12-31T02:00:00Z").toEpochMilli() + day * 86_400_000L;
    var bytes = new ByteArrayOutputStream();
    bytes.writeBytes(
        new BackupHeader(name, "node0", day, 1, 0, "1", madeAt).encoded(BackupFormat.FULL));
    bytes.writeBytes(framedPart);
    MessageDigest digest = Bytes.sha256();
    digest.update(bytes.toByteArray());
    bytes.writeBytes(BackupFormat.end(digest));
    return bytes.toByteArray();
  }

  private static byte[] backup(String name, int day) {
    return backup(name, day, BackupFormat.framed(new byte[1000]));
  }

  private int dchat(String... args) {
    String[] all =
        Stream.concat(Stream.of("backup", "--retry-for=0"), Stream.of(args)).toArray(String[]::new);
    return Main.run(new PrintWriter(out), new PrintWriter(err), all);
  }

  /** Keeps only the newest backup, so that each run deletes as much as it may. */
  private int save(byte[] sent, String... options) {
    cluster.setBackup(sent);
    List<String> args = new ArrayList<>(List.of(options));
    args.addAll(List.of("--node=" + cluster.urls().getFirst(), "--into=" + folder));
    args.addAll(List.of("--keep-last=1", "--keep-daily=0", "--keep-weekly=0", "--keep-monthly=0"));
    return dchat(args.toArray(String[]::new));
  }

  private List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(f -> f.getFileName().toString()).filter(f -> !f.equals(".lock")).toList();
    }
  }

  @Test
  void a_new_backup_replaces_expired_ones_and_the_file_of_a_killed_run() throws Exception {
    assertThat(save(backup("chat", 1))).as("%s", err).isZero();
    Files.writeString(folder.resolve("unfinished.0123abcd.part"), "half");
    assertThat(save(backup("chat", 2))).isZero();
    assertThat(files()).containsExactly(SECOND);
    assertThat(folder.resolve(SECOND)).hasBinaryContent(backup("chat", 2));
    assertThat(out.toString()).contains("deleted " + folder.toRealPath().resolve(FIRST));
    assertThat(err.toString()).isEmpty();
  }

  @Test
  void files_of_people_of_other_clusters_and_of_an_earlier_chat_stay() throws Exception {
    save(backup("chat", 1));
    save(backup("other", 1));
    cluster.serveAnotherChat("empty");
    Files.write(folder.resolve("before-upgrade.backup"), backup("chat", 1));
    Files.write(folder.resolve("chat-2020-01-01T020000Z-empty.backup"), backup("chat", 1));
    Files.writeString(folder.resolve("chat-2021-01-01T020000Z-empty.backup"), "notes");
    List<String> before = files();

    // The first run deletes nothing anyway, because the notes look like a damaged backup.
    assertThat(save(backup("chat", 2))).isZero();
    assertThat(save(backup("chat", 3))).isZero();
    assertThat(files()).containsAll(before).filteredOn(name -> name.endsWith(".backup")).hasSize(6);
    assertThat(err.toString()).contains("other chats stay until you delete them: 2");
  }

  @Test
  void a_backup_that_restore_would_refuse_fails_and_deletes_nothing() throws Exception {
    save(backup("chat", 1));
    byte[] damaged = BackupFormat.framed(new byte[1000]);
    damaged[500] = 1;

    assertThat(save(backup("chat", 2, damaged))).isEqualTo(1);
    assertThat(save(backup("chat", 0))).isEqualTo(1);
    assertThat(save(backup("chat", 1))).isEqualTo(1);
    cluster.node(0).setBehavior(new Behavior.Refuses(503, "no-quorum", "no leader"));
    assertThat(save(backup("chat", 2))).isEqualTo(5);

    assertThat(files()).containsExactly(FIRST);
    assertThat(err.toString())
        .contains("is damaged: part 1", "node0 has no data", "already exists", "no leader");
  }

  @Test
  void a_local_or_unverified_backup_is_saved_but_deletes_nothing() throws Exception {
    save(backup("chat", 1));
    assertThat(save(backup("chat", 2), "--local")).isZero();
    cluster.setBackupVerified(false);
    assertThat(save(backup("chat", 3))).isZero();
    assertThat(files()).hasSize(3);
    assertThat(err.toString()).contains("no old backup was deleted");
  }

  @Test
  void a_much_smaller_backup_and_a_wrong_clock_get_a_warning() throws Exception {
    save(backup("chat", 2));
    save(backup("chat", 1));
    assertThat(err.toString()).contains(SECOND + " has a later time than this backup");
    save(backup("chat", 3, BackupFormat.framed(new byte[1])));
    assertThat(err.toString())
        .contains("less than half as large as " + folder.toRealPath().resolve(SECOND));
    assertThat(folder.resolve(SECOND)).exists();
  }

  @Test
  void a_node_can_not_choose_a_path_outside_the_folder() throws Exception {
    cluster.serveAnotherChat("../..");
    assertThat(save(backup("../x", 1))).as("%s", err).isZero();
    assertThat(files()).containsExactly("_._x-2026-01-01T020000Z-_____.backup");
  }

  @Test
  void check_lists_every_backup_and_fails_if_one_is_damaged() throws Exception {
    assertThat(dchat("--check", folder.toString())).isEqualTo(1);
    assertThat(err.toString()).contains("contains no backup");
    save(backup("chat", 1));
    assertThat(dchat("--check", folder.resolve(FIRST).toString())).isZero();

    Files.write(folder.resolve(SECOND), Arrays.copyOf(backup("chat", 2), 500));
    out.getBuffer().setLength(0);
    assertThat(dchat("--check", folder.toString())).isEqualTo(1);
    assertThat(out.toString()).startsWith(FIRST + "  ok  1,").hasLineCount(1);
    assertThat(err.toString()).contains(SECOND + " is incomplete");
  }

  @Test
  void check_reports_files_that_a_backup_lacks() throws Exception {
    var rows = new ByteArrayOutputStream();
    rows.write(2);
    for (int part = 0; part < 3; part++) {
      rows.writeBytes(
          new CBORMapper()
              .writeValueAsBytes(List.of("chat_file_part", 7, part, new byte[part / 2])));
    }
    Path file =
        Files.write(
            folder.resolve(FIRST), backup("chat", 1, BackupFormat.framed(rows.toByteArray())));

    assertThat(dchat("--check", file.toString())).isZero();

    assertThat(out.toString())
        .startsWith(FIRST + "  lacks 1 damaged file  ")
        .doesNotContain(" ok ");
  }

  private static byte[] withFile(long index, long file) throws IOException {
    return new ModelChat("chat-1", index, new TreeMap<>(Map.of(file, 20))).answer(new byte[0]);
  }

  private String[] stored() {
    return folder.resolve("dchat-files/chat-1").toFile().list();
  }

  @Test
  void auto_keeps_a_used_folder_full_until_it_is_switched() throws Exception {
    save(withFile(1, 1));
    Files.delete(folder.resolve(files().getFirst()));
    save(withFile(2, 1), "--incremental=auto");
    assertThat(files()).containsExactly("chat-1970-01-01T000002Z-chat-1.backup");
    save(withFile(3, 1), "--incremental");
    save(withFile(4, 1), "--incremental=auto");
    assertThat(err.toString()).as("the chat hasn't shrunk").isEmpty();
    assertThat(files()).containsOnly("chat-1970-01-01T000004Z-chat-1.incremental", "dchat-files");
    assertThat(stored()).hasSize(1);
  }

  @Test
  void check_reports_a_damaged_file_for_each_backup_and_the_next_run_repairs_it() throws Exception {
    assertThat(save(new byte[0], "--incremental=auto")).isEqualTo(5);
    save(withFile(1, 1), "--incremental=auto");
    save(withFile(2, 1), "--incremental=auto", "--local");
    assertThat(dchat("--check", folder.toString())).isZero();
    Path file = folder.resolve("dchat-files/chat-1").resolve(stored()[0]);
    Files.write(file, new byte[(int) Files.size(file)]);
    assertThat(dchat("--check", folder.toString())).isOne();
    assertThat(err.toString().lines())
        .filteredOn(line -> line.contains(file.getFileName().toString()))
        .hasSize(2);
    assertThat(err.toString()).contains("A new backup into this folder fetches");
    assertThat(FolderDamage.incident(folder)).isPresent();
    save(withFile(3, 1), "--incremental", "--local");
    assertThat(dchat("--check", folder.toString())).isZero();
    assertThat(stored()).hasSize(1);
  }

  @Test
  void a_broken_download_gets_no_name_and_leaves_no_files() throws Exception {
    byte[] whole =
        new ModelChat("chat-1", 1, new TreeMap<>()).with(1, 1).with(2, 1).answer(new byte[0]);
    assertThat(save(Arrays.copyOf(whole, whole.length - 1), "--incremental")).isEqualTo(5);
    assertThat(files()).containsExactly("dchat-files");
    assertThat(stored()).isEmpty();
  }

  @Test
  void an_unreadable_backup_stops_the_cleanup_and_full_backups_continue_it() throws Exception {
    save(withFile(1, 1), "--incremental");
    Path unreadable = Files.writeString(folder.resolve("kept.incremental"), "DChat");
    assertThat(save(withFile(2, 2), "--incremental")).isZero();
    assertThat(err.toString()).contains("kept until you delete", "kept.incremental");
    assertThat(stored()).hasSize(2);
    Files.delete(unreadable);
    save(withFile(3, 2));
    assertThat(stored()).filteredOn(name -> name.endsWith(".unused")).hasSize(2);
  }

  @Test
  void options_that_would_be_ignored_or_keep_nothing_are_refused() throws Exception {
    String path = folder.resolve("new").toString();
    assertThat(dchat()).isEqualTo(2);
    assertThat(dchat(path, "--into", path)).isEqualTo(2);
    assertThat(dchat(path, "--incremental")).isEqualTo(2);
    assertThat(dchat("--into", path, "--incremental=often")).isEqualTo(2);
    assertThat(dchat(path, "--keep-daily=3")).isEqualTo(2);
    assertThat(dchat("--into", path, "--keep-last=0")).isEqualTo(2);
    assertThat(dchat("--into", path, "--keep-weekly=-1")).isEqualTo(2);
    assertThat(files()).isEmpty();
  }
}
