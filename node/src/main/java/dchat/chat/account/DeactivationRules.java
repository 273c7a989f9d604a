package dchat.chat.account;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.DeactivationTables.HandedRoom;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.PeopleCommand.SetDeactivated;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.RoomMemberRules;
import dchat.chat.event.PersonalEvent;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The rules for deactivating an account. It keeps its role, rooms and groups, so that reactivating
 * it needs no record of them.
 */
public final class DeactivationRules {
  private final CommandBatch batch;
  private final DeactivationTables tables;
  private final AccountRules accounts;
  private final RoomMemberRules roomMembers;

  /** Creates the rules for one batch. */
  public DeactivationRules(CommandBatch batch, AccountRules accounts, RoomMemberRules roomMembers) {
    this.batch = batch;
    this.accounts = accounts;
    this.roomMembers = roomMembers;
    tables = new DeactivationTables(batch.tables().sql());
  }

  /** Deactivates or reactivates an account. */
  public ChatResult set(Actor actor, SetDeactivated command, Moment now) throws SQLException {
    Optional<Account> account = batch.account(command.account());
    if (account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    if (batch.moderation().isDeactivated(command.account()) == command.deactivated()) {
      return new Accepted(now.index(), true);
    }
    if (!command.deactivated()) {
      reactivate(account.get(), now);
    } else if (batch.permissions().isLastOwner(command.account())) {
      return new Rejected(Reason.LAST_OWNER);
    } else if (actor.is(command.account())) {
      return new Rejected(Reason.NOT_ALLOWED);
    } else {
      deactivate(account.get(), now);
    }
    batch.tell(new PersonalEvent.PeopleChanged(now.index()));
    String action = command.deactivated() ? "deactivate" : "reactivate";
    batch.audit(actor, AuditLog.Act.on(account.get(), action, ""), now);
    return new Accepted(now.index(), false);
  }

  private void deactivate(Account account, Moment now) throws SQLException {
    tables.add(account.id());
    batch.change(batch.moderation().withDeactivated(tables.accounts()));
    accounts.endPreparedAccess(account, now);
    accounts.revokeReset(account.id());
    accounts.save(accounts.withoutDevices(account, Session.End.DEACTIVATED));
    batch.tell(new PersonalEvent.SessionsChanged(now.index(), account.id()));
    handOverRooms(account.id(), now);
  }

  private void handOverRooms(long account, Moment now) throws SQLException {
    List<Room> owned = batch.roomsByAge().stream().filter(room -> room.isOwnedBy(account)).toList();
    roomMembers.handOverAll(now);
    for (Room before : owned) {
      Room room = batch.room(before.name()).orElseThrow();
      if (!room.isOwnedBy(account)) {
        long successor = room.owner().orElseThrow().account().orElseThrow();
        tables.add(account, new HandedRoom(room.createdIndex(), successor));
      }
    }
  }

  private void reactivate(Account account, Moment now) throws SQLException {
    for (HandedRoom handed : tables.handedRooms(account.id())) {
      // If the members have decided otherwise since, their decision stays.
      Optional<Room> room =
          batch
              .roomMadeAt(handed.room())
              .filter(found -> found.isOwnedBy(handed.successor()))
              .filter(found -> found.isVisibleTo(OptionalLong.of(account.id())));
      if (room.isPresent()) {
        roomMembers.give(room.get(), account);
      }
    }
    forget(account.id());
    roomMembers.handOverAll(now);
  }

  /** Removes the mark of a deleted account. */
  void forget(long account) throws SQLException {
    if (batch.moderation().isDeactivated(account)) {
      tables.remove(account);
      batch.change(batch.moderation().withDeactivated(tables.accounts()));
    }
  }
}
