package dchat.chat.mail;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.account.AccountKinds;
import dchat.chat.event.PublicHistory;
import java.util.Optional;

/** Reads the e-mail addresses of accounts. All methods block on the disk. */
public final class MailAddresses {
  private final ReadOnlyJdbi reading;

  /** Reads the same tables as this history. */
  public MailAddresses(PublicHistory history) {
    reading = history.reading();
  }

  /** Returns an account's address, whatever its status. */
  public Optional<MailAddress> of(long account) {
    return reading.withHandle(
        handle ->
            handle
                .select(MailAddress.SELECT + "WHERE account = ?", account)
                .map((row, context) -> MailAddress.of(row))
                .findOne());
  }

  /** Returns whether an account belongs to a program, which needs neither session nor address. */
  public boolean isBot(long account) {
    return reading.withHandle(
        handle ->
            handle.select("SELECT ? IN " + AccountKinds.BOTS, account).mapTo(Boolean.class).one());
  }
}
