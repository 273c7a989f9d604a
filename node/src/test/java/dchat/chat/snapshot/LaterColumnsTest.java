package dchat.chat.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dchat.chat.ChatFixture;
import dchat.chat.command.ChatResult;
import dchat.compat.OldData;
import dchat.raft.StateMachine;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import dchat.storage.NewData;
import dchat.storage.NodeData;
import dchat.storage.Postgres;
import dchat.storage.Statements;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Adds two columns to the tables, as a later version's migration might, and installs snapshots. */
@Tag("gate")
@Tag("heavy")
class LaterColumnsTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private static final String WIDE = "wide";

  @TempDir Path folder;

  @BeforeAll
  static void widenPostgres() throws SQLException {
    widened(POSTGRES.emptyDatabase(WIDE));
  }

  /** These are 0.2.0, whose rows are converted, the first with today's format, and 0.12.0. */
  @ParameterizedTest
  @ValueSource(strings = {"4f279f9", "224c263", "d384a2b"})
  void an_old_snapshot_gives_the_same_rows_as_the_migration(String version) throws Exception {
    OldData.unpack(version, folder);
    OldData.rollBackToBackup(version, folder.resolve("node1"));
    BackupFile backup = BackupFile.check(OldData.backup(version));
    try (var data = DataFolder.open(folder.resolve("node1"), new Identity("node1", "dchat"));
        var migrated = new ChatFixture(widened(data));
        var empty = NewData.in(folder.resolve("new"));
        var sqlite = new ChatFixture(widened(empty));
        var postgres = new ChatFixture(POSTGRES.emptyDatabase(WIDE))) {
      for (ChatFixture follower : List.of(sqlite, postgres)) {
        try (StateMachine.SnapshotWriter writer = follower.chat.receiveSnapshot()) {
          backup.writeTo(writer);
          writer.install(new byte[0]);
        }

        assertThat(hashes(follower)).isEqualTo(hashes(migrated));
        assertThat(follower.chat.view()).isEqualTo(migrated.chat.view());
      }
    }
  }

  @Test
  void a_snapshot_of_the_same_version_keeps_the_values_of_later_columns() throws Exception {
    try (var data = NewData.in(folder);
        var sqlite = new ChatFixture(widened(data));
        var postgres = new ChatFixture(POSTGRES.emptyDatabase(WIDE))) {
      assertThat(sqlite.commit(ChatFixture.add("r1", "ops"), ChatFixture.say("m1", "ops", "hi")))
          .allMatch(ChatResult.Accepted.class::isInstance);
      sqlite.sql("UPDATE chat_event SET later_number = 8, later_text = 'set'");

      copy(sqlite, postgres);

      assertThat(hashes(postgres)).isEqualTo(hashes(sqlite));
    }
  }

  /** No leader sends one to an older version. Dropping its cells would lose facts silently. */
  @Test
  void a_wider_row_is_refused_and_changes_nothing() throws Exception {
    try (var data = NewData.in(folder.resolve("wide"));
        var wide = new ChatFixture(widened(data));
        var sqlite = new ChatFixture(folder.resolve("narrow"));
        var postgres = new ChatFixture(POSTGRES.emptyDatabase("narrow"))) {
      wide.commit(ChatFixture.say("m1", "general", "hi"));
      for (ChatFixture narrow : List.of(sqlite, postgres)) {
        Map<String, String> before = hashes(narrow);

        assertThatThrownBy(() -> copy(wide, narrow)).hasMessageContaining("newer version");

        assertThat(hashes(narrow)).isEqualTo(before);
      }
    }
  }

  private static NodeData widened(NodeData data) throws SQLException {
    try (Statements sql = Statements.open(data.chat().writer())) {
      sql.begin();
      for (String table : SnapshotRows.TABLES) {
        if (!table.equals(SnapshotParts.TABLE)) {
          sql.execute(
              "ALTER TABLE " + table + " ADD COLUMN later_number INTEGER NOT NULL DEFAULT 7");
          sql.execute("ALTER TABLE " + table + " ADD COLUMN later_text TEXT DEFAULT 'none'");
        }
      }
      sql.commit();
    }
    return data;
  }

  private static void copy(ChatFixture from, ChatFixture to) {
    try (StateMachine.SnapshotReader reader = from.chat.openSnapshot();
        StateMachine.SnapshotWriter writer = to.chat.receiveSnapshot()) {
      for (var chunk = reader.nextChunk(1_000);
          chunk.isPresent();
          chunk = reader.nextChunk(1_000)) {
        writer.write(chunk.get());
      }
      writer.install(new byte[0]);
    }
  }

  private static Map<String, String> hashes(ChatFixture node) throws SQLException {
    try (Connection connection = node.data().chat().reader().getConnection()) {
      return TableHashes.of(connection);
    }
  }
}
