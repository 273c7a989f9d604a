package dchat.mail;

import static dchat.mail.Postfix.MAILBOX;
import static dchat.mail.SmtpMailerTest.mailTo;
import static org.assertj.core.api.Assertions.assertThat;

import dchat.mail.Mailer.Mail;
import dchat.mail.Mailer.Result;
import dchat.service.MailSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends through a real mail server, which requires TLS and a password. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("extended")
@Tag("operations")
class PostfixTest {
  @TempDir private Path folder;
  @AutoClose private Postfix postfix;

  @BeforeEach
  void start() throws Exception {
    postfix = new Postfix(folder);
  }

  private MailSettings settings(boolean implicitTls, Map<String, String> changes) {
    Map<String, String> all = new HashMap<>(postfix.settings());
    all.putAll(changes);
    return SmtpMailerTest.strict(
        SmtpMailerTest.settings(postfix.port(implicitTls), all), implicitTls);
  }

  private Result send(String to, Map<String, String> changes) {
    return Mailer.of(settings(false, changes)).send(mailTo(to));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_mail_reaches_the_mailbox(boolean implicitTls) throws Exception {
    var mail = new Mail("m1", MAILBOX, "李雷 wrote to you", "Привет\n", Optional.empty());

    assertThat(Mailer.of(settings(implicitTls, Map.of())).send(mail))
        .asString()
        .contains("Sent", "queued as");

    var received = postfix.delivered();
    assertThat(received.subject()).isEqualTo(mail.subject());
    assertThat(received.text()).isEqualTo(mail.text());
    assertThat(received.raw()).contains("with ESMTPSA", "from chat.example.org");
  }

  @Test
  void each_refusal_blames_the_right_party() throws Exception {
    assertThat(send("gone@example.org", Map.of())).asString().contains("NoSuchAddress", "5.1.1");
    assertThat(send("ann@elsewhere.test", Map.of()))
        .asString()
        .contains("Refused[", "5.7.1")
        .doesNotContain("Sender");
    assertThat(send(MAILBOX, Map.of("from", "typo@example.org")))
        .asString()
        .contains("SenderRefused", "5.1.0");
    assertThat(send(MAILBOX, Map.of("password", "hush")))
        .asString()
        .contains("Failed", "535")
        .doesNotContain("hush");
    postfix.answer("550 5.4.1 Access denied");
    assertThat(send(MAILBOX, Map.of())).isInstanceOf(Result.NoSuchAddress.class);
    postfix.answer("552 5.2.2 Mailbox full");
    assertThat(send(MAILBOX, Map.of())).isInstanceOf(Result.Refused.class);
  }

  @Test
  void a_slow_server_that_is_greeted_with_an_ip_address_delivers_once() throws Exception {
    postfix.answer("sleep 25");
    MailSettings named = settings(false, Map.of());
    var unnamed =
        new MailSettings(
            named.host(),
            named.port(),
            false,
            true,
            named.trust(),
            named.login(),
            named.from(),
            "https://127.0.0.1:8443");

    assertThat(Mailer.of(unnamed).send(mailTo(MAILBOX))).isInstanceOf(Result.Sent.class);
    assertThat(postfix.delivered().raw()).contains("from [127.0.0.1]");
  }

  @Test
  void a_mail_arrives_once_after_a_hang_and_greylisting() throws Exception {
    postfix.answer("sleep 600");
    var impatient =
        new SmtpMailer(settings(false, Map.of()), Mailer.CONNECT_TIMEOUT, Duration.ofSeconds(3));
    assertThat(impatient.send(mailTo(MAILBOX))).asString().contains("Deferred", "timed out");

    postfix.answer("450 4.2.0 Greylisted");
    assertThat(send(MAILBOX, Map.of())).asString().contains("Deferred", "Greylisted");

    postfix.answer("DUNNO");
    assertThat(send(MAILBOX, Map.of())).isInstanceOf(Result.Sent.class);
    assertThat(postfix.delivered().header("Message-ID")).hasValue("<m1@chat.example.org>");
  }
}
