package dchat.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which mail settings stop a node's start. Nothing here connects to a server. */
class MailSettingsTest {
  private static final Optional<String> ORIGIN = Optional.of("https://chat.test");
  private static final Config DEFAULTS = ConfigFactory.defaultReference().getConfig("dchat.mail");
  private static final Config VALID =
      ConfigFactory.parseString(
              "host = smtp.test, from = \"a@b.test\", user = ann, password = hush")
          .withFallback(DEFAULTS);

  private static MailSettings with(String change) {
    return MailSettings.from(ConfigFactory.parseString(change).withFallback(VALID), ORIGIN)
        .orElseThrow();
  }

  @Test
  void mail_is_off_by_default_and_needs_a_public_host() {
    assertThat(MailSettings.from(DEFAULTS, Optional.empty())).isEmpty();
    assertThatThrownBy(() -> MailSettings.from(VALID, Optional.empty()))
        .hasMessageContaining("dchat.http.public-host");
  }

  @Test
  void only_loopback_goes_without_verified_tls() {
    assertThat(with("").verified()).isTrue();
    assertThat(with("host = localhost.test").verified()).isTrue();
    assertThat(with("host = localhost").verified()).isFalse();
    assertThat(with("host = \"::1\"").verified()).isFalse();
    assertThat(with("").implicitTls()).isFalse();
    assertThat(with("port = 465").implicitTls()).isTrue();
  }

  @Test
  void the_password_is_not_printed() {
    assertThat(with("").toString()).doesNotContain("hush");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          host = ""                          | host
          host = "smtp.test:587"             | host
          host = "smtp://ann:hush@smtp.test" | host
          port = 0                           | port
          from = ""                          | from
          from = chat                        | from
          from = "a@b.test, c@d.test"        | from
          from = "A\\nB <a@b.test>"          | from
          user = ""                          | user
          password = ""                      | password
          password-file = other              | password
          password = "", password-file = no  | password-file
          ca-file = missing.pem              | ca-file
          """)
  void a_wrong_setting_is_named(String change, String key) {
    assertThatThrownBy(() -> with(change))
        .hasMessageStartingWith("dchat.mail." + key)
        .hasMessageNotContaining("hush");
  }
}
