package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.accounts.GroupCalls.Group;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Matches;
import dchat.client.api.messages.Mentions;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.SearchResults;
import dchat.client.fake.Examples;
import dchat.client.fake.FoldCase;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Mentionable;
import dchat.client.tui.model.Request;
import dchat.client.tui.text.Frame;
import dchat.client.tui.text.Paragraph;
import dchat.client.tui.text.Row;
import dchat.client.tui.text.Tone;
import dchat.client.tui.text.Tones;
import dchat.client.tui.view.Viewport;
import dchat.client.unicode.Sanitizer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No message buries the room. {@code -Ddchat.golden.write=true} rewrites the table of heights. */
class FoldingTest {
  private static final Path HEIGHTS = Path.of("src/test/resources/message-heights.txt");

  private final List<JsonNode> examples = Examples.messages().valueStream().toList();

  private static String text(JsonNode example) {
    return Sanitizer.text(example.path("text").asText());
  }

  /** Returns a message with the mentions that a node would resolve. */
  private static ChatEvent message(String text) {
    List<String> names =
        Paragraph.names(text).stream()
            .filter(n -> n.startsWith("@") && !"@override".equals(n))
            .toList();
    Optional<Cause> cause =
        Optional.of(names.contains("@ann") ? Cause.MENTION : Cause.HERE)
            .filter(any -> Stream.of("@ann", "@here", "@oncall").anyMatch(names::contains));
    var mentions = new Mentions(names.stream().map(name -> name.substring(1)).toList(), cause);
    return message(
        text, new MessageDetails(Optional.empty(), Map.of(), Map.of(), List.of(), mentions));
  }

  private static ChatEvent message(String text, MessageDetails details) {
    return new ChatEvent(
        1,
        ChatEvent.Type.CHAT,
        "bob",
        text,
        ConversationId.GENERAL,
        "m1",
        TestClient.START,
        ChatEvent.Standing.MEMBER,
        details);
  }

  private static TestClient showing(String text, int columns, int rows) {
    TestClient c = TestClient.live(columns, rows).signedIn(new Session("ann", "token")).connect();
    return c.stream(new StreamEvent.Happened(message(text)));
  }

  private static List<String> rows(TestClient c) {
    Line line = c.model.chat().shown().message("m1").orElseThrow();
    int width = Viewport.of(c.view.timeline(), c.model).width();
    return c.view.timeline().rows(c.model, line, width).stream()
        .map(row -> row.spans().stream().map(Row.Span::text).collect(Collectors.joining()))
        .toList();
  }

  private static TestClient toggled(TestClient c) {
    return c.press(Key.control('x')).type("v").press(Key.Name.ESCAPE);
  }

  /** Checks what holds for every text, and returns its folded rows. */
  private static List<String> checked(String text, int columns, int height) {
    TestClient c = showing(text, columns, height);
    List<String> folded = rows(c);
    assertThat(folded).as(text).hasSizeLessThanOrEqualTo(height - 4);
    List<String> names = message(text).details().mentions().names();
    if (names.contains("ann") || names.contains("here")) {
      assertThat(c.screen()).as(text).contains(names.contains("ann") ? "@ann" : "@here");
    }
    List<String> whole = rows(toggled(c));
    int hidden =
        folded.stream()
            .filter(row -> row.endsWith(": ^X v]"))
            .mapToInt(row -> Integer.parseInt(row.replaceAll("\\D", "")) - 1)
            .sum();
    // Expanding also shows the URLs of links.
    if (!text.contains("](")) {
      assertThat(whole).as(text).hasSize(folded.size() + hidden + Math.min(1, hidden));
      assertThat(folded).startsWith(whole.stream().limit(2).toArray(String[]::new));
      assertThat(folded).endsWith(whole.get(whole.size() - 1 - Math.min(1, hidden)));
    }
    assertThat(rows(toggled(c))).as("folded again").isEqualTo(folded);
    return folded;
  }

  @ParameterizedTest
  @MethodSource("dchat.client.fake.FoldCase#all")
  void a_fold_shows_what_the_shared_case_says(FoldCase example) {
    TestClient c = showing(example.text(), 120, example.screen() + 4);
    // The reader's groups may arrive after the message.
    assertThat(String.join("\n", rows(c))).contains(example.visible());
    var groups = Optional.of(List.of(new Group("oncall", List.of("ann"))));
    c.people(c.model.chat().displayNames(), new Mentionable(Map.of(), groups));

    String folded = String.join("\n", rows(c));
    assertThat(example.words().stream().filter(folded::contains)).isEqualTo(example.visible());
    assertThat(folded.contains("more lines of text")).isEqualTo(example.hidesText());
    assertThat(rows(c)).hasSizeLessThanOrEqualTo(Math.max(20, example.screen()));
    assertThat(String.join("\n", rows(toggled(c)))).contains(example.words());
  }

  @Test
  void the_examples_have_the_heights_in_the_table() throws IOException {
    var table = new StringBuilder("80x24 120x40  rows of each message in messages.json\n");
    for (JsonNode example : examples) {
      int small = checked(text(example), 80, 24).size();
      int large = checked(text(example), 120, 40).size();
      table.append("%5d %6d  %s\n".formatted(small, large, example.path("name").asText()));
    }
    if (Boolean.getBoolean("dchat.golden.write")) {
      Files.writeString(HEIGHTS, table);
    }
    assertThat(table).hasToString(Files.readString(HEIGHTS));
  }

  @Tag("gate")
  @Test
  void combinations_keep_their_opening_and_closing_sentences() {
    var random = new Random(1);
    for (int round = 0; round < 60; round++) {
      String parts =
          random
              .ints(2 + random.nextInt(4), 0, examples.size())
              .mapToObj(at -> text(examples.get(at)))
              .collect(Collectors.joining("\n"));
      String text = "This is what I found.\n" + parts + "\nWhat do you think?";
      List<String> rows = round % 2 == 0 ? checked(text, 80, 24) : checked(text, 120, 40);
      assertThat(rows.subList(0, 2))
          .as("round %d", round)
          .anyMatch(row -> row.endsWith("This is what I found."));
      assertThat(rows.getLast()).as("round %d", round).endsWith("What do you think?");
    }
  }

  @Test
  void a_message_that_fits_the_screen_stays_whole_and_otherwise_its_code_goes_first() {
    String block = "```\n" + "code\n".repeat(14) + "```\n";
    String text = "Before:\n" + block + "After:\n" + block + "Better?";
    assertThat(checked(text, 120, 40)).hasSize(31);
    assertThat(String.join("\n", checked(text, 80, 24)))
        .containsSubsequence("Before:", "more lines", "After:", "more lines", "Better?");
  }

  @Test
  void a_long_action_is_folded_too() {
    assertThat(checked("* bob " + "waves ".repeat(900), 80, 24)).hasSize(12);
  }

  @Test
  void a_mention_in_an_action_is_compared_whole() {
    String lines = "\nx".repeat(30);
    String text = "* bob" + lines + "\nthanks @ann.lee" + lines + "\nasks @ann." + lines;
    assertThat(String.join("\n", checked(text, 80, 24))).contains("asks").doesNotContain("thanks");
  }

  @Test
  void a_wrapped_sentence_keeps_the_row_before_its_mention() {
    String lines = "x\n".repeat(30);
    String text = lines + "Restart " + "it ".repeat(16) + "@ann\n" + lines;
    assertThat(checked(text, 80, 24))
        .anyMatch(row -> row.contains("Restart") && !row.contains("@ann"));
  }

  @Test
  void an_expanded_message_opens_at_its_beginning_and_folds_from_its_middle() {
    TestClient c = showing("first\n" + "line\n".repeat(200) + "last", 80, 24);
    c.said("bob", "general", "later").said("bob", "general", "latest");
    assertThat(c.press(Key.control('x')).type("k").type("k").type("v").screen()).contains("first");
    c.press(Key.Name.ESCAPE).press(Key.Name.PAGE_DOWN).press(Key.Name.PAGE_DOWN);
    assertThat(toggled(c).screen()).containsSubsequence("first", "more lines", "last");
  }

  @Test
  void a_long_message_with_a_text_file_can_be_folded_again() {
    var file = new SharedFile("f1", "log.txt", "text/plain", 10, 0, 0);
    var details = MessageDetails.answering(Optional.empty(), List.of(file));
    TestClient c =
        TestClient.live(80, 24).stream(
            new StreamEvent.Happened(message("line\n".repeat(40), details)));
    List<String> folded = rows(c);
    assertThat(rows(toggled(c))).hasSizeGreaterThan(40);
    assertThat(rows(toggled(c))).isEqualTo(folded);
  }

  @Test
  void a_search_shows_and_marks_its_match_anywhere_in_a_message() {
    var random = new Random(2);
    for (JsonNode example : examples) {
      String plain = text(example);
      int at = plain.indexOf(plain.contains(" ") ? ' ' : ',', random.nextInt(plain.length())) + 1;
      if (at == 0) {
        continue;
      }
      String text = plain.substring(0, at) + "Ж " + plain.substring(at);
      TestClient c = showing(text, 80, 24).enter("/search Ж");
      var matches = new Matches(List.of(new Matches.Range(at, at + 1)), List.of());
      var results =
          new SearchResults(
              List.of(message(text)),
              Optional.empty(),
              Map.of(1L, matches),
              Optional.empty(),
              false);
      c.answerLast(Request.Search.class, new Outcome.Done<>(results)).press(Key.Name.ENTER);
      Frame frame = c.view.draw(c.model);
      assertThat(IntStream.range(0, frame.rows()))
          .as(example.path("name").asText())
          .anyMatch(
              row ->
                  frame.row(row).contains("Ж")
                      && Tones.of(frame, row).indexOf(Tone.MATCH.letter()) >= 0);
      if (c.model.pane().anchor().isPresent()) {
        assertThat(c.screen()).contains("Alt-r jumps back");
      }
    }
  }

  @Test
  void a_copy_of_a_folded_message_is_its_source() {
    List<Cmd.Copy> expected = new ArrayList<>();
    List<Cmd.Copy> copied = new ArrayList<>();
    for (JsonNode example : examples) {
      TestClient c = showing(text(example), 80, 24).press(Key.control('x')).type("y");
      expected.add(new Cmd.Copy(text(example)));
      copied.addAll(c.requested(Cmd.Copy.class));
      assertThat(c.press(Key.control('x')).type("a").model.pane().mode().toString())
          .contains(text(example));
    }
    assertThat(copied).isEqualTo(expected);
  }

  @Test
  void a_search_marks_its_match_in_an_action() {
    String text = "* bob waves\nat Ж";
    TestClient c = showing(text, 80, 24).enter("/search Ж");
    var matches = new Matches(List.of(new Matches.Range(15, 16)), List.of());
    var results =
        new SearchResults(
            List.of(message(text)), Optional.empty(), Map.of(1L, matches), Optional.empty(), false);
    c.answerLast(Request.Search.class, new Outcome.Done<>(results)).press(Key.Name.ENTER);
    Frame frame = c.view.draw(c.model);
    assertThat(IntStream.range(0, frame.rows()))
        .anyMatch(
            row ->
                frame.row(row).contains("at Ж")
                    && Tones.of(frame, row).indexOf(Tone.MATCH.letter()) >= 0);
  }
}
