package dchat.client.cli.messages;

import dchat.client.api.ClusterClient;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.accounts.AccountCalls.Account;
import dchat.client.api.accounts.AccountCalls.Expiry;
import dchat.client.api.common.Outcome;
import dchat.client.cli.common.Answers;
import dchat.client.text.AccountText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Waits until the session is about to expire, and then warns once on standard error. */
record ExpiryWarning(CommandSpec spec, ClusterClient client) implements Runnable {
  /** One long sleep wouldn't count the time for which a laptop is suspended. */
  private static final Duration PAUSE = Duration.ofSeconds(10);

  @Override
  public void run() {
    try {
      Optional<Expiry> expiry = client.session().isPresent() ? read() : Optional.empty();
      while (expiry.filter(one -> one.warnAt().isAfter(Instant.now())).isPresent()) {
        Thread.sleep(PAUSE);
      }
      expiry
          .map(one -> AccountText.expires(one) + "; run 'dchat login', then restart this command")
          .ifPresent(line -> Answers.complain(spec, line));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<Expiry> read() throws InterruptedException {
    while (true) {
      Outcome<Account> me = client.library().read(AccountCalls.me());
      if (me instanceof Outcome.Done || me instanceof Outcome.Rejected) {
        return me.answer().flatMap(Account::session);
      }
      Thread.sleep(PAUSE);
    }
  }
}
