package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.Room;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Loading older messages of a room. */
class PastTest {
  private final TestClient c = TestClient.live(80, 24, "ops");

  private List<String> texts() {
    return c.model.chat().currentRoom().main().lines().stream().map(Line::text).toList();
  }

  private List<Request.Page> requests() {
    return c.requests(Request.Page.class);
  }

  private static Request.Page asked(Part part) {
    return new Request.Page(ConversationId.GENERAL, part, OptionalLong.empty());
  }

  private static ChatEvent line(long index) {
    String id = "of-bob-" + index;
    return new ChatEvent(
        index,
        ChatEvent.Type.CHAT,
        "bob",
        "line " + index,
        ConversationId.GENERAL,
        id,
        TestClient.START);
  }

  private static List<ChatEvent> lines(long from, long to) {
    return LongStream.rangeClosed(from, to).mapToObj(PastTest::line).toList();
  }

  /** Begins again with a snapshot that has only the newest messages. */
  private static void begin(TestClient client, long from, long to) {
    List<Room> rooms = List.of(new Room("general", TestClient.START));
    client.commands.clear();
    client.stream(new StreamEvent.Snapshot(to, rooms, lines(from, to)));
  }

  private void receive(Part part, long from, long to, boolean older) {
    c.answer(
        new Request.Page(ConversationId.GENERAL, part, OptionalLong.empty()),
        new Outcome.Done<>(new MessagePage(lines(from, to), older, false)));
  }

  @Test
  void opening_a_room_fills_the_screen() {
    assertThat(requests()).containsExactly(asked(new Part.Newest()));
    begin(c, 299, 300);
    assertThat(requests()).containsExactly(asked(new Part.Before(299)));
    begin(c, 200, 300);
    assertThat(requests()).isEmpty();
  }

  @Test
  void scrolling_to_the_top_loads_older_messages() {
    begin(c, 201, 300);
    c.press(Key.Name.PAGE_UP);
    assertThat(requests()).isEmpty();
    c.press(Key.Name.HOME);
    assertThat(requests()).containsExactly(asked(new Part.Before(201)));
    assertThat(c.screen()).contains("loading older messages").contains("line 201");

    receive(new Part.Before(201), 150, 200, false);
    assertThat(c.screen()).as("the visible messages stay in place").contains("line 201");
    c.press(Key.Name.HOME);
    assertThat(c.screen()).contains("the beginning of #general").contains("line 150");
    assertThat(requests()).as("there is nothing older").hasSize(1);
    assertThat(c.model.chat().currentRoom().main().lines())
        .extracting(Line::index)
        .isSorted()
        .doesNotHaveDuplicates()
        .hasSize(151);
  }

  @Test
  void a_late_page_leaves_no_gap_in_a_room_that_was_trimmed_meanwhile() {
    c.stream(
        new StreamEvent.Snapshot(
            300,
            List.of(new Room("general", TestClient.START), new Room("ops", TestClient.START)),
            lines(151, 300)));
    c.press(Key.Name.HOME).enter("/join ops");
    receive(new Part.Before(151), 101, 150, true);
    List<Line> kept = c.model.chat().room(ConversationId.GENERAL).main().lines();
    assertThat(kept)
        .extracting(Line::index)
        .isEqualTo(LongStream.rangeClosed(kept.getFirst().index(), 300).boxed().toList());
  }

  @Test
  void opening_a_message_that_is_ahead_of_the_stream_shows_it_when_it_arrives() {
    begin(c, 201, 300);
    c.press(Key.Name.PAGE_UP);
    c.model = new Picker(c.view.timeline(), () -> "id", true).highlight(c.model, 301);
    c.stream(new StreamEvent.Happened(line(301)));
    assertThat(c.screen()).contains("line 301").doesNotContain("doesn't exist");
  }

  @Test
  void a_failed_request_is_retried() {
    begin(c, 201, 300);
    c.press(Key.Name.HOME);
    Part older = new Part.Before(201);
    c.answer(
        new Request.Page(ConversationId.GENERAL, older, OptionalLong.empty()),
        new Outcome.Unavailable<>("no node answers"));
    assertThat(requests()).containsExactly(asked(older));
    c.pass(Duration.ofSeconds(1));
    assertThat(requests()).containsExactly(asked(older), asked(older));
  }

  @Test
  void an_outdated_page_does_not_restore_deleted_messages() {
    begin(c, 300, 300);
    c.happened(ChatEvent.Type.MESSAGE_DELETE, "bob", "general", "", "of-bob-300");
    receive(new Part.Before(300), 299, 300, false);
    assertThat(texts()).containsExactly("line 299", "");
  }

  @Test
  void after_a_night_the_messages_between_are_loaded_and_not_skipped() {
    begin(c, 1, 60);
    begin(c, 900, 901);
    assertThat(texts()).containsExactly("line 900", "line 901");
    assertThat(requests()).containsExactly(asked(new Part.Before(900)));
    receive(new Part.Before(900), 800, 899, true);
    c.press(Key.Name.HOME);
    assertThat(requests()).endsWith(asked(new Part.Before(800)));
  }

  @Test
  void notices_from_the_start_stay_below_the_history() {
    TestClient fresh = new TestClient(Optional.of("ann"), 80, 24);
    fresh.send(new Msg.Recalled(List.of(), List.of("the outbox is damaged"), true));
    begin(fresh, 299, 300);
    fresh.stream(new StreamEvent.Live(java.net.URI.create("http://127.0.0.1:9000")));
    fresh.answer(
        new Request.Page(ConversationId.GENERAL, new Part.Before(299), OptionalLong.empty()),
        new Outcome.Done<>(new MessagePage(lines(298, 298), false, false)));
    assertThat(fresh.texts("general"))
        .containsExactly("line 298", "line 299", "line 300", "the outbox is damaged");
  }

  @Test
  void a_message_that_is_in_a_page_and_in_the_stream_is_shown_once() {
    begin(c, 300, 300);
    receive(new Part.Before(300), 298, 299, false);
    c.stream(new StreamEvent.Happened(line(301)));
    c.stream(new StreamEvent.Happened(line(301)));
    assertThat(texts()).containsExactly("line 298", "line 299", "line 300", "line 301");
  }
}
