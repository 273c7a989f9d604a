package dchat.chat.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.LogCommand;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.PostByHook;
import dchat.chat.command.WebhookCommand.PostByHook.Delivery;
import dchat.chat.event.ChatEvent;
import dchat.storage.Postgres;
import dchat.storage.SeparateConnection;
import dchat.storage.Statements;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Entries of 0.3.0 with alerts whose subject a database or a snapshot can't take. */
@Tag("gate")
@Tag("heavy")
class HookSubjectsTest {
  @RegisterExtension static final Postgres POSTGRES = new Postgres();

  private static final LogCommand HOOK =
      new AddHook(People.ADMINISTRATOR, "request", "alerts", "general", "token");

  @TempDir Path folder;

  static Stream<String> subjects() {
    return Stream.of("Bad\0Line", "long ".repeat(60_000));
  }

  private static PostByHook alert(String id, String subject, String state) {
    return new PostByHook(
        "token", id, Optional.empty(), "db1 is " + state, new Delivery(state, subject, state));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("subjects")
  void both_databases_apply_them_alike(String subject) throws Exception {
    try (var sqlite = new ChatFixture(folder);
        var postgres = new ChatFixture(POSTGRES.emptyDatabase("subjects"))) {
      for (ChatFixture node : List.of(sqlite, postgres)) {
        node.commit(
            HOOK,
            alert("1", subject, "BAD"),
            alert("2", subject + "other", "GOOD"),
            alert("repeated", subject, "BAD"),
            alert("3", subject, "WARNING"),
            alert("4", subject, "BAD"));
        assertThat(node.chatEvents).extracting(ChatEvent::id).containsExactly("1", "2", "3", "4");
        assertThat(node.rows("chat_hook_delivery")).allMatch(row -> row.length() < 200);
      }
      assertThat(postgres.stateHash()).isEqualTo(sqlite.stateHash());
    }
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("subjects")
  void a_replica_that_stored_one_before_its_upgrade_equals_one_that_applies_it_afterwards(
      String subject) throws Exception {
    try (var before = new ChatFixture(folder.resolve("before"));
        var afterwards = new ChatFixture(folder.resolve("afterwards"))) {
      before.commit(HOOK, alert("1", subject, "BAD"));
      storeAsEarlier(before, subject);
      before.reopen();
      afterwards.commit(HOOK, alert("1", subject, "BAD"));
      assertThat(before.stateHash()).isEqualTo(afterwards.stateHash());

      before.commit(alert("2", subject, "GOOD"), alert("3", subject, "BAD"));
      assertThat(before.chatEvents).extracting(ChatEvent::id).containsExactly("1", "2", "3");
    }
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("subjects")
  void so_does_one_that_gets_a_snapshot_from_the_earlier_version(String subject) throws Exception {
    try (var sender = new ChatFixture(folder.resolve("sender"));
        var receiver = new ChatFixture(folder.resolve("receiver"))) {
      sender.commit(HOOK, alert("1", subject, "BAD"));
      String expected = sender.stateHash();
      storeAsEarlier(sender, subject);
      try (var reader = sender.chat.openSnapshot();
          var writer = receiver.chat.receiveSnapshot()) {
        Stream.generate(() -> reader.nextChunk(1 << 16))
            .takeWhile(Optional::isPresent)
            .forEach(chunk -> writer.write(chunk.orElseThrow()));
        writer.install(new byte[0]);
      }
      assertThat(receiver.stateHash()).isEqualTo(expected);
    }
  }

  private static void storeAsEarlier(ChatFixture node, String subject) throws SQLException {
    try (var sql = new Statements(SeparateConnection.to(node.data().chat()))) {
      sql.update("UPDATE chat_hook_delivery SET subject = ?", subject);
    }
  }
}
