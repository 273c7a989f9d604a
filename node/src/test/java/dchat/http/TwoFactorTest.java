package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.zxing.qrcode.decoder.Decoder;
import dchat.chat.account.OneTimeCodes;
import dchat.chat.account.SecondFactor;
import dchat.chat.account.TwoFactorQueries;
import dchat.chat.command.AccountCommand.LogIn;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.CommandCodec;
import dchat.chat.command.LogCommand;
import dchat.chat.command.TwoFactorCommand.Secret;
import dchat.http.HttpFixture.Reply;
import dchat.http.message.Json;
import dchat.raft.RaftActor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ann has an account with a password, and an authenticator app. */
@Tag("gate")
class TwoFactorTest extends SsoTest {
  private static final String TOTP = "/v1/accounts/me/totp";
  private static final String KEY = "Idempotency-Key";
  private static final Duration STEP = Duration.ofSeconds(30);

  private Person ann;
  private Secret secret;
  private List<String> recovery;

  @BeforeEach
  void register() {
    ann = Person.registered(node, "ann");
  }

  @Test
  void signing_in_needs_a_code_once_the_first_has_confirmed_the_secret() throws Exception {
    JsonNode offer = offer(password());
    assertThat(offer.path("uri").asText())
        .isEqualTo(
            "otpauth://totp/DChat:ann%40127.0.0.1?secret=" + secret.base32() + "&issuer=DChat")
        .isEqualTo(decoded(offer.path("qr")));
    assertProblem(ann.put(TOTP, body(wrongCode())), 401, "wrong-code");
    assertThat(withCode("").status()).isEqualTo(201);

    assertThat(recoveryCodes(ann.put(TOTP, body(code(0))))).hasSize(10);

    assertProblem(withCode(""), 401, "code-required");
    assertProblem(withCode(code(0)), 401, "code-used");
    assertThat(withCode(code(1).replaceFirst("...", "$0 ")).status()).isEqualTo(201);
    assertThat(ann.get(TOTP).json())
        .hasToString("{\"enabled\":true,\"required\":false,\"recoveryCodesLeft\":10}");
    assertThat(olga().values("/v1/accounts", "twoFactor")).containsExactly("true");
  }

  @Test
  void a_code_works_once_and_with_one_step_of_tolerance() {
    turnOn();
    after(STEP.multipliedBy(10));

    assertProblem(withCode(code(-2)), 401, "wrong-code");
    assertProblem(withCode(code(2)), 401, "wrong-code");
    for (int step : List.of(-1, 0, 1)) {
      assertThat(withCode(code(step)).status()).isEqualTo(201);
      assertProblem(withCode(code(step)), 401, "code-used");
    }
  }

  @Test
  void a_retried_sign_in_succeeds_although_its_code_has_expired() {
    turnOn();
    String code = code(0);
    after(STEP);
    Person lost = signedIn(withCode(code, KEY, "k1"));
    after(STEP);

    assertProblem(withCode(wrongCode(), KEY, "k1"), 422, "id-reused");
    Reply again = withCode(code, KEY, "k1");

    assertThat(role(signedIn(again))).isEqualTo("member");
    assertThat(again.json().has("recoveryCodes")).isFalse();
    assertThat(lost.get("/v1/accounts/me").status()).isEqualTo(401);
    after(Duration.ofMinutes(2));
    assertProblem(withCode(code, KEY, "k1"), 422, "id-reused");
  }

  @Test
  void a_sign_in_that_is_refused_for_another_reason_leaves_the_code() {
    turnOn();
    policy("sessions", "one");

    assertProblem(withCode(code(0)), 409, "already-logged-in");
    assertThat(session(credentials(code(0)).put("takeover", true)).status()).isEqualTo(201);
  }

  @Test
  void retries_of_the_setup_get_the_same_secret_and_recovery_codes() {
    JsonNode first = asAnn("POST", TOTP, password().toString(), "k1").json();
    assertThat(asAnn("POST", TOTP, password().toString(), "k1").json()).isEqualTo(first);
    secret = new Secret(first.path("secret").asText());
    String confirmation = body(code(0));
    recovery = recoveryCodes(asAnn("PUT", TOTP, confirmation, "k2"));
    after(Duration.ofMinutes(5));

    assertThat(recoveryCodes(asAnn("PUT", TOTP, confirmation, "k2"))).isEqualTo(recovery);
    assertProblem(asAnn("PUT", TOTP, confirmation, "k3"), 409, "two-factor-off");
  }

  @Test
  void repeating_an_old_setup_shows_no_later_secret() {
    policy("two-factor", "everybody");
    String stolen = credentials("").toString();
    assertThat(Person.ask(node, "POST", TOTP, stolen, KEY, "k1").status()).isEqualTo(200);
    turnOn();
    offer(password().put("code", code(0)));

    assertProblem(Person.ask(node, "POST", TOTP, stolen, KEY, "k1"), 422, "id-reused");
  }

  @Test
  void only_the_session_that_has_entered_a_code_can_repeat_its_request() {
    offer(password());
    String confirmation = body(code(0));
    recovery = recoveryCodes(asAnn("PUT", TOTP, confirmation, "k1"));

    ann = signedIn(withCode(code(1)));

    assertProblem(asAnn("PUT", TOTP, confirmation, "k1"), 422, "id-reused");
  }

  @Test
  void repeating_a_sign_in_does_not_extend_its_session() {
    turnOn();
    String code = code(0);
    signedIn(withCode(code, KEY, "k1"));
    long expiry = expiry();

    for (int i = 0; i < 3; i++) {
      after(STEP);
      signedIn(withCode(code, KEY, "k1"));
    }

    assertThat(expiry()).isEqualTo(expiry);
  }

  @Test
  void a_recovery_code_works_once_in_any_spelling_until_there_are_new_ones() {
    turnOn();
    String shouted = recovery.getFirst().toUpperCase(Locale.ROOT).replace('-', ' ') + ".";

    assertThat(withCode(shouted).json().path("recoveryCodesLeft").asInt()).isEqualTo(9);
    assertProblem(withCode(recovery.getFirst()), 401, "wrong-code");
    List<String> fresh = recoveryCodes(proving("/recovery-codes", code(0)));

    assertProblem(withCode(recovery.getLast()), 401, "wrong-code");
    assertThat(withCode(fresh.getLast()).status()).isEqualTo(201);
  }

  @Test
  void wrong_codes_cause_a_growing_wait_that_only_a_recovery_code_skips() {
    turnOn();
    for (int i = 0; i < 4; i++) {
      assertProblem(withCode(wrongCode()), 401, "wrong-code");
    }
    List<Long> waits = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      assertProblem(withCode(wrongCode()), 401, "wrong-code");
      assertProblem(withCode(wrongCode()), 429, "too-many-attempts");
      assertProblem(proving("/removal", code(0)), 429, "too-many-attempts");
      waits.add(Long.parseLong(withCode(code(0)).header("Retry-After").orElseThrow()));
      after(Duration.ofSeconds(waits.getLast()));
    }

    assertThat(waits).containsExactly(30L, 60L, 120L, 240L, 480L, 960L, 1_920L, 3_600L, 3_600L);
    assertProblem(withCode(wrongCode()), 401, "wrong-code");
    resetPassword();
    assertProblem(withCode(code(0)), 429, "too-many-attempts");
    assertThat(withCode(recovery.getFirst()).status()).isEqualTo(201);
    assertThat(withCode(code(0)).status()).isEqualTo(201);
  }

  @Test
  void without_the_password_nobody_learns_of_the_factor_or_causes_a_wait() {
    ObjectNode guess = credentials("123456").put("password", "not the password");
    Reply before = session(guess);
    turnOn();

    for (int i = 0; i < 3; i++) {
      assertThat(session(guess).body()).isEqualTo(before.body());
      assertThat(Person.ask(node, "POST", TOTP, guess.toString()).body()).isEqualTo(before.body());
      assertProblem(ann.put(TOTP, body(wrongCode())), 409, "two-factor-off");
    }
    assertThat(factor().failures()).isZero();
  }

  @Test
  void neither_a_reset_nor_an_old_command_nor_a_deletion_bypasses_it() {
    turnOn();
    long id = annsId();
    var old = new LogIn("old", id, id, "hash", true, 1_000, 1_000, Optional.empty());
    assertThat(CommandCodec.decodeResult(node.apply(old.encoded())))
        .isEqualTo(new Rejected(Reason.CODE_REQUIRED));

    resetPassword();
    assertProblem(withCode(""), 401, "code-required");

    Person again = signedIn(withCode(code(0)));
    assertThat(again.ask("DELETE", "/v1/accounts/me", password().toString()).status())
        .isEqualTo(200);
    resetPassword();
    assertProblem(withCode(""), 401, "code-required");
  }

  @Test
  void a_new_password_neither_extends_the_session_nor_keeps_an_offered_secret() {
    turnOn();
    offer(password().put("code", code(0)));
    long expiry = expiry();
    after(Duration.ofHours(1));

    String change =
        Json.object().put("old", Person.PASSWORD).put("new", Person.PASSWORD).toString();
    String token = ann.put("/v1/accounts/me/password", change).json().path("token").asText();

    assertThat(expiry()).isEqualTo(expiry);
    assertProblem(new Person(node, "ann", token).put(TOTP, body(code(0))), 409, "two-factor-off");
  }

  @Test
  void linking_needs_a_code_and_the_provider_and_other_devices_none() {
    turnOn();
    policy("two-factor", "everybody");
    atProvider("ann");
    ObjectNode flow = newFlow();
    ObjectNode begin = flow.deepCopy().put("state", STATE).put("password", Person.PASSWORD);
    String path = "/v1/accounts/me/sso/authorization";

    assertProblem(ann.ask("POST", path, begin.toString()), 401, "code-required");
    assertProblem(
        ann.ask("POST", path, begin.put("code", wrongCode()).toString()), 401, "wrong-code");
    JsonNode begun = ann.ask("POST", path, begin.put("code", code(0)).toString()).json();
    link(ann, flow.put("code", provider.authorize(begun.path("url").asText())));

    assertThat(signIn("ann").name()).isEqualTo("ann");
    Person newcomer = signIn("sam");
    assertThat(newcomer.values(TOTP, "required")).containsExactly("false");
    assertProblem(newcomer.ask("POST", TOTP, password().toString()), 403, "passwords-off");
    String shown = Person.ask(node, "POST", "/v1/device-codes", "").json().path("code").asText();
    assertThat(ann.put("/v1/device-codes/" + shown + "/approval", "").status()).isEqualTo(200);
  }

  @Test
  void replacing_or_turning_it_off_needs_the_password_and_a_code() {
    turnOn();
    assertProblem(ann.ask("POST", TOTP, password().toString()), 401, "code-required");
    String guess = password().put("password", "a guess").put("code", code(0)).toString();
    for (String path : List.of(TOTP, TOTP + "/removal", TOTP + "/recovery-codes")) {
      assertProblem(ann.ask("POST", path, guess), 401, "bad-credentials");
    }
    String ofOldPhone = code(1);
    offer(password().put("code", code(0)));
    assertThat(withCode(ofOldPhone).status()).isEqualTo(201);
    assertThat(ann.put(TOTP, body(code(0))).status()).isEqualTo(200);

    assertProblem(proving("/removal", recovery.getFirst()), 401, "wrong-code");
    assertThat(proving("/removal", code(1)).status()).isEqualTo(200);
    assertThat(withCode("").status()).isEqualTo(201);
    assertThat(withCode("ignored").status()).isEqualTo(201);
  }

  @Test
  void another_owner_or_the_admin_token_removes_it_and_that_is_audited() {
    for (String who : List.of("olga", "administrator")) {
      turnOn();
      assertThat(chat.ask(who, "DELETE", "/v1/accounts/ann/totp", "").status()).isEqualTo(200);
      assertThat(withCode("").status()).isEqualTo(201);
    }
    assertProblem(olga().delete("/v1/accounts/olga/totp"), 403, "not-allowed");
    assertThat(olga().values("/v1/audit", "sentence"))
        .contains("ann set up two-factor authentication", "olga removed the second factor of ann")
        .filteredOn(sentence -> sentence.endsWith("removed the second factor of ann"))
        .hasSize(2);
  }

  @Test
  void somebody_who_must_have_it_gets_a_session_only_with_the_first_code() {
    assertProblem(
        Person.ask(node, "POST", TOTP, credentials("").toString()), 401, "sign-in-required");
    policy("two-factor", "everybody");
    assertThat(ann.values(TOTP, "required")).containsExactly("true");
    assertProblem(withCode(""), 403, "two-factor-required");
    assertProblem(withCode("123456"), 403, "two-factor-required");

    Reply offered = Person.ask(node, "POST", TOTP, credentials("").toString());
    secret = new Secret(offered.json().path("secret").asText());
    assertProblem(withCode(wrongCode()), 401, "wrong-code");
    recovery = recoveryCodes(withCode(code(0), KEY, "k1"));

    assertThat(recoveryCodes(withCode(code(0), KEY, "k1"))).isEqualTo(recovery).hasSize(10);
    assertProblem(Person.ask(node, "POST", TOTP, credentials("").toString()), 401, "code-required");
    assertProblem(proving("/removal", code(1)), 403, "two-factor-required");
    assertThat(withCode(recovery.getFirst()).json().has("recoveryCodes")).isFalse();
  }

  @Test
  void the_policy_follows_roles_and_leaves_bots_alone() {
    policy("two-factor", "owners");
    assertThat(withCode("").status()).isEqualTo(201);
    olga().put("/v1/accounts/ann/role", "{\"role\":\"owner\"}");
    assertProblem(withCode(""), 403, "two-factor-required");

    policy("two-factor", "everybody");
    olga().put("/v1/accounts/ann/role", "{\"role\":\"bot\"}");
    assertThat(withCode("").status()).isEqualTo(201);
    assertProblem(ann.ask("POST", TOTP, password().toString()), 403, "not-allowed");
  }

  @Test
  void secrets_are_shown_nowhere_else_and_go_with_the_erasure() {
    turnOn();
    withCode(recovery.getFirst());
    List<String> codes = recovery.stream().flatMap(c -> Stream.of(c, c.replace("-", ""))).toList();
    var shown = new StringBuilder(factor().toString());
    for (RaftActor.Propose proposal : node.proposed) {
      shown.append(LogCommand.decode(proposal.command()));
      assertThat(new String(proposal.command(), StandardCharsets.ISO_8859_1)).doesNotContain(codes);
    }
    shown.append(ann.get("/v1/accounts/ann/export").body()).append(olga().get("/v1/audit").body());

    assertThat(shown.toString())
        .contains("two-factor-on", "with a recovery code")
        .doesNotContain(secret.base32())
        .doesNotContain(codes)
        .doesNotContain(factor().recovery());
    long id = annsId();
    assertThat(olga().delete("/v1/accounts/ann?messages=erase").status()).isEqualTo(200);
    assertThat(new TwoFactorQueries(node.queries).of(id).secret()).isEmpty();
  }

  /** Leaves the present step's code unused. */
  private void turnOn() {
    offer(password());
    recovery = recoveryCodes(ann.put(TOTP, body(code(-1))));
  }

  private JsonNode offer(ObjectNode proof) {
    Reply offered = ann.ask("POST", TOTP, proof.toString());
    assertThat(offered.status()).as(offered.body()).isEqualTo(200);
    secret = new Secret(offered.json().path("secret").asText());
    return offered.json();
  }

  private String code(int stepsFromNow) {
    return OneTimeCodes.at(secret, node.nowMillis / OneTimeCodes.STEP_MILLIS + stepsFromNow);
  }

  private String wrongCode() {
    return Stream.of("000000", "111111", "222222", "333333")
        .filter(guess -> !List.of(code(-1), code(0), code(1)).contains(guess))
        .findFirst()
        .orElseThrow();
  }

  private static ObjectNode password() {
    return Json.object().put("password", Person.PASSWORD);
  }

  private static ObjectNode credentials(String code) {
    return password().put("name", "ann").put("code", code);
  }

  private static String body(String code) {
    return Json.object().put("code", code).toString();
  }

  private Reply session(ObjectNode body, String... headers) {
    return Person.ask(node, "POST", "/v1/session", body.toString(), headers);
  }

  private Reply withCode(String code, String... headers) {
    return session(credentials(code), headers);
  }

  private Reply proving(String path, String code) {
    return ann.ask("POST", TOTP + path, password().put("code", code).toString());
  }

  private Reply asAnn(String method, String path, String body, String key) {
    return Person.ask(node, method, path, body, "Authorization", "Bearer " + ann.token(), KEY, key);
  }

  private void resetPassword() {
    String code = olga().ask("POST", "/v1/accounts/ann/reset", "").json().path("code").asText();
    String body = Json.object().put("resetCode", code).put("new", Person.PASSWORD).toString();
    assertThat(Person.ask(node, "PUT", "/v1/accounts/ann/password", body).status()).isEqualTo(200);
  }

  private long annsId() {
    return node.chat.accounts().named("ann").orElseThrow().id();
  }

  private SecondFactor factor() {
    return new TwoFactorQueries(node.queries).of(annsId());
  }

  private long expiry() {
    return node.chat.accounts().named("ann").orElseThrow().sessions().getLast().expiresAtMillis();
  }

  private static List<String> recoveryCodes(Reply reply) {
    assertThat(reply.status()).as(reply.body()).isBetween(200, 201);
    List<String> codes = new ArrayList<>();
    reply.json().path("recoveryCodes").forEach(code -> codes.add(code.asText()));
    return codes;
  }

  private static String decoded(JsonNode rows) throws Exception {
    boolean[][] modules = new boolean[rows.size()][rows.size()];
    for (int y = 0; y < rows.size(); y++) {
      for (int x = 0; x < rows.size(); x++) {
        modules[y][x] = rows.get(y).asText().charAt(x) == '1';
      }
    }
    return new Decoder().decode(modules).getText();
  }
}
