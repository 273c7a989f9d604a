package dchat.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dchat.chat.command.PushCommand.FoundPush;
import dchat.chat.push.PushHistory.Device;
import dchat.http.api.HttpSettings;
import dchat.process.CapturedLog;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the chat identifies itself to push services, and tells them apart. */
class SenderTest {
  private static final long HOUR = 3_600_000;

  private final FoundPush found = SenderKeys.create();
  private final SenderTokens tokens = new SenderTokens();

  private static HttpSettings settings(String overrides) {
    return HttpSettings.from(
        ConfigFactory.parseString(overrides)
            .withFallback(ConfigFactory.load().getConfig("dchat.http")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          push.contact = "mailto:a@example.org" | https://node.example.org     | mailto:a@example.org
          public-host = "Chat.example.org:443"  | https://node.example.org     | https://chat.example.org
          public-host = chat.local              | http://node.example.org:9000 | https://node.example.org
          allowed-hosts = "*,chat,.example.org" | https://10.0.0.1:9000        | https://example.org
          """)
  void the_contact_is_the_setting_or_a_public_name(String setting, String url, String contact) {
    assertThat(new SenderContact(settings(setting)).address(Optional.of(url))).isEqualTo(contact);
  }

  @Test
  void without_a_public_name_the_log_names_the_setting() {
    try (var log = new CapturedLog(SenderContact.class.getName())) {
      var contact = new SenderContact(settings("public-host = chat.internal"));
      assertThat(contact.address(Optional.of("http://[::1]:9000"))).startsWith("mailto:");
      assertThat(log.lines()).anyMatch(line -> line.contains("dchat.http.push.contact"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a@example.org", "mailto: a@example.org", "mailto:a@host", "http://example.org"})
  void a_contact_that_services_would_refuse_stops_the_start(String contact) {
    assertThatThrownBy(() -> settings("push.contact = \"" + contact + '"'))
        .hasMessageContaining("dchat.http.push.contact");
  }

  @Test
  void a_token_is_reused_for_hours_but_only_for_its_service() throws GeneralSecurityException {
    String first = token("https://a.example.org/1", 0);

    assertThat(token("https://b.example.org/1", 0)).isNotEqualTo(first);
    assertThat(token("https://a.example.org/2", 5 * HOUR)).isEqualTo(first);
    String second = token("https://a.example.org/1", 11 * HOUR);
    assertThat(second).isNotEqualTo(first);
    assertThat(token("https://a.example.org/1", -2 * HOUR))
        .as("the clock went back, so it would last longer than a day")
        .isNotEqualTo(second);
  }

  private String token(String address, long nowMillis) throws GeneralSecurityException {
    var keys = new SenderKeys(found.publicKey(), found.privateKey());
    return tokens.authorization(keys, URI.create(address), "mailto:a@example.org", nowMillis);
  }

  @ParameterizedTest
  @CsvSource({
    "https://a.push.Example.org/1, example.org:443",
    "https://example.org/1, example.org:443",
    "http://127.0.0.1:81/1, 127.0.0.1:81"
  })
  void the_hosts_of_one_domain_are_one_service(String address, String service) {
    assertThat(PushClient.serviceOf(new Device(1, 1, address, "", ""))).isEqualTo(service);
  }
}
