package dchat.chat.message;

import static dchat.chat.People.ADMINISTRATOR;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.ChatFixture;
import dchat.chat.People;
import dchat.chat.command.ChatCommand.Chat;
import dchat.chat.command.LogCommand;
import dchat.chat.command.MessageCommand.DeleteMessage;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.RetentionCommand.CleanUp;
import dchat.chat.command.WebhookCommand.AddHook;
import dchat.chat.command.WebhookCommand.EndHookCall;
import dchat.chat.event.ChatEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes of 0.11.0 must store the same rows, until the upgrade marks the messages of webhooks. */
class EarlierWebhookMessagesTest {
  @ParameterizedTest
  @CsvSource({"allow, guest", "deny, webhook"})
  void they_are_marked_by_the_first_command_of_the_new_format(
      String guests, String unknownName, @TempDir Path folder) throws Exception {
    try (var node = new ChatFixture(folder)) {
      var people = new People(node, LogCommand.PAGING);
      people.join("olga");
      people.accepted(new ChangePolicy(ADMINISTRATOR, Map.of("guests", "allow")));
      people.accepted(new Chat("g1", "gus", "spam", "general"));
      people.accepted(new DeleteMessage(people.session("olga"), "general", "g1"));
      people.accepted(new ChangePolicy(ADMINISTRATOR, Map.of("guests", guests)));
      var target = Optional.of(new AddHook.Target("https://ci.example.org", "!"));
      people.accepted(new AddHook(ADMINISTRATOR, "h", "deploy", "general", "token", target));
      for (String id : List.of("a1", "a2")) {
        long call = people.accepted(people.post("olga", "general", "! api"));
        people.accepted(new EndHookCall("deploy", call, id, "no answer", true));
      }
      assertThat(node.rows("chat_mark")).isEmpty();
      assertThat(node.rows("chat_audit")).noneMatch(row -> row.contains("delete-message"));

      people.applyAsItIs(new CleanUp(LogCommand.RULES_OF_0_12_0, 0));

      assertThat(node.queries.eventsAfter(0, 100, OptionalLong.empty()))
          .map(ChatEvent.class::cast)
          .filteredOn(event -> event.type() == ChatEvent.Type.CHAT)
          .extracting(event -> event.standing().code())
          .containsExactly(unknownName, "member", "webhook", "member");
    }
  }
}
