package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.Session;
import dchat.client.tui.input.Key;
import org.junit.jupiter.api.Test;

/** The input history and edits neither lose text nor move it to another conversation. */
class TypedTextTest {
  private final TestClient c =
      TestClient.live(80, 24).signedIn(new Session("ann", "token")).connect("qa");

  private String afterUp() {
    return c.press(Key.Name.UP).model.pane().editor().text();
  }

  private void startEditing() {
    c.said("ann", "general", "can I merge?").press(Key.control('x')).type("e");
  }

  @Test
  void each_conversation_has_its_own_history() {
    c.sentDirect("omar", "hi").enter("/dm omar").enter("salary is 90k").press(Key.alt("2"));
    assertThat(afterUp()).isEmpty();
    c.enter("/dm omar");
    assertThat(afterUp()).isEqualTo("salary is 90k");
  }

  @Test
  void sending_an_earlier_line_keeps_the_draft_in_the_history() {
    c.enter("one").type("draft").press(Key.Name.UP).press(Key.Name.ENTER).press(Key.Name.UP);
    assertThat(afterUp()).isEqualTo("draft");
  }

  @Test
  void up_does_not_replace_an_edit() {
    c.enter("one");
    startEditing();
    assertThat(afterUp()).isEqualTo("can I merge?");
  }

  @Test
  void an_emptied_edit_ends_and_offers_to_delete() {
    c.type("draft");
    startEditing();
    assertThat(c.press(Key.control('u')).press(Key.Name.ENTER).screen()).contains("delete \"can I");
    assertThat(c.enter("n").model.pane().about()).isEmpty();
    assertThat(c.model.pane().editor().text()).isEqualTo("draft");
  }

  @Test
  void the_message_being_edited_is_marked() {
    startEditing();
    var marked = c.view.draw(c.model).cells().subList(1, 22);
    assertThat(c.view.draw(c.press(Key.Name.ESCAPE).model).cells().subList(1, 22))
        .isNotEqualTo(marked);
  }

  @Test
  void alt_d_cuts_the_next_word() {
    c.type("one two").press(Key.Name.HOME).press(Key.alt("d")).press(Key.Name.END);
    assertThat(c.press(Key.control('y')).model.pane().editor().text()).isEqualTo(" twoone");
  }
}
