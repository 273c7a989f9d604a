package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dchat.sso.FakeProvider;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links stay checkable: each has a refresh token, and follows a provider that moves. */
@Tag("gate")
class SsoLinksTest extends SsoTest {
  private static final Duration CHECK = Duration.ofMinutes(21);

  private ObjectNode visitWithoutOfflineAccess() {
    ObjectNode flow = newFlow();
    String url = begin(flow).json().path("url").asText();
    return flow.put("code", provider.authorize(url.replace("offline_access", "")));
  }

  @Test
  void nobody_gets_in_without_a_token_at_first_or_after_a_refusal() {
    atProvider("ann");
    assertProblem(finish(visitWithoutOfflineAccess()), 502, "sso-misconfigured");
    assertLogged("allow-unchecked");

    signIn("ann");
    Person ann = signedIn(finish(visitWithoutOfflineAccess()));
    provider.disable("id-ann");
    after(CHECK);
    assertThat(isIn(ann)).as("the earlier token was checked").isFalse();

    atProvider("ann");
    assertProblem(finish(visitWithoutOfflineAccess()), 502, "sso-misconfigured");
  }

  @Test
  void nobody_links_without_a_token() {
    Person bob = Person.registered(node, "bob");
    atProvider("bob");
    provider.withholdRefreshTokens();

    assertProblem(link(bob, visitToLink(bob)), 502, "sso-misconfigured");
  }

  @Test
  void a_chat_that_has_never_had_tokens_needs_the_setting_too() throws Exception {
    restart("accounts.oidc.allow-unchecked = true");
    atProvider("ann");
    signedIn(finish(visitWithoutOfflineAccess()));
    restart("");

    atProvider("bob");
    assertProblem(finish(visitWithoutOfflineAccess()), 502, "sso-misconfigured");
  }

  /** Returns the setting that declares the move. */
  private String moveProvider() throws Exception {
    FakeProvider former = provider;
    try (former) {
      provider = new FakeProvider(() -> Instant.ofEpochMilli(node.nowMillis));
      provider.takeOver(former);
      return "accounts.oidc.previous-issuer = \"" + former.issuer() + "/\"";
    }
  }

  @Test
  void a_move_keeps_accounts_and_deactivations_from_the_first_sign_in_on() throws Exception {
    signIn("ann");
    signIn("bob");
    olga().put("/v1/accounts/bob/deactivation", "{}");

    restart(moveProvider());

    assertThat(signIn("ann").name()).isEqualTo("ann");
    atProvider("bob");
    assertThat(finish(visit().put("newAccount", true)).status()).isEqualTo(403);
  }

  @Test
  void checks_go_on_after_a_move_and_then_need_the_setting_no_more() throws Exception {
    Person ann = signIn("ann");
    String moved = moveProvider();
    restart("");
    after(CHECK);
    assertThat(status("ann")).isEqualTo("unchecked");
    assertThat(trouble()).contains("previous-issuer");

    restart(moved);
    after(CHECK.multipliedBy(2));
    restart("");
    after(CHECK.multipliedBy(3));

    assertThat(status("ann")).isEqualTo("confirmed");
    assertThat(isIn(ann)).isTrue();
  }

  @Test
  void a_move_leaves_an_account_that_the_same_person_has_made_meanwhile() throws Exception {
    signIn("ann");
    String moved = moveProvider();
    restart("");
    atProvider("ann");
    signedIn(finish(visit().put("newAccount", true)));

    restart(moved);

    assertThat(signIn("ann").name()).isEqualTo("ann-2");
  }
}
