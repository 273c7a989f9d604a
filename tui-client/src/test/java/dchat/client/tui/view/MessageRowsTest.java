package dchat.client.tui.view;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.text.KnownNames;
import dchat.client.tui.model.Line;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MessageRowsTest {
  private static final KnownNames KNOWN = new KnownNames("ann"::equalsIgnoreCase, "ops"::equals);

  private static List<Row> rows(String text) {
    Line line =
        Line.of(
            new ChatEvent(
                1,
                ChatEvent.Type.CHAT,
                "bob",
                text,
                ConversationId.direct("bob"),
                "id",
                Instant.EPOCH));
    List<Row.Span> head = List.of(new Row.Span("bob ", Tone.NORMAL));
    var layout = new TextRows(KNOWN, Tone.NORMAL, false, List.of(), 4, 30);
    var fold = new Fold.Options(false, 20, 4, new Addressee("ann", List.of()));
    return MessageRows.of(head, line, Optional.empty(), layout, fold);
  }

  private static List<String> texts(List<Row> rows) {
    return rows.stream()
        .map(row -> row.spans().stream().map(Row.Span::text).collect(Collectors.joining()))
        .toList();
  }

  @Test
  void fenced_code_is_indented_and_keeps_its_spaces() {
    List<Row> rows = rows("see\n```java\nif (a)\n    b();\n```\nright?");
    assertThat(texts(rows))
        .containsExactly("bob see", "      if (a)", "          b();", "    right?");
    assertThat(rows.get(2).spans().getLast().tone()).isEqualTo(Tone.CODE);
  }

  @Test
  void a_message_can_be_only_code_or_have_an_unclosed_fence() {
    assertThat(texts(rows("```\nls\n```"))).containsExactly("bob   ls");
    assertThat(texts(rows("```\nls"))).containsExactly("bob ```", "    ls");
    assertThat(texts(rows("``````"))).containsExactly("bob ``````");
  }

  private static List<String> in(Tone tone, String text) {
    return rows(text).stream()
        .flatMap(row -> row.spans().stream())
        .filter(span -> span.tone() == tone)
        .map(Row.Span::text)
        .toList();
  }

  @Test
  void only_resolved_names_and_existing_rooms_are_coloured() {
    assertThat(in(Tone.NOTICE, "Ann: _@ann_ @zed `@ann`\n#ops. #12 a@ann"))
        .containsExactly("Ann", "@ann", "#ops");
  }

  @Test
  void a_pasted_log_keeps_its_stars_below_a_mention() {
    String text = "@ann *look*\n12:00:01 ERROR *pay* _a_\n12:00:02 INFO ok";
    assertThat(texts(rows(text)))
        .containsExactly("bob @ann look", "    12:00:01 ERROR *pay* _a_", "    12:00:02 INFO ok");
    assertThat(in(Tone.NOTICE, text)).containsExactly("@ann");
    assertThat(in(Tone.CODE, text)).hasSize(2);
  }

  @Test
  void a_link_with_another_text_shows_its_real_host() {
    List<Row> rows = rows("[wiki](https://a.test@b.test/x)");
    assertThat(texts(rows)).containsExactly("bob wiki (b.test)");
    assertThat(rows.getFirst().spans().get(1).link()).isEqualTo("https://a.test@b.test/x");
  }

  @Test
  void a_label_that_looks_like_another_url_shows_the_real_host() {
    assertThat(texts(rows("[a.test](https://b.test)"))).containsExactly("bob a.test (b.test)");
  }

  @Test
  void an_unsafe_link_stays_as_it_was_typed() {
    String text = "[x](file:///etc/passwd)";
    assertThat(texts(rows(text))).containsExactly("bob " + text);
    assertThat(rows(text).getFirst().spans().get(1).link()).isEmpty();
  }

  @Test
  void a_table_is_aligned_if_it_fits() {
    assertThat(texts(rows("|host|up|\n|-|-|\n|**db**|yes|\n|a\\|b|")))
        .containsExactly("bob host | up", "    db   | yes", "    a|b");
    String wide = "|" + "a".repeat(20) + "|b|\n|-|-|\n|c|" + "d".repeat(20) + "|";
    assertThat(texts(rows(wide))).hasSize(3).contains("    |-|-|");
  }

  @Test
  void a_fold_hides_neither_the_sentences_around_a_block_nor_a_mention() {
    String lines = "x\n".repeat(30);
    assertThat(texts(rows("see\n```\n" + lines + "```\nwhy?")))
        .hasSize(13)
        .containsSequence("      x", "    [20 more lines: ^X v]", "      x")
        .endsWith("      x", "    why?");
    assertThat(texts(rows(lines + "@ann why?\n" + lines.strip())))
        .containsSubsequence(
            "    [23 more lines of text: ^X v]",
            "    @ann why?",
            "    [23 more lines of text: ^X v]");
  }

  @Test
  void only_what_is_long_on_the_screen_is_folded() {
    // Fences aren't drawn, so these are 21 lines but only 7 rows.
    assertThat(rows("```\nls\n```\n".repeat(7))).hasSize(7);
    assertThat(texts(rows("word ".repeat(200))))
        .hasSize(12)
        .contains("    [29 more lines of text: ^X v]");
  }
}
