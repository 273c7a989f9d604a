package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.accounts.ProfileCalls;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What limited accounts and their colleagues see. */
class LimitedAccountsTest {
  private static final Room OPS =
      new Room(
          "ops",
          TestClient.START,
          "",
          List.of(),
          false,
          Optional.empty(),
          OptionalLong.of(7),
          false);

  private static TestClient startedWith(Room... rooms) {
    TestClient c = new TestClient(Optional.of("ann"), 80, 24, "").restart();
    c.model = c.model.identity(new Identity.Member(new Session("ann", "token"), TestClient.START));
    return c.stream(new StreamEvent.Snapshot(9, List.of(rooms), List.of()));
  }

  private static TestClient limiting(String name, TestClient c) {
    return c.stream(new StreamEvent.PeopleChanged(false))
        .people(new DisplayNames(Map.of(), Set.of(), Map.of(name, List.of(7L)), Map.of()));
  }

  @Test
  void without_general_the_client_opens_another_room_or_the_notes() {
    assertThat(startedWith(OPS).screen()).contains("[#ops] ann>").doesNotContain("general");
    assertThat(startedWith().screen())
        .contains("[@ann] ann>", "you have no room")
        .doesNotContain("general");
  }

  @Test
  void a_draft_stays_when_general_is_lost() {
    TestClient c = startedWith(new Room(Room.GENERAL, TestClient.START), OPS).type("half");
    c.stream(new StreamEvent.Snapshot(10, List.of(OPS), List.of())).press(Key.Name.ENTER);
    assertThat(c.screen()).contains("[#general x] ann> half");
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void colleagues_see_who_is_external_where_they_type() {
    TestClient c = limiting("gus", startedWith(OPS));
    assertThat(c.screen()).contains("[#ops external] ann>", "external: gus");
    assertThat(c.enter("/dm bob").screen()).doesNotContain("external");
    assertThat(c.enter("/dm gus").screen()).contains("[@gus external]");
    assertThat(c.enter("/members").lastNote()).contains("gus (external)");
  }

  @Test
  void the_list_of_people_is_read_again_after_a_failure() {
    TestClient c = TestClient.live(80, 24).stream(new StreamEvent.PeopleChanged(false));
    c.answerLast(Request.People.class, new Outcome.Unavailable<>("no node")).commands.clear();
    c.send(new Msg.Tick(c.model.now().plusSeconds(1)));
    assertThat(c.requests()).contains(new Request.People());
  }

  private static TestClient withHistory() {
    Account ann = new Account(100, 24, "ops");
    ann.mention("general", "@ann the price");
    TestClient c = ann.connect().c.type("half");
    assertThat(c.screen()).contains("the price", "bob");
    return c;
  }

  @Test
  void a_new_limit_is_explained_and_clears_the_lost_room() {
    TestClient c = withHistory().stream(new StreamEvent.Snapshot(99, List.of(), List.of()));
    assertThat(limiting("ann", c).screen())
        .contains("your account is limited", "> half")
        .doesNotContain("the price", "bob");
  }

  @Test
  void the_end_of_a_limited_session_clears_the_screen() {
    TestClient c = limiting("ann", withHistory());
    c.stream(
        new StreamEvent.SessionOver(c.model.identity().signedIn(), "session-ended", "", false));
    assertThat(c.screen()).doesNotContain("the price", "bob");
    assertThat(c.model.pane().draft().editor().text()).isEqualTo("half");
  }

  @Test
  void commands_that_would_be_refused_are_not_offered() {
    TestClient c = limiting("ann", startedWith(OPS));
    assertThat(c.enter("/help /invite").lastNote()).startsWith("no command");
    assertThat(limiting("ann", startedWith(OPS)).enter("/create x").lastNote())
        .contains("can't use /create");
    c.press(Key.alt("+"));
    assertThat(c.lastNote()).contains("can't create rooms");
    c.press(Key.alt("-"));
    assertThat(c.lastNote()).contains("can't delete rooms");
  }

  @Test
  void a_public_room_is_left_only_after_a_question() {
    Account ann = new Account(80, 24, "ops");
    ann.isLimited = true;
    ann.joined.add("ops");
    limiting("ann", ann.connect().c);
    ann.enter("/close ops").enter("/leave ops");
    assertThat(ann.c.screen()).contains("you lose access to #ops");
    assertThat(ann.changes).isEmpty();
  }

  @Test
  void losing_a_room_for_a_while_does_not_read_a_mention_above_the_screen() {
    Account ann = new Account(100, 24, "ops").chatter("general", 40);
    ann.mention("general", "@ann the price");
    ann.chatter("general", 40).connect().press(Key.Name.END);
    assertThat(ann.badge("general")).isOne();
    ann.c.stream(new StreamEvent.Snapshot(ann.c.model.chat().lastIndex(), List.of(OPS), List.of()));
    ann.c.send(new Msg.Focused(false, true));
    assertThat(ann.connect().badge("general")).isOne();
  }

  @Test
  void an_external_person_is_added_only_after_a_question() {
    TestClient c = limiting("gus", startedWith(OPS));
    c.commands.clear();
    assertThat(c.enter("/invite bob,gus").externals("gus").lastNote()).contains("nobody was added");
    assertThat(c.enter("/invite GUS").externals("gus").lastNote())
        .contains("gus (external)", "earlier messages");
    assertThat(c.actions()).allMatch(call -> call.method().equals("GET"));
    assertThat(c.enter("y").enter("/uninvite gus").requests())
        .contains(
            new Request.Action<>(RoomCalls.addMember("ops", "gus")),
            new Request.Action<>(RoomCalls.removeMember("ops", "gus")));
  }

  @Test
  void the_question_names_the_customers_who_are_in_the_room() {
    TestClient c = startedWith(OPS).enter("/invite gus");
    var gus = new ProfileCalls.Person("gus", Optional.empty(), false, true, List.of(8L), List.of());
    var eva = new ProfileCalls.Person("eva", Optional.empty(), false, true, List.of(7L), List.of());
    c.reply(
        c.query(new Request.Action<>(ProfileCalls.people())),
        new ProfileCalls.People(List.of(gus, eva)));
    assertThat(c.lastNote()).endsWith("already there: eva");
  }

  @Test
  void the_question_does_not_depend_on_the_cached_list_of_people() {
    TestClient c = startedWith(OPS).enter("/invite gus");
    c.replyWith(c.query(c.requests().getLast()), new Outcome.Unavailable<>("no node"));
    assertThat(c.enter("/invite gus").externals("gus").lastNote()).contains("earlier messages");
    assertThat(c.actions()).doesNotContain(RoomCalls.addMember("ops", "gus"));
  }

  @Test
  void another_rooms_customer_is_completed_only_in_commands() {
    TestClient c = limiting("bob", startedWith(new Room(Room.GENERAL, TestClient.START), OPS));
    c.enter("/dm bob").enter("/join general").type("half @bo").press(Key.Name.TAB);
    assertThat(c.model.pane().draft().editor().text()).isEqualTo("half @bo");
    c.press(Key.Name.ENTER).type("/invite bo").press(Key.Name.TAB);
    assertThat(c.model.pane().draft().editor().text()).isEqualTo("/invite bob ");
  }

  @Test
  void the_hint_says_who_added_an_external_person() {
    var names =
        new DisplayNames(
            Map.of(), Set.of(), Map.of("gus", List.of(7L)), Map.of("gus", Map.of(7L, "bob")));
    assertThat(startedWith(OPS).stream(new StreamEvent.PeopleChanged(false)).people(names).screen())
        .contains("external: gus; bob added gus");
  }
}
