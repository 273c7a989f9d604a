package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.events.StreamEvent;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Msg;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leaving a conversation reads nothing, and neither leaving nor a jump loses the position. */
class KeepingPlaceTest {
  private static final ConversationId OPS = ConversationId.room("ops");
  private static final Key ENTER = Key.of(Key.Name.ENTER);
  private static final Key BACK = Key.alt("r");
  private static final String HINT = "Alt-r jumps back";

  /** The keys that lead from #ops to another conversation. */
  private static final List<List<Key>> SWITCHES =
      List.of(
          List.of(Key.control('n')),
          List.of(Key.control('p')),
          List.of(Key.alt("1")),
          List.of(new Key(Key.Name.UP, "", false, true)),
          List.of(Key.of(Key.Name.TAB), Key.of(Key.Name.UP), ENTER),
          after(Key.control('g'), "docs"),
          after(Key.control('k'), "docs"),
          after(Key.of(Key.Name.F3), ""),
          typed("/room docs"),
          typed("/buffer docs"),
          typed("/room unlisted"),
          typed("/1"),
          typed("/join docs"),
          typed("/j docs"),
          typed("/dm bob"),
          typed("/query bob"),
          typed("/activity 1"));

  /** The keys that end the client, or leave only once a node has answered. */
  private static final List<List<Key>> EXITS =
      List.of(
          List.of(Key.control('c')),
          List.of(Key.control('c'), Key.control('c')),
          List.of(Key.control('d')),
          List.of(Key.control('z')),
          after(Key.alt("+"), "new"),
          typed("/create new"),
          typed("/open 1"),
          typed("/leave"),
          typed("/close"),
          typed("/logout"),
          typed("/quit"));

  private static List<Key> typed(String text) {
    return Stream.concat(Stream.of(text.split("")).map(Key::ofChar), Stream.of(ENTER))
        .filter(key -> !key.equals(Key.ofChar("")))
        .toList();
  }

  private static List<Key> after(Key first, String text) {
    return Stream.concat(Stream.of(first), typed(text).stream()).toList();
  }

  /** Returns ann at the end of #ops, which has no unread messages. */
  private static Account inOps(int columns, int rows, int messages) {
    Account ann = new Account(columns, rows, "ops", "docs");
    ann.markers.put("docs", ann.mention("docs", "@ann hello"));
    ann.chatter("ops", messages);
    ann.markers.put("ops", ann.post("ops", "the last one", Optional.empty()));
    return ann.connect().enter("/room ops");
  }

  private static Account press(Account ann, Key key) {
    ann.c.press(key);
    return ann.settle();
  }

  private static List<String> shown(Account ann) {
    return Pattern.compile("line \\d+\\.|the last one")
        .matcher(ann.c.screen())
        .results()
        .map(MatchResult::group)
        .toList();
  }

  @Tag("gate")
  @Test
  void no_way_of_leaving_reads_a_message_above_the_screen() {
    var random = new Random(1);
    List<String> violations = new ArrayList<>();
    for (List<Key> keys : Stream.of(SWITCHES, EXITS).flatMap(List::stream).toList()) {
      Account ann = random.nextBoolean() ? inOps(80, 24, 1) : inOps(120, 40, 1);
      long marker = ann.marker(OPS);
      ann.c.send(new Msg.Focused(false)).pass(Duration.ofMinutes(1));
      ann.chatter("ops", 45 + random.nextInt(20)).settle();
      if (random.nextBoolean()) {
        ann.c.send(new Msg.Focused(true));
      }
      for (Key key : keys) {
        (key.name() == Key.Name.F3 ? press(ann, key).c : ann.c.press(key))
            .pass(Duration.ofSeconds(random.nextInt(3)));
      }
      if (ann.settle().marker(OPS) != marker) {
        violations.add(keys.stream().map(Key::text).toList().toString());
      }
    }
    assertThat(violations).isEmpty();
  }

  @Test
  void staying_after_all_reads_the_room() {
    for (Key first : List.of(Key.control('c'), Key.ofChar("/"), Key.of(Key.Name.TAB))) {
      Account ann = inOps(80, 24, 1);
      ann.c.send(new Msg.Focused(false)).pass(Duration.ofMinutes(1));
      ann.chatter("ops", 60).c.press(first).press(Key.Name.BACKSPACE);
      ann.c.press(first.name() == Key.Name.TAB ? first : Key.of(Key.Name.LEFT));
      assertThat(ann.c.model.chat().room(OPS).main().unread()).as("%s", first).isZero();
    }
  }

  @Test
  void a_room_that_was_left_in_the_middle_opens_there_or_one_key_from_there() {
    var random = new Random(2);
    List<List<Key>> returns =
        List.of(typed("/room ops"), typed("/join ops"), after(Key.control('g'), "ops"));
    for (List<Key> away : SWITCHES) {
      Account ann = inOps(80, 24, 200);
      for (int pages = 1 + random.nextInt(8); pages > 0; pages--) {
        ann.press(Key.Name.PAGE_UP);
      }
      List<String> place = shown(ann);
      away.forEach(key -> press(ann, key));
      int arrivals = random.nextInt(3) * 70;
      ann.settle().chatter("ops", arrivals);
      returns.get(random.nextInt(returns.size())).forEach(ann.c::press);
      if (arrivals > 0) {
        assertThat(ann.settle().c.screen()).containsSubsequence("new since", "line 1.", HINT);
        press(ann, BACK);
      }
      // A notice may cover the last rows until the next key.
      assertThat(shown(ann.settle().press(Key.Name.LEFT))).as("%s", away).isEqualTo(place);
    }
  }

  @Test
  void a_room_that_was_left_at_its_end_opens_at_its_first_unread_message() {
    Account ann = inOps(80, 24, 50).press(Key.Name.PAGE_UP).press(Key.Name.PAGE_DOWN);
    ann.enter("/room docs").chatter("ops", 60).enter("/room ops");
    assertThat(ann.c.screen()).containsSubsequence("new since", "line 1.").doesNotContain(HINT);
  }

  @Test
  void switching_does_not_drift_even_if_the_window_is_resized_meanwhile() {
    Account ann = inOps(80, 24, 50);
    for (Key.Name key : List.of(Key.Name.END, Key.Name.PAGE_UP)) {
      List<String> place = shown(ann.press(key));
      for (int i = 0; i < 3; i++) {
        assertThat(shown(ann.enter("/room docs").enter("/room ops"))).isEqualTo(place);
      }
    }
    String top = shown(ann).getFirst();
    ann.enter("/room docs").c.send(new Msg.Resized(100, 16));
    assertThat(shown(ann.enter("/room ops"))).startsWith(top);
  }

  @Test
  void a_position_that_cannot_be_loaded_offline_gives_way_to_the_newest_messages() {
    Account ann = inOps(80, 24, 150);
    for (int pages = 0; pages < 7; pages++) {
      ann.press(Key.Name.PAGE_UP);
    }
    ann.enter("/room docs");
    ann.c.stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(4)));
    assertThat(ann.c.enter("/room ops").screen()).contains("line 150.", HINT);
  }

  @Test
  void one_key_undoes_each_jump() {
    var random = new Random(3);
    List<List<Key>> jumps =
        List.of(
            List.of(Key.of(Key.Name.HOME)),
            List.of(Key.of(Key.Name.END)),
            List.of(Key.of(Key.Name.ESCAPE)),
            List.of(ENTER),
            typed("/activity 1"));
    for (int round = 0; round < 10; round++) {
      Account ann = new Account(80, 24, "ops");
      ann.mention("ops", "@ann long ago");
      ann.chatter("ops", 200).markers.put("ops", 300L);
      ann.connect().enter("/room ops").press(Key.Name.PAGE_UP).press(Key.Name.PAGE_UP);
      List<List<String>> places = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        List<String> place = shown(ann);
        jumps.get(random.nextInt(jumps.size())).forEach(ann.c::press);
        if (!shown(ann.settle()).equals(place)) {
          places.add(place);
        }
      }
      for (List<String> place : places.reversed()) {
        assertThat(ann.c.screen()).contains(HINT);
        assertThat(shown(press(ann, BACK))).as("round %d", round).isEqualTo(place);
      }
      assertThat(ann.c.screen()).doesNotContain(HINT);
    }
  }

  @Test
  void next_unread_goes_to_the_news_and_one_key_to_where_the_room_was_left() {
    Account ann = inOps(80, 24, 200).press(Key.Name.PAGE_UP).press(Key.Name.PAGE_UP);
    List<String> place = shown(ann);
    ann.enter("/room docs").mention("ops", "@ann urgent");
    assertThat(ann.press(Key.Name.F4).c.screen()).contains("@ann urgent", HINT);
    assertThat(shown(press(ann, BACK))).isEqualTo(place);
  }

  @Test
  void next_unread_visits_mentions_and_direct_messages_before_what_scrolled_by() {
    for (boolean isRead : List.of(false, true)) {
      Account ann = inOps(80, 24, 1);
      ann.c.send(new Msg.Focused(false)).pass(Duration.ofMinutes(1));
      ann.chatter("ops", 60).chatter("@bob", 1).mention("docs", "@ann urgent");
      if (isRead) {
        assertThat(ann.press(Key.Name.LEFT).c.screen()).contains("60 new");
      }
      assertThat(List.of(ann.press(Key.Name.F4).c.current(), ann.press(Key.Name.F4).c.current()))
          .containsExactlyInAnyOrder("docs", "@bob");
      assertThat(ann.press(Key.Name.F4).c.screen())
          .containsSubsequence("new since", "line 1.", "[#ops]");
    }
  }

  @Test
  void a_visit_to_an_old_message_does_not_become_the_place() {
    for (String visit : List.of("/activity 1", "/thread")) {
      for (int pages : List.of(0, 2)) {
        Account ann = new Account(120, 24, "ops", "docs");
        ann.mention("ops", "@ann long ago");
        ann.chatter("ops", 200)
            .markers
            .put("ops", ann.post("ops", "the last one", Optional.empty()));
        ann.connect().enter("/room ops");
        for (int i = 0; i < pages; i++) {
          ann.press(Key.Name.PAGE_UP);
        }
        List<String> place = shown(ann);
        assertThat(ann.enter("/activity 1").enter(visit).c.screen()).contains("long ago");
        ann.enter("/room docs").enter("/room ops").press(Key.Name.LEFT);
        assertThat(shown(ann)).as("%s, %d", visit, pages).isEqualTo(place);

        place = shown(ann.enter("/activity 1").press(Key.Name.PAGE_DOWN));
        assertThat(shown(ann.enter("/room docs").enter("/room ops"))).isEqualTo(place);
      }
    }
  }

  @Test
  void no_command_reads_a_message_above_the_screen() {
    for (String command : List.of("/thread 1", "/unread", "/nonsense")) {
      Account ann = inOps(80, 24, 1);
      long marker = ann.marker(OPS);
      ann.c.send(new Msg.Focused(false)).pass(Duration.ofMinutes(1));
      ann.chatter("ops", 60).settle();
      typed(command).forEach(ann.c::press);
      ann.c.pass(Duration.ofSeconds(3));
      assertThat(ann.settle().marker(OPS)).as(command).isEqualTo(marker);
    }
  }

  @Test
  void messages_that_scroll_by_after_a_command_are_read() {
    Account ann = inOps(80, 24, 1);
    ann.c.send(new Msg.Focused(true));
    ann.enter("/remind 20m").c.drawsAtOnce = false;
    long last = ann.chatter("ops", 60).post("ops", "the last one", Optional.empty());
    ann.c.send(new Msg.Drawn());
    assertThat(ann.settle().c.model.chat().shown().reading().seen()).isEqualTo(last);
  }

  @Test
  void posting_an_action_reads_the_messages_above_the_screen() {
    Account ann = inOps(80, 24, 1);
    ann.c.send(new Msg.Focused(false)).pass(Duration.ofMinutes(1));
    ann.chatter("ops", 60).settle();
    typed("/me waves").forEach(ann.c::press);
    assertThat(ann.c.model.chat().shown().unread()).isZero();
  }

  @Test
  void a_badge_here_does_not_put_what_scrolled_by_before_a_direct_message() {
    Account ann = inOps(80, 24, 1);
    ann.c.send(new Msg.Focused(false)).pass(Duration.ofMinutes(1));
    ann.chatter("ops", 40).mention("ops", "@ann urgent");
    ann.chatter("ops", 40).chatter("@bob", 1).press(Key.Name.LEFT);
    assertThat(ann.press(Key.Name.F4).c.current()).isEqualTo("@bob");
    assertThat(ann.press(Key.Name.F4).c.screen()).contains("@ann urgent");
    assertThat(ann.press(Key.Name.F4).c.screen()).contains("line 1.");
  }
}
