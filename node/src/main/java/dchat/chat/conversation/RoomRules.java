package dchat.chat.conversation;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.Permissions;
import dchat.chat.account.Account;
import dchat.chat.command.ChatCommand;
import dchat.chat.command.ChatCommand.RoomAdd;
import dchat.chat.command.ChatCommand.RoomDelete;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.RequestIds;
import dchat.chat.command.Role;
import dchat.chat.command.RoomCommand.AddPrivateRoom;
import dchat.chat.command.RoomCommand.AddUnownedRoom;
import dchat.chat.command.RoomCommand.ChangeRoom;
import dchat.chat.command.RoomCommand.SetTopic;
import dchat.chat.command.SessionRef;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PersonalEvent;
import dchat.chat.moderation.AuditLog;
import dchat.chat.retention.Retention;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The rules for creating, changing and deleting rooms. */
public class RoomRules {
  private final CommandBatch batch;
  private final RoomTables tables;
  private final RoomVisibility visibility;
  private final RoomMemberRules memberRules;
  private final RoomNames names;

  public RoomRules(CommandBatch batch, RoomMemberRules memberRules, RoomVisibility visibility) {
    this.batch = batch;
    this.memberRules = memberRules;
    tables = batch.tables().rooms();
    names = new RoomNames(batch);
    this.visibility = visibility;
  }

  /** Sets the creation time of {@code general}. Called for the first log entry. */
  public void begin(long atMillis) throws SQLException {
    var general = new Room(Room.GENERAL, 0, atMillis);
    tables.setCreationTime(general);
    batch.change(general);
  }

  /**
   * @param session the sender's session; empty for a guest
   */
  public ChatResult add(RoomAdd command, Optional<SessionRef> session, Moment now)
      throws SQLException {
    Permissions permissions = batch.permissions();
    return batch.once(
        command.id(),
        "room_add\0" + command.user() + '\0' + command.room(),
        permissions
            .refusal(command, session, now.atMillis())
            .or(() -> permissions.toNameRoom(command.room())),
        now.index(),
        () -> {
          OptionalLong account =
              session.map(ref -> OptionalLong.of(ref.account())).orElseGet(OptionalLong::empty);
          var owner = new Room.Owner(account, command.user());
          create(new Room(command.room(), now.index(), now.atMillis()).ownedBy(owner));
          batch.addEvent(
              event(ChatEvent.Type.ROOM_ADD, command, command.room(), session, now)
                  .inRoom(now.index()),
              session);
        });
  }

  public void create(Room wanted) throws SQLException {
    Room room =
        wanted
            .asDefault(batch.policy().addsEverybodyToRooms())
            .excluding(batch.moderation().limited().ids());
    names.take(room.name());
    names.liftRestrictions(room.name());
    tables.insert(room);
    batch.tables().subscriptions().joinCreator(room);
    batch.change(room);
  }

  public ChatResult delete(RoomDelete command, Optional<SessionRef> session, Moment now)
      throws SQLException {
    return batch.once(
        command.id(),
        "room_delete\0" + command.user() + '\0' + command.room(),
        batch
            .permissions()
            .refusal(command, session, now.atMillis())
            .or(() -> obstacleToDelete(command.room())),
        now.index(),
        () -> delete(batch.room(command.room()).orElseThrow(), command, session, now));
  }

  private Optional<Reason> obstacleToDelete(String room) {
    return room.equals(Room.GENERAL) ? Optional.of(Reason.ROOM_PROTECTED) : unlessExists(room);
  }

  private Optional<Reason> unlessExists(String room) {
    return batch.room(room).isPresent() ? Optional.empty() : Optional.of(Reason.UNKNOWN_ROOM);
  }

  private void delete(Room room, RoomDelete command, Optional<SessionRef> session, Moment now)
      throws SQLException {
    // Record the event while the room still exists: if it is private, only its members may see it.
    ChatEvent deletion = event(ChatEvent.Type.ROOM_DELETE, command, room.name(), session, now);
    batch.addEvent(deletion, session);
    if (batch.permissions().areInForce()) {
      if (room.isPrivate()) {
        // The event itself is hidden together with the messages.
        tables.notice(deletion, room, RoomTables.MEMBERS);
      }
      // These commands contain no address.
      var author =
          session
              .map(ref -> new AuditLog.Author(ref.account(), command.user(), ""))
              .orElseGet(() -> new AuditLog.Author(0, "~" + command.user(), ""));
      batch.audit(author, AuditLog.Act.of("room-delete", room.name()).in(room), now);
      new DeletedRoomRules(batch).delete(room, now);
      batch.membersChanged(room, now);
      batch.historyChanged(now);
    } else {
      batch.tables().deletedRooms().deleteForGood(room);
    }
    batch.forget(room);
  }

  private static ChatEvent event(
      ChatEvent.Type type,
      ChatCommand command,
      String room,
      Optional<SessionRef> session,
      Moment now) {
    return new ChatEvent(
        now.index(),
        type,
        command.id(),
        command.user(),
        room,
        Optional.empty(),
        now.atMillis(),
        ChatEvent.Standing.of(session));
  }

  /**
   * @param refusal why the sender may not do that, for example because the session has ended
   */
  public ChatResult setTopic(SetTopic command, Optional<Reason> refusal, Moment now)
      throws SQLException {
    long author = command.session().account();
    return batch.once(
        RequestIds.topic(author, command.id()),
        command.room() + '\0' + command.topic(),
        refusal.or(() -> unlessExists(command.room())),
        now.index(),
        () -> {
          Room changed = batch.room(command.room()).orElseThrow().about(command.topic());
          forgetTopics(changed, now);
          tables.setTopic(changed);
          Account by = batch.account(author).orElseThrow();
          batch.audit(
              by, AuditLog.Act.of("room", changed.name() + " topic=changed").in(changed), now);
          batch.change(changed);
          batch.addEvent(
              new ChatEvent(
                  now.index(),
                  ChatEvent.Type.ROOM_TOPIC,
                  command.id(),
                  by.name(),
                  changed.name(),
                  Optional.of(command.topic()),
                  now.atMillis(),
                  ChatEvent.Standing.MEMBER),
              Optional.of(command.session()));
        });
  }

  protected void forgetTopics(Room room, Moment now) throws SQLException {
    tables.forgetTopics(room);
    batch.historyChanged(now);
  }

  /**
   * Restores a room.
   *
   * @param deleted the index at which it was created; empty for the last one with this name
   * @param name its name from now on
   */
  public ChatResult restore(Actor actor, OptionalLong deleted, String name, Moment now)
      throws SQLException {
    ChatResult result = visibility.restore(actor, deleted, name, now);
    if (batch.hasRoom(name)) {
      memberRules.handOver(batch.room(name).get(), memberRules.stoppedBots(), now);
    }
    return result;
  }

  /** Creates a public room that was lost with its messages. Only administrators may do that. */
  public ChatResult recover(Actor actor, String name, Moment now) throws SQLException {
    if (actor.account().isPresent()) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    if (batch.room(name).isPresent()) {
      return new Accepted(now.index(), true);
    }
    Optional<Reason> obstacle =
        batch.tables().deletedRooms().wasDeleted(name)
            ? Optional.of(Reason.UNKNOWN_ROOM)
            : batch.permissions().toNameRoom(name);
    if (obstacle.isPresent()) {
      return new Rejected(obstacle.get());
    }
    Room room =
        new Room(name, now.index(), now.atMillis())
            .ownedBy(new Room.Owner(OptionalLong.empty(), actor.name()));
    create(room);
    batch.addEvent(RoomVisibility.event(ChatEvent.Type.ROOM_ADD, actor, room, now), actor);
    return new Accepted(now.index(), false);
  }

  public ChatResult addUnowned(Actor actor, AddUnownedRoom command, Moment now)
      throws SQLException {
    Optional<Reason> rejection =
        actor.account().isPresent()
            ? Optional.of(Reason.NOT_ALLOWED)
            : batch.permissions().toNameRoom(command.room());
    if (rejection.isPresent()) {
      return new Rejected(rejection.get());
    }
    var room = new Room(command.room(), now.index(), now.atMillis());
    create(room);
    tables.markUnowned(room);
    batch.addEvent(RoomVisibility.event(ChatEvent.Type.ROOM_ADD, actor, room, now), actor);
    batch.audit(actor, AuditLog.Act.of("room-create", room.name()).in(room), now);
    return new Accepted(now.index(), false);
  }

  public ChatResult addPrivate(Actor actor, AddPrivateRoom command, Moment now)
      throws SQLException {
    if (actor.account().isEmpty()) {
      // Otherwise nobody could enter the room.
      return new Rejected(Reason.NOT_ALLOWED);
    }
    Optional<Reason> obstacle =
        batch
            .permissions()
            .toAddRoom(actor.person(), command.room(), now.atMillis())
            .or(() -> batch.permissions().toNamePrivateRoom(command.room(), actor.person().id()));
    if (obstacle.isPresent()) {
      return new Rejected(obstacle.get());
    }
    long creator = actor.account().get().id();
    Room room =
        new Room(command.room(), now.index(), now.atMillis())
            .ownedBy(new Room.Owner(OptionalLong.of(creator), actor.name()))
            .with(Room.Settings.DEFAULT.with(Set.of(creator)));
    create(room);
    batch.tables().memberships().admit(room.createdIndex(), creator);
    batch.addEvent(
        RoomVisibility.event(ChatEvent.Type.ROOM_ADD, actor, room, now),
        command.origin().session());
    return new Accepted(now.index(), false);
  }

  public ChatResult change(Actor actor, ChangeRoom command, Moment now) throws SQLException {
    boolean toPublic = !command.hidden().orElse(true);
    Optional<Room> found = batch.visibleRoom(actor, command.room());
    if (found.isEmpty() && toPublic) {
      // Owners of the chat can undo it even if they don't see the room.
      found =
          visibility
              .revealable(actor, batch.room(command.room()))
              .filter(room -> room.name().equals(command.room()));
    }
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    Room room = found.get();
    boolean hides = command.hidden().orElse(false) && !room.isPrivate();
    boolean reveals = toPublic && room.isPrivate();
    if (!mayChange(actor, room, command, hides || reveals)) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    if (command.owner().filter(batch.moderation()::isLimited).isPresent()) {
      return new Rejected(Reason.LIMITED_ACCOUNT);
    }
    Optional<Account> newOwner = command.owner().flatMap(batch::account);
    if (command.owner().isPresent()
        && newOwner.filter(o -> room.isVisibleTo(OptionalLong.of(o.id()))).isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    if (command.owner().filter(batch.moderation()::isDeactivated).isPresent()) {
      return new Rejected(Reason.ACCOUNT_DEACTIVATED);
    }
    if (reveals && visibility.revealable(actor, found).isEmpty()
        || hides && (room.name().equals(Room.GENERAL) || hasSecrets(room))) {
      // Don't show what was written for the members of a private room to others.
      return new Rejected(Reason.ROOM_PROTECTED);
    }
    Optional<Reason> obstacle =
        command.renamesOrArchives()
            ? obstacleToRenameOrArchive(actor, room, command, now)
            : Optional.empty();
    if (obstacle.isPresent()) {
      return new Rejected(obstacle.get());
    }
    Room changed = changed(room, command, newOwner);
    if (erasesOthersMessages(actor, room, changed) || outlastsPolicy(actor, room, changed)) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    if (hides) {
      Set<Long> members = memberRules.ofHidden(actor, changed, now);
      if (members.isEmpty()) {
        // Otherwise nobody could enter the room any more.
        return new Rejected(Reason.NOT_ALLOWED);
      }
      changed = changed.with(changed.settings().with(members));
    }
    Optional<String> newName = command.name().filter(name -> !name.equals(room.name()));
    if (changed.equals(room) && !reveals && newName.isEmpty()) {
      return new Accepted(now.index(), true);
    }
    batch.retention().change(room, changed, batch.policy(), now);
    tables.saveSettings(changed, newOwner.map(Account::id));
    if (reveals) {
      visibility.reveal(actor, changed, changed, ChatEvent.Type.ROOM_CHANGE, now);
    } else {
      if (hides) {
        visibility.hide(actor, changed, now);
        batch.membersChanged(room, now);
      }
      batch.change(changed);
      if (newName.isPresent()) {
        changed = names.rename(changed, newName.get(), now);
      }
      batch.addEvent(
          RoomVisibility.event(
              ChatEvent.Type.ROOM_CHANGE,
              actor,
              changed,
              RoomVisibility.changes(room, changed),
              now),
          actor);
    }

    batch.audit(
        actor,
        AuditLog.Act.of("room", summary(room, command))
            .in(hides ? audienceOfHiding(room, changed) : changed),
        now);
    return new Accepted(now.index(), false);
  }

  protected boolean mayChange(Actor actor, Room room, ChangeRoom command, boolean changesReaders) {
    boolean governs = visibility.governs(actor, room);
    // Otherwise a moderator could hide any room.
    boolean takesOver = command.owner().filter(actor::is).isPresent() && !governs;
    return (changesReaders ? governs : batch.permissions().moderates(actor, room)) && !takesOver;
  }

  /** A room that was public isn't secret, and others have to learn who has hidden it. */
  protected Room audienceOfHiding(Room before, Room after) {
    return before;
  }

  private Optional<Reason> obstacleToRenameOrArchive(
      Actor actor, Room room, ChangeRoom command, Moment now) {
    if (room.name().equals(Room.GENERAL)) {
      return Optional.of(Reason.ROOM_PROTECTED);
    }
    // A name is a text that everybody gets, like a topic.
    return actor
        .account()
        .flatMap(
            account ->
                batch
                    .permissions()
                    .restriction(actor.person(), Optional.of(room.name()), now.atMillis()))
        .or(() -> command.name().flatMap(name -> names.obstacle(actor, room, name)));
  }

  /**
   * Returns whether a public room contains messages from a time when it was private. If it became
   * private again, its new members could read them.
   */
  protected boolean hasSecrets(Room room) throws SQLException {
    return tables.hasSecrets(room);
  }

  /** Only owners of the chat may decide that other people's messages are erased earlier. */
  protected boolean erasesOthersMessages(Actor actor, Room before, Room after) throws SQLException {
    if (actor.role().includes(Role.OWNER)
        || !Retention.isShortened(before, after, batch.policy())) {
      return false;
    }
    return tables.hasMessagesOfOthers(before, actor.person().id().orElseThrow());
  }

  /**
   * Members may not extend the retention of their own rooms beyond that of the policy. They may
   * undo a shorter one until it applies.
   */
  private boolean outlastsPolicy(Actor actor, Room before, Room after) throws SQLException {
    Room byPolicy = after.with(Room.Settings.DEFAULT);
    // With the shortest period, the room's former one counts, but not that of the policy.
    Room shortest =
        before.with(
            new Room.Settings(Optional.empty(), 0, Optional.of("1d"), true, before.posting()));
    return batch.ruleSet().limitsRetentionOfRooms()
        && !actor.role().includes(Role.MODERATOR)
        && Retention.isShortened(after, before, batch.policy())
        && Retention.isShortened(after, byPolicy, batch.policy())
        && Retention.isShorter(
            batch.retention().days(shortest, batch.policy()), Retention.own(after, batch.policy()));
  }

  private static Room changed(Room room, ChangeRoom command, Optional<Account> newOwner) {
    Room.Settings before = room.settings();
    Room changed =
        room.archived(command.archived().orElse(room.isArchived()))
            .with(
                new Room.Settings(
                    before.members(),
                    command.slowModeSeconds().orElse(before.slowModeSeconds()),
                    command.retention().isPresent()
                        ? command.retention().filter(value -> !value.equals("policy"))
                        : before.retention(),
                    before.isDefault(),
                    before.posting()));
    return newOwner
        .map(o -> changed.ownedBy(new Room.Owner(OptionalLong.of(o.id()), o.name())))
        .orElse(changed);
  }

  private static String summary(Room room, ChangeRoom command) {
    StringBuilder summary = new StringBuilder(room.name());
    command.name().ifPresent(name -> summary.append(" name=").append(name));
    command.archived().ifPresent(archived -> summary.append(" archived=").append(archived));
    command.hidden().ifPresent(hidden -> summary.append(" private=").append(hidden));
    command.slowModeSeconds().ifPresent(slow -> summary.append(" slow-mode=").append(slow));
    command.retention().ifPresent(kept -> summary.append(" retention=").append(kept));
    command.owner().ifPresent(owner -> summary.append(" owner changed"));
    return summary.toString();
  }

  /**
   * Shows an imported room, which had no members until now.
   *
   * @param members who may see it; empty for everyone
   */
  public void show(Actor actor, Room room, Optional<Set<Long>> members, Moment now)
      throws SQLException {
    if (members.isEmpty()) {
      visibility.publish(actor, room, room, ChatEvent.Type.ROOM_ADD, now);
      return;
    }
    batch.tables().memberships().admitAll(room.createdIndex(), members.get());
    batch.change(room.with(room.settings().with(members.get())));
    ChatEvent event = RoomVisibility.event(ChatEvent.Type.ROOM_ADD, actor, room, now);
    tables.notice(event, room, RoomTables.MEMBERS);
    batch.tell(new PersonalEvent.Addressed(event, members.get(), false));
    batch.membersChanged(batch.room(room.name()).orElseThrow(), now);
  }
}
