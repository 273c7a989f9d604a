package dchat.http;

import static dchat.http.Person.ask;
import static dchat.http.Person.credentials;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AccountCommand;
import dchat.chat.command.ModerationCommand;
import dchat.http.HttpFixture.Reply;
import dchat.service.Tokens;
import java.text.Normalizer;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** People sign in from several systems and devices, and as phones and libraries write. */
class SignInTest extends HttpTest {
  private static final String GREETING = "Viele Grüße!";

  /** Made by the previous version from {@link #GREETING} with ü as two characters. */
  private static final String PHC_OF_DECOMPOSED =
      "$argon2id$v=19$m=64,t=1,p=1$AAAAAAAAAAAAAAAAAAAAAA"
          + "$NRa6pNQi4BStAeH0icaRc4Eo2qKco8k+kEFXbKyoos0";

  @BeforeEach
  void open() throws Exception {
    start();
    node.apply(new ModerationCommand.FoundPolicy(Map.of()).encoded());
  }

  @ParameterizedTest
  @EnumSource(names = {"NFC", "NFD"})
  void letters_with_accents_are_the_same_on_every_system(Normalizer.Form form) {
    String elsewhere = Normalizer.normalize(GREETING, form);
    assertThat(register("ann", GREETING)).isEqualTo(201);
    assertThat(signIn("ann", elsewhere).status()).isEqualTo(201);

    assertThat(register("bob", elsewhere)).isEqualTo(201);
    assertThat(signIn("bob", GREETING).status()).isEqualTo(201);
  }

  /** The previous version hashed passwords as they were typed. */
  @ParameterizedTest
  @EnumSource(names = {"NFC", "NFD"})
  void an_account_of_the_previous_version_can_sign_in(Normalizer.Form form) {
    assertThat(register("ann", GREETING)).isEqualTo(201);
    long ann = node.chat.accounts().named("ann").orElseThrow().id();
    node.apply(
        new AccountCommand.LogIn(
                "l1",
                ann,
                ann,
                Tokens.hash("t"),
                false,
                1_000,
                1_000,
                Optional.of(PHC_OF_DECOMPOSED))
            .encoded());
    assertThat(signIn("ann", Normalizer.normalize(GREETING, form)).status()).isEqualTo(201);
    assertThat(signIn("ann", "Viele Gruse!").status()).isEqualTo(401);
  }

  @Test
  void codes_can_be_written_with_capitals_and_a_full_stop() {
    Person olga = Person.registered(node, "olga");
    olga.patch("/v1/policy", "{\"registration\":\"invite\"}");
    String code = olga.ask("POST", "/v1/invitations", "{}").json().path("code").asText();
    String typed = code.substring(0, 1).toUpperCase(Locale.ROOT) + code.substring(1) + ". ";
    String body =
        credentials("bob", Person.PASSWORD).replace("}", ",\"invitation\":\"" + typed + "\"}");
    assertThat(ask(node, "POST", "/v1/accounts", body).status()).isEqualTo(201);

    String reset = olga.ask("POST", "/v1/accounts/bob/reset", "").json().path("code").asText();
    String change =
        "{\"resetCode\":\"%s\",\"new\":\"another password\"}"
            .formatted(reset.toUpperCase(Locale.ROOT));
    assertThat(ask(node, "PUT", "/v1/accounts/bob/password", change).status()).isEqualTo(200);
  }

  @Test
  void a_device_learns_that_a_reset_code_has_replaced_the_password() {
    Person olga = Person.registered(node, "olga");
    Person sue = Person.registered(node, "sue");
    String code = olga.ask("POST", "/v1/accounts/sue/reset", "").json().path("code").asText();
    String change = "{\"resetCode\":\"%s\",\"new\":\"another password\"}".formatted(code);
    assertThat(ask(node, "PUT", "/v1/accounts/sue/password", change).status()).isEqualTo(200);

    HttpFixture.Reply ended = sue.get("/v1/accounts/me");
    assertThat(ended.code()).isEqualTo("session-ended");
    assertThat(ended.json().path("detail").asText()).contains("reset code", "audit log");
  }

  @Test
  void a_device_in_use_stays_signed_in_when_there_are_too_many() {
    Person ann = Person.registered(node, "ann");
    for (int i = 0; i < 9; i++) {
      Person.signedIn(node, "ann");
    }
    assertThat(ann.say("m1", "still here").status()).isEqualTo(200);
    Person.signedIn(node, "ann");
    assertThat(ann.say("m2", "and here").status()).isEqualTo(200);
  }

  @Test
  void a_script_that_signs_in_again_and_again_ends_only_its_own_sessions() {
    Person browser = Person.registered(node, "ann");
    String script =
        "{\"name\":\"ann\",\"password\":\"" + Person.PASSWORD + "\",\"device\":\"bot\"}";
    for (int i = 0; i < 12; i++) {
      node.nowMillis += 1_000;
      assertThat(Person.ask(node, "POST", "/v1/session", script).status()).isEqualTo(201);
    }

    assertThat(browser.get("/v1/accounts/me").status()).isEqualTo(200);
  }

  @Test
  void a_script_stays_signed_in() {
    Person olga = Person.registered(node, "olga");
    Person.registered(node, "backup");
    olga.put("/v1/accounts/backup/role", "{\"role\":\"bot\"}");
    Person backup = Person.signedIn(node, "backup");
    node.nowMillis += Duration.ofDays(400).toMillis();
    assertThat(backup.get("/v1/accounts/me").status()).isEqualTo(200);
    assertThat(olga.get("/v1/accounts/me").status()).isEqualTo(401);
  }

  @Test
  void a_password_change_can_be_repeated_with_the_old_token() {
    Person ann = Person.registered(node, "ann");
    Reply changed = change(ann, "p1");
    assertThat(changed.json().path("token").asText()).isNotEmpty();

    Reply again = change(ann, "p1");
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.header("Idempotency-Replayed")).hasValue("true");
    assertThat(again.json().has("token")).isFalse();
    Reply other = change(ann, "p2");
    assertProblem(other, 401, "session-ended");
    assertThat(other.header("WWW-Authenticate")).hasValue("Bearer error=\"invalid_token\"");
  }

  @Test
  void a_stranger_who_guesses_cannot_lock_a_device_out() throws Exception {
    start("accounts.limits.free-failures = 2");
    Person ann = Person.registered(node, "ann");
    long account = node.chat.accounts().named("ann").orElseThrow().id();
    for (int i = 0; i < 3; i++) {
      node.apply(new AccountCommand.SignInFailed(account, "198.51.100.1").encoded());
    }
    assertThat(signIn(ann.name(), Person.PASSWORD).status()).isEqualTo(201);
  }

  private Reply change(Person person, String key) {
    return ask(
        node,
        "PUT",
        "/v1/accounts/me/password",
        "{\"old\":\"" + Person.PASSWORD + "\",\"new\":\"another password\"}",
        "Authorization",
        "Bearer " + person.token(),
        "Idempotency-Key",
        key);
  }

  private int register(String name, String password) {
    return ask(node, "POST", "/v1/accounts", credentials(name, password)).status();
  }

  private Reply signIn(String name, String password) {
    return ask(node, "POST", "/v1/session", credentials(name, password));
  }
}
