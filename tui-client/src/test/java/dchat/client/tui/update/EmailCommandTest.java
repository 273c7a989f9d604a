package dchat.client.tui.update;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.accounts.EmailCalls;
import dchat.client.api.accounts.EmailCalls.Email;
import dchat.client.api.common.Outcome;
import dchat.client.tui.model.Request;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EmailCommandTest {
  private static final String ADDRESS = "ann@example.org";

  private final TestClient c = new Account(200, 24).connect().c;

  @Test
  void the_help_mentions_email_only_if_the_chat_sends_it() {
    c.answerLast(Request.OwnEmail.class, new Outcome.Rejected<>("not-found", "no such route"));
    assertThat(c.enter("/help mail").screen())
        .contains("no command matches")
        .doesNotContain("no such route");

    c.answerLast(
        Request.OwnEmail.class, new Outcome.Done<>(new Email("", "none", false, Optional.empty())));
    assertThat(c.enter("/help mail").screen()).contains("/email [ADDRESS or off]");
  }

  @Test
  void a_refused_address_is_reported_without_a_command() {
    c.answerLast(
        Request.OwnEmail.class,
        new Outcome.Done<>(new Email(ADDRESS, "refused", false, Optional.empty())));

    assertThat(c.screen()).contains("the mail server refused ann@example.org");
  }

  @Test
  void setting_an_address_names_the_next_step() {
    c.enter("/email " + ADDRESS)
        .answer(
            new Request.Action<>(EmailCalls.set(ADDRESS)),
            new Outcome.Done<>(new Email(ADDRESS, "unconfirmed", false, Optional.empty())));

    assertThat(c.screen())
        .contains("to confirm ann@example.org, open the link")
        .contains("/email ann@example.org sends it again");
  }
}
