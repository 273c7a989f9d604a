package dchat.chat.event;

import dchat.chat.conversation.Room;
import dchat.chat.conversation.Visibility;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Finds the newest messages of several rooms. Reads each room by itself, so the cost doesn't depend
 * on the messages in other rooms.
 */
final class NewestLines {
  /** A query costs more than looking into a room, and SQLite limits the parts of a union. */
  private static final int ROOMS_PER_QUERY = 32;

  /** So many of the chat's newest events are looked at first, for each message to find. */
  private static final int RECENT_PER_MESSAGE = 5;

  private static final String OF_ROOM =
      "SELECT log_index FROM (SELECT log_index FROM chat_event WHERE conversation = ? AND type ="
          + " 'chat' AND log_index > ? ORDER BY log_index DESC LIMIT ?) AS newest";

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
   * @param rooms those that the reader sees in this transaction
   * @param reader an account; 0 for a guest
   */
  List<ChatEvent> in(List<Room> rooms, long reader) {
    List<Long> ids = rooms.stream().map(Room::createdIndex).toList();
    List<Long> newest =
        ids.size() <= ROOMS_PER_QUERY
            ? messages(ids, 0)
            : amongRecent(Set.copyOf(ids)).orElseGet(() -> messagesOfMany(ids));
    return newest.isEmpty() ? List.of() : read(newest, reader);
  }

  /**
   * Returns the messages if the chat's newest events contain enough. They usually do for a reader
   * of hundreds of rooms, and one query is then much faster than looking into each.
   */
  private Optional<List<Long>> amongRecent(Set<Long> rooms) {
    List<Map.Entry<Long, Long>> recent =
        handle
            .select(
                "SELECT log_index, conversation FROM (SELECT log_index, conversation, type FROM"
                    + " chat_event ORDER BY log_index DESC LIMIT ?) AS recent WHERE type = 'chat'"
                    + " AND log_index > conversation ORDER BY log_index DESC",
                (long) RECENT_PER_MESSAGE * max)
            .map((row, context) -> Map.entry(row.getLong(1), row.getLong(2)))
            .list();
    Map<Long, Integer> perRoom = new HashMap<>();
    List<Long> found = new ArrayList<>();
    for (Map.Entry<Long, Long> message : recent) {
      long room = message.getValue();
      if (rooms.contains(room) && perRoom.merge(room, 1, Integer::sum) <= maxPerRoom) {
        found.add(message.getKey());
      }
    }
    return found.size() < max ? Optional.empty() : Optional.of(found.subList(0, max));
  }

  /** Begins with the rooms that were active last, because the others may have nothing as new. */
  private List<Long> messagesOfMany(List<Long> rooms) {
    Map<Long, Long> lastEvents = lastEvents(rooms);
    List<List<Long>> portions =
        rooms.stream()
            .sorted(Comparator.<Long, Long>comparing(lastEvents::get).reversed())
            .gather(Gatherers.windowFixed(ROOMS_PER_QUERY))
            .toList();
    var newest = new PriorityQueue<Long>();
    for (List<Long> portion : portions) {
      long after = newest.size() < max || newest.isEmpty() ? 0 : newest.element();
      if (lastEvents.get(portion.getFirst()) <= after) {
        break;
      }
      newest.addAll(messages(portion, after));
      while (newest.size() > max) {
        newest.remove();
      }
    }
    return List.copyOf(newest);
  }

  private Map<Long, Long> lastEvents(List<Long> rooms) {
    Map<Long, Long> last = new HashMap<>();
    handle
        .createQuery(
            "SELECT id, (SELECT max(log_index) FROM chat_event WHERE conversation = c.id) FROM"
                + " chat_conversation c WHERE id IN "
                + rooms.stream().map(String::valueOf).collect(Collectors.joining(",", "(", ")")))
        .map((row, context) -> Map.entry(row.getLong(1), row.getLong(2)))
        .forEach(room -> last.put(room.getKey(), room.getValue()));
    return last;
  }

  private List<Long> messages(List<Long> rooms, long after) {
    if (rooms.isEmpty()) {
      return List.of();
    }
    Query query =
        handle.createQuery(
            String.join(" UNION ALL ", Collections.nCopies(rooms.size(), OF_ROOM))
                + " ORDER BY 1 DESC LIMIT ?");
    int place = 0;
    for (long room : rooms) {
      query.bind(place++, room);
      query.bind(place++, Math.max(room, after));
      query.bind(place++, Math.min(max, maxPerRoom));
    }
    return query.bind(place, max).mapTo(Long.class).list();
  }

  private List<ChatEvent> read(List<Long> messages, long reader) {
    return PublicHistory.readPage(
            handle
                .createQuery(
                    EventRows.MESSAGES
                        + " WHERE log_index IN (<messages>) AND "
                        + Visibility.READABLE_IN_KNOWN_ROOM
                        + " ORDER BY log_index DESC LIMIT :max")
                .bindList("messages", messages)
                .bind("me", reader),
            messages.size())
        .items()
        .reversed();
  }
}
