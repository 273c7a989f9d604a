package dchat.node.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.storage.WorkFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The unfinished folder of a restore contains password hashes, so it must not stay. */
@Timeout(120)
@Tag("gate")
class InterruptedRestoreTest {
  @TempDir Path folder;

  @Test
  void a_signal_deletes_the_folder() throws Exception {
    Process restore = start();
    // Process.destroy would also close its input, which ends it without a signal.
    restore.toHandle().destroy();
    restore.waitFor();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void the_next_restore_deletes_the_folder_of_a_killed_one_but_not_of_a_running_one()
      throws Exception {
    Path target = folder.resolve("node0");
    Process restore = start();
    try {
      new WorkFolder(WorkFolder.Work.RESTORE, target, System.out).close();
      assertThat(folder).isDirectoryRecursivelyContaining("glob:**/chat.db");
    } finally {
      restore.destroyForcibly().waitFor();
    }
    try (var next = new WorkFolder(WorkFolder.Work.RESTORE, target, System.out)) {
      next.publish();
    }
    assertThat(folder.toFile().list()).containsExactly("node0");
    assertThat(target).isEmptyDirectory();
  }

  private Process start() throws IOException {
    Process restore =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Unfinished.class.getName(),
                folder.resolve("node0").toString())
            .start();
    assertThat(restore.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("begun");
    return restore;
  }

  /** Begins to fill a folder, and waits. */
  static final class Unfinished {
    public static void main(String[] args) throws IOException {
      try (var restore = new WorkFolder(WorkFolder.Work.RESTORE, Path.of(args[0]), System.out)) {
        Files.createFile(restore.path().resolve("chat.db"));
        System.out.println("begun");
        System.in.read();
      }
    }
  }
}
