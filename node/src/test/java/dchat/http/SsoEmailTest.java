package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.chat.command.Policy;
import dchat.chat.mail.LastAddress;
import dchat.chat.mail.MailAddress;
import dchat.mail.TestMailServer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A verified address from the sign-in provider gets e-mail, unless its owner has chosen otherwise.
 */
@Tag("gate")
class SsoEmailTest extends SsoTest {
  private static final String EMAIL = "/v1/accounts/me/email";

  @AutoClose private final TestMailServer server = new TestMailServer();

  @BeforeEach
  void send_mail() throws Exception {
    restart(server.settings());
    policy("sso.email", "use");
  }

  private static String address(Person person) {
    JsonNode email = person.get(EMAIL).json();
    return (email.path("status").asText() + " " + email.path("address").asText()).strip();
  }

  private Optional<MailAddress> stored() {
    return LastAddress.of(node.queries, node.services.accounts().named("ann").orElseThrow().id());
  }

  private void changeAtProvider(String address, boolean isVerified) {
    provider.signInAs("id-ann", Map.of("email", address, "email_verified", isVerified));
    after(Duration.ofMinutes(21));
  }

  @Test
  void only_new_chats_begin_with_it() {
    assertThat(node.services.accountSettings().firstPolicy().stored())
        .containsEntry("sso.email", "use");
    assertThat(Policy.DEFAULT.sso().usesEmail()).isFalse();
  }

  @Test
  void the_address_follows_verified_changes() {
    Person ann = signIn("ann");
    assertThat(address(ann)).isEqualTo("confirmed ann@example.org");

    changeAtProvider("boss@example.org", false);
    assertThat(address(ann)).isEqualTo("confirmed ann@example.org");
    changeAtProvider("ann.lee@example.org", true);
    assertThat(address(ann)).isEqualTo("confirmed ann.lee@example.org");
    assertThat(server.all()).isEmpty();
  }

  @Test
  void an_own_address_is_never_replaced() {
    Person ann = signIn("ann");
    ann.put(EMAIL, "{\"address\":\"ann@home.example\"}");
    Person.ask(node, "POST", stored().orElseThrow().confirmPath(), "");

    changeAtProvider("ann.lee@example.org", true);

    assertThat(address(signIn("ann"))).isEqualTo("confirmed ann@home.example");
  }

  @Test
  void typing_the_same_address_makes_it_ones_own() {
    Person ann = signIn("ann");
    ann.put(EMAIL, "{\"address\":\"ann@example.org\"}");
    policy("sso.email", "ignore");
    assertThat(address(ann)).isEqualTo("confirmed ann@example.org");
  }

  @Test
  void removing_and_stopping_last() {
    signIn("bob").delete(EMAIL);
    Person ann = signIn("ann");
    Person.ask(node, "POST", stored().orElseThrow().stopPath(), "");

    policy("sso.email", "ignore");
    policy("sso.email", "use");
    changeAtProvider("ann.lee@example.org", true);

    assertThat(address(ann)).isEqualTo("stopped ann@example.org");
    assertThat(address(signIn("bob"))).isEqualTo("none");
  }

  @Test
  void the_address_goes_with_the_policy_and_with_the_link() {
    Person ann = signIn("ann");
    policy("sso.email", "ignore");
    assertThat(address(signIn("ann"))).isEqualTo("none");

    policy("sso.email", "use");
    after(Duration.ofMinutes(21));
    assertThat(address(ann)).isEqualTo("confirmed ann@example.org");

    assertThat(olga().delete("/v1/sso/links/ann").status()).isEqualTo(200);
    assertThat(stored()).isEmpty();
  }
}
