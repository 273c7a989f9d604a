package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.events.StreamEvent;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Typing notices that the client sends and shows. */
class TypingTest {
  private final TestClient chat = TestClient.live(80, 24, "lounge");

  @Test
  void typing_is_reported_at_the_first_key_and_then_every_three_seconds() {
    chat.commands.clear();
    chat.type("hel");
    assertThat(reports()).containsExactly(new Cmd.ReportTyping("ann", ConversationId.GENERAL));

    chat.pass(Duration.ofSeconds(2)).type("l");
    assertThat(reports()).hasSize(1);
    chat.pass(Duration.ofSeconds(1)).type("o");
    assertThat(reports()).hasSize(2);
  }

  @Test
  void commands_and_deleted_text_are_not_reported() {
    chat.commands.clear();
    chat.type("/");
    chat.press(Key.Name.BACKSPACE);
    assertThat(reports()).isEmpty();
  }

  @Test
  void the_status_line_shows_who_is_typing_until_the_message_arrives_or_for_five_seconds() {
    chat.stream(new StreamEvent.Typing("bob", ConversationId.GENERAL));
    chat.stream(new StreamEvent.Typing("cleo", ConversationId.room("lounge")));
    chat.stream(new StreamEvent.Typing("ann", ConversationId.GENERAL));
    assertThat(chat.screen()).contains("bob is typing").doesNotContain("cleo", "ann and");

    chat.said("bob", "general", "hi");
    assertThat(chat.screen()).doesNotContain("typing");

    chat.stream(new StreamEvent.Typing("bob", ConversationId.GENERAL));
    chat.stream(new StreamEvent.Typing("dan", ConversationId.GENERAL));
    assertThat(chat.screen()).contains("bob and dan are typing");
    chat.pass(Duration.ofSeconds(5));
    assertThat(chat.screen()).doesNotContain("typing");
  }

  private List<Cmd> reports() {
    return chat.commands.stream().filter(Cmd.ReportTyping.class::isInstance).toList();
  }
}
