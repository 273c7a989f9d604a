package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageLink;
import dchat.client.api.messages.Part;
import dchat.client.api.threads.ThreadRef;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Place;
import dchat.client.tui.model.Request;
import dchat.client.tui.model.StoredDraft;
import dchat.client.tui.outbox.Pending;
import dchat.client.tui.view.Viewport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A thread has a pane beside its room, with its own position, draft and input. */
class PanesTest {
  private static final Key THREAD = Key.control('t');

  private final ThreadNode node = new ThreadNode(160, 24);
  private final TestClient c = node.c;
  private final String root = node.post("general", "disk full?");

  private static Optional<ThreadRef> in(String id) {
    return Optional.of(new ThreadRef(id, false));
  }

  @Test
  void a_wide_screen_shows_both_panes_and_a_narrow_one_only_that_with_the_keyboard() {
    node.reply(root, "only on db1");
    node.post("general", "lunch?");
    node.connect().press(Key.control('x')).press(Key.Name.UP).press(Key.ofChar("t"));
    assertThat(c.screen())
        .contains(
            "lunch?",
            "THREAD 1 reply  bob: disk full?",
            "only on db1",
            "[#general] ann>",
            "[#general thread] ann>");
    c.send(new Msg.Resized(70, 24));
    assertThat(c.screen()).contains("only on db1").doesNotContain("lunch?", "ROOMS");
    node.press(Key.Name.ESCAPE);
    assertThat(c.screen())
        .contains("lunch?", "1 reply, last 14:00, bob")
        .doesNotContain("only on db1");
  }

  @Test
  void each_pane_has_its_own_draft_quote_and_earlier_input() {
    node.connect().enter("/who").press(Key.control('x')).press(Key.ofChar("r"));
    c.type("yes");
    node.press(THREAD);
    c.type("on db1");
    assertThat(c.model.pane().about()).isEmpty();
    assertThat(c.model.pane().history().lines()).isEmpty();
    assertThat(c.drafts()).isEqualTo(Map.of("general", "yes", "general/" + root, "on db1"));

    node.press(Key.Name.ENTER).press(Key.Name.F6).press(Key.Name.ENTER);
    assertThat(c.model.outbox().pending())
        .map(Pending::command)
        .containsExactly(
            new Command.Say("id-1", "ann", ConversationId.GENERAL, "on db1").in(in(root)),
            new Command.Say("id-2", "ann", ConversationId.GENERAL, "yes", Optional.of(root)));
  }

  @Test
  void the_room_keeps_its_position_while_a_thread_is_open() {
    c.send(new Msg.Resized(70, 24));
    IntStream.range(0, 80).forEach(i -> node.post("general", "message " + i + "."));
    node.connect().press(Key.Name.PAGE_UP).press(Key.control('x'));
    IntStream.range(0, 30).forEach(i -> c.press(Key.Name.UP));
    List<String> before =
        c.screen().lines().filter(row -> row.contains("message ")).limit(15).toList();
    node.press(Key.ofChar("t"));
    node.post("general", "one more");
    node.reply(node.post("general", "another"), "below the screen");
    assertThat(
            Viewport.of(c.view.timeline(), c.model.focus(Place.of(ConversationId.GENERAL)))
                .unseenBelow())
        .isEqualTo(2);
    node.press(Key.Name.ESCAPE);
    assertThat(c.screen().lines().filter(row -> row.contains("message ")).limit(15))
        .containsExactlyElementsOf(before);
  }

  @Test
  void a_draft_stays_in_its_thread_through_other_rooms_and_a_restart() {
    node.connect().press(THREAD);
    c.type("half a thought");
    node.press(Key.control('n'));
    assertThat(c.model.pane().editor().text()).isEmpty();
    Map<String, StoredDraft> drafts = c.model.unfinished().get("ann");
    c.restart().send(new Msg.Recalled(List.of(), List.of(), true, drafts, Map.of(), List.of()));
    node.connect();
    assertThat(c.model.pane().editor().text()).isEmpty();
    assertThat(c.screen()).contains("(draft of a reply)");
    node.press(THREAD);
    assertThat(c.model.pane().editor().text()).isEqualTo("half a thought");
  }

  @Test
  void the_list_leads_to_a_draft_whose_thread_is_gone() {
    c.recalled(List.of(), Map.of("ops/erased", "my words"));
    node.connect().press(Key.Name.F2);
    assertThat(c.screen()).contains("#ops a thread", "draft: my words");
    node.press(Key.Name.ENTER);
    assertThat(c.screen()).contains("There is no such thread.", "[#ops thread] ann> my words");
  }

  @Test
  void a_deleted_room_stays_while_one_of_its_threads_has_a_draft() {
    node.post("ops", "deploy");
    node.connect().enter("/join ops").press(THREAD);
    c.type("unsent").happened(ChatEvent.Type.ROOM_DELETE, "bob", "ops", "", "deletion");
    node.press(Key.Name.ENTER);
    assertThat(node.sent()).isEmpty();
    assertThat(c.screen()).contains("#ops was deleted by bob. What you typed stays here");
    node.press(Key.control('p')).press(Key.Name.F2).press(Key.Name.ENTER);
    assertThat(c.model.pane().editor().text()).isEqualTo("unsent");
    node.press(Key.control('u')).press(Key.control('p')).press(Key.control('y'));
    assertThat(c.screen()).contains("[#general] ann> unsent");
  }

  @Test
  void a_renamed_room_takes_its_thread_and_the_waiting_replies_along() {
    final String deploy = node.post("ops", "deploy");
    node.connect().enter("/join ops").press(THREAD).enter("first");
    c.type("second").roomChanged("prod", "ops", Map.of()).press(Key.Name.ENTER);
    assertThat(c.model.outbox().pending())
        .map(pending -> Place.of(pending.command()).key())
        .containsExactly("prod/" + deploy, "prod/" + deploy);
  }

  @Test
  void escape_ends_a_quote_before_it_closes_the_thread() {
    String answer = node.reply(root, "only on db1");
    node.connect()
        .press(THREAD)
        .press(Key.control('x'))
        .press(Key.ofChar("r"))
        .press(Key.Name.ESCAPE);
    assertThat(c.model.chat().place().isThread()).isTrue();
    node.press(Key.control('x')).press(Key.ofChar("r")).enter("since when?");
    assertThat(node.sent())
        .containsExactly(
            new Command.Say(
                    "id-1", "ann", ConversationId.GENERAL, "since when?", Optional.of(answer))
                .in(in(root)));
  }

  @Test
  void also_send_to_the_room_holds_for_one_reply() {
    node.connect().press(THREAD).press(Key.alt("s"));
    assertThat(c.screen()).contains("[x] also send to #general");
    node.enter("fixed").enter("details");
    assertThat(c.model.outbox().pending())
        .map(pending -> ((Command.Say) pending.command()).thread().orElseThrow().alsoInRoom())
        .containsExactly(true, false);
  }

  @Test
  void actions_and_files_go_into_the_thread_in_which_they_were_typed() {
    node.connect()
        .press(THREAD)
        .enter("/upload log.txt")
        .enter("/me looks")
        .enter("/msg bob psst")
        .press(Key.Name.ESCAPE);
    assertThat(c.screen()).contains("in a thread: sending log.txt");
    c.send(
        new Msg.Uploaded("id-1", List.of(new SharedFile("f", "log.txt", "text/plain", 3, 0, 0))));
    assertThat(c.model.outbox().pending())
        .map(pending -> Place.of(pending.command()).key())
        .containsExactly("general/" + root, "general/" + root, "@bob");
  }

  @Test
  void a_reply_that_mentions_everybody_waits_for_the_answer_to_a_question() {
    node.connect().press(THREAD).enter("@channel look");
    assertThat(node.sent()).isEmpty();
    assertThat(c.screen()).contains("notifies 34 people in #general. Send? y/n");
    node.enter("y");
    assertThat(node.sent()).map(Command.Say::thread).containsExactly(in(root));
  }

  @Test
  void a_waiting_reply_is_shown_once_and_stays_in_sight_after_the_thread_is_closed() {
    node.connect().press(THREAD).enter("on db1");
    assertThat(c.screen())
        .containsOnlyOnce("on db1")
        .containsPattern("│.*│ +\\.\\.\\. you +on db1");
    c.answered("id-1", new Outcome.Unknown<>("timeout"));
    node.press(Key.Name.ESCAPE);
    assertThat(c.screen()).containsPattern("\\? you +in a thread: on db1");
    assertThat(node.sent()).hasSize(2).containsOnly(node.sent().getFirst());

    node.press(THREAD);
    c.answered("id-1", Examples.committed(3, true));
    assertThat(c.screen()).containsOnlyOnce("on db1");
    node.commit(node.sent().getFirst());
    assertThat(c.screen())
        .containsOnlyOnce("on db1")
        .contains("1 reply, last 14:00, ann")
        .doesNotContain("pending");
  }

  @Test
  void a_refused_reply_shows_its_reason_everywhere_and_returns_to_its_thread() {
    node.connect().press(THREAD).press(Key.alt("s")).enter("my words").enter("/join ops");
    c.answered("id-1", new Outcome.Rejected<>("unknown-thread", "There is no such thread."));
    assertThat(c.screen())
        .contains("in a thread in #general: my words", "There is no such thread.");
    node.enter("/edit");
    assertThat(c.model.pane().editor().text()).isEqualTo("my words");
    assertThat(c.model.pane().thread()).contains(new ThreadRef(root, true));
  }

  @Test
  void a_command_opens_a_loaded_thread_at_once_and_looks_up_any_other() {
    String elsewhere = node.post("ops", "deploy");
    node.connect();
    for (String argument : List.of("bob", root, "" + node.event(root).index())) {
      c.enter("/thread " + argument);
      assertThat(c.model.chat().place().thread()).contains(root);
      c.enter("/close");
    }
    c.enter("/thread " + elsewhere).enter("/thread 99");
    assertThat(c.requests())
        .endsWith(
            new Request.Replies(ConversationId.room("ops"), elsewhere, new Part.Newest()),
            new Request.Message(new MessageLink(Optional.empty(), 99)));
    c.answerLast(Request.Message.class, new Outcome.Done<>(node.event(elsewhere)));
    assertThat(c.model.chat().place().key()).isEqualTo("ops/" + elsewhere);
  }

  @Test
  void a_thread_whose_root_the_stream_has_not_brought_yet_is_requested_again() {
    node.connect();
    var general = ConversationId.GENERAL;
    var early = new ChatEvent(99, ChatEvent.Type.CHAT, "bob", "new", general, "m99", c.model.now());
    c.enter("/thread 99").answerLast(Request.Message.class, new Outcome.Done<>(early));
    c.answerLast(
        Request.Replies.class, new Outcome.Rejected<>("unknown-thread", "No such thread."));
    c.pass(Duration.ofSeconds(1));
    assertThat(c.screen()).doesNotContain("doesn't exist", "No such thread.");
    assertThat(c.requests(Request.Replies.class)).hasSize(2);
  }

  @Test
  void a_password_prompt_outlives_the_thread_in_which_it_was_opened() {
    node.connect().press(THREAD).enter("/passwd");
    c.model = Rooms.enter(c.model, ConversationId.room("ops"));
    c.type("secret");
    assertThat(c.screen()).doesNotContain("secret").contains("******");
  }

  @Test
  void retry_sends_the_rejected_message_of_the_pane_with_the_keyboard() {
    var refusal = new Outcome.Rejected<Reply>("no", "no");
    node.connect().press(THREAD);
    c.enter("in the thread").answered("id-1", refusal).press(Key.Name.F6);
    c.enter("in the room").answered("id-2", refusal).press(Key.Name.F6);
    assertThat(c.enter("/retry").sent()).containsExactly("id-1", "id-2", "id-1");
  }
}
