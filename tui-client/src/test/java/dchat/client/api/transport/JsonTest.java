package dchat.client.api.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.client.api.ConversationId;
import dchat.client.api.events.EventDecoder;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.EventJson;
import dchat.client.api.messages.MessageDetails;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonTest {
  private static JsonNode tree(String json) {
    return Json.tree(json).orElseThrow();
  }

  private static Optional<String> talk(String json, String me) {
    return EventJson.event(tree(json), me).map(event -> event.conversation().key());
  }

  @Test
  void a_direct_message_belongs_to_the_conversation_with_the_other_person() {
    String sent =
        """
        {"type":"dm","index":7,"id":"m1","from":"ann","to":"bob","text":"psst",
         "at":"2026-11-20T14:00:00Z"}
        """;
    assertThat(talk(sent, "ann")).contains("@bob");
    assertThat(talk(sent, "bob")).contains("@ann");
    assertThat(EventJson.event(tree(sent), "bob"))
        .get()
        .returns(ChatEvent.Type.CHAT, ChatEvent::type)
        .returns("ann", ChatEvent::user)
        .returns(ChatEvent.Standing.MEMBER, ChatEvent::standing);
  }

  @Test
  void a_change_of_a_message_is_the_same_in_rooms_and_between_two_people() {
    String edit = "{\"type\":\"%s\",\"index\":8,\"message\":\"m1\",\"text\":\"better\",%s}";
    for (String json :
        List.of(
            edit.formatted("message_edit", "\"user\":\"ann\",\"room\":\"ops\""),
            edit.formatted("dm_edit", "\"from\":\"ann\",\"to\":\"bob\""))) {
      assertThat(EventJson.event(tree(json), "ann"))
          .get()
          .returns(ChatEvent.Type.MESSAGE_EDIT, ChatEvent::type)
          .returns("m1", ChatEvent::id)
          .returns("better", ChatEvent::text);
    }
  }

  @Test
  void changed_flags_are_merged_into_the_message() {
    String message =
        "{\"type\":\"chat\",\"index\":7,\"id\":\"m1\",\"room\":\"ops\",\"pinned\":true}";
    String change =
        """
        {"type":"message_change","index":8,"message":"m1","changes":{"pinned":false},"room":"ops",
         "id":"change-8","member":true}
        """;
    MessageDetails before = EventJson.event(tree(message), "").orElseThrow().details();
    ChatEvent changed = EventJson.event(tree(change), "").orElseThrow();
    assertThat(before.is("pinned")).isTrue();
    assertThat(changed.id()).isEqualTo("m1");
    assertThat(changed.details().flags()).isEqualTo(Map.of("pinned", false));
    assertThat(before.flagged(changed.details().flags()).is("pinned")).isFalse();
  }

  @Test
  void an_event_of_a_later_version_is_unknown() {
    assertThat(EventJson.event(tree("{\"type\":\"poll\",\"index\":9,\"room\":\"ops\"}"), ""))
        .isEmpty();
    assertThat(EventJson.event(tree("{\"index\":9,\"room\":\"ops\"}"), "")).isEmpty();
  }

  @Test
  void a_person_with_the_name_of_a_deleted_account_has_own_unread_messages() {
    String snapshot =
        """
        {"cursor":9,"unread":{"rooms":[{"room":"ops","unreadIndexes":[4]}],"dms":[
          {"user":"bob","unreadIndexes":[5,6,7]},{"user":"bob","gone":true}]}}
        """;
    var entries = EventDecoder.snapshot(tree(snapshot)).unread().orElseThrow().entries();
    assertThat(entries).containsOnlyKeys(ConversationId.room("ops"), ConversationId.direct("bob"));
    assertThat(entries.get(ConversationId.room("ops")).unread().messageCount()).isOne();
    assertThat(entries.get(ConversationId.direct("bob")).unread().messageCount()).isEqualTo(3);
  }

  @Test
  void a_group_is_named_after_the_others() {
    String group = "\"participants\":[\"ann\",\"Bob\",\"carl\"]}";
    String message = "{\"index\":1,\"type\":\"dm\",\"from\":\"carl\",\"to\":\"ann,Bob\"," + group;
    assertThat(talk(message, "ann")).contains("@Bob,carl");
    assertThat(talk(message, "carl")).contains("@ann,Bob");
    assertThat(EventDecoder.typing(tree("{\"user\":\"carl\"," + group), "Bob"))
        .isEqualTo(
            new StreamEvent.Typing("carl", ConversationId.direct("ann,carl"), Optional.empty()));
  }

  @Test
  void only_renaming_and_archiving_are_shown_of_the_changes_of_a_room() {
    String change = "{\"index\":1,\"type\":\"room_change\",\"room\":\"sre\",\"member\":true";
    assertThat(EventJson.event(tree(change + "}"), "")).isEmpty();
    assertThat(EventJson.event(tree(change + ",\"renamedFrom\":\"ops\",\"archived\":false}"), ""))
        .map(ChatEvent::deed)
        .contains("renamed the room from #ops and unarchived the room");
  }
}
