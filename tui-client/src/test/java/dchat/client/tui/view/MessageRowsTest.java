package dchat.client.tui.view;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.messages.ChatEvent;
import dchat.client.tui.model.Line;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MessageRowsTest {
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
    return MessageRows.of(head, line, Tone.NORMAL, Optional.empty(), false, 30);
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

  @Test
  void only_what_is_long_on_the_screen_is_folded() {
    // Fences aren't drawn, so these are 21 lines but only 7 rows.
    assertThat(rows("```\nls\n```\n".repeat(7))).hasSize(7);
    assertThat(texts(rows("word ".repeat(200)))).hasSize(11).endsWith("    [all 40 lines: ^X v]");
  }
}
