package dchat.sso;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.SubjectType;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import dchat.chat.command.Policy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What providers send and need, without sending anything. */
class ClaimsTest {
  private static final String ANY = "https://login.example.org";
  private static final String GOOGLE = "https://accounts.google.com";
  private static final String ENTRA = "https://login.microsoftonline.com/tenant/v2.0";
  private static final Map<String, Object> VERIFIED =
      Map.of("email", "ann@Example.org", "email_verified", true);

  @ParameterizedTest
  @CsvSource({
    "Ann.Lee@example.org, ann.lee",
    "CORP\\alee, alee",
    "Jürgen Groß, jurgen.gross",
    "Seán O’Brien, sean.obrien",
    "山田, user",
    "--, user",
    "a-name-that-is-much-longer-than-any-account, a-name-that-is-much-longer-than"
  })
  void a_name_is_made_of_what_the_provider_sends(String sent, String name) {
    assertThat(new Claims(ANY, Map.of("preferred_username", sent)).names()).containsExactly(name);
  }

  @Test
  void a_domain_counts_only_if_the_provider_vouches_for_it() {
    Map<String, Object> byEntra = Map.of("email", "ann@example.org", "xms_edov", "1");

    assertThat(new Claims(ANY, VERIFIED).domain()).hasValue("example.org");
    assertThat(new Claims(GOOGLE, VERIFIED).domain()).isEmpty();
    assertThat(new Claims(GOOGLE, Map.of("hd", "example.org")).domain()).hasValue("example.org");
    assertThat(new Claims(ANY, Map.of("hd", "example.org")).domain()).isEmpty();
    assertThat(new Claims(ENTRA, Map.of("email", "ann@example.org")).domain()).isEmpty();
    assertThat(new Claims(ENTRA, byEntra).domain()).hasValue("example.org");
  }

  @Test
  void one_verified_address_does_not_verify_another() {
    Map<String, Object> other = Map.of("email", "eve@other.example");

    assertThat(new Claims(ANY, other).with(VERIFIED).domain()).isEmpty();
    assertThat(new Claims(ANY, Map.of("email_verified", true)).with(other).domain()).isEmpty();
  }

  @Test
  void groups_may_be_nested_or_have_dots_in_their_name() {
    var claims =
        new Claims(ANY, Map.of("realm", Map.of("roles", List.of("a")), "example.org/groups", "b"));

    assertThat(claims.strings("realm.roles")).hasValue(List.of("a"));
    assertThat(claims.strings("example.org/groups")).hasValue(List.of("b"));
    assertThat(claims.strings("realm.roles.more")).isEmpty();
  }

  @Test
  void each_provider_is_asked_for_a_refresh_token_in_its_way() {
    assertThat(query(ANY, "offline_access")).contains("offline_access", "prompt=consent", "S256");
    assertThat(query(ANY, "email")).doesNotContain("offline_access", "prompt");
    assertThat(query(ENTRA, "offline_access")).contains("offline_access").doesNotContain("prompt");
    assertThat(query(GOOGLE, "email")).contains("access_type=offline", "prompt=consent");
  }

  private static String query(String issuer, String offered) {
    URI url = URI.create(issuer);
    var provider = new OIDCProviderMetadata(new Issuer(issuer), List.of(SubjectType.PUBLIC), url);
    provider.setAuthorizationEndpointURI(url);
    provider.setScopes(new Scope("openid", offered));
    Flow flow = Flow.toSignIn(URI.create("https://chat.example.org/sign-in"), "challenge");
    return OpenIdProvider.authorizationUrl(provider, "dchat", flow, "state", Policy.DEFAULT.sso())
        .getQuery();
  }

  @Test
  void a_domain_needs_a_well_formed_address_and_the_claim_of_its_own_provider() {
    for (String address : List.of("example.org", "@example.org", "eve@wor\u212A.example")) {
      var claims = new Claims(ANY, Map.of("email", address, "email_verified", true));
      assertThat(claims.domain()).as(address).isEmpty();
    }
    assertThat(new Claims(ANY, Map.of("email", "eve@example.org", "xms_edov", true)).domain())
        .isEmpty();
  }
}
