package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.files.SharedFile;
import dchat.client.api.messages.Audience;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.api.messages.Mentions;
import dchat.client.api.messages.MessageDetails;
import dchat.client.api.messages.MessageLink;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Line;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotesTest {
  private static final String URL = "https://chat.test/#/message/";
  private static final Session ANN = new Session("ann", "token");
  private static final Outcome<ChatEvent> UNREADABLE =
      new Outcome.Rejected<>("unknown-message", "No.");

  private final TestClient c =
      TestClient.live(100, 60).signedIn(ANN).connect("pay").said("carl", "general", URL + 1);

  private static Outcome<ChatEvent> original(String text) {
    return new Outcome.Done<>(
        new ChatEvent(
            1,
            ChatEvent.Type.CHAT,
            "bob",
            text,
            ConversationId.room("pay"),
            "m",
            TestClient.START));
  }

  private TestClient answer(Outcome<ChatEvent> outcome) {
    return c.answerLast(Request.Quoted.class, outcome);
  }

  @Test
  void a_quote_has_the_first_lines_and_does_not_expand_their_links() {
    assertThat(answer(original("**first**\n" + URL + "7\nthird\nfourth")).screen())
        .contains("| ~bob in #pay, 14:00", "| first", "| third", "| ...")
        .doesNotContain("fourth");
    assertThat(c.requests(Request.Quoted.class)).hasSize(1);
  }

  @Test
  void any_text_can_be_quoted_in_a_narrow_window() {
    answer(original("```\ncode\n```\n> 日本語\n- a\n  - b"));
    for (int columns = 40; columns > 0; columns--) {
      assertThat(c.send(new Msg.Resized(columns, 30)).screen()).hasLineCount(30);
    }
  }

  @Test
  void a_quote_that_arrives_above_the_screen_moves_nothing() {
    for (int line = 0; line < 150; line++) {
      c.said("bob", "general", "line " + line);
    }
    String before = c.press(Key.Name.PAGE_UP).screen();
    assertThat(answer(original("one\ntwo")).screen()).isEqualTo(before);
  }

  @Test
  void an_outsider_sees_a_notice_instead_of_a_dead_link() {
    assertThat(answer(UNREADABLE).screen())
        .contains("a message that you can't read")
        .doesNotContain(URL);
    assertThat(c.pass(Duration.ofMinutes(1)).screen()).doesNotContain(URL);
  }

  @ParameterizedTest
  @CsvSource({"MESSAGE_EDIT, | corrected", "MESSAGE_DELETE, | (deleted)", "ROOM_DELETE, message/1"})
  void an_event_changes_the_screen_and_a_response_that_it_overtakes(
      ChatEvent.Type type, String shown) {
    assertThat(answer(original("secret")).pass(Duration.ofMinutes(1)).screen()).contains("secret");
    assertThat(c.requests(Request.Quoted.class)).hasSize(2);
    c.happened(type, "bob", "pay", "corrected", type.changesMessage() ? "m" : "room 4");
    assertThat(c.screen()).contains(shown).doesNotContain("secret");
    assertThat(answer(original("secret")).screen()).contains(shown).doesNotContain("secret");
  }

  @Test
  void a_removal_counts_after_a_rename() {
    answer(original("secret")).roomChanged("hr", "pay", Map.of());
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "hr", "", "room 6");
    assertThat(c.screen()).doesNotContain("secret");
  }

  @Test
  void a_quote_outlasts_an_outage_but_not_a_refusal() {
    answer(original("secret")).pass(Duration.ofMinutes(1));
    assertThat(answer(new Outcome.Unavailable<>("no node")).screen()).contains("secret");
    c.pass(Duration.ofSeconds(5));
    assertThat(answer(UNREADABLE).screen()).doesNotContain("secret");
  }

  @Test
  void quotes_end_with_the_session_and_do_not_reach_the_next_person() {
    var late = c.query(c.requests(Request.Quoted.class).getLast()).replied(original("secret"));
    c.send(late).stream(new StreamEvent.SessionOver(Optional.of(ANN), "session-ended", "", false));
    assertThat(c.screen()).contains(URL + 1).doesNotContain("secret");
    c.signedIn(new Session("eve", "other")).connect().said("carl", "general", URL + 1).send(late);
    assertThat(c.screen()).contains(URL + 1).doesNotContain("secret");
  }

  @Test
  void a_screen_full_of_links_causes_twenty_more_lookups() {
    for (int index = 10; index < 50; index++) {
      c.said("carl", "general", URL + index);
    }
    for (int answers = 0; answers < 30; answers++) {
      assertThat(c.requests(Request.Quoted.class)).hasSize(1 + Math.min(answers, 20));
      answer(UNREADABLE);
    }
  }

  @Test
  void forwarding_warns_of_a_private_source_and_can_post_only_the_link() {
    c.sentDirect("bob", "secret").enter("/dm bob").enter("/forward have a look");
    assertThat(c.screen()).contains("FORWARD TO", "bob: secret", "only members");
    c.type("dana").answerLast(Request.Names.class, new Outcome.Done<>(List.of("dana")));
    c.press(Key.Name.ENTER)
        .enter("l")
        .answer(
            new Request.LinkTo(4), new Outcome.Done<>(MessageLink.parse(URL + 4).orElseThrow()));
    var sent = (Command.Say) c.requested(Cmd.Send.class).getLast().command();
    assertThat(sent.conversation()).isEqualTo(ConversationId.direct("dana"));
    assertThat(sent.text()).isEqualTo("have a look\n" + URL + 4);
  }

  @Test
  void the_chosen_message_is_forwarded_and_the_draft_stays() {
    c.said("bob", "general", "later").type("draft").press(Key.control('x')).type("k").type("f");
    assertThat(c.screen()).contains("FORWARD TO").doesNotContain("only members");
    assertThat(c.enter("pay").requests()).contains(new Request.LinkTo(2));
    assertThat(c.model.pane().editor().text()).isEqualTo("draft");
  }

  @Test
  void a_forward_shows_the_files_without_the_url_and_passes_on_the_original() {
    var files = List.of(new SharedFile("f", "a.png", "image/png", 10, 640, 480));
    answer(
        new Outcome.Done<>(
            new ChatEvent(
                1,
                ChatEvent.Type.CHAT,
                "bob",
                "this cable?",
                ConversationId.room("pay"),
                "m",
                TestClient.START,
                ChatEvent.Standing.MEMBER,
                MessageDetails.answering(Optional.empty(), files))));
    assertThat(c.screen()).contains("| this cable?", "| [a.png, 640x480").doesNotContain(URL);
    assertThat(c.enter("/save").commands).contains(new Cmd.Save(files, false, Optional.empty()));
    assertThat(c.enter("/forward").enter("pay").requests(Request.LinkTo.class))
        .containsExactly(new Request.LinkTo(1));
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void a_copy_needs_consent_and_is_confirmed_once_it_is_stored(boolean eventComesFirst) {
    c.sentDirect("bob", "ask @carl\n:key: a@b.c").enter("/dm bob");
    assertThat(c.enter("/forward").enter("pay").press(Key.Name.ENTER).lastNote())
        .isEqualTo("not forwarded");
    assertThat(c.enter("/forward look").enter("pay").enter("c").screen())
        .doesNotContain("forwarded to");
    c.answerLast(Request.Reach.class, new Outcome.Done<>(Audience.NOBODY)).pass(Duration.ZERO);
    var sent = (Command.Say) c.requested(Cmd.Send.class).getLast().command();
    assertThat(sent.text())
        .isEqualTo("look\n> Forwarded from bob:\n> ask @\u2060carl\n> :key: a@b.c");
    if (eventComesFirst) {
      c.happened(ChatEvent.Type.CHAT, "ann", "pay", sent.text(), sent.id());
    }
    assertThat(c.answered(sent.id(), Examples.committed(6, false)).screen())
        .contains("[@bob]")
        .containsOnlyOnce("forwarded to #pay");
  }

  @Test
  void editing_a_copy_does_not_revive_its_mentions() {
    c.said("ann", "general", "@dana\n> Forwarded from bob:\n> ask @carl")
        .press(Key.control('x'))
        .type("e")
        .enter("!");
    assertThat(((Command.Change) c.model.outbox().pending().getLast().command()).body())
        .containsEntry("text", "@dana\n> Forwarded from bob:\n> ask @\u2060carl!");
  }

  @Test
  void mentions_that_are_added_below_a_copy_notify() {
    c.said("ann", "general", "> Forwarded from bob:\n> ask @carl").press(Key.control('x'));
    c.type("e").send(new Msg.Pasted(".\n@bob @carl please check")).press(Key.Name.ENTER);
    assertThat(((Command.Change) c.model.outbox().pending().getLast().command()).body())
        .containsEntry(
            "text", "> Forwarded from bob:\n> ask @\u2060carl.\n@bob @carl please check");
  }

  @Test
  void a_mention_below_a_copy_survives_the_next_edit() {
    String text = "> Forwarded from bob:\n> hi\n@Dana look";
    var details = MessageDetails.NONE.afterEdit(new Mentions(List.of("dana"), Optional.empty()));
    Line line = new Line(1, TestClient.START, Line.Kind.CHAT, "ann", text, "m1", details);
    assertThat(Forwarding.edited(line, text + "!")).isEqualTo(text + "!");
  }
}
