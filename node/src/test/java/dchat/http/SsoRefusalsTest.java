package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.ECKey;
import dchat.sso.FakeProvider;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Wrong answers are refused before anything is proposed, and the log says why. */
@Tag("gate")
class SsoRefusalsTest extends SsoTest {

  @BeforeEach
  void ann_is_admitted() {
    atProvider("ann");
    node.proposed.clear();
  }

  private void assertRefused(ObjectNode visit, String reason) {
    log.clear();
    assertProblem(finish(visit), 401, "sso-failed");
    assertLogged(reason);
    assertThat(node.proposed).isEmpty();
  }

  private void assertRefusedWith(Consumer<Map<String, Object>> edit, String reason) {
    provider.editTokens(edit);
    assertRefused(visit(), reason);
  }

  @Test
  void a_wrong_signature() {
    provider.signWith(claims -> FakeProvider.signed(claims, FakeProvider.newKey()));
    assertRefused(visit(), "has no valid signature");
    provider.signWith(FakeProvider::unsigned);
    assertRefused(visit(), "uses the algorithm none");
    provider.signWith(SsoRefusalsTest::signedWithSecret);
    assertRefused(visit(), "uses the algorithm HS256");
  }

  private static String signedWithSecret(Map<String, Object> claims) {
    try {
      var signer = new MACSigner(FakeProvider.SECRET.repeat(2));
      return FakeProvider.signed(claims, JWSAlgorithm.HS256, signer);
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void wrong_claims() {
    long now = node.nowMillis / 1_000;
    assertRefusedWith(c -> c.put("iss", "https://evil.example"), "the issuer https://evil.example");
    assertRefusedWith(c -> c.put("aud", "other"), "the audience [other]");
    assertRefusedWith(c -> c.put("aud", List.of("dchat", "other")), "the audience [dchat, other]");
    assertRefusedWith(c -> c.put("azp", "other"), "azp: other");
    assertRefusedWith(c -> c.put("nonce", "other"), "nonce");
    assertRefusedWith(c -> c.remove("nonce"), "nonce");
    assertRefusedWith(c -> c.put("exp", now - 121), "check both clocks");
    assertRefusedWith(c -> c.put("iat", now + 122), "check both clocks");
    assertRefusedWith(c -> c.remove("exp"), "lacks the claim exp");
    assertRefusedWith(c -> c.put("sub", "x".repeat(256)), "claim sub");
    assertRefusedWith(c -> c.put("sub", "a\0b"), "claim sub");
  }

  @Test
  void a_code_of_another_page_or_another_issuer() {
    assertRefused(newFlow().put("code", visit().path("code").asText()), "invalid_grant");
    assertRefused(visit().put("origin", "http://127.0.0.1:9001"), "redirect URI");
    assertRefused(visit().put("iss", "https://evil.example"), "came with the issuer");
    provider.describe("authorization_response_iss_parameter_supported", true);
    assertRefused(visit(), "came with the issuer (none)");
    assertThat(finish(visit().put("iss", provider.issuer())).status()).isEqualTo(201);
  }

  @Test
  void a_repeated_answer_even_if_the_provider_accepts_it() {
    provider.keepCodes();
    ObjectNode visit = visit();
    Person ann = signedIn(finish(visit));

    assertProblem(finish(visit), 401, "sso-failed");
    assertLogged("used a second time");
    assertThat(ann.get("/v1/sessions").json().path("sessions")).hasSize(1);
  }

  @Test
  void an_unverified_address() {
    provider.signInAs("eve", Map.of("email", "eve@example.org", "email_verified", false));

    assertProblem(finish(visit()), 403, "sso-not-admitted");
    assertLogged("eve@example.org has no account and isn't admitted: verified domain missing");
  }

  @Test
  void a_return_address_outside_the_chat() throws Exception {
    restart("allowed-hosts = [chat.example.org, .example.net], public-host = lb.example.org");

    for (String origin :
        List.of(
            "https://evil.example",
            "https://user.example.net",
            "https://chat.example.org.evil.example",
            "https://chat.example.org@evil.example",
            "https://chat.example.org/path",
            "http://127.0.0.1:8000",
            "null")) {
      assertProblem(begin(newFlow().put("origin", origin)), 403, "foreign-origin");
    }
    for (String origin :
        List.of("https://chat.example.org", "https://lb.example.org", "http://localhost:9001")) {
      assertThat(begin(newFlow().put("origin", origin)).status()).as(origin).isEqualTo(200);
    }
  }

  @Test
  void wrong_settings_are_named_in_the_log() {
    provider.changeSecret("another");
    assertProblem(finish(visit()), 502, "sso-misconfigured");
    assertLogged("check dchat.accounts.oidc.client-id and the client secret");

    provider.describe("token_endpoint", "http://login.example.invalid/token");
    assertProblem(begin(newFlow()), 502, "sso-misconfigured");
    assertLogged("doesn't use https");

    provider.describe("issuer", "https://login.example.invalid");
    assertProblem(begin(newFlow()), 502, "sso-misconfigured");
    assertLogged("the provider calls itself https://login.example.invalid");

    provider.describe("padding", "x".repeat(1 << 20));
    assertProblem(begin(newFlow()), 503, "sso-unavailable");
    assertLogged("sent more than 1 MiB");
  }

  @Test
  void an_error_from_the_browser_is_logged_in_one_line_and_not_shown() {
    var reply = finish(newFlow().put("error", "access_denied").put("errorDescription", "call\nme"));

    assertProblem(reply, 403, "sso-refused");
    assertThat(reply.body()).doesNotContain("call");
    assertLogged("access_denied call me");
  }

  @Test
  void awkward_values_fail_no_node() {
    for (String value : List.of("", " ", "a\\u0000b", "\\ud800", "x".repeat(9_000))) {
      for (String field : List.of("origin", "verifier", "code", "iss", "invitation", "device")) {
        String body = visit().put(field, "AWKWARD").toString().replace("AWKWARD", value);
        var reply = Person.ask(node, "POST", "/v1/sso/session", body);
        assertThat(reply.status()).as(field + ": " + reply.body()).isLessThan(500);
      }
    }
  }

  @Test
  void a_withdrawn_key_after_ten_minutes() {
    ECKey withdrawn = provider.key();
    signedIn(finish(visit()));
    node.proposed.clear();
    provider.rotateKey();
    provider.signWith(claims -> FakeProvider.signed(claims, withdrawn));

    node.nowMillis += Duration.ofMinutes(10).toMillis();

    assertRefused(visit(), "has no valid signature");
  }

  @Test
  void a_return_address_with_another_scheme_or_port() throws Exception {
    restart("public-host = lb.example.org");

    for (String origin :
        List.of(
            "https://127.0.0.1:9000", "https://lb.example.org:8443", "https://lb.example.org:0")) {
      assertProblem(begin(newFlow().put("origin", origin)), 403, "foreign-origin");
    }
    assertThat(begin(newFlow().put("origin", "https://lb.example.org:443")).status())
        .isEqualTo(200);
  }

  @Test
  void userinfo_about_another_person() {
    provider.editTokens(
        claims -> {
          claims.keySet().removeAll(List.of("email", "email_verified"));
          claims.put("sub", "id-eve");
        });

    assertProblem(finish(visit()), 403, "sso-not-admitted");
    assertLogged("the claims of another subject");
  }
}
