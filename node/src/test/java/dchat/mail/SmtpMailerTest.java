package dchat.mail;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dchat.mail.Mailer.Mail;
import dchat.mail.Mailer.Result;
import dchat.mail.TestMailServer.Received;
import dchat.service.MailSettings;
import dchat.tls.Authority;
import dchat.tls.Authority.Options;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a mail server receives, and what its answers mean. */
class SmtpMailerTest {
  private static final String ANN = "ann@example.org";

  @AutoClose private final TestMailServer server = new TestMailServer();
  @TempDir private Path folder;

  static MailSettings settings(int port, Map<String, String> more) {
    var defaults =
        Map.of("host", "127.0.0.1", "port", port, "from", "\"Чат, Inc\" <chat@example.org>");
    return MailSettings.from(
            ConfigFactory.parseMap(more)
                .withFallback(ConfigFactory.parseMap(defaults))
                .withFallback(ConfigFactory.defaultReference().getConfig("dchat.mail")),
            Optional.of("https://chat.example.org:8443"))
        .orElseThrow();
  }

  /** Returns settings as for another host. Tests can't use one, or port 465. */
  static MailSettings strict(MailSettings given, boolean implicitTls) {
    return new MailSettings(
        given.host(),
        given.port(),
        implicitTls,
        true,
        given.trust(),
        given.login(),
        given.from(),
        given.origin());
  }

  static Mail mailTo(String address) {
    return new Mail("m1", address, "Hello", "Hello", Optional.empty());
  }

  private Result send(Mail mail) {
    return Mailer.of(settings(server.port(), Map.of())).send(mail);
  }

  @Test
  void a_mail_program_shows_other_scripts_and_offers_to_unsubscribe() throws Exception {
    String subject = "李雷 and Ζωή " + "🦉".repeat(40) + " wrote to you";
    String text = "Привет\n.\n" + "long ".repeat(400) + "\nhttps://chat.example.org/?a=b\n";
    var stop = URI.create("https://chat.example.org/mail/1-" + "a".repeat(80));

    Result result = send(new Mail("7.1", ANN, subject, text, Optional.of(stop)));

    assertThat(result).isEqualTo(new Result.Sent("250 2.0.0 Queued"));
    Received mail = server.next();
    assertThat(mail.to()).isEqualTo(ANN);
    assertThat(mail.subject()).isEqualTo(subject);
    assertThat(mail.text()).isEqualTo(text);
    assertThat(mail.raw()).isASCII();
    assertThat(mail.raw().lines()).allMatch(line -> line.length() < 998);
    assertThat(mail.message().getFrom())
        .singleElement()
        .hasFieldOrPropertyWithValue("personal", "Чат, Inc");
    assertThat(mail.message().getSentDate()).isNotNull();
    assertThat(mail.header("Message-ID")).hasValue("<7.1@chat.example.org>");
    assertThat(mail.header("Auto-Submitted")).hasValue("auto-generated");
    assertThat(mail.header("X-Auto-Response-Suppress")).hasValue("OOF, AutoReply");
    assertThat(mail.header("List-Unsubscribe")).hasValue("<" + stop + ">");
    assertThat(mail.header("List-Unsubscribe-Post")).hasValue("List-Unsubscribe=One-Click");
  }

  @Test
  void names_stay_text_in_the_subject() throws Exception {
    send(new Mail("m1", ANN, "a\r\nBcc: bob@example.org\u2028=?utf-8?Q?x?=", "", Optional.empty()));

    Received mail = server.next();
    assertThat(mail.subject()).isEqualTo("a Bcc: bob@example.org = ?utf-8?Q?x?=");
    assertThat(mail.header("Bcc")).isEmpty();
    assertThat(mail.header("List-Unsubscribe")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "ann", "a@b.test,c@d.test", "A<a@b.test>", "a@b.test\r\nX: y", "ä@b.test"})
  void anything_but_one_address_gets_no_mail(String address) {
    assertThat(send(mailTo(address))).isInstanceOf(Result.Failed.class);
    assertThat(server.all()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "550 5.1.1 No such user, NoSuchAddress",
    "556 5.1.10 The domain takes no mail, NoSuchAddress",
    "550 5.4.1 Recipient address rejected: Access denied, NoSuchAddress",
    "553 5.1.8 Unknown sender domain, SenderRefused",
    "550 5.1.0 Rejected, SenderRefused",
    "553 5.7.1 <chat@example.org>: not owned by user, SenderRefused",
    "530 5.7.0 Authentication required, SenderRefused",
    "554 5.7.1 Relay access denied for 550 5.1.1, Refused",
    "552 5.2.2 <sender@example.org>: Mailbox full, Refused",
    "450 4.1.1 Try later, Deferred",
    "550 5.7.1 The sender is not allowed to write to this group, Deferred",
    "550 5.4.1 Relay Access Denied, Refused",
    "550 No, Refused"
  })
  void the_answer_to_a_recipient_says_whose_fault_it_is(String answer, String meaning) {
    server.refuse("sender@example.org", answer);
    assertThat(send(mailTo("sender@example.org"))).hasToString(meaning + "[answer=" + answer + "]");
  }

  @ParameterizedTest
  @CsvSource({
    "554 5.2.252 SendAsDenied, SenderRefused",
    "554 Message rejected. These identities failed the check: chat@example.org, SenderRefused",
    "554 Message rejected. These identities failed the check: ann@example.org, Refused",
    "550 5.4.5 Daily sending limit exceeded, Deferred",
    "552 5.2.2 Mailbox full, Refused",
    "451 4.3.0 Queue file write error, Deferred"
  })
  void so_does_the_answer_to_the_message(String answer, String meaning) {
    server.afterMessage(() -> Optional.of(answer));
    assertThat(send(mailTo(ANN))).hasToString(meaning + "[answer=" + answer + "]");
  }

  @Test
  void silence_after_the_message_is_told_from_silence_before_it() {
    var mailer =
        new SmtpMailer(
            settings(server.port(), Map.of()), Mailer.CONNECT_TIMEOUT, Duration.ofSeconds(2));
    server.hang(ANN);
    assertThat(mailer.send(mailTo(ANN))).asString().contains("Deferred", "timed out");

    var end = new CompletableFuture<Optional<String>>();
    server.afterMessage(end::join);
    Result result = mailer.send(mailTo("bob@example.org"));
    end.complete(Optional.empty());
    assertThat(result).asString().contains("Unanswered", "timed out");
  }

  @Test
  @Tag("extended")
  @Tag("operations")
  void a_server_may_take_half_a_minute_to_accept_a_mail() {
    server.afterMessage(
        () ->
            new CompletableFuture<Optional<String>>()
                .completeOnTimeout(Optional.empty(), 30, SECONDS)
                .join());
    assertThat(send(mailTo(ANN))).isInstanceOf(Result.Sent.class);
  }

  @ParameterizedTest
  @CsvSource({"chat.example.org, chat.example.org", "10.0.0.1, [10.0.0.1]", "[::1], [IPv6:::1]"})
  void an_ip_address_is_a_literal_in_the_greeting(String host, String greeting) {
    assertThat(SmtpMailer.greeting(host)).isEqualTo(greeting);
  }

  @Test
  void another_host_gets_nothing_without_tls() {
    var mailer = Mailer.of(strict(settings(server.port(), Map.of()), false));
    assertThat(mailer.send(mailTo(ANN))).asString().contains("Failed", "STARTTLS");
    assertThat(server.all()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "false, 127.0.0.1, own, true", "false, other.test, own, false",
        "false, 127.0.0.1, other, false", "false, 127.0.0.1, java, false",
    "true, 127.0.0.1, own, true", "true, other.test, own, false", "true, 127.0.0.1, other, false",
        "true, 127.0.0.1, java, false"
  })
  void tls_needs_a_trusted_certificate_for_the_host(
      boolean implicit, String name, String ca, boolean arrives) throws Exception {
    SSLContext keys = certificateFor(name);
    new Authority("other").issue(folder.resolve("other"), "unused");
    String file = ca.equals("java") ? "" : folder.resolve(ca).resolve("ca.pem").toString();
    try (var secure =
        new TestMailServer(
            it ->
                implicit
                    ? it.serverSocketFactory(keys)
                    : it.requireTLS().startTlsSocketFactory(keys))) {
      Result result =
          Mailer.of(strict(settings(secure.port(), Map.of("ca-file", file)), implicit))
              .send(mailTo(ANN));

      assertThat(result).isInstanceOf(arrives ? Result.Sent.class : Result.Failed.class);
      assertThat(secure.all()).hasSize(arrives ? 1 : 0);
    }
  }

  @Test
  void a_server_on_loopback_may_have_any_certificate() throws Exception {
    SSLContext keys = certificateFor("other.test");
    try (var local = new TestMailServer(it -> it.requireTLS().startTlsSocketFactory(keys))) {
      assertThat(Mailer.of(settings(local.port(), Map.of())).send(mailTo(ANN)))
          .isInstanceOf(Result.Sent.class);
    }
  }

  private SSLContext certificateFor(String name) throws Exception {
    return Authority.serverContext(
        new Authority("own").issue(folder.resolve("own"), "mail", Options.defaults().hosts(name)));
  }
}
