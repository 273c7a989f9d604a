package dchat.chat.account;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.AccountCommand.AcceptInvitation;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.PeopleCommand.SetLimited;
import dchat.chat.command.Role;
import dchat.chat.conversation.LimitedRoomTables;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.RoomMemberRules;
import dchat.chat.event.PersonalEvent;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The rules for limiting an account to the rooms that it is added to. */
public record LimitRules(CommandBatch batch, AccountRules accounts, RoomMemberRules members) {

  /** Sets or lifts the limit of an existing account. */
  public ChatResult set(Actor actor, SetLimited command, Moment now) throws SQLException {
    Optional<Reason> refusal = refusal(command);
    if (refusal.isPresent()) {
      return new Rejected(refusal.get());
    }
    Account account = batch.account(command.account()).orElseThrow();
    Set<Long> before = new LimitedRoomTables(batch.tables().sql()).of(account.id());
    Set<Long> rooms =
        command.limited() ? command.rooms().map(Set::copyOf).orElse(before) : Set.of();
    if (batch.moderation().isLimited(account.id()) == command.limited() && rooms.equals(before)) {
      return new Accepted(now.index(), true);
    }
    if (rooms.stream()
        .filter(id -> !before.contains(id))
        .anyMatch(id -> members.isBannedFrom(batch.roomMadeAt(id).orElseThrow(), account, now))) {
      return new Rejected(Reason.BANNED);
    }
    batch.tables().moderation().limitChanged(account.id(), now.index());
    for (long id : before) {
      if (!rooms.contains(id)) {
        members.recordRemoval(id, account.id(), now);
      }
    }
    store(account.id(), command.limited(), rooms, now);
    for (long id : rooms) {
      if (!before.contains(id)) {
        members.recordAddition(
            actor.person().id(), batch.roomMadeAt(id).orElseThrow(), account.id());
      }
    }
    if (command.limited()) {
      // The person could go on reading with the token of a bot.
      accounts.endPreparedAccess(account, now);
      members.handOverAll(now);
    }
    batch.audit(
        actor, AuditLog.Act.on(account, command.limited() ? "limit" : "lift-limit", ""), now);
    return new Accepted(now.index(), false);
  }

  private Optional<Reason> refusal(SetLimited command) {
    if (!batch.permissions().areInForce()) {
      return Optional.of(Reason.NOT_ALLOWED);
    }
    if (batch.account(command.account()).isEmpty()) {
      return Optional.of(Reason.UNKNOWN_ACCOUNT);
    }
    if (command.limited() && batch.moderation().role(command.account()).includes(Role.MODERATOR)) {
      return Optional.of(Reason.LIMITED_ACCOUNT);
    }
    return command.rooms().orElse(List.of()).stream()
        .filter(id -> batch.roomMadeAt(id).map(Room::isPrivate).orElse(true))
        .findAny()
        .map(id -> Reason.UNKNOWN_ROOM);
  }

  /** Returns whether an invitation would create a limited account without any room. */
  boolean hasLostAllRooms(Optional<String> code, Moment now) throws SQLException {
    if (!batch.ruleSet().refusesInvitationsWithoutRooms()
        || !batch.tables().codes().isLimited(code)) {
      return false;
    }
    Optional<String> inviter = new PreparedAccess(batch).inviter(code.get(), now.atMillis());
    return invitedRooms(code.get(), idOf(inviter)).isEmpty();
  }

  /** Limits the account that this entry creates, with a valid invitation. */
  void applyInvitation(String code, Moment now) throws SQLException {
    OptionalLong inviter = idOf(new PreparedAccess(batch).inviter(code, now.atMillis()));
    addTo(invitedRooms(code, inviter), now.index(), inviter, now);
  }

  /** Adds the sender, a limited account, to the rooms of an invitation. */
  public ChatResult accept(Actor actor, AcceptInvitation command, Moment now) throws SQLException {
    if (!batch.permissions().isLimited(actor.person())) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    Account account = actor.account().orElseThrow();
    Optional<String> inviter = new PreparedAccess(batch).inviter(command.code(), now.atMillis());
    List<Room> invited = invitedRooms(command.code(), idOf(inviter));
    if (batch.policy().isRegistrationClosed()) {
      return new Rejected(Reason.REGISTRATION_CLOSED);
    }
    if (inviter.isEmpty() || invited.isEmpty()) {
      return new Rejected(Reason.INVITATION_INVALID);
    }
    List<Room> rooms =
        invited.stream().filter(room -> !room.isVisibleTo(actor.person().id())).toList();
    if (rooms.isEmpty()) {
      return new Accepted(now.index(), true);
    }
    if (rooms.stream().anyMatch(room -> members.isBannedFrom(room, account, now))) {
      return new Rejected(Reason.BANNED);
    }
    if (batch.tables().codes().wasRemovedSince(command.code(), account.id())) {
      return new Rejected(Reason.INVITATION_INVALID);
    }
    if (rooms.stream().anyMatch(Room::isArchived)) {
      return new Rejected(Reason.ROOM_ARCHIVED);
    }
    batch.tables().moderation().limitChanged(account.id(), now.index());
    addTo(rooms, account.id(), idOf(inviter), now);
    batch.tables().codes().useInvitation(command.code());
    batch.audit(
        actor, AuditLog.Act.on(account, "accept-invitation", "invited by " + inviter.get()), now);
    return new Accepted(now.index(), false);
  }

  private OptionalLong idOf(Optional<String> name) {
    return name.flatMap(batch.accounts()::named).stream().mapToLong(Account::id).findAny();
  }

  /** An inviter can't give access to a room that they have lost since. */
  private List<Room> invitedRooms(String code, OptionalLong inviter) throws SQLException {
    return batch.tables().codes().invitedRooms(code).stream()
        .flatMap(id -> batch.roomMadeAt(id).stream())
        .filter(room -> room.isVisibleTo(inviter))
        .toList();
  }

  private void addTo(List<Room> rooms, long account, OptionalLong by, Moment now)
      throws SQLException {
    Set<Long> publicRooms = new HashSet<>(new LimitedRoomTables(batch.tables().sql()).of(account));
    for (Room room : rooms) {
      if (room.isPrivate()) {
        batch.tables().memberships().admit(room.createdIndex(), account);
      } else {
        publicRooms.add(room.createdIndex());
      }
    }
    store(account, true, publicRooms, now);
    for (Room room : rooms) {
      members.recordAddition(by, room, account);
    }
  }

  /** Otherwise a person could lose their link, and get a full account through single sign-on. */
  void inherit(long former, Account heir, Moment now) throws SQLException {
    if (batch.moderation().isLimited(former) && !batch.moderation().isLimited(heir.id())) {
      store(heir.id(), true, Set.of(), now);
    }
  }

  private void store(long account, boolean limited, Set<Long> rooms, Moment now)
      throws SQLException {
    for (Room room : batch.roomsByAge()) {
      if (rooms.contains(room.createdIndex())) {
        batch.tables().subscriptions().add(room, account, now.index());
      }
    }
    batch.tables().moderation().setLimited(account, limited);
    new LimitedRoomTables(batch.tables().sql()).set(account, rooms);
    batch.change(batch.moderation().with(batch.tables().moderation().limited()));
    batch.reloadRooms();
    batch.tell(new PersonalEvent.PeopleChanged(now.index()));
  }
}
