package dchat.client.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalFileTest {
  @TempDir private Path folder;

  @Test
  void what_cannot_be_sent_is_named_with_the_reason() throws IOException {
    Path empty = Files.createFile(folder.resolve("empty.txt"));
    assertThatThrownBy(() -> LocalFile.open(folder)).hasMessageContaining(" is a folder; pack it");
    assertThatThrownBy(() -> LocalFile.open(empty)).hasMessage(empty + " is empty");
    assertThatThrownBy(() -> LocalFile.open(folder.resolve("no.txt")))
        .hasMessage("there is no file " + folder.resolve("no.txt"));
  }

  @Test
  void files_and_pipes_have_a_name_a_type_and_a_size() throws IOException {
    Path log = Files.writeString(folder.resolve("a.txt"), "hello");
    try (LocalFile file = LocalFile.open(log)) {
      assertThat(file.as("f1"))
          .hasToString("SharedFile[id=f1, name=a.txt, type=text/plain, size=5, width=0, height=0]");
    }
    try (LocalFile file =
        LocalFile.copy("top.xyz", "standard input", new ByteArrayInputStream(new byte[70_000]))) {
      assertThat(file.as("f1").type()).isEqualTo("application/octet-stream");
      assertThat(file.size()).isEqualTo(70_000);
    }
  }
}
