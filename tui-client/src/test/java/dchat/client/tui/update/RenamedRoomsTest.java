package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.RoomChanges;
import dchat.client.tui.outbox.Pending;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Everything that belongs to a room follows it to a new name. */
class RenamedRoomsTest {
  private static final ConversationId OPS = ConversationId.room("ops");
  private static final ConversationId SRE = ConversationId.room("sre");

  private final TestClient c =
      TestClient.live(80, 24, "ops", "lunch")
          .signedIn(new Session("ann", "token", Optional.of("chat")));

  private static Room room(String name, int second, String... formerNames) {
    return new Room(
        name,
        TestClient.START.plusSeconds(second),
        "",
        List.of(formerNames),
        false,
        Optional.empty(),
        OptionalLong.empty(),
        false);
  }

  private List<String> waitingIn() {
    return c.model.outbox().pending().stream().map(p -> p.command().conversation().key()).toList();
  }

  @Test
  void rename_sends_the_new_name_and_refuses_what_cannot_work() {
    assertThat(c.enter("/rename hall").lastNote()).isEqualTo("#general can't be renamed");
    assertThat(c.enter("/dm bob").enter("/rename hall").lastNote())
        .isEqualTo("only rooms can be renamed");
    assertThat(c.enter("/join ops").enter("/rename two words").lastNote()).contains("1 to 32");
    assertThat(c.actions()).isEmpty();
    c.enter("/rename #sre");
    assertThat(c.actions().getLast()).isEqualTo(RoomCalls.rename("ops", "sre"));
  }

  @Test
  void the_pane_draft_number_muting_and_waiting_messages_follow_the_event() {
    c.said("bob", "ops", "hi").enter("/join ops").enter("/mute").enter("one").enter("two");
    c.press(Key.control('x')).type("1").type("half");
    int number = c.model.chat().number(OPS);
    c.roomChanged("sre", "ops", Map.of());

    assertThat(c.listed()).containsExactly("general", "lunch", "sre");
    assertThat(c.model.chat().number(SRE)).isEqualTo(number);
    assertThat(c.screen()).contains("bob renamed the room from #ops", "[#sre] ann> half");
    assertThat(c.requested(Cmd.KeepName.class))
        .endsWith(new Cmd.KeepName("muted", SRE, true), new Cmd.KeepName("muted", OPS, false));
    assertThat(waitingIn()).containsExactly("sre", "sre", "sre");
    assertThat(c.model.outbox().pending().getLast().command())
        .isEqualTo(Command.Change.react("id-3", "ann", SRE, "of-bob0", "👍", true));
    assertThat(c.sent()).as("the others wait for the first").containsExactly("id-1");
  }

  @Test
  void a_page_that_was_requested_under_the_old_name_is_requested_again() {
    c.enter("/join ops").roomChanged("sre", "ops", Map.of());
    assertThat(c.requests(Request.Page.class)).map(Request.Page::conversation).endsWith(OPS, SRE);
  }

  @Test
  void a_draft_for_a_deleted_room_stays_out_of_the_room_that_takes_its_name() {
    c.enter("/join lunch")
        .type("private")
        .happened(ChatEvent.Type.ROOM_DELETE, "bob", "lunch", "", "x");
    c.roomChanged("lunch", "ops", Map.of());
    assertThat(c.drafts()).isEqualTo(Map.of("lunch (closed)", "private"));
    assertThat(c.listed()).containsExactly("general", "lunch (closed)", "lunch");
  }

  @Test
  void a_room_that_was_lost_and_renamed_is_known_by_its_new_name_when_it_returns() {
    OptionalLong id = OptionalLong.of(5);
    Function<String, Room> named =
        name -> new Room(name, TestClient.START, "", List.of(), false, Optional.empty(), id, true);
    c.snapshotOf(named.apply("plans")).enter("/join plans").type("half").snapshotOf();
    assertThat(c.model.chat().currentRoom().gone()).isPresent();
    assertThat(RoomChanges.told(c.model.chat(), named.apply("sre")).identified(id)).contains(SRE);
  }

  @Test
  void what_was_stored_under_former_names_follows_the_first_snapshot() {
    c.restart().enter("/join general");
    Pending stored = Pending.of(new Command.Say("old", "ann", OPS, "unsent"));
    c.recalled(List.of(stored), Map.of("ops", "one", "sre", "two"));
    c.snapshotOf(room("sre", 1, "ops"));
    assertThat(c.listed()).containsExactly("general", "sre");
    assertThat(c.drafts()).isEqualTo(Map.of("sre", "two\none"));
    assertThat(waitingIn()).containsExactly("sre");
  }

  @Test
  void rooms_that_swapped_their_names_meanwhile_are_told_apart() {
    c.snapshotOf(room("a", 1), room("b", 2))
        .enter("/join a")
        .enter("/mute")
        .enter("for a")
        .type("half");
    c.snapshotOf(room("b", 1), room("a", 2));
    assertThat(c.screen()).contains("[#b] ann> half");
    assertThat(waitingIn()).containsExactly("b");
    assertThat(c.model.ui().settings().muted()).containsExactly(ConversationId.room("b"));
  }

  @Test
  void joining_a_former_name_leads_to_the_room() {
    c.enter("/join dinner").found(new Outcome.Done<>(room("lunch", 0, "dinner")));
    assertThat(c.current()).isEqualTo("lunch");
  }
}
