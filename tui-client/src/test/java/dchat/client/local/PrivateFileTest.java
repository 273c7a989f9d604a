package dchat.client.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFileTest {
  @TempDir private Path folder;

  @Test
  void an_error_has_the_path_and_the_reason() {
    assertThat(PrivateFile.describe(new AccessDeniedException("/srv/x")))
        .isEqualTo("/srv/x: permission denied");
  }

  /** Like Windows, a zip file has no POSIX permissions. */
  @Test
  void a_file_can_be_created_where_there_are_no_posix_permissions() throws Exception {
    try (FileSystem zip =
        FileSystems.newFileSystem(folder.resolve("files.zip"), Map.of("create", "true"))) {
      Path file = zip.getPath("/chat.backup");
      try (FileChannel channel = PrivateFile.createNew(file)) {
        assertThat(channel.isOpen()).isTrue();
      }
      assertThat(Files.exists(file)).isTrue();
    }
  }
}
