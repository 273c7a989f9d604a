package dchat.chat.imports;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.attention.SubscriptionTables;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.ImportCommand.ArchiveImport;
import dchat.chat.command.ImportCommand.ImportJoins;
import dchat.chat.command.ImportCommand.ImportMember;
import dchat.chat.command.RequestIds;
import dchat.chat.conversation.ImportedRooms;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.RoomMemberRules;
import dchat.chat.moderation.AuditLog;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rules for an imported room's members, and for archiving it. An import can be repeated at any
 * time, so none of them undoes what people have done here.
 */
final class ImportedRoomRules {
  private final CommandBatch batch;
  private final Statements sql;
  private final RoomMemberRules members;

  ImportedRoomRules(CommandBatch batch, RoomMemberRules members) {
    this.batch = batch;
    this.members = members;
    sql = batch.tables().sql();
  }

  /** Returns the room of an import that has ended. */
  private Optional<Room> room(String id) throws SQLException {
    OptionalLong created = batch.accepted(RequestIds.importedRoom(id));
    return created.isEmpty()
        ? Optional.empty()
        : batch
            .roomMadeAt(created.getAsLong())
            .filter(room -> room.settings().members().filter(Set::isEmpty).isEmpty());
  }

  ChatResult join(ImportJoins command, Moment now) throws SQLException {
    Optional<Room> room = room(command.id());
    if (room.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    Set<Long> changed = new TreeSet<>();
    if (!room.get().isPrivate() && !room.get().name().equals(Room.GENERAL)) {
      SubscriptionTables subscriptions = batch.tables().subscriptions();
      for (long account : command.joined()) {
        if (choosesRooms(account)
            && subscriptions.joinUnlessLeft(room.get(), account, now.index())) {
          changed.add(account);
        }
      }
      for (long account : command.notJoined()) {
        if (choosesRooms(account) && subscriptions.leaveUnlessUsed(room.get(), account)) {
          changed.add(account);
        }
      }
    }
    for (long account : changed) {
      batch.tell(batch.tables().preferences().changed(account, now.index()));
    }
    return new Accepted(now.index(), changed.isEmpty());
  }

  private boolean choosesRooms(long account) {
    return batch.account(account).isPresent() && !batch.moderation().isLimited(account);
  }

  /** Owners don't see other people's private rooms, so they can't admit themselves. */
  ChatResult admit(Actor actor, ImportMember command, Moment now) throws SQLException {
    Optional<Room> room = room(command.id());
    if (room.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    long id = room.get().createdIndex();
    Optional<Account> account = batch.account(command.account());
    boolean isAdmitted =
        account.isPresent()
            && !actor.is(command.account())
            && sql.exists(ImportTables.WAS_NEVER_PUBLIC, id)
            && !sql.exists(ImportTables.FORMER_MEMBERS + " AND account = ?", id, command.account())
            && members.readmit(actor, room.get(), account.get(), now);
    if (isAdmitted) {
      batch.audit(
          actor, AuditLog.Act.on(account.get(), "room-add", room.get().name()).in(room.get()), now);
    }
    return new Accepted(now.index(), !isAdmitted);
  }

  ChatResult archive(Actor actor, ArchiveImport command, Moment now) throws SQLException {
    Optional<Room> room = room(command.id());
    if (room.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    String request = RequestIds.archivedImport(command.id());
    boolean archives =
        !room.get().isArchived()
            && !room.get().name().equals(Room.GENERAL)
            && batch.accepted(request).isEmpty()
            && !sql.exists(ImportTables.IS_IN_USE, room.get().createdIndex());
    if (archives) {
      batch.remember(request, now.index());
      new ImportedRooms(batch).archive(actor, room.get(), now);
    }
    return new Accepted(now.index(), !archives);
  }
}
