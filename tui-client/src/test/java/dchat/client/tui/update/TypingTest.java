package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.events.StreamEvent;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Typing notices that the client sends and shows. */
class TypingTest {
  private final TestClient chat = TestClient.live(80, 24, "lounge");

  @Test
  void typing_is_reported_at_the_first_key_and_then_every_three_seconds() {
    chat.commands.clear();
    chat.type("hel");
    assertThat(reports())
        .containsExactly(new Cmd.ReportTyping("ann", Place.of(ConversationId.GENERAL)));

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
    "/dm bob psst".chars().forEach(letter -> chat.type(Character.toString(letter)));
    assertThat(reports()).isEmpty();
  }

  @Test
  void the_status_line_shows_who_is_typing_until_the_message_arrives_or_for_five_seconds() {
    chat.stream(new StreamEvent.Typing("bob", ConversationId.GENERAL, Optional.empty()));
    chat.stream(new StreamEvent.Typing("cleo", ConversationId.room("lounge"), Optional.empty()));
    chat.stream(new StreamEvent.Typing("ann", ConversationId.GENERAL, Optional.empty()));
    assertThat(chat.screen()).contains("bob is typing").doesNotContain("cleo", "ann and");

    chat.said("bob", "general", "hi");
    assertThat(chat.screen()).doesNotContain("typing");

    chat.stream(new StreamEvent.Typing("bob", ConversationId.GENERAL, Optional.empty()));
    chat.stream(new StreamEvent.Typing("dan", ConversationId.GENERAL, Optional.empty()));
    assertThat(chat.screen()).contains("bob and dan are typing");
    chat.pass(Duration.ofSeconds(5));
    assertThat(chat.screen()).doesNotContain("typing");
  }

  @Test
  void typing_in_a_thread_is_reported_and_shown_only_there() {
    ThreadNode node = new ThreadNode(160, 24);
    String root = node.post("general", "disk full?");
    node.reply(root, "yes");
    node.connect().enter("/thread");
    assertThat(node.c.model.chat().place().thread()).contains(root);
    node.c.commands.clear();
    assertThat(node.c.type("hm").requested(Cmd.ReportTyping.class))
        .containsExactly(new Cmd.ReportTyping("ann", Place.of(ConversationId.GENERAL, root)));

    node.c.stream(new StreamEvent.Typing("bob", ConversationId.GENERAL, Optional.of(root)));
    node.c.stream(new StreamEvent.Typing("dan", ConversationId.GENERAL, Optional.of("other")));
    assertThat(node.c.screen()).contains("bob is typing");
    chat.stream(new StreamEvent.Typing("bob", ConversationId.GENERAL, Optional.of(root)));
    assertThat(chat.screen()).doesNotContain("typing");
  }

  private List<Cmd> reports() {
    return chat.commands.stream().filter(Cmd.ReportTyping.class::isInstance).toList();
  }
}
