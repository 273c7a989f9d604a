package dchat.chat.history;

import dchat.chat.ChatEvent;
import dchat.chat.Event;
import dchat.chat.PersonalEvent;
import dchat.chat.Room;
import dchat.chat.command.Conversation;
import dchat.chat.command.RequestIds;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/**
 * Reads the messages that one account may see, and unread counts. Each result is consistent. All
 * methods block on the disk and may be called from any thread.
 */
public final class ConversationHistory {
  /** The highest number of unread messages that is counted. */
  public static final int MAX_UNREAD = 100;

  private static final String DM_COLUMNS =
      "log_index, type, id, sender, recipient, "
          + StoredDetails.text("chat_dm", "dm_edit")
          + ", at, (SELECT name FROM chat_account WHERE chat_account.id = sender),"
          + " (SELECT name FROM chat_account WHERE chat_account.id = recipient), "
          + StoredDetails.columns(
              "chat_dm", "(SELECT name FROM chat_account WHERE chat_account.id = m.sender)");

  private final ReadOnlyJdbi reading;

  public ConversationHistory(PublicHistory queries) {
    reading = queries.reading();
  }

  /**
   * A room and its number of unread messages, at most {@link #MAX_UNREAD}.
   *
   * @param marker log index up to which the account has read; 0 if never
   */
  public record RoomUnread(Room room, int unread, long marker) {}

  /**
   * A direct conversation.
   *
   * @param partner the other account
   * @param gone whether that account was deleted
   * @param lastIndex log index of its last event
   * @param marker log index up to which the account has read; 0 if never
   */
  public record DirectUnread(
      long partner, String name, boolean gone, long lastIndex, int unread, long marker) {}

  /** All conversations of an account, with their numbers of unread messages. */
  public record Unread(long cursor, List<RoomUnread> rooms, List<DirectUnread> directs) {}

  public Unread unread(long account) {
    return reading.inTransaction(handle -> UnreadCounts.of(handle, account));
  }

  /** The public snapshot and the account's unread counts, both from the same moment. */
  public record Arrival(PublicHistory.Snapshot snapshot, Unread unread) {}

  public Arrival arrival(PublicHistory queries, long account, int maxLines, int maxPerRoom) {
    return reading.inTransaction(
        handle ->
            new Arrival(
                queries.snapshot(handle, account, maxLines, maxPerRoom),
                UnreadCounts.of(handle, account)));
  }

  /**
   * Selects a part of a conversation: the messages before or after an index.
   *
   * @param mark selects only messages with this mark; empty for all
   */
  public record PageRequest(long index, Direction direction, int limit, String mark) {
    /** Selects among all messages. */
    public PageRequest(long index, Direction direction, int limit) {
      this(index, direction, limit, "");
    }

    /** Whether to read the newest messages before the index, or the oldest after it. */
    public enum Direction {
      BEFORE,
      AFTER
    }

    private String condition() {
      // The mark is a constant, never a part of a request.
      String marked =
          mark.isEmpty()
              ? ""
              : " AND log_index IN (SELECT target FROM chat_mark WHERE name = '" + mark + "')";
      return switch (direction) {
        case BEFORE -> marked + " AND log_index < :index ORDER BY log_index DESC LIMIT :max";
        case AFTER -> marked + " AND log_index > :index ORDER BY log_index LIMIT :max";
      };
    }

    private <T> Page<T> newestLast(Page<T> found) {
      return switch (direction) {
        case BEFORE -> new Page<>(found.items().reversed(), found.more());
        case AFTER -> found;
      };
    }
  }

  /**
   * Returns messages of a room since its creation, newest last. Deleted messages have no text.
   *
   * @param account the reader's; empty for a guest
   * @return empty if the reader can't see such a room
   */
  public Optional<Page<ChatEvent>> room(OptionalLong account, String room, PageRequest request) {
    return reading.inTransaction(
        handle ->
            handle
                .createQuery(
                    "SELECT created_index FROM chat_room r WHERE name = :room"
                        + Visibility.ofRoomToMe())
                .bind("me", account.orElse(0))
                .bind("room", room)
                .mapTo(Long.class)
                .findOne()
                .map(
                    created ->
                        request.newestLast(
                            PublicHistory.readPage(
                                handle
                                    .createQuery(
                                        "SELECT "
                                            + PublicHistory.EVENT_COLUMNS
                                            + " FROM chat_event WHERE room = :room"
                                            + " AND type = 'chat' AND log_index > :created"
                                            + Visibility.toMe()
                                            + request.condition())
                                    .bind("me", account.orElse(0))
                                    .bind("room", room)
                                    .bind("created", created)
                                    .bind("index", request.index()),
                                request.limit()))));
  }

  /**
   * Returns whether a room has the mark with this name.
   *
   * @return empty if the reader can't see such a room
   */
  public Optional<Boolean> isMarked(OptionalLong account, String room, String mark) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT EXISTS (SELECT 1 FROM chat_mark WHERE name = :mark"
                        + " AND target = r.created_index) FROM chat_room r WHERE name = :room"
                        + Visibility.ofRoomToMe())
                .bind("me", account.orElse(0))
                .bind("room", room)
                .bind("mark", mark)
                .mapTo(Boolean.class)
                .findOne());
  }

  /** Returns direct messages between two accounts, newest last. */
  public Page<PersonalEvent.Direct> direct(long me, long partner, PageRequest request) {
    return reading.inTransaction(
        handle ->
            request.newestLast(
                PublicHistory.readPage(
                    handle
                        .createQuery(
                            "SELECT "
                                + DM_COLUMNS
                                + " FROM chat_dm WHERE low = :low AND high = :high AND type = 'dm'"
                                + request.condition())
                        .bind("low", Math.min(me, partner))
                        .bind("high", Math.max(me, partner))
                        .bind("index", request.index()),
                    request.limit(),
                    ConversationHistory::direct,
                    PersonalEvent.Direct::weight)));
  }

  /**
   * A message that may have been edited.
   *
   * @param index its log index
   * @param author empty for a guest
   */
  public record Edited(long index, OptionalLong author) {}

  /**
   * Finds a message in a room. Empty if there is none or it was deleted.
   *
   * @param reader the reader's account; empty for a guest
   */
  public Optional<Edited> message(OptionalLong reader, String messageId, String room) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT log_index, account FROM chat_event WHERE log_index ="
                        + " (SELECT log_index FROM chat_accepted WHERE id = :id)"
                        + " AND room = :room AND type = 'chat' AND text IS NOT NULL"
                        + Visibility.toMe())
                .bind("me", reader.orElse(0))
                .bind("id", messageId)
                .bind("room", room)
                .map((row, context) -> edited(row))
                .findOne());
  }

  /** Finds a direct message that {@code author} has sent to {@code partner}. */
  public Optional<Edited> directMessage(String messageId, long author, long partner) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT log_index, sender FROM chat_dm WHERE log_index ="
                        + " (SELECT log_index FROM chat_accepted WHERE id = :id)"
                        + " AND recipient = :partner AND type = 'dm'")
                .bind("id", RequestIds.direct(author, messageId))
                .bind("partner", partner)
                .map((row, context) -> edited(row))
                .findOne());
  }

  private static Edited edited(ResultSet row) throws SQLException {
    long index = row.getLong(1);
    long author = row.getLong(2);
    return new Edited(index, row.wasNull() ? OptionalLong.empty() : OptionalLong.of(author));
  }

  /**
   * A version of a message's text.
   *
   * @param until the log index of the edit that replaced it; for the present one, the highest
   * @param atMillis when it was written
   */
  public record Version(String text, long until, long atMillis) {}

  private static final String EDITED_AT =
      "(SELECT b.at FROM chat_edit b WHERE b.message = :message";

  /**
   * Returns versions of a message's text, oldest first.
   *
   * @param after returns only those that were replaced after this index, or never
   */
  public Page<Version> versions(Edited message, long after, int limit) {
    return reading.withHandle(
        handle ->
            PublicHistory.readPage(
                handle
                    .createQuery(
                        // Each edit has stored the text that it replaced.
                        "WITH present AS (SELECT text, at FROM chat_event WHERE log_index ="
                            + " :message UNION ALL SELECT text, at FROM chat_dm WHERE log_index ="
                            + " :message) SELECT replaced, log_index, coalesce("
                            + EDITED_AT
                            + " AND b.log_index < e.log_index ORDER BY b.log_index DESC LIMIT 1),"
                            + " (SELECT at FROM present))"
                            + " FROM chat_edit e WHERE message = :message AND log_index > :after"
                            // The earlier text of an imported message is unknown.
                            + " AND replaced <> ''"
                            + " UNION ALL SELECT text, "
                            + Long.MAX_VALUE
                            + ", coalesce("
                            + EDITED_AT
                            + " ORDER BY b.log_index DESC LIMIT 1), at)"
                            + " FROM present WHERE text IS NOT NULL"
                            + " ORDER BY 2 LIMIT :max")
                    .bind("message", message.index())
                    .bind("after", after),
                limit,
                row -> new Version(row.getString(1), row.getLong(2), row.getLong(3)),
                version -> version.text().length()));
  }

  /**
   * Finds an account by name: the existing one or, if there is none, the last deleted one that
   * {@code me} has exchanged messages with.
   */
  public Optional<Long> partner(long me, String name) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT id FROM chat_account a WHERE lower(name) = lower(:name)"
                        + " AND (deleted_at IS NULL OR EXISTS (SELECT 1 FROM chat_dm_pair"
                        + " WHERE low = CASE WHEN a.id < :me THEN a.id ELSE :me END"
                        + " AND high = CASE WHEN a.id < :me THEN :me ELSE a.id END))"
                        + " ORDER BY deleted_at IS NOT NULL, id DESC LIMIT 1")
                .bind("name", name)
                .bind("me", me)
                .mapTo(Long.class)
                .findOne());
  }

  /**
   * Returns the direct messages at these indexes that the account may see, newest first, at most
   * {@code max}.
   */
  public static List<PersonalEvent.Direct> directs(
      Handle handle, List<Long> indexes, long account, int max) {
    return handle
        .createQuery(
            "SELECT "
                + DM_COLUMNS
                + " FROM chat_dm WHERE log_index IN (<indexes>) AND type = 'dm'"
                + " AND (low = :me OR high = :me) ORDER BY log_index DESC LIMIT :max")
        .bindList("indexes", indexes)
        .bind("max", max)
        .bind("me", account)
        .map((row, context) -> direct(row))
        .list();
  }

  /** Returns private events of an account after an index, in order, at most {@code max}. */
  static Page<Event> after(Handle handle, long account, long after, int max) {
    List<Event> own = new ArrayList<>(directsAfter(handle, account, after, max + 1));
    own.addAll(markersAfter(handle, account, after, max + 1));
    own.addAll(noticesAfter(handle, account, after, max + 1));
    own.sort(Comparator.comparingLong(Event::index));
    return Page.of(own, max);
  }

  private static List<Event> directsAfter(Handle handle, long account, long after, int max) {
    return handle
        .createQuery(
            "WITH pair(low, high) AS ("
                + " SELECT low, high FROM chat_dm_pair WHERE low = :me AND last_index > :after"
                + " UNION SELECT low, high FROM chat_dm_pair"
                + " WHERE high = :me AND last_index > :after)"
                + " SELECT "
                + DM_COLUMNS
                // CROSS JOIN makes SQLite read the tables in this order.
                + " FROM pair CROSS JOIN chat_dm"
                + " WHERE chat_dm.low = pair.low AND chat_dm.high = pair.high"
                + " AND log_index > :after ORDER BY log_index LIMIT :max")
        .bind("me", account)
        .bind("after", after)
        .bind("max", max)
        .<Event>map((row, context) -> direct(row))
        .list();
  }

  private static List<Event> markersAfter(Handle handle, long account, long after, int max) {
    return handle
        .createQuery(
            "SELECT changed_index, conversation, marker, (SELECT name FROM chat_account"
                + " WHERE chat_account.id = CASE WHEN conversation LIKE 'dm %'"
                + " THEN CAST(substr(conversation, 4) AS BIGINT) END)"
                + " FROM chat_read_marker WHERE account = :me AND changed_index > :after"
                + " ORDER BY changed_index LIMIT :max")
        .bind("me", account)
        .bind("after", after)
        .bind("max", max)
        .<Event>map(
            (row, context) ->
                new PersonalEvent.MarkerMoved(
                    row.getLong(1), account, conversation(row), row.getLong(3)))
        .list();
  }

  /**
   * Returns notices of private rooms that have appeared or disappeared for this account, 0 for
   * guests.
   */
  private static List<Event> noticesAfter(Handle handle, long account, long after, int max) {
    return handle
        .createQuery(
            "SELECT log_index, type, author, name, at FROM chat_room_notice n"
                + " WHERE log_index > :after AND (account = :me AND :me <> 0"
                + " OR account = CASE WHEN EXISTS (SELECT 1 FROM chat_room_member m"
                + " WHERE m.room = n.room AND m.account = :me) THEN -1 ELSE 0 END)"
                + " ORDER BY log_index LIMIT :max")
        .bind("me", account)
        .bind("after", after)
        .bind("max", max)
        .<Event>map(
            (row, context) ->
                new PersonalEvent.Addressed(
                    new ChatEvent(
                        row.getLong(1),
                        ChatEvent.Type.ofWireName(row.getString(2)),
                        "room " + row.getLong(1),
                        row.getString(3),
                        row.getString(4),
                        Optional.empty(),
                        row.getLong(5)),
                    Set.of(account),
                    false))
        .list();
  }

  private static Conversation conversation(ResultSet row) throws SQLException {
    String key = row.getString(2);
    Optional<String> room = Conversation.roomOf(key);
    return room.isPresent()
        ? new Conversation.InRoom(room.get())
        : new Conversation.With(Conversation.partnerOf(key), row.getString(4));
  }

  private static PersonalEvent.Direct direct(ResultSet row) throws SQLException {
    return new PersonalEvent.Direct(
        row.getLong(1),
        PersonalEvent.Direct.Type.ofWireName(row.getString(2)),
        row.getString(3),
        new PersonalEvent.Parties(
            row.getLong(4), row.getString(8), row.getLong(5), row.getString(9)),
        Optional.ofNullable(row.getString(6)),
        row.getLong(7),
        StoredDetails.read(row, 10));
  }
}
