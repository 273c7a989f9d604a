package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.fake.Examples;
import dchat.client.text.Languages;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Msg;
import dchat.client.tui.text.Frame;
import dchat.client.tui.text.Tone;
import dchat.client.tui.text.Tones;
import dchat.client.tui.view.Timeline;
import dchat.client.tui.view.View;
import dchat.client.unicode.Sanitizer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pasting, reading and copying code. */
class CodeTest {
  private static final String CODE = "if (a) {\n\tb();\n}";
  private static final List<String> PARTS =
      List.of(
          " ", "\t", "`", "```", "````", "**", "- ", " :smile: ", "@bob", "é", "日本", "\\", "sh");

  private static TestClient picking(String text) {
    return TestClient.live(80, 24)
        .said("bob", "general", Sanitizer.text(text))
        .press(Key.control('x'));
  }

  private static String input(TestClient c) {
    return c.model.pane().editor().text();
  }

  private static String lines(Random random, String format) {
    var code = new StringBuilder();
    for (int i = 0; i < 3; i++) {
      String noise =
          random.ints(4, 0, PARTS.size()).mapToObj(PARTS::get).collect(Collectors.joining());
      code.append(List.of("\n", "\n\t", "  \n\n").get(random.nextInt(3)))
          .append(format.formatted(noise));
    }
    return code.substring(random.nextInt(2)) + "\n".repeat(random.nextInt(2));
  }

  @Tag("gate")
  @Test
  void code_is_pasted_sent_and_copied_with_the_same_characters() {
    var random = new Random(1);
    for (int round = 0; round < 150; round++) {
      TestClient c = TestClient.live(80, 24).type(random.nextBoolean() ? "see `a` " : "");
      boolean byKey = random.nextBoolean();
      String code = lines(random, byKey ? "%s" : "f(\"%s\");");
      (byKey ? c.press(Key.alt("c")) : c)
          .send(new Msg.Pasted(code.replace('\n', '\r')))
          .press(Key.Name.ENTER);
      String sent = Timeline.text(c.model.outbox().pending().getFirst().command());
      assertThat(
              picking(sent).type("c").press(Key.control('x')).type("y").requested(Cmd.Copy.class))
          .as("round %d", round)
          .containsExactly(new Cmd.Copy(code), new Cmd.Copy(sent));
    }
  }

  @Test
  void the_same_pastes_get_fences_as_in_browsers() {
    assertThat(Examples.pastes())
        .isNotEmpty()
        .allSatisfy(
            example -> {
              String text = example.path("text").asText();
              String fence = text.contains("```") ? "````" : "```";
              String fenced =
                  fence + example.path("language").asText() + "\n" + text + "\n" + fence + "\n";
              assertThat(input(TestClient.live(80, 24).send(new Msg.Pasted(text))))
                  .isEqualTo(example.hasNonNull("language") ? fenced : text);
            });
  }

  @Test
  void one_key_removes_the_fences_of_the_last_paste() {
    TestClient c = TestClient.live(80, 24).send(new Msg.Pasted(CODE)).send(new Msg.Pasted(CODE));
    assertThat(c.screen()).contains("```", "^_ removes");
    assertThat(input(c.press(Key.control('_')))).isEqualTo("```\n" + CODE + "\n```\n" + CODE);
    assertThat(input(TestClient.live(80, 24).press(Key.alt("c")).press(Key.alt("c")))).isEmpty();
  }

  @Test
  void one_key_formats_any_paste_of_several_lines_and_undoes_that() {
    String sql = "select *\r\nfrom a";
    TestClient c = TestClient.live(80, 24).type("try ").send(new Msg.Pasted(sql));
    assertThat(c.screen()).contains("Alt-c formats it as code");
    assertThat(input(c.press(Key.alt("c")))).isEqualTo("try \n```\nselect *\nfrom a\n```\n");
    assertThat(input(c.press(Key.alt("c")))).isEqualTo("try \nselect *\nfrom a");
    assertThat(input(c.type("?").press(Key.alt("c")))).endsWith("from a?\n```\n\n```\n");
  }

  @Test
  void the_offer_is_visible_after_a_full_row_and_absent_for_a_private_command() {
    assertThat(TestClient.live(80, 24).send(new Msg.Pasted("a\n" + "b".repeat(58))).screen())
        .contains("Alt-c formats it as code");
    TestClient c = TestClient.live(80, 24).send(new Msg.Pasted("/dm bob a\nb"));
    assertThat(input(c.press(Key.alt("c")))).startsWith("/dm bob");
    c = TestClient.live(80, 24).send(new Msg.Pasted("/quit fails\nb"));
    assertThat(input(c.press(Key.alt("c")))).isEqualTo("```\n/quit fails\nb\n```\n");
  }

  @Test
  void the_same_words_name_a_language_as_in_browsers() throws IOException {
    String script =
        Files.readString(Path.of("../node/src/main/resources/dchat/web/code/languages.js"));
    String lists =
        script.replaceAll("(?s).*LANGUAGES = \\[(.*?)].*UNCOLOURED =\\s+`(.*?)`.*", "$1 $2");
    assertThat(
            Languages.PATTERN
                .replace("\\", "")
                .replaceAll(" \\?\\(\\?i:|\\|\\)(?s).*", "")
                .split("\\|"))
        .containsExactly(lists.replaceAll("[',]", "").strip().split("\\s+"));
  }

  @Test
  void a_first_word_that_is_no_language_stays() {
    String block = "```SELECT\n1\n```";
    assertThat(picking(block).type("c").requested(Cmd.Copy.class))
        .containsExactly(new Cmd.Copy("SELECT\n1"));
    assertThat(input(TestClient.live(80, 24).type(block).press(Key.control('_'))))
        .isEqualTo("SELECT\n1");
  }

  @Test
  void commands_open_code_and_full_messages_get_no_fences() {
    for (String before :
        List.of("/dm bob ", "```\n", "see `", "x".repeat(16_384 - CODE.length()))) {
      assertThat(input(TestClient.live(80, 24).type(before).send(new Msg.Pasted(CODE))))
          .isEqualTo(before + CODE);
    }
    assertThat(input(TestClient.live(80, 24).send(new Msg.Pasted("/dm bob\n" + CODE))))
        .startsWith("/dm");
  }

  @Test
  void a_long_paste_for_one_person_is_not_offered_to_the_room() {
    String text = "/msg bob " + "x".repeat(17_000);
    for (int typed : List.of(0, "/msg bob ".length())) {
      TestClient c = TestClient.live(80, 24).type(text.substring(0, typed));
      c.send(new Msg.Pasted(text.substring(typed)));
      assertThat(c.model.pane().mode()).isInstanceOf(Mode.Typing.class);
      assertThat(input(c)).isEqualTo(text);
    }
  }

  @Test
  void pasted_reports_and_codes_stay_commands() {
    for (String text : List.of("/report bob rude\nagain", "/register ann 1234\n/join ops")) {
      assertThat(input(TestClient.live(80, 24).send(new Msg.Pasted(text)))).isEqualTo(text);
    }
  }

  @Test
  void several_blocks_are_offered_in_turn() {
    TestClient c = picking("```\nls\n```\nor\n```\npwd\n```").type("c").enter("n");
    assertThat(c.screen()).contains("2/2 copy \"pwd\"?");
    assertThat(c.enter("y").requested(Cmd.Copy.class)).containsExactly(new Cmd.Copy("pwd"));
  }

  @Test
  void plain_text_includes_folded_lines_and_covers_the_panes() {
    String text = "line\n".repeat(60) + "end";
    TestClient c = picking(text).type("a");
    assertThat(((Mode.Bare) c.model.pane().mode()).text()).contains("14:00 bob\n" + text);
    assertThat(View.showsPanes(c.model)).isFalse();
  }

  @Test
  void a_diff_keeps_its_signs_and_its_colours_on_wrapped_rows() {
    String diff = "@@ -1 +1 @@\n- old\n+ new" + " -x".repeat(25);
    for (String text : List.of(diff, "```diff\n" + diff + "\n```")) {
      TestClient c = TestClient.live(80, 24).said("bob", "general", text);
      Frame frame = c.view.draw(c.model);
      Map.of("- old", Tone.ERROR, "+ new", Tone.GOOD, "↳ -x", Tone.GOOD)
          .forEach(
              (words, tone) -> {
                int row = (int) c.screen().lines().takeWhile(line -> !line.contains(words)).count();
                assertThat(Tones.of(frame, row).charAt(frame.row(row).indexOf(words) + 2))
                    .isEqualTo(tone.letter());
              });
    }
  }
}
