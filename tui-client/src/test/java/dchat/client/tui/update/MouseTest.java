package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.common.Session;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Mode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MouseTest {
  @Test
  void a_click_opens_the_conversation_in_that_row_of_a_list_that_does_not_fit() {
    TestClient c =
        TestClient.live(80, 12)
            .signedIn(new Session("ann", "token"))
            .connect("a b c d e f h i j k l".split(" "))
            .sentDirect("bob", "hi")
            .type("draft");
    for (String label : List.of("#b", "@bob", "#d")) {
      int row =
          (int)
              c.screen().lines().takeWhile(text -> !text.matches(" \\d+ " + label + ".*")).count();
      assertThat(c.press(Key.mouse(Key.Name.CLICK, 5, row)).model.chat().current().label())
          .isEqualTo(label);
      assertThat(c.screen().lines().toList().get(row)).matches(">\\d+ " + label + ".*");
    }
    assertThat(c.drafts()).isEqualTo(Map.of("general", "draft"));
    assertThat(c.type("x").screen()).contains("@bob").doesNotContain("#h");
    assertThat(c.press(Key.mouse(Key.Name.WHEEL_DOWN, 5, 3)).screen()).contains("#h");
    assertThat(c.press(Key.alt("1")).screen()).contains(">1 #general");
    assertThat(c.enter("- still typing").sent()).hasSize(1);
  }

  @Test
  void the_list_ends_at_its_border() {
    TestClient c = TestClient.live(80, 24, "ops");
    int border = c.screen().lines().toList().get(3).indexOf('│');

    c.press(Key.mouse(Key.Name.CLICK, border + 1, 3));
    assertThat(c.model.chat().current().label()).isEqualTo("#general");
    c.press(Key.mouse(Key.Name.CLICK, border - 1, 3));
    assertThat(c.model.chat().current().label()).isEqualTo("#ops");
  }

  @Test
  void a_click_leaves_a_password_prompt_open() {
    TestClient c =
        TestClient.live(80, 24, "ops").enter("/login ann").press(Key.mouse(Key.Name.CLICK, 5, 3));
    assertThat(c.model.pane().mode()).isInstanceOf(Mode.Asking.class);
  }

  @Test
  void the_wheel_scrolls_the_room_beside_a_thread_and_only_a_click_moves_the_keyboard() {
    TestClient c = TestClient.live(120, 12);
    for (int i = 0; i < 20; i++) {
      c.said("bob", "general", "line " + i + ".");
    }
    assertThat(c.press(Key.control('t')).screen()).contains("line 18.");
    assertThat(c.press(Key.mouse(Key.Name.WHEEL_UP, 30, 5)).screen()).doesNotContain("line 18.");
    assertThat(c.model.chat().place().isThread()).isTrue();
    assertThat(c.press(Key.mouse(Key.Name.CLICK, 30, 5)).model.chat().place().isThread()).isFalse();
  }
}
