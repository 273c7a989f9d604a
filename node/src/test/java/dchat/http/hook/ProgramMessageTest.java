package dchat.http.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.message.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people see of the messages of other programs. */
class ProgramMessageTest {
  private static ProgramMessage of(String body) {
    return ProgramMessage.of(body.getBytes(StandardCharsets.UTF_8));
  }

  /** Each file has a request as the documentation of the program describes it, and its text. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "alertmanager-slack",
        "alertmanager-slack-resolved",
        "alertmanager-webhook",
        "cron",
        "github-push",
        "github-workflow",
        "gitlab",
        "grafana",
        "jenkins",
        "markup",
        "uptime-kuma"
      })
  void messages_become_text(String program) throws IOException {
    try (InputStream file = ProgramMessageTest.class.getResourceAsStream(program + ".txt")) {
      String[] parts =
          new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n=====\n", 2);
      assertThat(of(parts[0]).text()).isEqualTo(parts[1].strip());
    }
  }

  @Test
  void the_link_to_alertmanager_is_cleaned_like_the_alerts() {
    String body =
        "{\"alerts\":[{\"labels\":{\"alertname\":\"Down\"}}],\"externalURL\":\"http://a\0b\"}";
    assertThat(of(body).text()).endsWith("Down\nhttp://ab");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{\"text\":null,\"attachments\":[{}],\"blocks\":[{\"type\":\"divider\"}]}",
        "{\"attachments\":[null,7,\"x\"],\"blocks\":{\"text\":{\"text\":[]}}}",
        "{\"alerts\":[]}",
        "payload=%7B%7D",
        ""
      })
  void a_message_without_text_is_empty(String body) {
    assertThat(of(body).text()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Standup: https://example.org/render?action=TEMPLATE&text=Standup",
        "https://example.org/render?action=TEMPLATE&text=Standup",
        "{\"text\":\"https://example.org/?a=b&text=Standup\"}",
        "text=https%3A%2F%2Fexample.org%2F%3Fa%3Db%26text%3DStandup&user=ann",
      })
  void a_link_is_no_form(String body) {
    assertThat(of(body).text()).contains("https://example.org/").endsWith("&text=Standup");
  }

  @Test
  void a_form_may_be_written_by_hand() {
    assertThat(of("username=ci&text=Build failed").text()).isEqualTo("Build failed");
  }

  @Test
  void an_alert_keeps_its_subject_when_it_is_resolved() {
    String attachment = "{\"attachments\":[{\"title\":\"%s\",\"color\":\"%s\"}]}";
    ProgramMessage firing =
        of(attachment.formatted("[FIRING:2] DiskFull db1 (critical)", "danger"));
    ProgramMessage resolved = of(attachment.formatted("[RESOLVED] DiskFull db1 (warning)", "good"));
    assertThat(firing.subject()).isEqualTo("DiskFull db1").isEqualTo(resolved.subject());
    assertThat(firing.state()).isEqualTo(State.BAD);
    assertThat(resolved.state()).isEqualTo(State.GOOD);
  }

  @ParameterizedTest
  @CsvSource({
    "good, GOOD", "warning, WARNING", "danger, BAD", "#D63232, BAD", "#36a64f, GOOD",
    "ffc227, WARNING", "#E03E2F, BAD", "#439FE0, UNKNOWN", "#949393, UNKNOWN", "'', UNKNOWN"
  })
  void colours_become_states(String colour, State state) {
    assertThat(State.ofColour(colour)).isEqualTo(state);
  }

  @Test
  void deep_and_long_messages_end_somewhere() {
    String nested = "{\"elements\":[".repeat(300) + "{}" + "]}".repeat(300);
    assertThat(of("{\"text\":\"x\",\"blocks\":[" + nested + "]}").text()).isEqualTo("x");
    String marks = "*a _b <http://x ".repeat(60_000);
    assertThat(of("{\"text\":\"" + marks + "\"}").textFor("ops", 100)).hasSize(76).endsWith("…");
    String lines = "line\n".repeat(100);
    assertThat(of(lines).text()).endsWith("\n… 60 more lines");
  }

  @ParameterizedTest
  @CsvFileSource(files = "src/test/examples/slack-texts.txt", delimiter = '→')
  void styles_become_those_of_the_clients(ArgumentsAccessor example) {
    String slack = example.getString(0).replace("\\n", "\n");
    assertThat(of(Json.object().put("text", slack).toString()).text())
        .isEqualTo(example.size() > 1 ? example.getString(1) : slack);
  }

  @Test
  void a_block_of_markdown_keeps_its_italics() {
    assertThat(of("{\"blocks\":[{\"type\":\"markdown\",\"text\":\"*a* **b**\"}]}").text())
        .isEqualTo("*a* **b**");
  }

  @Test
  void styles_make_neither_another_subject_nor_another_line() {
    ProgramMessage message =
        of("{\"text\":\"*Disk* full\",\"attachments\":[{\"text\":\"_[FIRING:1] Disk full_\"}]}");
    assertThat(message.subject()).isEqualTo("Disk full");
    assertThat(message.text()).isEqualTo("_[FIRING:1] Disk full_");
  }
}
