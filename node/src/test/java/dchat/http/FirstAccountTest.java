package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.AccountCommand.RevokeInvitation;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.Origin;
import dchat.http.HttpFixture.Reply;
import dchat.http.message.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stranger never becomes the owner of a chat that other machines can reach. */
class FirstAccountTest extends HttpTest {
  private void found(String settings) throws Exception {
    start(settings);
    node.apply(new FoundPolicy(Map.of("registration", "open")).encoded());
  }

  private void invite(String code) {
    node.apply(new Invite(Origin.administrator(""), code, 1, 60_000).encoded());
  }

  private Reply register(String name, String invitation) {
    var body = Json.object().put("name", name).put("password", Person.PASSWORD);
    if (!invitation.isEmpty()) {
      body.put("invitation", invitation);
    }
    return Person.ask(node, "POST", "/v1/accounts", body.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "public-host = chat.example.org",
        "public-host = \"192.0.2.7:8443\"",
        "accounts.invite-owner = true"
      })
  void an_open_chat_is_open_only_after_its_invited_owner(String settings) throws Exception {
    found(settings);
    invite("revoked");
    node.apply(new RevokeInvitation(Origin.administrator(""), "revoked").encoded());
    invite("valid");

    for (String invitation : new String[] {"", "guessed", "revoked"}) {
      Reply refused = register("stranger", invitation);
      assertProblem(refused, 403, "invitation-invalid");
      assertThat(refused.body()).contains("dchat invite");
    }

    assertThat(register("olga", "valid").json().path("role").asText()).isEqualTo("owner");
    assertThat(register("stranger", "").json().path("role").asText()).isEqualTo("member");
  }

  @Test
  void a_chat_without_accounts_is_protected_once_it_gets_a_public_name() throws Exception {
    found("");
    start("public-host = chat.example.org");

    assertProblem(register("stranger", ""), 403, "invitation-invalid");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "public-host = \"127.0.0.1:8080\"",
        "public-host = localhost",
        "public-host = \"[::1]:8080\""
      })
  void a_local_chat_needs_no_invitation(String settings) throws Exception {
    found(settings);

    assertThat(register("olga", "").json().path("role").asText()).isEqualTo("owner");
  }
}
