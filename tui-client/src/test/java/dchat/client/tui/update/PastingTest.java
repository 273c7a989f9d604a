package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.tui.input.Key;
import dchat.client.tui.model.Msg;
import dchat.client.tui.view.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A paste arrives unchanged, whichever way it takes through the input. */
class PastingTest {
  private static final List<String> STARTS =
      List.of(
          "// retry twice",
          "//TODO ",
          "/* a */",
          "/var/log/x ",
          "///",
          " //x ",
          "/ x",
          "\tx",
          ":key: ");
  private static final List<String> PARTS =
      List.of(
          " ", "\n", "\n\n\n", "\t", ":key:", ":+1:", "//", "/quit", "`", "**", "a", "日本", "👍🏽",
          "\\");

  private static String queued(TestClient c) {
    assertThat(c.model.outbox().pending()).hasSize(1);
    return Timeline.text(c.model.outbox().pending().getFirst().command());
  }

  private static TestClient posted(TestClient c) {
    return c.press(Key.Name.ENTER).screen().contains("as a message? y/n") ? c.enter("y") : c;
  }

  @Test
  void a_paste_is_never_altered() {
    Random random = new Random(1);
    for (int round = 0; round < 150; round++) {
      TestClient c = TestClient.live(80, 24, "ops");
      List<String> pastes = new ArrayList<>(List.of(STARTS.get(random.nextInt(STARTS.size()))));
      for (int i = random.nextInt(3); i > 0; i--) {
        pastes.add(
            random
                .ints(random.nextInt(30), 0, PARTS.size())
                .mapToObj(PARTS::get)
                .collect(Collectors.joining()));
      }
      pastes.forEach(paste -> c.send(new Msg.Pasted(paste)));
      detour(c, random.nextInt(6));
      assertThat(queued(posted(c)))
          .as("round %d", round)
          .isEqualTo(String.join("", pastes).replaceAll("\n+\\z", ""));
    }
  }

  private static void detour(TestClient c, int way) {
    switch (way) {
      case 0 -> c.press(Key.control('c')).press(Key.Name.UP);
      case 1 -> c.press(Key.control('u')).press(Key.control('y'));
      case 2 -> c.press(Key.control('n')).press(Key.control('p'));
      case 3 -> posted(c).enter("/edit");
      case 4 -> c.type("x").press(Key.Name.BACKSPACE);
      default -> {
        Map<String, String> drafts = c.drafts();
        c.restart().recalled(List.of(), drafts).connect("ops");
      }
    }
  }

  @Test
  void typed_names_beside_a_paste_become_emoji() {
    for (String command : List.of("", "/me ", "/msg #general ")) {
      TestClient c = TestClient.live(80, 24).type(command).send(new Msg.Pasted(":key: value"));
      assertThat(queued(c.enter(" :smile:"))).endsWith(":key: value 😄");
    }
  }

  @Test
  void a_mistyped_command_is_not_posted() {
    for (String slip :
        List.of(
            "/dmm bob psst", "/dm@bob psst", "/dm,bob psst", "/dm\u00a0bob psst", "/DM bob psst")) {
      assertThat(TestClient.live(80, 24).enter(slip).sent()).as(slip).isEmpty();
    }
  }

  @Test
  void a_typed_escape_survives_a_pasted_url_the_history_and_a_restart() {
    for (int way : List.of(0, 2, 3, 5)) {
      TestClient c =
          TestClient.live(80, 24, "ops").type("//api is ").send(new Msg.Pasted("https://api.test"));
      detour(c, way);
      c.press(Key.Name.ENTER).press(Key.Name.UP).press(Key.Name.ENTER);
      assertThat(c.model.outbox().pending())
          .map(one -> Timeline.text(one.command()))
          .containsExactly("/api is https://api.test", "/api is https://api.test");
    }
  }

  @Test
  void an_oversized_paste_stays_in_the_input_unless_it_is_sent() {
    String text = "x".repeat(17_000);
    for (String answer : List.of("", " why?")) {
      TestClient c = TestClient.live(80, 24).send(new Msg.Pasted(text)).enter(answer);
      assertThat(c.model.pane().editor().text()).isEqualTo(text + answer);
    }
  }

  @Test
  void a_pasted_command_gets_a_hint() {
    TestClient c = TestClient.live(80, 24).send(new Msg.Pasted("/status returns 503"));
    assertThat(c.screen()).contains("as a command");
    assertThat(queued(c.press(Key.Name.HOME).enter("/"))).isEqualTo("/status returns 503");
  }

  @Test
  void a_declined_paste_that_exceeds_the_input_can_be_offered_again() {
    TestClient c = TestClient.live(80, 24).type("see").send(new Msg.Pasted("x".repeat(21_000)));
    var question = c.model.pane().mode();
    assertThat(c.enter("n").screen()).contains("^Y");
    assertThat(c.model.pane().editor().text()).isEqualTo("see");
    assertThat(c.press(Key.control('y')).model.pane().mode())
        .usingRecursiveComparison()
        .comparingOnlyFields("question")
        .isEqualTo(question);
    assertThat(c.screen()).contains("y/n", "then Enter");
  }

  @Test
  void several_pasted_lines_are_not_a_command() {
    String text = "/quit returns 503\n/health is fine";
    assertThat(queued(TestClient.live(80, 24).send(new Msg.Pasted(text)).press(Key.Name.ENTER)))
        .isEqualTo(text);
  }

  @Test
  void a_pasted_direct_message_or_single_line_stays_a_command() {
    for (String text : List.of("/dm bob psst\nsecret", "/DM@bob psst\nsecret", "/join ops\n")) {
      assertThat(TestClient.live(80, 24).send(new Msg.Pasted(text)).press(Key.Name.ENTER).sent())
          .as(text)
          .isEmpty();
    }
  }
}
