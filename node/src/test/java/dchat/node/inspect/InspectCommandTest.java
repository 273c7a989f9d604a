package dchat.node.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatListener;
import dchat.chat.ChatStateMachine;
import dchat.chat.command.AccountCommand;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.LogCommand;
import dchat.chat.event.Event;
import dchat.node.config.CommandRunner;
import dchat.raft.log.LogEntry;
import dchat.storage.DataFolder;
import dchat.storage.Identity;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ExitCode;

class InspectCommandTest {
  @TempDir Path folder;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Tag("gate")
  @Test
  void a_data_folder_in_use_can_be_inspected_and_shows_no_secrets() {
    try (DataFolder data = DataFolder.open(folder, new Identity("node0", "test"))) {
      fill(data);
      assertThat(inspect("accounts")).isZero();
      assertThat(output()).contains("ID  NAME").contains("ann").doesNotContain("$argon2id");
      out.reset();
      assertThat(inspect("messages", "-o", "json")).isZero();
      assertThat(output())
          .isEqualTo(
              "{\"index\":2,\"at\":\"1970-01-01T00:00:02Z\",\"room\":\"general\",\"user\":\"bob\",\"text\":\"hel\\n"
                  + "lo\"}\n");
      out.reset();
      assertThat(inspect("messages")).isZero();
      assertThat(output()).contains("hel lo");
      out.reset();
      assertThat(inspect("rooms")).isZero();
      assertThat(output()).contains("general");
      out.reset();
      assertThat(inspect("log")).isZero();
      assertThat(output()).isEqualTo("nothing\n");
      assertThat(inspect("members")).isZero();
    }
  }

  @Test
  void any_other_folder_is_refused_and_left_unchanged() {
    assertThat(inspect("rooms")).isEqualTo(ExitCode.SOFTWARE);
    assertThat(err.toString(StandardCharsets.UTF_8))
        .startsWith("dchat inspect: there is no chat.db in ")
        .hasLineCount(1);
    assertThat(folder).isEmptyDirectory();
    assertThat(inspect("secrets")).isEqualTo(ExitCode.USAGE);
    err.reset();
    assertThat(inspect("log", "--limit", "-1")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString(StandardCharsets.UTF_8)).contains("--limit must be at least 1, not -1");
    assertThat(Files.exists(folder.resolve("chat.db"))).isFalse();
  }

  private static void fill(DataFolder data) {
    var noListener =
        new ChatListener() {
          @Override
          public void onApplied(long appliedIndex, List<Event> events) {}

          @Override
          public void onReset(long appliedIndex) {}
        };
    try (var chat = new ChatStateMachine(data.chat().writer(), data.chat().reader(), noListener)) {
      List<LogCommand> commands =
          List.of(
              new AccountCommand.Register("r1", "ann", "$argon2id$v=19$m=8,t=1,p=1$AA$AA"),
              new ChatCommand.Chat("1", "bob", "hel\nlo", "general"));
      List<LogEntry> entries = new ArrayList<>();
      for (LogCommand command : commands) {
        long index = entries.size() + 1;
        entries.add(new LogEntry(index, 1, 1000 * index, LogEntry.Kind.COMMAND, command.encoded()));
      }
      chat.apply(entries);
    }
  }

  private int inspect(String... what) {
    List<String> arguments = new ArrayList<>(List.of("--data", folder.toString()));
    arguments.addAll(List.of(what));
    return CommandRunner.run(
        "inspect",
        new InspectCommand(new PrintStream(out, true, StandardCharsets.UTF_8)),
        arguments.toArray(String[]::new),
        new PrintStream(err, true, StandardCharsets.UTF_8));
  }

  private String output() {
    return out.toString(StandardCharsets.UTF_8);
  }
}
