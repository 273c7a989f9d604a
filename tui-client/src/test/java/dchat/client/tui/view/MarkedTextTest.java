package dchat.client.tui.view;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.messages.Matches.Range;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import java.util.List;
import org.junit.jupiter.api.Test;

class MarkedTextTest {

  private static List<Row> excerpt(String text, String word) {
    int at = text.indexOf(word);
    return MarkedText.excerpt(text, List.of(new Range(at, at + word.length())), 400);
  }

  private static List<String> shown(List<Row> rows) {
    return rows.stream()
        .map(
            row ->
                row.spans().stream()
                    .map(span -> span.tone() == Tone.MATCH ? "<" + span.text() + ">" : span.text())
                    .collect(joining())
                    .strip())
        .toList();
  }

  @Test
  void a_short_text_is_shown_whole() {
    assertThat(shown(excerpt("one\n\nred fish", "red"))).containsExactly("one", "", "<red> fish");
  }

  @Test
  void a_long_text_is_shown_from_its_first_match() {
    assertThat(shown(excerpt("ok\n".repeat(50) + "an error\n" + "ok\n".repeat(50), "error")))
        .containsExactly("... an <error>", "ok", "ok", "ok ...");
    assertThat(shown(excerpt("word ".repeat(200) + "error", "error")))
        .containsExactly("... " + "word ".repeat(11) + "<error>");
  }

  @Test
  void a_match_in_a_link_leads_to_the_whole_address() {
    String url = "https://example.org/fish/1";
    assertThat(excerpt(url, "fish").getFirst().spans())
        .filteredOn(span -> !span.text().isBlank())
        .extracting(Row.Span::link)
        .containsExactly(url, url, url);
  }
}
