package dchat.node.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.AccountCommand.DeleteAccount;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.Recover;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.storage.ReadOnlyDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dan has written to Bob and Carl. Then Bob has left, and another Bob has registered. */
@Tag("gate")
class ReusedNamesTest {
  @TempDir private Path folder;
  private ChatFixture node;
  private People people;
  private String oldGroup;

  @BeforeEach
  void open() {
    node = new ChatFixture(folder);
    people = new People(node, LogCommand.VERIFIED_REPLICAS);
    List.of("olga", "bob", "carl", "dan").forEach(people::join);
    assertThat(recover("bob,carl")).isEqualTo("ok");
    oldGroup = "account-" + people.account("bob") + ",carl";
    people.accepted(new DeleteAccount(people.session("bob"), people.account("bob")));
    people.now += Duration.ofDays(100).toMillis();
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void lost_messages_return_to_the_group_in_which_they_were_written() {
    people.join("bob");
    people.accepted(new CleanUp(LogCommand.RULES_OF_0_5_0, 0));

    assertThat(recover("bob,carl")).isEqualTo("ok");
    assertThat(recover(oldGroup)).isEqualTo("ok");
    assertThat(exportedRecipients()).containsExactly(oldGroup, "bob,carl", oldGroup);
  }

  @Test
  void only_stored_names_count_while_nodes_of_0_4_0_may_apply_the_log() {
    people.join("bob");
    assertThat(recover("bob,carl")).isEqualTo("ok");
    assertThat(recover(oldGroup)).isEqualTo("unknown-account");
    assertThat(exportedRecipients()).containsExactly(oldGroup, oldGroup);
  }

  @Test
  void a_folder_from_before_the_name_was_taken_leads_to_the_old_group() {
    people.accepted(new CleanUp(LogCommand.RULES_OF_0_5_0, 0));
    String exported = exportedRecipients().getFirst();
    assertThat(recover(exported)).isEqualTo("ok");
    people.join("bob");

    assertThat(recover(exported)).isEqualTo("ok");

    assertThat(exportedRecipients()).containsExactly(oldGroup, oldGroup, oldGroup);
  }

  @Test
  void a_deleted_sender_is_named_by_id() {
    long dan = people.account("dan");
    people.accepted(new DeleteAccount(people.signIn("dan", dan), dan));

    try (var chat = ReadOnlyDatabase.open(folder, "chat.db")) {
      assertThat(new LostMessages(chat).pages().iterator().next())
          .extracting(LostMessages.Message::user)
          .containsExactly("account-" + dan);
    }
  }

  private String recover(String to) {
    return people.answer(
        new Recover(
            People.ADMINISTRATOR,
            people.id(),
            "dan",
            true,
            Optional.empty(),
            false,
            Optional.of(to),
            "dinner",
            people.now,
            Optional.empty(),
            List.of()));
  }

  private List<String> exportedRecipients() {
    try (var chat = ReadOnlyDatabase.open(folder, "chat.db")) {
      return new LostMessages(chat)
          .pages().iterator().next().stream()
              .map(message -> message.fields().path("to").asText())
              .toList();
    }
  }
}
