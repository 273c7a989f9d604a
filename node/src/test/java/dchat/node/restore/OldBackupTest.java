package dchat.node.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dchat.compat.OldData;
import dchat.node.SingleNode;
import dchat.node.config.CommandRunner;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import dchat.storage.ReadOnlyDatabase;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores the backups that versions 0.2.0 to 0.12.0 have made of their {@link OldData}. */
@Tag("gate")
class OldBackupTest {
  /** A restore empties or changes these. */
  private static final String CHANGED =
      "'chat_session', 'chat_invitation', 'chat_reset', 'chat_hook_call', 'chat_push',"
          + " 'chat_account', 'chat_conversation', 'chat_two_factor', 'chat_page',"
          + " 'chat_hook_alarm', 'chat_mail'";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "4f279f9", "3020de5", "224c263", "68bc6cf", "3b85a65", "44c0db0", "10201d4", "83c4353",
        "ed19a31", "1baaeef", "d384a2b"
      })
  void an_old_backup_becomes_the_same_chat_as_an_upgraded_folder(String version) throws Exception {
    List<OldData.Seen> seen = OldData.unpack(version, folder);
    Path upgraded = folder.resolve("node1");
    OldData.rollBackToBackup(version, upgraded);
    DataFolder.open(upgraded, new Identity("node1", "dchat")).close();
    Path restored = folder.resolve("restored");
    var output = new ByteArrayOutputStream();
    var out = new PrintStream(output, true, UTF_8);
    String[] arguments = {
      OldData.backup(version).toString(), "--data", restored.toString(), "--keep-tokens"
    };

    assertThat(CommandRunner.run("restore", new RestoreCommand(out), arguments, out))
        .as(() -> output.toString(UTF_8))
        .isZero();

    try (var actual = ReadOnlyDatabase.open(restored, "chat.db");
        var expected = ReadOnlyDatabase.open(upgraded, "chat.db")) {
      // A preview is inserted after its file's parts, but a restore inserts parts in key order.
      String tables =
          "SELECT 'SELECT * FROM ' || name AS query FROM sqlite_master WHERE type = 'table'"
              + " AND name LIKE 'chat_%' AND name NOT IN ("
              + CHANGED
              + ", 'chat_file_part') UNION VALUES ('SELECT id, name FROM chat_account'),"
              + " ('SELECT * FROM chat_file_part ORDER BY file, number'),"
              + " ('SELECT * FROM chat_page WHERE state NOT IN (''waiting'', ''restored'')'),"
              + " ('SELECT hook, pages, expect_ms, heard_at, silent FROM chat_hook_alarm'),"
              + " ('SELECT account, address, status, secret, since, at, to_confirm, mailed_at,"
              + " read_index FROM chat_mail WHERE status NOT IN (''unconfirmed'', ''removed'')'),"
              + " ('SELECT account, secret, used_step FROM chat_two_factor'),"
              + " ('SELECT id, kind, state, name, topic, owner FROM chat_conversation')";
      for (var table : expected.rows(tables)) {
        String query = (String) table.get("query");
        assertThat(actual.rows(query))
            .as(query)
            .usingRecursiveComparison()
            .isEqualTo(expected.rows(query));
      }
      assertThat(
              actual.rows(
                  "SELECT * FROM chat_session WHERE account NOT IN (SELECT account FROM chat_role"
                      + " WHERE role = 'bot')"))
          .isEmpty();
      assertThat(actual.rows("SELECT * FROM chat_two_factor WHERE recovery <> ''")).isEmpty();
      assertThat(actual.rows("SELECT * FROM chat_hook_alarm WHERE since <> 0")).isEmpty();
      assertThat(
              actual.rows(
                  "SELECT * FROM chat_mail WHERE status = 'unconfirmed'"
                      + " OR mailed_index <> (SELECT log_index FROM chat_applied)"))
          .isEmpty();
    }
    try (var chat = new SingleNode(restored, Map.of("dchat.node.cluster-name", "new"))) {
      String token = chat.register("newcomer");
      OldData.Seen history =
          seen.stream().filter(one -> one.path().startsWith("/messages")).findFirst().orElseThrow();
      JsonNode now = new ObjectMapper().readTree(chat.get(token, history.path()));
      removeStoppedPages(history.answer(), now);
      assertThat(history.isIn(now)).isTrue();
    }
  }

  /** A restore stops each waiting page, and soon afterwards says so in its thread. */
  private static void removeStoppedPages(JsonNode before, JsonNode now) {
    List<JsonNode> waiting =
        before
            .valueStream()
            .filter(one -> one.at("/page/state").asText().equals("waiting"))
            .toList();
    for (JsonNode page : waiting) {
      Predicate<JsonNode> isPage = one -> one.path("index").equals(page.path("index"));
      Predicate<JsonNode> isNotice =
          one -> one.has("pageNotice") && one.path("thread").equals(page.path("id"));
      assertThat(now.valueStream().filter(isPage))
          .map(one -> one.path("text"))
          .containsExactly(page.path("text"));
      assertThat(now.valueStream().filter(isPage)).noneMatch(one -> one.has("page"));
      ((ArrayNode) before).removeIf(isPage);
      ((ArrayNode) now).removeIf(isPage.or(isNotice));
    }
  }

  @ParameterizedTest
  @FieldSource("dchat.compat.OldData#SINCE_0_3_0")
  void the_webhooks_of_an_old_backup_stop_too(String version) {
    Path restored = folder.resolve("restored");
    var output = new ByteArrayOutputStream();
    var out = new PrintStream(output, true, UTF_8);
    String[] arguments = {OldData.backup(version).toString(), "--data", restored.toString()};

    assertThat(CommandRunner.run("restore", new RestoreCommand(out), arguments, out)).isZero();

    assertThat(output.toString(UTF_8)).contains("these webhooks are stopped: ");
    try (var chat = ReadOnlyDatabase.open(restored, "chat.db")) {
      assertThat(chat.rows("SELECT DISTINCT token_hash FROM chat_hook"))
          .containsExactly(Map.of("token_hash", ""));
      assertThat(chat.rows("SELECT * FROM chat_session")).isEmpty();
    }
  }
}
