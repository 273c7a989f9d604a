package dchat.chat.mail;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.account.AccountKinds;
import dchat.chat.event.PublicHistory;
import java.util.List;
import java.util.Optional;

/** Reads the e-mail addresses of accounts. All methods block on the disk. */
public final class MailAddresses {
  private final ReadOnlyJdbi reading;

  /** Reads the same tables as this history. */
  public MailAddresses(PublicHistory history) {
    reading = history.reading();
  }

  /** Returns the address that an account has set last, whatever its status. */
  public Optional<MailAddress> of(long account) {
    return all(account).reversed().stream()
        .filter(found -> found.status() != MailAddress.Status.REMOVED)
        .findFirst();
  }

  /** Returns an account's address, and then the one that waits to replace it. */
  public List<MailAddress> all(long account) {
    return reading.withHandle(
        handle ->
            handle
                .select(MailAddress.OF_ACCOUNT, account)
                .map((row, context) -> MailAddress.of(row))
                .list());
  }

  /** Returns whether an account belongs to a program, which needs neither session nor address. */
  public boolean isBot(long account) {
    return reading.withHandle(
        handle ->
            handle.select("SELECT ? IN " + AccountKinds.BOTS, account).mapTo(Boolean.class).one());
  }
}
