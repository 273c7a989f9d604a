package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.Role;
import dchat.http.HttpFixture.Reply;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The policy {@code passwords}, and accounts without a password. */
class PasswordPolicyTest extends SsoTest {
  private static final String NEW = "nine green owls";

  private Reply withPassword(String name, String password) {
    return Person.ask(node, "POST", "/v1/session", Person.credentials(name, password));
  }

  private Reply allowReset(String by, String name) {
    return chat.ask(by, "POST", "/v1/accounts/" + name + "/reset", "");
  }

  private Reply reset(String name, Reply allowed) {
    String body = "{\"resetCode\":%s,\"new\":\"%s\"}".formatted(allowed.json().get("code"), NEW);
    return Person.ask(node, "PUT", "/v1/accounts/" + name + "/password", body);
  }

  private static Reply change(Person person, String old) {
    return person.put(
        "/v1/accounts/me/password", "{\"old\":\"%s\",\"new\":\"%s\"}".formatted(old, NEW));
  }

  private static Reply delete(Person person, String proof) {
    return person.ask("POST", "/v1/accounts/me/deletion", "{\"password\":\"" + proof + "\"}");
  }

  private void makeOwner(String name) {
    olga().put("/v1/accounts/" + name + "/role", "{\"role\":\"owner\"}");
  }

  @Test
  void members_cannot_use_set_or_reset_a_password_but_can_still_link() {
    Person ann = Person.registered(node, "ann");
    Reply earlier = allowReset("olga", "ann");
    policy("passwords", "owners");

    assertProblem(withPassword("ann", Person.PASSWORD), 403, "passwords-off");
    assertProblem(withPassword("ann", "a wrong guess"), 401, "bad-credentials");
    assertProblem(change(ann, Person.PASSWORD), 403, "passwords-off");
    assertProblem(reset("ann", earlier), 403, "passwords-off");
    assertProblem(allowReset("administrator", "ann"), 403, "passwords-off");
    assertProblem(
        chat.ask("guest", "POST", "/v1/accounts", Person.credentials("bob", NEW)),
        403,
        "passwords-off");
    assertThat(node.get("/v1/sso").json().get("passwords").asText()).isEqualTo("owners");

    atProvider("ann");
    assertThat(link(ann, visitToLink(ann)).status()).isEqualTo(200);
    assertThat(signIn("ann").name()).isEqualTo("ann");
  }

  @Test
  void bots_keep_working_but_moderators_cannot_take_one_over() {
    chat.join("mona");
    chat.promote("mona", Role.MODERATOR);
    policy("passwords", "owners");
    Reply bot = olga().ask("POST", "/v1/bots", "{\"name\":\"builder\"}");

    assertThat(withPassword("builder", bot.json().get("token").asText()).status()).isEqualTo(201);
    assertProblem(allowReset("mona", "builder"), 403, "passwords-off");
    assertThat(allowReset("olga", "builder").status()).isEqualTo(200);
  }

  @Test
  void an_owner_from_the_provider_gets_in_from_a_server_while_it_is_down() {
    signIn("ann");
    makeOwner("ann");
    policy("passwords", "owners");
    provider.setDown(true);

    assertThat(reset("ann", allowReset("administrator", "ann")).status()).isEqualTo(200);
    assertThat(withPassword("ann", NEW).status()).isEqualTo(201);
  }

  @Test
  void only_owners_can_set_a_first_password() {
    Person ann = signIn("ann");
    assertProblem(change(ann, "ann"), 403, "passwords-off");

    makeOwner("ann");
    assertThat(change(ann, "ann").status()).isEqualTo(200);
    assertThat(withPassword("ann", NEW).status()).isEqualTo(201);
  }

  @Test
  void deleting_an_account_without_a_password_needs_a_recent_sign_in_that_no_code_replaces() {
    Person ann = signIn("ann");
    assertThat(delete(ann, "anything").body()).contains("enter its name");
    after(Duration.ofMinutes(11));
    assertProblem(delete(ann, "ann"), 403, "sign-in-too-old");

    Reply issued = chat.ask("guest", "POST", "/v1/device-codes", "");
    ann.put("/v1/device-codes/" + issued.json().get("code").asText() + "/approval", "");
    String poll = "{\"deviceCode\":" + issued.json().get("deviceCode") + "}";
    Person second = signedIn(chat.ask("guest", "POST", "/v1/session/device", poll));
    assertProblem(delete(second, "ann"), 403, "sign-in-too-old");

    assertThat(delete(signIn("ann"), "ann").status()).isEqualTo(200);
  }

  @Test
  void the_name_does_not_replace_a_password() {
    assertProblem(delete(Person.registered(node, "ann"), "ann"), 401, "bad-credentials");
  }

  @Test
  void the_preview_counts_the_people_who_would_be_locked_out() {
    signIn("ann");
    chat.join("bob");
    chat.join("builder");
    chat.promote("builder", Role.BOT);

    assertThat(olga().values("/v1/policy/preview?passwords=owners", "unlinked")).containsOnly("1");
    assertThat(olga().values("/v1/policy/preview?passwords=everybody", "unlinked"))
        .containsOnly("0");
  }

  @Test
  void passwords_cannot_be_turned_off_without_a_provider() throws Exception {
    start();

    assertProblem(olga().patch("/v1/policy", "{\"passwords\":\"owners\"}"), 400, "invalid-policy");
  }

  @Test
  void an_unlinked_member_is_asked_for_the_password_that_no_longer_signs_in() {
    Person ann = Person.registered(node, "ann");
    policy("passwords", "owners");
    after(Duration.ofMinutes(11));

    assertThat(delete(ann, "ann").body()).contains("enter its password");
    assertThat(delete(ann, Person.PASSWORD).status()).isEqualTo(200);
  }
}
