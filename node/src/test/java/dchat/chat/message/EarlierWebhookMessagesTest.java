package dchat.chat.message;

import static dchat.chat.People.ADMINISTRATOR;
import static dchat.chat.event.ChatEvent.Standing.GUEST;
import static dchat.chat.event.ChatEvent.Standing.MEMBER;
import static dchat.chat.event.ChatEvent.Standing.UNKNOWN;
import static dchat.chat.event.ChatEvent.Standing.WEBHOOK;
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
import dchat.chat.event.ChatEvent.Standing;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of 0.11.0 must store the same rows, and the upgrade must not guess who wrote them. */
class EarlierWebhookMessagesTest {
  @ParameterizedTest
  @ValueSource(strings = {"allow", "deny"})
  void their_kind_stays_unknown(String guests, @TempDir Path folder) throws Exception {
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
      assertThat(stored(node)).containsExactly(UNKNOWN, MEMBER, UNKNOWN, MEMBER);

      people.applyAsItIs(new CleanUp(LogCommand.RULES_OF_0_12_0, 0));
      assertThat(node.rows("chat_mark")).hasSize(1);
      people.accepted(new ChangePolicy(ADMINISTRATOR, Map.of("guests", "allow")));
      people.accepted(new Chat("g2", "gus", "hello", "general"));
      long call = people.accepted(people.post("olga", "general", "! api"));
      people.accepted(new EndHookCall("deploy", call, "a3", "done", false));

      assertThat(stored(node))
          .containsExactly(UNKNOWN, MEMBER, UNKNOWN, MEMBER, GUEST, MEMBER, WEBHOOK)
          .isEqualTo(kinds(node.chatEvents.stream()));
      assertThat(UNKNOWN.code()).isEmpty();
    }
  }

  private static List<Standing> stored(ChatFixture node) {
    return kinds(
        node.queries.eventsAfter(0, 100, OptionalLong.empty()).stream().map(ChatEvent.class::cast));
  }

  private static List<Standing> kinds(Stream<ChatEvent> events) {
    return events
        .filter(event -> event.type() == ChatEvent.Type.CHAT)
        .map(ChatEvent::standing)
        .toList();
  }
}
