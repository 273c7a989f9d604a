package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.accounts.DisplayName;
import dchat.client.api.common.Session;
import dchat.client.api.messages.Command;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Msg;
import dchat.client.tui.text.LongText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A text notifies the same people when it becomes a file. The browser has the same tests. */
class LongTextsTest {
  private static final Pattern MENTION = Pattern.compile("(?<!\\w)@(?:ann|omar|eva|tom|here)\\b");

  private static final List<String> FILLERS =
      List.of(
          "{\"a\":1},".repeat(2_100) + "{}",
          "Copied a file.\n".repeat(1_200),
          "12:00:01 INFO ok\n".repeat(1_000));

  private final JsonNode messages = Examples.messages();

  @TestFactory
  Stream<DynamicTest> long_pastes() {
    return Examples.longTexts()
        .valueStream()
        .map(one -> DynamicTest.dynamicTest(one.path("name").asText(), () -> assertPaste(one)));
  }

  private static void assertPaste(JsonNode example) {
    TestClient c = knowingPeople();
    c.signedIn(new Session("ann", "token", Optional.empty()));
    String after = example.path("after").asText();
    c.type(example.path("before").asText() + after);
    after.chars().forEach(any -> c.press(Key.Name.LEFT));

    c.send(new Msg.Pasted(joined(example.path("paste"))));
    String warning = example.path("warning").asText();
    assertThat(c.screen())
        .containsSubsequence("too long", ("as a file? " + warning).strip() + " y/n");
    c.enter("y");

    Command.Say sent = (Command.Say) c.model.outbox().pending().getLast().command();
    assertThat(sent.text()).isEqualTo(example.path("message").asText());
    assertThat(c.requested(Cmd.UploadText.class).getLast().text().stripTrailing())
        .isEqualTo(joined(example.path(example.has("file") ? "file" : "paste")).stripTrailing());
  }

  /** Returns a client that has seen the people of the examples, except "quiet". */
  private static TestClient knowingPeople() {
    TestClient c = TestClient.live(80, 24, "ops");
    Map<String, DisplayName> names =
        Stream.of("omar", "eva", "tom", "u0", "u50", "u51", "u52")
            .collect(Collectors.toMap(name -> name, name -> new DisplayName(name, false)));
    c.model =
        c.model.chat(
            c.model.chat().presence(c.model.chat().presence().names(new DisplayNames(names))));
    return c;
  }

  /** A piece is a text, or a text and how often it is repeated. */
  private static String joined(JsonNode pieces) {
    return pieces
        .valueStream()
        .map(one -> one.isArray() ? one.get(0).asText().repeat(one.get(1).asInt()) : one.asText())
        .collect(Collectors.joining());
  }

  @Test
  void a_guest_is_warned_if_splitting_would_cut_a_mention() {
    TestClient c = knowingPeople();
    c.send(new Msg.Pasted("x".repeat(4_092) + " @omar " + "x".repeat(13_000)));
    assertThat(c.screen()).contains("messages? It won't notify @omar. y/n");
  }

  @Test
  void each_example_message_notifies_the_same_people_when_it_is_part_of_a_long_text() {
    for (int i = 0; i < messages.size(); i++) {
      String text = messages.get(i).path("text").asText();
      String filler = FILLERS.get(i % FILLERS.size());
      assertSurvives(
          i % 2 == 0 ? text + "\n" + filler : filler + "\n" + text,
          messages.get(i).path("name").asText());
    }
  }

  @Test
  void so_do_combinations_of_them() {
    for (int seed = 1; seed <= 15; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder();
      while (!LongText.isTooLong(text.toString())) {
        String next = messages.get(random.nextInt(messages.size())).path("text").asText();
        // Joined to a line of a log, @here stays silent, as the examples show.
        boolean keepsLines =
            next.contains("```") || random.nextInt(3) > 0 || next.contains("@here");
        text.append(keepsLines ? next : next.replace('\n', ' ')).append('\n');
      }
      assertSurvives(text.toString(), "seed " + seed);
    }
  }

  private static void assertSurvives(String text, String name) {
    for (LongText parts :
        List.of(
            LongText.of(text, any -> true),
            LongText.pasted("", text, "", any -> true),
            LongText.pasted("Look:", text, "", any -> false))) {
      assertThat(notified(parts.message())).as(name).isEqualTo(notified(text));
      assertThat(LongText.isTooLong(parts.message())).as(name).isFalse();
      Set<String> lines =
          (parts.message() + "\n" + parts.file())
              .lines()
              .map(String::strip)
              .collect(Collectors.toSet());
      assertThat(text.lines().filter(line -> !line.isBlank() && !line.startsWith("```")))
          .as(name)
          .allMatch(line -> lines.contains(line.strip()));
    }
  }

  /** Returns whom a node would notify. It shares no code with the client. */
  private static Set<String> notified(String text) {
    String prose = text.replaceAll("(?s)(`{3,}).+?\\1|`[^`\n]+`|https:\\S+", " ");
    return MENTION.matcher(prose).results().map(MatchResult::group).collect(Collectors.toSet());
  }
}
