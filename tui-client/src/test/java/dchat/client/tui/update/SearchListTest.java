package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Library;
import dchat.client.api.messages.SearchResults;
import dchat.client.api.transport.Json;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SearchListTest {
  private final TestClient c =
      TestClient.live(80, 24).signedIn(new Session("ann", "token")).connect().enter("/search fish");

  private TestClient found(Optional<String> older, Integer... indexes) {
    List<ChatEvent> hits =
        Stream.of(indexes)
            .map(
                i ->
                    new ChatEvent(
                        i,
                        ChatEvent.Type.CHAT,
                        "bob",
                        "fish " + i,
                        ConversationId.GENERAL,
                        "m" + i,
                        TestClient.START))
            .toList();
    return c.answerLast(
        Request.Search.class,
        new Outcome.Done<>(new SearchResults(hits, Optional.empty(), Map.of(), older, false)));
  }

  @Test
  void the_reader_returns_to_the_same_result_on_a_later_page() {
    found(Optional.of("next"), 9, 8).press(Key.Name.DOWN);
    found(Optional.empty(), 7, 6).press(Key.Name.DOWN).press(Key.Name.ENTER).press(Key.alt("/"));
    found(Optional.of("next"), 9);
    assertThat(found(Optional.empty(), 7, 6).screen()).contains("fish 9").doesNotContain("fish 8");
    assertThat(c.press(Key.Name.ENTER).model.pane().chosen()).hasValue(7);
    assertThat(c.signedIn(new Session("eve", "other")).enter("/search").lastNote())
        .startsWith("add words");
  }

  @Test
  void a_list_that_no_node_answered_is_requested_again_but_a_refused_one_is_not() {
    c.answerLast(Request.Search.class, new Outcome.Unavailable<>("timeout"))
        .pass(Duration.ofSeconds(3));
    c.answerLast(Request.Search.class, new Outcome.Rejected<>("bad", "no"))
        .pass(Duration.ofSeconds(3));
    assertThat(c.requests(Request.Search.class)).hasSize(2);
  }

  @Test
  void a_search_that_stopped_early_says_so_and_goes_on_when_the_reader_asks() {
    var stopped = Json.object().put("more", true).put("prev", "next").put("stoppedEarly", true);
    c.answerLast(Request.Search.class, new Outcome.Done<>(Library.results(stopped, "ann")));
    assertThat(c.pass(Duration.ofSeconds(3)).screen())
        .contains("0 found so far", "Down searches older messages")
        .doesNotContain("nothing found");
    assertThat(c.requests(Request.Search.class)).hasSize(1);
    assertThat(c.press(Key.Name.DOWN).requests(Request.Search.class).getLast().cursor())
        .contains("next");
    assertThat(found(Optional.empty(), 7).screen()).contains("fish 7").doesNotContain("so far");
  }
}
