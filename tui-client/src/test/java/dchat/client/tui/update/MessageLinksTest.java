package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Library;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.SavedCalls;
import dchat.client.api.messages.SavedMessage;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Request;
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

  private static Request<Reply> saving(String id, boolean saved) {
    return new Request.Api<>(SavedCalls.set(ConversationId.room("ops"), id, saved));
  }

  private TestClient pick(String key) {
    return c.press(Key.control('x')).type(key);
  }

  @Test
  void a_link_leads_to_its_message() {
    MessageLink link = MessageLink.parse(LINK).orElseThrow();
    c.enter("/open " + LINK).said("bob", "general", "see " + LINK + ".").press(Key.control('o'));
    assertThat(c.requests(Request.Message.class))
        .containsExactly(new Request.Message(link), new Request.Message(link));
    c.answerLast(Request.Message.class, new Outcome.Done<>(message(2, "the runbook")));
    assertThat(c.current()).isEqualTo("ops");
    assertThat(c.model.pane().chosen()).hasValue(2);
  }

  @Test
  void a_link_of_another_cluster_opens_in_the_browser() {
    c.said("bob", "general", LINK)
        .press(Key.control('o'))
        .answerLast(
            Request.Message.class, new Outcome.Rejected<>(Library.FOREIGN_LINK, "unknown node"));
    assertThat(c.commands).contains(new Cmd.Open(LINK));
  }

  @Test
  void a_message_that_cannot_be_read_is_reported() {
    c.enter("/open 2")
        .answerLast(
            Request.Message.class, new Outcome.Rejected<>("unknown-message", "It is gone."));
    assertThat(c.lastNote()).isEqualTo("can't open the message: It is gone.");
  }

  @Test
  void the_chosen_message_is_linked_and_saved() {
    c.enter("/room ops");
    assertThat(pick("l").requested(Cmd.CopyLink.class)).containsExactly(new Cmd.CopyLink(2));
    pick("b")
        .enter("/saved add @Bob")
        .answer(
            new Request.Message(new MessageLink(Optional.empty(), 2)),
            new Outcome.Done<>(message(2, "the runbook")));
    assertThat(c.requests()).contains(saving("of-bob0", true), saving("m", true));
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
    assertThat(pick("v").requests(Request.Preview.class)).containsExactly(new Request.Preview(log));
    assertThat(c.answer(new Request.Preview(log), new Outcome.Done<>("*disk* full")).screen())
        .contains("boot.LOG, 12 B", "*disk* full");
    c.press(Key.Name.ESCAPE)
        .enter("/view")
        .answer(new Request.Preview(log), new Outcome.Unavailable<>("no node"));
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
    List<SavedMessage> saved =
        List.of(
            new SavedMessage(message(7, "the menu"), Optional.empty()),
            new SavedMessage(message(2, "the runbook"), Optional.empty()));
    c.enter("/saved").answer(new Request.Saved(), new Outcome.Done<>(saved));
    assertThat(c.screen()).contains("SAVED 1-2 of 2", "the menu", "in #ops", "message 7");
    assertThat(c.press(Key.Name.DELETE).requests()).endsWith(saving("m", false));
    c.answer(saving("m", false), Examples.committed(9, false));
    c.press(Key.Name.DOWN).answer(new Request.Saved(), new Outcome.Done<>(saved.subList(1, 2)));
    assertThat(c.press(Key.Name.ENTER).current()).isEqualTo("ops");
    assertThat(c.model.pane().chosen()).hasValue(2);
  }
}
