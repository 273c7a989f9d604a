package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.SavedCalls;
import dchat.client.api.messages.SavedMessage;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.UnreadThreads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemindersTest {
  private static final ConversationId OPS = ConversationId.room("ops");
  private static final ChatEvent RUNBOOK =
      new ChatEvent(2, ChatEvent.Type.CHAT, "bob", "the runbook", OPS, "m", TestClient.START);

  private final TestClient c =
      TestClient.live(160, 24)
          .signedIn(new Session("ann", "token"))
          .connect("ops")
          .said("bob", "general", "lunch?");

  private Request<Reply> remindingIn(Duration time) {
    return reminding(Optional.of(c.model.now().plus(time)));
  }

  private static Request<Reply> reminding(Optional<Instant> at) {
    return new Request.Api<>(SavedCalls.remind(OPS, "m", at));
  }

  private static TestClient found(TestClient client) {
    return client.answerLast(Request.Message.class, new Outcome.Done<>(RUNBOOK));
  }

  @Test
  void the_command_sets_the_time_of_the_last_message_or_says_why_not() {
    assertThat(c.enter("/remind soon").screen()).contains("add a time such as");
    assertThat(c.enter("/remind 2001-01-01").screen()).contains("is in the past");
    assertThat(c.requests(Request.Message.class)).isEmpty();
    found(c.enter("/remind In 2 hours"))
        .answer(remindingIn(Duration.ofHours(2)), Examples.committed(9, false));
    assertThat(c.screen()).contains("reminder set for", "bob in #ops: the runbook");
  }

  @Test
  void a_chosen_message_asks_for_the_time_until_it_is_understood_and_keeps_the_draft() {
    c.type("draft").press(Key.control('x')).type("m");
    assertThat(c.enter("20").screen()).contains("remind me> 20", "add a time such as");
    assertThat(found(c.enter("m")).requests()).endsWith(remindingIn(Duration.ofMinutes(20)));
    assertThat(c.model.pane().editor().text()).isEqualTo("draft");
  }

  @Test
  void the_saved_list_shows_the_time_and_removes_it() {
    var saved = new SavedMessage(RUNBOOK, Optional.of(TestClient.START.plusSeconds(60)));
    c.enter("/saved").answer(new Request.Saved(), new Outcome.Done<>(List.of(saved)));
    assertThat(c.screen()).containsPattern("reminder .*\\d\\d:\\d\\d: ");
    found(c.press(Key.Name.TAB).enter("off"))
        .answerLast(Request.Saved.class, new Outcome.Done<>(List.of(saved)));
    assertThat(c.requests()).endsWith(reminding(Optional.empty()));
  }

  @Test
  void off_does_not_save_a_message() {
    assertThat(found(c.enter("/remind off")).requests())
        .doesNotContain(reminding(Optional.empty()));
    c.answerLast(Request.Saved.class, new Outcome.Done<List<SavedMessage>>(List.of()));
    assertThat(c.requests()).doesNotContain(reminding(Optional.empty()));
    assertThat(c.screen()).contains("no reminder: bob in #ops: the runbook");
  }

  @Test
  void a_reader_who_has_scrolled_up_sees_which_message_was_meant() {
    for (int i = 0; i < 80; i++) {
      c.said("bob", "general", "line " + i + ".");
    }
    assertThat(c.press(Key.Name.PAGE_UP).screen()).doesNotContain("line 79.");
    found(c.enter("/remind 1m"))
        .answer(remindingIn(Duration.ofMinutes(1)), Examples.committed(99, false));
    assertThat(c.screen()).contains("reminder set for", "bob in #ops: the runbook");
  }

  @Test
  void a_reminder_rings_in_a_silent_room_but_not_during_a_pause() {
    Account node = new Account(100, 24, "ops");
    node.levels.put("ops", "nothing");
    found(node.connect().c.stream(new StreamEvent.Reminded(8, 2)));
    assertThat(node.c.screen()).contains("reminder: bob in #ops: the runbook");
    assertThat(node.c.requested(Cmd.Notify.class)).hasSize(1);
    found(node.enter("/pause 1h").c.stream(new StreamEvent.Reminded(9, 2)));
    assertThat(node.bells()).isOne();
  }

  @Test
  void reading_everything_includes_a_reminder_that_came_after_the_last_message() {
    TestClient ann = new Account(100, 24, "ops").connect().c;
    ann.stream(new StreamEvent.Reminded(9, 2)).enter("/read all");
    assertThat(ann.requests()).contains(new Request.Api<>(AttentionCalls.markAllRead(9)));
  }

  @Test
  void an_unread_reminder_stops_counting_when_its_message_is_deleted() {
    Account node = new Account(100, 24, "ops").connect();
    node.c.model =
        node.c.model.attention(old -> old.threads(new UnreadThreads(true, List.of(), 1, 0, false)));
    node.c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                9, ChatEvent.Type.MESSAGE_DELETE, "bob", "", OPS, "m", TestClient.START)));
    assertThat(node.settle().c.model.chat().attention().threads().activity()).isZero();
  }
}
