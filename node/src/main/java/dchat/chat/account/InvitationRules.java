package dchat.chat.account;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.AccountCommand.Invite;
import dchat.chat.command.AccountCommand.InviteLimited;
import dchat.chat.command.AccountCommand.RevokeInvitation;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.conversation.Room;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.Optional;

/** The rules for creating and revoking invitations. */
public class InvitationRules {
  private final CommandBatch batch;
  private final CodeTables tables;

  public InvitationRules(CommandBatch batch) {
    this.batch = batch;
    tables = batch.tables().codes();
  }

  public ChatResult invite(Actor actor, Invite command, Moment now) throws SQLException {
    return invite(actor, command, " people", now);
  }

  private ChatResult invite(Actor actor, Invite command, String whom, Moment now)
      throws SQLException {
    if (refusesInvitations()) {
      return new Rejected(Reason.REGISTRATION_CLOSED);
    }
    long expiresAt = now.atMillis() + command.validMillis();
    boolean isNew = tables.invite(command.code(), actor.name(), command.uses(), expiresAt, now);
    if (isNew) {
      batch.audit(actor, AuditLog.Act.of("invite", "for " + command.uses() + whom), now);
    }
    return new Accepted(now.index(), !isNew);
  }

  /** The first account owns the chat, so it can't be a limited one. */
  public ChatResult inviteLimited(Actor actor, InviteLimited command, Moment now)
      throws SQLException {
    if (!batch.permissions().areInForce()
        || !batch.tables().accounts().isAnyRegistered(batch.ruleSet())) {
      return new Rejected(Reason.LAST_OWNER);
    }
    for (long id : command.rooms()) {
      Optional<Room> room = batch.roomMadeAt(id).filter(it -> it.isVisibleTo(actor.person().id()));
      if (room.isEmpty() || room.get().isArchived()) {
        return new Rejected(room.isEmpty() ? Reason.UNKNOWN_ROOM : Reason.ROOM_ARCHIVED);
      }
    }
    var plain = new Invite(command.origin(), command.code(), command.uses(), command.validMillis());
    ChatResult result = invite(actor, plain, " limited accounts", now);
    if (result instanceof Accepted done && !done.replayed()) {
      tables.setInvitedRooms(command.code(), command.rooms(), now.index());
    }
    return result;
  }

  protected boolean refusesInvitations() {
    return batch.policy().isRegistrationClosed();
  }

  public ChatResult revoke(Actor actor, RevokeInvitation command, Moment now) throws SQLException {
    boolean existed = tables.revokeInvitation(command.code());
    if (existed) {
      batch.audit(actor, AuditLog.Act.of("revoke-invitation", ""), now);
    }
    return new Accepted(now.index(), !existed);
  }
}
