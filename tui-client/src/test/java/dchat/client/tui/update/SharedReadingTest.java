package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.messages.Cause;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Msg;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Runs the cases of places.json and next-unread.json, which the browser shares. */
class SharedReadingTest {
  private static final ConversationId OPS = ConversationId.room("ops");

  @TestFactory
  Stream<DynamicTest> a_conversation_opens_where_the_table_says() {
    return tests(Examples.places(), one -> new Visit().check(one));
  }

  @TestFactory
  Stream<DynamicTest> next_unread_visits_conversations_in_the_order_of_the_table() {
    return tests(Examples.nextUnread(), SharedReadingTest::checkOrder);
  }

  @Test
  void the_count_below_a_place_includes_all_unseen_messages() {
    for (String arrival : List.of("post 80,open", "open,skip 80,go to skipped")) {
      var visit = new Visit();
      Stream.of((arrival + ",leave,post 1,open").split(",")).forEach(visit::perform);
      assertThat(visit.ann.c.screen())
          .contains("v %d more below".formatted(281 - visit.shown().getLast()));
    }
  }

  @Test
  void going_back_from_the_end_does_not_count_what_was_read_there() {
    var visit = new Visit();
    Stream.of("open,up,up,note,leave,post 3,open,back".split(",")).forEach(visit::perform);
    assertThat(visit.shown()).startsWith(visit.place.getFirst());
    assertThat(visit.ann.c.screen()).doesNotContain("3 more below");
  }

  private static Stream<DynamicTest> tests(JsonNode table, Consumer<JsonNode> check) {
    return table
        .path("cases")
        .valueStream()
        .map(one -> dynamicTest(one.path("name").asText(), () -> check.accept(one)));
  }

  private static void checkOrder(JsonNode example) {
    Account ann = new Account(80, 24, "a", "b", "c");
    for (JsonNode step : example.path("steps")) {
      String[] words = step.asText().replace("#", "").split(" ");
      switch (words[1]) {
        case "mute" -> ann.levels.put(words[0], "muted");
        case "mention" -> ann.mention(words[0], "@ann");
        case "text" -> ann.chatter(words[0], 1);
        case "screens" -> ann.chatter(words[0], 60);
        default -> throw new AssertionError("unknown step " + step);
      }
    }
    ann.connect();
    for (JsonNode visit : example.path("visits")) {
      assertThat(ann.press(Key.Name.F4).c.current()).isEqualTo(visit.asText().replace("#", ""));
    }
    assertThat(List.of("a", "b", "c")).allMatch(room -> ann.badge(room) == 0);
  }

  /** One case of places.json. Message 20 is an old mention, so Activity leads to it. */
  private static final class Visit {
    private final Account ann = new Account(80, 24, "ops");
    private final List<Long> indexes = new ArrayList<>(List.of(0L));
    private List<Integer> place = List.of();
    private int mentions = 1;

    Visit() {
      post(19, Optional.empty());
      post(1, Optional.of(Cause.MENTION));
      post(180, Optional.empty());
      ann.markers.put("ops", indexes.getLast());
      ann.connect();
    }

    private void post(int count, Optional<Cause> cause) {
      for (int i = 0; i < count; i++) {
        String text = "line " + indexes.size() + "." + (cause.isPresent() ? " @ann" : "");
        indexes.add(ann.post("ops", text, cause));
      }
    }

    private List<Integer> shown() {
      return Pattern.compile("line (\\d+)\\.")
          .matcher(ann.c.screen())
          .results()
          .map(found -> Integer.valueOf(found.group(1)))
          .toList();
    }

    void check(JsonNode example) {
      example.path("steps").forEach(step -> perform(step.asText()));
      int read = (int) indexes.stream().filter(index -> index <= ann.marker(OPS)).count();
      perform("open");
      switch (example.path("opens").asText()) {
        case "end" -> assertThat(shown()).endsWith(indexes.size() - 1);
        case "place" -> assertThat(shown()).startsWith(place.getFirst());
        case "first unread" -> assertThat(shown()).contains(read);
        default -> assertThat(shown()).contains(example.path("opens").asInt());
      }
      if ("none".equals(example.path("back").asText())) {
        assertThat(ann.c.model.pane().origins()).isEmpty();
      } else if (example.has("back")) {
        ann.c.press(Key.alt("r"));
        ann.settle();
        assertThat(shown()).startsWith(place.getFirst());
      }
    }

    void perform(String step) {
      int number = Integer.parseInt("0" + step.replaceAll("\\D", ""));
      switch (step.replaceAll(" \\d+", "")) {
        case "post" -> post(number, Optional.empty());
        case "mention" -> {
          post(1, Optional.of(Cause.MENTION));
          mentions++;
        }
        case "skip" -> {
          ann.c.send(new Msg.Focused(false)).pass(Duration.ofMinutes(1));
          post(number, Optional.empty());
          ann.press(Key.Name.LEFT);
        }
        case "open" -> ann.enter("/room ops").press(Key.Name.LEFT);
        case "leave" -> ann.enter("/room general");
        case "up" -> ann.press(Key.Name.PAGE_UP);
        case "down" -> ann.press(Key.Name.PAGE_DOWN);
        case "end" -> ann.press(Key.Name.END);
        case "go to skipped" -> ann.c.press(Key.alt("u"));
        case "look up old" -> ann.enter("/activity " + mentions);
        case "look up mention" -> ann.enter("/activity 1");
        case "back" -> ann.c.press(Key.alt("r"));
        case "note" -> place = shown();
        case "send" -> ann.enter("hi");
        case "read" -> ann.enter("/read");
        case "read all" -> ann.enter("/read all");
        case "mute" -> ann.enter("/room ops").enter("/mute").enter("/room general");
        case "read elsewhere" -> ann.move(OPS, indexes.get(number), false);
        case "unread elsewhere" -> ann.move(OPS, indexes.get(number) - 1, true);
        case "disconnect" -> ann.disconnect();
        case "connect" -> ann.connectWithMessages();
        default -> throw new AssertionError("unknown step " + step);
      }
      ann.settle();
    }
  }
}
