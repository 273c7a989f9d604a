package dchat.chat.event;

import dchat.chat.conversation.Room;
import dchat.chat.conversation.Visibility;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jdbi.v3.core.Handle;

/**
 * Finds the newest messages of several rooms. Reads each room by itself, so the cost doesn't depend
 * on the messages in other rooms.
 */
final class NewestLines {
  private final Handle handle;
  private final int max;
  private final int maxPerRoom;

  /**
   * @param max how many messages to find
   */
  NewestLines(Handle handle, int max, int maxPerRoom) {
    this.handle = handle;
    this.max = max;
    this.maxPerRoom = maxPerRoom;
  }

  /**
   * Returns the messages since the rooms were created, newest last, and fewer if they are long.
   *
   * @param reader an account; 0 for a guest
   */
  List<ChatEvent> in(List<Room> rooms, long reader) {
    var newest = new PriorityQueue<Long>();
    Map<Long, Long> lastEvents = lastEvents();
    Comparator<Room> byLastEvent =
        Comparator.comparingLong(room -> lastEvents.getOrDefault(room.createdIndex(), 0L));
    for (Room room : rooms.stream().sorted(byLastEvent.reversed()).toList()) {
      long after = Math.max(room.createdIndex(), newest.size() < max ? 0 : newest.element());
      if (lastEvents.getOrDefault(room.createdIndex(), 0L) <= after) {
        continue;
      }
      newest.addAll(messages(room.createdIndex(), after));
      while (newest.size() > max) {
        newest.remove();
      }
    }
    return newest.isEmpty() ? List.of() : read(List.copyOf(newest), reader);
  }

  private Map<Long, Long> lastEvents() {
    Map<Long, Long> last = new HashMap<>();
    handle
        .createQuery(
            "SELECT id, (SELECT max(log_index) FROM chat_event WHERE conversation = c.id) FROM"
                + " chat_conversation c WHERE id >= 0")
        .map((row, context) -> Map.entry(row.getLong(1), row.getLong(2)))
        .forEach(room -> last.put(room.getKey(), room.getValue()));
    return last;
  }

  private List<Long> messages(long room, long after) {
    return handle
        .createQuery(
            "SELECT log_index FROM chat_event WHERE conversation = :room AND type = 'chat'"
                + " AND log_index > :after ORDER BY log_index DESC LIMIT :max")
        .bind("room", room)
        .bind("after", after)
        .bind("max", Math.min(max, maxPerRoom))
        .mapTo(Long.class)
        .list();
  }

  private List<ChatEvent> read(List<Long> messages, long reader) {
    return PublicHistory.readPage(
            handle
                .createQuery(
                    EventRows.MESSAGES
                        + " WHERE log_index IN (<messages>) AND "
                        + Visibility.READABLE
                        + " ORDER BY log_index DESC LIMIT :max")
                .bindList("messages", messages)
                .bind("me", reader),
            messages.size())
        .items()
        .reversed();
  }
}
