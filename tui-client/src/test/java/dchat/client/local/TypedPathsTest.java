package dchat.client.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TypedPathsTest {
  @TempDir private Path folder;
  private Path home;

  @BeforeEach
  void createFiles() throws IOException {
    home = Files.createDirectories(folder.resolve("home"));
    Files.createFile(home.resolve("at home.txt"));
    for (String name : List.of("a.log", "b.log", "my big file.txt", "it's.txt", ".hidden.log")) {
      Files.createFile(folder.resolve(name));
    }
  }

  private List<String> in(String typed) throws IOException {
    return new TypedPaths(home, folder)
        .in(typed).stream().map(path -> folder.relativize(path).toString()).toList();
  }

  @Test
  void names_are_understood_as_people_and_terminals_write_them() throws IOException {
    assertThat(in("a.log")).containsExactly("a.log");
    assertThat(in("a.log  b.log ")).containsExactly("a.log", "b.log");
    assertThat(in("my big file.txt a.log")).containsExactly("my big file.txt", "a.log");
    assertThat(in("a.log 'my big file.txt'")).containsExactly("a.log", "my big file.txt");
    assertThat(in("\"my big file.txt\"")).containsExactly("my big file.txt");
    assertThat(in("my\\ big\\ file.txt b.log")).containsExactly("my big file.txt", "b.log");
    assertThat(in("it's.txt")).containsExactly("it's.txt");
    assertThat(in("~/at home.txt")).containsExactly("home/at home.txt");
    assertThat(in("'" + folder + "/a.log'")).containsExactly("a.log");
    assertThat(in(folder.resolve("my big file.txt").toUri().toString()))
        .containsExactly("my big file.txt");
    assertThat(in("*.log")).containsExactly("a.log", "b.log");
  }

  @Test
  void tab_completes_names_as_in_a_shell() throws IOException {
    var paths = new TypedPaths(home, folder);
    assertThat(paths.completing("b.log my").names()).containsExactly("my\\ big\\ file.txt ");
    assertThat(paths.completing("b.log my").length()).isEqualTo(2);
    assertThat(paths.completing("~/at\\ h").names()).containsExactly("~/at\\ home.txt ");
    assertThat(paths.completing("h").names()).containsExactly("home/");
    assertThat(paths.completing("a.log ").names()).hasSize(5);
    assertThat(paths.completing("nowhere/x").names()).isEmpty();
    assertThat(in("~/at\\ home.txt it\\'s.txt")).containsExactly("home/at home.txt", "it's.txt");
  }

  @Test
  void patterns_work_in_the_current_folder() throws IOException {
    assertThat(new TypedPaths(home, Path.of("")).in("pom.x?l"))
        .containsExactly(Path.of("pom.xml").toAbsolutePath());
  }

  @Test
  void names_without_a_file_are_returned_for_the_message_about_them() throws IOException {
    assertThat(in("nothing.txt a.log *.pdf")).containsExactly("nothing.txt", "a.log", "*.pdf");
    assertThat(in("a\0b")).hasSize(1);
    assertThat(in("file:%%")).hasSize(1);
    assertThat(in("file://host/share")).hasSize(1);
  }
}
