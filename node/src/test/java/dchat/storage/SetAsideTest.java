package dchat.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.http.api.AdminToken;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
class SetAsideTest {
  private static final Identity NODE0 = new Identity("node0", "dchat");
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
  private static final List<String> FILES =
      List.of("journal.db", "journal.db-wal", "chat.db", "chat.db-wal");

  @TempDir Path folder;

  @Test
  void twice_within_a_second_keeps_both_copies_and_the_admin_token() throws Exception {
    String token = AdminToken.keptIn(folder).text();
    Path first = writeAndSetAside("first");
    Path second = writeAndSetAside("second");

    assertThat(note(first, "chat.db")).isEqualTo("first");
    assertThat(note(second, "chat.db")).isEqualTo("second");
    assertThat(DataFolder.isNew(folder)).isTrue();
    assertThat(AdminToken.keptIn(folder).text()).isEqualTo(token);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void the_next_start_finishes_what_a_crash_has_interrupted(int moved, @TempDir Path live)
      throws Exception {
    Path moving = Files.createDirectory(folder.resolve("setting-aside"));
    try (DataFolder data = DataFolder.open(live, NODE0)) {
      write(data, "in the log");
      for (String name : FILES) {
        Path to = FILES.indexOf(name) < moved ? moving : folder;
        Files.copy(live.resolve(name), to.resolve(name));
      }
    }

    assertThat(DataFolder.isNew(folder)).isTrue();
    try (DataFolder data = DataFolder.open(folder, NODE0);
        Statements sql = Statements.open(data.journal().reader())) {
      assertThat(sql.exists("SELECT 1 FROM sqlite_master WHERE name = 'note'")).isFalse();
    }
    Path aside = SetAside.foldersIn(folder).getFirst();
    assertThat(note(aside, "journal.db")).isEqualTo("in the log");
    assertThat(note(aside, "chat.db")).isEqualTo("in the log");
    assertThat(moving).doesNotExist();
  }

  @Test
  void the_databases_of_a_running_node_stay() {
    try (DataFolder data = DataFolder.open(folder, NODE0)) {
      assertThatThrownBy(() -> SetAside.databases(folder, NOW))
          .isInstanceOf(StorageException.class);
      assertThat(data.loss()).isEmpty();
    }
  }

  private Path writeAndSetAside(String text) throws SQLException {
    try (DataFolder data = DataFolder.open(folder, NODE0)) {
      write(data, text);
    }
    return SetAside.databases(folder, NOW);
  }

  private static void write(DataFolder data, String text) throws SQLException {
    for (Database database : List.of(data.journal(), data.chat())) {
      try (Statements sql = Statements.open(database.writer())) {
        sql.execute("CREATE TABLE note (text TEXT)");
        sql.update("INSERT INTO note VALUES (?)", text);
      }
    }
  }

  private static Object note(Path aside, String name) {
    try (var database = ReadOnlyDatabase.open(aside, name)) {
      return database.rows("SELECT text FROM note").getFirst().get("text");
    }
  }
}
