package dchat.chat.mail;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.attention.QuietHours;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import dchat.chat.moderation.Moderation;
import dchat.chat.push.Interest;
import dchat.chat.thread.ThreadColumns;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.mapper.RowMapper;

/** Reads who may need a mail, and about what. All methods block on the disk. */
public final class DueQueries {
  private static final String MAILBOXES =
      """
      SELECT x.*, %s AS newest, z.until_at, coalesce(q.time_zone, '') AS time_zone,
        coalesce(q.hours, '') AS hours,
        (SELECT string_agg(CAST(session AS TEXT), ',') FROM chat_push WHERE account = x.account)
          AS sessions
      FROM (%s) x LEFT JOIN chat_pause z ON z.account = x.account
      LEFT JOIN chat_quiet_hours q ON q.account = x.account
      WHERE NOT EXISTS (SELECT 1 FROM chat_sso_link WHERE account = x.account AND refused <> 0)
        AND %s
      """;

  /** Reads no messages, so its cost doesn't grow with what people leave unread. */
  private static final String NEWEST_UNREAD =
      """
      (SELECT max(n) FROM (
        SELECT max(log_index) AS n FROM chat_activity WHERE account = x.account AND is_read = 0
        UNION ALL SELECT max(last_reply) FROM chat_follower
          WHERE account = x.account AND last_reply > x.mailed_index AND last_reply > marker
        UNION ALL SELECT max(c.last_index) FROM chat_membership m
          JOIN chat_conversation c ON c.id = m.conversation
          WHERE m.account = x.account AND m.conversation < 0 AND c.last_index > m.marker) unread)
      """;

  private static final Interest.Sql INTEREST =
      new Interest.Sql(
          ":me",
          "k.entry",
          "k.message",
          "m.thread",
          "m.thread_only IS NULL",
          "coalesce(m.account, 0)");

  /**
   * {@code @here} is meant for those who are there. A page counts as the mention that it is, and
   * its rounds don't, because nobody wrote them.
   */
  private static final String UNREAD =
      """
      SELECT chat_event.log_index AS entry, chat_event.at, m.log_index AS message, m.author,
        (SELECT name FROM chat_display_name WHERE account = m.account) AS display_name,
        c.id AS conversation, CASE WHEN c.id < 0 THEN '' ELSE c.name END AS room,
        m.thread_only IS NULL AS is_in_room, %s
      FROM (SELECT log_index AS entry, message FROM chat_activity
          WHERE account = :me AND is_read = 0 AND log_index > :after
            AND cause IN ('mention', 'reply', 'group', 'channel', 'page') AND NOT EXISTS
              (SELECT 1 FROM chat_mark WHERE name = 'round' AND target = chat_activity.message)
        UNION SELECT e.log_index, e.log_index FROM chat_follower w CROSS JOIN chat_event e
          WHERE w.account = :me AND w.last_reply > :after AND w.last_reply > w.marker
            AND e.thread = w.root AND e.log_index > :after AND %s
        UNION SELECT e.log_index, e.log_index FROM chat_membership w CROSS JOIN chat_event e
          WHERE w.account = :me AND w.conversation < 0 AND e.conversation = w.conversation
            AND e.log_index > CASE WHEN w.marker > :after THEN w.marker ELSE :after END
            AND e.type = 'chat' AND e.text IS NOT NULL) k
      JOIN chat_event ON chat_event.log_index = k.entry
      JOIN chat_event m ON m.log_index = k.message
      JOIN chat_conversation c ON c.id = m.conversation
      %s AND m.text IS NOT NULL AND NOT %s
      """
          .formatted(
              INTEREST.columns(),
              ThreadColumns.reachesMe("e"),
              INTEREST.whereUnread(),
              EventRows.IS_IMPORTED);

  private final ReadOnlyJdbi reading;

  /** Reads the same tables as this history. */
  public DueQueries(PublicHistory history) {
    reading = history.reading();
  }

  /** What a mail is about. */
  public enum Topic {
    CONFIRMATION("0", "x.to_confirm = 1"),
    MESSAGES(NEWEST_UNREAD, "x.status = 'confirmed'");

    private final String query;

    Topic(String newest, String condition) {
      query = MAILBOXES.formatted(newest, MailAddress.SELECT, condition);
    }
  }

  /**
   * An address that may need a mail.
   *
   * @param newest for messages: no unread one has a higher index
   * @param quiet without the rooms that notify anyway
   * @param sessions those that have subscribed to pushes, even if they have expired
   */
  public record Mailbox(
      MailAddress address,
      long newest,
      long pausedUntilMillis,
      QuietHours quiet,
      List<Long> sessions) {
    /** Returns whether its account has access to the chat, without which it gets no mail. */
    public boolean mayGetMail(Moderation moderation, long now) {
      return !moderation.isDeactivated(address.account())
          && !moderation.isBanned(address.account(), now);
    }
  }

  /**
   * A message that a mail may name. It has no text, so no mail can contain one.
   *
   * @param entry the index of the message, or of the edit that has reached the account
   * @param atMillis the time of that entry
   * @param room empty if the conversation is direct
   */
  public record Item(
      long entry,
      long atMillis,
      long message,
      String author,
      Optional<String> displayName,
      long conversation,
      String room) {}

  /** Returns the addresses to consider, except those of people whom single sign-on refuses. */
  public List<Mailbox> mailboxes(Topic topic) {
    String query = topic.query + "ORDER BY x.account";
    return reading.withHandle(
        handle -> handle.createQuery(query).map((row, context) -> mailbox(row)).list());
  }

  /** The same for one account. */
  public Optional<Mailbox> mailbox(Topic topic, long account) {
    return select(topic.query + "AND x.account = :me", account, 0, (row, context) -> mailbox(row))
        .stream()
        .findFirst();
  }

  /** Returns the unread messages that would have been pushed since the last mail, oldest first. */
  public List<Item> unread(MailAddress to) {
    RowMapper<Optional<Item>> wanted =
        (row, context) ->
            Interest.read(row).isWanted(row.getBoolean("is_in_room"))
                ? Optional.of(item(row))
                : Optional.empty();
    return select(UNREAD + "ORDER BY 1", to.account(), to.mailedIndex(), wanted).stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns whether the account has read a conversation or a thread since its last mail. */
  public boolean hasRead(MailAddress to) {
    String query =
        """
        SELECT 1 FROM chat_membership WHERE account = :me AND marker_index > :after
        UNION ALL SELECT 1 FROM chat_mail WHERE account = :me AND read_index > :after
        """;
    return !select(query, to.account(), to.mailedIndex(), (row, context) -> true).isEmpty();
  }

  private <T> List<T> select(String query, long account, long after, RowMapper<T> mapper) {
    return reading.withHandle(
        handle ->
            handle.createQuery(query).bind("me", account).bind("after", after).map(mapper).list());
  }

  private static Mailbox mailbox(ResultSet row) throws SQLException {
    return new Mailbox(
        MailAddress.of(row),
        row.getLong("newest"),
        row.getLong("until_at"),
        new QuietHours(row.getString("time_zone"), row.getString("hours"), List.of()),
        Stream.ofNullable(row.getString("sessions"))
            .flatMap(all -> Stream.of(all.split(",")))
            .map(Long::valueOf)
            .toList());
  }

  private static Item item(ResultSet row) throws SQLException {
    return new Item(
        row.getLong("entry"),
        row.getLong("at"),
        row.getLong("message"),
        row.getString("author"),
        Optional.ofNullable(row.getString("display_name")),
        row.getLong("conversation"),
        row.getString("room"));
  }
}
