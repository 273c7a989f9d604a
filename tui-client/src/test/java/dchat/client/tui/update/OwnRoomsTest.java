package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.rooms.RoomCalls;
import dchat.client.api.transport.Json;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reader's own rooms, their list, and their notifications. */
class OwnRoomsTest {
  private static final ConversationId FAR = ConversationId.room("far");

  private final Account ann = new Account(80, 24, "ops", "secret").unjoined("far");
  private final TestClient c = ann.c;

  @Test
  void a_room_that_isnt_joined_is_listed_only_while_it_has_a_mention() {
    ann.chatter("far", 50).connect();
    assertThat(c.listed()).containsExactly("general", "ops", "secret");
    ann.mention("far", "@ann over here");
    ann.chatter("far", 3).press(Key.Name.F4);
    assertThat(c.screen())
        .containsSubsequence(
            "line 50.", "@ann over here", "line 3.", "/join or a message joins #far");
    assertThat(c.requested(Cmd.Visit.class)).containsExactly(new Cmd.Visit(Set.of(FAR)));
    ann.enter("/1");
    assertThat(c.listed()).doesNotContain("far");
    assertThat(c.requested(Cmd.Visit.class).getLast().rooms()).isEmpty();
    ann.post("far", "meanwhile", Optional.empty());
    assertThat(ann.enter("/room far").c.screen()).contains("meanwhile");
  }

  @Test
  void rooms_are_joined_by_command_in_the_directory_and_by_writing() {
    ann.connect().enter("/join far");
    assertThat(ann.joined).contains("far");
    ann.enter("/leave");
    assertThat(c.listed()).doesNotContain("far");
    ann.enter("/rooms fa").press(Key.Name.TAB);
    assertThat(c.screen()).contains("1-1 of 1", "joined #far");
    ann.press(Key.Name.TAB).press(Key.Name.ENTER);
    assertThat(ann.joined).doesNotContain("far");
    ann.post("ann", "far", "hello", Optional.empty());
    assertThat(ann.settle().joined).contains("far");
  }

  @Test
  void a_room_has_no_gap_after_another_device_has_left_and_rejoined_it() {
    ann.chatter("ops", 1).connect().enter("/room ops").joined.remove("ops");
    ann.post("ops", "meanwhile", Optional.empty());
    c.stream(new StreamEvent.PreferencesChanged(ann.rejoin("ops")));
    ann.settle();
    assertThat(c.texts("ops")).containsExactly("line 1.", "meanwhile");
  }

  @Test
  void a_room_is_loaded_again_if_the_counts_report_a_join_before_the_stream_does() {
    ann.chatter("ops", 1).connect().enter("/room ops").joined.remove("ops");
    long join = ann.chatter("ops", 2).rejoin("ops");
    ann.enter("/star");
    final int pages = c.requests(Request.Page.class).size();
    // A resumed stream has only the last change of preferences.
    c.stream(new StreamEvent.PreferencesChanged(join + 1));
    ann.settle();
    assertThat(c.requests(Request.Page.class)).hasSize(pages + 1);
  }

  @Test
  void a_page_that_was_requested_before_a_gap_is_requested_again() {
    ann.chatter("ops", 3).connect().c.pass(Duration.ofSeconds(1));
    c.stream(new StreamEvent.PreferencesChanged(ann.rejoin("ops"))).enter("/room ops");
    Request.Page atFirstUnread = c.requests(Request.Page.class).getLast();
    ann.settle();
    assertThat(c.requests(Request.Page.class)).endsWith(atFirstUnread, atFirstUnread);
  }

  @Test
  void being_added_to_a_private_room_rings_once_and_says_by_whom() {
    ann.connect().addedTo("war").enter("/star");
    assertThat(c.requested(Cmd.Notify.class))
        .containsExactly(new Cmd.Notify("#war bob", "added you to the room", Optional.empty()));
    assertThat(c.texts("war")).containsExactly("bob added you to the room");
    assertThat(ann.badge("war")).isOne();
  }

  @Test
  void a_direct_conversation_that_was_muted_before_its_first_message_gets_no_badge() {
    ann.levels.put("@bob", "nothing");
    ann.connect().chatter("@bob", 1).settle();
    assertThat(c.listed()).contains("@bob");
    assertThat(ann.badge("@bob")).isZero();
  }

  @Test
  void leaving_a_private_room_asks_first() {
    ann.privateRooms.add("secret");
    ann.connect().enter("/room secret").enter("/leave");
    assertThat(c.actions()).containsExactly(RoomCalls.preview("secret"));
    assertThat(ann.changes).isEmpty();
  }

  @Test
  void what_a_device_has_muted_or_closed_moves_to_the_account_but_no_private_room_is_left() {
    ann.privateRooms.add("secret");
    ann.joined.add("far");
    ConversationId secret = ConversationId.room("secret");
    Settings old =
        c.model
            .ui()
            .settings()
            .muted(Set.of(ConversationId.room("ops")))
            .closed(Set.of(FAR, secret));
    c.model = c.model.ui(c.model.ui().settings(old));
    ann.connect().connect();
    assertThat(ann.changes)
        .containsExactly("PUT /v1/rooms/ops/notifications", "DELETE /v1/rooms/far/members/me");
    assertThat(c.model.ui().settings().muted()).isEmpty();
    assertThat(c.model.ui().settings().closed()).containsExactly(secret);
    assertThat(c.listed()).containsExactly("general", "ops");
  }

  @Test
  void conversations_that_need_the_reader_are_in_sight_however_long_the_list_is() {
    String[] rooms = IntStream.range(10, 50).mapToObj(i -> "room-" + i).toArray(String[]::new);
    Account busy = new Account(80, 24, rooms);
    Stream.of(rooms).forEach(room -> busy.chatter(room, 2));
    busy.starred.add("room-40");
    busy.chatter("@zoe", 2).mention("room-49", "@ann");
    assertThat(busy.connect().c.screen())
        .containsPattern("#room-49 +1!")
        .containsPattern("@zoe +2!")
        .containsPattern("#room-10 +│")
        .containsSubsequence("STARRED", "#room-40", "ROOMS", "DIRECT")
        .containsPattern("\\+\\d+ unread: Tab");
    assertThat(busy.c.statusLine()).containsPattern("act: #room-49 1! @zoe 2! #room-40 .*\\+\\d+ ");
    busy.c.send(new Msg.Resized(40, 8)).stream(
        new StreamEvent.Offline(List.of(), Duration.ofSeconds(4)));
    assertThat(busy.c.statusLine()).contains("OFFLINE", "act: 3!");
  }

  /** Returns how many of a plain message and a mention ring in #ops. */
  private int rings() {
    int before = ann.bells();
    ann.chatter("ops", 1).settle().mention("ops", "look");
    return ann.settle().bells() - before;
  }

  private void inOps(String command) {
    ann.enter("/room ops").enter(command).enter("/1");
  }

  @Test
  void the_level_and_the_pause_decide_what_rings_and_the_badge_stays() {
    ann.connect();
    assertThat(rings()).isOne();
    inOps("/notify all");
    assertThat(rings()).isEqualTo(2);
    inOps("/mute");
    assertThat(ann.chatter("ops", 1).c.model.listing().unread()).isEmpty();
    assertThat(rings()).isOne();
    inOps("/notify nothing");
    assertThat(rings()).isZero();
    assertThat(ann.badge("ops")).isOne();
    inOps("/unmute");
    ann.enter("/pause 1h");
    assertThat(rings()).isZero();
    assertThat(c.statusLine()).contains("PAUSED", "#ops 1!");
    c.pass(Duration.ofHours(1));
    assertThat(rings()).isOne();
  }

  @Test
  void a_name_in_the_text_counts_only_if_the_node_says_so() {
    ann.connect().post("ops", "@ann", Optional.empty());
    assertThat(ann.bells()).isZero();
    assertThat(ann.badge("ops")).isZero();
  }

  @Test
  void notifications_that_are_off_are_offered_once() {
    ann.connect().enter("/notify none");
    assertThat(rings() + rings()).isZero();
    assertThat(c.texts("general"))
        .filteredOn(text -> text.contains("notifications are off"))
        .hasSize(1);
    assertThat(c.commands).contains(new Cmd.KeepSetting("notify-offered", "true"));
    ann.enter("/notify mentions");
    assertThat(rings()).isOne();
  }

  @Test
  void only_owners_see_terms_and_indexes() {
    assertThat(ann.connect().c.statusLine()).startsWith(" node0>node1* LIVE");
    ann.role = "owner";
    assertThat(ann.connect().c.statusLine()).startsWith(" node0>node1* t7 i1 +0 LIVE");
  }

  @Test
  void only_owners_see_that_one_more_failure_would_stop_the_chat() {
    var atRisk = new StreamEvent.Heartbeat("node0", Optional.of("node1"), 7, 1, 1, true);
    assertThat(ann.connect().c.stream(atRisk).statusLine()).doesNotContain("AT RISK");
    ann.role = "owner";
    assertThat(ann.connect().c.stream(atRisk).statusLine()).contains("LIVE, AT RISK (/health)");
  }

  @Test
  void announcing_a_private_room_loses_no_event_that_has_overtaken_a_page() {
    ann.connect();
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                2,
                ChatEvent.Type.ROOM_ADD,
                "bob",
                "",
                ConversationId.room("war"),
                "room 2",
                c.model.now())));
    var secret =
        new ChatEvent(
            1,
            ChatEvent.Type.CHAT,
            "bob",
            "hunter2",
            ConversationId.direct("bob"),
            "m1",
            c.model.now());
    c.enter("/dm bob").stream(
        new StreamEvent.Happened(
            new ChatEvent(
                3,
                ChatEvent.Type.MESSAGE_DELETE,
                "bob",
                "",
                secret.conversation(),
                "m1",
                c.model.now())));

    ObjectNode counts = Json.object().put("cursor", 3);
    counts
        .withArray("rooms")
        .addObject()
        .put("room", "war")
        .put("level", "all")
        .put("mentions", 1)
        .put("firstMention", 2);
    Cmd.Query<?> asked =
        c.requested(Cmd.Query.class).reversed().stream()
            .filter(query -> query.request() instanceof Request.Api)
            .findFirst()
            .orElseThrow();
    c.reply(asked, new Reply(counts, false));
    assertThat(c.requested(Cmd.Notify.class)).hasSize(1);

    c.answerLast(
        Request.Page.class, new Outcome.Done<>(new MessagePage(List.of(secret), false, false)));
    assertThat(c.screen()).contains("[@bob]").doesNotContain("hunter2");
  }
}
