package dchat.chat.paging;

import dchat.chat.Page;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.ChatEvent;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Reads all pages, open or not, for the review of a night. Blocks on the disk. */
public final class PageHistory {
  private static final String PAGES =
      """
      SELECT p.message, p.state, p.rounds, p.changed_at, p.resolved_at, p.names, p.is_past,
        (SELECT name FROM chat_account WHERE id = p.taker AND deleted_at IS NULL)
      FROM (SELECT message, state, rounds, changed_at, resolved_at, taker, names, 1 AS is_past
          FROM chat_past_page
        UNION ALL SELECT message, state, rounds, changed_at, resolved_at, taker,
          (SELECT string_agg(name, ',') FROM chat_page_group g WHERE g.root = l.root AND g.active > 0), 0
          FROM chat_page l) p
      JOIN chat_event ON chat_event.log_index = p.message
      WHERE p.message < :before AND chat_event.at >= :since AND %s ORDER BY 1 DESC LIMIT :max
      """
          .formatted(Visibility.READABLE);

  private static final String MY_GROUPS =
      """
      SELECT s.name FROM chat_paging s JOIN chat_group_member m ON m.name IN (s.name, s.second_group)
      WHERE m.account = ?
      """;

  private final ReadOnlyJdbi reading;

  /** Reads from the database of this history. */
  public PageHistory(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * A page and what became of it.
   *
   * @param state waiting, unanswered, taken, resolved or stopped
   * @param takenAtMillis 0 unless it was taken
   * @param resolvedAtMillis 0 unless its alert was resolved
   */
  public record Outcome(
      long id,
      String state,
      List<String> groups,
      int rounds,
      long takenAtMillis,
      Optional<String> takenBy,
      long resolvedAtMillis) {}

  /**
   * A page as a reader gets it.
   *
   * @param mine whether the reader is in one of its groups or their second groups now
   * @param message the one that began it, which may be deleted
   */
  public record Item(Outcome outcome, boolean mine, ChatEvent message) {}

  /** Returns the pages before an id that an account may read, newest first. */
  public Page<Item> since(long account, long sinceMillis, long before, int limit) {
    return reading.inTransaction(
        handle -> {
          Page<Outcome> found =
              Page.of(
                  handle
                      .createQuery(PAGES)
                      .bind("me", account)
                      .bind("since", sinceMillis)
                      .bind("before", before)
                      .bind("max", limit + 1)
                      .map((row, context) -> outcome(row))
                      .list(),
                  limit);
          List<String> mine = handle.select(MY_GROUPS, account).mapTo(String.class).list();
          Map<Long, ChatEvent> messages = messages(handle, account, found.items());
          return new Page<>(
              found.items().stream()
                  .map(
                      one ->
                          new Item(
                              one, !Collections.disjoint(mine, one.groups), messages.get(one.id)))
                  .toList(),
              found.more());
        });
  }

  private static Map<Long, ChatEvent> messages(Handle handle, long account, List<Outcome> pages) {
    return pages.isEmpty()
        ? Map.of()
        : handle
            .createQuery(EventRows.MESSAGES + " WHERE log_index IN (<indexes>)")
            .bind("me", account)
            .bindList("indexes", pages.stream().map(Outcome::id).toList())
            .map((row, context) -> EventRows.read(row))
            .collect(Collectors.toMap(ChatEvent::index, event -> event));
  }

  private static Outcome outcome(ResultSet row) throws SQLException {
    PageState state = PageState.of(row.getString(2));
    long resolvedAt = row.getLong(5);
    boolean isPast = row.getInt(7) == 1;
    String shown =
        switch (state) {
          case WAITING -> resolvedAt > 0 ? "resolved" : isPast ? "stopped" : state.code();
          case UNANSWERED, TAKEN -> state.code();
          case OFF, DELETED, ARCHIVED, RESTORED -> "stopped";
        };
    return new Outcome(
        row.getLong(1),
        shown,
        Optional.ofNullable(row.getString(6)).stream()
            .flatMap(names -> List.of(names.split(",")).stream())
            .filter(name -> !name.isEmpty())
            .sorted()
            .toList(),
        row.getInt(3),
        state == PageState.TAKEN ? row.getLong(4) : 0,
        Optional.ofNullable(row.getString(8)),
        resolvedAt);
  }
}
