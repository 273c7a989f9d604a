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

  /** Returns an account's address, whatever its status. */
  public Optional<MailAddress> of(long account) {
    return select("WHERE account = ?", account).stream().findFirst();
  }

  /** Returns the addresses that get mails, by account. */
  public List<MailAddress> confirmed() {
    return select("WHERE status = 'confirmed' ORDER BY account");
  }

  /** Returns the addresses whose confirmation has yet to be sent, oldest first. */
  public List<MailAddress> toConfirm() {
    return select("WHERE to_confirm = 1 ORDER BY since");
  }

  /** Returns whether an account belongs to a program, which needs neither session nor address. */
  public boolean isBot(long account) {
    return reading.withHandle(
        handle ->
            handle.select("SELECT ? IN " + AccountKinds.BOTS, account).mapTo(Boolean.class).one());
  }

  private List<MailAddress> select(String condition, Object... values) {
    return reading.withHandle(
        handle ->
            handle
                .select(MailAddress.SELECT + condition, values)
                .map((row, context) -> MailAddress.of(row))
                .list());
  }
}
