package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Pane;
import dchat.client.tui.outbox.Pending;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two conversations can be open at once. */
class PanesTest {
  private static final ConversationId GENERAL = ConversationId.GENERAL;
  private static final ConversationId OPS = ConversationId.room("ops");

  private final TestClient c = TestClient.live(80, 24, "ops", "lunch");

  private void openOps() {
    c.model = c.model.chat(c.model.chat().opening(OPS));
  }

  private Pane pane(ConversationId id) {
    return c.model.focus(id).pane();
  }

  @Test
  void each_pane_has_its_own_draft_reply_and_earlier_input() {
    c.said("bob", "general", "lunch?").enter("/who").press(Key.control('x')).type("r").type("yes");
    openOps();
    c.type("disk full");
    assertThat(pane(OPS).about()).isEmpty();
    assertThat(pane(OPS).history().lines()).isEmpty();
    assertThat(c.model.unfinished().get("ann"))
        .isEqualTo(Map.of("general", "yes", "ops", "disk full"));

    c.press(Key.Name.ENTER);
    assertThat(pane(GENERAL).editor().text()).isEqualTo("yes");
    c.model = c.model.focus(GENERAL);
    c.press(Key.Name.ENTER);
    assertThat(c.model.outbox().pending())
        .map(Pending::command)
        .containsExactly(
            new Command.Say("id-1", "ann", OPS, "disk full"),
            new Command.Say("id-2", "ann", GENERAL, "yes", Optional.of("of-bob0")));
  }

  @Test
  void a_pane_keeps_its_position_while_another_has_the_keyboard() {
    for (int i = 0; i < 80; i++) {
      c.said("bob", "general", "message " + i);
    }
    c.press(Key.Name.PAGE_UP);
    int back = pane(GENERAL).scroll().back();
    openOps();
    c.said("bob", "general", "one more").said("bob", "ops", "here too");
    // Two rows were added: the message, and the mark above it.
    assertThat(pane(GENERAL).scroll()).isEqualTo(new Pane.Scroll(back + 2, 1));
    assertThat(c.model.chat().room(GENERAL).unread()).isOne();
    assertThat(pane(OPS).scroll()).isEqualTo(new Pane.Scroll(0, 0));
    assertThat(c.current()).isEqualTo("ops");
  }

  @Test
  void joining_changes_one_pane_or_goes_to_the_pane_that_has_the_room() {
    openOps();
    c.enter("/join lunch").enter("/join general");
    assertThat(c.model.chat().panes().all())
        .map(pane -> pane.conversation().key())
        .containsExactly("general", "lunch");
    assertThat(c.current()).isEqualTo("general");
  }

  @Test
  void a_deleted_room_keeps_the_draft_in_a_pane_without_the_keyboard() {
    openOps();
    c.type("unsent");
    c.model = c.model.focus(GENERAL);
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "ops", "", "deletion");
    assertThat(pane(OPS).editor().text()).isEqualTo("unsent");
    assertThat(c.texts("ops")).contains("#ops was deleted by bob. What you typed stays here");
    assertThat(c.current()).isEqualTo("general");
  }
}
