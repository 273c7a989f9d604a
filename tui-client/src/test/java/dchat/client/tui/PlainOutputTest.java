package dchat.client.tui;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Step;
import dchat.client.tui.update.TestClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class PlainOutputTest {
  private final TestClient c = TestClient.live(80, 24).signedIn(new Session("ann", "t")).connect();
  private final StringWriter out = new StringWriter();
  private final PlainOutput output =
      new PlainOutput(new PrintWriter(out), c.view.timeline(), false);

  private void receive(Msg msg) {
    output.print(c.model, msg);
    c.send(msg);
  }

  @Test
  void a_message_that_is_rejected_while_its_mentions_are_checked_is_reported() {
    var tooLong = new Outcome.Rejected<>("text-too-long", "At most 10 characters.");
    var check = new Request.Reach(ConversationId.room("general"), "@bob please look");
    receive(new Msg.Replied(check, tooLong, Step::of));
    assertThat(out.toString()).as("no message waits for this check").isEmpty();

    assertThat(c.enter(check.text()).requests(Request.Reach.class)).contains(check);
    receive(new Msg.Replied(check, tooLong, Step::of));
    assertThat(out.toString()).contains("!! rejected: At most 10 characters.");
  }

  @Test
  void an_erasure_does_not_print_a_conversation_again() {
    ConversationId bob = ConversationId.parse("@bob");
    var order = new ChatEvent(5, ChatEvent.Type.CHAT, "bob", "deploy", bob, "m", TestClient.START);
    c.enter("/dm bob");
    receive(new Msg.Streamed(new StreamEvent.Happened(order)));
    receive(new Msg.Streamed(new StreamEvent.Erased(Optional.empty())));
    var page = new Request.Page(bob, new Part.Newest(), OptionalLong.empty());
    assertThat(c.requests(Request.Page.class)).contains(page);
    receive(
        new Msg.Replied(
            page, new Outcome.Done<>(new MessagePage(List.of(order), false, false)), Step::of));
    assertThat(out.toString()).containsOnlyOnce("deploy");
  }
}
