package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.compat.PromisedInterface;
import dchat.http.HttpFixture.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Clients of earlier releases show every reply as an ordinary message. The same conversation is
 * held twice, with and without a thread, and both must look alike in the fields that those clients
 * know.
 */
class PromisedRepliesTest extends HttpTest {
  private static final Set<String> KNOWN = PromisedInterface.groups("fields").get("Event");
  private static final List<String> CONVERSATIONS = List.of("/v1/rooms/general", "/v1/dms/bob");
  private static final String PLAIN = "plain-";
  private static final String THREADED = "threaded-";

  /** Three messages, an edit and two deletions. */
  private static final int EVENTS = 6;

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
        converse(conversation, PLAIN);
        converse(conversation, THREADED);
      }
      while (live.size() < 2 * CONVERSATIONS.size() * EVENTS) {
        EventReader.Event event = stream.nextChange();
        if (event.data().has("type")) {
          assertThat(event.type()).isEqualTo(event.data().path("type").asText());
          live.add(event.data());
        }
      }
    }

    assertAlike(live);
    List<JsonNode> resumed = new ArrayList<>(ann.eventsAfter(0));
    // A deleted direct root keeps its place in the stream. Its deletion follows, and removes it.
    resumed.remove(firstAbout(resumed, PLAIN + "bob0"));
    JsonNode root = firstAbout(resumed, THREADED + "bob0");
    assertThat(root.toString()).contains("\"text\":\"\",\"deleted\":true");
    resumed.remove(root);
    assertAlike(resumed);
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

  private void converse(String conversation, String kind) {
    String prefix = kind + conversation.substring(conversation.lastIndexOf('/') + 1);
    String path = conversation + "/messages/" + prefix;
    String thread = THREADED.equals(kind) ? ",\"thread\":\"" + prefix + "0\"" : "";
    done(ann.put(path + 0, "{\"text\":\"question\"}"));
    done(ann.put(path + 1, "{\"text\":\"first\"" + thread + "}"));
    done(ann.put(path + 2, "{\"text\":\"second\",\"replyTo\":\"" + prefix + "1\"" + thread + "}"));
    done(ann.patch(path + 2, "{\"text\":\"better\"}"));
    done(ann.delete(path + 1));
    done(ann.delete(path + 0));
  }

  private static JsonNode firstAbout(List<JsonNode> events, String id) {
    return events.stream().filter(event -> event.toString().contains(id)).findFirst().orElseThrow();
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
