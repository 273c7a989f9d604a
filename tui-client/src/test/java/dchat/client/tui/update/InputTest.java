package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.accounts.DisplayName;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.DisplayNames;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Msg;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Typing, pasting and completing, and what interrupts it. */
class InputTest {
  private final TestClient c = TestClient.live(80, 24, "ops");

  @Test
  void a_line_that_is_still_being_typed_answers_no_question_and_is_not_lost() {
    c.type("sor");
    c.send(
        new Msg.SignInEnded(
            "ann", Secret.EMPTY, new Outcome.Rejected<>(Accounts.SIGNED_IN_ELSEWHERE, "")));
    assertThat(c.screen()).contains("Take over? y/n");
    c.type("ry, back in five");
    assertThat(c.model.pane().mode()).isInstanceOf(Mode.Confirming.class);
    c.press(Key.Name.ENTER);
    assertThat(c.model.pane().mode()).isEqualTo(new Mode.Typing());
    assertThat(c.model.pane().editor().text()).isEqualTo("sorry, back in five");
    assertThat(c.commands).noneMatch(Cmd.SignIn.class::isInstance);
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void the_draft_returns_after_a_question() {
    for (String answer : List.of("y", "N", "")) {
      c.press(Key.control('u')).type("half a line");
      c.send(
          new Msg.SignInEnded(
              "ann", Secret.EMPTY, new Outcome.Rejected<>(Accounts.SIGNED_IN_ELSEWHERE, "")));
      c.enter(answer);
      assertThat(c.model.pane().editor().text()).as(answer).isEqualTo("half a line");
    }
    assertThat(c.commands.stream().filter(Cmd.SignIn.class::isInstance)).hasSize(1);
  }

  @Test
  void a_paste_that_waits_for_confirmation_never_goes_to_another_room() {
    c.enter("/join ops").send(new Msg.Pasted("secret\n".repeat(2_500)));
    assertThat(c.model.pane().mode()).isInstanceOf(Mode.Confirming.class);
    c.happened(ChatEvent.Type.ROOM_DELETE, "bob", "ops", "", "x").enter("y");
    assertThat(c.model.outbox().pending()).isEmpty();
    assertThat(c.model.pane().editor().text()).startsWith("secret\nsecret");
  }

  @Test
  void tab_writes_emoji_for_their_names() {
    c.type("well :smile:").press(Key.Name.TAB);
    assertThat(c.model.pane().editor().text()).isEqualTo("well 😄");
    c.press(Key.control('u')).type("(:thumbsu").press(Key.Name.TAB).type(")");
    assertThat(c.model.pane().editor().text()).isEqualTo("(👍)");
    c.press(Key.control('u')).type("at 10:30").press(Key.Name.TAB);
    assertThat(c.model.pane().editor().text()).isEqualTo("at 10:30");
  }

  @Test
  void names_of_emoji_are_sent_as_emoji_except_in_code() {
    c.enter("**well** :smile: `:smile:` http://a.example/:smile: 10:30:20 :nobody:");
    assertThat(c.model.outbox().pending().getFirst().command())
        .isEqualTo(
            new Command.Say(
                "id-1",
                "ann",
                ConversationId.GENERAL,
                "**well** 😄 `:smile:` http://a.example/:smile: 10:30:20 :nobody:"));
  }

  @Test
  void an_unknown_command_is_never_posted_and_two_slashes_post_one() {
    c.enter("/frobnicate now");
    assertThat(c.sent()).isEmpty();
    c.enter("/frobnicate now");
    assertThat(c.texts("general")).singleElement().asString().contains("no command /frobnicate");
    assertThat(c.model.pane().editor().isEmpty()).as("it isn't in the way").isTrue();
    c.press(Key.Name.UP);
    assertThat(c.model.pane().editor().text()).isEqualTo("/frobnicate now");
    c.press(Key.control('u')).enter("//slash");
    assertThat(c.model.outbox().pending().getFirst().command())
        .isEqualTo(new Command.Say("id-1", "ann", ConversationId.GENERAL, "/slash"));
  }

  @Test
  void the_first_control_c_clears_the_input_and_two_more_quit() {
    c.type("draft").press(Key.control('c'));
    assertThat(c.model.pane().editor().isEmpty()).isTrue();
    c.press(Key.Name.UP);
    assertThat(c.model.pane().editor().text()).as("the text isn't lost").isEqualTo("draft");
    c.press(Key.control('c'));
    c.press(Key.control('c')).pass(Duration.ofSeconds(20)).press(Key.control('c'));
    assertThat(c.commands).doesNotContain(new Cmd.Quit());
    c.press(Key.control('c'));
    assertThat(c.commands).contains(new Cmd.Quit());
  }

  @Test
  void pasted_text_is_sent_unchanged_and_sanitized_only_for_the_screen() {
    String python = "def f(x):\n\treturn x  # \u202egnp.exe";
    c.send(new Msg.Pasted(python)).press(Key.control('_'));
    assertThat(c.screen()).contains("ann> def f(x):\n").contains("\u2192return x  # gnp.exe");
    c.press(Key.Name.ENTER);
    assertThat(c.model.outbox().pending().getFirst().command())
        .isEqualTo(new Command.Say("id-1", "ann", ConversationId.GENERAL, python));
    assertThat(c.screen()).contains("        return x  # gnp.exe");
    c.answered("id-1", Examples.committed(9, false));
    assertThat(c.texts("general")).containsExactly("def f(x):\n\treturn x  # gnp.exe");
    c.enter("/\u202ex");
    assertThat(c.screen()).doesNotContain("\u202e");
  }

  @Test
  void tab_indents_further_lines_and_an_edit_keeps_the_indentation() {
    c.signedIn(new Session("ann", "token"));
    c.type("if x:")
        .press(new Key(Key.Name.ENTER, "", false, true))
        .press(Key.Name.TAB)
        .enter("y()");
    c.answered("id-1", Examples.committed(9, false));
    c.press(Key.control('x')).type("e");
    assertThat(c.model.pane().editor().text()).isEqualTo("if x:\n\ty()");
  }

  @Test
  void the_wheel_scrolls_the_messages_and_leaves_the_input_alone() {
    for (int i = 1; i <= 40; i++) {
      c.said("bob", "general", "line " + i + ".");
    }
    List<String> atEnd =
        c.enter("/who")
            .screen()
            .lines()
            .map(row -> row.substring(Math.min(18, row.length())))
            .toList();
    c.type("half a line").press(Key.Name.WHEEL_UP).press(Key.Name.WHEEL_UP);
    assertThat(c.screen().lines().toList().get(2 + 6)).endsWith(atEnd.get(2));
    assertThat(c.model.pane().editor().text()).isEqualTo("half a line");
    c.press(Key.Name.WHEEL_DOWN).press(Key.Name.WHEEL_DOWN).press(Key.Name.WHEEL_DOWN);
    assertThat(c.model.pane().anchor()).isEmpty();
    c.press(Key.control('u')).enter("/help").press(Key.Name.WHEEL_DOWN);
    assertThat(c.model.pane().mode())
        .isInstanceOfSatisfying(Mode.Help.class, help -> assertThat(help.scroll()).isEqualTo(3));
  }

  @Test
  void alt_arrows_change_the_room_but_move_by_words_in_a_text() {
    TestClient rooms = TestClient.live(80, 24, "docs", "ops");
    Function<Key.Name, String> after =
        arrow -> rooms.press(new Key(arrow, "", false, true)).current();
    assertThat(Stream.of(Key.Name.RIGHT, Key.Name.DOWN, Key.Name.LEFT).map(after))
        .containsExactly("docs", "ops", "docs");
    rooms.type("two words");
    assertThat(after.apply(Key.Name.LEFT)).isEqualTo("docs");
    assertThat(rooms.model.pane().editor().before()).isEqualTo("two ");
    assertThat(after.apply(Key.Name.UP)).isEqualTo("general");
  }

  @Test
  void tab_completes_a_name_at_the_start_of_a_second_line() {
    c.said("bob", "general", "hi").type("look").press(new Key(Key.Name.ENTER, "", false, true));
    assertThat(c.type("@bo").press(Key.Name.TAB).model.pane().editor().text())
        .isEqualTo("look\n@bob ");
  }

  @Test
  void msg_posts_in_a_room_without_going_there() {
    TestClient rooms = TestClient.live(80, 24, "ops").enter("/msg #OPS it is down");
    assertThat(rooms.requested(Cmd.Send.class))
        .extracting(Cmd.Send::command)
        .containsExactly(new Command.Say("id-1", "ann", ConversationId.room("ops"), "it is down"));
    assertThat(rooms.screen()).contains("sending to #ops", "[#general]");
    assertThat(rooms.enter("/msg #opz hi").lastNote())
        .isEqualTo("there is no room #opz on your list; /rooms shows all");
  }

  @Test
  void what_is_typed_as_a_direct_message_never_goes_to_a_room() {
    TestClient rooms = TestClient.live(80, 24, "ops").enter("/dm #ops a secret");
    assertThat(rooms.requested(Cmd.Send.class)).isEmpty();
    assertThat(rooms.lastNote()).contains("/msg #ops");
  }

  @Test
  void typing_and_pasting_go_to_the_input_while_a_page_is_open() {
    for (String page : List.of("/help", "/cluster")) {
      c.enter(page).type("hel").type("lo");
      assertThat(c.model.pane().editor().text()).as(page).isEqualTo("hello");
      c.press(Key.control('u')).enter(page).send(new Msg.Pasted("pasted"));
      assertThat(c.model.pane().editor().text()).as(page).isEqualTo("pasted");
      c.press(Key.control('u'));
    }
  }

  @Test
  void text_of_a_reply_or_an_edit_is_still_there_after_a_look_elsewhere() {
    c.signedIn(new Session("ann", "token"));
    c.happened(ChatEvent.Type.CHAT, "ann", "general", "the price is 10", "m1");
    c.press(Key.control('x')).type("e").type("0").press(Key.Name.F1).press(Key.Name.ESCAPE);
    c.press(Key.alt("2")).press(Key.alt("1"));
    assertThat(c.screen()).contains("edit> the price is 100");
    c.press(Key.Name.ENTER);
    assertThat(c.model.outbox().pending().getLast().command()).isInstanceOf(Command.Change.class);
    c.press(Key.control('x')).type("r").type("but").press(Key.Name.ESCAPE);
    assertThat(c.model.pane().editor().text()).isEqualTo("but");
  }

  @Test
  void commands_of_irc_work() {
    c.signedIn(new Session("ann", "token")).enter("/query bob");
    assertThat(c.current()).isEqualTo("@bob");
    c.enter("/part").enter("/join OPS").enter("/names").enter("/away").enter("/ignore bob");
    assertThat(c.current()).isEqualTo("ops");
    assertThat(c.screen()).contains("nobody is here", "@bob is muted").doesNotContain("no command");
  }

  @Test
  void a_paste_that_fits_into_a_message_goes_into_the_input() {
    c.send(new Msg.Pasted("line\n".repeat(500))).type("why?");
    assertThat(c.model.pane().editor().text()).isEqualTo("line\n".repeat(500) + "why?");
    c.press(Key.control('c'));
    c.send(new Msg.Pasted("a\nb\n"));
    assertThat(c.model.pane().editor().text()).isEqualTo("a\nb\n");
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void a_paste_that_is_too_long_is_split_into_several_messages() {
    String line = "\ud83d\ude00 a line of a log that goes on for a while\n";
    String text = line.repeat(500) + "x".repeat(9_000);
    c.send(new Msg.Pasted(text));
    assertThat(c.screen()).contains("send 501 pasted lines as 9 messages? y/n");
    c.enter("y");
    List<String> said =
        c.model.outbox().pending().stream().map(p -> ((Command.Say) p.command()).text()).toList();
    assertThat(said).hasSize(9).allMatch(t -> t.length() <= 4_096);
    assertThat(String.join("", said).replace("\n", "")).isEqualTo(text.replace("\n", ""));
  }

  @Test
  void a_draft_stays_in_its_room() {
    c.type("for general").press(Key.alt("2"));
    assertThat(c.model.pane().editor().isEmpty()).isTrue();
    c.type("for ops").press(Key.control('n'));
    assertThat(c.model.pane().editor().text()).isEqualTo("for general");
  }

  @Test
  void names_commands_and_rooms_are_completed() {
    c.said("bobby", "general", "hi").said("bert", "general", "hi");
    c.type("b").press(Key.Name.TAB);
    assertThat(c.model.pane().editor().text()).isEqualTo("bert: ");
    c.press(Key.Name.TAB);
    assertThat(c.model.pane().editor().text()).isEqualTo("bobby: ");
    c.press(Key.control('u')).type("/jo").press(Key.Name.TAB).type("o").press(Key.Name.TAB);
    assertThat(c.model.pane().editor().text()).isEqualTo("/join ops");
  }

  @Test
  void the_input_history_returns_earlier_lines_and_the_draft() {
    c.enter("one").enter("two").type("dra");
    c.press(Key.Name.UP).press(Key.Name.UP).press(Key.Name.UP);
    assertThat(c.model.pane().editor().text()).isEqualTo("one");
    c.press(Key.Name.DOWN).press(Key.Name.DOWN).press(Key.Name.DOWN);
    assertThat(c.model.pane().editor().text()).isEqualTo("dra");
  }

  @Test
  void a_changed_earlier_line_is_not_lost() {
    c.enter("one").enter("two").press(Key.Name.UP).type("!").press(Key.Name.UP);
    assertThat(c.model.pane().editor().text()).isEqualTo("one");
    c.press(Key.Name.DOWN).press(Key.Name.DOWN);
    assertThat(c.model.pane().editor().text()).isEqualTo("two!");
  }

  @Test
  void a_draft_stays_in_its_room_while_earlier_lines_are_shown() {
    c.enter("one").type("only here").press(Key.Name.UP).press(Key.control('n'));
    assertThat(c.current()).isEqualTo("ops");
    c.press(Key.Name.DOWN);
    assertThat(c.model.pane().editor().text()).isEmpty();
    c.press(Key.control('n'));
    assertThat(c.model.pane().editor().text()).isEqualTo("only here");
  }

  @Test
  void a_name_is_asked_for_checked_and_saved() {
    TestClient fresh = new TestClient(Optional.empty(), 80, 24).connect();
    fresh.enter("two words");
    assertThat(fresh.model.me()).isEmpty();
    fresh.press(Key.control('u')).enter("zoe");
    assertThat(fresh.model.me()).contains("zoe");
    assertThat(fresh.commands).contains(new Cmd.Remember("zoe"), new Cmd.Recall("zoe"));
  }

  @Test
  void a_long_line_wraps_between_words_and_up_moves_within_it() {
    String text =
        "the quick 日本語 fox 👍 jumps over a lazy dog and goes on until the row is full twice";
    c.enter("earlier").type(text);
    for (int columns = 40; columns < 100; columns += 3) {
      assertThat(c.send(new Msg.Resized(columns, 24)).screen().replaceAll("\\s+", " "))
          .contains(text);
    }
    c.press(Key.Name.UP).type("X");
    var frame = c.view.draw(c.model);
    assertThat(frame.cursorRow()).isEqualTo(22);
    assertThat(frame.cells().get(22).get(frame.cursorColumn() - 1).text()).isEqualTo("X");
    assertThat(c.press(Key.Name.UP).model.pane().editor().text()).isEqualTo("earlier");
  }

  @Test
  void tab_prefers_the_start_of_an_account_name_to_a_surname() {
    c.said("leo", "general", "hi")
        .said("maya", "general", "hi")
        .people(new DisplayNames(Map.of("leo", new DisplayName("Leo Marino", false))));
    assertThat(c.type("@ma").press(Key.Name.TAB).model.pane().editor().text()).isEqualTo("@maya ");
    assertThat(c.press(Key.Name.TAB).model.pane().editor().text()).isEqualTo("@leo ");
  }
}
