package dchat.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which file {@code dchat restore} takes from a folder. */
class BackupFolderTest {
  @TempDir private Path folder;

  private Path add(String chat, long index, long second) throws IOException {
    var header = new BackupHeader("chat", "node0", index, 1, 0, "1", 1000 * second);
    return Files.write(
        folder.resolve(DatedBackup.name(header, chat, false)), header.encoded(BackupFormat.FULL));
  }

  private Path newest() throws IOException {
    return BackupFolder.read(folder).newest();
  }

  private void assertRefused(String... words) {
    assertThatThrownBy(this::newest)
        .isInstanceOf(UnusableBackup.class)
        .hasMessageContainingAll(words);
  }

  @Test
  void the_newest_backup_has_the_longest_log_whatever_the_clock_said() throws Exception {
    Files.move(add("a", 5, 1), folder.resolve("older.backup"));
    Files.writeString(folder.resolve("unfinished.0123abcd.part"), "half");
    add("a", 10, 999_999);
    Path longest = add("a", 11, 2);
    assertThat(newest()).isEqualTo(longest);
  }

  @Test
  void a_cluster_that_began_again_does_not_hide_the_chat_before() throws Exception {
    Path full = add("a", 5000, 1);
    Path empty = add("b", 3, 2);
    assertRefused("2 chats", empty.getFileName() + ", " + full.getFileName());
  }

  @Test
  void an_unreadable_or_later_file_is_not_skipped() throws Exception {
    add("a", 1, 1);
    Path renamed = Files.move(add("a", 2, 2), folder.resolve("survivor.backup"));
    assertRefused("survivor.backup, which may be newer");
    Files.writeString(renamed, "");
    assertRefused("survivor.backup, which may be newer");
  }

  @Test
  void a_folder_without_dated_backups_is_refused() throws Exception {
    assertRefused("contains no backup");
    Files.move(add("a", 1, 1), folder.resolve("monday.backup"));
    assertRefused("Name one of its files: monday.backup");
  }
}
