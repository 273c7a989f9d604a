package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.http.HttpFixture.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code sso.passwords=allow}, members prepare for a day on which the provider is down. */
@Tag("gate")
class SsoPasswordsTest extends SsoTest {
  private Reply setPassword(Person person, String proof) {
    String body = "{\"old\":\"%s\",\"new\":\"%s\"}".formatted(proof, Person.PASSWORD);
    return person.put("/v1/accounts/me/password", body);
  }

  private Reply withPassword(String name) {
    return Person.ask(node, "POST", "/v1/session", Person.credentials(name, Person.PASSWORD));
  }

  private Person prepared(String name) {
    policy("sso.passwords", "allow");
    Person person = signIn(name);
    Reply reply = setPassword(person, name);
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return person;
  }

  @Test
  void by_default_a_member_gets_no_password() {
    assertProblem(setPassword(signIn("ann"), "ann"), 403, "passwords-off");
  }

  @ParameterizedTest
  @ValueSource(strings = {"everybody", "owners"})
  void a_first_password_ends_no_device_and_works_until_the_policy_is_turned_off(String passwords) {
    policy("passwords", passwords);
    Person phone = signIn("ann");
    Person laptop = prepared("ann");
    assertThat(List.of(phone, laptop)).allMatch(this::isIn);
    assertThat(withPassword("ann").status()).isEqualTo(201);

    policy("sso.passwords", "deny");
    assertProblem(withPassword("ann"), 403, "passwords-off");
    assertThat(laptop.get("/v1/accounts/me/sso").json().path("mayUsePassword").asBoolean(true))
        .isFalse();
  }

  @Test
  void a_password_from_before_the_link_stays_an_ordinary_one() {
    linked("bob");
    policy("sso.passwords", "allow");
    policy("sso.passwords", "deny");
    assertThat(withPassword("bob").status()).isEqualTo(201);
  }

  @Test
  void an_old_sign_in_sets_none() {
    policy("sso.passwords", "allow");
    Person ann = signIn("ann");
    after(Duration.ofMinutes(11));
    assertProblem(setPassword(ann, "ann"), 403, "sign-in-too-old");
  }

  @Test
  void a_person_whom_the_provider_is_not_asked_about_sets_none() throws Exception {
    restart("accounts.oidc.allow-unchecked = true");
    provider.withholdRefreshTokens();
    policy("sso.passwords", "allow");
    assertProblem(setPassword(signIn("ann"), "ann"), 403, "passwords-off");
  }

  @Test
  void a_forgotten_one_can_be_reset_although_only_owners_have_passwords() {
    policy("passwords", "owners");
    prepared("ann");
    assertThat(olga().ask("POST", "/v1/accounts/ann/reset", "{}").status()).isEqualTo(200);
  }

  /** Whatever happens to it, the password works exactly while policy and provider allow it. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void the_password_never_outlives_what_allowed_it(long seed) {
    var random = new Random(seed);
    signIn("witness");
    prepared("ann");
    boolean isAllowed = true;
    boolean isRefused = false;
    for (int step = 0; step < 12; step++) {
      switch (random.nextInt(5)) {
        case 0 -> {
          isAllowed = !isAllowed;
          policy("sso.passwords", isAllowed ? "allow" : "deny");
        }
        case 1 -> policy("passwords", random.nextBoolean() ? "owners" : "everybody");
        case 2 -> {
          provider.disable("id-ann");
          after(Duration.ofMinutes(21));
          isRefused = true;
        }
        default -> {
          Reply changed = setPassword(signIn("ann"), isAllowed ? Person.PASSWORD : "ann");
          assertThat(changed.status()).as(changed.body()).isEqualTo(isAllowed ? 200 : 403);
          isRefused = false;
        }
      }
      assertThat(withPassword("ann").status() == 201)
          .as("seed %d, step %d", seed, step)
          .isEqualTo(isAllowed && !isRefused);
    }

    policy("sso.passwords", "allow");
    olga().delete("/v1/sso/links/ann");
    assertProblem(withPassword("ann"), 403, "passwords-off");
  }
}
