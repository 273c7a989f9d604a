package dchat.chat.attention;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.AttentionCommand;
import dchat.chat.command.AttentionCommand.Join;
import dchat.chat.command.AttentionCommand.MarkUnread;
import dchat.chat.command.AttentionCommand.ReadActivity;
import dchat.chat.command.AttentionCommand.Save;
import dchat.chat.command.AttentionCommand.SetDefaultRoom;
import dchat.chat.command.AttentionCommand.SetLevel;
import dchat.chat.command.AttentionCommand.SetReminder;
import dchat.chat.command.AttentionCommand.Star;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Conversation;
import dchat.chat.command.Sent;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.RoomVisibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PersonalEvent;
import dchat.chat.message.MessageTables;
import dchat.chat.moderation.AuditLog;
import dchat.chat.thread.FollowerRules;
import dchat.chat.thread.ThreadTables;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The rules for what an account follows, has saved and wants to read again. The caller has checked
 * the session, and that the account can see the room.
 */
public final class SubscriptionRules {
  private final CommandBatch batch;
  private final SubscriptionTables tables;
  private final ReminderTables reminders;
  private final FollowerRules followers;

  public SubscriptionRules(CommandBatch batch) {
    this.batch = batch;
    tables = batch.tables().subscriptions();
    reminders = new ReminderTables(batch.tables().sql());
    followers = batch.ruleSet().followers(batch);
  }

  public ChatResult apply(AttentionCommand.Personal command, Moment now) throws SQLException {
    long account = command.session().account();
    return switch (command) {
      case ReadActivity read ->
          PreferenceChanges.accept(
              batch,
              batch.tables().activity().read(account, read.item())
                  || reminders.read(account, read.item(), read.item())
                  || followers.readItem(account, read.item()),
              account,
              now);
      case AttentionCommand.FollowThread follow -> followers.follow(follow, now);
      case AttentionCommand.ReadThread read -> followers.read(read, now);
      case AttentionCommand.ReadThreads read ->
          PreferenceChanges.accept(
              batch,
              followers.readAll(read, now) | reminders.read(account, 0, read.marker()),
              account,
              now);
      case Join join -> in(join, now, place -> join(join, place, now));
      case Star star ->
          in(
              star,
              now,
              place ->
                  PreferenceChanges.accept(
                      batch, tables.star(place, account, star.starred()), account, now));
      case SetLevel set ->
          in(
              set,
              now,
              place ->
                  PreferenceChanges.accept(
                      batch, tables.setLevel(place, account, set.level()), account, now));
      case AttentionCommand.SetQuietHours set ->
          PreferenceChanges.accept(
              batch,
              batch.tables().preferences().setQuietHours(account, set.timeZone(), set.hours()),
              account,
              now);
      case AttentionCommand.BreakThrough set ->
          in(
              set,
              now,
              place ->
                  PreferenceChanges.accept(
                      batch,
                      batch.tables().preferences().breakThrough(account, place.id(), set.allowed()),
                      account,
                      now));
      case MarkUnread mark -> in(mark, now, place -> markUnread(mark, place, now));
      case Save save -> in(save, now, place -> save(save, place, now));
      case SetReminder set -> in(set, now, place -> setReminder(set, place, now));
    };
  }

  private interface Rule {
    ChatResult apply(Place place) throws SQLException;
  }

  /** Two people have a conversation even before its first message, but a group doesn't. */
  private ChatResult in(Sent.InConversation command, Moment now, Rule rule) throws SQLException {
    Conversation where = command.conversation();
    long account = command.session().account();
    Optional<Place> place = batch.placeToOpen(where, account, now.index());
    return place.isPresent()
        ? rule.apply(place.get())
        : new Rejected(where.room().isPresent() ? Reason.UNKNOWN_ROOM : Reason.UNKNOWN_MESSAGE);
  }

  private ChatResult join(Join command, Place place, Moment now) throws SQLException {
    long account = command.session().account();
    if (tables.hasJoined(place, account) == command.joined()) {
      return PreferenceChanges.accept(batch, false, account, now);
    }
    if (place.readers().isPresent() || place.where().name().equals(Room.GENERAL)) {
      return new Rejected(Reason.ROOM_PROTECTED);
    }
    if (batch.moderation().isLimited(account)) {
      return new Rejected(Reason.LIMITED_ACCOUNT);
    }
    batch.memberChanged(batch.roomMadeAt(place.id()).orElseThrow(), account, now);
    if (command.joined()) {
      tables.join(place, account, now.index());
    } else {
      tables.leave(place, account);
    }
    return PreferenceChanges.accept(batch, true, account, now);
  }

  private ChatResult markUnread(MarkUnread command, Place place, Moment now) throws SQLException {
    long account = command.session().account();
    if (!batch.messages().exists(place, command.message())) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    Optional<ThreadTables.Position> position = batch.tables().threads().position(command.message());
    if (position.isPresent() && position.get().threadOnly()) {
      return followers.markUnread(account, position.get().root(), command.message(), now);
    }
    boolean hasItems = batch.tables().activity().unreadFrom(place, account, command.message());
    long read =
        Math.max(
            batch.tables().memberships().marker(place, account),
            tables.unreadAfter(place, account));
    if (read < command.message()) {
      return PreferenceChanges.accept(batch, hasItems, account, now);
    }
    var moved =
        new PersonalEvent.MarkerMoved(
            now.index(), account, place.where(), command.message() - 1, true);
    batch.tables().memberships().setMarker(place, moved);
    tables.markerMovedBack(place, moved);
    batch.tell(moved);
    return new Accepted(now.index(), false);
  }

  private ChatResult save(Save command, Place place, Moment now) throws SQLException {
    long account = command.session().account();
    Optional<Long> message =
        command.saved()
            ? savable(account, place, command.messageId())
            : batch.messages().indexOf(place, command.messageId(), account);
    if (message.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    long index = message.get();
    if (!command.saved()) {
      boolean wasSaved = tables.unsave(index, account);
      reminders.removeUnsaved(account);
      return PreferenceChanges.accept(batch, wasSaved, account, now);
    }
    return makesRoomFor(index, account)
        ? PreferenceChanges.accept(batch, tables.save(index, account, now.index()), account, now)
        : new Rejected(Reason.SAVED_LIMIT);
  }

  private Optional<Long> savable(long account, Place place, String id) throws SQLException {
    return batch
        .messages()
        .readableBy(account, place, id)
        .filter(found -> found.text().isPresent())
        .map(MessageTables.Message::index);
  }

  /** Forgets the saved messages that the account can't read, and returns whether this one fits. */
  private boolean makesRoomFor(long message, long account) throws SQLException {
    int others =
        tables.countSavedBesides(message, account, batch.ruleSet().keepsDeletedRoomsWhole());
    reminders.removeUnsaved(account);
    return others < Save.MAX_SAVED;
  }

  private ChatResult setReminder(SetReminder command, Place place, Moment now) throws SQLException {
    long account = command.session().account();
    Optional<Long> found = savable(account, place, command.messageId());
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_MESSAGE);
    }
    long message = found.get();
    // A repetition may arrive after its time. It neither fails nor reminds again.
    if (reminders.has(message, account, command.atMillis())) {
      return PreferenceChanges.accept(batch, false, account, now);
    }
    boolean hasTime = command.atMillis() != SetReminder.NEVER;
    if (hasTime && command.atMillis() <= now.atMillis()) {
      return new Rejected(Reason.TIME_PASSED);
    }
    if (!makesRoomFor(message, account)) {
      return new Rejected(Reason.SAVED_LIMIT);
    }
    boolean isNew = tables.save(message, account, now.index());
    if (!hasTime) {
      return PreferenceChanges.accept(
          batch, reminders.cancel(message, account) || isNew, account, now);
    }
    reminders.set(message, account, command.atMillis());
    return PreferenceChanges.accept(batch, true, account, now);
  }

  /** Tells nobody of a message that the account can't read. Its item waits until it can again. */
  public ChatResult fireReminder(Moment now) throws SQLException {
    Optional<ReminderTables.Due> first = reminders.firstDue(now.atMillis());
    if (first.isEmpty()) {
      return new Accepted(now.index(), true);
    }
    ReminderTables.Due due = first.get();
    reminders.fire(due, now);
    if (!due.isReadable()) {
      return new Accepted(now.index(), false);
    }
    batch.tell(new PersonalEvent.Reminded(now.index(), due.account(), due.message()));
    // Clients that don't know that event count their activity again after this one.
    return PreferenceChanges.accept(batch, true, due.account(), now);
  }

  public ChatResult setDefault(Actor actor, SetDefaultRoom command, Moment now)
      throws SQLException {
    Optional<Room> found = batch.visibleRoom(actor, command.room());
    if (found.isEmpty()) {
      return new Rejected(Reason.UNKNOWN_ROOM);
    }
    if (found.get().isPrivate()
        || found.get().name().equals(Room.GENERAL) && !command.everybody()) {
      return new Rejected(Reason.ROOM_PROTECTED);
    }
    if (found.get().isDefault() == command.everybody()) {
      return new Accepted(now.index(), true);
    }
    Room room = found.get().asDefault(command.everybody());
    if (command.everybody()) {
      tables.admitEverybody(room, now.index());
      batch.membersChanged(room, now);
    } else {
      tables.keepEverybody(room);
    }
    batch.tables().rooms().saveSettings(room, Optional.empty());
    batch.change(room);
    batch.addEvent(RoomVisibility.event(ChatEvent.Type.ROOM_CHANGE, actor, room, now), actor);
    batch.audit(
        actor,
        AuditLog.Act.of("room", room.name() + " default=" + command.everybody()).in(room),
        now);
    return new Accepted(now.index(), false);
  }
}
