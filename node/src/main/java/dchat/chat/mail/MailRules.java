package dchat.chat.mail;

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
import dchat.chat.mail.MailAddress.Status;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** The rules for the e-mail addresses of accounts. */
public final class MailRules {
  private final CommandBatch batch;
  private final Statements sql;
  private final MailTables tables;
  private final Confirmations confirmations;

  /** Creates the rules for the commands of this batch. */
  public MailRules(CommandBatch batch) {
    this.batch = batch;
    sql = batch.tables().sql();
    tables = new MailTables(sql);
    confirmations = new Confirmations(sql, batch.ruleSet().remembersMailChoices());
  }

  /** Sets an address. The session has been checked. */
  public ChatResult set(SetAddress command, Moment now) throws SQLException {
    long account = command.session().account();
    if (new AccountKinds(sql).isBot(account)) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    List<MailAddress> old = tables.of(account);
    Optional<MailAddress> same =
        old.stream().filter(it -> it.address().equalsIgnoreCase(command.address())).findFirst();
    if (same.filter(MailRules::isConfirmed).isPresent()) {
      // That either cancels a change, or makes the provider's address the person's own.
      boolean adopts = old.size() == 1 && same.get().isProvided();
      if (adopts) {
        tables.adopt(account);
      }
      tables.deleteNext(account);
      return new Accepted(now.index(), old.size() == 1 && !adopts);
    }
    Optional<Reason> refusal = confirmations.refusal(account, command.address(), now);
    if (refusal.isPresent()) {
      return new Rejected(refusal.get());
    }
    // The links of earlier mails to the same address keep working.
    String secret = same.map(MailAddress::secret).orElse(command.secret());
    boolean sends = confirmations.request(account, command.address(), secret, now);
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
        || new AccountKinds(sql).isBot(account)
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
    confirmations.answered(to);
    tables.deleteNext(to.account());
    tables.use(to.account(), to.address(), to.secret(), to.since(), false, now);
    return new Accepted(now.index(), false);
  }

  /** Stops mails until the account sets and confirms an address again. */
  public ChatResult stop(StopMail command, Moment now) throws SQLException {
    Optional<MailAddress> found = addressed(command.account(), command.since());
    boolean wasRequested = confirmations.stop(command.account(), command.since());
    if (found.isEmpty() && !wasRequested) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    for (MailAddress to : tables.of(command.account())) {
      boolean isUnconfirmed = to.status() == Status.UNCONFIRMED;
      // The account may have set the same address again, and that confirmation may still wait.
      if (to.since() == command.since()
          || isUnconfirmed && confirmations.isStopped(to.account(), to.address(), now)) {
        change(to, Status.STOPPED);
        if (isUnconfirmed) {
          confirmations.stopFromNow(to, now);
        }
      }
    }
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
    confirmations.forgetOld(now);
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
        } else if (!tables.advance(
            to, outcome.index(), hasBounced ? to.mailedAtMillis() : now.atMillis())) {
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
}
