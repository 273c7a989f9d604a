package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.http.HttpFixture.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Clients without threads show every reply as an ordinary message. The same conversation is held
 * twice, with and without a thread, and both must look alike in the fields that those clients know.
 */
class PromisedRepliesTest extends HttpTest {
  private static final Set<String> KNOWN =
      Set.of(
          ("at changes deleted editedAt emoji files from gone id imported index member message"
                  + " pinned quote reactions replyTo room text to topic type user")
              .split(" "));
  private static final List<String> CONVERSATIONS = List.of("/v1/rooms/general", "/v1/dms/bob");
  private static final String PLAIN = "plain-";
  private static final String THREADED = "threaded-";

  private Person ann;

  @Test
  void replies_look_like_other_messages_in_streams_snapshots_and_pages() throws Exception {
    var chat = new PopulatedChat(start());
    ann = chat.person("ann");
    chat.person("bob");
    List<JsonNode> live = new ArrayList<>();
    try (EventReader stream = stream()) {
      assertThat(stream.nextChange().type()).isEqualTo("snapshot");
      for (String conversation : CONVERSATIONS) {
        for (String kind : List.of(PLAIN, THREADED)) {
          for (Supplier<Reply> write : writes(conversation, kind)) {
            done(write.get());
            live.add(nextMessageEvent(stream));
          }
        }
      }
    }

    assertAlike(live);
    assertAlike(ann.eventsAfter(0));
    try (EventReader stream = stream()) {
      assertAlike(stream.nextChange().data().path("lines"));
    }
    assertAlike(node.get("/messages").json());
    for (String conversation : CONVERSATIONS) {
      assertAlike(ann.get(conversation + "/messages").json().path("messages"));
    }
  }

  private EventReader stream() throws IOException {
    return node.events("/v1/events", "Authorization", "Bearer " + ann.token());
  }

  private static JsonNode nextMessageEvent(EventReader stream) throws IOException {
    EventReader.Event event = stream.nextChange();
    while (!event.data().has("type")) {
      event = stream.nextChange();
    }
    assertThat(event.type()).isEqualTo(event.data().path("type").asText());
    return event.data();
  }

  /** Returns three messages, an edit and two deletions. */
  private List<Supplier<Reply>> writes(String conversation, String kind) {
    String prefix = kind + conversation.substring(conversation.lastIndexOf('/') + 1);
    String path = conversation + "/messages/" + prefix;
    String thread = THREADED.equals(kind) ? ",\"thread\":\"" + prefix + "0\"" : "";
    return List.of(
        () -> ann.put(path + 0, "{\"text\":\"question\"}"),
        () -> ann.put(path + 1, "{\"text\":\"first\"" + thread + "}"),
        () ->
            ann.put(
                path + 2, "{\"text\":\"second\",\"replyTo\":\"" + prefix + "1\"" + thread + "}"),
        () -> ann.patch(path + 2, "{\"text\":\"better\"}"),
        () -> ann.delete(path + 1),
        () -> ann.delete(path + 0));
  }

  private static void done(Reply reply) {
    assertThat(reply.status()).as(reply.body()).isBetween(200, 201);
  }

  private static void assertAlike(Iterable<JsonNode> events) {
    List<String> replies = seenByOldClient(events, THREADED);
    assertThat(replies).isEqualTo(seenByOldClient(events, PLAIN));
    assertThat(replies).anyMatch(event -> event.contains("\"text\":\"better\""));
    assertThat(events).anyMatch(event -> event.has("thread"));
  }

  /** Returns the events of one kind, without the values that differ between any two messages. */
  private static List<String> seenByOldClient(Iterable<JsonNode> events, String kind) {
    List<String> seen = new ArrayList<>();
    for (JsonNode event : events) {
      if (event.toString().contains(kind)) {
        ObjectNode known = event.<ObjectNode>deepCopy().retain(KNOWN);
        seen.add(
            known
                .toString()
                .replace(kind, "")
                .replaceAll("\"(index|at|editedAt)\":[^,}]+", "$1")
                .replaceAll("\"(delete|change)-\\d+\"", "$1"));
      }
    }
    return seen;
  }
}
