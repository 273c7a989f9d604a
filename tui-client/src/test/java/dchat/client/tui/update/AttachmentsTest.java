package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Reply;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.MessageDetails;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Sending and saving files in the terminal. */
class AttachmentsTest {
  private static final SharedFile LOG = new SharedFile("f1", "a.log", "text/plain", 2_000, 0, 0);
  private static final SharedFile CAT = new SharedFile("f2", "a.png", "image/png", 10, 640, 480);

  private final TestClient c =
      TestClient.live(80, 24, "ops").signedIn(new Session("ann", "token", Optional.empty()));

  private String upload() {
    c.enter("/upload ~/a.log");
    return ((Cmd.Upload) c.commands.getLast()).id();
  }

  private void receive(String text, SharedFile... files) {
    c.stream(
        new StreamEvent.Happened(
            new ChatEvent(
                900,
                ChatEvent.Type.CHAT,
                "bob",
                text,
                ConversationId.GENERAL,
                "m1",
                c.model.now(),
                ChatEvent.Standing.MEMBER,
                MessageDetails.answering(Optional.empty(), List.of(files)))));
  }

  @Test
  void the_words_after_two_dashes_are_the_caption() {
    c.enter("/upload a--b.log -- see the end -- twice");
    assertThat(c.commands).contains(new Cmd.Upload("id-1", "a--b.log"));
    c.send(new Msg.Uploaded("id-1", List.of(LOG))).answered("id-1", committed(800));
    assertThat(c.screen()).containsPattern("you[\\s│]+see the end -- twice[\\s│]+\\[a.log");
    assertThat(c.enter("/upload -- only words").lastNote()).startsWith("add a file");
  }

  @Test
  void two_dashes_in_a_quoted_name_begin_no_caption() {
    c.enter("/upload 'a -- b.log' \"c -- d.log\" bob's.log -- it's 'new'");
    assertThat(c.commands)
        .contains(new Cmd.Upload("id-1", "'a -- b.log' \"c -- d.log\" bob's.log"));
  }

  @Test
  void an_upload_shows_its_progress_and_becomes_a_message_after_those_that_were_sent_ahead() {
    String id = upload();
    assertThat(c.commands).contains(new Cmd.Upload(id, "~/a.log"));
    c.send(new Msg.Uploading(id, "a.log", 1_000, 2_000, "no leader"));
    assertThat(c.screen()).contains("a.log, 50 % of 2 KiB (no leader)");

    c.enter("meanwhile").enter("/now");
    assertThat(c.sent()).hasSize(1);
    c.send(new Msg.Uploaded(id, List.of(LOG))).answered(c.sent().getFirst(), committed(800));
    assertThat(c.commands)
        .contains(
            new Cmd.Send(
                new Command.Say(id, "ann", ConversationId.GENERAL, "").with(List.of(LOG))));
    c.answered(id, committed(801));
    assertThat(c.screen())
        .containsPattern("you +meanwhile\\R[ │]+14:00 +\\[a.log, 2 KiB]")
        .doesNotContain("(deleted)");
    assertThat(c.model.outbox().waiting()).isZero();
  }

  @Test
  void text_and_smaller_files_wait_behind_an_upload_but_other_rooms_and_reactions_do_not() {
    c.connect("ops")
        .said("bob", "general", "hi")
        .enter("/upload big -- load this one")
        .enter("no, do NOT load it");
    c.enter("/upload small").send(new Msg.Uploaded("id-3", List.of(CAT)));
    assertThat(c.sent()).isEmpty();
    assertThat(c.screen())
        .containsSubsequence("load this one", "sending big", "do NOT", "/now", "a.png");
    c.enter("/msg #ops elsewhere")
        .press(Key.control('x'))
        .type("1")
        .answered("id-5", committed(799));
    c.send(new Msg.Uploaded("id-1", List.of(LOG)))
        .answered("id-1", committed(800))
        .answered("id-2", committed(801));
    assertThat(c.sent()).containsExactly("id-4", "id-5", "id-1", "id-2", "id-3");
  }

  @Test
  void a_refused_upload_holds_back_what_waits() {
    String id = upload();
    assertThat(c.enter("later").sent()).isEmpty();
    assertThat(c.send(new Msg.NotUploaded(id, "too large")).sent()).isEmpty();
    assertThat(c.enter("/retry").sent()).containsExactly("id-2");
  }

  @Test
  void an_upload_takes_the_quote_also_at_the_second_attempt() {
    receive("can you send me the log?");
    c.press(Key.control('x')).type("r");
    c.enter("/upload typo").send(new Msg.NotUploaded("id-1", "no such file"));
    c.enter("/upload a.log").send(new Msg.Uploaded("id-2", List.of(LOG))).enter("next");
    assertThat(c.model.outbox().pending())
        .extracting(one -> ((Command.Say) one.command()).replyTo())
        .containsExactly(Optional.of("m1"), Optional.empty());
  }

  @Test
  void a_caption_is_never_posted_without_its_file_after_a_change_of_user() {
    c.enter("/upload a.log -- see this").signedIn(new Session("eve", "other")).connect();
    c.send(new Msg.Uploaded("id-1", List.of(LOG))).signedIn(new Session("ann", "new")).connect();
    assertThat(c.sent()).isEmpty();
    assertThat(c.model.everything().waiting()).isZero();
  }

  private static Outcome<Reply> committed(long index) {
    return Examples.committed(index, false);
  }

  @Test
  void an_upload_can_be_dropped_and_is_missed_when_leaving() {
    String id = upload();
    c.press(Key.control('d'));
    assertThat(c.lastNote()).contains("repeat to leave anyway");
    c.enter("/drop");
    assertThat(c.commands).contains(new Cmd.Withdraw(id));
    c.send(new Msg.NotUploaded(id, "too late")).send(new Msg.Uploaded(id, List.of(LOG)));
    assertThat(c.sent()).isEmpty();
    assertThat(c.lastNote()).isEqualTo("not sent: ~/a.log");
  }

  @Test
  void a_refused_upload_says_why() {
    c.send(new Msg.NotUploaded(upload(), "there is no file a.log"));
    assertThat(c.lastNote()).isEqualTo("there is no file a.log");
    assertThat(c.model.outbox().waiting()).isZero();
  }

  @Test
  void tab_completes_the_names_of_files() {
    c.type("/upload a").press(Key.Name.TAB);
    assertThat(c.commands).contains(new Cmd.FindPaths("/upload a", "a"));
    c.send(new Msg.PathsFound("/upload a", "/upload ", List.of("a.log ", "a.txt ")));
    assertThat(c.model.pane().editor().text()).isEqualTo("/upload a.log ");
    c.press(Key.Name.TAB);
    assertThat(c.model.pane().editor().text()).isEqualTo("/upload a.txt ");
    c.send(new Msg.PathsFound("/upload a", "/upload ", List.of("late ")));
    assertThat(c.model.pane().editor().text()).isEqualTo("/upload a.txt ");
  }

  @Test
  void guests_are_asked_to_sign_in() {
    TestClient guest = TestClient.live(80, 24).enter("/upload a.log");
    assertThat(guest.lastNote()).isEqualTo("sign in to send files: /login");
    assertThat(guest.commands).noneMatch(Cmd.Upload.class::isInstance);
  }

  @Test
  void files_are_shown_with_their_size_and_saved_or_opened_with_a_key() {
    receive("see line 40", LOG, CAT);
    assertThat(c.screen()).contains("see line 40", "[a.log, 2 KiB]", "[a.png, 640x480, 10 B]");
    c.press(Key.control('x'));
    assertThat(c.screen()).contains("s save, o open");
    c.type("s");
    assertThat(c.commands).contains(new Cmd.Save(List.of(LOG, CAT), false, Optional.empty()));
    c.press(Key.control('x')).type("o");
    assertThat(c.commands).contains(new Cmd.Save(List.of(LOG, CAT), true, Optional.empty()));
    c.enter("/set download-folder ~/in box").enter("/save A.PNG");
    assertThat(c.commands).contains(new Cmd.Save(List.of(CAT), false, Optional.of("~/in box")));
  }

  @Test
  void a_text_that_is_too_long_can_be_sent_as_a_file() {
    String text = "x".repeat(17_000);
    c.enter(text);
    assertThat(c.screen()).contains("too long for a message; send the long part as a file? y/n");
    c.enter("n");
    assertThat(c.model.pane().editor().text()).isEqualTo(text);
    c.press(Key.Name.ENTER).enter("y");
    assertThat(c.model.pane().editor().isEmpty()).isTrue();
    assertThat(c.commands.getLast())
        .isInstanceOfSatisfying(
            Cmd.UploadText.class, cmd -> assertThat(cmd.text()).isEqualTo(text));

    c.type("/topic").send(new Msg.Pasted(text + "\n")).enter("y");
    assertThat(c.commands.getLast()).isInstanceOf(Cmd.UploadText.class);
    assertThat(c.model.pane().editor().text()).isEqualTo("/topic");
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void a_long_paste_that_is_declined_as_a_file_gets_no_fences_that_would_silence_its_names() {
    String frame = "\tat a.B.c(B.java:1)\n";
    c.send(new Msg.Pasted(frame.repeat(450) + "@bob look\n" + frame.repeat(450))).enter("n");
    assertThat(c.model.pane().editor().text()).contains("@bob look").doesNotContain("```");
  }

  @Test
  void a_text_above_a_lower_limit_of_the_node_can_be_sent_as_a_file() {
    String text = "x".repeat(6_000);
    c.enter(text);

    c.answered(
        c.model.outbox().pending().getLast().id(),
        new Outcome.Rejected<>("text-too-long", "Too long."));
    c.enter("y");

    assertThat(c.commands.getLast())
        .isInstanceOfSatisfying(
            Cmd.UploadText.class, cmd -> assertThat(cmd.text()).isEqualTo(text));
  }

  @Test
  void a_document_with_a_small_block_becomes_one_file() {
    String text = "Notes\n" + "word ".repeat(3_250) + "\n```\n" + "y".repeat(700) + "\n```";

    c.send(new Msg.Pasted(text)).enter("y");

    assertThat(c.commands.getLast())
        .isInstanceOfSatisfying(
            Cmd.UploadText.class, cmd -> assertThat(cmd.text()).isEqualTo(text));
  }

  @Test
  void a_long_trace_is_a_message_and_a_longer_one_leaves_its_sentence_a_message() {
    String frame = "\tat a.B.c(B.java:1)\n";
    c.type("@bob roll back:").send(new Msg.Pasted(frame.repeat(700))).press(Key.Name.ENTER);
    assertThat(lastText()).startsWith("@bob roll back:\n```").hasSizeGreaterThan(14_000);

    c.type("@bob again:").send(new Msg.Pasted(frame.repeat(900))).enter("y");
    assertThat(lastText()).isEqualTo("@bob again:");
    assertThat(c.requested(Cmd.UploadText.class).getLast().text()).isEqualTo(frame.repeat(900));

    c.send(new Msg.Pasted("@bob once more:\r" + frame.repeat(900))).enter("y");
    assertThat(lastText()).isEqualTo("@bob once more:");

    c.type("see\n```\n" + frame.repeat(900) + "```\n@bob?");
    assertThat(c.screen()).contains("too long for a message");
    c.press(Key.Name.ENTER).enter("y");
    assertThat(lastText()).isEqualTo("see\n@bob?");
    assertThat(c.requested(Cmd.UploadText.class).getLast().text())
        .isEqualTo(frame.repeat(900).stripTrailing());
    assertThat(c.model.pane().editor().isEmpty()).isTrue();
  }

  private String lastText() {
    return ((Command.Say) c.model.outbox().pending().getLast().command()).text();
  }

  @Test
  void a_preview_that_was_opened_offline_loads_when_the_connection_returns() {
    receive("see line 40", LOG);
    c.stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(1))).enter("/view");
    c.answerLast(Request.Preview.class, new Outcome.Unavailable<>("refused")).connect();
    assertThat(c.requests(Request.Preview.class)).hasSize(2);
  }

  @Test
  void a_thread_does_not_wait_for_an_upload_in_its_room() {
    receive("root");
    upload();
    assertThat(c.press(Key.control('t')).enter("reply").sent()).containsExactly("id-2");
  }

  @Test
  void text_behind_an_upload_is_held_back_after_a_crash() {
    upload();
    var stored = c.enter("load that").model.outbox().kept();
    assertThat(c.restart().recalled(stored, Map.of()).connect().sent()).isEmpty();
    assertThat(c.screen()).contains("load that", "upload of ~/a.log");
    assertThat(c.enter("/retry").sent()).containsExactly("id-2");
  }

  @Test
  void drop_takes_the_upload_and_not_the_retraction_behind_it() {
    String id = upload();
    assertThat(c.enter("wrong file").enter("/drop").commands).contains(new Cmd.Withdraw(id));
    assertThat(c.sent()).containsExactly("id-2");
  }
}
