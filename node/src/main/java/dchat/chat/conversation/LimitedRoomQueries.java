package dchat.chat.conversation;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.event.PublicHistory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads about the people in the rooms of limited accounts. All methods block on the disk. */
public final class LimitedRoomQueries {
  private static final String ADDITIONS =
      """
      SELECT a.account, c.id, a.added_by FROM chat_limited_addition a
      JOIN chat_conversation c ON c.id = a.conversation WHERE a.removed = 0 AND %s ORDER BY c.id
      """
          .formatted(Visibility.KNOWN);

  /** Bounded, because clients reload the list of people after every change to it. */
  private static final String RECENT_AUTHORS =
      """
      SELECT DISTINCT account FROM (SELECT account FROM chat_event
        WHERE conversation = :room AND type = 'chat' AND text IS NOT NULL AND %s
        ORDER BY log_index DESC LIMIT 1000) recent WHERE account IS NOT NULL
      """
          .formatted(Visibility.READABLE_IN_KNOWN_ROOM);

  private final ReadOnlyJdbi reading;

  /** Reads from the database of this history. */
  public LimitedRoomQueries(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * Says who added a limited account to a room.
   *
   * @param by 0 for an administrator
   */
  public record Addition(long account, long room, long by) {}

  /** Returns the additions to the rooms that the reader knows, by added account. */
  public Map<Long, List<Addition>> additions(long me) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(ADDITIONS)
                .bind("me", me)
                .map((row, context) -> new Addition(row.getLong(1), row.getLong(2), row.getLong(3)))
                .collect(Collectors.groupingBy(Addition::account)));
  }

  /** Returns the authors of the latest messages in a room that the reader sees. */
  public Set<Long> recentAuthors(Room room, long me) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(RECENT_AUTHORS)
                .bind("room", room.createdIndex())
                .bind("me", me)
                .mapTo(Long.class)
                .set());
  }
}
