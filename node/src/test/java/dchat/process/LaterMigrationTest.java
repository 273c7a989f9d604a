package dchat.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.compat.OldData;
import dchat.export.Exported;
import dchat.storage.ReadOnlyDatabase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives an old backup to this version with one more migration, which adds columns. */
@Tag("processes")
@Tag("extended")
@Tag("upgrades")
class LaterMigrationTest {
  private static final Path BACKUP = OldData.backup(OldData.VERSIONS.getLast());
  private static final List<String> TABLES =
      List.of("chat_account", "chat_conversation", "chat_event", "chat_file");

  @TempDir Path folder;

  @BeforeEach
  void addMigration() throws IOException {
    Files.write(
        Files.createDirectories(folder.resolve("later/db/chat/sqlite")).resolve("V999__later.sql"),
        TABLES.stream()
            .map("ALTER TABLE %s ADD COLUMN later INTEGER NOT NULL DEFAULT 7;"::formatted)
            .toList());
  }

  @Test
  void restored_rows_have_the_defaults_of_later_columns() throws Exception {
    Path data = folder.resolve("restored");

    run("restore", BACKUP.toString(), "--data", data.toString());

    try (var chat = ReadOnlyDatabase.open(data, "chat.db")) {
      for (String table : TABLES) {
        assertThat(chat.rows("SELECT DISTINCT later FROM " + table))
            .as(table)
            .containsExactly(Map.of("later", 7L));
      }
    }
  }

  @Test
  void later_columns_do_not_change_an_export() throws Exception {
    Path later = folder.resolve("later.zip");
    Path present = folder.resolve("present.zip");

    run("export", BACKUP.toString(), later.toString());

    Exported.of(BACKUP, present);
    assertThat(contents(later)).isNotEmpty().isEqualTo(contents(present));
  }

  private static List<String> contents(Path export) throws IOException {
    try (var zip = new ZipFile(export.toFile())) {
      return zip.stream()
          .filter(entry -> entry.getName().endsWith(".jsonl"))
          .map(entry -> entry.getName() + " " + entry.getCrc())
          .toList();
    }
  }

  private void run(String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(NodeJar.SHORT_LIVED);
    command.add("--class-path=" + NodeJar.path() + File.pathSeparator + folder.resolve("later"));
    command.add("dchat.node.Main");
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
