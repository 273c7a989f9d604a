package dchat.chat.mail;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.account.AccountKinds;
import dchat.chat.event.PublicHistory;
import java.util.List;

/** Reads the e-mail addresses of accounts. All methods block on the disk. */
public final class MailAddresses {
  private final ReadOnlyJdbi reading;

  /** Reads the same tables as this history. */
  public MailAddresses(PublicHistory history) {
    reading = history.reading();
  }

  /** Returns an account's address, and then the one that waits to replace it. */
  public List<MailAddress> all(long account) {
    return select(MailAddress.OF_ACCOUNT, account);
  }

  /** Returns the recent confirmations that nobody has answered, without their addresses. */
  public List<MailAddress> unanswered(long account) {
    String query =
        """
        SELECT account, '' AS address, secret, log_index AS since, at,
          CASE is_stop WHEN 1 THEN 'stopped' ELSE 'unconfirmed' END AS status, 0 AS to_confirm,
          0 AS has_bounced, 0 AS mailed_index, 0 AS mailed_at, 0 AS is_provided
        FROM chat_mail_request WHERE account = ? AND recipient <> '' ORDER BY log_index DESC
        """;
    return select(query, account);
  }

  private List<MailAddress> select(String query, long account) {
    return reading.withHandle(
        handle -> handle.select(query, account).map((row, context) -> MailAddress.of(row)).list());
  }

  /** Returns whether an account belongs to a program, which needs neither session nor address. */
  public boolean isBot(long account) {
    return reading.withHandle(
        handle ->
            handle.select("SELECT ? IN " + AccountKinds.BOTS, account).mapTo(Boolean.class).one());
  }
}
