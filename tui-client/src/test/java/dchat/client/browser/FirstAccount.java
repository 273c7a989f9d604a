package dchat.client.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dchat.client.api.ClusterClient;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.common.Outcome;
import java.time.Duration;
import java.util.Optional;

/** Gives a chat with a public name its owner, after whom anybody can register. */
final class FirstAccount {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private FirstAccount() {}

  static void register(ClusterClient administrator) {
    var invitation = administrator.call(AccountCalls.invite(1, "1h"), TIMEOUT, progress -> {});
    String code = invitation.answer().orElseThrow().code();
    // The client's own registration refuses to send a password without TLS.
    var account =
        JsonNodeFactory.instance
            .objectNode()
            .put("name", "olga")
            .put("password", "seven blue herons")
            .put("invitation", code);
    assertThat(
            administrator.request(
                "POST", "/v1/accounts", Optional.of(account), TIMEOUT, progress -> {}))
        .isInstanceOf(Outcome.Done.class);
  }
}
