package dchat.chat.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.AccountKinds;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.MailCommand.ConfirmAddress;
import dchat.chat.command.MailCommand.Kind;
import dchat.chat.command.MailCommand.Outcome;
import dchat.chat.command.MailCommand.ProvideAddress;
import dchat.chat.command.MailCommand.RecordMail;
import dchat.chat.command.MailCommand.SetAddress;
import dchat.chat.command.MailCommand.StopMail;
import dchat.chat.command.Policy;
import dchat.chat.command.Sha256;
import dchat.chat.mail.MailAddress.Status;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The rules for the e-mail addresses of accounts. */
public final class MailRules {
  /** The confirmations that an account may ask for in a day. */
  public static final int PER_ACCOUNT = 5;

  /** Those that a mailbox gets in a day. One account alone can't use them up. */
  static final int PER_MAILBOX = PER_ACCOUNT + 1;

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  /** Not for ever, because people also stop their own confirmation by mistake. */
  private static final long STOP_MILLIS = 30 * DAY_MILLIS;

  private final CommandBatch batch;
  private final Statements sql;
  private final MailTables tables;

  /** Creates the rules for the commands of this batch. */
  public MailRules(CommandBatch batch) {
    this.batch = batch;
    sql = batch.tables().sql();
    tables = new MailTables(sql);
  }

  /** Sets an address. The session has been checked. */
  public ChatResult set(SetAddress command, Moment now) throws SQLException {
    long account = command.session().account();
    if (isBot(account)) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    List<MailAddress> old = tables.of(account);
    Optional<MailAddress> same =
        old.stream().filter(it -> it.address().equalsIgnoreCase(command.address())).findFirst();
    if (same.filter(MailRules::isConfirmed).isPresent()) {
      tables.deleteNext(account);
      return new Accepted(now.index(), old.size() == 1);
    }
    String mailbox = mailbox(command.address());
    if (isStopped(account, mailbox, now)) {
      return new Rejected(Reason.CONFIRMATIONS_STOPPED);
    }
    if (requests("account", account, now) >= PER_ACCOUNT) {
      return new Rejected(Reason.TOO_MANY_CONFIRMATIONS);
    }
    // A refusal would reveal that other accounts use this address.
    boolean sends = requests("mailbox", mailbox, now) < PER_MAILBOX;
    remember(account, sends ? mailbox : "", false, now);
    // The links of earlier mails to the same address keep working.
    String secret = same.map(MailAddress::secret).orElse(command.secret());
    if (old.stream().anyMatch(MailRules::isConfirmed) && batch.ruleSet().remembersMailChoices()) {
      tables.deleteNext(account);
      tables.insertNext(account, command.address(), secret, now);
    } else {
      tables.delete(account);
      tables.insert(account, command.address(), Status.UNCONFIRMED, secret, now);
    }
    tables.set(account, now.index(), "to_confirm", sends ? 1L : 0L);
    return new Accepted(now.index(), false);
  }

  /** Follows the sign-in provider, unless the person has made a choice. */
  public ChatResult provide(ProvideAddress command, Moment now) throws SQLException {
    long account = command.account();
    Optional<MailAddress> old = tables.of(account).stream().findFirst();
    if (!batch.policy().sso().usesEmail()
        || batch.account(account).isEmpty()
        || isBot(account)
        || !sql.exists("SELECT 1 FROM chat_sso_link WHERE account = ?", account)
        || old.filter(it -> !it.yieldsTo(command.address())).isPresent()) {
      return new Accepted(now.index(), true);
    }
    // After a change of name, the stop links of earlier mails keep working.
    String secret = old.map(MailAddress::secret).orElse(command.secret());
    tables.use(account, command.address(), secret, now.index(), true, now);
    return new Accepted(now.index(), false);
  }

  /** Removes an account's address, and keeps the provider's from taking its place. */
  public ChatResult remove(long account, Moment now) throws SQLException {
    boolean hadNone = tables.of(account).stream().allMatch(it -> it.status() == Status.REMOVED);
    tables.delete(account);
    if (batch.ruleSet().remembersMailChoices()) {
      tables.insert(account, "", Status.REMOVED, "", now);
    }
    return new Accepted(now.index(), hadNone);
  }

  /** Lets an address get the account's mails. */
  public ChatResult confirm(ConfirmAddress command, Moment now) throws SQLException {
    Optional<MailAddress> found = tables.find(command.account(), command.since());
    if (found.filter(MailRules::isConfirmed).isPresent()) {
      return new Accepted(now.index(), true);
    }
    if (found.filter(it -> it.status() == Status.UNCONFIRMED).isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    MailAddress to = found.get();
    tables.deleteNext(to.account());
    tables.use(to.account(), to.address(), to.secret(), to.since(), false, now);
    return new Accepted(now.index(), false);
  }

  /** Stops mails until the account sets and confirms an address again. */
  public ChatResult stop(StopMail command, Moment now) throws SQLException {
    Optional<MailAddress> found = addressed(command.account(), command.since());
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    if (found.get().status() == Status.UNCONFIRMED && batch.ruleSet().remembersMailChoices()) {
      remember(command.account(), mailbox(found.get().address()), true, now);
    }
    change(found.get(), Status.STOPPED);
    return new Accepted(now.index(), false);
  }

  /** Records what was sent or refused. A repetition changes nothing. */
  public ChatResult record(RecordMail command, Moment now) throws SQLException {
    for (Outcome outcome : command.outcomes()) {
      Optional<MailAddress> found = addressed(outcome.account(), outcome.since());
      if (found.isPresent() && found.get().status() != Status.STOPPED) {
        record(outcome, found.get(), now);
      }
    }
    forgetOldRequests(now);
    return new Accepted(now.index(), false);
  }

  private void record(Outcome outcome, MailAddress to, Moment now) throws SQLException {
    switch (outcome.kind()) {
      case CONFIRMATION -> change(to, to.status());
      case REFUSED -> change(to, Status.REFUSED);
      case MESSAGES, BOUNCED -> {
        boolean hasBounced = outcome.kind() == Kind.BOUNCED;
        if (hasBounced && to.toConfirm()) {
          change(to, to.status());
        } else if (!tables.advance(to.account(), to.since(), outcome.index(), now)) {
          return;
        }
        tables.set(to.account(), to.since(), "has_bounced", hasBounced ? 1L : 0L);
      }
    }
  }

  /** Forgets the addresses of a deleted account. Its requests still count. */
  public void deleted(long account) throws SQLException {
    tables.delete(account);
  }

  /** Forgets an address from the provider, whose person may not have been this account's. */
  public void unlinked(long account) throws SQLException {
    tables.deleteProvided(account);
  }

  /** Forgets the addresses from the provider if the policy doesn't use them. */
  public void follow(Policy policy) throws SQLException {
    if (!policy.sso().usesEmail()) {
      tables.deleteAllProvided();
    }
  }

  /** Notes that an account has read a thread. Other reading leaves its index in the marker. */
  public void readThread(long account, Moment now) throws SQLException {
    tables.readThread(account, now);
  }

  /** Sets the status. No confirmation is left to send afterwards. */
  private void change(MailAddress to, Status status) throws SQLException {
    tables.set(to.account(), to.since(), "status", status.code());
    tables.set(to.account(), to.since(), "to_confirm", 0L);
  }

  private Optional<MailAddress> addressed(long account, long since) throws SQLException {
    return tables.find(account, since).filter(found -> found.status() != Status.REMOVED);
  }

  private static boolean isConfirmed(MailAddress address) {
    return address.status() == Status.CONFIRMED;
  }

  private boolean isBot(long account) throws SQLException {
    return sql.exists("SELECT 1 WHERE ? IN " + AccountKinds.BOTS, account);
  }

  private void remember(long account, String mailbox, boolean isStop, Moment now)
      throws SQLException {
    forgetOldRequests(now);
    sql.update(
        "INSERT INTO chat_mail_request (log_index, account, mailbox, at, is_stop) VALUES (?, ?, ?,"
            + " ?, ?)",
        now.index(),
        account,
        mailbox,
        now.atMillis(),
        isStop ? 1L : 0L);
  }

  private boolean isStopped(long account, String mailbox, Moment now) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_mail_request WHERE is_stop = 1 AND account = ? AND mailbox = ? AND at >"
            + " ?",
        account,
        mailbox,
        now.atMillis() - STOP_MILLIS);
  }

  private int requests(String column, Object value, Moment now) throws SQLException {
    String count =
        "SELECT count(*) FROM chat_mail_request WHERE is_stop = 0 AND at > ? AND "
            + column
            + " = ?";
    return sql.first(count, row -> row.getInt(1), now.atMillis() - DAY_MILLIS, value).orElseThrow();
  }

  private void forgetOldRequests(Moment now) throws SQLException {
    sql.update(
        "DELETE FROM chat_mail_request WHERE at <= ? AND is_stop = 0 OR at <= ?",
        now.atMillis() - DAY_MILLIS,
        now.atMillis() - STOP_MILLIS);
  }

  /** Ignores case, dots and a tag after a plus, as many providers do. */
  private static String mailbox(String address) {
    String plain = Statements.lower(address).replaceFirst("\\+.*@", "@").replace(".", "");
    return HexFormat.of().formatHex(Sha256.of(plain.getBytes(UTF_8)));
  }
}
