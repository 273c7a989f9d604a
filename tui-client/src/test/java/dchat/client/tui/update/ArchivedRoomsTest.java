package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.messages.SearchResults;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** An archived room leaves the list, can be read, and refuses changes without losing input. */
class ArchivedRoomsTest {
  private static final String READ_ONLY = "is archived and read-only";

  private final TestClient c =
      TestClient.live(80, 24, "ops", "lunch")
          .signedIn(new Session("ann", "token", Optional.of("chat")));

  private static Outcome<Room> found(String name, boolean archived) {
    return new Outcome.Done<>(
        new Room(
            name,
            TestClient.START,
            "what broke",
            List.of(),
            archived,
            Optional.empty(),
            OptionalLong.empty(),
            false));
  }

  private void archive(String room, boolean archived) {
    c.roomChanged(room, "", Map.of("archived", archived));
  }

  @Test
  void a_room_that_is_restored_as_archived_is_not_listed() {
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                1_000,
                ChatEvent.Type.ROOM_ADD,
                "bob",
                "",
                ConversationId.room("old"),
                "room 1000",
                TestClient.START,
                ChatEvent.Standing.MEMBER,
                MessageDetails.NONE.flagged(Map.of("archived", true)))));

    assertThat(c.listed()).containsExactlyInAnyOrder("general", "ops", "lunch");
  }

  @Test
  void the_commands_call_the_api() {
    assertThat(c.enter("/archive").lastNote()).isEqualTo("#general can't be archived");
    assertThat(c.enter("/join ops").enter("/archive lunch").lastNote())
        .contains("unexpected \"lunch\"; use /archive");
    assertThat(c.enter("/unarchive").lastNote()).startsWith("#ops isn't an archived room");
    c.enter("/archive").enter("/archived");
    assertThat(c.actions())
        .containsExactly(RoomCalls.setArchived("ops", true), RoomCalls.listArchived());
    c.enter("/unarchive #old")
        .answer(
            new Request.Api<>(RoomCalls.setArchived("old", false)), Examples.committed(9, false))
        .found(found("old", false));
    assertThat(c.current()).isEqualTo("old");
  }

  @Test
  void a_room_leaves_the_list_and_returns_with_its_topic() {
    archive("ops", true);
    assertThat(c.listed()).containsExactly("general", "lunch");
    archive("ops", false);
    c.found(found("ops", false));
    assertThat(c.listed()).containsExactly("general", "lunch", "ops");
    assertThat(c.enter("/join ops").screen()).contains("what broke", "bob unarchived the room");
  }

  @Test
  void a_draft_stays_and_can_be_sent_after_unarchiving() {
    c.enter("/join ops").type("half");
    archive("ops", true);
    c.press(Key.Name.ENTER);
    assertThat(c.screen()).contains("ARCHIVED, read-only", "[#ops archived] ann> half");
    assertThat(c.sent()).isEmpty();
    c.press(Key.control('n')).snapshotOf().enter("/join ops");
    assertThat(c.screen()).contains("[#ops archived] ann> half");
    archive("ops", false);
    assertThat(c.press(Key.Name.ENTER).sent()).hasSize(1);
  }

  @Test
  void nothing_but_deleting_changes_it() {
    c.said("ann", "ops", "mine").enter("/join ops");
    archive("ops", true);
    for (String command : List.of("/topic x", "/me waves", "/upload a.txt")) {
      assertThat(c.enter(command).lastNote()).as(command).contains(READ_ONLY);
    }
    for (String key : List.of("r", "e", "p", "1", "+")) {
      assertThat(c.enter("/who").press(Key.control('x')).type(key).lastNote())
          .as(key)
          .contains(READ_ONLY);
    }
    assertThat(c.model.outbox().waiting()).isZero();
    assertThat(c.enter("/del").enter("y").sent()).hasSize(1);
  }

  @Test
  void a_search_result_opens_it_until_the_reader_leaves() {
    ConversationId old = ConversationId.room("old");
    ChatEvent hit =
        new ChatEvent(7, ChatEvent.Type.CHAT, "bob", "red fish", old, "m", TestClient.START);
    c.enter("/search fish")
        .answerLast(Request.Search.class, new Outcome.Done<>(new SearchResults(List.of(hit))));
    c.press(Key.Name.ENTER).found(found("old", true));
    c.answer(
            new Request.Page(old, new Part.Around(7), OptionalLong.empty()),
            new Outcome.Done<>(new MessagePage(List.of(hit), false, false)))
        .press(Key.control('x'));
    assertThat(c.screen())
        .contains(
            "ARCHIVED, read-only",
            "o open, c copy, l link, f forward, b later, u unread, d delete, Esc");
    c.press(Key.Name.ESCAPE).enter("/join ops");
    assertThat(c.listed()).doesNotContain("old");
  }

  @Test
  void a_client_that_missed_the_event_finds_out_why_the_room_is_missing() {
    c.enter("/join ops").type("half").snapshotOf().found(found("ops", true));
    assertThat(c.lastNote()).contains(READ_ONLY, "What you typed stays here");
    c.snapshotOf().found(new Outcome.Rejected<>("unknown-room", "no such room"));
    assertThat(c.lastNote()).startsWith("#ops was deleted");
    assertThat(c.model.pane().editor().text()).isEqualTo("half");
  }

  @Test
  void a_late_answer_does_not_undo_a_newer_event() {
    c.enter("/join old");
    Cmd.Query<Room> lookup = c.query(new Request.OneRoom(ConversationId.room("old")));
    archive("old", false);
    c.send(lookup.replied(found("old", true)));
    assertThat(c.screen()).contains("[#old] ann>");
  }

  @Test
  void an_archived_room_that_was_renamed_during_a_gap_is_looked_up_once() {
    c.snapshotOf(
            new Room(
                "ops",
                TestClient.START,
                "",
                List.of(),
                false,
                Optional.empty(),
                OptionalLong.of(5),
                false))
        .enter("/join ops")
        .type("half");
    archive("ops", true);
    c.snapshotOf()
        .found(
            new Outcome.Done<>(
                new Room(
                    "sre",
                    TestClient.START,
                    "",
                    List.of("ops"),
                    true,
                    Optional.empty(),
                    OptionalLong.of(5),
                    false)));
    c.pass(Duration.ofSeconds(5));
    assertThat(c.current()).isEqualTo("sre");
    assertThat(c.requests(Request.OneRoom.class)).hasSize(1);
  }
}
