package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.PaneChanges;
import dchat.client.tui.model.Request;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.text.Mentions;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Rooms and the messages that arrive in them. */
class RoomsTest {
  private final TestClient c = TestClient.live(80, 24, "ops");

  @Test
  void text_typed_in_a_room_that_is_deleted_stays_there_and_goes_nowhere_else() {
    c.enter("/join ops").type("half a ");
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "ops", "", "x");
    assertThat(c.lastNote()).isEqualTo("#ops was deleted by bob. What you typed stays here");
    c.type("line").press(Key.Name.ENTER);
    assertThat(c.model.outbox().pending()).isEmpty();
    assertThat(c.current()).isEqualTo("ops");
    assertThat(c.model.pane().editor().text()).isEqualTo("half a line");

    c.press(Key.control('n'));
    assertThat(c.current()).isEqualTo(Room.GENERAL);
    assertThat(c.model.pane().editor().isEmpty()).isTrue();
    c.press(Key.control('p')).press(Key.control('u')).press(Key.control('p'));
    assertThat(c.model.chat().has(ConversationId.room("ops")))
        .as("without text, it disappears")
        .isFalse();
    c.press(Key.control('y'));
    assertThat(c.model.pane().editor().text()).as("cut text moves along").isEqualTo("half a line");
  }

  @Test
  void a_draft_in_a_deleted_room_is_kept_while_the_reader_is_elsewhere() {
    c.enter("/join ops").type("half a line").press(Key.alt("1"));
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "ops", "", "x");
    assertThat(c.current()).isEqualTo(Room.GENERAL);
    c.press(Key.alt("2"));
    assertThat(c.model.pane().editor().text()).isEqualTo("half a line");
  }

  @Test
  void a_new_room_with_the_name_of_a_deleted_one_gets_none_of_its_text() {
    c.enter("/join ops").type("a secret");
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "ops", "", "x").pass(Duration.ofSeconds(5));
    c.happened(ChatEvent.Type.ROOM_ADD, "eve", "ops", "", "y").press(Key.Name.ENTER);
    assertThat(c.model.outbox().pending()).isEmpty();
    assertThat(c.screen()).contains("#ops (closed)");
    c.commands.clear();
    c.type("!").pass(Duration.ofSeconds(40)).connect("ops");
    assertThat(c.commands)
        .as("nothing is requested for it")
        .allMatch(
            command ->
                command instanceof Cmd.PollHome
                    || command instanceof Cmd.Query<?> query
                        && query.request() instanceof Request.People);
    c.press(Key.control('u')).enter("/topic").enter("/join ops");
    assertThat(c.model.pane().editor().isEmpty()).isTrue();
    assertThat(c.screen()).contains("#ops").doesNotContain("a secret");
  }

  @Test
  void a_reader_who_is_added_to_a_room_again_goes_on_where_they_were() {
    c.signedIn(new Session("ann", "token")).enter("/join ops").type("half a line");
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "ops", "", "room 7");
    assertThat(c.lastNote()).startsWith("#ops is closed: bob removed you");
    c.happened(ChatEvent.Type.ROOM_ADD, "bob", "ops", "", "room 9").press(Key.Name.ENTER);
    assertThat(c.model.outbox().pending())
        .extracting(Pending::command)
        .containsExactly(new Command.Say("id-1", "ann", ConversationId.room("ops"), "half a line"));
  }

  @Test
  void readers_leave_a_room_that_they_have_deleted_themselves() {
    c.enter("/join ops").enter("/delete-room").enter("ops");
    c.happened(ChatEvent.Type.ROOM_DELETE, "ann", "ops", "", "id-1");
    assertThat(c.model.chat().ids()).map(ConversationId::key).containsExactly(Room.GENERAL);
  }

  @Test
  void messages_that_wait_for_a_deleted_room_are_held_back() {
    c.stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(4)));
    c.enter("/join ops").enter("a secret").press(Key.alt("1"));
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "ops", "", "x");
    c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9000")));
    assertThat(c.sent()).isEmpty();
    assertThat(c.screen()).contains("#ops was closed meanwhile");
  }

  @Test
  void the_room_of_the_command_line_is_found_whatever_its_capitals() {
    TestClient start = new TestClient(Optional.of("ann"), 80, 24);
    start.model =
        start.model.chat(
            PaneChanges.entering(
                start.model.chat().withRoom(ConversationId.room("OPS")),
                ConversationId.room("OPS")));
    start.connect("ops");
    assertThat(start.current()).isEqualTo("ops");
    assertThat(start.model.chat().ids()).map(ConversationId::key).containsExactly("general", "ops");
  }

  @Test
  void a_new_room_is_opened_for_its_creator() {
    c.enter("/create lunch");
    assertThat(c.current()).isEqualTo(Room.GENERAL);
    c.happened(ChatEvent.Type.ROOM_ADD, "ann", "lunch", "", "id-1");
    assertThat(c.current()).isEqualTo("lunch");
  }

  @Test
  void a_room_created_by_another_user_only_appears() {
    c.happened(ChatEvent.Type.ROOM_ADD, "bob", "lunch", "", "x");
    assertThat(c.model.chat().ids())
        .map(ConversationId::key)
        .containsExactly("general", "ops", "lunch");
    assertThat(c.current()).isEqualTo(Room.GENERAL);
  }

  @Test
  void plus_and_minus_in_the_list_create_and_delete_rooms() {
    c.press(Key.Name.TAB).type("+").enter("lunch");
    assertThat(c.model.outbox().pending().getFirst().command())
        .isEqualTo(new Command.AddRoom("id-1", "ann", ConversationId.room("lunch")));
    c.answered("id-1", Examples.committed(5, false));
    assertThat(c.current()).isEqualTo("lunch");

    c.press(Key.Name.TAB).type("-");
    assertThat(c.screen()).contains("delete #lunch for everyone? Type its name:");
    c.enter("lunch");
    assertThat(c.model.outbox().pending().getFirst().command())
        .isEqualTo(Command.Change.deleteRoom("id-2", "ann", ConversationId.room("lunch")));
  }

  @Test
  void deleting_a_room_needs_its_name_as_confirmation() {
    c.type("/del").press(Key.Name.TAB).press(Key.Name.TAB).press(Key.Name.TAB);
    assertThat(c.model.pane().editor().text()).isEqualTo("/delete-room ");
    c.type("ops").press(Key.Name.ENTER);
    assertThat(c.screen()).contains("delete #ops for everyone? Type its name:");
    for (String answer : List.of("", "y", "no", "op")) {
      c.enter(answer);
      assertThat(c.model.outbox().pending()).as(answer).isEmpty();
      assertThat(c.lastNote()).isEqualTo("#ops was not deleted");
      c.press(Key.control('u')).enter("/delete-room ops");
    }
    c.enter("#ops");
    assertThat(c.model.outbox().pending().getFirst().command())
        .isEqualTo(Command.Change.deleteRoom("id-1", "ann", ConversationId.room("ops")));
  }

  @Test
  void members_learn_how_much_they_are_about_to_delete() {

    c.enter("/delete-room ops").enter("");
    assertThat(c.actions()).isEmpty();
    c.signedIn(new Session("ann", "token", Optional.of("chat"))).connect("ops");
    c.enter("/delete-room ops");
    assertThat(c.actions().getLast()).isEqualTo(RoomCalls.preview("ops"));
  }

  @Test
  void general_cannot_be_deleted() {
    c.enter("/delete-room");
    assertThat(c.model.outbox().pending()).isEmpty();
    assertThat(c.lastNote()).isEqualTo("#general can't be deleted");
  }

  @Test
  void messages_in_other_rooms_are_counted_until_they_are_read() {
    c.said("bob", "ops", "one").said("bob", "ops", "@ann: two").said("ann", "ops", "own");
    assertThat(c.model.chat().room(ConversationId.room("ops")).main().unread()).isEqualTo(2);
    assertThat(c.model.chat().room(ConversationId.room("ops")).main().mentions()).isEqualTo(1);
    assertThat(c.commands).contains(new Cmd.Bell());
    assertThat(c.statusLine()).contains("act: #ops 1!");
    c.press(Key.Name.F4);
    assertThat(c.current()).isEqualTo("ops");
    assertThat(c.model.chat().room(ConversationId.room("ops")).main().unread()).isZero();
    assertThat(c.screen()).contains("new since 14:00");
  }

  @Test
  void history_known_from_the_start_is_not_unread() {
    TestClient fresh = new TestClient(Optional.of("ann"), 80, 24);
    ChatEvent old =
        new ChatEvent(
            4, ChatEvent.Type.CHAT, "bob", "hi", ConversationId.room("ops"), "x", TestClient.START);
    fresh.stream(
        new StreamEvent.Snapshot(
            5,
            List.of(new Room("general", TestClient.START), new Room("ops", TestClient.START)),
            List.of(old)));
    assertThat(fresh.model.chat().room(ConversationId.room("ops")).main().lines()).hasSize(1);
    assertThat(fresh.model.chat().room(ConversationId.room("ops")).main().unread()).isZero();
  }

  @Test
  void a_snapshot_after_a_gap_replaces_known_messages_and_drops_deleted_rooms() {
    c.said("bob", "general", "before").enter("/join ops");
    ChatEvent later =
        new ChatEvent(
            40, ChatEvent.Type.CHAT, "bob", "after", ConversationId.GENERAL, "x", TestClient.START);
    c.stream(
        new StreamEvent.Snapshot(
            41, List.of(new Room("general", TestClient.START)), List.of(later)));
    assertThat(c.texts("general")).containsExactly("after");
    assertThat(c.lastNote())
        .startsWith("#ops was deleted or archived, or you were removed from it");
    c.press(Key.control('n'));
    assertThat(c.model.chat().ids()).map(ConversationId::key).containsExactly("general");
  }

  @Test
  void a_snapshot_also_changes_messages_that_are_already_known() {
    c.said("bob", "general", "tpyo").said("bob", "general", "secret");
    List<Line> known = c.model.chat().currentRoom().main().lines();
    c.stream(
        new StreamEvent.Snapshot(
            known.getLast().index() + 5,
            List.of(new Room("general", TestClient.START)),
            List.of(again(known.getFirst(), "typo"), again(known.getLast(), ""))));
    assertThat(c.texts("general")).containsExactly("typo", "");
    assertThat(c.model.chat().currentRoom().main().lines().getLast().isTakenBack()).isTrue();
  }

  private static ChatEvent again(Line line, String text) {
    return new ChatEvent(
        line.index(),
        ChatEvent.Type.CHAT,
        line.user(),
        text,
        ConversationId.GENERAL,
        line.id(),
        line.at());
  }

  @Test
  void another_chat_at_the_same_address_replaces_the_previous_one() {
    c.said("bob", "general", "old news").enter("/join ops").enter("one").type("half a line");
    c.stream(new StreamEvent.OtherChat());
    c.connect("lunch");
    assertThat(c.screen())
        .contains("a different chat runs here now", "half a line", "#lunch")
        .contains("written for another chat")
        .doesNotContain("old news");
    assertThat(c.model.chat().ids())
        .map(ConversationId::key)
        .containsExactly("general", "ops (closed)", "lunch");
    c.press(Key.Name.ENTER);
    assertThat(c.model.outbox().waiting()).as("it isn't posted in the new chat").isZero();
    assertThat(c.commands).contains(new Cmd.Withdraw("id-1"));
    assertThat(c.requests()).contains(new Request.Names("ann"));
    c.answered("id-1", new Outcome.Unknown<>("interrupted")).pass(Duration.ofSeconds(5));
    assertThat(c.sent()).containsExactly("id-1");
  }

  @Test
  void a_guest_cannot_impersonate_anyone() {
    TestClient wide = TestClient.live(120, 40);
    for (String name : List.of("you", "--", "*")) {
      wide.guestSaid(name, "general", "it's me");
    }
    wide.said("carol", "general", "* carol waves").guestSaid("eve", "general", "* eve waves");
    assertThat(wide.screen())
        .containsPattern("14:00 ~you +it's me")
        .containsPattern("14:00 ~-- +it's me")
        .containsPattern("14:00 \\* +carol waves")
        .containsPattern("14:00 \\* +~eve waves")
        .contains("* ~you", "* carol");
    wide.type("yo").press(Key.Name.TAB);
    assertThat(wide.model.pane().editor().text()).isEqualTo("you: ");
  }

  @Test
  void a_user_is_active_for_five_minutes_regardless_of_the_local_clock() {
    TestClient ahead = TestClient.live(120, 40);
    ahead.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                2,
                ChatEvent.Type.CHAT,
                "bob",
                "hi",
                ConversationId.GENERAL,
                "x",
                TestClient.START.minus(Duration.ofHours(3)))));
    assertThat(ahead.screen()).contains("* ~bob");
    ahead.pass(Duration.ofMinutes(4));
    assertThat(ahead.screen()).contains(". ~bob 4m").contains("1 active");
    ahead.pass(Duration.ofMinutes(1));
    assertThat(ahead.screen()).contains("0 active");
  }

  @Test
  void a_mention_is_the_whole_name_in_any_position() {
    for (String text : List.of("@bobby @bob", "bob: hi", "ask @Bob.", "(@bob)", "@bob's")) {
      assertThat(Mentions.of("bob", text)).as(text).isTrue();
    }
    for (String text :
        List.of(
            "@bobby",
            "bobby: hi",
            "@bob-smith",
            "bobbing",
            "`@bob`",
            "```java\n@bob\n```",
            "https://git.test.example/@bob/repo",
            "mail ann@bob")) {
      assertThat(Mentions.of("bob", text)).as(text).isFalse();
    }
  }
}
