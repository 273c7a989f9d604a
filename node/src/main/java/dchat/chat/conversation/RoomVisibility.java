package dchat.chat.conversation;

import dchat.chat.Actor;
import dchat.chat.CommandBatch;
import dchat.chat.Moment;
import dchat.chat.command.ChatResult;
import dchat.chat.command.ChatResult.Accepted;
import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.ChatResult.Rejected;
import dchat.chat.command.Role;
import dchat.chat.conversation.DeletedRoomTables.Deleted;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PersonalEvent;
import dchat.chat.moderation.AuditLog;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The rules for hiding rooms and for undoing that: private rooms and deleted ones. */
public class RoomVisibility {
  private final CommandBatch batch;
  private final RoomTables tables;
  private final DeletedRoomTables deletedRooms;
  private final MembershipTables memberships;
  private final RoomNames names;

  public RoomVisibility(CommandBatch batch) {
    this.batch = batch;
    names = new RoomNames(batch);
    deletedRooms = batch.tables().deletedRooms();
    memberships = batch.tables().memberships();
    tables = batch.tables().rooms();
  }

  /** Returns whether a person may decide who sees a room: its owner and the owners of the chat. */
  boolean governs(Actor actor, Room room) {
    return actor.role().includes(Role.OWNER)
        || isOwner(actor, room.owner().map(Room.Owner::account).orElseGet(OptionalLong::empty));
  }

  private static boolean isOwner(Actor actor, OptionalLong owner) {
    return owner.isPresent() && actor.is(owner.getAsLong());
  }

  /**
   * Returns a private room if this person can make it public again, because it was public before.
   * Owners of the chat can do that even if they don't see the room.
   */
  protected Optional<Room> revealable(Actor actor, Optional<Room> found) throws SQLException {
    Optional<Room> room = found.filter(Room::isPrivate).filter(hidden -> governs(actor, hidden));
    return room.isPresent() && tables.hiddenSince(room.get().createdIndex()).isPresent()
        ? room
        : Optional.empty();
  }

  /** Makes a room private. For non-members, it looks deleted. */
  void hide(Actor actor, Room room, Moment now) throws SQLException {
    Set<Long> members = room.settings().members().orElseThrow();
    forgetFormerMembers(room);
    memberships.admitAll(room.createdIndex(), members);
    ChatEvent gone = event(ChatEvent.Type.ROOM_DELETE, actor, room, now);
    tables.hide(room, gone);
    batch.historyChanged(now);
    batch.tell(forNonMembers(gone, room, room.excluded()));
  }

  private static PersonalEvent forNonMembers(ChatEvent event, Room room, Set<Long> excluded) {
    Set<Long> without = new HashSet<>(room.settings().members().orElseThrow());
    without.addAll(excluded);
    return new PersonalEvent.Addressed(event, Set.copyOf(without), true);
  }

  /** Some may have been members the last time that the room was private. */
  protected void forgetFormerMembers(Room room) throws SQLException {
    memberships.removeAll(room);
  }

  /**
   * Makes a private room public again. What was written meanwhile stays with its members, and so
   * does the topic.
   *
   * @param known the room as its members know it
   * @param forMembers the event that members get
   */
  void reveal(Actor actor, Room known, Room room, ChatEvent.Type forMembers, Moment now)
      throws SQLException {
    Room revealed = room;
    if (tables.hasPrivateTopic(room)) {
      revealed = room.about("");
      tables.forgetTopics(room);
      tables.setTopic(revealed);
    }
    if (batch.ruleSet().revealsOnlyToLimitedMembers()) {
      excludeLimitedNonMembers(room.createdIndex(), now);
    }
    publish(actor, known, revealed, forMembers, now);
  }

  /** They lost the room when it became private, and no list has shown them there since. */
  private void excludeLimitedNonMembers(long room, Moment now) throws SQLException {
    var limitedRooms = new LimitedRoomTables(batch.tables().sql());
    for (long account : limitedRooms.addedTo(room)) {
      if (!memberships.isAdmitted(room, OptionalLong.of(account))) {
        limitedRooms.remove(account, room);
        limitedRooms.forgetAddition(account, room);
        // A client that was offline can no longer replay the loss, so it needs a snapshot.
        batch.tables().moderation().limitChanged(account, now.index());
        batch.change(batch.moderation().with(batch.tables().moderation().limited()));
      }
    }
  }

  /** Shows a room to everybody, with its topic. */
  void publish(Actor actor, Room known, Room room, ChatEvent.Type forMembers, Moment now)
      throws SQLException {
    batch.change(room);
    batch.addEvent(event(forMembers, actor, room, changes(known, room), now), actor);
    ChatEvent back = event(ChatEvent.Type.ROOM_ADD, actor, room, now);
    tables.reveal(room, back);
    revealed(room);
    batch.tables().threads().detachPrivateReplies(room, now.index());
    batch.reloadRooms();
    batch.historyChanged(now);
    Room published = batch.room(room.name()).orElseThrow();
    batch.tell(forNonMembers(back, room, published.excluded()));
    batch.membersChanged(published, now);
  }

  /** Called when a room is public again. */
  protected void revealed(Room room) throws SQLException {
    // Its edits stay, because Visibility hides the edited messages from others.
  }

  /**
   * Restores a deleted room, or a private one that looks deleted to others.
   *
   * @param id the index at which the room was created; empty for the last one with this name
   */
  ChatResult restore(Actor actor, OptionalLong id, String name, Moment now) throws SQLException {
    Optional<Room> hidden = revealable(actor, hidden(id, name));
    if (hidden.isPresent()) {
      return revealAs(actor, hidden.get(), name, now);
    }
    Optional<Deleted> deleted =
        id.isPresent() ? deletedRooms.find(id.getAsLong()) : deletedRooms.last(name);
    if (!actor.role().includes(Role.MODERATOR)
        && deleted.filter(room -> restoresAsOwner(actor, room)).isEmpty()) {
      return new Rejected(Reason.NOT_ALLOWED);
    }
    if (deleted.isEmpty() || !mayKnow(actor, deleted.get())) {
      boolean exists = batch.hasRoom(name) && batch.visibleRoom(actor, name).isPresent();
      return new Rejected(exists ? Reason.ROOM_EXISTS : Reason.UNKNOWN_ROOM);
    }
    Optional<Reason> obstacle =
        batch
            .permissions()
            .toNamePrivateRoom(
                name, deleted.get().wasPrivate() ? actor.person().id() : OptionalLong.empty());
    if (obstacle.isPresent()) {
      return new Rejected(obstacle.get());
    }
    if (deletedRooms.hasDeletedAfter(deleted.get(), name)) {
      // Otherwise the events of two rooms would have the same name at the same time.
      return new Rejected(Reason.NAME_TAKEN);
    }
    restore(actor, deleted.get(), name, now);
    return new Accepted(now.index(), false);
  }

  /** Returns the existing room that a restore means, by the name under which it has vanished. */
  private Optional<Room> hidden(OptionalLong id, String name) throws SQLException {
    Optional<Room> room = id.isPresent() ? batch.roomMadeAt(id.getAsLong()) : batch.room(name);
    if (room.isEmpty() || room.get().name().equals(name)) {
      return room;
    }
    boolean isRenamed = !tables.earlierNames(room.get()).isEmpty();
    return isRenamed && (id.isPresent() || deletedRooms.last(name).isEmpty())
        ? room
        : Optional.empty();
  }

  /** A name that the room has got while it was private stays with its members. */
  private ChatResult revealAs(Actor actor, Room room, String name, Moment now) throws SQLException {
    Optional<Reason> obstacle = names.obstacle(actor, room, name);
    if (obstacle.isPresent()) {
      return new Rejected(obstacle.get());
    }
    reveal(
        actor,
        room,
        room.name().equals(name) ? room : names.rename(room, name, now),
        ChatEvent.Type.ROOM_CHANGE,
        now);
    batch.audit(actor, AuditLog.Act.of("room-restore", name), now);
    return new Accepted(now.index(), false);
  }

  private void restore(Actor actor, Deleted deleted, String name, Moment now) throws SQLException {
    // Only members know the name that a room has got while it was private.
    String former =
        memberships.isAdmitted(deleted.createdIndex(), actor.person().id())
            ? deleted.name()
            : deletedRooms.lastPublicName(deleted);
    names.take(name);
    new DeletedRoomRules(batch).restore(deleted, name);
    batch.reloadRooms();
    Room restored = batch.room(name).orElseThrow();
    // Clients take an added room for an active one.
    Room assumed = restored.archived(false);
    if (restored.isPrivate()
        && !memberships.isAdmitted(deleted.createdIndex(), actor.person().id())) {
      reveal(actor, assumed, restored, ChatEvent.Type.ROOM_ADD, now);
    } else {
      batch.historyChanged(now);
      batch.addEvent(
          event(ChatEvent.Type.ROOM_ADD, actor, restored, changes(assumed, restored), now), actor);
      batch.membersChanged(restored, now);
    }
    Room present = batch.room(name).orElseThrow();
    String what = name.equals(former) ? name : former + " as " + name;
    batch.audit(actor, AuditLog.Act.of("room-restore", what).in(present), now);
  }

  /**
   * Only former members may know that a private room existed. Owners of the chat know it if the
   * room was public before.
   */
  private boolean mayKnow(Actor actor, Deleted room) throws SQLException {
    return !room.wasPrivate()
        || memberships.isAdmitted(room.createdIndex(), actor.person().id())
        || actor.role().includes(Role.OWNER) && wasPublic(room);
  }

  protected boolean wasPublic(Deleted room) throws SQLException {
    return tables.hiddenSince(room.createdIndex()).isPresent();
  }

  protected boolean restoresAsOwner(Actor actor, Deleted room) {
    return isOwner(actor, room.owner());
  }

  /** Returns the changes that clients have to act on, as a JSON object. Names need no escaping. */
  static Optional<String> changes(Room before, Room after) {
    List<String> fields = new ArrayList<>();
    if (!after.name().equals(before.name())) {
      fields.add("\"renamedFrom\":\"" + before.name() + "\"");
    }
    if (after.isArchived() != before.isArchived()) {
      fields.add("\"archived\":" + after.isArchived());
    }
    if (!after.posting().equals(before.posting())
        || after.posting().isRestricted() && !after.owner().equals(before.owner())) {
      fields.add("\"postingChanged\":true");
    }
    return fields.isEmpty() ? Optional.empty() : Optional.of("{" + String.join(",", fields) + "}");
  }

  public static ChatEvent event(ChatEvent.Type type, Actor actor, Room room, Moment now) {
    return event(type, actor, room, Optional.empty(), now);
  }

  static ChatEvent event(
      ChatEvent.Type type, Actor actor, Room room, Optional<String> text, Moment now) {
    return new ChatEvent(
            now.index(),
            type,
            // The space distinguishes the id from ids chosen by clients.
            "room " + now.index(),
            actor.name(),
            room.name(),
            text,
            now.atMillis(),
            actor.account().isPresent() ? ChatEvent.Standing.MEMBER : ChatEvent.Standing.GUEST)
        .inRoom(room.createdIndex());
  }
}
