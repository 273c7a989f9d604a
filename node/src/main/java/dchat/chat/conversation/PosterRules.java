package dchat.chat.conversation;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.account.Account;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Posters;
import dchat.chat.command.RoomCommand.SetPosting;
import dchat.chat.event.ChatEvent;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The rules for rooms in which only some may post. */
public final class PosterRules {
  private final CommandBatch batch;
  private final PosterTables tables;

  /** Creates the rules for one batch. */
  public PosterRules(CommandBatch batch) {
    this.batch = batch;
    tables = new PosterTables(batch.tables().sql());
  }

  /** Decides who may post in a room. */
  public ChatResult set(Actor actor, SetPosting command, Moment now) throws SQLException {
    Optional<Room> found = batch.visibleRoom(actor, command.room());
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    Room room = found.get();
    Optional<Reason> rejection =
        batch.permissions().moderates(actor, room)
            ? command.posters().flatMap(posters -> rejection(posters, room.posting()))
            : Optional.of(Reason.NOT_ALLOWED);
    if (rejection.isPresent()) {
      return new Rejected(rejection.get());
    }
    Room changed = room.with(posting(command, room.posting()));
    if (changed.equals(room)) {
      return new Accepted(now.index(), true);
    }
    tables.save(changed);
    batch.change(changed);
    batch.addEvent(
        RoomVisibility.event(
            ChatEvent.Type.ROOM_CHANGE, actor, changed, RoomVisibility.changes(room, changed), now),
        actor);
    // No names, because the erasure of an account couldn't find them here.
    String change = room.name() + " posting=" + (command.restricted() ? "some" : "everybody");
    batch.audit(actor, AuditLog.Act.of("room", change).in(changed), now);
    return new Accepted(now.index(), false);
  }

  private Optional<Reason> rejection(Posters posters, Posting before) {
    if (!batch.moderation().groups().containsAll(posters.groups())) {
      return Optional.of(Reason.UNKNOWN_GROUP);
    }
    if (posters.accounts().stream().anyMatch(id -> batch.account(id).isEmpty())) {
      return Optional.of(Reason.UNKNOWN_ACCOUNT);
    }
    return posters.accounts().stream()
        .filter(id -> batch.moderation().isDeactivated(id) && !before.accounts().containsKey(id))
        .findAny()
        .map(id -> Reason.ACCOUNT_DEACTIVATED);
  }

  private Posting posting(SetPosting command, Posting before) {
    return new Posting(
        command.restricted(),
        command.posters().map(this::names).orElse(before.accounts()),
        command.posters().map(posters -> Set.copyOf(posters.groups())).orElse(before.groups()));
  }

  private Map<Long, String> names(Posters posters) {
    return posters.accounts().stream()
        .distinct()
        .flatMap(id -> batch.account(id).stream())
        .collect(Collectors.toMap(Account::id, Account::name));
  }

  /**
   * Returns why somebody may not post outside of a room's threads, or empty if they may.
   *
   * @param account empty for a guest
   */
  public Optional<Reason> refusal(Room room, Optional<Long> account) throws SQLException {
    return !room.posting().isRestricted() || account.isPresent() && mayPost(room, account.get())
        ? Optional.empty()
        : Optional.of(Reason.POSTING_RESTRICTED);
  }

  private boolean mayPost(Room room, long account) throws SQLException {
    List<String> groups =
        room.posting().groups().isEmpty() ? List.of() : tables.groupsOf(account, room);
    return room.allowsPosts(account, batch.moderation().role(account), groups);
  }

  /** Takes a deleted account off all lists. */
  public void forgetAccount(long account) throws SQLException {
    if (tables.forgetAccount(account)) {
      batch.reloadRooms();
    }
  }

  /** Takes a deleted group off all lists, so that a new one with its name inherits nothing. */
  public void forgetGroup(String group) throws SQLException {
    if (tables.forgetGroup(group)) {
      batch.reloadRooms();
    }
  }
}
