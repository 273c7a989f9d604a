package dchat.chat.attention;

import dchat.chat.Page;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.account.DeactivationTables;
import dchat.chat.command.Conversation;
import dchat.chat.command.Mentions;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import dchat.chat.thread.UnreadThreads;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Reads an account's activity, saved messages and joined rooms, and whom a text would reach. Each
 * result is consistent. All methods block on the disk and may be called from any thread.
 */
public final class ActivityHistory {
  /** The items {@code y} of {@code :me} that are about something that the account may read. */
  private static final String ITEMS =
      "chat_activity y JOIN chat_conversation c ON c.id = y.conversation WHERE y.account = :me AND "
          + Visibility.readable("y.message");

  /** An archived room and a thread with a hidden root are in no list, so they have no badge. */
  private static final String IS_UNREAD =
      "y.is_read = 0 AND c.state = 'active' AND (y.thread IS NULL OR "
          + Visibility.readable("y.thread")
          + ")";

  /** Sums up unread items by conversation and thread. {@link UnreadIndexes} parses the list. */
  private static final String UNREAD =
      """
      SELECT conversation, thread, count(*) AS mentions, min(message) AS first_message,
        max(log_index) AS last_item, string_agg(CASE WHEN place <= :most THEN
          log_index || ' ' || CASE WHEN cause = 'added' THEN 0 ELSE message END END, ',') AS items
      FROM (SELECT y.conversation, y.thread, y.message, y.log_index, y.cause,
          row_number() OVER (PARTITION BY y.conversation, y.thread ORDER BY y.message) AS place
        FROM %s AND %s AND y.thread IS %s) AS unread
      GROUP BY conversation, thread
      """;

  public static final String UNREAD_BY_CONVERSATION = UNREAD.formatted(ITEMS, IS_UNREAD, "NULL");
  public static final String UNREAD_BY_THREAD = UNREAD.formatted(ITEMS, IS_UNREAD, "NOT NULL");

  /** Needs only the index. Listing the items reads and sorts them all, and a bot may have many. */
  public static final String COUNT_BY_CONVERSATION =
      """
      SELECT y.conversation, count(*) AS mentions, min(y.message) AS first_message, NULL AS items
      FROM %s AND %s AND y.thread IS NULL GROUP BY y.conversation
      """
          .formatted(ITEMS, IS_UNREAD);

  private static final String MESSAGES =
      EventRows.MESSAGES
          + " WHERE log_index IN (<indexes>) AND type = 'chat' AND text IS NOT NULL AND "
          + Visibility.READABLE;

  private final ReadOnlyJdbi reading;

  public ActivityHistory(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * Something that was meant for an account.
   *
   * @param index of the entry that caused it: the message, an edit of it, or a reminder
   * @param message for {@link Cause#ADDED}, the event that made the room appear
   * @param firedAtMillis for a reminder
   */
  public record Item(
      long index, String cause, boolean read, ChatEvent message, Optional<Long> firedAtMillis) {}

  /**
   * A page of items, newest first.
   *
   * @param unread on all pages
   */
  public record Activity(List<Item> items, boolean more, int unread) {}

  private record Row(long index, Cause cause, boolean isUnread, long message, String room) {}

  public Activity activity(long account, long before, int limit, boolean onlyUnread) {
    return reading.inTransaction(
        handle -> {
          // The index has read and unread items apart.
          Stream<String> stored =
              (onlyUnread ? Stream.of(IS_UNREAD) : Stream.of("y.is_read = 0", "y.is_read = 1"))
                  .map(ActivityHistory::stored);
          List<Row> newest =
              Stream.concat(stored, Stream.of(threads(onlyUnread), reminders(onlyUnread)))
                  .flatMap(query -> rows(handle, query, account, before, limit + 1).stream())
                  .sorted(Comparator.comparingLong(Row::index).reversed())
                  .toList();
          Page<Row> page = Page.of(newest, limit);
          return new Activity(
              items(handle, account, page.items()),
              page.more(),
              countUnread(handle, account)
                  + UnreadThreads.countItems(handle, account)
                  + Reminders.countUnread(handle, account));
        });
  }

  private static String stored(String which) {
    return "SELECT y.log_index, y.cause, "
        + IS_UNREAD
        + ", y.message, c.name FROM "
        + ITEMS
        + " AND "
        + which
        + " AND y.log_index < :before ORDER BY y.log_index DESC LIMIT :max";
  }

  /** A followed thread is one item, however many replies it gets. */
  private static String threads(boolean onlyUnread) {
    return "SELECT f.last_reply, 'thread', f.last_reply > f.marker, f.last_reply, c.name FROM "
        + UnreadThreads.ITEMS
        + (onlyUnread ? " AND f.last_reply > f.marker" : "")
        + " AND f.last_reply < :before ORDER BY f.last_reply DESC LIMIT :max";
  }

  private static String reminders(boolean onlyUnread) {
    return "SELECT w.fired_index, 'reminder', w.is_read = 0, w.message, '' FROM "
        + (onlyUnread ? Reminders.UNREAD : Reminders.ITEMS)
        + " AND w.fired_index < :before ORDER BY w.fired_index DESC LIMIT :max";
  }

  private static List<Row> rows(Handle handle, String query, long account, long before, int max) {
    return handle
        .createQuery(query)
        .bind("me", account)
        .bind("before", before)
        .bind("max", max)
        .map(
            (row, context) ->
                new Row(
                    row.getLong(1),
                    Cause.ofCode(row.getString(2)),
                    row.getBoolean(3),
                    row.getLong(4),
                    row.getString(5)))
        .list();
  }

  private static List<Item> items(Handle handle, long account, List<Row> rows) {
    Map<Long, ChatEvent> messages =
        messages(handle, account, rows.stream().map(Row::message).toList());
    return rows.stream()
        .map(
            row ->
                new Item(
                    row.index(),
                    row.cause().apiCode(),
                    !row.isUnread(),
                    row.cause() == Cause.ADDED ? notice(handle, row) : messages.get(row.message()),
                    Optional.of(row)
                        .filter(_ -> row.cause() == Cause.REMINDER)
                        .flatMap(_ -> firedAt(handle, account, row))))
        .toList();
  }

  private static Optional<Long> firedAt(Handle handle, long account, Row reminder) {
    return handle
        .select(
            "SELECT fired_at FROM chat_reminder WHERE message = ? AND account = ?",
            reminder.message(),
            account)
        .mapTo(Long.class)
        .findOne();
  }

  private static int countUnread(Handle handle, long account) {
    return handle
        .createQuery("SELECT count(*) FROM " + ITEMS + " AND " + IS_UNREAD)
        .bind("me", account)
        .mapTo(Integer.class)
        .one();
  }

  private static ChatEvent notice(Handle handle, Row item) {
    return handle
        .select("SELECT author, at, room FROM chat_room_notice WHERE log_index = ?", item.index())
        .map(
            (row, context) ->
                new ChatEvent(
                        item.index(),
                        ChatEvent.Type.ROOM_ADD,
                        "room " + item.index(),
                        row.getString(1),
                        item.room(),
                        Optional.empty(),
                        row.getLong(2))
                    .inRoom(row.getLong(3)))
        .first();
  }

  /** Reads those of these messages that an account may read, by their index. */
  public static Map<Long, ChatEvent> messages(Handle handle, long account, List<Long> indexes) {
    return indexes.isEmpty()
        ? Map.of()
        : handle
            .createQuery(MESSAGES)
            .bind("me", account)
            .bindList("indexes", indexes)
            .map((row, context) -> EventRows.read(row))
            .collect(Collectors.toMap(ChatEvent::index, event -> event));
  }

  /**
   * Finds the message at a log index, unless it is deleted or the reader may not read it.
   *
   * @param reader empty for a guest
   */
  public Optional<ChatEvent> message(OptionalLong reader, long index) {
    return reading.withHandle(
        handle -> messages(handle, reader.orElse(0), List.of(index)).values().stream().findAny());
  }

  /**
   * A saved message.
   *
   * @param index of the entry that saved it
   * @param remindAtMillis the time of its reminder, until that has fired
   */
  public record Saved(long index, ChatEvent message, Optional<Long> remindAtMillis) {}

  private record SavedRow(long index, long message, Optional<Long> remindAtMillis) {}

  /** Returns the messages that were saved before an index, the last saved first. */
  public Page<Saved> saved(long account, long before, int limit) {
    return reading.inTransaction(
        handle -> {
          Page<SavedRow> page =
              PublicHistory.readPage(
                  handle
                      .createQuery(
                          "SELECT s.log_index, s.message, (SELECT w.due_at FROM chat_reminder w"
                              + " WHERE w.message = s.message AND w.account = :me AND"
                              + " w.fired_index = 0) FROM chat_saved s JOIN chat_event ON"
                              + " chat_event.log_index = s.message WHERE s.account = :me AND"
                              + " s.log_index < :before AND "
                              + Visibility.READABLE
                              + " ORDER BY s.log_index DESC LIMIT :max")
                      .bind("me", account)
                      .bind("before", before),
                  limit,
                  row ->
                      new SavedRow(
                          row.getLong(1),
                          row.getLong(2),
                          Optional.of(row.getLong(3)).filter(at -> at > 0)),
                  row -> 0);
          Map<Long, ChatEvent> messages =
              messages(handle, account, page.items().stream().map(SavedRow::message).toList());
          return new Page<>(
              page.items().stream()
                  .map(
                      row ->
                          new Saved(row.index(), messages.get(row.message()), row.remindAtMillis()))
                  .toList(),
              page.more());
        });
  }

  /** Returns the ids of the rooms that an account has joined. */
  public Set<Long> joinedRooms(long account) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT id FROM chat_conversation c WHERE "
                        + Conversations.IS_ROOM
                        + " AND "
                        + Subscriptions.joined(":me"))
                .bind("me", account)
                .mapTo(Long.class)
                .set());
  }

  /** Returns the accounts that have joined a public room, except deactivated ones. */
  public List<Long> joinedAccounts(long room) {
    return reading.withHandle(
        handle ->
            handle
                .select(
                    "SELECT a.id FROM chat_conversation c, chat_account a WHERE c.id = ? AND"
                        + " c.kind = 'public' AND a.deleted_at IS NULL AND a.id NOT IN ("
                        + DeactivationTables.ACCOUNTS
                        + ") AND "
                        + Subscriptions.joined("a.id"),
                    room)
                .mapTo(Long.class)
                .list());
  }

  /**
   * Returns the accounts that a new message would reach, whether or not they may read it.
   *
   * @param where a group that hasn't begun has no listeners yet
   */
  public Map<Long, Cause> audience(long sender, Conversation where, Mentions mentions) {
    return reading.inTransaction(
        handle -> {
          List<Long> members =
              mentions.groups().stream()
                  .flatMap(
                      group ->
                          handle
                              .select(Audience.GROUP_MEMBERS, group)
                              .mapTo(Long.class)
                              .list()
                              .stream())
                  .toList();
          List<Long> listeners =
              Visibility.find(handle, where, sender)
                  .filter(id -> Audience.needsListeners(mentions))
                  .map(id -> handle.select(Audience.LISTENERS, id).mapTo(Long.class).list())
                  .orElse(List.of());
          Set<Long> deactivated =
              handle.select(DeactivationTables.ACCOUNTS).mapTo(Long.class).set();
          return new Audience(mentions, OptionalLong.empty(), members, listeners)
              .causes(account -> account != sender && !deactivated.contains(account));
        });
  }
}
