package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.messages.SearchResults;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Request;
import dchat.client.tui.view.StatusLine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Selecting a message with {@code ^X} or in search results, to reply, edit or react. */
class PickerTest {
  private static final Session SESSION = new Session("ann", "token", Optional.of("chat"));

  private final TestClient c = TestClient.live(80, 24, "ops");

  @BeforeEach
  void post() {
    c.signedIn(SESSION).connect("ops");
    member(10, "ann", "mine", "m1");
    member(11, "bob", "bobs", "m2");
  }

  @Test
  void a_reply_goes_to_the_selected_message_and_quotes_it() {
    c.press(Key.control('x')).type("k").type("r").type("yes").press(Key.Name.ENTER);
    assertThat(sent())
        .isEqualTo(
            new Command.Say(sent().id(), "ann", ConversationId.GENERAL, "yes", Optional.of("m1")));
    stream(
        new ChatEvent(
            12,
            ChatEvent.Type.CHAT,
            "bob",
            "no",
            ConversationId.GENERAL,
            "m3",
            c.model.now(),
            ChatEvent.Standing.MEMBER,
            MessageDetails.answering(
                Optional.of(new MessageDetails.Quote("m1", "ann", "mine")), List.of())));
    assertThat(c.screen()).contains("> ann: mine");
    change(ChatEvent.Type.MESSAGE_EDIT, "ann", "m1", "changed");
    assertThat(c.screen()).contains("> ann: changed").contains("changed (edited)");
  }

  @Test
  void a_command_is_never_posted_as_a_reply() {
    c.press(Key.control('x')).type("k").type("r").type("/msg bob secret").press(Key.Name.ENTER);
    assertThat(sent())
        .isEqualTo(new Command.Say(sent().id(), "ann", ConversationId.direct("bob"), "secret"));

    c.enter("/join general").press(Key.control('x')).type("k").type("r").type("//x");
    c.press(Key.Name.ENTER);
    assertThat(((Command.Say) sent()).text()).isEqualTo("/x");
  }

  @Test
  void a_draft_becomes_the_reply_and_survives_an_edit() {
    c.type("half").press(Key.control('x')).type("r").type(" done").press(Key.Name.ENTER);
    assertThat(((Command.Say) sent()).text()).isEqualTo("half done");
    c.type("later").press(Key.control('x')).type("k").type("e").type("!").press(Key.Name.ENTER);
    assertThat(c.model.outbox().pending().getLast().command())
        .isInstanceOfSatisfying(
            Command.Change.class,
            edit -> {
              assertThat(edit.path()).isEqualTo("/v1/rooms/general/messages/m1");
              assertThat(edit.body()).isEqualTo(Map.of("text", "mine!"));
            });
    assertThat(c.model.pane().editor().text()).isEqualTo("later");
  }

  @Test
  void a_long_text_is_folded_until_somebody_wants_to_see_it() {
    member(12, "bob", "line\n".repeat(15) + "the middle" + "\nline".repeat(14), "m3");
    assertThat(c.screen()).contains("[20 more lines of text: ^X v]").doesNotContain("the middle");
    c.press(Key.control('x')).type("v").press(Key.Name.ESCAPE);
    assertThat(c.screen()).contains("the middle").doesNotContain("more lines");
    c.press(Key.control('x')).type("v").press(Key.Name.ESCAPE);
    assertThat(c.screen()).contains("more lines of text: ^X v");
  }

  @Test
  void escape_cancels_an_edit() {
    c.press(Key.control('x')).type("k").type("e").type("!").press(Key.Name.ESCAPE);
    assertThat(c.model.pane().editor().text()).isEmpty();
    c.enter("hello");
    assertThat(((Command.Say) sent()).replyTo()).isEmpty();
  }

  @Test
  void only_own_messages_can_be_edited_and_deleted() {
    c.press(Key.control('x')).type("e");
    assertThat(c.screen()).contains("you can only edit your own messages");
    c.press(Key.control('x')).type("d");
    assertThat(c.screen()).contains("you can only delete your own messages");
    c.press(Key.control('x')).type("k").type("d").enter("y");
    assertThat(sent())
        .isEqualTo(Command.Change.delete(sent().id(), "ann", ConversationId.GENERAL, "m1"));
  }

  @Test
  void a_reaction_is_sent_and_counted_once() {
    change(ChatEvent.Type.REACTION_ADD, "bob", "m2", "👍");
    assertThat(c.screen()).contains("👍 1");
    c.press(Key.control('x')).type("1");
    assertThat(sent())
        .isEqualTo(
            Command.Change.react(sent().id(), "ann", ConversationId.GENERAL, "m2", "👍", true));
    change(ChatEvent.Type.REACTION_ADD, "ann", "m2", "👍");
    change(ChatEvent.Type.REACTION_ADD, "ann", "m2", "👍");
    assertThat(
            c.model.chat().currentRoom().main().message("m2").orElseThrow().details().reactions())
        .isEqualTo(Map.of("👍", List.of("bob", "ann")));
  }

  @Test
  void a_message_is_pinned_and_unpinned_with_the_same_key() {
    c.press(Key.control('x')).type("p");
    String pin = "/v1/rooms/general/messages/m2/pin";
    assertThat(sent())
        .isInstanceOfSatisfying(
            Command.Change.class,
            change -> assertThat(change.method() + " " + change.path()).isEqualTo("PUT " + pin));
    pinned("m2", true);
    assertThat(c.screen()).contains("bobs (pinned)");

    c.press(Key.control('x')).type("p");
    assertThat(((Command.Change) c.model.outbox().pending().getLast().command()).method())
        .isEqualTo("DELETE");
    pinned("m2", false);
    assertThat(c.screen()).contains("bobs").doesNotContain("(pinned)");
  }

  @Test
  void the_pinned_messages_are_listed_and_enter_goes_to_one() {
    c.enter("/pins");
    assertThat(c.requests())
        .contains(
            new Request.Page(
                ConversationId.GENERAL, new Part.Flagged("pinned"), OptionalLong.empty()));
    List<ChatEvent> pins = List.of(hit(3, "general", "the rules"), hit(11, "general", "bobs"));
    Outcome<MessagePage> page = new Outcome.Done<>(new MessagePage(pins, false, false));
    c.answer(
        new Request.Page(ConversationId.GENERAL, new Part.Flagged("pinned"), OptionalLong.empty()),
        page);
    assertThat(c.screen()).containsSubsequence("bobs", "the rules");
    c.press(Key.Name.DOWN).press(Key.Name.ENTER);
    assertThat(c.requests())
        .contains(
            new Request.Page(ConversationId.GENERAL, new Part.Around(3), OptionalLong.empty()));

    c.enter("/pins");
    Outcome<MessagePage> nothing = new Outcome.Done<>(new MessagePage(List.of(), false, false));
    c.answer(
        new Request.Page(ConversationId.GENERAL, new Part.Flagged("pinned"), OptionalLong.empty()),
        nothing);
    assertThat(c.screen()).contains("no message is pinned here");
  }

  @Test
  void the_pins_are_not_remembered_as_a_search() {
    var pins = new MessagePage(List.of(hit(11, "general", "bobs")), false, false);
    c.enter("/pins").answerLast(Request.Page.class, new Outcome.Done<>(pins));
    String list = c.screen();
    c.press(Key.Name.ENTER).press(Key.alt("/"));
    assertThat(c.requests()).noneMatch(Request.Search.class::isInstance);
    assertThat(list).contains("Enter opens").doesNotContain("Alt-/");
  }

  @Test
  void a_guest_cannot_pin() {
    TestClient guest = TestClient.live(80, 24).said("bob", "general", "hi");
    guest.press(Key.control('x')).type("p");
    assertThat(guest.sent()).isEmpty();
    assertThat(guest.screen()).contains("sign in to pin messages");
  }

  private void pinned(String message, boolean pinned) {
    long index = c.model.chat().lastIndex() + 1;
    stream(
        new ChatEvent(
            index,
            ChatEvent.Type.MESSAGE_CHANGE,
            "ann",
            "",
            ConversationId.GENERAL,
            message,
            c.model.now(),
            ChatEvent.Standing.MEMBER,
            MessageDetails.NONE.flagged(Map.of("pinned", pinned))));
  }

  @Test
  void enter_opens_a_search_result_in_its_room() {
    var hit = hit(3, "ops", "old fish");
    var newer = hit(11, "general", "bobs");
    c.enter("/search fish")
        .answerLast(
            Request.Search.class, new Outcome.Done<>(new SearchResults(List.of(newer, hit))))
        .press(Key.Name.DOWN)
        .press(Key.Name.ENTER);
    assertThat(c.current()).isEqualTo("ops");
    assertThat(c.requests())
        .contains(
            new Request.Page(ConversationId.room("ops"), new Part.Around(3), OptionalLong.empty()));
    part(new Part.Around(3), false, true, 2, 3, 4);
    assertThat(c.screen()).containsSubsequence("line 2", "line 3", "line 4");
    assertThat(c.model.pane().chosen()).hasValue(3);
    assertThat(c.requests())
        .contains(
            new Request.Page(ConversationId.room("ops"), new Part.After(4), OptionalLong.empty()));
    stream(hit(8, "ops", "line 8"));
    part(new Part.After(4), true, true, 5, 7);
    assertThat(c.screen()).contains("line 7").doesNotContain("line 8");
    assertThat(c.requests())
        .contains(
            new Request.Page(ConversationId.room("ops"), new Part.After(7), OptionalLong.empty()));
    part(new Part.After(7), true, false, 8);
    assertThat(c.texts("ops"))
        .containsExactly("line 2", "line 3", "line 4", "line 5", "line 7", "line 8");
    stream(hit(20, "ops", "news"));
    assertThat(c.texts("ops")).endsWith("line 8", "news");
  }

  @Test
  void the_end_key_returns_from_an_old_message_to_the_newest_ones() {
    c.enter("/search fish")
        .answerLast(
            Request.Search.class,
            new Outcome.Done<>(new SearchResults(List.of(hit(3, "ops", "old fish")))));
    c.press(Key.Name.ENTER);
    part(new Part.Around(3), false, true, 3);
    c.said("bob", "ops", "news");
    assertThat(c.screen()).contains("line 3").doesNotContain("news");
    c.press(Key.Name.END);
    assertThat(c.requests().getLast())
        .isEqualTo(
            new Request.Page(ConversationId.room("ops"), new Part.Newest(), OptionalLong.empty()));
    part(new Part.Newest(), false, false, 9);
    assertThat(c.screen()).contains("line 9").doesNotContain("line 3");
  }

  @Test
  void a_marker_shows_where_the_reader_stopped_in_the_open_room() {
    c.type("x").pass(Duration.ofMinutes(5));
    member(20, "bob", "are you there?", "m20");
    member(21, "bob", "hello?", "m21");
    assertThat(c.screen()).containsSubsequence("new since", "are you there?", "hello?");
    assertThat(StatusLine.title(c.model)).isEqualTo("* #general - DChat");
    c.type("y");
    assertThat(StatusLine.title(c.model)).isEqualTo("#general - DChat");
    assertThat(c.screen()).contains("new since");
  }

  @Test
  void the_last_link_opens_and_the_input_grows_with_its_lines() {
    member(20, "bob", "https://example.org/1 and https://example.org/2", "m20");
    c.press(Key.control('o'));
    assertThat(c.commands).contains(new Cmd.Open("https://example.org/2"));
    Key lineBreak = new Key(Key.Name.ENTER, "", false, true);
    c.type("one").press(lineBreak).type("two").press(Key.Name.UP).type("!");
    assertThat(c.model.pane().editor().text()).isEqualTo("one!\ntwo");
    assertThat(c.screen()).containsPattern("ann> one!\\R +two");
  }

  private ChatEvent hit(long index, String room, String text) {
    return new ChatEvent(
        index,
        ChatEvent.Type.CHAT,
        "bob",
        text,
        ConversationId.parse(room),
        "hit-" + index,
        c.model.now());
  }

  private void part(Part part, boolean older, boolean newer, long... indexes) {
    List<ChatEvent> lines =
        LongStream.of(indexes)
            .mapToObj(
                i ->
                    new ChatEvent(
                        i,
                        ChatEvent.Type.CHAT,
                        "bob",
                        "line " + i,
                        ConversationId.room("ops"),
                        "o" + i,
                        c.model.now()))
            .toList();
    c.answer(
        new Request.Page(ConversationId.room("ops"), part, OptionalLong.empty()),
        new Outcome.Done<>(new MessagePage(lines, older, newer)));
  }

  private Command sent() {
    return c.commands.stream()
        .filter(Cmd.Send.class::isInstance)
        .map(command -> ((Cmd.Send) command).command())
        .reduce((first, last) -> last)
        .orElseThrow();
  }

  private void member(long index, String user, String text, String id) {
    stream(
        new ChatEvent(
            index,
            ChatEvent.Type.CHAT,
            user,
            text,
            ConversationId.GENERAL,
            id,
            c.model.now(),
            ChatEvent.Standing.MEMBER,
            MessageDetails.NONE));
  }

  private void change(ChatEvent.Type type, String user, String message, String text) {
    long index = c.model.chat().lastIndex() + 1;
    stream(new ChatEvent(index, type, user, text, ConversationId.GENERAL, message, c.model.now()));
  }

  private void stream(ChatEvent event) {
    c.stream(new StreamEvent.Happened(event));
  }

  @Test
  void paging_ends_although_messages_keep_arriving() {
    c.enter("/search fish")
        .answerLast(
            Request.Search.class,
            new Outcome.Done<>(new SearchResults(List.of(hit(3, "ops", "line 3")))))
        .press(Key.Name.ENTER);
    part(new Part.Around(3), false, true, 3);
    stream(hit(20, "ops", "overtakes"));
    part(new Part.After(3), true, false, 4);
    assertThat(c.texts("ops")).containsExactly("line 3", "line 4", "overtakes");
    assertThat(c.requests())
        .doesNotContain(
            new Request.Page(ConversationId.room("ops"), new Part.After(4), OptionalLong.empty()));
  }

  @Test
  void nothing_is_queued_for_a_message_of_a_closed_room() {
    c.enter("/join ops");
    stream(hit(20, "ops", "hello"));
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "ops", "", "x");
    c.press(Key.control('x')).type("1").press(Key.control('x')).type("p");
    assertThat(c.model.outbox().pending()).isEmpty();
  }
}
