package dchat.http;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.chat.mail.LastAddress;
import dchat.mail.TestMailServer;
import dchat.mail.TestMailServer.Received;
import dchat.raft.cluster.Warning;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** From setting an address to the link that stops the mails, with a real mail server. */
@Tag("gate")
class MailJourneyTest extends HttpTest {
  private static final String EMAIL = "/v1/accounts/me/email";
  private static final Pattern LINK = Pattern.compile("https://chat\\.example\\.org/mail/\\S+");

  private PopulatedChat chat;

  @Test
  void somebody_who_is_away_gets_a_mail_and_can_stop_them() throws Exception {
    try (var server = new TestMailServer()) {
      start(server.settings(), "public-host = chat.example.org");
      chat = new PopulatedChat(node);
      chat.join("ann", Duration.ofDays(1).toMillis());
      chat.join("bob", Duration.ofDays(1).toMillis());

      chat.ask("bob", "PUT", EMAIL, "{\"address\":\"bob@example.org\"}");
      Received confirmation = server.next();
      assertThat(confirmation.to()).isEqualTo("bob@example.org");
      press(LINK.matcher(confirmation.text()).results().findFirst().orElseThrow().group());
      assertThat(status()).isEqualTo("confirmed");

      chat.ask("ann", "PUT", "/v1/rooms/general/messages/m1", "{\"text\":\"@bob swordfish\"}");
      KIT.createTestProbe()
          .awaitAssert(Duration.ofSeconds(60), () -> assertThat(passMinutes()).isTrue());
      Received mail = server.next();
      assertThat(mail.subject()).isEqualTo("1 unread message from ann");
      assertThat(mail.text()).contains("#general").containsPattern("/#/message/\\d+");
      assertThat(mail.raw()).doesNotContain("swordfish");

      press(mail.header("List-Unsubscribe").orElseThrow().replaceAll("[<>\\s]", ""));
      assertThat(status()).isEqualTo("stopped");
      assertThat(server.all()).hasSize(2);
    }
  }

  @Test
  void only_the_leader_warns_of_a_server_that_keeps_failing() throws Exception {
    start();
    long first = node.nowMillis;
    node.services.mails().failed(2, true, first);
    node.nowMillis += Duration.ofMinutes(10).toMillis();
    node.services.mails().failed(2, true, first);
    assertThat(node.services.warnings(List.of()))
        .extracting(Warning::kind)
        .contains(Warning.Kind.MAIL);

    node.status.set(HttpFixture.following(2, Optional.empty()));
    assertThat(node.services.warnings(List.of()))
        .extracting(Warning::kind)
        .doesNotContain(Warning.Kind.MAIL);
  }

  /** Returns whether the mail is recorded. */
  private boolean passMinutes() {
    node.nowMillis += Duration.ofMinutes(2).toMillis();
    return LastAddress.of(node.queries, chat.account("bob")).orElseThrow().mailedAtMillis() > 0;
  }

  private void press(String link) {
    assertThat(chat.ask("guest", "POST", URI.create(link).getPath(), "").status()).isEqualTo(200);
  }

  private String status() {
    return chat.ask("bob", "GET", EMAIL, "").json().path("status").asText();
  }
}
