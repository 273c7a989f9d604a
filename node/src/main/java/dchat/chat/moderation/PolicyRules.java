package dchat.chat.moderation;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.account.AccountRules;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.ModerationCommand.ChangePolicy;
import dchat.chat.command.ModerationCommand.FoundPolicy;
import dchat.chat.command.ModerationCommand.SetRole;
import dchat.chat.command.Policy;
import dchat.chat.command.Role;
import dchat.chat.event.PersonalEvent;
import dchat.chat.mail.MailRules;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The rules of policy and roles. */
public final class PolicyRules {
  private final CommandBatch batch;
  private final ModerationTables tables;
  private final AccountRules accountRules;

  public PolicyRules(CommandBatch batch, AccountRules accountRules) {
    this.batch = batch;
    this.accountRules = accountRules;
    tables = batch.tables().moderation();
  }

  /**
   * Stores the first policy. The oldest account becomes the owner of the chat, even if it is
   * registered only later.
   */
  public ChatResult found(FoundPolicy command, Moment now) throws SQLException {
    if (batch.permissions().areInForce()) {
      return new Accepted(now.index(), true);
    }
    set(Policy.DEFAULT.with(command.values()));
    Optional<Account> oldest = batch.accounts().all().min(Comparator.comparingLong(Account::id));
    if (oldest.isPresent()) {
      set(oldest.get(), Role.OWNER);
    }
    batch.tell(new PersonalEvent.AccessChanged(now.index()));
    return new Accepted(now.index(), false);
  }

  public ChatResult change(Actor actor, ChangePolicy command, Moment now) throws SQLException {
    Policy before = batch.policy();
    Policy after = before.with(command.values());
    if (after.equals(before)) {
      return new Accepted(now.index(), true);
    }
    batch.retention().change(before, after, now);
    new MailRules(batch).follow(after);
    set(after);
    String changes =
        command.values().entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(change -> change.getKey() + "=" + change.getValue())
            .collect(Collectors.joining(" "));
    batch.audit(actor, AuditLog.Act.of("policy", changes), now);
    // Guests may have lost access, so their event streams must check it.
    batch.tell(new PersonalEvent.AccessChanged(now.index()));
    return new Accepted(now.index(), false);
  }

  private void set(Policy policy) throws SQLException {
    tables.save(policy);
    batch.change(batch.moderation().with(policy));
  }

  public ChatResult setRole(Actor actor, SetRole command, Moment now) throws SQLException {
    Optional<Account> account = batch.account(command.account());
    if (account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    Role before = batch.moderation().role(command.account());
    if (before == command.role()) {
      return new Accepted(now.index(), true);
    }
    if (batch.permissions().isLastOwner(command.account())) {
      return new Rejected(Reason.LAST_OWNER);
    }
    if (command.role().includes(Role.MODERATOR)
        && batch.moderation().isLimited(command.account())) {
      return new Rejected(Reason.LIMITED_ACCOUNT);
    }
    replaceRole(account.get(), command.role(), now);
    batch.audit(actor, AuditLog.Act.on(account.get(), "role", command.role().code()), now);
    batch.tell(new PersonalEvent.RoleChanged(now.index(), command.account(), command.role()));
    return new Accepted(now.index(), false);
  }

  /** Sets a role, and revokes what the account must no longer have with it. */
  public void replaceRole(Account account, Role role, Moment now) throws SQLException {
    Role before = batch.moderation().role(account.id());
    set(account, role);
    if ((before == Role.BOT) != (role == Role.BOT)) {
      batch.authorsChanged(now);
    }
    if (!role.includes(before)) {
      accountRules.revokePreparedAccess(account, now);
    }
    accountRules.revokeReset(account.id());
  }

  public void set(Account account, Role role) throws SQLException {
    tables.save(account.id(), role);
    batch.change(batch.moderation().with(account.id(), role));
  }
}
