package dchat.client.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.client.api.common.Outcome;
import dchat.client.api.files.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DownloadFolderTest {
  @TempDir private Path root;
  private Path folder;
  private final List<Path> saved = new ArrayList<>();

  @BeforeEach
  void create() throws IOException {
    folder = Files.createDirectory(root.resolve("downloads"));
  }

  private static SharedFile file(String name) {
    return new SharedFile("id/../1", name, "text/plain", 3, 0, 0);
  }

  private Outcome<Long> save(
      String name, Optional<String> chosen, String bytes, Outcome<Long> result)
      throws IOException, InterruptedException {
    return new DownloadFolder(folder)
        .save(
            file(name),
            chosen,
            part -> {
              part.position(part.size());
              part.write(ByteBuffer.wrap(bytes.getBytes(StandardCharsets.UTF_8)));
              return result;
            },
            saved::add);
  }

  private String save(String name) throws IOException, InterruptedException {
    save(name, Optional.empty(), "new", new Outcome.Done<>(3L));
    return saved.removeLast().getFileName().toString();
  }

  @Test
  void nothing_is_replaced_and_nothing_leaves_the_folder() throws Exception {
    for (String name :
        List.of("../up.txt", "/etc/x", "..", ".", "", "a\\b", ".profile", "a\0b\n", "C:x", "nul")) {
      String safe = save(name);
      assertThat(folder.resolve(safe)).as(name).hasContent("new").hasParent(folder);
      assertThat(safe).doesNotStartWith(".");
    }
    assertThat(root).isDirectoryNotContaining(file -> !file.equals(folder));
    Files.writeString(folder.resolve("a.log"), "old");
    Files.writeString(folder.resolve("a (1).log"), "old");
    assertThat(save("a.log")).isEqualTo("a (2).log");
    assertThat(save("a.log")).as("saved before").isEqualTo("a (2).log");
    assertThat(folder.resolve("a.log")).hasContent("old");
    assertThat(save("a\u202Egpj.exe")).isEqualTo("agpj.exe");
    assertThat(save("👨‍👩‍👧.png")).isEqualTo("👨‍👩‍👧.png");
    assertThat(save("語".repeat(200) + ".txt")).endsWith("語.txt").hasSizeLessThan(100);

    Files.createSymbolicLink(folder.resolve("link"), root.resolve("elsewhere"));
    assertThat(save("link")).isEqualTo("link (1)");
    assertThat(root.resolve("elsewhere")).doesNotExist();
  }

  @Test
  void the_readers_own_name_is_taken_as_it_is_or_refused() throws Exception {
    save("a.txt", Optional.of(".env"), "new", new Outcome.Done<>(3L));
    assertThat(saved).containsExactly(folder.resolve(".env"));
    assertThatThrownBy(() -> save("a.txt", Optional.of(".env"), "two", new Outcome.Done<>(3L)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("already exists");
    assertThat(folder.resolve(".env")).hasContent("new");
  }

  @Test
  void an_interrupted_download_continues_and_has_no_name_until_it_is_complete() throws Exception {
    save("a.txt", Optional.empty(), "one", new Outcome.Unavailable<>("no node"));
    assertThat(saved).isEmpty();
    assertThat(folder.resolve("a.txt")).doesNotExist();

    save("a.txt", Optional.empty(), "two", new Outcome.Done<>(6L));
    assertThat(folder.resolve("a.txt")).hasContent("onetwo");
    assertThat(folder).isDirectoryNotContaining(file -> file.toString().endsWith(".part"));

    save("b.txt", Optional.empty(), "", new Outcome.Rejected<>("unknown-file", "gone"));
    assertThat(folder).isDirectoryNotContaining(file -> file.toString().endsWith(".part"));
  }
}
