package dchat.http.web;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No editor, formatter or checkout may change the copy of Preact. */
class VendoredPreactTest {
  private static final Path FOLDER = Path.of("src/vendor/preact");

  @Test
  void the_files_have_their_recorded_checksums() throws IOException {
    List<String> sums = new ArrayList<>();
    try (var files = Files.newDirectoryStream(FOLDER, "{LICENSE,*.mjs,*.ts}")) {
      for (Path file : files) {
        String sum = HexFormat.of().formatHex(Sha256.of(Files.readAllBytes(file)));
        sums.add(sum + "  " + file.getFileName());
      }
    }
    assertThat(sums)
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(FOLDER.resolve("SHA256SUMS")));
  }

  @Test
  void the_note_begins_with_the_version_for_the_notices_and_the_bill_of_materials()
      throws IOException {
    assertThat(Files.readAllLines(FOLDER.resolve("README.txt")).getFirst())
        .matches("preact \\d+\\.\\d+\\.\\d+");
  }
}
