package dchat.http;

import static dchat.http.Person.PASSWORD;
import static dchat.http.Person.ask;
import static dchat.http.Person.credentials;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AccountCommand;
import dchat.chat.command.SessionRef;
import dchat.http.HttpFixture.Reply;
import dchat.raft.RaftActor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Registering, signing in and deleting accounts, over HTTP. */
class AccountsTest extends HttpTest {
  @BeforeEach
  void open() throws Exception {
    start();
  }

  @Test
  void an_account_is_created_once_and_its_name_can_be_found() {
    Reply made = register("ann", PASSWORD);
    assertThat(made.status()).isEqualTo(201);
    assertThat(made.json().path("name").asText()).isEqualTo("ann");
    assertThat(register("Ann", PASSWORD).code()).isEqualTo("name-taken");
    assertThat(node.get("/v1/accounts?prefix=AN").body()).isEqualTo("{\"names\":[\"ann\"]}");
    assertThat(node.get("/v1/accounts?prefix=a").code()).isEqualTo("invalid-parameter");
  }

  @Test
  void a_registration_with_an_unknown_outcome_can_be_retried() {
    node.raft =
        propose -> {
          node.apply(propose.command());
          return Optional.of(new RaftActor.OutcomeUnknown("the leader was lost"));
        };
    String body = credentials("ann", PASSWORD);
    assertThat(ask(node, "POST", "/v1/accounts", body, "Idempotency-Key", "k1").status())
        .isEqualTo(504);
    node.raft = node::commit;
    Reply again = ask(node, "POST", "/v1/accounts", body, "Idempotency-Key", "k1");
    assertThat(again.status()).isEqualTo(201);
    assertThat(again.header("Idempotency-Replayed")).contains("true");
    String other = credentials("ann", "another password");
    assertThat(ask(node, "POST", "/v1/accounts", other, "Idempotency-Key", "k1").code())
        .isEqualTo("id-reused");
    assertThat(ask(node, "POST", "/v1/accounts", body, "Idempotency-Key", "k2").code())
        .isEqualTo("name-taken");
  }

  @ParameterizedTest
  @CsvSource({
    "ann, short77, 422, password-length",
    "ann, пароль7, 422, password-length",
    "ann, password123, 422, common-password",
    "ann, PASSWORD123, 422, common-password",
    "annabella, Annabella, 422, common-password",
    "ann, aaaaaaaaaaaa, 422, common-password",
    ".., correct horse battery, 422, reserved-name",
    "Admin, correct horse battery, 422, reserved-name",
    "Support, correct horse battery, 422, reserved-name",
    "r00t, correct horse battery, 422, reserved-name",
    "a b, correct horse battery, 400, invalid-name",
    "ann\u0007x, correct horse battery, 400, malformed-json",
  })
  void invalid_registrations_never_reach_the_log(
      String name, String password, int status, String code) {
    Reply refused = register(name, password);
    assertThat(refused.status()).isEqualTo(status);
    assertThat(refused.code()).isEqualTo(code);
    assertThat(refused.body()).doesNotContain(password);
    assertThat(node.proposed).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"support", "a11", "r00t"})
  void guests_keep_names_that_no_new_account_can_get(String name) {
    String message = "{\"type\":\"chat\",\"user\":\"%s\",\"text\":\"hi\",\"room\":\"general\"}";
    assertThat(node.post(message.formatted(name)).status()).isEqualTo(200);
  }

  @Test
  void a_long_password_can_consist_of_emoji() {
    String password = "🌱🌧🌞".repeat(30);
    assertThat(register("ann", password).status()).isEqualTo(201);
    assertThat(logIn("ann", password, ",\"takeover\":true").status()).isEqualTo(201);
  }

  @Test
  void only_its_own_session_can_post_under_a_registered_name() {
    Person ann = Person.registered(node, "ann");
    assertThat(ann.say("1", "hello").status()).isEqualTo(200);
    assertThat(node.get("/messages").json().path(0).path("member").asBoolean()).isTrue();
    Reply guest =
        node.post("{\"type\":\"chat\",\"user\":\"ann\",\"text\":\"boo\",\"room\":\"general\"}");
    assertThat(guest.status()).isEqualTo(401);
    assertThat(guest.code()).isEqualTo("name-registered");
    assertThat(new Person(node, "bob", ann.token()).say("2", "boo").code())
        .isEqualTo("not-your-name");
    assertThat(new Person(node, "ann", "guess").say("3", "boo").code()).isEqualTo("session-ended");
    assertThat(
            node.post("{\"type\":\"chat\",\"user\":\"zoe\",\"text\":\"hi\",\"room\":\"general\"}")
                .status())
        .isEqualTo(200);
  }

  @Test
  void wrong_passwords_and_unknown_names_get_the_same_response() {
    register("ann", PASSWORD);
    Reply wrong = logIn("ann", "wrong password", "");
    Reply unknown = logIn("bob", "wrong password", "");
    assertThat(wrong.status()).isEqualTo(401);
    assertThat(wrong.body()).isEqualTo(unknown.body());
    assertThat(wrong.code()).isEqualTo("bad-credentials");
  }

  @Test
  void a_second_device_is_refused_or_takes_over() {
    Person first = Person.registered(node, "ann");
    assertThat(logIn("ann", PASSWORD, "").code()).isEqualTo("already-logged-in");
    assertThat(first.say("1", "still here").status()).isEqualTo(200);
    Reply second = logIn("ann", PASSWORD, ",\"takeover\":true");
    assertThat(second.status()).isEqualTo(201);
    Reply over = first.say("2", "still?");
    assertThat(over.status()).isEqualTo(401);
    assertThat(over.code()).isEqualTo("session-superseded");
    assertThat(
            new Person(node, "ann", second.json().path("token").asText()).say("3", "me").status())
        .isEqualTo(200);
  }

  @Test
  void a_message_in_flight_when_the_session_ends_is_refused_by_the_state_machine() {
    Person first = Person.registered(node, "ann");
    long ann = node.chat.accounts().named("ann").orElseThrow().id();
    node.raft =
        propose -> {
          node.raft = node::commit;
          node.apply(
              new AccountCommand.LogIn(
                      "l2", ann, ann, "hash", true, 1_000_000, 1_000_000, Optional.empty())
                  .encoded());
          return node.commit(propose);
        };
    assertThat(first.say("1", "too late").code()).isEqualTo("session-ended");
    assertThat(node.get("/messages").body()).doesNotContain("too late");
  }

  @Test
  void a_message_in_flight_when_the_account_is_deleted_is_refused() {
    Person ann = Person.registered(node, "ann");
    long id = node.chat.accounts().named("ann").orElseThrow().id();
    long session = node.chat.accounts().named("ann").orElseThrow().sessions().getFirst().index();
    ann.say("1", "before");
    node.raft =
        propose -> {
          node.raft = node::commit;
          node.apply(new AccountCommand.DeleteAccount(new SessionRef(id, session), id).encoded());
          return node.commit(propose);
        };
    assertThat(ann.say("2", "too late").code()).isEqualTo("session-ended");
    assertThat(node.get("/messages").json()).hasSize(1);
    assertThat(node.get("/messages").json().path(0).path("gone").asBoolean()).isTrue();
  }

  @Test
  void an_idle_session_expires() {
    Person ann = Person.registered(node, "ann");
    node.nowMillis += Duration.ofDays(13).toMillis();
    assertThat(ann.get("/messages").status()).isEqualTo(200);
    node.nowMillis += Duration.ofDays(2).toMillis();
    assertThat(ann.get("/messages").code()).isEqualTo("session-ended");
  }

  @Test
  void signing_out_ends_the_session() {
    Person ann = Person.registered(node, "ann");
    assertThat(ann.delete("/v1/session").status()).isEqualTo(200);
    assertThat(ann.say("1", "hello").code()).isEqualTo("session-ended");
    assertThat(ann.delete("/v1/session").status()).isEqualTo(401);
    Person.signedIn(node, "ann");
  }

  @Test
  void a_password_change_replaces_the_session_and_the_old_password() throws Exception {
    Person ann = Person.registered(node, "ann");
    String change = "{\"old\":\"%s\",\"new\":\"quite another one\"}";
    assertThat(ann.put("/v1/accounts/me/password", change.formatted("not the old")).code())
        .isEqualTo("bad-credentials");
    EventReader stolen = node.events("/v1/events", "Authorization", "Bearer " + ann.token());
    assertThat(stolen.nextChange().type()).isEqualTo("snapshot");
    Reply changed = ann.put("/v1/accounts/me/password", change.formatted(PASSWORD));
    assertThat(changed.status()).isEqualTo(200);
    assertThat(stolen.nextChange().type()).isEqualTo("session-ended");
    assertThat(ann.say("m1", "with the old token").code()).isEqualTo("session-ended");
    var renewed = new Person(node, "ann", changed.json().path("token").asText());
    assertThat(renewed.say("m1", "with the new token").status()).isEqualTo(200);
    assertThat(logIn("ann", PASSWORD, ",\"takeover\":true").status()).isEqualTo(401);
    assertThat(logIn("ann", "quite another one", ",\"takeover\":true").status()).isEqualTo(201);
  }

  @Test
  void a_deleted_account_cannot_sign_in_and_its_messages_are_marked() {
    Person ann = Person.registered(node, "ann");
    ann.say("1", "farewell");
    for (String request : List.of("DELETE /v1/accounts/me", "POST /v1/accounts/me/deletion")) {
      String[] parts = request.split(" ");
      assertThat(ann.ask(parts[0], parts[1], "{\"password\":\"wrong\"}").status()).isEqualTo(401);
    }
    assertThat(ann.ask("DELETE", "/v1/accounts/me", "{\"password\":\"" + PASSWORD + "\"}").status())
        .isEqualTo(200);
    assertThat(ann.say("2", "hello?").code()).isEqualTo("session-ended");
    assertThat(logIn("ann", PASSWORD, "").code()).isEqualTo("bad-credentials");
    assertThat(node.get("/messages").json().path(0).path("gone").asBoolean()).isTrue();
    assertThat(node.get("/v1/accounts?prefix=ann").body()).isEqualTo("{\"names\":[]}");
  }

  @Test
  void an_unknown_token_is_checked_with_the_leader() {
    Person.registered(node, "ann");
    int before = node.asked.size();
    node.get("/messages", "Authorization", "Bearer someone-elses");
    assertThat(node.asked.size()).isGreaterThan(before);
  }

  @Tag("gate")
  @Test
  void too_many_wrong_passwords_are_rate_limited() throws Exception {
    try (var strict =
        new HttpFixture(
            KIT, folder.resolve("strict"), "accounts.limits.logins-per-name.at-once = 3")) {
      ask(strict, "POST", "/v1/accounts", credentials("ann", PASSWORD));
      for (int i = 0; i < 3; i++) {
        assertThat(ask(strict, "POST", "/v1/session", credentials("ann", "wrong one")).status())
            .isEqualTo(401);
      }
      Reply refused = ask(strict, "POST", "/v1/session", credentials("ann", PASSWORD));
      assertThat(refused.status()).isEqualTo(429);
      assertThat(refused.code()).isEqualTo("too-many-attempts");
      assertThat(Integer.parseInt(refused.header("Retry-After").orElseThrow())).isBetween(1, 11);
      assertThat(ask(strict, "POST", "/v1/session", credentials("bob", "wrong one")).status())
          .isEqualTo(401);
    }
  }

  @Tag("gate")
  @Test
  void correct_passwords_during_an_outage_do_not_count_as_attempts() throws Exception {
    try (var strict =
        new HttpFixture(
            KIT, folder.resolve("strict"), "accounts.limits.logins-per-name.at-once = 3")) {
      ask(strict, "POST", "/v1/accounts", credentials("ann", PASSWORD));
      var answering = strict.readIndex;
      strict.readIndex =
          ask ->
              Optional.of(
                  new RaftActor.ReadRefused(RaftActor.ReadRefusal.NOT_CONFIRMED, "no majority"));
      for (int i = 0; i < 4; i++) {
        assertThat(ask(strict, "POST", "/v1/session", credentials("ann", PASSWORD)).status())
            .isEqualTo(503);
      }
      strict.readIndex = answering;
      assertThat(ask(strict, "POST", "/v1/session", credentials("ann", PASSWORD)).status())
          .isEqualTo(201);
    }
  }

  @Test
  void wrong_passwords_sent_to_other_nodes_count_too() throws Exception {
    try (var strict =
        new HttpFixture(KIT, folder.resolve("strict"), "accounts.limits.free-failures = 2")) {
      ask(strict, "POST", "/v1/accounts", credentials("ann", PASSWORD));
      long ann = strict.chat.accounts().named("ann").orElseThrow().id();
      for (int i = 0; i < 2; i++) {
        strict.apply(new AccountCommand.PasswordFailed(ann).encoded());
      }
      assertThat(ask(strict, "POST", "/v1/session", credentials("ann", PASSWORD)).status())
          .isEqualTo(429);
    }
  }

  @Test
  void a_password_is_rehashed_when_the_parameters_change() throws Exception {
    register("ann", PASSWORD);
    long ann = node.chat.accounts().named("ann").orElseThrow().id();
    start("accounts.argon2id.memory-kib = 128");
    assertThat(node.queries.password(ann).orElseThrow()).contains("m=64,");
    Person.signedIn(node, "ann");
    assertThat(node.queries.password(ann).orElseThrow()).contains("m=128,");
    assertThat(logIn("ann", PASSWORD, ",\"takeover\":true").status()).isEqualTo(201);
  }

  @Test
  void without_guests_every_request_needs_a_session() throws Exception {
    try (var closed = new HttpFixture(KIT, folder.resolve("closed"), "accounts.guests = deny")) {
      for (String path : new String[] {"/messages", "/v1/events", "/v1/cluster"}) {
        assertThat(closed.get(path).code()).as(path).isEqualTo("sign-in-required");
      }
      assertThat(
              closed
                  .post("{\"type\":\"chat\",\"user\":\"zoe\",\"text\":\"hi\",\"room\":\"general\"}")
                  .code())
          .isEqualTo("sign-in-required");
      assertThat(closed.get("/health").status()).isEqualTo(200);
      assertThat(closed.get("/ready").status()).isNotEqualTo(401);
      assertThat(closed.get("/metrics").status()).isEqualTo(200);
      Person ann = Person.registered(closed, "ann");
      assertThat(ann.say("1", "hello").status()).isEqualTo(200);
      assertThat(ann.get("/messages").json()).hasSize(1);
    }
  }

  @Tag("gate")
  @Test
  void the_log_has_neither_passwords_nor_tokens() {
    Person ann = Person.registered(node, "ann");
    ann.put(
        "/v1/accounts/me/password", "{\"old\":\"" + PASSWORD + "\",\"new\":\"quite another one\"}");
    assertThat(node.proposed)
        .isNotEmpty()
        .allSatisfy(
            propose ->
                assertThat(new String(propose.command(), StandardCharsets.UTF_8))
                    .doesNotContain(PASSWORD, "quite another one", ann.token()));
  }

  private Reply register(String name, String password) {
    return ask(node, "POST", "/v1/accounts", credentials(name, password));
  }

  private Reply logIn(String name, String password, String more) {
    String body = credentials(name, password);
    return ask(node, "POST", "/v1/session", body.substring(0, body.length() - 1) + more + "}");
  }
}
