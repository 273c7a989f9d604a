package dchat.chat.conversation;

import dchat.chat.SqlDialect;
import dchat.chat.event.ChatEvent;
import dchat.storage.Statements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the names, settings and visibility of rooms, in the transaction of its connection. */
public record RoomTables(Statements sql) {

  /** Instead of an account: the notice is for all members of the room. */
  static final long MEMBERS = -1;

  /** No stream has such a notice. It says who has added somebody to a public room. */
  static final long NOBODY = -2;

  /** So many former names lead to a room, because every list of rooms contains them. */
  private static final int MAX_FORMER_NAMES = 20;

  private static final String MESSAGES =
      "chat_event WHERE conversation = ? AND type = 'chat' AND text IS NOT NULL";

  /** Reads all rooms by name. */
  public Map<String, Room> load() throws SQLException {
    Map<Long, Set<Long>> members = new HashMap<>();
    sql.list(
        "SELECT c.id, account FROM chat_conversation c JOIN chat_membership ON conversation = c.id"
            + " WHERE kind = 'private' AND admitted = 1",
        row ->
            members.computeIfAbsent(row.getLong(1), room -> new HashSet<>()).add(row.getLong(2)));
    Function<Long, Set<Long>> excluded = new LimitedRoomTables(sql).excluded();
    Map<Long, Posting> postings = new PosterTables(sql).load();
    Map<Long, List<String>> formerNames = new HashMap<>();
    sql.list(
        "SELECT conversation, name FROM chat_former_name WHERE redirects = 1 ORDER BY until_index",
        row ->
            formerNames
                .computeIfAbsent(row.getLong(1), room -> new ArrayList<>())
                .add(row.getString(2)));
    return sql
        .list(
            "SELECT c.id, c.name, c.created_at, c.topic, c.kind, c.state, c.slow_mode, c.retention,"
                + " c.owner, (SELECT name FROM chat_account WHERE id = c.owner), e.account,"
                + " e.author, c.is_default FROM chat_conversation c LEFT JOIN chat_event e ON"
                + " e.log_index = c.id AND e.type = 'room_add' AND coalesce(c.owner, 1) <> 0 WHERE "
                + Conversations.IS_ROOM,
            row ->
                room(
                        row,
                        members.getOrDefault(row.getLong(1), Set.of()),
                        formerNames.getOrDefault(row.getLong(1), List.of()))
                    .excluding(excluded.apply(row.getLong(1)))
                    .with(postings.getOrDefault(row.getLong(1), Posting.EVERYBODY)))
        .stream()
        .collect(Collectors.toUnmodifiableMap(Room::name, room -> room));
  }

  private static Room room(ResultSet row, Set<Long> members, List<String> formerNames)
      throws SQLException {
    boolean isPrivate = row.getString(5).equals("private");
    Optional<Room.Owner> later = owner(row, 9);
    return new Room(
        row.getString(2),
        row.getLong(1),
        row.getLong(3),
        row.getString(4),
        later.isPresent() ? later : owner(row, 11),
        new Room.Settings(
            isPrivate ? Optional.of(Set.copyOf(members)) : Optional.empty(),
            row.getInt(7),
            Optional.ofNullable(row.getString(8)),
            row.getLong(13) == 1,
            Posting.EVERYBODY),
        row.getString(6).equals("archived"),
        List.copyOf(formerNames),
        Set.of());
  }

  private static Optional<Room.Owner> owner(ResultSet row, int column) throws SQLException {
    long account = row.getLong(column);
    boolean guest = row.wasNull();
    return Optional.ofNullable(row.getString(column + 1))
        .map(name -> new Room.Owner(guest ? OptionalLong.empty() : OptionalLong.of(account), name));
  }

  void insert(Room room) throws SQLException {
    sql.update(
        "INSERT INTO chat_conversation (id, kind, name, created_at, is_default) VALUES (?, ?, ?, ?,"
            + " ?)",
        room.createdIndex(),
        room.isPrivate() ? "private" : "public",
        room.name(),
        room.createdAtMillis(),
        room.isDefault() ? 1 : 0);
    new MembershipTables(sql).attachMarkers(room.createdIndex(), room.name());
  }

  /** No account has the id 0. With NULL, the author of the room's first event would own it. */
  void markUnowned(Room room) throws SQLException {
    set(room, "owner = ?", 0L);
  }

  void setCreationTime(Room room) throws SQLException {
    set(room, "created_at = ?", room.createdAtMillis());
  }

  public void saveSettings(Room room, Optional<Long> newOwner) throws SQLException {
    set(
        room,
        "state = ?, slow_mode = ?, retention = ?, is_default = ?, owner = coalesce(?, owner)",
        room.isArchived() ? "archived" : "active",
        room.settings().slowModeSeconds(),
        room.settings().retention().orElse(null),
        room.isDefault() ? 1 : 0,
        newOwner.orElse(null));
  }

  private void set(Room room, String columns, Object... values) throws SQLException {
    sql.update(
        "UPDATE chat_conversation SET " + columns + " WHERE id = ?",
        Stream.concat(Arrays.stream(values), Stream.of(room.createdIndex())).toArray());
  }

  // --- names

  private static final String LATEST_NAMES =
      "chat_former_name WHERE conversation = ? ORDER BY until_index DESC LIMIT " + MAX_FORMER_NAMES;

  /** Renames a room. Its former name keeps leading to it. */
  void rename(Room room, String name, long index) throws SQLException {
    sql.update(
        "INSERT INTO chat_former_name (conversation, until_index, name, redirects) VALUES (?, ?, ?,"
            + " 1)",
        room.createdIndex(),
        index,
        room.name());
    sql.update(
        "UPDATE chat_former_name SET redirects = 0 WHERE conversation = ? AND redirects = 1 AND"
            + " until_index NOT IN (SELECT until_index FROM "
            + LATEST_NAMES
            + ")",
        room.createdIndex(),
        room.createdIndex());
    set(room, "name = ?", name);
  }

  /**
   * Stops leading this name to a room that had it before.
   *
   * @return whether there was one
   */
  boolean takeName(String name) throws SQLException {
    return sql.update(
            "UPDATE chat_former_name SET redirects = 0 WHERE name = ? AND redirects = 1", name)
        > 0;
  }

  /** Returns the latest former names of a room, including those that other rooms have taken. */
  public List<String> earlierNames(Room room) throws SQLException {
    return sql.list(
        "SELECT name FROM " + LATEST_NAMES, row -> row.getString(1), room.createdIndex());
  }

  // --- topics

  public void setTopic(Room room) throws SQLException {
    set(room, "topic = ?", room.topic());
  }

  /** Erases the topics that a room had, because one of them may be a password. */
  void forgetTopics(Room room) throws SQLException {
    sql.update(
        "DELETE FROM chat_event WHERE type = 'room_topic' AND conversation = ?",
        room.createdIndex());
  }

  /** Returns whether the topic of a private room was set since the room became private. */
  boolean hasPrivateTopic(Room room) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_event WHERE type = 'room_topic' AND conversation = ? AND log_index > ?",
        room.createdIndex(),
        hiddenSince(room.createdIndex()).orElse(Long.MAX_VALUE));
  }

  // --- visibility

  /**
   * Makes a public room private. If it was private before, nothing was written then, so that time
   * is forgotten.
   *
   * @param gone the event for those who no longer see the room
   */
  void hide(Room room, ChatEvent gone) throws SQLException {
    sql.update("DELETE FROM chat_room_notice WHERE room = ? AND account = 0", room.createdIndex());
    notice(gone, room, 0);
    set(room, "kind = 'private', private_from = ?, private_until = 0", gone.index());
  }

  /**
   * Makes a private room public. What was written since it was last public remains hidden from
   * those who aren't members now.
   *
   * @param back the event for those who see the room again
   */
  void reveal(Room room, ChatEvent back) throws SQLException {
    long id = room.createdIndex();
    long since = hiddenSince(id).orElse(back.index());
    notice(back, room, 0);
    new LimitedRoomTables(sql).keepMembers(id);
    set(room, "kind = 'public', private_from = ?, private_until = ?", since, back.index());
    // Only members know the names that it has got and lost meanwhile.
    sql.update(
        "UPDATE chat_former_name SET redirects = 0 WHERE conversation = ? AND until_index > (SELECT"
            + " min(until_index) FROM chat_former_name WHERE conversation = ? AND until_index > ?)",
        id,
        id,
        since);
  }

  /** Gives the messages from before a room's private period their former texts back. */
  public void undoPrivateEdits(Room revealed) throws SQLException {
    long room = revealed.createdIndex();
    long since = hiddenSince(room).orElseThrow();
    String edits =
        "chat_edit WHERE log_index > ? AND message IN (SELECT log_index FROM "
            + MESSAGES
            + " AND log_index < ?)";
    sql.update(
        "UPDATE chat_event SET text = (SELECT replaced FROM chat_edit e"
            + " WHERE e.message = chat_event.log_index AND e.log_index > ?"
            + " ORDER BY e.log_index LIMIT 1) WHERE log_index IN (SELECT message FROM "
            + edits
            + ")",
        since,
        since,
        room,
        since);
    sql.update("DELETE FROM " + edits, since, room, since);
  }

  /** Returns when a room that was public became private; empty if that never happened. */
  Optional<Long> hiddenSince(long room) throws SQLException {
    return sql.first(
        "SELECT private_from FROM chat_conversation WHERE id = ? AND private_from > 0",
        row -> row.getLong(1),
        room);
  }

  /** Returns whether a room, now public, got messages, edits or names while it was private. */
  boolean hasSecrets(Room room) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_conversation c JOIN chat_event e ON e.conversation = c.id AND e.type ="
            + " 'chat' AND e.log_index BETWEEN c.private_from AND c.private_until WHERE c.id = ?"
            + " UNION ALL SELECT 1 FROM chat_conversation c JOIN chat_edit d ON d.log_index BETWEEN"
            + " c.private_from AND c.private_until JOIN chat_event e ON e.log_index = d.message AND"
            + " e.conversation = c.id WHERE c.id = ? AND c.private_until > 0 UNION ALL SELECT 1"
            + " FROM chat_conversation c JOIN chat_former_name f ON f.conversation = c.id AND"
            + " f.until_index BETWEEN c.private_from AND c.private_until WHERE c.id = ? LIMIT 1",
        room.createdIndex(),
        room.createdIndex(),
        room.createdIndex());
  }

  /** Returns whether this message was written or edited while a room, now public, was private. */
  public boolean isSecret(Place place, long message) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_conversation c WHERE id = ? AND " + Visibility.secret("?"),
        place.id(),
        message,
        message);
  }

  /**
   * Stores a notice that a room has appeared or disappeared, for readers that resume their stream
   * later.
   *
   * @param account for whom; 0 for everyone except the members, {@link #MEMBERS} or {@link #NOBODY}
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

  // --- authors

  /**
   * Returns the accounts that have written in a room or were members of it, including deleted ones.
   * An account may occur twice.
   */
  List<Long> participants(Room room) throws SQLException {
    return sql.list(
        """
        SELECT account FROM (SELECT DISTINCT account FROM chat_event %s
          WHERE conversation = ? AND type = 'chat' AND text IS NOT NULL) AS authors
        WHERE account IS NOT NULL
        UNION ALL SELECT account FROM chat_membership WHERE conversation = ? AND admitted = 1
        """
            .formatted(SqlDialect.of(sql.connection()).indexedBy("chat_message_by_conversation")),
        row -> row.getLong(1),
        room.createdIndex(),
        room.createdIndex());
  }

  /** Returns whether somebody else than this account has written in a room. */
  boolean hasMessagesOfOthers(Room room, long account) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM " + MESSAGES + " AND (account IS NULL OR account <> ?) LIMIT 1",
        room.createdIndex(),
        account);
  }

  /** Returns whether a person has posted in a room after this time. */
  public boolean hasPosted(Room room, String author, long afterMillis) throws SQLException {
    return hasPosted("conversation = ?", author, afterMillis, room.createdIndex());
  }

  /** The same, but in all rooms that had this name. */
  public boolean hasPostedUnderName(Room room, String author, long afterMillis)
      throws SQLException {
    String others =
        "SELECT 1 FROM chat_conversation WHERE name = ? AND state = 'deleted' UNION ALL SELECT 1"
            + " FROM chat_event WHERE conversation IS NULL AND former_room = ? AND type = 'chat'"
            + " LIMIT 1";
    return sql.exists(others, room.name(), room.name())
        ? hasPosted(
            "(conversation IN (SELECT id FROM chat_conversation WHERE name = ?) OR conversation IS"
                + " NULL AND former_room = ?)",
            author,
            afterMillis,
            room.name(),
            room.name())
        : hasPosted(room, author, afterMillis);
  }

  /** Searches only the newest messages, because slow mode limits how many there can be. */
  private boolean hasPosted(String rows, String author, long afterMillis, Object... values)
      throws SQLException {
    return sql.exists(
        "SELECT 1 FROM (SELECT author, at FROM chat_event WHERE "
            + rows
            + " AND type = 'chat'"
            + " ORDER BY log_index DESC LIMIT 500) AS newest WHERE author = ? AND at > ? LIMIT 1",
        Stream.concat(Arrays.stream(values), Stream.of(author, afterMillis)).toArray());
  }
}
