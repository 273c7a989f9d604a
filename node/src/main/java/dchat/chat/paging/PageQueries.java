package dchat.chat.paging;

import dchat.chat.Page;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.attention.ActivityHistory;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.PublicHistory;
import dchat.chat.moderation.Moderation;
import dchat.chat.retention.LogTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** Reads paging groups and pages. All methods block on the disk. */
public final class PageQueries {
  private static final String READABLE =
      " FROM chat_page p JOIN chat_event ON chat_event.log_index = p.message WHERE "
          + Visibility.READABLE;

  private static final String IS_MINE =
      """
      EXISTS (SELECT 1 FROM chat_page_group g JOIN chat_paging s ON s.name = g.name
        JOIN chat_group_member m ON m.name IN (s.name, s.second_group)
        WHERE g.root = p.root AND g.active = 1 AND m.account = :me)\
      """;

  /**
   * The condition that the page {@code p} calls the reader. A member of a second group counts only
   * after the escalation, or if one of the page's messages has called them.
   */
  private static final String CALLS_ME =
      """
      EXISTS (SELECT 1 FROM chat_page_group g JOIN chat_paging s ON s.name = g.name
        JOIN chat_group_member m ON m.name IN (s.name, s.second_group)
        WHERE g.root = p.root AND g.active = 1 AND m.account = :me AND (m.name = s.name
          OR p.rounds >= %d OR EXISTS (SELECT 1 FROM chat_activity a
            WHERE a.message IN (p.message, p.last_round, %s)
              AND a.account = :me AND a.cause = 'page')))\
      """
          .formatted(RoundRules.FIRST_ESCALATED_ROUND, StoredPage.LATEST);

  private final ReadOnlyJdbi reading;

  /** Reads from the database of this history. */
  public PageQueries(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * How a group pages.
   *
   * @param then its second group
   */
  public record Paging(long everySeconds, Optional<String> then) {
    /** Returns these paging groups and their second groups, sorted by name. */
    public static Stream<String> calledGroups(Map<String, Paging> groups) {
      Stream<String> second = groups.values().stream().flatMap(one -> one.then().stream());
      return Stream.concat(groups.keySet().stream(), second).distinct().sorted();
    }
  }

  /** Returns the paging groups by name. */
  public Map<String, Paging> groups() {
    return reading.withHandle(
        handle ->
            handle
                .createQuery("SELECT name, every_ms, nullif(second_group, '') FROM chat_paging")
                .map(
                    (row, context) ->
                        Map.entry(
                            row.getString(1),
                            new Paging(
                                row.getLong(2) / 1_000, Optional.ofNullable(row.getString(3)))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  /**
   * A page that can be taken.
   *
   * @param mine whether the reader is in one of its groups or their second groups
   * @param called whether it is also the reader's turn
   * @param message the newest that has called for it
   */
  public record Open(
      long id, PageState state, int rounds, boolean mine, boolean called, ChatEvent message) {}

  /** Returns the open pages before an id that an account may read, newest first. */
  public Page<Open> open(long account, boolean onlyCalled, long before, int limit) {
    record Row(long id, PageState state, int rounds, boolean mine, long latest, boolean called) {}
    return reading.inTransaction(
        handle -> {
          Page<Row> rows =
              Page.of(
                  handle
                      .createQuery(
                          "SELECT p.message, p.state, p.rounds, "
                              + IS_MINE
                              + ", "
                              + StoredPage.LATEST
                              + ", "
                              + CALLS_ME
                              + READABLE
                              + " AND p.message < :before AND "
                              + StoredPage.IS_OPEN
                              + (onlyCalled ? " AND " + CALLS_ME : "")
                              + " ORDER BY 1 DESC LIMIT :max")
                      .bind("me", account)
                      .bind("before", before)
                      .bind("max", limit + 1)
                      .map(
                          (row, context) ->
                              new Row(
                                  row.getLong(1),
                                  PageState.of(row.getString(2)),
                                  row.getInt(3),
                                  row.getBoolean(4),
                                  row.getLong(5),
                                  row.getBoolean(6)))
                      .list(),
                  limit);
          Map<Long, ChatEvent> messages =
              ActivityHistory.messages(
                  handle,
                  account,
                  rows.items().stream()
                      .flatMap(row -> Stream.of(row.id, row.latest))
                      .distinct()
                      .toList());
          return new Page<>(
              rows.items().stream()
                  .map(
                      row ->
                          new Open(
                              row.id,
                              row.state,
                              row.rounds,
                              row.mine,
                              row.called,
                              messages.getOrDefault(row.latest, messages.get(row.id))))
                  .toList(),
              rows.more());
        });
  }

  /** Returns the present state of those of these pages that an account may read. */
  public List<PageStatus> statuses(long account, List<Long> ids) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT "
                        + PageStatus.COLUMNS
                        + READABLE
                        + " AND p.message IN (<ids>) AND "
                        + PageStatus.IS_SHOWN
                        + " ORDER BY p.message")
                .bind("me", account)
                .bindList("ids", ids)
                .map((row, context) -> PageStatus.read(row, 1))
                .list());
  }

  /** A thread whose page needs a round or a notice, an interval after its last one. */
  public record Due(long root, long lastMillis, long intervalMillis) {
    /** Clocks that have gone back must not silence a page until they reach that time again. */
    public boolean isDueAt(long clockMillis) {
      return clockMillis - lastMillis >= intervalMillis
          || LogTime.wentBack(lastMillis, clockMillis);
    }
  }

  /** Returns what is due first, whether or not its time has come. */
  public List<Due> nextDue(int max) {
    return reading.withHandle(
        handle ->
            handle
                .select(
                    """
                    SELECT * FROM (SELECT root, 0 AS since, 0 AS pause FROM chat_page WHERE announce > 0
                      UNION ALL SELECT p.root, p.changed_at, %s FROM chat_page p WHERE %s) AS due
                    ORDER BY since + pause, root LIMIT ?
                    """
                        .formatted(StoredPage.INTERVAL, StoredPage.IS_WAITING),
                    max)
                .map((row, context) -> new Due(row.getLong(1), row.getLong(2), row.getLong(3)))
                .list());
  }

  /** Returns for each group when its open pages were last found to have no answer. */
  public Map<String, Long> unanswered() {
    return latestByGroup(
        "CASE p.state WHEN 'unanswered' THEN p.changed_at ELSE c.unanswered_at END");
  }

  /** Returns for each group when one of its open pages last began to call nobody. */
  public Map<String, Long> unreached() {
    return latestByGroup("c.unreached_at");
  }

  private Map<String, Long> latestByGroup(String time) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    """
                    SELECT g.name, max(%1$s) FROM chat_page p JOIN chat_page_group g ON g.root = p.root
                    LEFT JOIN chat_page_course c ON c.root = p.root
                    WHERE g.active = 1 AND %1$s > 0 AND %2$s GROUP BY g.name
                    """
                        .formatted(time, StoredPage.IS_OPEN))
                .map((row, context) -> Map.entry(row.getString(1), row.getLong(2)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  /**
   * Returns the accounts that a new page for a paging group would call.
   *
   * @param sender 0 for a webhook
   */
  public List<Long> calledAtOnce(String group, Room room, long sender, Moderation moderation) {
    var onCall =
        new OnCall(moderation, one -> one != sender && room.isVisibleTo(OptionalLong.of(one)));
    return reading.withHandle(
        handle ->
            onCall.among(
                members(handle, "name", group), members(handle, "second_group", group), false));
  }

  /** Returns the accounts of a paging group's second group that its later rounds would call. */
  public List<Long> calledLater(String group, Room room, Moderation moderation) {
    var onCall = new OnCall(moderation, one -> room.isVisibleTo(OptionalLong.of(one)));
    return reading.withHandle(
        handle -> onCall.among(List.of(), members(handle, "second_group", group), true));
  }

  private static List<Long> members(Handle handle, String column, String group) {
    return handle
        .select(
            "SELECT m.account FROM chat_paging s JOIN chat_group_member m ON m.name = s.%s WHERE s.name = ?"
                .formatted(column),
            group)
        .mapTo(Long.class)
        .list();
  }
}
