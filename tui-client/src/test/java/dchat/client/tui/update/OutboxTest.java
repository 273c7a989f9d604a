package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Progress;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.rooms.Room;
import dchat.client.fake.Examples;
import dchat.client.tui.files.OutboxJson;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.StoredDraft;
import dchat.client.tui.outbox.Pending;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Messages on their way to the cluster, and those that are saved for the next start. */
class OutboxTest {
  private static final StreamEvent OFFLINE =
      new StreamEvent.Offline(
          List.of(new StreamEvent.Failure(URI.create("http://127.0.0.1:9000"), "refused")),
          Duration.ofSeconds(4));

  private final TestClient c = TestClient.live(80, 24, "ops");

  @Test
  void a_message_is_pending_until_it_is_committed() {
    c.enter("hello");
    assertThat(c.sent()).containsExactly("id-1");
    assertThat(c.texts("general")).isEmpty();
    assertThat(c.screen()).containsPattern("\\.\\.\\. you +hello");

    c.answered("id-1", Examples.committed(9, false));
    assertThat(c.texts("general")).containsExactly("hello");
    assertThat(c.model.outbox().pending()).isEmpty();
  }

  @Test
  void a_message_is_shown_once_if_the_stream_is_faster_than_the_response() {
    c.enter("hello");
    c.happened(ChatEvent.Type.CHAT, "ann", "general", "hello", "id-1");
    c.answered("id-1", Examples.committed(2, false));
    assertThat(c.texts("general")).containsExactly("hello");
  }

  @Test
  void a_message_is_shown_once_if_the_response_is_faster_than_the_stream() {
    c.enter("hello");
    c.answered("id-1", Examples.committed(2, false));
    c.pass(Duration.ofSeconds(1));
    c.happened(ChatEvent.Type.CHAT, "ann", "general", "hello", "id-1");
    assertThat(c.model.chat().currentRoom().main().lines())
        .singleElement()
        .returns(TestClient.START.plusSeconds(1), Line::at);
  }

  @Test
  void messages_are_sent_one_at_a_time_in_order() {
    c.enter("one").enter("two").enter("three");
    assertThat(c.sent()).containsExactly("id-1");
    c.answered("id-1", new Outcome.Unknown<>("timeout"));
    c.pass(Duration.ofSeconds(1));
    assertThat(c.sent()).containsExactly("id-1", "id-1");
    c.answered("id-1", Examples.committed(3, false));
    assertThat(c.sent()).containsExactly("id-1", "id-1", "id-2");
  }

  @Test
  void a_rejected_message_is_shown_with_its_reason_and_blocks_no_other() {
    c.enter("one").enter("two");
    c.answered("id-1", new Outcome.Rejected<>("text-too-long", "too long"));
    assertThat(c.sent()).containsExactly("id-1", "id-2");
    assertThat(c.screen())
        .contains("too long  (/retry /edit /drop)")
        .contains("1 pending 1 failed");

    c.enter("/edit");
    assertThat(c.model.pane().editor().text()).isEqualTo("one");
    assertThat(c.model.outbox().rejected()).isZero();
  }

  @Test
  void a_retry_is_the_same_command_with_the_same_id() {
    c.enter("one").answered("id-1", new Outcome.Rejected<>("x", "no"));
    c.enter("/retry");
    assertThat(c.sent()).containsExactly("id-1", "id-1");
    c.answered("id-1", new Outcome.Rejected<>("x", "no")).enter("/drop");
    assertThat(c.model.outbox().pending()).isEmpty();
  }

  @Test
  void a_waiting_message_can_be_edited_and_dropped() {
    c.stream(OFFLINE).enter("one").enter("two").enter("//three");
    c.enter("/edit");
    assertThat(c.model.pane().editor().text()).isEqualTo("//three");
    c.press(Key.control('u')).enter("/drop");
    assertThat(c.screen()).containsPattern("~ you +one").doesNotContain("two");
    c.enter("two").enter("/drop all").enter("/drop");
    assertThat(c.model.outbox().pending()).isEmpty();
    assertThat(c.lastNote()).isEqualTo("no messages are waiting here");
    c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9001")));
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void dropping_a_message_in_flight_stops_sending_it_with_a_warning() {
    c.enter("one").enter("two").enter("/drop").enter("/drop");
    assertThat(c.commands).contains(new Cmd.Withdraw("id-1"));
    assertThat(c.lastNote()).isEqualTo("it may have been sent already");
    c.enter("three");
    assertThat(c.sent()).containsExactly("id-1");
    c.answered("id-1", new Outcome.Unknown<>("interrupted"));
    assertThat(c.sent()).containsExactly("id-1", "id-3");
  }

  @Test
  void editing_a_message_in_another_room_keeps_the_draft_there() {
    c.enter("/join ops").enter("one").type("draft in ops").press(Key.alt("1"));
    c.answered("id-1", new Outcome.Rejected<>("x", "no")).enter("/edit");
    assertThat(c.current()).isEqualTo("ops");
    assertThat(c.model.pane().editor().text()).isEqualTo("one");
    c.press(Key.Name.UP);
    assertThat(c.model.pane().editor().text()).isEqualTo("draft in ops");
  }

  @Test
  void a_waiting_edit_or_reply_still_belongs_to_its_message_after_another_edit() {
    c.signedIn(new Session("ann", "token", Optional.of("chat"))).connect("ops");
    c.happened(ChatEvent.Type.CHAT, "ann", "general", "/old", "m1").stream(OFFLINE);
    for (String key : List.of("e", "r")) {
      c.press(Key.control('x')).type(key).enter("!").enter("/edit").enter("?");
    }
    assertThat(c.model.outbox().pending())
        .extracting(Pending::command)
        .containsExactly(
            Command.Change.edit("id-2", "ann", ConversationId.GENERAL, "m1", "/old!?"),
            new Command.Say("id-4", "ann", ConversationId.GENERAL, "!?", Optional.of("m1")));
  }

  @Test
  void a_change_of_a_message_that_is_not_loaded_keeps_waiting() {
    Command reply = new Command.Say("1", "ann", ConversationId.GENERAL, "yes", Optional.of("m1"));
    Command edit = Command.Change.edit("2", "ann", ConversationId.GENERAL, "m2", "better");
    for (Command command : List.of(reply, edit)) {
      TestClient fresh = new TestClient(Optional.of("ann"), 80, 24);
      fresh.send(new Msg.Recalled(List.of(stored(command)), List.of(), true)).enter("/edit");
      assertThat(fresh.model.outbox().pending()).hasSize(1);
      assertThat(fresh.lastNote()).contains("scroll up to it in #general");
    }
  }

  @Test
  void messages_typed_offline_are_sent_later() {
    c.stream(OFFLINE).enter("kept").enter("too");
    assertThat(c.sent()).isEmpty();
    assertThat(c.screen()).containsPattern("~ you +kept");
    c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9001")));
    assertThat(c.sent()).containsExactly("id-1");
  }

  @Test
  void a_message_waits_only_for_others_in_the_same_conversation() {
    c.enter("slow").enter("slower").press(Key.alt("2")).enter("quick");
    assertThat(c.sent()).containsExactly("id-1", "id-3");
    c.answered("id-3", Examples.committed(9, false)).press(Key.alt("1"));
    c.send(
        new Msg.Waiting(
            "id-1", new Progress.Retrying("slow mode: wait 9 s", Duration.ofSeconds(9), false)));
    assertThat(c.screen()).contains("(slow mode: wait 9 s, retrying)");
    c.answered("id-1", Examples.committed(11, false));
    assertThat(c.sent()).containsExactly("id-1", "id-3", "id-2");
  }

  @Test
  void messages_for_another_chat_wait_until_it_is_served_again() {
    c.send(new Msg.ServedBy("chat-1")).stream(OFFLINE).enter("for the first");
    c.send(new Msg.ServedBy("chat-2"));
    c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9001")));
    assertThat(c.sent()).isEmpty();
    assertThat(c.screen()).contains("written for another chat");
    c.send(new Msg.ServedBy("chat-1"));
    c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9000")));
    assertThat(c.sent()).containsExactly("id-1");
  }

  @Test
  void edits_and_reactions_are_saved_like_messages() {
    List<Pending> lines =
        List.of(
            stored(Command.Change.edit("1", "ann", ConversationId.room("ops"), "m1", "better")),
            stored(
                Command.Change.react("2", "ann", ConversationId.direct("bob"), "m2", "👍", true)));
    c.send(new Msg.Recalled(lines, List.of(), true));
    assertThat(c.model.everything().kept()).extracting(Pending::command).hasSize(2);
    OutboxJson written =
        new OutboxJson(
            List.of(),
            Optional.of("chat-1"),
            lines,
            Map.of(
                "@bob",
                new StoredDraft(
                    "half",
                    Optional.of(new MessageDetails.Quote("m1", "bob", "")),
                    OptionalLong.of(7))));
    assertThat(OutboxJson.read(written.write())).contains(written);
  }

  @Test
  void unfinished_messages_are_there_at_the_next_start() {
    c.type("for general").press(Key.alt("2")).type("for ops");
    Map<String, String> typed = Map.of("general", "for general", "ops", "for ops");
    assertThat(c.model.unfinished()).containsOnlyKeys("ann");
    assertThat(c.drafts()).isEqualTo(typed);
    TestClient next = new TestClient(Optional.of("ann"), 80, 24);
    next.recalled(List.of(), typed).connect("ops");
    assertThat(next.model.pane().editor().text()).isEqualTo("for general");
    next.press(Key.alt("2"));
    assertThat(next.model.pane().editor().text()).isEqualTo("for ops");
  }

  private static Pending stored(Command command) {
    return Pending.kept(command, Optional.of("chat-1"), false, Optional.empty());
  }

  @Test
  void a_message_with_an_unknown_outcome_shows_why_it_is_retried() {
    c.enter("one");
    c.send(
        new Msg.Waiting(
            "id-1", new Progress.Retrying("node1: timeout", Duration.ofSeconds(1), true)));
    assertThat(c.screen()).containsPattern("\\? you +one").contains("(node1: timeout, retrying)");
  }

  @Test
  void quitting_with_uncommitted_messages_needs_confirmation() {
    c.enter("one").enter("/quit");
    assertThat(c.commands).doesNotContain(new Cmd.Quit());
    assertThat(c.lastNote()).startsWith("1 message isn't committed yet");
    c.enter("/quit");
    assertThat(c.commands).contains(new Cmd.Quit());
  }

  private static Msg.Recalled recalled(Pending... lines) {
    return new Msg.Recalled(List.of(lines), List.of(), true);
  }

  private static Pending kept(String id, String text) {
    return Pending.kept(
        new Command.Say(id, "ann", ConversationId.GENERAL, text),
        Optional.empty(),
        id.endsWith("?"),
        Optional.empty());
  }

  @Test
  void quitting_with_saved_messages_needs_no_confirmation() {
    c.send(recalled()).enter("one").enter("two").enter("/quit");
    assertThat(c.commands).contains(new Cmd.Quit());
    assertThat(Outgoing.farewell(c.model))
        .contains("2 messages aren't committed yet; stored, and sent when you return as ann");
  }

  @Test
  void quitting_with_an_unsaved_deletion_needs_confirmation() {
    c.send(recalled()).enter("/delete-room ops").enter("ops").enter("/quit");
    assertThat(c.commands).doesNotContain(new Cmd.Quit());
    assertThat(c.model.outbox().kept()).isEmpty();
  }

  @Test
  void saved_messages_are_sent_first_with_their_ids() {
    TestClient fresh = new TestClient(Optional.of("ann"), 80, 24);
    fresh.send(recalled(kept("old-1?", "first"), kept("old-2", "second"))).enter("third");
    assertThat(fresh.screen())
        .containsPattern("\\? you +first")
        .containsPattern("~ you +second")
        .contains("2 unsent messages from last time");
    assertThat(fresh.sent()).isEmpty();
    fresh.connect();
    fresh.answered("old-1?", Examples.committed(7, false));
    fresh.answered("old-2", Examples.committed(8, false));
    assertThat(fresh.sent()).containsExactly("old-1?", "old-2", "id-1");
  }

  @Test
  void a_saved_message_that_is_already_in_the_log_is_not_sent_again() {
    TestClient fresh = new TestClient(Optional.of("ann"), 80, 24);
    fresh.send(recalled(kept("old-1?", "first")));
    fresh.stream(
        new StreamEvent.Snapshot(
            5,
            List.of(new Room("general", TestClient.START)),
            List.of(
                new ChatEvent(
                    4,
                    ChatEvent.Type.CHAT,
                    "ann",
                    "first",
                    ConversationId.GENERAL,
                    "old-1?",
                    TestClient.START))));
    fresh.connect();
    assertThat(fresh.sent()).isEmpty();
    assertThat(fresh.model.outbox().pending()).isEmpty();
  }

  @Test
  void a_saved_message_that_was_committed_long_ago_is_reported_and_not_shown_as_new() {
    c.said("bob", "general", "today");
    c.send(recalled(kept("old-1?", "first")));
    c.answered("old-1?", Examples.committed(1, true));
    assertThat(c.texts("general"))
        .containsExactly(
            "today", "1 unsent message from last time", "committed before, as entry 1: first");
  }

  @Test
  void messages_are_saved_with_their_rejection_or_as_possibly_committed() {
    c.enter("one").enter("two");
    assertThat(c.model.outbox().kept())
        .extracting(Pending::mayBeCommitted)
        .containsExactly(true, false);
    c.answered("id-1", new Outcome.Rejected<>("x", "no"));
    assertThat(c.model.outbox().kept().getFirst().rejection()).contains("no");
  }

  @Test
  void if_messages_cannot_be_saved_quitting_needs_confirmation() {
    c.send(recalled())
        .send(new Msg.Keeping(Optional.of("messages can't be saved: disk full")))
        .enter("one");
    assertThat(c.lastNote()).isEqualTo("messages can't be saved: disk full");
    c.enter("/quit");
    assertThat(c.commands).doesNotContain(new Cmd.Quit());
    c.send(new Msg.Keeping(Optional.empty()));
    assertThat(c.lastNote()).isEqualTo("messages are saved again");
  }
}
