package dchat.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal looks for its files after each commit, but not while their folder is unchanged. */
class CachedFolderCheckTest {
  @TempDir Path temp;
  private Path folder;
  private Path file;
  private Instant now;
  private int checks;
  private CachedFolderCheck quiet;

  @BeforeEach
  void watchOneFile() throws IOException {
    folder = Files.createDirectory(temp.resolve("data"));
    file = Files.createFile(folder.resolve("log"));
    now = changed(folder);
    var files = new PresentFiles(folder, List.of("log"));
    quiet =
        new CachedFolderCheck(
            folder,
            () -> {
              checks++;
              return files.loss();
            },
            () -> now);
  }

  @Test
  void writes_to_a_file_cause_no_check() throws IOException {
    settle();
    Files.writeString(file, "more");
    assertThat(quiet.trouble()).isEmpty();
    assertThat(checks).isEqualTo(1);
  }

  @Test
  void a_folder_that_has_just_changed_is_checked_each_time() {
    now = now.plusSeconds(2);
    assertThat(quiet.trouble()).isEmpty();
    assertThat(quiet.trouble()).isEmpty();
    assertThat(checks).isEqualTo(2);
  }

  @Test
  void a_deleted_file_is_reported_at_once_and_from_then_on() throws IOException {
    settle();
    Files.delete(file);
    assertThat(quiet.trouble()).contains(file + " was deleted while the node was running");
    assertThat(quiet.trouble()).contains(file + " was deleted while the node was running");
  }

  @Test
  void a_file_is_replaced_by_a_program_that_restores_the_times() throws IOException {
    settle();
    FileTime modified = Files.getLastModifiedTime(folder);
    Files.move(Files.createFile(temp.resolve("copy")), file, StandardCopyOption.REPLACE_EXISTING);
    Files.setLastModifiedTime(folder, modified);
    assertThat(quiet.trouble()).contains(file + " was replaced while the node was running");
  }

  @Test
  void a_folder_that_was_moved_away_is_reported() throws IOException {
    settle();
    Files.move(folder, temp.resolve("elsewhere"));
    assertThat(quiet.trouble()).contains("its data folder was deleted: " + folder);
  }

  /** Lets a check pass long after the last change. The file system's clock has to go on, too. */
  private void settle() throws IOException {
    Path other = temp.resolve("other");
    do {
      Files.writeString(other, "tick");
    } while (!changed(other).isAfter(changed(folder)));
    now = now.plusSeconds(3_600);
    assertThat(quiet.trouble()).isEmpty();
  }

  private static Instant changed(Path path) throws IOException {
    return ((FileTime) Files.getAttribute(path, "unix:ctime")).toInstant();
  }
}
