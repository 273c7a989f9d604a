package dchat.chat.account;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Mentions;
import dchat.chat.command.PeopleCommand;
import dchat.chat.command.PeopleCommand.ChangeGroup;
import dchat.chat.command.PeopleCommand.DeleteGroup;
import dchat.chat.command.PeopleCommand.SetGroup;
import dchat.chat.conversation.PosterRules;
import dchat.chat.event.PersonalEvent;
import dchat.chat.moderation.AuditLog;
import dchat.chat.paging.PageRules;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The rules for groups. Groups and accounts share their names, so a mention means only one. */
public final class GroupRules {
  private static final int MAX_AUDITED = 20;

  private final CommandBatch batch;
  private final GroupTables tables;
  private final PageRules paging;

  /** Creates the rules for one batch. */
  public GroupRules(CommandBatch batch) {
    this.batch = batch;
    tables = new GroupTables(batch.tables().sql());
    paging = batch.ruleSet().pages(batch);
  }

  /** Creates a group, or replaces its members. */
  public ChatResult set(Actor actor, SetGroup command, Moment now) throws SQLException {
    Optional<Reason> refusal =
        exists(command.name()) ? Optional.empty() : toCreate(command.name(), now);
    if (refusal.isPresent()) {
      return new Rejected(refusal.get());
    }
    Set<Long> members = new HashSet<>(tables.members(command.name()));
    // Lists of members leave out deactivated accounts, which return to the group when reactivated.
    // But nobody should return to a shift that is long over.
    members.retainAll(
        paging.isOnCall(command.name()) ? Set.of() : batch.moderation().deactivated());
    members.addAll(command.members());
    return save(actor, command.name(), members, now);
  }

  /** Adds and removes members. */
  public ChatResult change(Actor actor, ChangeGroup command, Moment now) throws SQLException {
    if (!exists(command.name())) {
      return new Rejected(Reason.UNKNOWN_GROUP);
    }
    Set<Long> members = new HashSet<>(tables.members(command.name()));
    members.addAll(command.added());
    return save(actor, command.name(), without(members, command.removed()), now);
  }

  /** Deletes a group, which frees its name. */
  public ChatResult delete(Actor actor, DeleteGroup command, Moment now) throws SQLException {
    if (!exists(command.name())) {
      return new Rejected(Reason.UNKNOWN_GROUP);
    }
    if (paging.isSecondGroup(command.name())
        || !batch.moderation().hooksPaging(command.name()).isEmpty()) {
      return new Rejected(Reason.GROUP_IN_USE);
    }
    tables.delete(command.name());
    new PosterRules(batch).forgetGroup(command.name());
    batch.change(batch.moderation().withGroups(tables.names()));
    return announce(actor, "group-delete", command.name(), "", now);
  }

  /** Adds one member, and creates the group if necessary. Returns whether that was possible. */
  boolean join(String name, long account, Moment now) throws SQLException {
    if (!exists(name)) {
      if (toCreate(name, now).isPresent()) {
        return false;
      }
      tables.create(name);
      batch.change(batch.moderation().withGroups(tables.names()));
    }
    boolean hasRoom = tables.members(name).size() < PeopleCommand.MAX_GROUP_MEMBERS;
    if (hasRoom) {
      tables.add(name, Set.of(account));
    }
    return hasRoom;
  }

  private boolean exists(String name) {
    return batch.moderation().groups().contains(name);
  }

  private Optional<Reason> toCreate(String name, Moment now) {
    if (batch.accounts().named(name).isPresent()) {
      return Optional.of(Reason.NAME_TAKEN);
    }
    // A deleted account can return while its name is reserved.
    if (Mentions.HERE.equals(name)
        || Mentions.CHANNEL.contains(name)
        || name.chars().noneMatch(Character::isLetterOrDigit)
        || batch.accounts().isReserved(name, now.atMillis())) {
      return Optional.of(Reason.NAME_RESERVED);
    }
    return batch.moderation().groups().size() >= PeopleCommand.MAX_GROUPS
        ? Optional.of(Reason.GROUP_LIMIT)
        : Optional.empty();
  }

  private ChatResult save(Actor actor, String name, Set<Long> members, Moment now)
      throws SQLException {
    if (members.size() > PeopleCommand.MAX_GROUP_MEMBERS) {
      return new Rejected(Reason.GROUP_LIMIT);
    }
    if (members.stream().anyMatch(member -> batch.account(member).isEmpty())) {
      return new Rejected(Reason.UNKNOWN_ACCOUNT);
    }
    boolean isNew = !exists(name);
    Set<Long> before = tables.members(name);
    if (without(members, before).stream().anyMatch(batch.moderation()::isDeactivated)) {
      return new Rejected(Reason.ACCOUNT_DEACTIVATED);
    }
    if (!isNew && before.equals(members)) {
      // A script may set the same members every minute.
      return new Accepted(now.index(), true);
    }
    if (isNew) {
      tables.create(name);
      batch.change(batch.moderation().withGroups(tables.names()));
    }
    Set<Long> added = without(members, before);
    Set<Long> removed = without(before, members);
    tables.add(name, added);
    tables.remove(name, removed);
    String change = counted(added, "added") + ", " + counted(removed, "removed");
    return announce(actor, isNew ? "group-add" : "group-change", name, change, now);
  }

  /** Stores numbers, because the erasure of an account couldn't find its name here. */
  private String counted(Set<Long> accounts, String verb) {
    String count = accounts.size() + " " + verb;
    return accounts.isEmpty() || !batch.ruleSet().auditsValues()
        ? count
        : accounts.stream()
            .sorted()
            .limit(MAX_AUDITED)
            .map(id -> "account " + id)
            .collect(
                Collectors.joining(
                    ", ", count + " (", accounts.size() > MAX_AUDITED ? ", …)" : ")"));
  }

  /** Accepts a change of a group, audits it, and makes clients read the groups again. */
  public ChatResult announce(Actor actor, String action, String name, String reason, Moment now)
      throws SQLException {
    batch.tell(new PersonalEvent.PeopleChanged(now.index()));
    batch.audit(actor, new AuditLog.Act(action, 0, "@" + name, reason, Optional.empty()), now);
    return new Accepted(now.index(), false);
  }

  private static Set<Long> without(Set<Long> accounts, Collection<Long> others) {
    Set<Long> rest = new HashSet<>(accounts);
    others.forEach(rest::remove);
    return rest;
  }
}
