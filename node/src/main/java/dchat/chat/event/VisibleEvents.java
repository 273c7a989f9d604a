package dchat.chat.event;

import dchat.chat.Page;
import dchat.chat.conversation.Visibility;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Reads the events that someone may see, in order. Jumps over long stretches of hidden ones, such
 * as a hundred thousand messages in a private room.
 */
final class VisibleEvents {
  /** How many log entries to search before jumping. */
  private static final long FIRST_STRETCH = 2_000;

  private static final String NEXT =
      "SELECT min(next) FROM (SELECT (SELECT min(log_index) FROM chat_event WHERE conversation ="
          + " c.id AND log_index > "
          + Visibility.READABLE_AFTER
          + ") AS next FROM chat_conversation c WHERE (c.state <> 'deleted' OR c.kind = 'public')"
          + " AND "
          + Visibility.ALL_KNOWN
          + " UNION ALL SELECT min(log_index) FROM chat_event WHERE conversation IS NULL AND"
          + " log_index > :after) AS conversations";

  private final Handle handle;
  private final long reader;
  private final String condition;

  /**
   * @param reader an account; 0 for a guest
   */
  VisibleEvents(Handle handle, long reader) {
    this(handle, reader, Visibility.READABLE);
  }

  private VisibleEvents(Handle handle, long reader, String condition) {
    this.handle = handle;
    this.reader = reader;
    this.condition = condition;
  }

  /** Leaves out imported messages, which are no news. */
  VisibleEvents asNews() {
    return new VisibleEvents(handle, reader, condition + " AND NOT " + EventRows.IS_IMPORTED);
  }

  /** Returns the first events after an index, up to another one. */
  Page<ChatEvent> between(long after, long upTo, int max) {
    List<ChatEvent> found = new ArrayList<>();
    int weight = 0;
    long stretch = FIRST_STRETCH;
    for (long from = after; from < upTo; ) {
      long to = Math.min(upTo, from + stretch);
      // With 0, this only finds out whether there are more.
      int rest = weight < PublicHistory.MAX_PAGE_WEIGHT ? max - found.size() : 0;
      Page<ChatEvent> page = PublicHistory.readPage(query(from, to), rest);
      found.addAll(page.items());
      if (page.more()) {
        return new Page<>(found, true);
      }
      weight += page.items().stream().mapToInt(ChatEvent::weight).sum();
      if (page.items().isEmpty() && to < upTo) {
        from = next(to).orElse(upTo + 1) - 1;
        stretch = FIRST_STRETCH;
      } else {
        from = to;
        stretch *= 2;
      }
    }
    return new Page<>(found, false);
  }

  /**
   * Same as the other method, but without the messages of other rooms. Doesn't jump, because their
   * remaining events may be anywhere. The cheap condition comes first.
   */
  Page<ChatEvent> between(long after, long upTo, int max, FollowedRooms rooms) {
    var followed =
        new VisibleEvents(handle, reader, FollowedRooms.condition() + " AND " + condition);
    return PublicHistory.readPage(
        followed.query(after, upTo).bind("rooms", rooms.parameter()), max);
  }

  /** Same as the first method, but only among some rows. */
  Page<ChatEvent> between(long after, long upTo, int max, SelectedRows rows) {
    var selected = new VisibleEvents(handle, reader, rows.condition() + " AND " + condition);
    return PublicHistory.readPage(selected.query(after, upTo).bind("id", rows.id()), max);
  }

  private Query query(long after, long upTo) {
    return handle
        .createQuery(
            EventRows.EVENTS
                + " WHERE log_index > :after AND log_index <= :upTo AND "
                + condition
                + " ORDER BY log_index LIMIT :max")
        .bind("me", reader)
        .bind("after", after)
        .bind("upTo", upTo);
  }

  /**
   * Returns the index of the next event that may be visible. Looks into each conversation, because
   * the events have an index by conversation.
   */
  private Optional<Long> next(long after) {
    return handle
        .createQuery(NEXT)
        .bind("after", after)
        .bind("me", reader)
        .mapTo(Long.class)
        .findOne();
  }
}
