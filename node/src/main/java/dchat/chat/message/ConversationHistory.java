package dchat.chat.message;

import dchat.chat.Page;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.attention.Attention;
import dchat.chat.attention.QuietHours;
import dchat.chat.command.Conversation;
import dchat.chat.command.RequestIds;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import dchat.chat.event.StreamScope;
import dchat.chat.thread.UnreadThreads;
import dchat.storage.Statements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.statement.Query;

/**
 * Reads the messages that one account may see, and unread counts. Each result is consistent. All
 * methods block on the disk and may be called from any thread.
 */
public final class ConversationHistory {
  /** The highest number of unread messages that is counted. */
  public static final int MAX_UNREAD = 100;

  private final ReadOnlyJdbi reading;

  public ConversationHistory(PublicHistory queries) {
    reading = queries.reading();
  }

  /**
   * A room and its number of unread messages, at most {@link #MAX_UNREAD}.
   *
   * @param marker log index up to which the account has read; 0 if never
   * @param joinIndex log index at which the account last joined; 0 if unknown
   */
  public record RoomUnread(
      Room room, int unread, long marker, long joinIndex, Attention attention) {}

  /**
   * A direct conversation.
   *
   * @param conversationId see {@link dchat.chat.command.Expecting}
   * @param with as the reader names it
   * @param participants the names of everybody in a group; none otherwise
   * @param gone whether the accounts of all partners were deleted
   * @param lastIndex log index of its last event
   * @param lastMessage log index of its last message that isn't deleted; 0 if there is none
   * @param marker log index up to which the account has read; 0 if never
   */
  public record DirectUnread(
      long conversationId,
      Conversation with,
      List<String> participants,
      boolean gone,
      long lastIndex,
      long lastMessage,
      int unread,
      long marker,
      Attention attention) {}

  /**
   * All conversations of an account, except archived rooms, with their numbers of unread messages.
   */
  public record Unread(
      long cursor,
      List<RoomUnread> rooms,
      List<DirectUnread> directs,
      UnreadThreads.Overview threads,
      int reminders,
      Optional<Long> pausedUntilMillis,
      QuietHours quietHours) {

    /** Returns the number of unread items in the account's activity. */
    public int activity() {
      return threads.items()
          + reminders
          + rooms.stream().mapToInt(room -> room.attention().mentions()).sum()
          + directs.stream().mapToInt(direct -> direct.attention().mentions()).sum();
    }

    /** Leaves out a pause of notifications that has ended at this time. */
    public Unread at(long millis) {
      return new Unread(
          cursor,
          rooms,
          directs,
          threads,
          reminders,
          pausedUntilMillis.filter(until -> until > millis),
          quietHours);
    }
  }

  public Unread unread(long account) {
    return reading.inTransaction(handle -> UnreadCounts.of(handle, account));
  }

  /** Returns an account's direct conversations, the latest first. */
  public List<DirectUnread> directs(long account) {
    return reading.inTransaction(handle -> UnreadCounts.directs(handle, account));
  }

  /** See {@link UnreadCounts#ofJoined}. */
  public Unread unreadInJoined(long account) {
    return reading.inTransaction(handle -> UnreadCounts.ofJoined(handle, account));
  }

  /** The public snapshot and the account's unread counts, both from the same moment. */
  public record Arrival(PublicHistory.Snapshot snapshot, Unread unread) {}

  public Arrival arrival(PublicHistory queries, long account, int maxLines, int maxPerRoom) {
    return arrival(queries, StreamScope.all(OptionalLong.of(account)), maxLines, maxPerRoom);
  }

  /** The same for the stream of an account, which may follow only some rooms. */
  public Arrival arrival(PublicHistory queries, StreamScope scope, int maxLines, int maxPerRoom) {
    long account = scope.account().orElseThrow();
    return reading.inTransaction(
        handle ->
            new Arrival(
                queries.snapshot(handle, scope, maxLines, maxPerRoom),
                scope.isJoinedOnly()
                    ? UnreadCounts.ofJoined(handle, account)
                    : UnreadCounts.of(handle, account)));
  }

  /**
   * Selects a part of a conversation: the messages before or after an index.
   *
   * @param mark selects only messages with this mark; empty for all
   */
  public record PageRequest(long index, Direction direction, int limit, String mark) {
    /** Whether to read the newest messages before the index, or the oldest after it. */
    public enum Direction {
      BEFORE,
      AFTER
    }

    /** Returns the end of a query that has the parameters {@code :index} and {@code :max}. */
    public String condition() {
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

    public <T> Page<T> newestLast(Page<T> found) {
      return switch (direction) {
        case BEFORE -> new Page<>(found.items().reversed(), found.more());
        case AFTER -> found;
      };
    }
  }

  /**
   * A page, and the conversation to which the name has led.
   *
   * @param conversationId as in the API; empty for a group that hasn't begun
   */
  public record Opened(Optional<Long> conversationId, Page<ChatEvent> page) {}

  /**
   * Returns messages of a conversation, newest last. In a room, deleted messages are there without
   * a text.
   *
   * @param account the reader's; empty for a guest
   * @param collapsed whether to leave out the replies that are only in a thread, and to include
   *     deleted direct messages
   * @return empty if the reader can't see such a room
   */
  public Optional<Opened> open(
      OptionalLong account, Conversation where, PageRequest request, boolean collapsed) {
    String condition = shown(where, collapsed);
    Optional<Long> partner =
        where instanceof Conversation.With one ? Optional.of(one.partner()) : Optional.empty();
    long me = account.orElse(0);
    return reading.inTransaction(
        handle -> {
          Optional<Visibility.Found> found = Visibility.open(handle, where, me);
          if (found.isEmpty()) {
            // A direct conversation begins with its first message.
            return where.room().isPresent()
                ? Optional.empty()
                : Optional.of(new Opened(partner, new Page<>(List.of(), false)));
          }
          Query query =
              handle
                  .createQuery(
                      EventRows.PAGE
                          + " WHERE conversation = :id AND type = 'chat' AND "
                          + found.get().readable()
                          + condition
                          + request.condition())
                  .bind("me", me)
                  .bind("id", found.get().id())
                  .bind("index", request.index());
          Page<ChatEvent> page =
              PublicHistory.readPage(
                  query, request.limit(), EventRows.pageReader(), ChatEvent::weight);
          long id = partner.orElse(Math.abs(found.get().id()));
          return Optional.of(new Opened(Optional.of(id), request.newestLast(page)));
        });
  }

  /** Programs that know nothing of threads don't expect deleted direct messages either. */
  private static String shown(Conversation where, boolean collapsed) {
    if (collapsed) {
      return " AND thread_only IS NULL";
    }
    return where.room().isPresent() ? "" : " AND text IS NOT NULL";
  }

  /** Returns only the messages of {@link #open}, with all replies. */
  public Optional<Page<ChatEvent>> page(
      OptionalLong account, Conversation where, PageRequest request) {
    return open(account, where, request, false).map(Opened::page);
  }

  /**
   * Returns whether a room has the mark with this name.
   *
   * @return empty if the reader can't see such a room
   */
  public Optional<Boolean> isMarked(OptionalLong account, String room, String mark) {
    return reading.inTransaction(
        handle ->
            Visibility.find(handle, new Conversation.InRoom(room), account.orElse(0))
                .map(
                    id ->
                        handle
                            .select(
                                "SELECT 1 FROM chat_mark WHERE name = ? AND target = ?", mark, id)
                            .mapTo(Integer.class)
                            .findOne()
                            .isPresent()));
  }

  /**
   * A message that may have been edited.
   *
   * @param index its log index
   * @param author empty for a guest
   */
  public record Edited(long index, OptionalLong author) {}

  /**
   * Finds a message in a room, or one of the reader's own in a direct conversation. Empty if there
   * is none or it was deleted.
   */
  public Optional<Edited> message(long me, Conversation where, String messageId) {
    return reading.inTransaction(
        handle ->
            Visibility.find(handle, where, me)
                .flatMap(
                    conversation ->
                        handle
                            .createQuery(
                                "SELECT log_index, account FROM chat_event WHERE log_index ="
                                    + " (SELECT log_index FROM chat_accepted WHERE id = :id) AND"
                                    + " conversation = :conversation AND type = 'chat' AND text IS"
                                    + " NOT NULL AND "
                                    + Visibility.READABLE)
                            .bind("me", me)
                            .bind(
                                "id",
                                where.room().isPresent()
                                    ? messageId
                                    : RequestIds.direct(me, messageId))
                            .bind("conversation", conversation)
                            .map((row, context) -> edited(row))
                            .findOne()));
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
  public Optional<Conversation.With> partner(long me, String name) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT id FROM chat_account a WHERE (lower(name) = :lowerName"
                        + " OR deleted_at > 0 AND 'account-' || id = :lowerName)"
                        + " AND (deleted_at IS NULL OR EXISTS (SELECT 1 FROM chat_membership m"
                        + " JOIN chat_conversation c ON c.id = m.conversation"
                        + " WHERE m.account = a.id AND c.last_index > 0 AND "
                        + Visibility.KNOWN
                        + ")) ORDER BY deleted_at IS NOT NULL, id DESC LIMIT 1")
                .bind("lowerName", Statements.lower(name))
                .bind("me", me)
                .map((row, context) -> new Conversation.With(row.getLong(1), name))
                .findOne());
  }

  /** Finds a group that has begun, by the names of the other participants. */
  public Optional<Conversation> group(long me, List<String> others) {
    Conversations.Query query = Conversations.groupNamed(others, me);
    return reading
        .withHandle(
            handle ->
                handle.select(query.sql(), query.values().toArray()).mapTo(String.class).findOne())
        .map(participants -> Conversation.among(Conversations.participants(participants), me));
  }
}
