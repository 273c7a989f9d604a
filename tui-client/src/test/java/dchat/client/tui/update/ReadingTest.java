package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Cause;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.EventJson;
import dchat.client.api.messages.Mentions;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.api.rooms.Unread;
import dchat.client.api.transport.Json;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Marks;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a conversation opens, and what counts as read. */
class ReadingTest {
  private static final ConversationId OPS = ConversationId.room("ops");

  private final Account ann = new Account(80, 24, "ops", "docs");
  private final TestClient c = ann.c;

  /** Line n of #ops has the index n + 1. */
  private void awayAfterLine(int read, int all) {
    ann.chatter("ops", all).markers.put("ops", read + 1L);
  }

  @Test
  void a_room_opens_at_the_first_unread_message_and_only_the_screen_is_read() {
    awayAfterLine(100, 400);
    ann.connect().enter("/room ops");
    assertThat(c.screen())
        .containsSubsequence("line 100.", "new since", "line 101.", "line 117.", "more unread")
        .doesNotContain("line 118.");
    assertThat(ann.marker(OPS)).isEqualTo(118);
    assertThat(c.statusLine()).contains("act: #ops");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 40})
  void what_a_guest_has_seen_moves_no_marker_of_the_account(int secondsUntilSnapshot) {
    awayAfterLine(10, 60);
    long mention = ann.mention("ops", "@ann help");
    ann.chatter("ops", 60).connectAsGuest().enter("/room ops").press(Key.Name.END);
    assertThat(c.screen()).contains("line 60.").doesNotContain("@ann help");

    c.send(new Msg.SignInEnded("ann", Secret.EMPTY, new Outcome.Done<>(new Session("ann", "t"))));
    for (int i = 0; i < secondsUntilSnapshot; i += 4) {
      ann.press(Key.Name.END);
    }
    ann.connect().c.pass(Duration.ofSeconds(30));

    assertThat(ann.settle().marker(OPS)).isLessThan(mention);
    assertThat(c.screen()).containsSubsequence("line 10.", "new since", "line 11.");
    assertThat(ann.badge("ops")).isOne();
  }

  @Test
  void paging_down_shows_every_message_before_it_counts_as_read() {
    awayAfterLine(10, 150);
    ann.connect().enter("/room ops");
    StringBuilder seen = new StringBuilder(c.screen());
    for (int i = 0; i < 8; i++) {
      seen.append(ann.press(Key.Name.PAGE_DOWN).c.screen());
    }
    IntStream.rangeClosed(11, 150).forEach(i -> assertThat(seen).contains("line " + i + "."));
    c.pass(Duration.ofSeconds(30));
    assertThat(ann.settle().marker(OPS)).isEqualTo(151);
    assertThat(c.statusLine()).doesNotContain("act:");
  }

  @Test
  void end_skips_unread_messages_but_not_a_mention_among_them() {
    awayAfterLine(0, 60);
    long mention = ann.mention("ops", "@ann help");
    ann.chatter("ops", 60).connect().enter("/room ops").press(Key.Name.END);
    assertThat(c.screen()).contains("line 60.", "unread above");
    assertThat(ann.marker(OPS)).isEqualTo(mention - 1);
    assertThat(ann.badge("ops")).isOne();
    ann.press(Key.Name.F4);
    assertThat(c.screen()).contains("@ann help");
    assertThat(ann.badge("ops")).isZero();
    assertThat(ann.press(Key.Name.END).c.statusLine()).doesNotContain("act:");
  }

  @Test
  void sending_a_message_goes_to_the_end_and_reads_the_room() {
    awayAfterLine(0, 120);
    ann.connect().enter("/room ops");
    ann.enter("I am back");
    assertThat(c.screen()).contains("I am back").doesNotContain("unread above");
    assertThat(ann.marker(OPS)).isEqualTo(121);
  }

  @Test
  void a_jump_from_activity_reads_that_item_and_stops_at_an_earlier_mention() {
    awayAfterLine(5, 200);
    final long first = ann.mention("ops", "@ann first");
    ann.chatter("ops", 100);
    long reply = ann.post("ops", "the answer", Optional.of(Cause.REPLY));
    ann.connect();
    assertThat(c.screen()).contains("F3 activity 2!").containsPattern("#ops +2!");
    ann.press(Key.Name.F3);
    assertThat(c.screen())
        .containsSubsequence(
            "2 unread", "* 1 bob replied in #ops", "the answer", "* 2 bob mentioned you in #ops");
    ann.press(Key.Name.ENTER);
    assertThat(c.screen()).contains("the answer", "unread above");
    assertThat(ann.changes).containsOnly("PUT /v1/activity/" + reply + "/read?threads=false");
    assertThat(ann.marker(OPS)).isEqualTo(first - 1);
    assertThat(ann.badge("ops")).isOne();
    assertThat(ann.enter("").press(Key.Name.ESCAPE).enter("/activity unread 1").c.screen())
        .contains("@ann first");
    assertThat(ann.badge("ops")).isZero();
  }

  @Test
  void activity_loads_older_items_at_its_end() {
    IntStream.rangeClosed(1, 70).forEach(i -> ann.mention("ops", "call " + i + "."));
    ann.connect().press(Key.Name.F3).press(Key.Name.END).press(Key.Name.END);
    assertThat(c.screen()).contains("of 70, 70 unread", "call 1.");
  }

  @Test
  void a_command_answers_without_leaving_the_unread_messages() {
    awayAfterLine(10, 200);
    ann.connect().enter("/room ops");
    long marker = ann.marker(OPS);
    ann.enter("/unread");
    assertThat(c.screen()).containsSubsequence("line 11.", "unread: #ops");
    assertThat(ann.marker(OPS)).isEqualTo(marker);
  }

  @Test
  void messages_that_a_notice_has_covered_are_shown_on_the_next_page() {
    awayAfterLine(10, 200);
    ann.connect().c.enter("/room ops");
    List.of("one", "two", "three", "four").forEach(text -> c.send(new Msg.Told(text, false)));
    assertThat(ann.settle().c.screen()).contains("line 24.", "four").doesNotContain("line 25.");
    assertThat(ann.marker(OPS)).isEqualTo(25);
    assertThat(ann.press(Key.Name.PAGE_DOWN).c.screen())
        .contains("line 25.")
        .doesNotContain("unread above");
  }

  @Test
  void ordinary_messages_that_scrolled_by_are_read_on_return_and_can_still_be_found() {
    ann.chatter("ops", 1).connect().enter("/room ops");
    c.send(new Msg.Focused(false));
    ann.chatter("ops", 61).settle();
    c.send(new Msg.Focused(true)).pass(Duration.ofSeconds(40));
    assertThat(ann.settle().marker(OPS)).isEqualTo(64);
    assertThat(c.screen()).doesNotContain("unread above");
    assertThat(c.press(Key.alt("u")).screen())
        .containsSubsequence("new since", "line 1.", "line 2.");
  }

  @Test
  void a_message_marked_as_unread_stays_so_while_it_is_on_the_screen() {
    ann.chatter("ops", 5).connect().enter("/room ops");
    c.press(Key.control('x')).press(Key.Name.UP).type("u");
    ann.settle().press(Key.Name.LEFT);
    c.pass(Duration.ofSeconds(40));
    assertThat(ann.settle().marker(OPS)).isEqualTo(4);
    assertThat(c.screen()).containsSubsequence("line 3.", "new since", "line 4.");
    assertThat(ann.enter("/1").c.statusLine()).contains("act: #ops");
    assertThat(ann.enter("/room ops").marker(OPS)).isEqualTo(6);
  }

  @Test
  void read_clears_one_conversation_and_read_all_every_one() {
    ann.chatter("ops", 80).chatter("docs", 80).chatter("@bob", 3).mention("docs", "@ann");
    ann.connect().enter("/room ops").enter("/read");
    assertThat(c.model.listing().summary()).isEqualTo("#docs 1, @bob 3");
    ann.enter("/read all");
    assertThat(ann.changes).containsExactly("PUT /v1/read-markers");
    assertThat(c.model.listing().unread()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/read", "/read all", "/READ ALL"})
  void read_includes_a_message_that_was_posted_before_rejoining(String command) {
    ann.chatter("ops", 3).connect().enter("/room ops");
    ann.joined.remove("ops");
    long missed = ann.post("ops", "never streamed", Optional.empty());
    c.stream(new StreamEvent.PreferencesChanged(ann.rejoin("ops")));
    ann.settle();
    c.press(Key.control('x')).type("u");
    assertThat(ann.settle().marker(OPS)).isEqualTo(missed - 1);
    assertThat(ann.enter(command).marker(OPS)).isEqualTo(missed);
  }

  @Test
  void badges_agree_with_the_node_after_random_messages_keys_and_other_devices() {
    List<String> places = List.of("general", "ops", "far", "@bob");
    List<Key.Name> keys =
        List.of(
            Key.Name.F3,
            Key.Name.F4,
            Key.Name.ENTER,
            Key.Name.PAGE_DOWN,
            Key.Name.PAGE_UP,
            Key.Name.END,
            Key.Name.ESCAPE);
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      Account one = new Account(80, 12, "ops").unjoined("far").chatter("@bob", 1).connect();
      for (int step = 0; step < 40; step++) {
        String place = places.get(random.nextInt(places.size()));
        ConversationId id = ConversationId.parse(place);
        switch (random.nextInt(7)) {
          case 0 -> one.chatter(place, random.nextInt(30));
          case 1 -> one.mention(place, "@ann");
          case 2 ->
              one.move(
                  id,
                  Math.max(one.marker(id), one.c.model.chat().lastIndex() - random.nextInt(9)),
                  false);
          case 3 -> one.settle();
          default -> one.c.press(keys.get(random.nextInt(keys.size())));
        }
      }
      one.settle().c.pass(Duration.ofSeconds(40));
      Unread truth = Unread.of(one.settle().settle().settle().unread());
      for (ConversationId id : one.conversations()) {
        Unread.Entry entry = truth.entries().getOrDefault(id, Unread.Entry.UNJOINED);
        assertThat(one.badge(id.key()))
            .as("seed %d, %s", seed, id)
            .isEqualTo(
                id.isDirect() ? entry.unread().messageCount() : entry.unread().mentionCount());
        assertThat(one.c.model.chat().room(id).main().unread() > 0)
            .as("seed %d, %s is bold", seed, id)
            .isEqualTo(entry.joined() && entry.unread().messageCount() > 0);
      }
    }
  }

  @Test
  void a_jump_leaves_the_keyboard_in_the_input_and_the_selection_starts_there() {
    long mention = ann.mention("ops", "@ann can we ship?");
    ann.chatter("ops", 3).connect().press(Key.Name.F3).press(Key.Name.ENTER);
    "perfect".chars().forEach(letter -> c.type(Character.toString(letter)));
    assertThat(c.screen()).contains("[#ops] ann> perfect");
    assertThat(c.sent()).isEmpty();
    assertThat(c.press(Key.control('x')).model.pane().mode()).isEqualTo(new Mode.Picking(mention));
  }

  @Test
  void a_marker_is_sent_when_its_conversation_is_left_and_the_rest_at_the_end() {
    ann.chatter("ops", 2)
        .chatter("docs", 2)
        .chatter("@bob", 2)
        .connect()
        .enter("/room ops")
        .enter("/room docs")
        .enter("/dm bob");
    long first = ann.post("ops", "one", Optional.empty());
    final long second = ann.post("docs", "two", Optional.empty());
    long third = ann.post("@bob", "three", Optional.empty());
    c.enter("/room ops").enter("/room docs").enter("/1");
    Request.Marker direct =
        new Request.Marker(Place.of(ConversationId.direct("bob")), third, OptionalLong.empty());
    c.answer(direct, Examples.committed(99, false));
    assertThat(c.requests(Request.Marker.class)).as("without a pause").hasSize(5);
    assertThat(Marks.unsent(c.model))
        .containsExactlyInAnyOrder(
            new Request.Marker(Place.of(OPS), first, OptionalLong.empty()),
            new Request.Marker(
                Place.of(ConversationId.room("docs")), second, OptionalLong.empty()));
  }

  @Test
  void posting_at_the_end_gives_up_the_unread_messages_above() {
    awayAfterLine(0, 120);
    long mention = ann.mention("ops", "@ann ready?");
    ann.connect().enter("/activity 1").enter("yes");
    assertThat(ann.settle().marker(OPS)).isEqualTo(mention);
  }

  @Test
  void an_own_message_does_not_read_those_that_the_stream_has_yet_to_bring() {
    ann.chatter("ops", 1).connect().enter("/room ops").enter("hello");
    c.answered("id-1", Examples.committed(50, false));
    assertThat(c.model.chat().room(OPS).main().reading().seen()).isEqualTo(2);
  }

  @Test
  void a_closed_room_has_no_badge() {
    ann.connect().enter("/room ops").c.type("half").press(Key.alt("1"));
    ann.mention("ops", "@ann");
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "ops", "", "x");
    assertThat(c.model.listing().mentions()).isZero();
  }

  @Test
  void the_selection_and_a_resize_keep_the_reading_position() {
    awayAfterLine(100, 100);
    ann.connect().enter("/room ops").press(Key.Name.PAGE_UP).press(Key.Name.PAGE_UP);
    List<String> before = c.screen().lines().limit(10).toList();
    assertThat(c.press(Key.control('x')).screen().lines())
        .startsWith(before.toArray(String[]::new));
    c.press(Key.Name.ESCAPE).send(new Msg.Resized(80, 14));
    assertThat(c.screen().lines()).startsWith(before.toArray(String[]::new));
  }

  @Test
  void a_mention_that_an_edit_adds_above_the_screen_holds_the_marker() {
    awayAfterLine(60, 60);
    ann.connect().enter("/room ops");
    final long seen = ann.post("ops", "its marker is due", Optional.empty());
    MessageDetails mention =
        MessageDetails.NONE.afterEdit(new Mentions(List.of("ann"), Optional.of(Cause.MENTION)));
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                70,
                ChatEvent.Type.MESSAGE_EDIT,
                "bob",
                "@ann",
                OPS,
                "m3",
                c.model.now(),
                ChatEvent.Standing.MEMBER,
                mention)));
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(71, ChatEvent.Type.CHAT, "bob", "later", OPS, "m71", c.model.now())));
    assertThat(Marks.unsent(c.model)).map(Request.Marker::index).containsExactly(seen);
  }

  @Test
  void a_rejected_marker_does_not_hold_up_the_others() {
    ann.chatter("ops", 1)
        .chatter("docs", 1)
        .connect()
        .enter("/room ops")
        .enter("/room docs")
        .enter("/1");
    ann.post("docs", "one", Optional.empty());
    long last = ann.post("ops", "two", Optional.empty());
    c.enter("/room docs").enter("/room ops").enter("/1");
    c.answerLast(Request.Marker.class, new Outcome.Rejected<>("not-allowed", "no"));
    assertThat(c.requests(Request.Marker.class).getLast().index()).isEqualTo(last);
  }

  @Test
  void a_room_opens_at_a_mention_that_an_edit_has_added_and_not_at_its_beginning() {
    ann.chatter("ops", 120).markers.put("ops", 121L);
    ann.connect();
    MessageDetails mentions =
        MessageDetails.NONE.afterEdit(new Mentions(List.of("ann"), Optional.of(Cause.MENTION)));
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                200,
                ChatEvent.Type.MESSAGE_EDIT,
                "bob",
                "@ann",
                OPS,
                "m60",
                TestClient.START,
                ChatEvent.Standing.MEMBER,
                mentions)));
    c.enter("/room ops");
    assertThat(c.requests(Request.Page.class))
        .map(Request.Page::part)
        .doesNotContain(new Part.Around(0));

    ObjectNode counts = Json.object().put("cursor", 200);
    counts
        .withArray("rooms")
        .addObject()
        .put("room", "ops")
        .put("joined", true)
        .put("level", "mentions")
        .put("marker", 121)
        .put("mentions", 1)
        .put("firstMention", 60);
    c.pass(Duration.ofSeconds(1))
        .answer(
            new Request.Api<>(AttentionCalls.unread()),
            new Outcome.Done<>(new Reply(counts, false)));
    assertThat(c.requests(Request.Page.class).getLast().part()).isEqualTo(new Part.Around(60));
  }

  @Test
  void counts_from_before_the_first_direct_message_do_not_double_it() {
    ann.connect();
    c.stream(new StreamEvent.PreferencesChanged(0));
    ObjectNode counts = Json.object().put("cursor", 1);
    counts.withArray("rooms").addObject().put("room", "general").put("level", "mentions");
    ann.mention("@bob", "@ann hello");
    c.answer(
        new Request.Api<>(AttentionCalls.unread()), new Outcome.Done<>(new Reply(counts, false)));
    assertThat(ann.badge("@bob")).isOne();
    assertThat(c.model.listing().mentions()).isOne();
  }

  @Test
  void a_message_that_is_deleted_before_it_arrives_does_not_ring() {
    ann.connect().post("@bob", "", Optional.empty());
    assertThat(ann.bells()).isZero();
    ann.post("@bob", "hello", Optional.empty());
    assertThat(ann.bells()).isOne();
  }

  @Test
  void a_pipe_marks_nothing_as_read_until_it_is_told_to() {
    Account script = new Account(80, 24, "ops");
    script.c.unwatched();
    long mention = script.mention("general", "@ann look");

    script.connect().enter("/join ops");
    assertThat(script.markers).isEmpty();
    assertThat(script.badge("general")).isOne();

    script.enter("/join general").enter("/read");
    assertThat(script.markers).containsEntry("general", mention);
  }

  @Test
  void a_room_that_is_opened_before_its_counts_arrive_skips_nothing() {
    ann.connect().c.stream(new StreamEvent.PreferencesChanged(0));
    Reply without = new Reply(ann.unread(), false);
    ann.add("plans").chatter("plans", 60);
    c.answer(new Request.Api<>(AttentionCalls.unread()), new Outcome.Done<>(without));
    ann.enter("/room plans");
    assertThat(c.screen()).contains("line 1.");
    assertThat(ann.enter("/1").c.statusLine()).contains("#plans");
  }

  @Test
  void a_reply_in_the_room_does_not_read_the_rest_of_its_thread() {
    ann.post("ops", "also sent to the room", Optional.of(Cause.THREAD));
    long mention = ann.mention("ops", "@ann look");
    ann.connect().enter("/room ops");
    assertThat(ann.changes).containsOnly("PUT /v1/activity/" + mention + "/read?threads=false");
  }

  @Test
  void a_narrower_window_keeps_the_top_although_a_notice_covers_the_selected_message() {
    IntStream.rangeClosed(1, 90)
        .forEach(
            i -> ann.post("ann", "ops", "line " + i + "." + " word".repeat(16), Optional.empty()));
    c.send(new Msg.Resized(160, 24));
    ann.connect().enter("/room ops").press(Key.Name.PAGE_UP);
    c.press(Key.control('x')).send(new Msg.Told("one\ntwo\nthree", false));
    String top = c.screen().replaceFirst("(?s).*?(line \\d+\\.).*", "$1");
    assertThat(c.send(new Msg.Resized(60, 24)).screen()).contains(top);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_own_reply_gets_its_quote_from_a_page(boolean isPageFirst) {
    ann.chatter("ops", 1).connect().enter("/room ops");
    c.press(Key.control('x')).type("r").enter("agreed");
    c.model = c.model.change(OPS, Conversation::reloaded);
    c.pass(Duration.ZERO);
    ObjectNode json = Json.object().put("type", "chat").put("index", 50).put("id", "id-1");
    json.put("room", "ops").put("user", "ann").put("text", "agreed").put("replyTo", "m2");
    json.putObject("quote").put("user", "bob").put("text", "line 1.");
    MessagePage page = new MessagePage(EventJson.event(json, "ann").stream().toList(), true, false);
    List<Runnable> answers =
        List.of(
            () -> c.answerLast(Request.Page.class, new Outcome.Done<>(page)),
            () -> c.answered("id-1", Examples.committed(50, false)));
    (isPageFirst ? answers : answers.reversed()).forEach(Runnable::run);
    assertThat(c.screen()).contains("line 1.", "agreed");
  }

  @Test
  void read_messages_give_way_to_a_tall_first_unread_one() {
    Account reader = new Account(80, 14, "ops").chatter("ops", 3).connect();
    reader.enter("/join ops").enter("/join general");
    reader.mention("ops", "@ann\n2\n3\n4\n5\n6\n7\nlast row");
    assertThat(reader.chatter("ops", 20).enter("/join ops").c.screen())
        .contains("@ann", "last row");
    assertThat(reader.badge("ops")).isZero();
  }
}
