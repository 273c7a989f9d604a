package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.EventJson;
import dchat.client.api.messages.MessagePage;
import dchat.client.api.messages.Part;
import dchat.client.api.messages.SavedMessage;
import dchat.client.api.messages.SearchResults;
import dchat.client.api.threads.ThreadPage;
import dchat.client.api.threads.ThreadRef;
import dchat.client.api.threads.ThreadSummary;
import dchat.client.api.threads.UnreadThread;
import dchat.client.api.transport.Json;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Conversation;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.ThreadChanges;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the reader sees of threads: summaries, unread replies, the list, and ways into them. */
class ThreadReadingTest {
  private static final Key THREAD = Key.control('t');

  private final ThreadNode node = new ThreadNode(160, 24);
  private final TestClient c = node.c;
  private final String root = node.post("general", "disk full?");

  private int bells() {
    return c.requested(Cmd.Bell.class).size();
  }

  private List<String> replies(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> node.reply(root, "reply " + i + "."))
        .toList();
  }

  @Test
  void replies_stay_out_of_the_room_and_its_counts_unless_they_are_also_sent_there() {
    replies(12);
    node.connect().enter("/join ops");
    node.reply(root, "quiet");
    assertThat(c.model.listing().unread()).isEmpty();
    node.reply(root, "loud", true);
    assertThat(c.model.listing().unread()).containsExactly(ConversationId.GENERAL);
    node.enter("/join general");
    assertThat(c.texts("general")).containsExactly("disk full?", "loud");
    assertThat(c.screen())
        .contains("14 replies (new), last 14:00, bob", "in the thread of bob: disk full?");
    assertThat(bells()).isZero();
  }

  @Test
  void a_deleted_direct_root_keeps_its_place_after_its_last_reply_is_gone() {
    String direct = node.connect().post("@bob", "lunch?");
    String reply = node.reply(direct, "or dinner?");
    node.delete(direct);
    assertThat(c.texts("@bob")).containsExactly("");
    node.delete(reply);
    assertThat(c.texts("@bob")).containsExactly("");
  }

  @Test
  void an_alert_shows_its_present_state_in_words() {
    node.states.put(root, ThreadSummary.State.FIRING);
    node.connect();
    assertThat(c.screen()).contains("[FIRING]");
    node.states.put(root, ThreadSummary.State.RESOLVED);
    node.reply(root, "all is well");
    assertThat(c.screen()).contains("[RESOLVED] 1 reply").doesNotContain("FIRING");
  }

  @Test
  void a_reply_in_the_room_shows_the_present_state_until_the_root_is_deleted() {
    node.states.put(root, ThreadSummary.State.FIRING);
    node.connect();
    node.reply(root, "full again", true);
    assertThat(c.screen()).contains("[FIRING] in the thread of");
    node.states.put(root, ThreadSummary.State.RESOLVED);
    node.reply(root, "all is well");
    assertThat(c.screen()).contains("[RESOLVED] in the thread of").doesNotContain("FIRING");
    node.delete(root);
    assertThat(c.screen()).contains("2 replies").doesNotContain("RESOLVED");
  }

  @Test
  void a_page_that_an_event_has_overtaken_gets_the_newer_summary() {
    replies(12);
    node.connect();
    MessagePage old = node.page(ConversationId.GENERAL, new Part.Newest());
    c.model = c.model.change(ConversationId.GENERAL, Conversation::reloaded);
    c.pass(Duration.ZERO);
    node.reply(root, "newer");
    c.answer(
        new Request.Page(ConversationId.GENERAL, new Part.Newest(), OptionalLong.empty()),
        new Outcome.Done<>(old));
    assertThat(c.screen()).contains("13 replies (new)");
  }

  @Test
  void a_late_page_does_not_make_a_read_thread_new() {
    node.followed.add(root);
    replies(2);
    node.connect().c.press(THREAD);
    reloadWithDelay();
    node.press(Key.Name.ESCAPE).releasePages();
    assertThat(c.screen()).contains("2 replies, last");
  }

  @Test
  void a_late_page_does_not_undo_reading_on_another_device() {
    node.followed.add(root);
    final long last = node.event(replies(2).getLast()).index();
    node.connect();
    reloadWithDelay();
    node.markers.put(root, last);
    c.stream(new StreamEvent.PreferencesChanged(0));
    node.settle().releasePages();
    assertThat(c.screen()).contains("2 replies, last");
  }

  @Test
  void a_late_page_does_not_undo_marking_a_reply_as_unread() {
    node.followed.add(root);
    replies(2);
    node.connect().press(THREAD);
    reloadWithDelay();
    node.press(Key.control('x')).press(Key.ofChar("u")).press(Key.Name.ESCAPE);
    c.stream(new StreamEvent.PreferencesChanged(0));
    node.settle().releasePages();
    assertThat(c.screen()).contains("2 replies (new)");
  }

  @Test
  void a_page_shows_a_reply_as_new_that_the_counts_do_not_have_yet() {
    node.followed.add(root);
    node.connect().delaysCounts = true;
    replies(2);
    reloadWithDelay();
    node.releasePages();
    assertThat(c.screen()).contains("2 replies (new)");
  }

  /** Makes the client ask for the room's messages. The node reads them now, and answers later. */
  private void reloadWithDelay() {
    node.delaysPages = true;
    c.model = c.model.change(ConversationId.GENERAL, Conversation::reloaded);
    c.pass(Duration.ZERO);
    node.settle();
  }

  @Test
  void a_followed_thread_rings_and_has_a_badge_until_it_is_read() {
    node.followed.add(root);
    node.connect();
    final String reply = node.reply(root, "only on db1");
    node.settle();
    assertThat(c.requested(Cmd.Notify.class))
        .map(Cmd.Notify::title)
        .containsExactly("#general bob in a thread");
    assertThat(c.screen()).contains("F2 threads 1!", "F3 activity 1!", "1 reply (new)");
    assertThat(c.model.listing().badges()).isZero();
    assertThat(node.markers).doesNotContainKey(root);

    node.press(Key.Name.F4).press(Key.Name.ESCAPE);
    assertThat(node.markers).containsEntry(root, node.event(reply).index());
    assertThat(c.screen()).doesNotContain("1!", "(new)");
    assertThat(c.model.chat().currentRoom().places())
        .containsOnlyKeys(Place.of(ConversationId.GENERAL));
  }

  @Test
  void a_reply_is_read_and_silent_only_while_its_thread_is_on_the_screen() {
    node.followed.add(root);
    node.connect().press(THREAD).press(THREAD);
    long seen = node.event(node.reply(root, "beside the room")).index();
    node.settle();
    assertThat(bells()).isZero();
    c.send(new Msg.Resized(70, 24));
    node.reply(root, "behind the room");
    node.settle();
    assertThat(bells()).isOne();
    assertThat(node.markers).containsEntry(root, seen);
    assertThat(c.screen()).contains("2 replies (new)", "F2 1!");
  }

  @Test
  void reading_on_another_device_ends_new() {
    node.followed.add(root);
    node.connect();
    node.markers.put(root, node.event(node.reply(root, "only on db1")).index());
    c.stream(new StreamEvent.PreferencesChanged(0));
    node.settle();
    assertThat(c.screen()).contains("1 reply, last").doesNotContain("1!");
  }

  @Test
  void a_long_thread_opens_at_its_first_unread_reply_and_only_the_screen_counts_as_read() {
    node.followed.add(root);
    List<String> all = replies(600);
    node.markers.put(root, node.event(all.get(249)).index());
    node.connect().press(THREAD);
    assertThat(c.screen())
        .containsPattern("new since.*\\n.*reply 251\\.")
        .contains("600 replies (new)");
    assertThat(node.markers.get(root))
        .isBetween(node.event(all.get(255)).index(), node.event(all.get(270)).index());
    node.press(Key.Name.END);
    assertThat(c.screen()).contains("reply 600.").doesNotContain("(new)");
    assertThat(node.markers).containsEntry(root, node.event(all.getLast()).index());
  }

  @Test
  void scrolling_up_loads_page_after_page_up_to_the_root() {
    replies(250);
    node.connect().press(THREAD);
    assertThat(c.model.chat().shown().lines()).hasSize(100);
    node.press(Key.Name.HOME).press(Key.Name.HOME).press(Key.Name.HOME);
    assertThat(c.screen()).contains("the beginning of the thread", "─ 250 replies ─", "reply 1.");
    assertThat(c.model.chat().shown().lines()).hasSize(251).doesNotHaveDuplicates();
  }

  @Test
  void a_link_opens_the_thread_at_its_reply_and_the_room_at_the_root() {
    String reply = replies(400).get(149);
    IntStream.range(0, 300).forEach(i -> node.post("general", "chatter"));
    node.connect().enter("/join ops");
    c.enter("/open " + node.event(reply).index())
        .answerLast(Request.Message.class, new Outcome.Done<>(node.event(reply)));
    node.settle();
    assertThat(c.model.pane().chosen()).hasValue(node.event(reply).index());
    assertThat(c.screen()).contains("reply 150.", "400 replies, last 14:00");
  }

  @Test
  void search_hits_and_saved_messages_lead_into_the_thread() {
    ChatEvent reply = node.event(node.reply(root, "only on db1"));
    node.connect().enter("/search db1");
    c.answerLast(Request.Search.class, new Outcome.Done<>(new SearchResults(List.of(reply))));
    assertThat(c.screen()).contains("#general (thread) bob");
    node.press(Key.Name.ENTER);
    assertThat(c.model.chat().place()).isEqualTo(Place.of(reply));
    node.press(Key.Name.ESCAPE).press(Key.Name.ESCAPE).enter("/saved");
    c.answer(
        new Request.Saved(),
        new Outcome.Done<>(List.of(new SavedMessage(reply, Optional.empty()))));
    node.press(Key.Name.ENTER);
    assertThat(c.model.chat().place()).isEqualTo(Place.of(reply));
  }

  @Test
  void a_deleted_root_keeps_its_thread_also_in_direct_messages() {
    String direct = node.post("@bob", "secret");
    node.reply(direct, "stays", true);
    String mistake = node.reply(direct, "oops");
    node.connect().enter("/dm bob").press(THREAD);
    node.delete(mistake);
    node.delete(direct);
    assertThat(c.screen())
        .doesNotContain("secret", "oops")
        .contains("THREAD 1 reply  bob: (deleted)");
    node.press(Key.Name.ESCAPE).press(Key.control('x')).press(Key.Name.UP).press(Key.ofChar("t"));
    assertThat(c.model.chat().shown().lines()).map(Line::text).containsExactly("", "stays", "");
  }

  @Test
  void edits_and_reactions_reach_replies_and_both_copies_of_the_root() {
    String reply = node.reply(root, "only on db1");
    node.connect().press(THREAD);
    c.happened(ChatEvent.Type.MESSAGE_EDIT, "bob", "general", "disk nearly full?", root);
    c.happened(ChatEvent.Type.MESSAGE_EDIT, "bob", "general", "only on db2", reply);
    c.happened(ChatEvent.Type.REACTION_ADD, "bob", "general", "ok", reply);
    assertThat(c.screen())
        .contains("only on db2 (edited)", "ok 1")
        .doesNotContain("disk full?", "db1");
  }

  @Test
  void the_reader_follows_and_leaves_a_thread_in_its_pane_and_in_the_list() {
    node.reply(root, "only on db1");
    node.connect().press(THREAD).enter("/follow");
    assertThat(c.screen()).contains("THREAD 1 reply, following");
    node.enter("/leave");
    assertThat(node.followed).isEmpty();
    assertThat(c.screen()).doesNotContain("following");
    node.enter("/follow").enter("/close");
    node.reply(root, "and db2");
    node.press(Key.Name.F2);
    assertThat(c.screen()).contains("* 1 #general bob: disk full?", "1 new  2 replies");
    node.press(Key.Name.DELETE);
    assertThat(c.screen()).contains("nothing here").doesNotContain("1!");
  }

  @Test
  void a_reply_that_is_marked_as_unread_stays_unread_on_the_screen() {
    node.followed.add(root);
    List<String> all = replies(2);
    node.connect()
        .press(THREAD)
        .press(Key.control('x'))
        .press(Key.ofChar("u"))
        .press(Key.Name.ESCAPE);
    assertThat(node.markers).containsEntry(root, node.event(all.getFirst()).index());
    assertThat(c.screen()).contains("2 replies (new)");
  }

  @Test
  void a_new_snapshot_loads_the_replies_that_the_stream_has_missed() {
    node.connect().press(THREAD);
    Model before = c.model;
    node.reply(root, "missed");
    c.model = before;
    node.connect();
    assertThat(c.model.chat().shown().lines())
        .map(Line::text)
        .containsExactly("disk full?", "missed");
  }

  @Test
  void a_guest_finds_a_mention_in_a_thread_and_answers_there() {
    node.asGuest().connect().enter("/join ops");
    node.reply(root, "@ann look");
    assertThat(bells()).isOne();
    assertThat(c.screen()).contains("F2 threads 1!");
    node.press(Key.Name.F2).press(Key.Name.ENTER).enter("on it").press(Key.Name.ESCAPE);
    assertThat(node.sent())
        .map(Command.Say::thread)
        .containsExactly(Optional.of(new ThreadRef(root, false)));
    assertThat(c.screen()).doesNotContain("1!", "(new)");
  }

  @Test
  void a_deletion_and_an_edit_that_overtake_a_page_are_applied_to_it() {
    String secret = node.reply(root, "the password is hunter2");
    String time = node.reply(root, "meet at 3");
    node.connect().c.press(THREAD);
    ThreadPage old =
        new ThreadPage(
            node.event(root),
            new MessagePage(List.of(node.event(secret), node.event(time)), false, false),
            0);
    node.delete(secret);
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                9,
                ChatEvent.Type.MESSAGE_EDIT,
                "bob",
                "meet at 5",
                ConversationId.GENERAL,
                time,
                TestClient.START)));
    c.answerLast(Request.Replies.class, new Outcome.Done<>(old));
    assertThat(c.screen()).contains("meet at 5", "1 reply").doesNotContain("hunter2", "meet at 3");
  }

  @Test
  void an_open_thread_stays_listed_for_a_mention_before_its_marker_and_f4_goes_on() {
    node.reply(root, "@ann look");
    // Unfollowing moves the marker, but reads no mention.
    node.markers.put(root, node.event(replies(60).getLast()).index());
    node.connect().press(THREAD);
    listMentions(1);
    node.post("ops", "news");
    assertThat(c.model.listing().threads()).map(UnreadThread::id).containsExactly(root);
    c.press(Key.Name.F4);
    assertThat(c.model.chat().current()).isEqualTo(ConversationId.room("ops"));
  }

  @Test
  void a_new_reply_does_not_move_the_marker_while_a_mention_before_it_is_unread() {
    node.reply(root, "@ann look");
    long marker = node.event(replies(60).getLast()).index();
    node.markers.put(root, marker);
    final long last = node.event(node.reply(root, "@ann again")).index();
    node.connect();
    listMentions(2);
    node.press(THREAD);
    assertThat(c.screen()).contains("@ann again").doesNotContain("@ann look");

    // The mention on the screen is read as an item of Activity.
    listMentions(1);
    node.press(Key.Name.END);
    assertThat(node.markers).containsEntry(root, marker);

    listMentions(0);
    node.press(Key.Name.END);
    assertThat(node.markers).containsEntry(root, last);
  }

  @Test
  void f4_goes_on_from_a_thread_whose_marker_waits_for_an_older_mention() {
    node.reply(root, "@ann look");
    node.markers.put(root, node.event(replies(60).getLast()).index());
    node.reply(root, "one more");
    node.connect();
    listMentions(1);
    node.press(THREAD).post("ops", "news");
    c.press(Key.Name.F4);
    assertThat(c.model.chat().current()).isEqualTo(ConversationId.room("ops"));
  }

  @Test
  void outdated_counts_do_not_hold_the_marker_of_a_thread() {
    node.reply(root, "@ann look");
    replies(60);
    final long last = node.event(node.reply(root, "@ann again")).index();
    node.listsMentions = true;
    node.delaysCounts = true;
    node.connect().press(THREAD);
    assertThat(c.screen()).contains("@ann look").doesNotContain("@ann again");

    // The delayed counts still include the first mention, which the marker has passed.
    node.releaseCounts();
    for (int page = 0; page < 8; page++) {
      node.press(Key.Name.PAGE_DOWN);
    }
    assertThat(node.markers).containsEntry(root, last);
  }

  @Test
  void the_marker_waits_for_counts_that_may_confirm_an_older_mention() {
    node.reply(root, "@ann look");
    long marker = node.event(replies(60).getLast()).index();
    node.markers.put(root, marker);
    node.reply(root, "one more");
    node.mentions.put(root, 1);
    node.delaysCounts = true;
    node.connect();
    listMentions(1);
    node.press(THREAD).releaseCounts();
    assertThat(node.markers).containsEntry(root, marker);
  }

  private void listMentions(int count) {
    node.mentions.put(root, count);
    c.stream(new StreamEvent.PreferencesChanged(0));
    node.settle();
  }

  @Test
  void a_first_reply_from_another_device_gives_up_the_earlier_replies() {
    node.connect();
    replies(2);
    node.markers.put(root, node.event(node.reply(root, "one more")).index());
    node.commit(
        new Command.Say("own", "ann", ConversationId.GENERAL, "on it")
            .in(Optional.of(new ThreadRef(root, false))));
    node.settle();
    Conversation room = c.model.chat().currentRoom();
    assertThat(ThreadChanges.isNew(room, room.main().message(root).orElseThrow())).isFalse();
  }

  @Test
  void unfollowing_gives_up_the_unread_replies_of_the_open_thread() {
    node.followed.add(root);
    replies(60);
    node.connect().press(THREAD);
    assertThat(c.model.chat().shown().unread()).isPositive();
    node.enter("/unfollow");
    assertThat(c.model.chat().shown().unread()).isZero();
  }

  @Test
  void end_does_not_give_up_a_mention_in_a_thread() {
    node.listsMentions = true;
    node.followed.add(root);
    replies(40);
    long mention = node.event(node.reply(root, "@ann look")).index();
    replies(40);
    node.connect().press(THREAD).c.stream(new StreamEvent.PreferencesChanged(0))
        .press(Key.Name.END);
    assertThat(c.model.chat().shown().reading().seen()).isEqualTo(mention - 1);
  }

  @Test
  void a_thread_opens_at_its_first_unread_reply_and_not_among_the_own_ones() {
    node.listsMentions = true;
    for (int i = 0; i < 150; i++) {
      node.commit(
          new Command.Say("own" + i, "ann", ConversationId.GENERAL, "mine")
              .in(Optional.of(new ThreadRef(root, false))));
    }
    replies(40);
    assertThat(node.connect().press(THREAD).c.screen())
        .containsPattern("new since.*\\n.*reply 1\\.");
  }

  @Test
  void an_older_mention_does_not_make_a_thread_new_and_the_thread_opens_there() {
    node.listsMentions = true;
    node.olderMentions.add(node.event(node.reply(root, "@ann look")).index());
    node.markers.put(root, node.event(replies(60).getLast()).index());
    node.connect();
    listMentions(1);
    assertThat(c.screen()).contains("F2 threads 1!", "61 replies, last");
    assertThat(node.press(Key.Name.F4).c.screen()).contains("@ann look");
  }

  @Test
  void replies_that_the_stream_has_left_out_do_not_stay_new_on_the_screen() {
    node.connect();
    Model before = c.model;
    ChatEvent reply = node.event(node.reply(root, "before the visit"));
    c.model = before;
    ObjectNode json = Json.object().put("type", "chat").put("index", 2).put("id", root);
    json.put("room", "general").put("user", "bob").put("text", "disk full?").put("replies", 1);
    json.put("lastReply", reply.index())
        .put("threadVersion", reply.index())
        .put("newReplies", true);
    MessagePage replies = new MessagePage(List.of(reply), false, false);
    ThreadPage page = new ThreadPage(EventJson.event(json, "ann").orElseThrow(), replies, 0);
    c.press(THREAD).answerLast(Request.Replies.class, new Outcome.Done<>(page));
    assertThat(c.screen()).contains("before the visit", "1 reply").doesNotContain("(new)");
  }
}
