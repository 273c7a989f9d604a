package dchat.chat.event;

import dchat.chat.Page;
import dchat.chat.attention.Reminders;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/**
 * Reads the stored events that concern one reader: read markers, preferences, unread reminders, and
 * rooms that come and go.
 */
final class PersonalEvents {

  /**
   * The read markers of {@code :me}: index of the change, marker, room, participants, and whether
   * it went back. A marker that has moved on after going back comes at both indexes, because the
   * later one may be sent from memory, where it only goes forward.
   */
  private static final String MARKERS =
      """
      %s UNION ALL %s AND s.back_index < m.marker_index
      UNION ALL SELECT marker_index, marker, room, NULL, FALSE FROM chat_detached_marker
      WHERE account = :me AND marker_index > :after AND %s
      """
          .formatted(
              markersAt("m.marker_index"), markersAt("s.back_index"), Visibility.unlimited(":me"));

  private static final String NOTICES =
      """
      SELECT log_index, type, author, name, at, room FROM chat_room_notice n
      WHERE log_index > :after AND (account = :me AND :me <> 0 OR account = CASE
        WHEN EXISTS (SELECT 1 FROM chat_membership m
          WHERE m.conversation = n.room AND m.account = :me AND m.admitted = 1) THEN -1
        WHEN %s THEN 0 END)
      ORDER BY log_index LIMIT :max
      """
          .formatted(Visibility.withinLimit(":me", "n.room"));

  private PersonalEvents() {}

  private static String markersAt(String index) {
    return """
    SELECT %1$s, marker, coalesce(%2$s, c.name), %3$s, coalesce(s.back_index = %1$s, FALSE)
    FROM chat_membership m JOIN chat_conversation c ON c.id = m.conversation
      LEFT JOIN chat_subscription s ON s.conversation = c.id AND s.account = :me
    WHERE m.account = :me AND %1$s > :after AND (m.admitted = 1 OR %4$s)
    """
        .formatted(
            index,
            Conversations.formerName("c.id", index),
            Conversations.participantsOf("c.id"),
            Visibility.withinLimit(":me", "c.id"));
  }

  /** Returns the events after an index, in order, at most {@code max}. */
  static Page<Event> after(Handle handle, long account, long after, int max) {
    List<Event> own = new ArrayList<>(markersAfter(handle, account, after, max + 1));
    own.addAll(noticesAfter(handle, account, after, max + 1));
    own.addAll(remindersAfter(handle, account, after, max + 1));
    handle
        .select(
            "SELECT changed_index FROM chat_preference WHERE account = ? AND changed_index > ?",
            account,
            after)
        .mapTo(Long.class)
        .forEach(index -> own.add(new PersonalEvent.PreferencesChanged(index, account)));
    own.sort(Comparator.comparingLong(Event::index));
    return Page.of(own, max);
  }

  private static List<Event> remindersAfter(Handle handle, long account, long after, int max) {
    return handle
        .createQuery(
            "SELECT w.fired_index, w.message FROM "
                + Reminders.UNREAD
                + " AND w.fired_index > :after ORDER BY w.fired_index LIMIT :max")
        .bind("me", account)
        .bind("after", after)
        .bind("max", max)
        .<Event>map(
            (row, context) -> new PersonalEvent.Reminded(row.getLong(1), account, row.getLong(2)))
        .list();
  }

  private static List<Event> markersAfter(Handle handle, long account, long after, int max) {
    return handle
        .createQuery(MARKERS + " ORDER BY 1, 3 LIMIT :max")
        .bind("me", account)
        .bind("after", after)
        .bind("max", max)
        .<Event>map(
            (row, context) ->
                new PersonalEvent.MarkerMoved(
                    row.getLong(1),
                    account,
                    Conversations.read(row, 3, account),
                    row.getLong(2),
                    row.getBoolean(5)))
        .list();
  }

  /**
   * Returns notices of private rooms that have appeared or disappeared for this account, 0 for
   * guests.
   */
  static List<Event> noticesAfter(Handle handle, long account, long after, int max) {
    return handle
        .createQuery(NOTICES)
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
                            row.getLong(5))
                        .inRoom(row.getLong(6)),
                    Set.of(account),
                    false))
        .list();
  }
}
