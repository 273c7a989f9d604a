package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dchat.mail.TestMailServer;
import dchat.service.MailOutcomes;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An owner checks the mail settings. */
class MailTestEndpointTest extends HttpTest {
  @AutoClose private final TestMailServer server = new TestMailServer();

  @Test
  void the_owner_sees_the_answer_of_the_mail_server() throws Exception {
    var chat = new PopulatedChat(start(server.settings(), "public-host = chat.example.org"));
    chat.join("olga");
    server.refuse("gone@example.org", "550 5.1.1 No such user");

    assertThat(test(chat, "ann@example.org").toString()).contains("accepted", "250 2.0.0 Queued");
    assertThat(test(chat, "gone@example.org").toString()).contains("failed", "550 5.1.1");
    assertThat(test(chat, "ann").path("code").asText()).isEqualTo("invalid-address");
    assertThat(server.all())
        .singleElement()
        .matches(mail -> mail.text().contains("https://chat.example.org"));
  }

  @Test
  void a_successful_test_ends_the_warning_and_the_pause() throws Exception {
    var chat = new PopulatedChat(start(server.settings(), "public-host = chat.example.org"));
    chat.join("olga", Duration.ofDays(1).toMillis());
    MailOutcomes mails = node.services.mails();
    mails.unavailable();
    node.nowMillis += Duration.ofMinutes(10).toMillis();
    mails.beginAttempt();
    mails.unavailable();
    assertThat(mails.warning()).isPresent();
    assertThat(mails.isPaused()).isTrue();

    test(chat, "ann@example.org");

    assertThat(mails.warning()).isEmpty();
    assertThat(mails.isPaused()).isFalse();
  }

  private static JsonNode test(PopulatedChat chat, String address) {
    return chat.ask("olga", "POST", "/v1/mail/test", "{\"address\":\"" + address + "\"}").json();
  }
}
