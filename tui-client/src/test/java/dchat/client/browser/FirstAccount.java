package dchat.client.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dchat.client.api.ClusterClient;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.common.Outcome;
import java.time.Duration;
import java.util.UUID;

/** Gives a chat with a public name its owner, after whom anybody can register. */
final class FirstAccount {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private FirstAccount() {}

  static void register(ClusterClient administrator) {
    String id = UUID.randomUUID().toString();
    var invitation = administrator.call(AccountCalls.invite(1, "1h"), TIMEOUT, progress -> {});
    String code = invitation.answer().orElseThrow().code();
    assertThat(administrator.accounts(TIMEOUT).register("olga", "seven blue herons", code, id))
        .isInstanceOf(Outcome.Done.class);
  }
}
