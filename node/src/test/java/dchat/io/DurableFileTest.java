package dchat.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFileTest {
  @TempDir Path folder;

  @Test
  void a_failed_write_keeps_the_old_content_and_does_not_affect_the_next_one() throws IOException {
    Path file = folder.resolve("key");
    DurableFile.replace(file, "old");
    DurableFile.Attributes failing =
        temporary -> {
          Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rw-r--r--"));
          throw new IOException("disk full");
        };

    assertThatThrownBy(() -> DurableFile.replace(file, new byte[100], failing))
        .hasMessage("disk full");
    assertThat(file).hasContent("old");

    DurableFile.replace(file, "new");
    assertThat(file).hasContent("new");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(folder.toFile().list()).containsExactly("key");
  }
}
