package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.ActivePeople;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Marks;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DirectMessagesTest {
  private static final Part NEWEST = new Part.Newest();

  private final TestClient c =
      TestClient.live(80, 24, "ops")
          .signedIn(new Session("ann", "token"))
          .snapshot(Map.of(), "ops");

  private List<String> texts(String talk) {
    return c.model.chat().room(ConversationId.parse(talk)).main().lines().stream()
        .filter(Line::isSaid)
        .map(Line::text)
        .toList();
  }

  private List<Request<?>> requests() {
    return c.requests().stream()
        .filter(
            new Request.Page(ConversationId.direct("bob"), NEWEST, OptionalLong.empty())::equals)
        .toList();
  }

  private List<Request.Marker> readMarkers() {
    return c.requests(Request.Marker.class);
  }

  private static ChatEvent direct(long index, String text, String id) {
    return new ChatEvent(
        index,
        ChatEvent.Type.CHAT,
        "bob",
        text,
        ConversationId.direct("bob"),
        id,
        TestClient.START);
  }

  @Test
  void a_direct_message_rings_and_has_its_own_conversation() {
    c.sentDirect("bob", "psst");
    assertThat(c.commands).contains(new Cmd.Bell());
    assertThat(c.screen()).contains("DIRECT").containsPattern("3 @bob +1!");
    c.press(Key.Name.F4);
    assertThat(c.current()).isEqualTo("@bob");
    assertThat(c.requests())
        .contains(
            new Request.Page(
                ConversationId.direct("bob"), new Part.Before(2), OptionalLong.empty()));
    assertThat(c.screen()).containsPattern("bob +psst");
  }

  @Test
  void another_spelling_of_a_name_opens_the_same_conversation() {
    c.sentDirect("Bob", "psst").enter("/dm bob");
    assertThat(c.current()).isEqualTo("@Bob");
    c.enter("/msg @BOB yes?");
    assertThat(((Cmd.Send) c.commands.getLast()).command())
        .isEqualTo(new Command.Say("id-1", "ann", ConversationId.direct("Bob"), "yes?"));
  }

  @Test
  void a_message_in_a_direct_conversation_goes_to_the_partner() {
    c.enter("/dm bob").enter("between us");
    Command sent = ((Cmd.Send) c.commands.getLast()).command();
    assertThat(sent)
        .isEqualTo(new Command.Say("id-1", "ann", ConversationId.direct("bob"), "between us"));
    assertThat(c.screen()).containsPattern("\\.\\.\\. you +between us");
    c.answered("id-1", Examples.committed(2, false));
    c.happened(ChatEvent.Type.CHAT, "ann", "@bob", "between us", "id-1");
    assertThat(texts("@bob")).containsExactly("between us");
  }

  @Test
  void a_message_to_an_unknown_account_is_shown_as_rejected_in_every_room() {
    c.enter("/msg bobb psst");
    c.answered("id-1", new Outcome.Rejected<>("unknown-account", "There is no account bobb."));
    assertThat(c.screen())
        .containsPattern("! you +@bobb: psst")
        .contains("There is no account bobb.");
    c.enter("/edit");
    assertThat(c.current()).isEqualTo("@bobb");
    assertThat(c.model.pane().editor().text()).isEqualTo("psst");
  }

  @Test
  void a_guest_cannot_send_direct_messages() {
    TestClient guest = TestClient.live(80, 24);
    guest.enter("/msg bob psst");
    assertThat(guest.sent()).isEmpty();
    assertThat(guest.screen()).contains("direct messages need an account");
  }

  @Test
  void opening_a_direct_conversation_loads_its_history_in_order() {
    c.sentDirect("bob", "third").enter("/dm bob");
    c.answer(
        new Request.Page(ConversationId.direct("bob"), new Part.Before(2), OptionalLong.empty()),
        new Outcome.Done<>(
            new MessagePage(
                List.of(direct(1, "first", "a"), direct(2, "third", "dm-2")), false, false)));
    assertThat(texts("@bob")).containsExactly("first", "third");
  }

  @Test
  void a_failed_request_for_history_is_retried_unless_it_was_refused() {
    c.enter("/dm bob");
    c.answer(
        new Request.Page(ConversationId.direct("bob"), NEWEST, OptionalLong.empty()),
        new Outcome.Unavailable<>("refused"));
    assertThat(requests()).hasSize(1);
    c.pass(Duration.ofSeconds(1));
    assertThat(requests()).hasSize(2);
    c.answer(
        new Request.Page(ConversationId.direct("bob"), NEWEST, OptionalLong.empty()),
        new Outcome.Rejected<>("unknown-account", "Nobody is called bob."));
    c.pass(Duration.ofSeconds(1));
    assertThat(requests()).hasSize(2);
    assertThat(c.screen()).contains("Nobody is called bob.");
  }

  @Test
  void a_deleted_message_becomes_a_stub() {
    c.sentDirect("bob", "oops");
    c.happened(ChatEvent.Type.MESSAGE_DELETE, "bob", "@bob", "", "dm-2");
    assertThat(texts("@bob")).containsExactly("");
    c.happened(ChatEvent.Type.CHAT, "bob", "general", "oops", "line");
    c.happened(ChatEvent.Type.MESSAGE_DELETE, "bob", "general", "", "line");
    assertThat(c.screen()).containsPattern("bob +\\(deleted\\)");
  }

  @Test
  void the_last_own_message_is_deleted_after_confirmation() {
    c.happened(ChatEvent.Type.CHAT, "ann", "general", "oops", "mine");
    c.happened(ChatEvent.Type.CHAT, "bob", "general", "what?", "his");
    c.enter("/del");
    assertThat(c.screen()).contains("delete \"oops\"? y/n");
    c.enter("y");
    Command sent = ((Cmd.Send) c.commands.getLast()).command();
    assertThat(sent)
        .isEqualTo(Command.Change.delete("id-1", "ann", ConversationId.GENERAL, "mine"));
    c.answered("id-1", new Outcome.Unknown<>("timeout")).pass(Duration.ofSeconds(1));
    c.happened(ChatEvent.Type.MESSAGE_DELETE, "ann", "general", "", "mine");
    c.answered("id-1", new Outcome.Rejected<>("unknown-message", "There is no such message."));
    assertThat(c.model.outbox().pending()).isEmpty();
    assertThat(c.screen()).containsPattern("you +\\(deleted\\)");
  }

  @Test
  void after_a_restart_the_unread_counts_come_from_the_cluster() {
    c.said("bob", "ops", "one").said("bob", "ops", "two");
    c.snapshot(Map.of("ops", 1, "general", 0, "@carol", 2), "ops");
    assertThat(c.screen()).containsPattern("2 #ops +│").containsPattern("3 @carol +2!");
    c.enter("/unread");
    assertThat(c.screen()).contains("unread: @carol 2, #ops;");
    c.press(Key.Name.F4);
    assertThat(c.current()).isEqualTo("@carol");
  }

  @Test
  void a_read_marker_is_sent_once_and_accepted_from_other_devices() {
    c.said("bob", "ops", "one").said("bob", "ops", "two");
    c.stream(new StreamEvent.Read(ConversationId.room("ops"), 2, false));
    assertThat(c.model.chat().room(ConversationId.room("ops")).main().unread()).isOne();
    c.stream(new StreamEvent.Read(ConversationId.room("ops"), 4, false));
    assertThat(c.model.chat().room(ConversationId.room("ops")).main().unread()).isZero();

    c.said("bob", "ops", "three").enter("/2");
    assertThat(readMarkers())
        .containsExactly(
            new Request.Marker(Place.of(ConversationId.room("ops")), 6, OptionalLong.empty()));
    c.answer(
            new Request.Marker(Place.of(ConversationId.room("ops")), 6, OptionalLong.empty()),
            Examples.committed(9, false))
        .pass(Duration.ofSeconds(10));
    assertThat(readMarkers()).hasSize(1);
  }

  @Test
  void a_failed_read_marker_is_retried_later() {
    c.said("bob", "ops", "one").enter("/join ops");
    assertThat(readMarkers()).hasSize(1);
    c.answer(
            new Request.Marker(Place.of(ConversationId.room("ops")), 2, OptionalLong.empty()),
            new Outcome.Unavailable<>("no leader"))
        .pass(Duration.ofSeconds(1));
    assertThat(readMarkers()).hasSize(1);
    c.pass(Duration.ofSeconds(5));
    assertThat(readMarkers()).hasSize(2);
  }

  @Test
  void messages_in_the_open_conversation_share_a_read_marker() {
    for (int i = 0; i < 5; i++) {
      c.said("bob", "general", "one").pass(Duration.ofSeconds(5)).press(Key.Name.ESCAPE);
    }
    assertThat(readMarkers()).isEmpty();
    assertThat(Marks.unsent(c.model))
        .as("at the end")
        .contains(new Request.Marker(Place.of(ConversationId.GENERAL), 10, OptionalLong.empty()));
    c.pass(Duration.ofSeconds(10));
    assertThat(readMarkers())
        .containsExactly(
            new Request.Marker(Place.of(ConversationId.GENERAL), 10, OptionalLong.empty()));
  }

  @Test
  void a_deleted_message_is_no_longer_unread() {
    c.sentDirect("bob", "oops").happened(ChatEvent.Type.CHAT, "bob", "ops", "@ann", "m1");
    c.said("bob", "ops", "two");
    c.happened(ChatEvent.Type.MESSAGE_DELETE, "bob", "ops", "", "m1");
    c.happened(ChatEvent.Type.MESSAGE_DELETE, "bob", "@bob", "", "dm-2");
    assertThat(c.screen()).containsPattern("2 #ops +│").doesNotContain("1!");
    assertThat(c.model.listing().unread()).map(ConversationId::key).containsExactly("ops");
  }

  @Test
  void nothing_is_marked_as_read_while_the_user_is_away() {
    c.pass(Duration.ofMinutes(2)).said("bob", "general", "lunch?").pass(Duration.ofMinutes(1));
    assertThat(readMarkers()).isEmpty();
    c.press(Key.Name.ESCAPE).pass(Duration.ofSeconds(30));
    assertThat(readMarkers()).hasSize(1);
  }

  @Test
  void a_guest_sends_no_read_markers() {
    TestClient guest = TestClient.live(80, 24);
    guest.said("bob", "general", "hello");
    assertThat(guest.requests(Request.Marker.class)).isEmpty();
  }

  @Test
  void who_lists_connected_members_and_recent_authors() {
    c.said("bob", "general", "hello").pass(Duration.ofMinutes(2));
    c.send(
        new Msg.PeopleCame(
            new ActivePeople(
                List.of("carol"),
                Set.of(),
                Map.of("dave", c.model.now().minusSeconds(30)),
                Set.of())));
    c.enter("/who");
    assertThat(Rooms.who(c.model))
        .isEqualTo("here: dave, carol; posted in the last five minutes: bob (2 min ago)");
    assertThat(c.screen()).contains("here: dave, carol");
  }

  @Test
  void an_action_cannot_be_posted_for_another_user() {
    c.enter("/me waves");
    Command sent = ((Cmd.Send) c.commands.getLast()).command();
    assertThat(sent)
        .isEqualTo(new Command.Say("id-1", "ann", ConversationId.GENERAL, "* ann waves"));
    c.said("bob", "general", "* bob nods").said("eve", "general", "* bob gives up");
    assertThat(c.screen())
        .containsPattern("\\* +bob nods")
        .containsPattern("eve +\\* bob gives up");
  }

  @Test
  void the_title_shows_the_topic() {
    c.happened(ChatEvent.Type.ROOM_TOPIC, "bob", "general", "release on friday", "x");
    assertThat(c.screen().lines().findFirst().get()).contains("release on friday");
    c.enter("/topic");
    assertThat(c.screen()).contains("-- release on friday");
  }

  @Test
  void a_search_in_the_input_history_finds_the_newest_line_first() {
    c.enter("first fish").enter("second fish").enter("third");
    c.press(Key.control('r')).type("f").type("i").type("s").type("h");
    assertThat(c.screen()).contains("search fish: second fish");
    c.press(Key.control('r'));
    assertThat(c.screen()).contains("search fish: first fish");
    c.press(Key.Name.ENTER);
    assertThat(c.model.pane().editor().text()).isEqualTo("first fish");
  }

  @Test
  void the_user_chooses_which_messages_ring() {
    c.enter("/notify none").sentDirect("bob", "psst");
    assertThat(c.commands).doesNotContain(new Cmd.Bell());
    c.enter("/notify mentions").sentDirect("cat", "hello");
    assertThat(c.commands).contains(new Cmd.Bell());
  }

  @Test
  void the_answer_to_a_marker_leaves_the_next_reader_s_messages_unread() {
    c.said("bob", "ops", "one").enter("/join ops");
    Request.Marker marker = c.requests(Request.Marker.class).getLast();
    c.model = SigningIn.signedIn(c.model, new Session("cy", "other")).model();
    c.snapshot(Map.of("ops", 1), "ops").answer(marker, Examples.committed(9, false));
    assertThat(c.model.chat().room(ConversationId.room("ops")).main().isMarked(marker.index()))
        .isFalse();
  }
}
