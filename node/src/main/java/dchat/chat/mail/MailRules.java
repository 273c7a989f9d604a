package dchat.chat.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.chat.Moment;
import dchat.chat.account.AccountKinds;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.MailCommand.ConfirmAddress;
import dchat.chat.command.MailCommand.Outcome;
import dchat.chat.command.MailCommand.RecordMail;
import dchat.chat.command.MailCommand.SetAddress;
import dchat.chat.command.MailCommand.StopMail;
import dchat.chat.command.Sha256;
import dchat.chat.mail.MailAddress.Status;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;

/** The rules for the e-mail addresses of accounts. */
public record MailRules(Statements sql) {
  /** The confirmations that an account may ask for in a day. */
  public static final int PER_ACCOUNT = 5;

  /** Those that a mailbox gets in a day. One account alone can't use them up. */
  static final int PER_MAILBOX = PER_ACCOUNT + 1;

  /** Sets an address. The session has been checked. */
  public ChatResult set(SetAddress command, Moment now) throws SQLException {
    long account = command.session().account();
    if (sql.exists("SELECT 1 WHERE ? IN " + AccountKinds.BOTS, account)) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    Optional<MailAddress> same =
        find(account).filter(old -> old.address().equalsIgnoreCase(command.address()));
    if (same.filter(old -> old.status() == Status.CONFIRMED).isPresent()) {
      return new Accepted(now.index(), true);
    }
    if (requests("account", account, now) >= PER_ACCOUNT) {
      return new Rejected(Reason.TOO_MANY_CONFIRMATIONS);
    }
    // A refusal would reveal that other accounts use this address.
    String mailbox = mailbox(command.address());
    boolean sends = requests("mailbox", mailbox, now) < PER_MAILBOX;
    forgetOldRequests(now);
    sql.update(
        "INSERT INTO chat_mail_request (log_index, account, mailbox, at) VALUES (?, ?, ?, ?)",
        now.index(),
        account,
        sends ? mailbox : "",
        now.atMillis());
    remove(account, now);
    sql.update(
        """
        INSERT INTO chat_mail (account, address, status, secret, since, at, to_confirm,
          mailed_index, mailed_at)
        VALUES (?, ?, 'unconfirmed', ?, ?, ?, ?, 0, 0)
        """,
        account,
        command.address(),
        // The links of earlier mails to the same address keep working.
        same.map(MailAddress::secret).orElse(command.secret()),
        now.index(),
        now.atMillis(),
        sends ? 1L : 0L);
    return new Accepted(now.index(), false);
  }

  /** Removes an account's address. Its requests still count. */
  public ChatResult remove(long account, Moment now) throws SQLException {
    int removed = sql.update("DELETE FROM chat_mail WHERE account = ?", account);
    return new Accepted(now.index(), removed == 0);
  }

  /** Lets an address get mails about what happens from now on. */
  public ChatResult confirm(ConfirmAddress command, Moment now) throws SQLException {
    Optional<Status> status = status(command.account(), command.since());
    if (status.equals(Optional.of(Status.CONFIRMED))) {
      return new Accepted(now.index(), true);
    }
    if (!status.equals(Optional.of(Status.UNCONFIRMED))) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    change(command.account(), Status.CONFIRMED);
    sql.update(
        "UPDATE chat_mail SET mailed_index = ? WHERE account = ?", now.index(), command.account());
    return new Accepted(now.index(), false);
  }

  /** Stops mails until the account sets and confirms an address again. */
  public ChatResult stop(StopMail command, Moment now) throws SQLException {
    if (status(command.account(), command.since()).isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    change(command.account(), Status.STOPPED);
    return new Accepted(now.index(), false);
  }

  /** Records what was sent or refused. A repetition changes nothing. */
  public ChatResult record(RecordMail command, Moment now) throws SQLException {
    for (Outcome outcome : command.outcomes()) {
      Optional<Status> status = status(outcome.account(), outcome.since());
      if (status.isEmpty() || status.get() == Status.STOPPED) {
        continue;
      }
      switch (outcome.kind()) {
        case CONFIRMATION -> change(outcome.account(), status.get());
        case MESSAGES -> advance(outcome, now);
        case REFUSED -> change(outcome.account(), Status.REFUSED);
      }
    }
    forgetOldRequests(now);
    return new Accepted(now.index(), false);
  }

  /** Notes that an account has read a thread. Other reading leaves its index in the marker. */
  public void readThread(long account, Moment now) throws SQLException {
    sql.update("UPDATE chat_mail SET read_index = ? WHERE account = ?", now.index(), account);
  }

  /** Keeps a restored chat from sending anything about the time before its backup. */
  public void restored() throws SQLException {
    sql.execute("DELETE FROM chat_mail WHERE status = 'unconfirmed'");
    sql.execute("UPDATE chat_mail SET mailed_index = (SELECT log_index FROM chat_applied)");
  }

  private void advance(Outcome outcome, Moment now) throws SQLException {
    sql.update(
        "UPDATE chat_mail SET mailed_index = ?, mailed_at = ? WHERE account = ? AND mailed_index <"
            + " ?",
        outcome.index(),
        now.atMillis(),
        outcome.account(),
        outcome.index());
  }

  /** Sets the status. No confirmation is left to send afterwards. */
  private void change(long account, Status status) throws SQLException {
    sql.update(
        "UPDATE chat_mail SET status = ?, to_confirm = 0 WHERE account = ?",
        status.code(),
        account);
  }

  private Optional<MailAddress> find(long account) throws SQLException {
    return sql.first(MailAddress.SELECT + "WHERE account = ?", MailAddress::of, account);
  }

  private Optional<Status> status(long account, long since) throws SQLException {
    return find(account).filter(found -> found.since() == since).map(MailAddress::status);
  }

  private int requests(String column, Object value, Moment now) throws SQLException {
    String count = "SELECT count(*) FROM chat_mail_request WHERE at > ? AND " + column + " = ?";
    return sql.first(count, row -> row.getInt(1), dayBefore(now), value).orElseThrow();
  }

  private void forgetOldRequests(Moment now) throws SQLException {
    sql.update("DELETE FROM chat_mail_request WHERE at <= ?", dayBefore(now));
  }

  private static long dayBefore(Moment now) {
    return now.atMillis() - Duration.ofDays(1).toMillis();
  }

  /** Ignores case, dots and a tag after a plus, as many providers do. */
  private static String mailbox(String address) {
    String plain = Statements.lower(address).replaceFirst("\\+.*@", "@").replace(".", "");
    return HexFormat.of().formatHex(Sha256.of(plain.getBytes(UTF_8)));
  }
}
