package dchat.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people see of the messages of other programs. */
class ProgramMessageTest {
  private static ProgramMessage of(String body) {
    return new HookBody(ContentTypes.NO_CONTENT_TYPE, body.getBytes(StandardCharsets.UTF_8))
        .read(Optional.empty());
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
        "{\"attachments\":[null,[],\" \"],\"blocks\":{\"text\":{\"text\":[]}}}",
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      value = {
        "username=ci&text=Build failed → Build failed",
        "text=Tom & Jerry use C++ at 100%ad hoc&channel=ops → Tom & Jerry use C++ at 100%ad hoc",
        "text=see https://a.test/?a=1&b=2 → see https://a.test/?a=1&b=2",
        "status=failed see https://a.test/?a=1&text=foo → status=failed see"
            + " https://a.test/?a=1&text=foo",
        "status=failed&host=db1 → status=failed&host=db1",
        "key=secret&text=K%C3%B6ln+down → Köln down\\n[not shown: field \"key\"]",
        "{\"title\":\"Backup\",\"message\":\"failed\"} → Backup\\nfailed",
        "{\"content\":\"Down\",\"embeds\":[{\"title\":\"db1\"}]} → Down\\n[not shown: embeds]"
      })
  void no_part_of_a_form_or_text_is_lost(String body, String text) {
    assertThat(of(body).text()).isEqualTo(text.replace("\\n", "\n"));
  }

  @ParameterizedTest
  @CsvFileSource(files = "src/test/examples/github-events.txt", delimiter = '→')
  void events_of_github_say_what_happened(String kind, String fields, String text, String link) {
    String event =
        "{\"repository\":{\"full_name\":\"acme/shop\",\"html_url\":\"https://g.test\"},\"sender\":{\"login\":\"ann\"},%s}";
    assertThat(ProgramMessage.of(event.formatted(fields), Optional.of(kind)).text())
        .isEqualTo(text + "\n" + link);
  }

  @Test
  void the_header_of_github_decides_only_if_the_body_has_no_text() {
    String ping =
        "{\"zen\":\"a\",\"organization\":{\"login\":\"acme\"},\"sender\":{\"login\":\"ann\"}}";
    assertThat(ProgramMessage.of(ping, Optional.of("ping")).text())
        .isEqualTo("acme: ann connected this webhook");
    assertThat(ProgramMessage.of("{\"text\":\"hi\"}", Optional.of("push")).text()).isEqualTo("hi");
  }

  @Test
  void a_long_text_keeps_its_beginning_and_its_end() {
    String log =
        "The backup failed:\n```\n" + "copied a file\n".repeat(100) + "ERROR: no space\n```";
    assertThat(of(log).textFor("ops", 120))
        .isEqualTo(
            "The backup failed:\n"
                + "```\n"
                + "copied a file\n"
                + "```\n"
                + "… 98 lines left out …\n"
                + "```\n"
                + "copied a file\n"
                + "ERROR: no space\n"
                + "```");
    assertThat(of("a" + "😀".repeat(100) + "z").textFor("ops", 52))
        .isEqualTo("a😀\n… 98 characters left out …\n😀z");
  }

  @Test
  void a_shortened_text_always_fits() {
    var random = new Random(1);
    String[] pieces = {"\n", "```", "😀", "word ", "x".repeat(40)};
    for (int i = 0; i < 3_000; i++) {
      var text = new StringBuilder("a");
      random.ints(random.nextInt(80), 0, pieces.length).forEach(at -> text.append(pieces[at]));
      int max = random.nextInt(1, 300);
      String shortened = of(text + "z").textFor("ops", max);
      assertThat(shortened.codePointCount(0, shortened.length())).isLessThanOrEqualTo(max);
      assertThat(shortened).matches(max < 50 ? "(?s).+" : "(?s)a.*z");
    }
  }

  @Test
  void a_block_of_markdown_keeps_its_italics() {
    assertThat(of("{\"blocks\":[{\"type\":\"markdown\",\"text\":\"*a* **b**\"}]}").text())
        .isEqualTo("*a* **b**");
  }

  @Test
  void styles_make_no_other_line() {
    ProgramMessage message =
        of("{\"text\":\"*Disk* full\",\"attachments\":[{\"text\":\"_[FIRING:1] Disk full_\"}]}");
    assertThat(message.text()).isEqualTo("_[FIRING:1] Disk full_");
  }
}
