package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The question before a text that begins with a slash is posted. */
class SlashQuestionTest {
  private static final String SLIP = "/dm.bob the door code";

  private final TestClient c =
      TestClient.live(80, 24).signedIn(new Session("ann", "token")).connect();

  @ParameterizedTest
  @ValueSource(strings = {"", "n"})
  void without_a_yes_nothing_is_posted_and_the_up_key_brings_the_text_back(String answer) {
    assertThat(c.enter(SLIP).screen()).contains("/dm.bob isn't a command");
    assertThat(c.enter(answer).model.outbox().pending()).isEmpty();
    assertThat(c.press(Key.Name.UP).model.pane().editor().text()).isEqualTo(SLIP);
  }

  @Test
  void a_corrected_line_stays_in_the_input_by_itself() {
    c.enter(SLIP).enter("/dm bob the door code");
    assertThat(c.model.outbox().pending()).isEmpty();
    assertThat(c.model.pane().editor().text()).isEqualTo("/dm bob the door code");
  }

  @Test
  void the_yes_does_not_cover_whom_the_text_notifies() {
    assertThat(c.enter("/var/log is full @oncall").enter("y").sent()).isEmpty();
    assertThat(c.requests(Request.Reach.class)).hasSize(1);
  }

  @Test
  void a_reply_keeps_its_quote() {
    c.happened(ChatEvent.Type.CHAT, "bob", "general", "where?", "m1");
    assertThat(c.press(Key.control('x')).type("r").enter("/var/log").sent()).isEmpty();
    var say = (Command.Say) c.enter("y").model.outbox().pending().getFirst().command();
    assertThat(say.text()).isEqualTo("/var/log");
    assertThat(say.replyTo()).contains("m1");
  }

  @Test
  void the_offer_of_a_file_says_that_its_caption_is_no_command() {
    c.type("/dm.bob ").send(new Msg.Pasted("a secret\n".repeat(3000)));
    assertThat(c.screen()).contains("/dm.bob isn't a command", "#general", "as a file? y/n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/* a\n b */", "/**\n * a", "/usr/bin/deploy --now\nexit 1\n"})
  void pasted_lines_that_begin_with_a_comment_or_a_path_are_sent_at_once(String text) {
    c.send(new Msg.Pasted(text)).press(Key.Name.ENTER);
    var say = (Command.Say) c.model.outbox().pending().getFirst().command();
    assertThat(say.text()).isEqualTo(text.strip());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/dm.bob a\nb", "/DM/bob a\nb", "/md.bob a\nb", "/var/log\n"})
  void a_pasted_slip_or_single_line_still_asks(String text) {
    c.send(new Msg.Pasted(text)).press(Key.Name.ENTER);
    assertThat(c.screen()).contains("isn't a command");
    assertThat(c.model.outbox().pending()).isEmpty();
  }

  @Test
  void a_pipe_is_not_asked() {
    c.unwatched();
    assertThat(c.connect().enter("/var/log is full").model.outbox().pending()).hasSize(1);
  }

  @Test
  void an_edit_is_saved_at_once() {
    c.happened(ChatEvent.Type.CHAT, "ann", "general", "/var/log", "m1");
    assertThat(c.press(Key.control('x')).type("e").enter(" is full").sent()).hasSize(1);
  }
}
