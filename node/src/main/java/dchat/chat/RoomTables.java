package dchat.chat;

import dchat.chat.command.Conversation;
import dchat.storage.Statements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Writes the settings, members and visibility of rooms, in the transaction of its connection. */
record RoomTables(Statements sql) {
  /** Distinguishes private rooms from those that were private for a while. */
  private static final String IS_PRIVATE = " for_members = 1 AND last_index = " + Long.MAX_VALUE;

  /** Reads all rooms by name. A room belongs to its creator, unless it was transferred. */
  Map<String, Room> load() throws SQLException {
    Map<Long, Set<Long>> members = new HashMap<>();
    sql.list(
        "SELECT room, 0 FROM chat_hidden WHERE"
            + IS_PRIVATE
            + " UNION ALL SELECT room, account FROM chat_room_member WHERE room IN"
            + " (SELECT room FROM chat_hidden WHERE"
            + IS_PRIVATE
            + ")",
        row ->
            members.computeIfAbsent(row.getLong(1), room -> new HashSet<>()).add(row.getLong(2)));
    members.values().forEach(accounts -> accounts.remove(0L));
    Map<String, Room> rooms = new HashMap<>();
    sql.list(
            "SELECT r.name, r.created_index, r.created_at, r.topic, s.slow_mode, s.retention,"
                + " s.owner, (SELECT name FROM chat_account WHERE id = s.owner), e.account,"
                + " e.author FROM chat_room r LEFT JOIN chat_room_setting s ON s.room ="
                + " r.created_index LEFT JOIN chat_event e ON e.log_index = r.created_index AND"
                + " e.type = 'room_add'",
            row -> room(row, Optional.ofNullable(members.get(row.getLong(2)))))
        .forEach(room -> rooms.put(room.name(), room));
    return Map.copyOf(rooms);
  }

  private static Room room(ResultSet row, Optional<Set<Long>> members) throws SQLException {
    return new Room(
        row.getString(1),
        row.getLong(2),
        row.getLong(3),
        row.getString(4),
        owner(row),
        new Room.Settings(
            members.map(Set::copyOf), row.getInt(5), Optional.ofNullable(row.getString(6))));
  }

  private static Optional<Room.Owner> owner(ResultSet row) throws SQLException {
    Optional<Room.Owner> later = owner(row, 7);
    return later.isPresent() ? later : owner(row, 9);
  }

  private static Optional<Room.Owner> owner(ResultSet row, int column) throws SQLException {
    long account = row.getLong(column);
    boolean guest = row.wasNull();
    return Optional.ofNullable(row.getString(column + 1))
        .map(name -> new Room.Owner(guest ? OptionalLong.empty() : OptionalLong.of(account), name));
  }

  void saveSettings(Room room, Optional<Long> newOwner) throws SQLException {
    sql.update(
        "INSERT INTO chat_room_setting (room, slow_mode, retention, owner) VALUES (?, ?, ?, ?)"
            + " ON CONFLICT (room) DO UPDATE SET slow_mode = excluded.slow_mode,"
            + " retention = excluded.retention,"
            + " owner = coalesce(excluded.owner, chat_room_setting.owner)",
        room.createdIndex(),
        room.settings().slowModeSeconds(),
        room.settings().retention().orElse(null),
        newOwner.orElse(null));
  }

  /**
   * Hides all events of a room from non-members, including later events. If it was private before,
   * nothing was written then, so that time is forgotten.
   */
  void hide(Room room) throws SQLException {
    sql.update("DELETE FROM chat_room_notice WHERE room = ? AND account = 0", room.createdIndex());
    hide(room.name(), room.createdIndex(), room.createdIndex(), Long.MAX_VALUE, true);
  }

  /**
   * Makes a private room public again. What was written while it was private remains hidden from
   * those who weren't members then.
   *
   * @param back the event for those who see the room again
   */
  void reveal(Room room, ChatEvent back) throws SQLException {
    notice(back, room, 0);
    hideWhatWasPrivate(room.name(), room.createdIndex());
    undoPrivateEdits(room);
  }

  /** Messages from before have a place that everyone sees, so they get their former texts back. */
  private void undoPrivateEdits(Room room) throws SQLException {
    long since = hiddenSince(room);
    String before =
        "SELECT log_index FROM chat_event WHERE room = ? AND type = 'chat' AND text IS NOT NULL"
            + " AND log_index > ? AND log_index < ?";
    sql.update(
        "UPDATE chat_event SET text = (SELECT replaced FROM chat_edit e"
            + " WHERE e.message = chat_event.log_index AND e.log_index > ?"
            + " ORDER BY e.log_index LIMIT 1) WHERE log_index IN"
            + " (SELECT message FROM chat_edit WHERE log_index > ? AND message IN ("
            + before
            + "))",
        since,
        since,
        room.name(),
        room.createdIndex(),
        since);
    sql.update(
        "DELETE FROM chat_edit WHERE log_index > ? AND message IN (" + before + ")",
        since,
        room.name(),
        room.createdIndex(),
        since);
  }

  /** Returns when a room that was public became private; the end of time if it never was public. */
  private long hiddenSince(Room room) throws SQLException {
    return sql.first(
            "SELECT coalesce(min(log_index), ?) FROM chat_room_notice"
                + " WHERE room = ? AND account = 0",
            row -> row.getLong(1),
            Long.MAX_VALUE,
            room.createdIndex())
        .orElseThrow();
  }

  private void hideWhatWasPrivate(String name, long room) throws SQLException {
    sql.update("DELETE FROM chat_hidden WHERE name = ? AND room = ?", name, room);
    sql.update(
        "INSERT INTO chat_hidden (name, room, first_index, last_index, for_members)"
            + " SELECT ?, room, min(log_index), max(log_index), 1 FROM chat_room_notice"
            + " WHERE room = ? AND account = 0 GROUP BY room",
        name,
        room);
  }

  /** Returns whether a room was public before it became private. */
  boolean wasPublic(long room) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_room_notice WHERE room = ? AND account = 0 LIMIT 1", room);
  }

  /** Returns whether anything was written while a room, now public, was private. */
  boolean hasSecrets(Room room) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_hidden h JOIN chat_event e ON e.room = h.name"
            + " AND e.log_index BETWEEN h.first_index AND h.last_index AND e.type = 'chat'"
            + " WHERE h.name = ? AND h.room = ? LIMIT 1",
        room.name(),
        room.createdIndex());
  }

  /** Returns whether the topic of a private room was set since the room became private. */
  boolean hasPrivateTopic(Room room) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_event WHERE type = 'room_topic' AND room = ? AND log_index > ?",
        room.name(),
        hiddenSince(room));
  }

  /** Erases the topic of a room, and returns the room without it. */
  Room forgetTopic(Room room) throws SQLException {
    sql.update(
        "DELETE FROM chat_event WHERE type = 'room_topic' AND room = ? AND log_index > ?",
        room.name(),
        room.createdIndex());
    sql.update("UPDATE chat_room SET topic = '' WHERE name = ?", room.name());
    return room.about("");
  }

  /** Returns whether this message was written while a room, now public, was private. */
  boolean isSecret(Room room, long message) throws SQLException {
    return !room.isPrivate()
        && sql.exists(
            "SELECT 1 FROM chat_hidden WHERE name = ? AND room = ?"
                + " AND ? BETWEEN first_index AND last_index",
            room.name(),
            room.createdIndex(),
            message);
  }

  /**
   * Returns the accounts that have written in a room or were members of it, including deleted ones.
   */
  List<Long> participants(Room room) throws SQLException {
    return sql.list(
        "SELECT account FROM chat_event WHERE room = ? AND log_index > ? AND type = 'chat'"
            + " AND text IS NOT NULL AND account IS NOT NULL"
            + " UNION SELECT account FROM chat_room_member WHERE room = ?",
        row -> row.getLong(1),
        room.name(),
        room.createdIndex(),
        room.createdIndex());
  }

  /** Returns whether somebody else than this account has written in a room. */
  boolean hasMessagesOfOthers(Room room, long account) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_event WHERE room = ? AND log_index > ? AND type = 'chat'"
            + " AND text IS NOT NULL AND (account IS NULL OR account <> ?) LIMIT 1",
        room.name(),
        room.createdIndex(),
        account);
  }

  /** Returns the members of a private room, the longest-standing one first. */
  List<Long> longestStanding(Room room) throws SQLException {
    return sql.list(
        "SELECT account FROM chat_room_member m WHERE room = ? ORDER BY coalesce((SELECT"
            + " max(log_index) FROM chat_room_notice n WHERE n.room = m.room"
            + " AND n.account = m.account AND type = 'room_add'), 0), account",
        row -> row.getLong(1),
        room.createdIndex());
  }

  private void hide(String name, long room, long first, long last, boolean forMembers)
      throws SQLException {
    sql.update(
        "INSERT INTO chat_hidden (name, room, first_index, last_index, for_members)"
            + " VALUES (?, ?, ?, ?, ?) ON CONFLICT (name, room) DO UPDATE"
            + " SET first_index = excluded.first_index, last_index = excluded.last_index,"
            + " for_members = excluded.for_members",
        name,
        room,
        first,
        last,
        forMembers ? 1 : 0);
  }

  void addMember(Room room, long account) throws SQLException {
    sql.update(
        "INSERT INTO chat_room_member (room, account) VALUES (?, ?)"
            + " ON CONFLICT (room, account) DO NOTHING",
        room.createdIndex(),
        account);
  }

  void forgetMembers(Room room) throws SQLException {
    sql.update("DELETE FROM chat_room_member WHERE room = ?", room.createdIndex());
  }

  void removeMember(Room room, long account) throws SQLException {
    sql.update(
        "DELETE FROM chat_room_member WHERE room = ? AND account = ?",
        room.createdIndex(),
        account);
  }

  /** Removes an account from all private rooms, including deleted ones. */
  void removeMember(long account) throws SQLException {
    sql.update("DELETE FROM chat_room_member WHERE account = ?", account);
  }

  /**
   * Removes an account from all private rooms that have other members. If it comes back, it can
   * restore those that were its own.
   */
  void removeFromShared(long account) throws SQLException {
    sql.update(
        "DELETE FROM chat_room_member WHERE account = ? AND room IN"
            + " (SELECT room FROM chat_room_member WHERE account <> ?)",
        account,
        account);
  }

  /** Instead of an account: the notice is for all members of the room. */
  static final long MEMBERS = -1;

  /**
   * Stores a notice that a room has appeared or disappeared, for readers that resume their stream
   * later.
   *
   * @param account for whom; 0 for everyone except the members, or {@link #MEMBERS}
   */
  void notice(ChatEvent event, Room room, long account) throws SQLException {
    sql.update(
        "INSERT INTO chat_room_notice (log_index, type, name, room, account, author, at)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
        event.index(),
        event.type().wireName(),
        room.name(),
        room.createdIndex(),
        account,
        event.user(),
        event.atMillis());
  }

  /**
   * Deletes a room, but keeps it for a while so that it can be restored. Its messages are hidden
   * from everyone. The former existence of a public room isn't secret.
   */
  void delete(Room room, long index, long atMillis) throws SQLException {
    sql.update(
        "INSERT INTO chat_deleted_room"
            + " (room, name, created_at, topic, private, deleted_index, deleted_at)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
        room.createdIndex(),
        room.name(),
        room.createdAtMillis(),
        room.topic(),
        room.isPrivate() ? 1 : 0,
        index,
        atMillis);
    if (room.isPrivate()) {
      hide(room.name(), room.createdIndex(), room.createdIndex(), index, false);
    } else {
      hide(room.name(), room.createdIndex(), room.createdIndex() + 1, index - 1, false);
    }
    sql.update("DELETE FROM chat_room WHERE name = ?", room.name());
  }

  /**
   * A deleted room that can be restored.
   *
   * @param createdIndex log index at which it was created
   * @param deletedIndex log index at which it was deleted
   * @param owner empty if a guest created it
   */
  record Deleted(
      long createdIndex, String name, boolean wasPrivate, long deletedIndex, OptionalLong owner) {}

  /** Returns the most recently deleted room with this name. */
  Optional<Deleted> lastDeleted(String name) throws SQLException {
    return sql.first(
        DELETED + " WHERE name = ? ORDER BY deleted_index DESC LIMIT 1", RoomTables::deleted, name);
  }

  /** Returns whether a room of this name was deleted. An erased private one leaves no trace. */
  boolean wasDeleted(String name) throws SQLException {
    return lastDeleted(name).isPresent()
        || sql.exists(
            "SELECT 1 FROM chat_event WHERE room = ? AND type = 'room_delete' LIMIT 1", name);
  }

  /** Returns the deleted room that was created at this index. */
  Optional<Deleted> deleted(long createdIndex) throws SQLException {
    return sql.first(DELETED + " WHERE room = ?", RoomTables::deleted, createdIndex);
  }

  /** Returns whether a later room with this name was deleted, too, and can still be restored. */
  boolean hasDeletedAfter(Deleted room, String name) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_deleted_room WHERE name = ? AND room <> ? AND deleted_index > ?",
        name,
        room.createdIndex(),
        room.createdIndex());
  }

  /** Returns rooms that were deleted before this time, oldest deletion first. */
  List<Deleted> deletedBefore(long millis) throws SQLException {
    return sql.list(
        DELETED + " WHERE deleted_at < ? ORDER BY deleted_index, room LIMIT 10",
        RoomTables::deleted,
        millis);
  }

  private static final String DELETED =
      "SELECT room, name, private, deleted_index, coalesce((SELECT owner FROM chat_room_setting s"
          + " WHERE s.room = d.room), (SELECT account FROM chat_event WHERE log_index = d.room"
          + " AND type = 'room_add')) FROM chat_deleted_room d";

  private static Deleted deleted(ResultSet row) throws SQLException {
    long owner = row.getLong(5);
    return new Deleted(
        row.getLong(1),
        row.getString(2),
        row.getInt(3) == 1,
        row.getLong(4),
        row.wasNull() ? OptionalLong.empty() : OptionalLong.of(owner));
  }

  boolean wasMember(Deleted room, OptionalLong account) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_room_member WHERE room = ? AND account = ?",
        room.createdIndex(),
        account.orElse(0));
  }

  /** Restores a deleted room under this name, with its messages, settings and members. */
  Room restore(Deleted deleted, String name) throws SQLException {
    if (!name.equals(deleted.name())) {
      rename(deleted, name);
    }
    sql.update(
        "INSERT INTO chat_room (name, created_index, created_at, topic)"
            + " SELECT name, room, created_at, topic FROM chat_deleted_room WHERE room = ?",
        deleted.createdIndex());
    sql.update("DELETE FROM chat_deleted_room WHERE room = ?", deleted.createdIndex());
    if (deleted.wasPrivate()) {
      hide(name, deleted.createdIndex(), deleted.createdIndex(), Long.MAX_VALUE, true);
    } else {
      hideWhatWasPrivate(name, deleted.createdIndex());
    }
    return load().get(name);
  }

  /** Moves a deleted room to another name, with its messages and how far people have read them. */
  private void rename(Deleted deleted, String name) throws SQLException {
    sql.update(
        "UPDATE chat_event SET room = ? WHERE room = ? AND log_index >= ? AND log_index < ?",
        name,
        deleted.name(),
        deleted.createdIndex(),
        // The event of a public room's deletion concerns the former name.
        deleted.wasPrivate() ? deleted.deletedIndex() + 1 : deleted.deletedIndex());
    for (String table : List.of("chat_deleted_room", "chat_hidden", "chat_room_notice")) {
      sql.update("UPDATE " + table + " SET name = ? WHERE room = ?", name, deleted.createdIndex());
    }
    sql.update(
        "INSERT INTO chat_read_marker (account, conversation, marker, changed_index)"
            + " SELECT account, ?, marker, changed_index FROM chat_read_marker"
            + " WHERE conversation = ? ON CONFLICT (account, conversation) DO NOTHING",
        new Conversation.InRoom(name).key(),
        new Conversation.InRoom(deleted.name()).key());
  }

  /**
   * Returns whether a person has posted in a room after this time. Searches only the newest
   * messages, because slow mode limits how many there can be.
   */
  boolean hasPosted(String room, String author, long afterMillis) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM (SELECT author, at FROM chat_event WHERE room = ? AND type = 'chat'"
            + " ORDER BY log_index DESC LIMIT 500) AS newest WHERE author = ? AND at > ? LIMIT"
            + " 1",
        room,
        author,
        afterMillis);
  }

  /** Erases the topics that a room had, because one of them may be a password. */
  void forgetTopics(Room room) throws SQLException {
    sql.update(
        "DELETE FROM chat_event WHERE type = 'room_topic' AND room = ? AND log_index > ?",
        room.name(),
        room.createdIndex());
  }

  void setTopic(Room room) throws SQLException {
    sql.update("UPDATE chat_room SET topic = ? WHERE name = ?", room.topic(), room.name());
  }

  void insert(Room room) throws SQLException {
    sql.update(
        "INSERT INTO chat_room (name, created_index, created_at) VALUES (?, ?, ?)",
        room.name(),
        room.createdIndex(),
        room.createdAtMillis());
  }

  void setCreationTime(Room room) throws SQLException {
    sql.update(
        "UPDATE chat_room SET created_at = ? WHERE name = ?", room.createdAtMillis(), room.name());
  }

  /** Deletes a room as the version without a policy does: it can't be restored. */
  void deleteForGood(Room room) throws SQLException {
    sql.update("DELETE FROM chat_room WHERE name = ?", room.name());
  }
}
