package dchat.client.api.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.common.ClusterStatus;
import dchat.client.api.events.EventDecoder;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.EventJson;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.rooms.Room;
import dchat.client.fake.Examples;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client understands what nodes send. */
class ExamplesTest {
  private static final String CODES = "\u001b\u009b\u202e";

  @ParameterizedTest
  @CsvSource({
    "chat, ops, wrote: second",
    "room_add, ops, created the room",
    "room_delete, ops, deleted the room",
    "room_topic, ops, set the topic: what breaks",
    "message_delete, ops, deleted a message",
    "message_edit, ops, edited: first",
    "message_change, @ann, marked a message as pinned",
    "reaction_add, ops, reacted with 👎",
    "reaction_delete, ops, removed the reaction 👎",
    "dm, @ann, wrote: second",
    "dm_delete, @ann, deleted a message",
    "dm_edit, @ann, edited: first",
    "dm_reaction_add, @ann, reacted with 👎",
    "dm_reaction_delete, @ann, removed the reaction 👎",
  })
  void events(String type, String talk, String deed) {
    ChatEvent event = EventJson.event(Examples.event(type), "bob").orElseThrow();
    assertThat(event.user()).isEqualTo("ann");
    assertThat(event.conversation().key()).isEqualTo(talk);
    assertThat(event.deed()).isEqualTo(deed);
    assertThat(event.id()).isNotBlank();
    assertThat(event.standing()).isEqualTo(ChatEvent.Standing.MEMBER);
  }

  @Test
  void a_message_with_everything() {
    StreamEvent.Snapshot snapshot = EventDecoder.snapshot(Examples.event("snapshot"));
    assertThat(snapshot.rooms()).extracting(Room::topic).containsExactly("", "what breaks");
    assertThat(snapshot.unread().orElseThrow().entries())
        .containsOnlyKeys(
            ConversationId.GENERAL, ConversationId.room("ops"), ConversationId.direct("ann"));
    Map<String, ChatEvent> lines = new HashMap<>();
    snapshot.lines().forEach(line -> lines.put(line.text(), line));
    assertThat(lines.get("bye").standing()).isEqualTo(ChatEvent.Standing.GONE);
    assertThat(lines.get("").isTakenBack()).isTrue();
    MessageDetails first = lines.get("first").details();
    assertThat(first.is("pinned") && first.is(MessageDetails.EDITED)).isTrue();
    assertThat(first.reactions()).containsOnlyKeys("👍");
    MessageDetails second = lines.get("second").details();
    assertThat(second.answered()).hasValue(new MessageDetails.Quote("m1", "ann", "first"));
    assertThat(second.files()).extracting(SharedFile::name).containsExactly("log.txt");
  }

  @Test
  void no_string_of_a_node_brings_a_control_character_along() {
    JsonNode snapshot = spoiled(Examples.event("snapshot"));
    List<ChatEvent> lines = EventDecoder.snapshot(snapshot).lines();
    List<SharedFile> files =
        lines.stream().flatMap(line -> line.details().files().stream()).toList();
    assertThat(files)
        .as("scripts get the name itself")
        .singleElement()
        .returns("log.txt" + CODES, SharedFile::name);
    List<Object> read =
        List.of(
            EventDecoder.snapshot(snapshot)
                .toString()
                .replace("log.txt" + CODES, files.getFirst().label()),
            EventJson.event(spoiled(Examples.event("message_change")), "bob").orElseThrow(),
            EventJson.event(spoiled(Examples.event("reaction_add")), "bob").orElseThrow(),
            EventDecoder.heartbeat(spoiled(Examples.event("cluster"))),
            StateRequest.status(spoiled(Examples.answer("cluster"))),
            new Problem(400, spoiled(Json.object().put("detail", "no"))).detail(""),
            Failures.describe(new IOException("Invalid status line: " + CODES)));
    assertThat(read)
        .allSatisfy(one -> assertThat(one).asString().doesNotContainPattern("[\\p{Cc}\\p{Cf}]"));
  }

  /** Adds control characters to each string, and to the names of reactions and changed flags. */
  private static JsonNode spoiled(JsonNode example) {
    String json =
        example
            .toString()
            .replaceAll("(?<=[:,\\[]\"[^\"]{1,80})\"(?=[,}\\]])", "@CODES@\"")
            .replaceAll("\"(👍|pinned)\":", "\"$1@CODES@\":");
    return Json.tree(json.replace("@CODES@", "\\u001b\\u009b\\u202e")).orElseThrow();
  }

  @Test
  void a_message_of_invisible_characters_does_not_look_deleted() {
    ChatEvent event = EventJson.event(Examples.event("chat").put("text", CODES), "").orElseThrow();
    assertThat(event.isTakenBack()).isFalse();
  }

  @Test
  void the_state_of_the_cluster() {
    assertThat(EventDecoder.heartbeat(Examples.event("cluster")).leader()).hasValue("node0");
    ClusterStatus status = StateRequest.status(Examples.answer("cluster"));
    assertThat(status.leader()).isEqualTo(Optional.of("node0"));
    assertThat(status.members()).extracting(ClusterStatus.Member::id).contains("node1");
  }
}
