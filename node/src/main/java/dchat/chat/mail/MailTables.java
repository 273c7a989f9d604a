package dchat.chat.mail;

import dchat.chat.Moment;
import dchat.chat.mail.MailAddress.Status;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Writes the e-mail addresses of accounts. {@link MailRules} decides when. */
public record MailTables(Statements sql) {
  private static final List<String> BOTH = List.of("chat_mail", "chat_mail_next");

  /** A stop must outlast the policy and the link, which may both come back. */
  private static final String DELETE_PROVIDED =
      "DELETE FROM chat_mail WHERE is_provided = 1 AND status <> 'stopped'";

  /** Returns an account's address, and then the one that waits to replace it. */
  List<MailAddress> of(long account) throws SQLException {
    return sql.list(MailAddress.OF_ACCOUNT, MailAddress::of, account);
  }

  /** Returns the address that was set at this log index, unless it was replaced since. */
  Optional<MailAddress> find(long account, long since) throws SQLException {
    return of(account).stream().filter(found -> found.since() == since).findFirst();
  }

  void insert(long account, String address, Status status, String secret, Moment now)
      throws SQLException {
    sql.update(
        """
        INSERT INTO chat_mail (account, address, status, secret, since, at, to_confirm,
          mailed_index, mailed_at)
        VALUES (?, ?, ?, ?, ?, ?, 0, 0, 0)
        """,
        account,
        address,
        status.code(),
        secret,
        now.index(),
        now.atMillis());
  }

  void insertNext(long account, String address, String secret, Moment now) throws SQLException {
    sql.update(
        """
        INSERT INTO chat_mail_next (account, address, status, secret, since, at, to_confirm)
        VALUES (?, ?, 'unconfirmed', ?, ?, ?, 0)
        """,
        account,
        address,
        secret,
        now.index(),
        now.atMillis());
  }

  /** Sets a column that both tables have, for the address that was set at this log index. */
  void set(long account, long since, String column, Object value) throws SQLException {
    for (String table : BOTH) {
      sql.update(
          "UPDATE %s SET %s = ? WHERE account = ? AND since = ?".formatted(table, column),
          value,
          account,
          since);
    }
  }

  /** Makes this the account's confirmed address. Messages that waited for the former one get it. */
  void use(long account, String address, String secret, long since, boolean isProvided, Moment now)
      throws SQLException {
    if (!sql.exists("SELECT 1 FROM chat_mail WHERE account = ?", account)) {
      insert(account, address, Status.UNCONFIRMED, secret, now);
    }
    sql.update(
        """
        UPDATE chat_mail SET address = ?, secret = ?, since = ?, is_provided = ?,
          mailed_index = CASE WHEN status = 'confirmed' THEN mailed_index ELSE ? END,
          status = 'confirmed', to_confirm = 0, has_bounced = 0
        WHERE account = ?
        """,
        address,
        secret,
        since,
        isProvided ? 1L : 0L,
        now.index(),
        account);
  }

  /** Records a mail about the messages up to this index, and returns whether that was news. */
  boolean advance(MailAddress to, long index, long mailedAtMillis) throws SQLException {
    return sql.update(
            """
            UPDATE chat_mail SET mailed_index = ?, mailed_at = ?
            WHERE account = ? AND since = ? AND mailed_index < ?
            """,
            index,
            mailedAtMillis,
            to.account(),
            to.since(),
            index)
        > 0;
  }

  void adopt(long account) throws SQLException {
    sql.update("UPDATE chat_mail SET is_provided = 0 WHERE account = ?", account);
  }

  void deleteNext(long account) throws SQLException {
    sql.update("DELETE FROM chat_mail_next WHERE account = ?", account);
  }

  void delete(long account) throws SQLException {
    deleteNext(account);
    sql.update("DELETE FROM chat_mail WHERE account = ?", account);
  }

  void deleteProvided(long account) throws SQLException {
    sql.update(DELETE_PROVIDED + " AND account = ?", account);
  }

  void deleteAllProvided() throws SQLException {
    sql.execute(DELETE_PROVIDED);
  }

  void readThread(long account, Moment now) throws SQLException {
    sql.update("UPDATE chat_mail SET read_index = ? WHERE account = ?", now.index(), account);
  }

  /** Keeps a restored chat from sending anything about the time before its backup. */
  public void restored() throws SQLException {
    sql.execute("DELETE FROM chat_mail_next");
    // The provider's address must not take the place of one that the person has chosen.
    sql.execute(
        """
        UPDATE chat_mail SET status = 'removed', address = '', secret = '', to_confirm = 0
        WHERE status = 'unconfirmed'
        """);
    sql.execute("UPDATE chat_mail SET mailed_index = (SELECT log_index FROM chat_applied)");
  }
}
