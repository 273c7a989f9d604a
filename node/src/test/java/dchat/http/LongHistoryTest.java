package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.ChatCommand;
import dchat.http.HttpFixture.Reply;
import dchat.presence.ActiveUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Messages so long that a page has fewer of them than were requested. */
@Tag("gate")
class LongHistoryTest extends HttpTest {
  private static final int LONG_LINES = 100;
  private static final int LINES = 120;
  private static final List<String> ALL = IntStream.range(0, LINES).mapToObj(i -> "m" + i).toList();

  @BeforeEach
  void open() throws Exception {
    start("events.ring-events = 1");
    for (int i = 0; i < LINES; i++) {
      String text = i < LONG_LINES ? "word " + "x".repeat(4_091) : "word";
      node.apply(new ChatCommand.Chat("m" + i, "user" + i, text, "general"));
    }
  }

  @Test
  void the_whole_history_is_streamed() {
    assertThat(ids(node.get("/messages").json())).isEqualTo(ALL);
    assertThat(ids(node.get("/messages?room=general&limit=110").json()))
        .isEqualTo(ALL.subList(0, 110));
  }

  @Test
  void paging_reaches_both_ends() {
    List<String> backwards = new ArrayList<>();
    String path = "/v1/rooms/general/messages?limit=120";
    JsonNode page = page(path);
    backwards.addAll(ids(page.path("messages")));
    while (page.path("more").asBoolean()) {
      page = page(path + "&before=" + page.path("prev").asText());
      backwards.addAll(0, ids(page.path("messages")));
    }
    assertThat(page.path("prev").isNull()).isTrue();
    assertThat(backwards).isEqualTo(ALL);

    List<String> forwards = new ArrayList<>(ids(page.path("messages")));
    do {
      page = page(path + "&after=" + page.path("next").asText());
      forwards.addAll(ids(page.path("messages")));
    } while (page.path("more").asBoolean());
    assertThat(forwards).isEqualTo(ALL);
  }

  @Test
  void a_search_finds_every_message_newest_first() {
    node.awaitIndexed();
    String path = "/v1/search?q=word&limit=100";
    JsonNode page = page(path);
    List<String> found = new ArrayList<>(ids(page.path("messages")));
    assertThat(found).hasSize(100);
    while (page.path("more").asBoolean()) {
      page = page(path + "&before=" + page.path("prev").asText());
      found.addAll(ids(page.path("messages")));
    }
    assertThat(page.path("prev").isNull()).isTrue();
    assertThat(found.reversed()).isEqualTo(ALL);
  }

  @Test
  void an_event_stream_that_resumes_at_the_beginning_gets_every_message() throws Exception {
    try (EventReader stream = node.events("/v1/events?after=0")) {
      for (String id : ALL) {
        assertThat(stream.nextChange().data().path("id").asText()).isEqualTo(id);
      }
    }
  }

  @Test
  void a_node_that_starts_knows_everyone_who_posted() {
    assertThat(new ActiveUsers(node.queries).since(0))
        .extracting(ActiveUsers.Speaker::name)
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, LINES).mapToObj(i -> "user" + i).toList());
  }

  private JsonNode page(String path) {
    Reply reply = node.get(path);
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return reply.json();
  }

  private static List<String> ids(JsonNode messages) {
    return messages.findValuesAsText("id");
  }
}
