package dchat.chat.conversation;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.Permissions;
import dchat.chat.account.Account;
import dchat.chat.account.AccountKinds;
import dchat.chat.attention.PreferenceChanges;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.RoomCommand.AddToPublicRoom;
import dchat.chat.command.RoomCommand.AddToRoom;
import dchat.chat.command.RoomCommand.RemoveFromRoom;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PersonalEvent;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The rules for the members of a room, and for the owner of a private one. */
public class RoomMemberRules {
  /** Only bans without an end apply at this moment. */
  private static final Moment END_OF_TIME = new Moment(Long.MAX_VALUE, Long.MAX_VALUE);

  private final CommandBatch batch;
  private final RoomTables tables;
  private final MembershipTables memberships;

  public RoomMemberRules(CommandBatch batch) {
    this.batch = batch;
    tables = batch.tables().rooms();
    memberships = batch.tables().memberships();
  }

  /** Everyone with an account who has written in a room stays there when it becomes private. */
  Set<Long> ofHidden(Actor actor, Room room, Moment now) throws SQLException {
    Set<Long> members = new HashSet<>();
    for (long participant : participants(room)) {
      batch
          .account(participant)
          .filter(account -> !isBannedFrom(room, account, now))
          .ifPresent(account -> members.add(account.id()));
    }
    actor.account().ifPresent(account -> members.add(account.id()));
    room.owner()
        .map(Room.Owner::account)
        .filter(owner -> owner.isPresent() && batch.account(owner.getAsLong()).isPresent())
        .ifPresent(owner -> members.add(owner.getAsLong()));
    // A limited account may have written there before it lost the room.
    members.removeAll(room.excluded());
    return members;
  }

  protected List<Long> participants(Room room) throws SQLException {
    return tables.participants(room);
  }

  public ChatResult add(Actor actor, AddToRoom command, Moment now) throws SQLException {
    Optional<Room> room = batch.visibleRoom(actor, command.room());
    if (room.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    Optional<Account> account = batch.account(command.account());
    if (account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    if (room.get().isVisibleTo(OptionalLong.of(command.account()))) {
      return new Accepted(now.index(), true);
    }
    // The room has become public meanwhile, and the account is limited.
    if (!room.get().isPrivate() || !policyLetsAdd(actor, room.get(), command.account())) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    if (batch.moderation().isDeactivated(command.account())) {
      return new Rejected(Reason.ACCOUNT_DEACTIVATED);
    }
    if (room.get().isArchived()) {
      return new Rejected(Reason.ROOM_ARCHIVED);
    }
    if (isBannedFrom(room.get(), account.get(), now)) {
      return new Rejected(Reason.BANNED);
    }
    admit(actor, room.get(), account.get(), now);
    recordAddition(actor.person().id(), room.get(), command.account());
    batch.audit(
        actor, AuditLog.Act.on(account.get(), "room-add", room.get().name()).in(room.get()), now);
    return new Accepted(now.index(), false);
  }

  /** Anybody who isn't muted or banned in a public room can add others to it. */
  public ChatResult addToPublic(Actor actor, AddToPublicRoom command, Moment now)
      throws SQLException {
    Optional<Room> found = batch.visibleRoom(actor, command.room());
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    Room room = found.get();
    Optional<Account> account = batch.account(command.account());
    if (account.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    Optional<Reason> refusal = refusal(actor, room, account.get(), now);
    if (refusal.isPresent()) {
      return new Rejected(refusal.get());
    }
    boolean joins = batch.tables().subscriptions().add(room, command.account(), now.index());
    if (joins && !actor.is(command.account())) {
      if (room.excluded().contains(command.account())) {
        new LimitedRoomTables(tables.sql()).add(command.account(), room.createdIndex());
        recordAddition(actor.person().id(), room, command.account());
        batch.reloadRooms();
        tell(ChatEvent.Type.ROOM_ADD, actor, room, command.account(), now);
      } else {
        tables.notice(
            RoomVisibility.event(ChatEvent.Type.ROOM_ADD, actor, room, now),
            room,
            RoomTables.NOBODY);
      }
      batch.audit(actor, AuditLog.Act.on(account.get(), "room-add", room.name()).in(room), now);
    }
    if (joins) {
      batch.memberChanged(room, command.account(), now);
    }
    return PreferenceChanges.accept(batch, joins, command.account(), now);
  }

  private Optional<Reason> refusal(Actor actor, Room room, Account added, Moment now) {
    // The room may have become private meanwhile, and the sender didn't mean to give access.
    if (room.isPrivate() || !policyLetsAdd(actor, room, added.id())) {
      return Optional.of(Reason.NOT_ALLOWED);
    }
    Optional<Reason> restricted =
        actor
            .account()
            .map(Permissions.Person::of)
            .flatMap(
                sender ->
                    batch
                        .permissions()
                        .restriction(sender, Optional.of(room.name()), now.atMillis()));
    if (restricted.isPresent()) {
      // BANNED is about the person who is added.
      return restricted.map(reason -> reason == Reason.BANNED ? Reason.NOT_ALLOWED : reason);
    }
    if (batch.moderation().isDeactivated(added.id())) {
      return Optional.of(Reason.ACCOUNT_DEACTIVATED);
    }
    if (room.isArchived()) {
      return Optional.of(Reason.ROOM_ARCHIVED);
    }
    return isBannedFrom(room, added, now) ? Optional.of(Reason.BANNED) : Optional.empty();
  }

  private boolean policyLetsAdd(Actor actor, Room room, long account) {
    return !batch.moderation().isLimited(account)
        || batch.policy().membersAddLimited()
        || batch.permissions().moderates(actor, room);
  }

  private boolean mayRemove(Actor actor, Room room, long account, Moment now) {
    Permissions permissions = batch.permissions();
    if (actor.is(account) || permissions.moderates(actor, room)) {
      return true;
    }
    // As with adding, a mute counts only in a public room.
    boolean couldAdd =
        batch.policy().membersAddLimited()
            && !permissions.isLimited(actor.person())
            && (room.isPrivate()
                || permissions
                    .restriction(actor.person(), Optional.of(room.name()), now.atMillis())
                    .isEmpty());
    return couldAdd
        && batch.moderation().isLimited(account)
        && batch.ruleSet().letsMembersRemoveLimited();
  }

  /**
   * Records who added an account to a room, if the account is limited.
   *
   * @param by empty for an administrator
   */
  public void recordAddition(OptionalLong by, Room room, long account) throws SQLException {
    if (batch.moderation().isLimited(account) && batch.ruleSet().recordsWhoAddsLimited()) {
      new LimitedRoomTables(tables.sql())
          .recordChange(account, room.createdIndex(), by.orElse(0), 0);
    }
  }

  /** Keeps a limited account from returning with an earlier invitation. */
  public void recordRemoval(long room, long account, Moment now) throws SQLException {
    if (batch.moderation().isLimited(account) && batch.ruleSet().recordsWhoAddsLimited()) {
      new LimitedRoomTables(tables.sql()).recordChange(account, room, 0, now.index());
    } else {
      new LimitedRoomTables(tables.sql()).forgetAddition(account, room);
    }
  }

  private void admit(Actor actor, Room room, Account account, Moment now) throws SQLException {
    memberships.admit(room.createdIndex(), account.id());
    batch.change(room.withMember(account.id()));
    tell(ChatEvent.Type.ROOM_ADD, actor, room, account.id(), now);
    batch.memberChanged(room, account.id(), now);
  }

  /**
   * Lets someone back into a private room whose ban has ended, unless there is another one.
   *
   * @return whether the person has returned
   */
  public boolean readmit(Actor actor, Room room, Account account, Moment now) throws SQLException {
    if (isMember(room, account.id()) || isBannedFrom(room, account, now)) {
      return false;
    }
    admit(actor, room, account, now);
    return true;
  }

  public boolean isBannedFrom(Room room, Account account, Moment now) {
    return batch
        .moderation()
        .ban(Permissions.Person.of(account)::is, Optional.of(room.name()), now.atMillis())
        .isPresent();
  }

  public ChatResult remove(Actor actor, RemoveFromRoom command, Moment now) throws SQLException {
    Optional<Room> room = batch.visibleRoom(actor, command.room());
    if (room.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    if (!mayRemove(actor, room.get(), command.account(), now)) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    if (!isMember(room.get(), command.account()) && !isLimitedTo(room.get(), command.account())) {
      return new Accepted(now.index(), true);
    }
    remove(actor, room.get(), command.account(), now);
    Optional<Account> removed = batch.account(command.account());
    if (removed.isPresent()) {
      batch.audit(
          actor,
          AuditLog.Act.on(removed.get(), "room-remove", room.get().name()).in(room.get()),
          now);
    }
    return new Accepted(now.index(), false);
  }

  private static boolean isMember(Room room, long account) {
    return room.isPrivate() && room.isVisibleTo(OptionalLong.of(account));
  }

  private boolean isLimitedTo(Room room, long account) {
    return batch.moderation().isLimited(account) && !room.excluded().contains(account);
  }

  /** Removes a member from a private room, or a limited account from any room. */
  public void remove(Actor actor, Room room, long account, Moment now) throws SQLException {
    recordRemoval(room.createdIndex(), account, now);
    if (isMember(room, account)) {
      removeMember(room, account, now);
    }
    if (isLimitedTo(room, account)) {
      new LimitedRoomTables(tables.sql()).remove(account, room.createdIndex());
      batch.reloadRooms();
    }
    if (room.isPrivate() ? isMember(room, account) : isLimitedTo(room, account)) {
      tell(ChatEvent.Type.ROOM_DELETE, actor, room, account, now);
      batch.memberChanged(room, account, now);
    }
  }

  /** Without members, the room is deleted. */
  private void removeMember(Room room, long account, Moment now) throws SQLException {
    if (keepsLastMember(room)) {
      batch.tables().deletedRooms().delete(room, now.index(), now.atMillis());
      batch.forget(room);
    } else {
      memberships.remove(room, account);
      withoutMember(room, account, now);
    }
  }

  /** The last member can restore the room, so remember who it was. */
  protected boolean keepsLastMember(Room room) {
    return room.settings().members().orElseThrow().size() == 1;
  }

  private void withoutMember(Room room, long account, Moment now) throws SQLException {
    Room left = room.withoutMember(account);
    batch.change(left);
    if (left.settings().members().orElseThrow().isEmpty()) {
      batch.tables().deletedRooms().delete(left, now.index(), now.atMillis());
      batch.forget(left);
    } else {
      handOver(left, stoppedBots(), now);
    }
  }

  /**
   * Gives a private room to its longest-standing member who isn't banned, if its owner isn't there
   * any more, is deactivated or limited, is banned for good or is a stopped bot. Otherwise nobody
   * could govern it, because not even moderators see it.
   */
  protected void handOver(Room room, Set<Long> stoppedBots, Moment now) throws SQLException {
    if (!room.isPrivate()) {
      return;
    }
    boolean isGoverned =
        room.owner()
            .map(Room.Owner::account)
            .filter(owner -> owner.isPresent() && room.isVisibleTo(owner))
            .flatMap(owner -> batch.account(owner.getAsLong()))
            .filter(
                owner -> !stoppedBots.contains(owner.id()) && canGovern(room, owner, END_OF_TIME))
            .isPresent();
    if (isGoverned) {
      return;
    }
    List<Account> candidates =
        memberships.longestStanding(room).stream()
            .flatMap(member -> batch.account(member).stream())
            .filter(member -> !stoppedBots.contains(member.id()) && canGovern(room, member, now))
            .toList();
    for (Account candidate : candidates) {
      if (isPreferredOwner(candidate)) {
        give(room, candidate);
        return;
      }
    }
    if (!candidates.isEmpty()) {
      give(room, candidates.getFirst());
    }
  }

  protected Set<Long> stoppedBots() throws SQLException {
    return new AccountKinds(batch.tables().sql()).stoppedBots();
  }

  protected boolean isPreferredOwner(Account member) throws SQLException {
    return new AccountKinds(batch.tables().sql()).isAcceptedPerson(member.id());
  }

  private boolean canGovern(Room room, Account member, Moment now) {
    return !batch.moderation().isDeactivated(member.id())
        && !batch.moderation().isLimited(member.id())
        && !isBannedFrom(room, member, now);
  }

  /** Makes an account the owner of a room. */
  public void give(Room room, Account owner) throws SQLException {
    Room changed = room.ownedBy(new Room.Owner(OptionalLong.of(owner.id()), owner.name()));
    tables.saveSettings(changed, Optional.of(owner.id()));
    batch.change(changed);
  }

  /** Gives every private room an owner who is still there, or whose ban will end. */
  public void handOverAll() throws SQLException {
    handOverAll(END_OF_TIME);
  }

  /** The same, but skips heirs who are banned for a while. */
  public void handOverAll(Moment now) throws SQLException {
    Set<Long> stoppedBots = stoppedBots();
    for (Room room : batch.roomsByAge()) {
      handOver(room, stoppedBots, now);
    }
  }

  /** Removes a deleted account from all private rooms, including deleted ones. */
  public void leaveAll(long account, Moment now) throws SQLException {
    forgetMemberships(account);
    for (Room room : batch.roomsByAge()) {
      if (isMember(room, account)) {
        withoutMember(room, account, now);
      }
    }
    if (batch.moderation().isLimited(account)) {
      new LimitedRoomTables(tables.sql()).set(account, Set.of());
      batch.reloadRooms();
    }
  }

  protected void forgetMemberships(long account) throws SQLException {
    memberships.removeFromSharedRooms(account);
  }

  /** Notifies one account that a room has appeared or disappeared. */
  private void tell(ChatEvent.Type type, Actor actor, Room room, long account, Moment now)
      throws SQLException {
    ChatEvent event = RoomVisibility.event(type, actor, room, now);
    tables.notice(event, room, account);
    batch.tell(new PersonalEvent.Addressed(event, Set.of(account), false));
  }
}
