package dchat.chat.push;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import dchat.chat.paging.PageStatus;
import dchat.chat.push.PushHistory.Device;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads what has happened, and on which devices it is news. All methods block on the disk. */
public final class NewsQueries {

  private static final String MESSAGES =
      """
      SELECT chat_event.log_index AS entry, chat_event.at, c.id AS conversation,
        CASE WHEN c.id < 0 THEN '' ELSE c.name END AS room, %s AS participants,
        m.log_index AS message, m.id, m.author, m.account, m.text,
        (SELECT f.name FROM chat_file f WHERE f.message = m.log_index ORDER BY f.place LIMIT 1)
          AS first_file,
        c.id < 0 OR m.thread IS NOT NULL
          OR EXISTS (SELECT 1 FROM chat_activity a WHERE a.message = m.log_index)
          OR c.id IN (SELECT conversation FROM chat_subscription WHERE level = 'all'
            AND conversation IN (SELECT conversation FROM chat_event e
              WHERE e.log_index > :after AND e.log_index <= :upTo)) AS has_audience,
        m.thread, (SELECT r.id FROM chat_event r WHERE r.log_index = m.thread) AS root_id,
        m.thread_only, FALSE AS is_reminder,
        (SELECT p.message FROM chat_page p WHERE p.root = coalesce(m.thread, m.log_index)
          AND p.message <= m.log_index AND m.log_index = chat_event.log_index
          AND p.resolved_at = 0 AND (p.state = 'waiting'
            OR p.state = 'taken' AND p.message < m.log_index AND NOT EXISTS
              (SELECT 1 FROM chat_mark WHERE name = 'round' AND target = m.log_index))) AS page,
        EXISTS (SELECT 1 FROM chat_mark WHERE name = 'round' AND target = m.log_index) AS is_round
      FROM chat_event
      JOIN chat_event m ON m.log_index = CASE chat_event.type WHEN 'chat' THEN chat_event.log_index
        ELSE (SELECT r.message FROM chat_reference r WHERE r.log_index = chat_event.log_index) END
      JOIN chat_conversation c ON c.id = m.conversation
      WHERE chat_event.log_index > :after AND chat_event.log_index <= :upTo
        AND chat_event.type IN ('chat', 'message_edit') AND m.text IS NOT NULL AND NOT %s
      """
          .formatted(Conversations.participantsOf("c.id"), EventRows.IS_IMPORTED);

  private static final String ADMISSIONS =
      """
      SELECT n.log_index, n.at, c.id, c.name, NULL, n.log_index, 'room ' || n.log_index, n.author,
        0, '', NULL, TRUE, NULL, NULL, NULL, FALSE, NULL, FALSE
      FROM chat_room_notice n JOIN chat_conversation c ON c.id = n.room
      WHERE n.log_index > :after AND n.log_index <= :upTo
        AND EXISTS (SELECT 1 FROM chat_activity a WHERE a.message = n.log_index)
      """;

  private static final String REMINDERS =
      """
      SELECT w.fired_index, w.fired_at, c.id, CASE WHEN c.id < 0 THEN '' ELSE c.name END, %s,
        m.log_index, m.id, m.author, m.account, m.text,
        (SELECT f.name FROM chat_file f WHERE f.message = m.log_index ORDER BY f.place LIMIT 1),
        TRUE, m.thread, (SELECT r.id FROM chat_event r WHERE r.log_index = m.thread),
        m.thread_only, TRUE, NULL, FALSE
      FROM chat_reminder w JOIN chat_event m ON m.log_index = w.message
      JOIN chat_conversation c ON c.id = m.conversation
      WHERE w.fired_index > :after AND w.fired_index <= :upTo
      """
          .formatted(Conversations.participantsOf("c.id"));

  /** People have chosen the time themselves, so only a pause silences a reminder, and no level. */
  private static final String REMINDED =
      """
      SELECT %s, 'reminder' AS cause, 'all' AS level, TRUE AS has_joined,
        EXISTS (SELECT 1 FROM chat_pause z WHERE z.account = p.account AND z.until_at > :at)
          AS is_paused,
        FALSE AS follows
      FROM chat_reminder w JOIN chat_push p ON p.account = w.account
      JOIN chat_conversation c ON c.id = :conversation
      WHERE w.fired_index = :entry AND w.is_read = 0 AND p.since < :entry AND %s
      """
          .formatted(PushHistory.DEVICE, Visibility.readable(":message", "p.account"));

  /** Reading doesn't answer a page, so it doesn't stop the notification either. */
  private static final String CALLED =
      """
      SELECT %s FROM chat_activity a JOIN chat_push p ON p.account = a.account
      JOIN chat_conversation c ON c.id = a.conversation
      WHERE a.message = :message AND a.cause = 'page' AND p.since < :message AND %s
      """
          .formatted(PushHistory.DEVICE, Visibility.readable(":message", "p.account"));

  private static final Interest.Sql INTEREST =
      new Interest.Sql("p.account", ":entry", ":message", ":thread", ":isInRoom", ":author");

  private static final String READERS =
      """
      SELECT %s, %s,
        EXISTS (SELECT 1 FROM chat_pause z WHERE z.account = p.account AND z.until_at > :at)
          AS is_paused
      FROM chat_push p JOIN chat_conversation c ON c.id = :conversation
      %s AND p.since < :entry
      """
          .formatted(PushHistory.DEVICE, INTEREST.columns(), INTEREST.whereUnread());

  private static final String IN_AUDIENCE =
      """
      AND p.account IN (SELECT account FROM chat_activity WHERE message = :message
        UNION SELECT account FROM chat_follower WHERE root = :thread
        UNION SELECT account FROM chat_subscription
          WHERE conversation = :conversation AND level = 'all'
        UNION SELECT account FROM chat_membership
          WHERE conversation = :conversation AND :conversation < 0)
      """;

  private final ReadOnlyJdbi reading;

  public NewsQueries(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * A device of somebody who may read the news, but hasn't done so.
   *
   * @param isPaused whether the account has a pause that ends after the entry's time
   */
  public record Reader(Device device, Interest interest, boolean isPaused) {}

  /** Returns the news in a part of the log, in order. Imported and deleted messages are none. */
  public List<News> between(long after, long upTo) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    String.join("UNION ALL ", MESSAGES, ADMISSIONS, REMINDERS) + "ORDER BY 1")
                .bind("after", after)
                .bind("upTo", upTo)
                .map((row, context) -> news(row))
                .list());
  }

  /** Returns the entry at this index, if it still is news. */
  public Optional<News> at(long index) {
    return between(index - 1, index).stream().findFirst();
  }

  /** Returns the newest message that has called for a page. */
  public Optional<News> latestOf(long page) {
    return reading
        .withHandle(
            handle ->
                handle
                    .select(
                        "SELECT " + PageStatus.LATEST + " FROM chat_page p WHERE p.message = ?",
                        page)
                    .mapTo(Long.class)
                    .findOne())
        .flatMap(this::at);
  }

  /** Returns the devices of those whom the news reaches, or who may want every message there. */
  public List<Reader> audienceOf(News news) {
    if (news.isReminder()) {
      return readers(news, "", Map.of());
    }
    return news.hasAudience() ? readers(news, IN_AUDIENCE, Map.of()) : List.of();
  }

  /**
   * Returns the devices of those whom the news calls for a page that still waits. An alert that has
   * joined a page rings even after the take, because the taker may not have seen it.
   */
  public List<Device> calledBy(News news) {
    if (news.page() == 0) {
      return List.of();
    }
    return reading.withHandle(
        handle ->
            handle
                .createQuery(CALLED)
                .bind("message", news.index())
                .map((row, context) -> PushHistory.device(row))
                .list());
  }

  /** Returns the devices of one account, whether it is in the audience or not. */
  public List<Reader> readersOf(News news, long account) {
    return readers(news, "AND p.account = :account", Map.of("account", account));
  }

  private List<Reader> readers(News news, String condition, Map<String, Long> values) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery((news.isReminder() ? REMINDED : READERS) + condition)
                .bind("entry", news.index())
                .bind("at", news.atMillis())
                .bind("conversation", news.where().id())
                .bind("message", news.message().index())
                .bind("thread", news.message().thread())
                .bind("isInRoom", news.message().isInRoom())
                .bind("author", news.message().account())
                .bindMap(values)
                .map((row, context) -> reader(row))
                .list());
  }

  private static Reader reader(ResultSet row) throws SQLException {
    return new Reader(PushHistory.device(row), Interest.read(row), row.getBoolean("is_paused"));
  }

  private static Optional<News.Root> root(ResultSet row) throws SQLException {
    String id = row.getString("root_id");
    return id == null
        ? Optional.empty()
        : Optional.of(new News.Root(row.getLong("thread"), id, row.getInt("thread_only") == 0));
  }

  private static News news(ResultSet row) throws SQLException {
    return new News(
        row.getLong("entry"),
        row.getLong("at"),
        new News.Where(
            row.getLong("conversation"),
            row.getString("room"),
            Optional.ofNullable(row.getString("participants"))
                .map(Conversations::participants)
                .orElse(List.of())),
        new News.Message(
            row.getLong("message"),
            row.getString("id"),
            row.getString("author"),
            row.getLong("account"),
            row.getString("text"),
            Optional.ofNullable(row.getString("first_file")).orElse(""),
            root(row)),
        row.getBoolean("has_audience"),
        row.getBoolean("is_reminder"),
        row.getLong("page"),
        row.getBoolean("is_round"));
  }
}
