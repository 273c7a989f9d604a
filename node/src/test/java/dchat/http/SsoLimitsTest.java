package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Single sign-on never lifts the limit of an account. */
@Tag("gate")
class SsoLimitsTest extends SsoTest {

  @Test
  void neither_a_group_nor_a_new_account_gives_full_access() {
    policy("sso.owners", "admins");
    String code =
        olga()
            .ask("POST", "/v1/invitations", "{\"limited\":true,\"rooms\":[\"general\"]}")
            .json()
            .path("code")
            .asText();
    atProvider("ann", "admins");
    assertLimited(signedIn(finish(visit().put("invitation", code))));
    assertLimited(signIn("ann", "admins"));

    assertThat(olga().delete("/v1/sso/links/ann").status()).isEqualTo(200);
    Person second = signedIn(finish(visit().put("newAccount", true)));
    assertLimited(second);
    assertThat(olga().delete("/v1/accounts/" + second.name() + "?messages=erase").status())
        .isEqualTo(200);
    assertProblem(finish(visit()), 403, "deactivated");

    atProvider("bob");
    assertProblem(finish(visit().put("invitation", code)), 403, "invitation-invalid");
    assertThat(role(signIn("bob", "admins"))).isEqualTo("owner");
  }

  private static void assertLimited(Person person) {
    assertThat(person.get("/v1/accounts/me").json().path("limited").asBoolean()).isTrue();
    assertThat(role(person)).isEqualTo("member");
  }
}
