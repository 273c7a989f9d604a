package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.Outcome;
import dchat.client.api.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessageLink;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Msg;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MessageLinksTest {
  private static final String LINK = "https://chat.test:9000/#/message/2";

  private final TestClient c =
      TestClient.live(100, 24)
          .signedIn(new Session("ann", "token"))
          .connect("ops")
          .said("bob", "ops", "the runbook");

  private static ChatEvent message(long index, String text) {
    return new ChatEvent(
        index, ChatEvent.Type.CHAT, "bob", text, ConversationId.room("ops"), "m", TestClient.START);
  }

  private TestClient pick(String key) {
    return c.press(Key.control('x')).type(key);
  }

  @Test
  void a_link_leads_to_its_message() {
    MessageLink link = MessageLink.parse(LINK).orElseThrow();
    c.enter("/open " + LINK).said("bob", "general", "see " + LINK + ".").press(Key.control('o'));
    assertThat(c.requested(Cmd.FindMessage.class))
        .containsExactly(
            new Cmd.FindMessage(link, Optional.empty()),
            new Cmd.FindMessage(link, Optional.of(LINK)));
    c.send(new Msg.MessageFound(new Outcome.Done<>(message(2, "the runbook"))));
    assertThat(c.current()).isEqualTo("ops");
    assertThat(c.model.pane().mode()).isEqualTo(new Mode.Picking(2));
  }

  @Test
  void a_message_that_cannot_be_read_is_reported() {
    c.send(new Msg.MessageFound(new Outcome.Rejected<>("unknown-message", "It is gone.")));
    assertThat(c.lastNote()).isEqualTo("can't open the message: It is gone.");
  }

  @Test
  void the_chosen_message_is_linked_and_saved() {
    c.enter("/room ops");
    assertThat(pick("l").requested(Cmd.CopyLink.class)).containsExactly(new Cmd.CopyLink(2));
    assertThat(pick("b").enter("/saved add @Bob").requested(Cmd.SetSaved.class))
        .hasSize(2)
        .containsOnly(new Cmd.SetSaved(new MessageLink(Optional.empty(), 2), true));
  }

  @Test
  void a_room_in_a_message_is_opened() {
    c.said("bob", "general", "issue #12 is in #OPS.");
    assertThat(pick("o").current()).isEqualTo("ops");
  }

  @Test
  void a_text_file_is_shown_on_a_page() {
    var log = new SharedFile("f", "boot.LOG", "text/plain", 12, 0, 0);
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                9,
                ChatEvent.Type.CHAT,
                "bob",
                "see",
                ConversationId.GENERAL,
                "m9",
                TestClient.START,
                ChatEvent.Standing.MEMBER,
                MessageDetails.answering(Optional.empty(), List.of(log)))));
    assertThat(pick("v").requested(Cmd.ReadPreview.class))
        .containsExactly(new Cmd.ReadPreview(log));
    assertThat(c.send(new Msg.PreviewCame(log, new Outcome.Done<>("*disk* full"))).screen())
        .contains("boot.LOG, 12 B", "*disk* full");
    c.press(Key.Name.ESCAPE)
        .enter("/view")
        .send(new Msg.PreviewCame(log, new Outcome.Unavailable<>("no node")));
    assertThat(c.screen()).contains("can't show boot.LOG: no node");
  }

  @Test
  void several_links_are_offered_in_turn() {
    c.said("bob", "general", "https://a.test or https://b.test").type("draft");
    assertThat(pick("o").screen()).contains("1/2 open https://a.test? y/n");
    assertThat(c.enter("n").enter("y").requested(Cmd.Open.class))
        .containsExactly(new Cmd.Open("https://b.test"));
    assertThat(c.model.pane().editor().text()).isEqualTo("draft");
  }

  @Test
  void the_saved_list_removes_and_opens_messages() {
    List<ChatEvent> saved = List.of(message(7, "the menu"), message(2, "the runbook"));
    c.enter("/saved").send(new Msg.SavedCame(new Outcome.Done<>(saved)));
    assertThat(c.screen()).contains("SAVED 1-2 of 2", "the menu", "in #ops", "message 7");
    assertThat(c.press(Key.Name.DELETE).requested(Cmd.SetSaved.class))
        .containsExactly(new Cmd.SetSaved(new MessageLink(Optional.empty(), 7), false));
    c.press(Key.Name.DOWN).send(new Msg.SavedCame(new Outcome.Done<>(saved.subList(1, 2))));
    assertThat(c.press(Key.Name.ENTER).current()).isEqualTo("ops");
    assertThat(c.model.pane().mode()).isEqualTo(new Mode.Picking(2));
  }
}
