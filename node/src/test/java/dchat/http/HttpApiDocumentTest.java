package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.http.message.ProblemType;
import dchat.mail.TestMailServer;
import dchat.manual.ManualPage;
import dchat.push.FakePushService;
import dchat.sso.FakeProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The pages about the API show what {@code openapi.yaml} describes and what a node sends. To update
 * them: {@code mvn test -pl node -Dtest=HttpApiDocumentTest -Ddchat.docs.write=true}.
 */
@Tag("gate")
class HttpApiDocumentTest extends HttpTest {
  private final DescribedAnswers description = new DescribedAnswers();

  @Test
  void the_reference_shows_every_call_with_its_least_role_and_an_example() throws Exception {
    try (var push = new FakePushService();
        var mail = new TestMailServer();
        var provider = new FakeProvider(() -> Instant.ofEpochMilli(node.nowMillis))) {
      start(CallExamples.settings(push, mail, provider, ""));
      JsonNode subscription = Transcript.parse(push.subscribe("phone"));
      Map<String, CallExamples.Call> calls =
          new CallExamples(node, description, subscription, provider).play();

      assertThat(calls.keySet())
          .as("the calls with an example in src/test/examples/calls.txt")
          .containsAll(description.api.findValuesAsText("operationId"));
      new ManualPage("reference/api.md")
          .assertSection("calls", new ApiReference(description.api, calls).markdown());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "integrate/api.md",
        "integrate/api-messages.md",
        "integrate/api-accounts.md",
        "integrate/events.md",
        "reference/errors.md"
      })
  void curl_commands_get_the_responses_that_the_page_shows(String name) throws Exception {
    var chat = new PopulatedChat(start());
    chat.join("olga");
    chat.join("bob");
    var transcript = new Transcript(node, description);
    transcript.define("$TOKEN", "token-olga");
    var page = new ManualPage(name);

    assertThat(page.codeBlocks("console")).isNotEmpty();
    page.assertText(new CurlExamples(node, transcript).withResponses(page.text()));
  }

  @Test
  void every_error_is_listed() throws IOException {
    List<List<String>> rows =
        Stream.of(ProblemType.values())
            .map(type -> List.of("" + type.status(), "`" + type.code() + "`", type.title()))
            .toList();
    new ManualPage("reference/errors.md")
        .assertSection("errors", SchemaTables.table(List.of("status", "code", "meaning"), rows));
  }

  @Test
  void every_event_is_explained_and_shown() throws IOException {
    var page = new ManualPage("integrate/events.md");
    String table = page.text().replaceAll("(?m)^[^|].*", "");
    var examples = new StringBuilder();
    try (Stream<Path> files = Files.list(ExamplesTest.event("chat").getParent())) {
      for (Path file : new TreeSet<>(files.toList())) {
        String type = file.getFileName().toString().replace(".json", "");
        assertThat(table).contains("`" + type + "`");
        String data = Transcript.format(Transcript.parse(Files.readString(file)));
        examples.append("`%s`\n\n```json\n%s\n```\n\n".formatted(type, data));
      }
    }
    new ManualPage("reference/api.md").assertSection("events", examples.toString());
  }
}
