package dchat.chat.account;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.PeopleCommand.SetPause;
import dchat.chat.command.PeopleCommand.SetStatus;
import dchat.chat.command.Role;
import dchat.chat.event.PersonalEvent;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.Optional;

/** The rules for a person's status, and for the pause of notifications. */
public final class ProfileRules {
  private final CommandBatch batch;
  private final ProfileTables tables;

  /** Creates the rules for one batch. */
  public ProfileRules(CommandBatch batch) {
    this.batch = batch;
    tables = new ProfileTables(batch.tables().sql());
  }

  /** Sets or clears a status. Everybody reads it, so it needs the permission to write. */
  public ChatResult setStatus(Actor actor, SetStatus command, Moment now) throws SQLException {
    if (command.text().isEmpty()) {
      return clearStatus(actor, command.account(), now);
    }
    Optional<Reason> refusal =
        actor.is(command.account())
            ? batch.permissions().toWrite(actor.person(), now.atMillis())
            : Optional.of(Reason.NOT_ALLOWED);
    if (refusal.isPresent()) {
      return new Rejected(refusal.get());
    }
    tables.setStatus(command.account(), command.text(), command.untilMillis());
    batch.tell(new PersonalEvent.PeopleChanged(now.index()));
    return new Accepted(now.index(), false);
  }

  private ChatResult clearStatus(Actor actor, long id, Moment now) throws SQLException {
    if (!actor.is(id) && !actor.role().includes(Role.MODERATOR)) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    Optional<Account> account = batch.account(id);
    if (account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    if (!tables.clearStatus(id)) {
      return new Accepted(now.index(), true);
    }
    batch.tell(new PersonalEvent.PeopleChanged(now.index()));
    if (!actor.is(id)) {
      batch.audit(actor, AuditLog.Act.on(account.get(), "remove-status", ""), now);
    }
    return new Accepted(now.index(), false);
  }

  /** Begins, moves or ends the sender's pause. */
  public ChatResult setPause(Actor actor, SetPause command, Moment now) throws SQLException {
    if (actor.account().isEmpty()) {
      return new Rejected(Reason.SIGN_IN_REQUIRED);
    }
    long account = actor.account().get().id();
    if (command.untilMillis().isPresent()) {
      tables.pause(account, command.untilMillis().getAsLong());
    } else if (!tables.endPause(account)) {
      return new Accepted(now.index(), true);
    }
    batch.tell(batch.tables().preferences().changed(account, now.index()));
    return new Accepted(now.index(), false);
  }

  /** Removes what is stored about a deleted account. */
  void forget(long account) throws SQLException {
    tables.endPause(account);
    tables.clearStatus(account);
    new GroupTables(tables.sql()).leaveAll(account);
  }
}
