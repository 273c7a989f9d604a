package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.rooms.Room;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.LentDraft;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Msg;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class EditorChordTest {
  private final TestClient c =
      TestClient.live(80, 24).signedIn(new Session("ann", "token")).connect("ops");

  private static List<LentDraft> chord(TestClient client) {
    client.press(Key.control('x')).press(Key.control('e'));
    return client.requested(Cmd.Edit.class).stream().map(Cmd.Edit::draft).toList();
  }

  @Test
  void the_text_returns_unsent_even_in_an_empty_room() {
    LentDraft lent = chord(c.type("one")).getFirst();
    assertThat(lent.draft().editor().text()).isEqualTo("one");
    assertThat(c.send(new Msg.Edited(lent, "one\ntwo")).sent()).isEmpty();
    assertThat(c.model.pane().editor().before()).isEqualTo("one\ntwo");
    assertThat(c.screen()).doesNotContain("no message here");
  }

  @Test
  void an_edit_stays_an_edit() {
    c.happened(ChatEvent.Type.CHAT, "ann", "general", "lunch", "m1");
    LentDraft lent = chord(c.press(Key.control('x')).type("e")).getFirst();
    assertThat(lent.draft().editor().text()).isEqualTo("lunch");
    assertThat(c.send(new Msg.Edited(lent, "dinner")).model.pane().edited()).isPresent();
    assertThat(c.model.pane().editor().text()).isEqualTo("dinner");
  }

  @Test
  void a_failure_keeps_the_draft() {
    chord(c.type("one"));
    assertThat(c.send(new Msg.NotEdited("vi failed")).screen()).contains("vi failed");
    assertThat(c.model.pane().editor().text()).isEqualTo("one");
  }

  @Test
  void a_password_prompt_opens_no_editor() {
    TestClient guest = TestClient.live(80, 24).enter("/login ann").type("secret");
    assertThat(guest.model.pane().mode()).isInstanceOf(Mode.Asking.class);
    assertThat(chord(guest)).isEmpty();
  }

  @Test
  void another_key_ends_the_chord() {
    c.press(Key.control('x')).press(Key.Name.ESCAPE).press(Key.control('e'));
    assertThat(c.commands).noneMatch(Cmd.Edit.class::isInstance);
  }

  @Test
  void the_text_follows_a_renamed_room() {
    OptionalLong id = OptionalLong.of(7);
    c.snapshotOf(
        new Room("ops", TestClient.START, "", List.of(), false, Optional.empty(), id, false));
    LentDraft lent = chord(c.enter("/room ops").type("one")).getFirst();
    c.roomChanged("oncall", "ops", Map.of()).send(new Msg.Edited(lent, "two"));
    assertThat(c.current()).isEqualTo("oncall");
    assertThat(c.model.pane().editor().text()).isEqualTo("two");
  }

  @Test
  void the_text_is_put_away_with_the_drafts_of_somebody_who_has_left() {
    LentDraft lent = chord(c.type("one")).getFirst();
    c.model = c.model.away();
    assertThat(c.send(new Msg.Edited(lent, "a secret")).screen()).doesNotContain("a secret");
    assertThat(c.model.back("ann").pane().editor().text()).isEqualTo("a secret");
  }

  @Test
  void a_message_that_arrives_meanwhile_rings_and_stays_unread() {
    Account ann = new Account(80, 24, "ops");
    ann.chatter("@bob", 1).connect().enter("/dm bob");
    chord(ann.c.send(new Msg.Focused(true)));
    long message = ann.post("@bob", "no, wait!", Optional.empty());
    ann.c.send(new Msg.Drawn()).pass(Duration.ofSeconds(31));
    assertThat(ann.settle().marker(ConversationId.direct("bob"))).isLessThan(message);
    assertThat(ann.bells()).isOne();
  }
}
