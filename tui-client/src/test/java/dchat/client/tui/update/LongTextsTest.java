package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.Command;
import dchat.client.fake.Examples;
import dchat.client.text.Excerpts;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import dchat.client.tui.text.LongText;
import dchat.client.unicode.Sanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A file notifies nobody, unless its sender chooses to. The browser has the same tests. */
class LongTextsTest {
  private static final Pattern MENTION =
      Pattern.compile(
          "(?<=(?<!\\w)@)(?:ann|omar|eva|tom|oncall|here)\\b|^(?:ann|omar|eva|tom)(?=[:,])");

  private static final String NAMED = "copied a file\n".repeat(1_400) + "cc @omar, @nobody";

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
    String paste = joined(example.path("paste"));
    String message = example.path("message").asText();
    String offered = example.path("offered").asText();
    String silent = example.path("silent").asText();
    for (String answer : offered.isEmpty() ? List.of("y") : List.of("y", "f")) {
      TestClient c = member();
      String after = example.path("after").asText();
      c.type(example.path("before").asText() + after);
      after.chars().forEach(any -> c.press(Key.Name.LEFT));

      c.send(new Msg.Pasted(paste));
      if (example.has("unanswered")) {
        c.answerLast(Request.Reach.class, new Outcome.Unavailable<>("no answer"));
      } else if (!c.requests(Request.Reach.class).isEmpty()) {
        lookUp(c);
      }
      assertThat(after("The file mentions", c)).isEqualTo(offered);
      assertThat(after("The file won't notify", c)).isEqualTo(silent);
      assertThat(c.screen())
          .contains(
              offered.isEmpty()
                  ? "too long for a message; send the long part as a file? y/n"
                  : "y notifies " + offered.split(",")[0]);
      c.enter(answer);

      assertThat(lastText(c))
          .isEqualTo("y".equals(answer) ? example.path("notifying").asText(message) : message);
      String file = c.requested(Cmd.UploadText.class).getLast().text();
      assertThat(file.equals(paste)).as("the file is the paste").isTrue();
    }
    if (example.has("piped")) {
      assertThat(Excerpts.outerLines(Sanitizer.sendable(paste).stripTrailing()))
          .as("dchat send")
          .isEqualTo(example.path("piped").asText());
    }
  }

  @Test
  void the_offer_shows_what_the_message_will_say() {
    String paste = "Hi Bob,\nwhy does this fail?\n" + "12:00:01 INFO ok\n".repeat(1000);
    assertThat(member().send(new Msg.Pasted(paste)).screen())
        .contains("The message will say: \"Hi Bob,\"");
    assertThat(member().send(new Msg.Pasted("x".repeat(17_000))).screen())
        .contains("The message will have no text.");
  }

  private static TestClient member() {
    TestClient c = TestClient.live(80, 24, "ops");
    c.signedIn(new Session("ann", "token", Optional.empty()));
    return c;
  }

  private static TestClient lookUp(TestClient c) {
    List<String> names = notified(c.requests(Request.Reach.class).getLast().text());
    Audience audience =
        new Audience(0, List.of(), List.of(), List.of(), names, List.of(), List.of());
    return c.answerLast(Request.Reach.class, new Outcome.Done<>(audience));
  }

  /** Returns the rest of the sentence above the question that begins with these words. */
  private static String after(String words, TestClient c) {
    return c.model.chat().shown().lines().stream()
        .flatMap(line -> Pattern.compile(words + " (.*?)\\.").matcher(line.text()).results())
        .map(found -> found.group(1))
        .collect(Collectors.joining());
  }

  private static String lastText(TestClient c) {
    return ((Command.Say) c.model.outbox().pending().getLast().command()).text();
  }

  /** A piece is a text, or a text and how often it is repeated. */
  private static String joined(JsonNode pieces) {
    return pieces
        .valueStream()
        .map(one -> one.isArray() ? one.get(0).asText().repeat(one.get(1).asInt()) : one.asText())
        .collect(Collectors.joining());
  }

  @Test
  void a_yes_before_the_names_are_shown_sends_nothing() {
    TestClient c = member().send(new Msg.Pasted(NAMED)).enter("y");
    assertThat(c.model.outbox().pending()).isEmpty();
    assertThat(lookUp(c).screen())
        .contains("send as a file? y notifies @omar, f doesn't, n cancels");
    assertThat(lastText(c.enter("y"))).isEqualTo("copied a file\ncc @omar, @nobody");
  }

  @Test
  void enter_alone_cancels_and_a_late_answer_asks_nothing() {
    TestClient c = lookUp(member().send(new Msg.Pasted(NAMED)).enter(""));
    assertThat(c.model.outbox().pending()).isEmpty();
    assertThat(c.model.pane().mode()).isInstanceOf(Mode.Typing.class);
    assertThat(c.model.pane().editor().text()).isEqualTo(NAMED);
  }

  @Test
  void the_offer_names_those_whom_a_pasted_first_line_mentions() {
    TestClient c = member().send(new Msg.Pasted("@here old\n" + "copied\n".repeat(3_000)));
    assertThat(c.screen()).contains("The message mentions @here.");
  }

  @Test
  void names_that_no_message_could_hold_are_listed_as_silent() {
    String names =
        IntStream.range(0, 3_000).mapToObj(i -> "@user" + i).collect(Collectors.joining("\n"));
    LongText.Offer offer = LongText.pasted("see", names, "").offer(Optional.empty());
    assertThat(offer.people()).isEmpty();
    assertThat(offer.silent()).hasSize(3_000);
    assertThat(offer.message()).isEqualTo("see");
  }

  @Test
  void a_guest_is_warned_if_splitting_would_cut_a_mention() {
    TestClient c = TestClient.live(80, 24, "ops");
    c.send(new Msg.Pasted("x".repeat(4_092) + " @omar " + "x".repeat(13_000)));
    assertThat(c.screen()).contains("messages? It won't notify @omar. y/n");
  }

  @Test
  void a_long_text_loses_nothing_and_notifies_only_those_who_stay_in_its_message_or_were_chosen() {
    for (int i = 0; i < messages.size(); i++) {
      String text = messages.get(i).path("text").asText();
      String filler = FILLERS.get(i % FILLERS.size());
      assertInvariant(
          i % 2 == 0 ? text + "\n" + filler : filler + "\n" + text,
          messages.get(i).path("name").asText());
    }
  }

  @Test
  void so_do_combinations_of_the_example_messages() {
    for (int seed = 1; seed <= 15; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder();
      while (!LongText.isTooLong(text.toString())) {
        String next = messages.get(random.nextInt(messages.size())).path("text").asText();
        boolean keepsLines = next.contains("```") || random.nextInt(3) > 0;
        text.append(keepsLines ? next : next.replace('\n', ' ')).append('\n');
      }
      assertInvariant(text.toString(), "seed " + seed);
    }
  }

  private static void assertInvariant(String text, String name) {
    assertThat(notified(Excerpts.outerLines(text))).as(name).isSubsetOf(notified(text));
    assertThat(LongText.pasted("Look:", text, "").message()).isEqualTo("Look:");
    for (LongText parts :
        List.of(
            LongText.of(text), LongText.pasted("", text, ""), LongText.pasted("Look:", text, ""))) {
      LongText.Offer offer =
          parts.offer(Optional.of(notified(Excerpts.marked(parts.candidates()))));
      List<String> names = new ArrayList<>(notified(parts.message()));
      offer.people().forEach(one -> names.add(one.name()));
      assertThat(offer.people()).as(name).noneMatch(Excerpts.Mention::isEverybody);
      assertThat(notified(offer.message())).as(name).containsExactlyInAnyOrderElementsOf(names);
      offer.silent().forEach(one -> names.add(one.name()));
      String written = parts.message().startsWith("Look:") ? "Look:\n" + text : text;
      assertThat(names).as(name).containsExactlyInAnyOrderElementsOf(notified(written));
      assertThat(LongText.isTooLong(offer.message())).as(name).isFalse();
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
  private static List<String> notified(String text) {
    String prose = text.replaceAll("(?s)(`{3,}).+?\\1|`[^`\n]+`|https:\\S+", " ");
    return MENTION
        .matcher(prose.toLowerCase(Locale.ROOT))
        .results()
        .map(MatchResult::group)
        .distinct()
        .toList();
  }
}
