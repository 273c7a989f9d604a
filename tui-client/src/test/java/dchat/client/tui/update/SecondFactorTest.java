package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.accounts.Accounts;
import dchat.client.api.accounts.TwoFactor;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Session;
import dchat.client.tui.input.Key;
import dchat.client.tui.input.Secret;
import dchat.client.tui.model.AccountRequest;
import dchat.client.tui.model.AccountRequest.SignInWithCode;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Msg;
import dchat.client.tui.model.Request;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SecondFactorTest {
  private static final Session SESSION = new Session("ann", "token");
  private static final String CODE = "271828";
  private static final String RECOVERY = "abcd-efgh-ijkm-npqr";
  private static final TwoFactor.RecoveryCodes CODES =
      new TwoFactor.RecoveryCodes(List.of(RECOVERY));
  private static final TwoFactor.Setup SETUP =
      new TwoFactor.Setup("JBSWY3DPEHPK3PXP", Collections.nCopies(37, "10".repeat(18) + "1"));

  private TestClient c = TestClient.live(80, 24, "ops");

  private void passwordGets(String refusal) {
    c.send(
        new Msg.SignInEnded(
            "ann", new Secret("correct horse"), new Outcome.Rejected<>(refusal, "")));
  }

  private Cmd.Query<?> lastQuery() {
    return c.commands.reversed().stream()
        .<Cmd.Query<?>>mapMulti(
            (command, found) -> {
              if (command instanceof Cmd.Query<?> query
                  && query.request() instanceof Request.Proven) {
                found.accept(query);
              }
            })
        .findFirst()
        .orElseThrow();
  }

  private <T> T sent(Class<T> kind) {
    return kind.cast(((Request.Proven<?>) lastQuery().request()).request());
  }

  @SuppressWarnings("unchecked")
  private void answer(Outcome<?> outcome) {
    c.send(((Cmd.Query<Object>) lastQuery()).replied((Outcome<Object>) outcome));
  }

  private void signedIn(Optional<TwoFactor.RecoveryCodes> codes, int left) {
    answer(new Outcome.Done<>(new Accounts.SignedIn(SESSION, codes, Optional.of(left))));
  }

  private void assertNothingIsKept() {
    assertThat(c.model + c.screen() + c.commands + c.model.pane().history().lines() + c.drafts())
        .doesNotContain(CODE, RECOVERY, "JBSW", "horse");
  }

  @Test
  void a_wrong_code_is_asked_for_again_and_gets_a_new_key() {
    passwordGets("code-required");
    c.enter(CODE);
    String first = sent(SignInWithCode.class).attempt().key();
    answer(new Outcome.Rejected<>("wrong-code", "The code is wrong."));
    assertThat(c.screen()).contains("The code is wrong.", "or a recovery code>");
    c.enter(RECOVERY);
    assertThat(sent(SignInWithCode.class).attempt().key()).isNotEqualTo(first);
    signedIn(Optional.empty(), 2);

    assertThat(c.model.identity().signedIn()).contains(SESSION);
    assertThat(c.screen()).contains("recovery codes left: 2");
    assertNothingIsKept();
  }

  @Test
  void a_code_without_an_answer_keeps_its_key() {
    passwordGets("code-required");
    c.enter(CODE);
    SignInWithCode first = sent(SignInWithCode.class);
    answer(new Outcome.Unknown<>("the leader has gone"));
    c.enter(CODE);

    assertThat(sent(SignInWithCode.class)).isNotSameAs(first).isEqualTo(first);
  }

  private AccountRequest.ConfirmSetup setUpWithoutAnswer() {
    c.signedIn(SESSION).enter("/2fa on").enter("correct horse");
    answer(new Outcome.Done<>(SETUP));
    c.enter(CODE);
    answer(new Outcome.Unknown<>("the leader has gone"));
    return sent(AccountRequest.ConfirmSetup.class);
  }

  @Test
  void the_next_code_first_fetches_the_recovery_codes_of_a_lost_answer() {
    var first = setUpWithoutAnswer();
    c.enter("314159");
    assertThat(sent(AccountRequest.ConfirmSetup.class)).isNotSameAs(first).isEqualTo(first);
    answer(new Outcome.Done<>(CODES));

    assertThat(c.screen()).contains(RECOVERY);
  }

  @Test
  void the_next_code_is_sent_if_the_unanswered_one_has_expired() {
    var first = setUpWithoutAnswer();
    c.enter("314159");
    answer(new Outcome.Rejected<>("wrong-code", "The code is wrong."));

    var second = sent(AccountRequest.ConfirmSetup.class).attempt();
    assertThat(second.code().text()).isEqualTo("314159");
    assertThat(second.key()).isNotEqualTo(first.attempt().key());
    assertThat(c.screen()).doesNotContain("The code is wrong.");
  }

  @Test
  void a_setup_that_ends_without_recovery_codes_says_so() {
    passwordGets("two-factor-required");
    answer(new Outcome.Done<>(SETUP));
    c.enter(CODE);
    signedIn(Optional.empty(), 10);

    assertThat(c.lastNote()).contains("/2fa codes");
  }

  @Test
  void a_code_that_was_entered_ahead_is_discarded_if_the_sign_in_fails() {
    c.enter("/login").enter("correct horse").enter(RECOVERY);
    passwordGets("bad-credentials");

    assertThat(c.screen()).contains("discarded");
    assertNothingIsKept();
  }

  @Test
  void text_that_was_typed_during_a_successful_sign_in_becomes_a_draft() {
    c.enter("/login").enter("correct horse").enter("good morning").signedIn(SESSION);

    assertThat(c.model.pane().editor().text()).isEqualTo("good morning");
    assertThat(c.sent()).isEmpty();
  }

  @Test
  void a_code_that_was_entered_ahead_stays_secret_and_goes_to_the_prompt() {
    c.enter("/login").enter("correct horse").enter(RECOVERY);
    assertNothingIsKept();
    passwordGets("code-required");
    assertThat(c.model.pane().editor().text()).isEmpty();
    c.press(Key.Name.ENTER);

    assertThat(sent(SignInWithCode.class).attempt().code().text()).isEqualTo(RECOVERY);
  }

  @Test
  void digits_that_were_typed_ahead_go_to_the_prompt() {
    c.enter("/login").enter("correct horse").type("271");
    passwordGets("code-required");
    c.enter("828");

    assertThat(sent(SignInWithCode.class).attempt().code().text()).isEqualTo(CODE);
    assertThat(c.model.pane().editor().text()).isEmpty();
  }

  @Test
  void a_takeover_repeats_the_code() {
    passwordGets("code-required");
    c.enter(CODE);
    answer(new Outcome.Rejected<>(Accounts.SIGNED_IN_ELSEWHERE, ""));
    c.enter("y");

    assertThat(sent(SignInWithCode.class).who().takeover()).isTrue();
    assertThat(sent(SignInWithCode.class).attempt().code().text()).isEqualTo(CODE);
  }

  @Test
  void a_required_setup_fits_the_usual_screen_and_only_escape_closes_its_recovery_codes() {
    passwordGets("two-factor-required");
    answer(new Outcome.Done<>(SETUP));
    assertThat(c.screen()).contains("JBSW Y3DP EHPK 3PXP", "code from the app>");
    assertThat(c.screen().lines().filter(row -> row.endsWith("████"))).hasSize(23);
    c.enter(CODE);
    signedIn(Optional.of(CODES), 10);
    c.connect("ops").press(Key.Name.ENTER).press(Key.control('c')).type("c");
    assertThat(c.screen()).contains(RECOVERY);
    assertThat(c.commands).contains(new Cmd.CopySecret(new Secret(RECOVERY)));

    c.press(Key.Name.ESCAPE);
    assertNothingIsKept();
  }

  @Test
  void a_small_screen_shows_the_key_instead_of_half_a_qr_code() {
    c = TestClient.live(60, 15, "ops").signedIn(SESSION);
    c.enter("/2fa ON").enter("correct horse");
    answer(new Outcome.Done<>(SETUP));

    assertThat(c.screen()).contains("JBSW Y3DP EHPK 3PXP", "80x24").doesNotContain("█");
  }

  @Test
  void a_password_waits_for_consent_to_an_unencrypted_connection() {
    c.signedIn(SESSION).enter("/2fa off").enter("correct horse").enter(CODE);
    var held = sent(AccountRequest.TurnOff.class);
    answer(new Outcome.Rejected<>(Accounts.UNENCRYPTED, "http://chat"));
    c.commands.clear();
    c.enter("y");

    assertThat(c.commands).contains(new Cmd.AllowUnencrypted());
    assertThat(sent(AccountRequest.TurnOff.class)).isEqualTo(held);
  }

  @Test
  void turning_it_off_against_the_policy_says_that_it_stays_on() {
    c.signedIn(SESSION).enter("/2fa off").enter("correct horse").enter(CODE);
    answer(new Outcome.Rejected<>("two-factor-required", "Sign in to set it up."));

    assertThat(c.lastNote()).endsWith("so it stays on");
  }

  @Test
  void an_owner_confirms_the_removal_of_a_second_factor() {
    c.signedIn(SESSION).enter("/2fa remove @bob");
    assertThat(c.actions()).doesNotContain(TwoFactor.remove("bob"));
    c.enter("y");

    assertThat(c.actions()).contains(TwoFactor.remove("bob"));
  }
}
