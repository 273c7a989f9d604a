package dchat.chat.moderation;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.account.SignInRules;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.ModerationCommand.Lift;
import dchat.chat.command.ModerationCommand.Restrict;
import dchat.chat.command.Restriction;
import dchat.chat.command.Restriction.Subject;
import dchat.chat.command.Role;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.RoomMemberRules;
import dchat.chat.conversation.RoomNames;
import dchat.chat.event.PersonalEvent;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The rules for bans and mutes. */
public class RestrictionRules {
  private final CommandBatch batch;
  private final ModerationTables tables;
  private final SignInRules signIns;
  private final RoomMemberRules roomMembers;

  public RestrictionRules(CommandBatch batch, SignInRules signIns, RoomMemberRules roomMembers) {
    this.batch = batch;
    this.signIns = signIns;
    this.roomMembers = roomMembers;
    tables = batch.tables().moderation();
  }

  public ChatResult restrict(Actor actor, Restrict command, Moment now) throws SQLException {
    Optional<Reason> refusal =
        refusal(actor, command.room()).or(() -> refusal(actor, command.subject()));
    if (refusal.isPresent()) {
      return new Rejected(refusal.get());
    }
    var restriction =
        new Restriction(
            command.id(),
            command.kind(),
            command.subject(),
            command.room().flatMap(batch::room).map(Room::name),
            command.reason(),
            command.durationMillis() == 0
                ? OptionalLong.empty()
                : OptionalLong.of(now.atMillis() + command.durationMillis()));
    Restriction before = batch.moderation().restrictions().get(command.id());
    // Nobody may lift a restriction of themselves, not even by replacing it.
    if (before != null
        && (refusal(actor, before.room()).isPresent() || actor.is(before.subject().account()))) {
      return new Rejected(Reason.ID_REUSED);
    }
    if (before != null && hasFollowedItsRoom(before, restriction)) {
      Restriction kept =
          new Restriction(
              "renamed-" + now.index(),
              before.kind(),
              before.subject(),
              before.room(),
              before.reason(),
              before.untilMillis());
      tables.save(kept);
      batch.change(batch.moderation().with(kept));
    }
    tables.save(restriction);
    recordStart(command, now);
    batch.change(batch.moderation().with(restriction));
    batch.audit(actor, act(command.kind().code(), restriction).noting(duration(command)), now);
    if (command.kind() == Restriction.Kind.BAN) {
      remove(actor, restriction, now);
    }
    Optional<Account> account = batch.account(restriction.subject().account());
    if (account.isPresent() && batch.ruleSet().followsHolders()) {
      signIns.silence(account.get(), restriction.room().flatMap(batch::room), now);
    }
    return new Accepted(now.index(), false);
  }

  /** Returns nothing for a permanent restriction. */
  private String duration(Restrict command) {
    long minutes = Math.ceilDiv(command.durationMillis(), 60_000);
    if (minutes == 0 || !batch.ruleSet().auditsInFull()) {
      return "";
    }
    String hours = minutes % 1_440 == 0 ? minutes / 1_440 + "d" : minutes / 60 + "h";
    return "(for " + (minutes % 60 == 0 ? hours : minutes + "m") + ")";
  }

  protected void recordStart(Restrict command, Moment now) throws SQLException {
    tables.began(command.id(), now.atMillis());
  }

  /** Clients derive ids from the names of rooms, so the same id may now mean another room. */
  private boolean hasFollowedItsRoom(Restriction before, Restriction next) throws SQLException {
    Optional<Room> room = before.room().flatMap(batch::room);
    return room.isPresent()
        && next.room().isPresent()
        && !next.room().equals(before.room())
        && new RoomNames(batch).wasCalled(room.get(), next.room().get());
  }

  /** Moderators may restrict people everywhere, and a room's owner in that room. */
  private Optional<Reason> refusal(Actor actor, Optional<String> roomName) {
    if (actor.role().includes(Role.MODERATOR) && roomName.isEmpty()) {
      return Optional.empty();
    }
    Optional<Room> room = roomName.flatMap(batch::room);
    if (room.filter(r -> r.isVisibleTo(actor.person().id())).isEmpty()) {
      return Optional.of(roomName.isEmpty() ? Reason.NOT_ALLOWED : Reason.UNKNOWN_ROOM);
    }
    return batch.permissions().moderates(actor, room.get())
        ? Optional.empty()
        : Optional.of(Reason.NOT_ALLOWED);
  }

  /** People can't restrict themselves, or others with the same or a higher role. */
  private Optional<Reason> refusal(Actor actor, Subject subject) {
    if (subject.type() != Subject.Type.ACCOUNT) {
      return subject.type() == Subject.Type.ADDRESS && !actor.role().includes(Role.MODERATOR)
          ? Optional.of(Reason.NOT_ALLOWED)
          : Optional.empty();
    }
    if (batch.account(subject.account()).isEmpty()) {
      return Optional.of(Reason.UNKNOWN_ACCOUNT);
    }
    Role role = batch.moderation().role(subject.account());
    boolean outranked =
        actor.account().isEmpty()
            || !actor.is(subject.account())
                && (!role.includes(Role.MODERATOR) || !role.includes(actor.role()));
    return outranked ? Optional.empty() : Optional.of(Reason.NOT_ALLOWED);
  }

  /** Signs a banned account out, or removes it from the private room. */
  private void remove(Actor actor, Restriction ban, Moment now) throws SQLException {
    if (ban.subject().type() == Subject.Type.ADDRESS) {
      batch.tell(new PersonalEvent.AccessChanged(now.index()));
      return;
    }
    Optional<Account> account = batch.account(ban.subject().account());
    if (account.isEmpty()) {
      return;
    }
    if (ban.room().isPresent()) {
      Optional<Room> room = batch.room(ban.room().get());
      if (room.isPresent()) {
        roomMembers.remove(actor, room.get(), account.get().id(), now);
      }
    } else {
      signIns.ban(account.get(), now);
      roomMembers.handOverAll(now);
    }
  }

  private AuditLog.Act act(String action, Restriction restriction) {
    String target =
        (restriction.subject().type() == Subject.Type.GUEST ? "~" : "")
            + restriction.subject().value();
    var act =
        new AuditLog.Act(
            action,
            restriction.subject().account(),
            restriction.room().map(room -> target + " in " + room).orElse(target),
            restriction.reason(),
            Optional.empty());
    return restriction.room().flatMap(batch::room).map(act::in).orElse(act);
  }

  public ChatResult lift(Actor actor, Lift command, Moment now) throws SQLException {
    Restriction restriction = batch.moderation().restrictions().get(command.id());
    if (restriction == null) {
      return actor.role().includes(Role.MODERATOR)
          ? new Accepted(now.index(), true)
          : new Rejected(Reason.NOT_ALLOWED);
    }
    Optional<Reason> refusal = refusal(actor, restriction.room());
    if (refusal.isPresent()) {
      return new Rejected(refusal.get());
    }
    if (actor.is(restriction.subject().account())) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    tables.delete(restriction);
    batch.change(batch.moderation().without(restriction::equals));
    batch.audit(actor, act("lift-" + restriction.kind().code(), restriction), now);
    readmit(actor, restriction, now);
    return new Accepted(now.index(), false);
  }

  /**
   * Lets one person back into a private room after a ban that had an end.
   *
   * @return false if there is nobody else
   */
  public boolean readmitNext(Moment now) throws SQLException {
    var nobody = new Actor(Optional.empty(), Role.OWNER, "");
    List<Restriction> ended =
        batch.moderation().restrictions().values().stream()
            .filter(restriction -> !restriction.appliesAt(now.atMillis()))
            .sorted(Comparator.comparing(Restriction::id))
            .toList();
    for (Restriction restriction : ended) {
      if (readmit(nobody, restriction, now)) {
        return true;
      }
    }
    return false;
  }

  protected boolean readmit(Actor actor, Restriction ended, Moment now) throws SQLException {
    Optional<Account> account = batch.account(ended.subject().account());
    Optional<Room> room = ended.room().flatMap(batch::room).filter(Room::isPrivate);
    return account.isPresent()
        && room.isPresent()
        && tables.wasRemovedByBan(room.get(), account.get())
        && !tables.hasLostItWhilePublic(room.get(), account.get())
        && roomMembers.readmit(actor, room.get(), account.get(), now);
  }
}
