package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.rooms.Room;
import dchat.client.api.rooms.Unread;
import dchat.client.api.rooms.UnreadSet;
import dchat.client.fake.Examples;
import dchat.client.tui.files.OutboxJson;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Text goes to the conversation in which it was typed, whatever arrives meanwhile. */
class RightRoomTest {
  private static final Outcome<Reply> CHANGED =
      new Outcome.Rejected<>(Command.Say.CONVERSATION_CHANGED, "changed");

  private final TestClient c =
      TestClient.live(80, 24).signedIn(new Session("ann", "token")).snapshotOf(room("pricing", 5));

  private static Room room(String name, long id) {
    return new Room(
        name, TestClient.START, "", List.of(), false, Optional.empty(), OptionalLong.of(id), false);
  }

  private List<String> addresses() {
    return c.requested(Cmd.Send.class).stream()
        .map(send -> (Command.Say) send.command())
        .map(say -> say.conversation().key() + " " + say.conversationId().orElse(-1))
        .toList();
  }

  private void restart() {
    OutboxJson disk =
        OutboxJson.read(
                new OutboxJson(
                        List.of(),
                        Optional.empty(),
                        c.model.outbox().kept(),
                        c.model.unfinished().get("ann"))
                    .write())
            .orElseThrow();
    Map<ConversationId, Integer> numbers = c.model.chat().numbers();
    c
        .restart()
        .send(new Msg.Recalled(disk.lines(), List.of(), true, disk.drafts(), numbers, List.of()))
        .stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9000")));
  }

  @Test
  void a_message_for_a_replaced_room_stays_in_sight_of_its_writer() {
    c.enter("/room pricing").enter("a secret");
    restart();
    c.snapshotOf(room("pricing", 9)).answered("id-1", CHANGED).pass(Duration.ofSeconds(5));
    assertThat(addresses()).containsExactly("pricing 5", "pricing 5");
    assertThat(c.screen()).contains("#pricing: a secret", "#pricing was closed meanwhile");
  }

  @Test
  void a_message_follows_its_room_if_another_one_has_taken_the_old_name() {
    c.enter("/room pricing").enter("a secret");
    restart();
    c.snapshotOf(room("pricing", 9), room("prices", 5))
        .answered("id-1", CHANGED)
        .pass(Duration.ofSeconds(1));
    assertThat(addresses()).endsWith("prices 5");
  }

  @Test
  void a_stored_mention_follows_its_renamed_room() {
    c.enter("/room pricing").enter("look, @bob");
    restart();
    c.snapshotOf(room("prices", 5))
        .answerLast(Request.Reach.class, new Outcome.Rejected<>("unknown-room", "no such room"))
        .pass(Duration.ofSeconds(1))
        .answerLast(Request.Reach.class, new Outcome.Done<>(Audience.NOBODY));
    assertThat(addresses()).containsExactly("prices 5");
  }

  @Test
  void a_stored_draft_stays_out_of_a_new_room_with_the_same_name() {
    c.enter("/room pricing").type("a secret");
    restart();
    assertThat(c.snapshotOf(room("pricing", 9)).drafts())
        .isEqualTo(Map.of("pricing (closed)", "a secret"));
  }

  @Test
  void a_stored_draft_keeps_its_quote() {
    c.said("bob", "general", "lunch?").press(Key.control('x')).type("r").type("yes");
    restart();
    assertThat(c.snapshotOf().screen()).contains("reply to bob> yes");
    c.press(Key.Name.ENTER);
    assertThat(c.requested(Cmd.Send.class))
        .map(send -> ((Command.Say) send.command()).replyTo())
        .containsExactly(Optional.of("of-bob0"));
  }

  @Test
  void conversations_keep_their_numbers_at_the_next_start() {
    c.snapshotOf(room("a", 1), room("b", 2), room("pricing", 5)).enter("/room b").type("half");
    Map<ConversationId, Integer> before = c.model.chat().numbers();
    restart();
    c.snapshotOf(room("a", 1), room("b", 2), room("pricing", 5), room("aa", 7));
    assertThat(c.model.chat().numbers())
        .containsAllEntriesOf(before)
        .containsEntry(ConversationId.room("aa"), 5);
  }

  @Test
  void a_room_that_is_created_late_does_not_take_the_keyboard() {
    c.enter("/create inc-42").enter("/dm bob").type("between us, ");
    c.answered("id-1", Examples.committed(2, false)).type("my fault");
    assertThat(c.screen()).contains("[@bob] ann> between us, my fault", "#inc-42 is created");
  }

  @Test
  void a_late_answer_opens_nothing_after_another_key() {
    var hit =
        new ChatEvent(
            7,
            ChatEvent.Type.CHAT,
            "bob",
            "hi",
            ConversationId.room("pricing"),
            "m",
            TestClient.START);
    c.enter("/open 7").enter("/thread 8").enter("/join old").type("half");
    c.requests(Request.Message.class)
        .forEach(request -> c.answer(request, new Outcome.Done<>(hit)));
    c.found(new Outcome.Done<>(room("old", 3)));
    assertThat(c.screen()).contains("[#general] ann> half", "not opened");
  }

  @Test
  void retry_sends_one_message_and_retry_all_the_others() {
    for (String where : List.of("/1", "/room pricing", "/dm bob")) {
      c.enter(where).enter("oops").answered(c.sent().getLast(), new Outcome.Rejected<>("no", "no"));
    }
    c.commands.clear();
    assertThat(c.enter("/retry").sent()).containsExactly("id-3");
    assertThat(c.enter("/retry all").sent()).containsExactly("id-3", "id-1", "id-2");
  }

  @Test
  void a_new_account_with_the_name_of_a_deleted_one_can_be_reached_after_one_refusal() {
    // Nodes keep listing the conversation with the deleted account.
    var entry =
        new Unread.Entry(UnreadSet.EMPTY, 0, Optional.empty(), false, true, 0, OptionalLong.of(3));
    var counts = TestClient.report(0, Map.of(ConversationId.direct("bob"), entry));
    var snapshot = new StreamEvent.Snapshot(0, List.of(), List.of(), Optional.of(counts));
    c.stream(snapshot).enter("/dm bob").enter("a secret").answered("id-1", CHANGED);
    c.pass(Duration.ofSeconds(5)).stream(snapshot).enter("welcome");
    assertThat(addresses()).containsExactly("@bob 3", "@bob -1");
    assertThat(c.screen()).contains("a secret", "somebody else");
    c.answered("id-2", Examples.committed(9, false)).enter("/retry");
    assertThat(addresses()).containsExactly("@bob 3", "@bob -1", "@bob -1");
  }

  @Test
  void the_draft_of_somebody_who_has_left_stays_out_of_a_new_room_with_the_same_name() {
    c.enter("/room pricing").type("a secret");
    c.signedIn(new Session("eve", "token")).snapshotOf(room("pricing", 9));
    assertThat(c.model.unfinished().get("ann").get("pricing").conversationId()).hasValue(5);
    c.signedIn(new Session("ann", "token")).snapshotOf(room("pricing", 9));
    assertThat(c.drafts()).isEqualTo(Map.of("pricing (closed)", "a secret"));
  }

  @Test
  void editing_a_message_for_a_replaced_room_does_not_put_it_into_the_new_one() {
    c.enter("/room pricing").enter("a secret");
    restart();
    c.snapshotOf(room("pricing", 9)).answered("id-1", CHANGED).enter("/room pricing");
    c.enter("/edit").press(Key.Name.ENTER);
    assertThat(addresses()).doesNotContain("pricing 9");
    assertThat(c.drafts()).isEqualTo(Map.of("pricing (closed)", "a secret"));
  }
}
