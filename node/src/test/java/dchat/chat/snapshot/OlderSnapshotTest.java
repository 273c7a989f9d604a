package dchat.chat.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.compat.OldData;
import dchat.raft.StateMachine;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import dchat.storage.Postgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The snapshot of an earlier version gives the same tables as its upgraded folder. A backup
 * contains such a snapshot.
 */
@Tag("gate")
@Tag("heavy")
class OlderSnapshotTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "4f279f9", "3020de5", "224c263", "68bc6cf", "3b85a65", "44c0db0", "10201d4", "83c4353",
        "ed19a31", "1baaeef", "d384a2b"
      })
  void it_replaces_the_present_state_on_both_databases(String version) throws Exception {
    OldData.unpack(version, folder);
    OldData.rollBackToBackup(version, folder.resolve("node1"));
    BackupFile backup = BackupFile.check(OldData.backup(version));
    try (var data = DataFolder.open(folder.resolve("node1"), new Identity("node1", "dchat"));
        var upgraded = new ChatFixture(data);
        var sqlite = new ChatFixture(folder.resolve("new"));
        var postgres = new ChatFixture(POSTGRES.emptyDatabase("older"))) {
      for (ChatFixture follower : List.of(sqlite, postgres)) {
        follower.commit(ChatFixture.add("r1", "replaced"), ChatFixture.say("m1", "replaced", "hi"));
        try (StateMachine.SnapshotWriter writer = follower.chat.receiveSnapshot()) {
          backup.writeTo(writer);
          writer.install(new byte[0]);
        }

        assertThat(follower.chat.view()).isEqualTo(upgraded.chat.view());
        assertThat(hashes(follower)).isEqualTo(hashes(upgraded));
      }
    }
  }

  @Test
  void both_databases_have_the_same_script() {
    Path migrations = Path.of("src/main/resources/db/chat");
    assertThat(migrations.resolve("postgresql/V31__copy_conversations.sql"))
        .hasSameTextualContentAs(migrations.resolve("sqlite/V31__copy_conversations.sql"));
  }

  private static Map<String, String> hashes(ChatFixture node) throws SQLException {
    try (Connection connection = node.data().chat().reader().getConnection()) {
      return TableHashes.of(connection);
    }
  }
}
