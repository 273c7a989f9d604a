package dchat.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlackReaderTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final SlackReader reader =
      new SlackReader(
          new SlackNames() {
            @Override
            public String user(String id, String label) {
              return id.equals("U1") ? "ann" : SlackNames.super.user(id, label);
            }

            @Override
            public String channel(String id, String label) {
              return id.equals("C1") ? "ops" : SlackNames.super.channel(id, label);
            }

            @Override
            public Optional<String> emoji(String name) {
              return Optional.ofNullable(
                  Map.of("tada", "🎉", "x", "❌", "wave::skin-tone-3", "👋🏼").get(name));
            }
          });

  static Stream<Arguments> examples() throws IOException {
    return Stream.of(
            Files.readString(Path.of("src/test/examples/slack-messages.txt")).split("(?m)^## "))
        .skip(1)
        .map(example -> Arguments.of((Object[]) example.strip().split("\n(?=\\{\")|\n=====\n", 3)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("examples")
  void messages_become_text(String name, String message, String text) throws IOException {
    assertThat(reader.read(JSON.readTree(message)).text()).as(name).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvFileSource(files = "src/test/examples/slack-texts.txt", delimiter = '→')
  void styles_become_those_of_the_clients(ArgumentsAccessor example) {
    String slack = example.getString(0).replace("\\n", "\n");
    assertThat(reader.mrkdwn(slack)).isEqualTo(example.size() > 1 ? example.getString(1) : slack);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      value = {
        "done :tada::tada: :wave::skin-tone-3:= done 🎉🎉 👋🏼",
        "root:x:0:0:root, `:x:` and :x:= root:x:0:0:root, `:x:` and ❌",
        "<@U1|old> <@U2|@bob> <#C1> <#C2|dev>= @ann @bob #ops #dev",
        "<!here|here> <!subteam^S1|ops> <!date^1^{date}|today>= @here @ops today",
        "<!DOCTYPE html> vector<std::string>= <!DOCTYPE html> vector<std::string>",
        "see <http://README.md|README.md>= see README.md",
        "<https://a.test/long/path|a.test/long…>= https://a.test/long/path",
        "`curl <https://a.test> &amp;`= `curl https://a.test &`",
        "```json\\n{}\\n```= ```json\\n{}\\n```",
        "```ls\\n\\na.txt```= ```ls\\n\\na.txt```",
        "```make``` or\\n```\\nls```= ```make``` or\\n```\\nls```",
      })
  void only_what_was_meant_is_changed(String slack, String plain) {
    assertThat(reader.mrkdwn(slack.replace("\\n", "\n"))).isEqualTo(plain.replace("\\n", "\n"));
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
  void previews_can_be_left_out_but_not_their_urls_or_forwards() throws IOException {
    JsonNode message =
        JSON.readTree(
            """
            {"text":"<https://a.test/?a&amp;b>","attachments":[
             {"from_url":"https://a.test/?a&b","title":"A"},{"from_url":"https://b.test","title":"B"},
             {"from_url":"https://c.test","is_share":true,"text":"4711","files":[{"name":"c.pdf"}]}]}
            """);
    assertThat(reader.readWithoutPreviews(message))
        .isEqualTo(
            new SlackContent(
                """
                https://a.test/?a&b
                https://b.test
                > Forwarded:
                > 4711
                > [not shown: file "c.pdf"]
                > https://c.test\
                """,
                1,
                2));
    assertThat(reader.read(message).text()).contains("\nA\nB\n");
  }

  @Test
  void what_is_nested_too_deeply_is_named() throws IOException {
    String nested = "{\"elements\":[".repeat(300) + "{}" + "]}".repeat(300);
    assertThat(reader.read(JSON.readTree("{\"blocks\":[" + nested + "]}")).text())
        .isEqualTo("[not shown: nested blocks]");
  }

  /** A conversion in quadratic time would take hours. */
  @Tag("gate")
  @ParameterizedTest
  @ValueSource(strings = {"*a _b <http://x ", "[a](http://", "<a", ":a", "a\n", "a ", "`a\n", " "})
  void a_long_text_is_converted_to_its_end(String piece) {
    String text = piece.repeat(200_000 / piece.length()) + "\n<@U1>";
    var message = JSON.createObjectNode().put("text", text + " again");
    message.putArray("attachments").addObject().put("text", text);
    assertThat(reader.read(message).text())
        .hasSizeGreaterThan(2 * text.length())
        .endsWith("\n@ann");
  }
}
