package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ConversationId;
import dchat.client.api.accounts.Accounts;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.api.events.StreamEvent;
import dchat.client.api.messages.ChatEvent;
import dchat.client.api.messages.Command;
import dchat.client.fake.Examples;
import dchat.client.tui.input.Enrolment;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Mode;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import dchat.client.tui.outbox.Pending;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SigningInTest {
  private static final Session SESSION = new Session("ann", "secret-token");
  private static final String PASSWORD = "correct horse";

  private final TestClient c = TestClient.live(80, 24, "ops");

  private <T extends Cmd> T last(Class<T> kind) {
    return kind.cast(c.commands.reversed().stream().filter(kind::isInstance).findFirst().get());
  }

  private long count(Class<? extends Cmd> kind) {
    return c.commands.stream().filter(kind::isInstance).count();
  }

  private void ended(Outcome<Session> outcome) {
    c.send(new Msg.SignInEnded("ann", new Secret(PASSWORD), outcome));
  }

  private void superseded() {
    c.stream(
        new StreamEvent.SessionOver(
            c.model.identity().signedIn(), "session-superseded", "taken over", false));
  }

  @Test
  void a_password_is_never_shown_or_stored() {
    c.enter("/login").type("correct").type(" ").type("horse");
    assertThat(c.screen()).contains("password of ann> *************").doesNotContain("horse");
    assertThat(c.model.toString()).doesNotContain("horse");
    c.press(Key.Name.ENTER);
    Cmd.SignIn asked = last(Cmd.SignIn.class);
    assertThat(asked.password().password()).isEqualTo(PASSWORD);
    assertThat(asked.toString()).doesNotContain("horse");
    assertThat(c.model.toString()).doesNotContain("horse");
    assertThat(c.model.pane().history().lines()).containsExactly("/login");
    c.press(Key.Name.ESCAPE).press(Key.Name.UP).press(Key.control('y'));
    assertThat(c.model.pane().editor().text()).isEqualTo("/login");
  }

  @Test
  void the_password_prompt_does_not_interrupt_typing() {
    c.type("half a line");
    c.send(FoundNames.welcome("ann").replied(new Outcome.Done<>(List.of("ann", "anna"))));
    assertThat(c.model.pane().mode()).isEqualTo(new Mode.Typing());
    assertThat(c.model.pane().editor().text()).isEqualTo("half a line");
    assertThat(c.statusLine()).contains("NAME IS REGISTERED");
  }

  @Test
  void a_registered_name_needs_its_password() {
    TestClient first = new TestClient(Optional.empty(), 80, 24);
    first.enter("/users al");
    assertThat(first.requests()).contains(new Request.Names("al"));
    first.enter("alice");
    assertThat(first.requests()).contains(new Request.Names("alice"));
    first.answer(new Request.Names("alice"), new Outcome.Done<>(List.of("alice")));
    assertThat(first.screen()).contains("password of alice>");
  }

  @Test
  void a_guest_can_post_if_the_name_is_free_or_cannot_be_checked() {
    c.send(FoundNames.welcome("ann").replied(new Outcome.Done<>(List.of("anna"))));
    c.send(FoundNames.welcome("ann").replied(new Outcome.Unavailable<>("no node")));
    c.enter("hello");
    assertThat(c.sent()).hasSize(1);
  }

  @Test
  void after_signing_in_the_session_is_used_and_saved() {
    ended(new Outcome.Done<>(SESSION));
    assertThat(c.commands).contains(new Cmd.Use("ann", Optional.of(SESSION)));
    assertThat(c.model.toString()).doesNotContain("secret-token");
    assertThat(c.lastNote()).isEqualTo("you are signed in as ann");
  }

  @Test
  void a_new_password_has_to_be_entered_twice() {
    c.enter("/register").enter("correct horse").enter("correct house");
    assertThat(count(Cmd.SignIn.class)).isZero();
    assertThat(c.screen()).contains("passwords differ").contains("password for ann>");
    c.enter(PASSWORD).enter(PASSWORD);
    assertThat(last(Cmd.SignIn.class).enrolment()).contains(Enrolment.register(""));
  }

  @Test
  void after_a_refusal_the_password_is_asked_for_again() {
    ended(new Outcome.Rejected<>("bad-credentials", "don't belong together"));
    assertThat(c.screen()).contains("don't belong together").contains("password of ann>");
    c.press(Key.Name.ESCAPE);
    ended(new Outcome.Rejected<>("common-password", "too easily guessed"));
    assertThat(c.screen()).contains("password for ann>");
  }

  @Test
  void another_device_is_signed_out_only_after_confirmation() {
    ended(new Outcome.Rejected<>(Accounts.SIGNED_IN_ELSEWHERE, ""));
    assertThat(c.screen()).contains("ann is signed in on another device. Take over? y/n");
    c.type("x").press(Key.Name.ENTER).press(Key.control('u'));
    assertThat(count(Cmd.SignIn.class)).isZero();
    ended(new Outcome.Rejected<>(Accounts.SIGNED_IN_ELSEWHERE, ""));
    c.enter("y");
    assertThat(last(Cmd.SignIn.class).takeover()).isTrue();
  }

  @Test
  void on_a_narrow_screen_the_end_of_a_question_and_the_answer_are_visible() {
    TestClient narrow = TestClient.live(40, 8);
    narrow.send(
        new Msg.SignInEnded(
            "ann", new Secret(PASSWORD), new Outcome.Rejected<>(Accounts.SIGNED_IN_ELSEWHERE, "")));
    narrow.type("y");
    assertThat(narrow.screen()).contains("Take over? y/n y");
  }

  @Test
  void after_a_takeover_messages_are_kept_until_the_next_sign_in() {
    c.signedIn(SESSION).enter("under way");
    c.type("half a line");
    superseded();
    assertThat(c.statusLine()).startsWith(" SESSION TAKEN OVER");
    assertThat(c.commands).contains(new Cmd.Use("ann", Optional.empty()));
    assertThat(c.model.pane().editor().text()).isEqualTo("half a line");

    c.answered("id-1", new Outcome.Rejected<>("session-superseded", "taken over"));
    c.press(Key.Name.ENTER).pass(Duration.ofSeconds(10));
    assertThat(c.sent()).containsExactly("id-1");
    assertThat(c.screen())
        .containsPattern("~ you +under way")
        .containsPattern("~ you +half a line")
        .contains("kept until you sign in")
        .doesNotContain("/retry");

    c.signedIn(SESSION).answered("id-1", Examples.committed(9, false));
    assertThat(c.sent()).containsExactly("id-1", "id-1", "id-2");
  }

  @Test
  void a_password_typed_after_the_end_of_a_session_is_never_posted() {
    c.signedIn(SESSION);
    c.stream(
        new StreamEvent.SessionOver(Optional.of(SESSION), "session-ended", "It has ended.", true));
    assertThat(c.screen()).contains("your session has ended").contains("password of ann>");
    c.enter(PASSWORD);
    assertThat(last(Cmd.SignIn.class).password().password()).isEqualTo(PASSWORD);
    assertThat(c.model.outbox().pending()).isEmpty();
  }

  @Test
  void the_reason_for_the_end_of_a_session_is_shown() {
    String reason = "Your account is deactivated.";
    c.signedIn(SESSION).stream(
        new StreamEvent.SessionOver(Optional.of(SESSION), "session-ended", reason, false));
    assertThat(c.screen()).contains(reason).doesNotContain("Your password");
  }

  @Test
  void the_reason_is_also_shown_if_a_message_is_refused_before_the_stream_ends() {
    String reason = "Your account is deactivated.";
    c.signedIn(SESSION).enter("under way");
    c.answered("id-1", new Outcome.Rejected<>("session-ended", reason));
    assertThat(c.screen()).contains("Your account is deactivated");
  }

  @Test
  void the_password_prompt_waits_for_the_end_of_the_line_and_opens_once() {
    c.signedIn(SESSION).type("half a line");
    superseded();
    assertThat(c.model.pane().mode()).isEqualTo(new Mode.Typing());
    c.press(Key.Name.ENTER);
    assertThat(c.screen()).contains("password of ann>").containsPattern("~ you +half a line");
    c.press(Key.Name.ESCAPE).enter("kept").enter("/drop");
    assertThat(c.model.pane().mode()).isEqualTo(new Mode.Typing());
    assertThat(c.model.outbox().pending()).hasSize(1);
  }

  @Test
  void a_password_that_was_typed_as_a_message_is_not_sent_after_signing_in() {
    c.signedIn(SESSION);
    superseded();
    c.press(Key.Name.ESCAPE).enter(PASSWORD).enter("hello");
    ended(new Outcome.Done<>(SESSION));
    assertThat(c.model.outbox().pending())
        .extracting(Pending::command)
        .containsExactly(new Command.Say("id-2", "ann", ConversationId.GENERAL, "hello"));
    assertThat(c.model.toString()).doesNotContain(PASSWORD);
  }

  @Test
  void a_password_that_was_typed_in_another_room_leaves_its_history() {
    c.signedIn(SESSION).connect("qa");
    superseded();
    c.press(Key.Name.ESCAPE).enter(PASSWORD).press(Key.control('n'));
    assertThat(c.model.chat().current()).isNotEqualTo(ConversationId.GENERAL);
    ended(new Outcome.Done<>(SESSION));
    assertThat(c.press(Key.control('p')).press(Key.Name.UP).screen()).doesNotContain(PASSWORD);
  }

  @Test
  void a_password_is_sent_unencrypted_only_after_confirmation() {
    c.enter("/login").enter(PASSWORD);
    Cmd.SignIn held = last(Cmd.SignIn.class);
    for (String answer : List.of("n", "y")) {
      assertThat(c.commands).doesNotContain(new Cmd.AllowUnencrypted());
      c.send(new Msg.Exposed(held, "10.0.0.3:9000"));
      assertThat(c.screen()).contains("send the password unencrypted to 10.0.0.3:9000? y/n");
      c.enter(answer);
    }
    assertThat(c.commands.reversed().subList(0, 2))
        .containsExactly(held, new Cmd.AllowUnencrypted());
  }

  @Test
  void a_takeover_is_still_shown_when_guests_are_refused() {
    c.signedIn(SESSION);
    superseded();
    c.stream(
        new StreamEvent.SessionOver(Optional.empty(), "sign-in-required", "Sign in first.", false));
    assertThat(c.statusLine()).startsWith(" SESSION TAKEN OVER");
  }

  @Test
  void a_one_time_code_in_place_of_the_password_leads_to_a_new_one() {
    String code = "ygtwjbcqyuqwte88";
    c.send(
        new Msg.SignInEnded(
            "ann",
            new Secret(code),
            Optional.empty(),
            new Outcome.Rejected<>("bad-credentials", "Wrong name or password.")));
    c.enter("correct horse").enter("correct horse");
    assertThat(c.commands)
        .filteredOn(Cmd.SignIn.class::isInstance)
        .singleElement()
        .extracting(command -> ((Cmd.SignIn) command).enrolment())
        .isEqualTo(Optional.of(Enrolment.reset(code)));
  }

  @Test
  void a_banned_user_sees_the_reason_and_keeps_unsent_messages() {
    c.signedIn(SESSION).enter("kept");
    String why = "A moderator has banned you for 9 more minutes. Reason: spam";
    c.stream(new StreamEvent.SessionOver(Optional.of(SESSION), "banned", why, false));
    assertThat(c.statusLine()).startsWith(" BANNED");
    assertThat(c.lastNote()).startsWith(why).endsWith("/login signs in again");
    assertThat(c.model.outbox().kept()).hasSize(1);
  }

  @Test
  void a_banned_guest_goes_on_when_the_ban_is_over() {
    c.enter("kept")
        .answered("id-1", new Outcome.Rejected<>("banned", "You are banned for 1 minute."));
    assertThat(c.screen()).contains("You are banned for 1 minute.");
    c.pass(Duration.ofMinutes(1));
    assertThat(c.sent()).containsExactly("id-1", "id-1");

    c.stream(new StreamEvent.SessionOver(Optional.empty(), "banned", "You are banned.", false));
    assertThat(c.statusLine()).startsWith(" BANNED ").doesNotContain("/login");
    c.commands.clear();
    c.pass(Duration.ofMinutes(1));
    assertThat(c.commands).contains(new Cmd.Reconnect(Optional.empty()));
    c.stream(new StreamEvent.Live(URI.create("http://127.0.0.1:9000")));
    assertThat(c.lastNote()).isEqualTo("the ban is over; you can write again");
  }

  @Test
  void after_the_deletion_of_the_account_no_password_is_asked_for() {
    c.signedIn(SESSION);
    c.stream(
        new StreamEvent.SessionOver(Optional.of(SESSION), "session-ended", "It has ended.", true));
    assertThat(c.requests()).contains(new Request.Names("ann"));
    c.answer(new Request.Names("ann"), new Outcome.Done<>(List.of("anna")));
    assertThat(c.statusLine()).startsWith(" ACCOUNT DELETED");
    assertThat(c.screen()).contains("your account was deleted").doesNotContain("password of ann");
  }

  @Test
  void the_end_of_an_older_session_is_ignored() {
    c.signedIn(SESSION);
    c.stream(
        new StreamEvent.SessionOver(
            Optional.of(new Session("ann", "older")), "session-superseded", "taken over", false));
    assertThat(c.model.identity().maySend()).isTrue();
  }

  @Test
  void a_refusal_from_before_the_sign_in_is_ignored() {
    c.enter("under way").pass(Duration.ofSeconds(1)).signedIn(SESSION);
    c.answered("id-1", new Outcome.Rejected<>("name-registered", "sign in"));
    assertThat(c.model.identity().maySend()).isTrue();
    assertThat(c.sent()).containsExactly("id-1", "id-1");
  }

  @Test
  void a_guest_whose_name_was_registered_keeps_the_message_and_can_change_the_name() {
    c.enter("hello").answered("id-1", new Outcome.Rejected<>("name-registered", "sign in"));
    assertThat(c.statusLine()).startsWith(" NAME IS REGISTERED");
    assertThat(c.screen()).containsPattern("~ you +hello");
    c.press(Key.Name.ESCAPE).enter("/name bea");
    assertThat(c.model.identity()).isEqualTo(new Identity.Guest());
  }

  @Test
  void what_a_person_has_typed_is_there_for_that_person_only() {
    c.signedIn(SESSION).enter("/dm bob").type("dear bob").press(Key.alt("1"));
    c.stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(9))).enter("unsent");
    c.enter("/logout");
    assertThat(c.screen()).doesNotContain("unsent").doesNotContain("bob");
    c.enter("/name eve").press(Key.Name.UP).press(Key.Name.UP);
    assertThat(c.model.pane().editor().isEmpty()).as("input history").isTrue();
    c.press(Key.control('u')).connect("ops");
    assertThat(c.sent()).isEmpty();
    assertThat(c.model.everything().kept()).as("still stored").hasSize(1);

    c.enter("/logout").enter("/name ann");
    assertThat(c.screen()).as("a name proves nothing").doesNotContain("unsent");
    c.enter("/name eve");
    c.signedIn(SESSION).connect("ops");
    assertThat(c.sent()).contains("id-1");
    c.enter("/dm bob");
    assertThat(c.model.pane().editor().text()).isEqualTo("dear bob");
  }

  @Test
  void a_guest_finds_messages_from_earlier_if_nobody_owns_the_name() {
    Pending old =
        Pending.kept(
            new Command.Say("old", "ann", ConversationId.GENERAL, "from earlier"),
            Optional.empty(),
            false,
            Optional.empty());
    c.stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(9)));
    c.send(new Msg.Recalled(List.of(old), List.of(), true)).enter("/name eve");
    assertThat(c.screen()).doesNotContain("from earlier");
    c.enter("/name ann");
    assertThat(c.screen()).doesNotContain("from earlier");
    c.send(FoundNames.welcome("ann").replied(new Outcome.Done<>(List.of())));
    assertThat(c.screen()).contains("from earlier");
  }

  @Test
  void messages_that_wait_for_somebody_are_not_replaced_by_later_ones() {
    c.signedIn(SESSION).stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(9)));
    c.enter("first").enter("/logout").enter("second").enter("/name eve");
    assertThat(c.model.everything().pending()).hasSize(2);
    assertThat(c.model.outbox().pending()).isEmpty();
    c.send(new Msg.Recalled(List.of(), List.of(), true));
    assertThat(Outgoing.farewell(c.model)).get().asString().endsWith("when you return as ann");
  }

  @Test
  void text_for_a_private_room_waits_there_while_the_session_has_ended() {
    c.signedIn(SESSION).enter("/join ops").type("for us only");
    superseded();
    c.connect();
    assertThat(c.current()).isEqualTo("ops");
    c.press(Key.Name.ENTER).press(Key.Name.ESCAPE);
    assertThat(c.screen()).containsPattern("~ you +for us only").contains("kept until you sign in");
    c.signedIn(SESSION).connect("ops");
    assertThat(last(Cmd.Send.class).command())
        .isEqualTo(new Command.Say("id-1", "ann", ConversationId.room("ops"), "for us only"));
  }

  @Test
  void a_guest_who_changes_the_name_takes_unsent_messages_along() {
    c.stream(new StreamEvent.Offline(List.of(), Duration.ofSeconds(9))).enter("hello");
    c.enter("/name bea").connect("ops");
    assertThat(last(Cmd.Send.class).command())
        .isEqualTo(new Command.Say("id-1", "bea", ConversationId.GENERAL, "hello"));
  }

  @Test
  void changing_the_name_hides_direct_messages() {
    c.signedIn(SESSION).sentDirect("bob", "psst").enter("/dm bob");
    superseded();
    assertThat(c.screen()).contains("psst");
    c.press(Key.Name.ESCAPE).enter("/name bea");
    assertThat(c.screen()).doesNotContain("psst").doesNotContain("@bob");
  }

  @Test
  void without_guests_the_user_has_to_sign_in_and_messages_are_kept() {
    c.stream(
        new StreamEvent.SessionOver(Optional.empty(), "sign-in-required", "Sign in first.", false));
    assertThat(c.lastNote()).endsWith("/register NAME CODE with the code of your invitation");
    c.enter("kept");
    assertThat(c.statusLine()).startsWith(" NOT SIGNED IN (/login, /register)");
    c.send(FoundNames.welcome("ann").replied(new Outcome.Done<>(List.of())));
    assertThat(c.lastNote())
        .isEqualTo(
            "ann isn't registered yet: /register ann CODE, with the code of your invitation");
    assertThat(c.sent()).isEmpty();
    assertThat(c.model.outbox().kept()).hasSize(1);
  }

  @Test
  void a_chat_that_hides_its_names_asks_for_the_password_of_any() {
    c.stream(
        new StreamEvent.SessionOver(Optional.empty(), "sign-in-required", "Sign in first.", false));
    c.send(FoundNames.welcome("ann").replied(new Outcome.Rejected<>("sign-in-required", "")));
    assertThat(c.screen()).contains("password of ann>").doesNotContain("registered yet");
  }

  @Test
  void it_also_asks_if_the_name_is_refused_before_the_stream() {
    c.send(FoundNames.welcome("ann").replied(new Outcome.Rejected<>("sign-in-required", "")));
    c.stream(
        new StreamEvent.SessionOver(Optional.empty(), "sign-in-required", "Sign in first.", false));
    assertThat(c.screen()).contains("password of ann>").doesNotContain("a guest");
    assertThat(c.lastNote()).endsWith("if you are new, Esc and /register ann CODE");
  }

  @Test
  void a_late_refusal_of_the_name_does_not_sign_a_member_out() {
    c.signedIn(SESSION);
    c.send(FoundNames.welcome("ann").replied(new Outcome.Rejected<>("sign-in-required", "")));
    assertThat(c.model.identity().signedIn()).contains(SESSION);
  }

  @Test
  void under_another_name_the_client_asks_again_whether_guests_may_read() {
    c.stream(
        new StreamEvent.SessionOver(Optional.empty(), "sign-in-required", "Sign in first.", false));
    c.enter("/name bea");
    assertThat(c.commands).contains(new Cmd.Use("bea", Optional.empty()));
    c.stream(
        new StreamEvent.SessionOver(Optional.empty(), "sign-in-required", "Sign in first.", false));
    assertThat(c.statusLine()).startsWith(" NOT SIGNED IN");
  }

  @Test
  void signing_out_ends_the_session_and_hides_direct_messages() {
    c.signedIn(SESSION).sentDirect("bob", "psst").enter("/dm bob");
    c.enter("/logout");
    assertThat(c.commands).contains(new Cmd.SignOut(SESSION), new Cmd.Use("ann", Optional.empty()));
    assertThat(c.screen()).doesNotContain("psst").doesNotContain("@bob").contains("SIGNED OUT");
    c.happened(ChatEvent.Type.CHAT, "bob", "general", "public", "x");
    assertThat(c.screen()).contains("public");
  }

  @Test
  void deleting_the_account_needs_the_password_and_leaves_a_guest() {
    c.signedIn(SESSION).enter("/delete-account").enter(PASSWORD);
    assertThat(last(Cmd.DeleteAccount.class).session()).isEqualTo(SESSION);
    c.send(new Msg.AccountChanged(Msg.AccountChange.DELETED, new Outcome.Unknown<>("timeout")));
    assertThat(c.lastNote()).contains("isn't known");
    c.send(new Msg.AccountChanged(Msg.AccountChange.DELETED, Examples.committed(7, false)));
    assertThat(c.model.identity()).isEqualTo(new Identity.Guest());
  }

  @Test
  void changing_the_password_needs_the_old_one_and_the_new_one_twice() {
    c.signedIn(SESSION).enter("/passwd").enter("old one").enter("new one").enter("new one");
    Cmd.ChangePassword change = last(Cmd.ChangePassword.class);
    assertThat(change.old().password()).isEqualTo("old one");
    assertThat(change.fresh().password()).isEqualTo("new one");
  }

  @Test
  void a_late_check_of_the_name_leaves_no_password_prompt_after_signing_in() {
    c.send(FoundNames.welcome("ann").replied(new Outcome.Done<>(List.of("ann"))));
    assertThat(c.model.pane().mode()).isInstanceOf(Mode.Asking.class);
    assertThat(c.signedIn(SESSION).model.pane().mode()).isEqualTo(new Mode.Typing());
  }
}
