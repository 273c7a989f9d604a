package dchat.chat.event;

import dchat.chat.ChatView;
import dchat.chat.Page;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.Visibility;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Reads the chat's tables on separate connections, so readers and the writer don't wait for each
 * other. Each answer is consistent in itself. All methods block on the disk and may be called from
 * any thread. If the database is away, they throw a {@code ChatStorageException}.
 */
public final class PublicHistory {
  /** A page ends when it has this many characters, however few events that are. */
  static final int MAX_PAGE_WEIGHT = 256 * 1024;

  private final ReadOnlyJdbi reading;

  /**
   * @param dataSource its connections see only committed data and begin transactions deferred, so
   *     that reading takes no write lock
   */
  public PublicHistory(DataSource dataSource) {
    reading = new ReadOnlyJdbi(dataSource);
  }

  /** Returns the index of the last entry in the tables. */
  public long appliedIndex() {
    return reading.withHandle(PublicHistory::appliedIndex);
  }

  /** Returns the index at which the command with this id was accepted, if it was. */
  public Optional<Long> findAccepted(String id) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery("SELECT log_index FROM chat_accepted WHERE id = :id")
                .bind("id", id)
                .mapTo(Long.class)
                .findOne());
  }

  /** Returns when the author has last posted in a room, if that wasn't long ago. */
  public Optional<Long> lastPostMillis(Room room, String author) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT max(at) FROM (SELECT author, at FROM chat_event WHERE conversation ="
                        + " :room AND type = 'chat' ORDER BY log_index DESC LIMIT 500) AS newest"
                        + " WHERE author = :author")
                .bind("room", room.createdIndex())
                .bind("author", author)
                .mapTo(Long.class)
                .findOne());
  }

  /** Returns the hash of an account's password, in PHC format. */
  public Optional<String> password(long account) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery("SELECT phc FROM chat_password WHERE account = :account")
                .bind("account", account)
                .mapTo(String.class)
                .findOne());
  }

  /**
   * A part of the history that no longer grows, to be read in pages.
   *
   * @param after exclusive lower bound
   * @param upTo inclusive upper bound: what was applied at the time of the request
   * @param room the id of the only room to read; empty for all
   */
  public record Range(long after, long upTo, Optional<Long> room) {

    /** Selects all public events after {@code after} that {@code now} includes, in log order. */
    public static Range of(ChatView now, long after) {
      return new Range(after, now.appliedIndex(), Optional.empty());
    }

    /**
     * Selects the events of a room after {@code after} and since the room's creation.
     *
     * @return empty if there is no such room
     */
    public static Optional<Range> ofRoom(ChatView now, String room, long after) {
      return now.room(room)
          .map(
              found ->
                  new Range(
                      Math.max(after, found.createdIndex()),
                      now.appliedIndex(),
                      Optional.of(found.createdIndex())));
    }

    /** Returns the rest after {@code page}, which must not be empty or the last one. */
    public Range after(Page<ChatEvent> page) {
      return new Range(page.items().getLast().index(), upTo, room);
    }
  }

  /** Selects all stored public events after {@code after}, in log order. */
  public Range history(long after) {
    return new Range(after, appliedIndex(), Optional.empty());
  }

  /** Returns the first events, at most {@code maxEvents}. */
  public Page<ChatEvent> page(Range range, int maxEvents) {
    return reading.inTransaction(
        handle ->
            range.room().isEmpty()
                ? new VisibleEvents(handle, 0).between(range.after(), range.upTo(), maxEvents)
                : readPage(
                    handle
                        .createQuery(
                            EventRows.EVENTS
                                + " WHERE log_index > :after AND log_index <= :upTo AND"
                                + " conversation = :room AND "
                                + Visibility.READABLE
                                + " ORDER BY log_index LIMIT :max")
                        .bind("me", 0)
                        .bind("after", range.after())
                        .bind("upTo", range.upTo())
                        .bind("room", range.room().get()),
                    maxEvents));
  }

  /**
   * Returns the stored events after {@code after}, at most {@code maxEvents}.
   *
   * @param account the reader's account, whose private events are included
   */
  public List<Event> eventsAfter(long after, int maxEvents, OptionalLong account) {
    return eventsBetween(after, Long.MAX_VALUE, maxEvents, StreamScope.all(account), List.of());
  }

  /**
   * Returns the first events of a scope after an index, up to another one.
   *
   * @param unstored those among them that no table has
   */
  List<Event> eventsBetween(
      long after, long upTo, int maxEvents, StreamScope scope, List<Event> unstored) {
    return reading.inTransaction(
        handle -> {
          if (scope.isSelective()) {
            return selectedBetween(handle, after, upTo, maxEvents, scope);
          }
          long reader = scope.account().orElse(0);
          Page<Event> own = PersonalEvents.after(handle, reader, after, maxEvents);
          long last = Math.min(Math.min(upTo, end(own)), appliedIndex(handle));
          VisibleEvents news = new VisibleEvents(handle, reader).asNews();
          Page<ChatEvent> stored =
              scope
                  .rooms()
                  .map(rooms -> news.between(after, last, maxEvents, rooms))
                  .orElseGet(() -> news.between(after, last, maxEvents));
          return merged(
              Stream.of(stored.items(), own.items(), unstored).flatMap(List::stream),
              Math.min(last, end(stored)),
              maxEvents);
        });
  }

  private static List<Event> selectedBetween(
      Handle handle, long after, long upTo, int maxEvents, StreamScope scope) {
    long reader = scope.account().orElse(0);
    Page<Event> notices =
        Page.of(PersonalEvents.noticesAfter(handle, reader, after, maxEvents + 1), maxEvents);
    long last = Math.min(upTo, end(notices));
    VisibleEvents news = new VisibleEvents(handle, reader).asNews();
    Map<Long, Event> stored = new HashMap<>();
    for (SelectedRows rows : scope.selectedRows(handle)) {
      Page<ChatEvent> page = news.between(after, last, maxEvents, rows);
      page.items().forEach(event -> stored.put(event.index(), event));
      last = Math.min(last, end(page));
    }
    return merged(
        Stream.concat(stored.values().stream(), notices.items().stream()), last, maxEvents);
  }

  /**
   * Merges lists in log order. Keeps the events of one index together.
   *
   * @param end where the first list was cut off at its limit, because later events are unknown
   */
  private static List<Event> merged(Stream<Event> events, long end, int maxEvents) {
    List<Event> all =
        events
            .filter(event -> event.index() <= end)
            .sorted(Comparator.comparingLong(Event::index))
            .toList();
    long last = all.size() > maxEvents ? all.get(maxEvents - 1).index() : end;
    return all.stream().takeWhile(event -> event.index() <= last).toList();
  }

  private static long end(Page<? extends Event> page) {
    return page.more() ? page.items().getLast().index() : Long.MAX_VALUE;
  }

  /**
   * Everything a new reader needs, all from one moment.
   *
   * @param cursor the last applied index; a reader that continues after it misses and repeats
   *     nothing
   * @param rooms every room that isn't archived, in order of creation
   * @param lines the most recent messages, in log order
   */
  public record Snapshot(long cursor, List<Room> rooms, List<ChatEvent> lines) {}

  /**
   * Reads the rooms and the most recent messages in them: at most {@code maxPerRoom} per room,
   * {@code maxLines} overall, and one page.
   */
  public Snapshot snapshot(int maxLines, int maxPerRoom) {
    return reading.inTransaction(
        handle -> snapshot(handle, StreamScope.all(OptionalLong.empty()), maxLines, maxPerRoom));
  }

  /** Reads a stream's snapshot. It has all rooms, but messages only of those in the scope. */
  public Snapshot snapshot(Handle handle, StreamScope scope, int maxLines, int maxPerRoom) {
    long account = scope.account().orElse(0);
    long cursor = appliedIndex(handle);
    if (scope.isJoinedOnly()) {
      scope.readRooms(handle);
    }
    List<Room> rooms = rooms(handle, account);
    List<Room> followed = rooms.stream().filter(room -> scope.follows(room.name())).toList();
    return new Snapshot(
        cursor, rooms, new NewestLines(handle, maxLines, maxPerRoom).in(followed, account));
  }

  private static List<Room> rooms(Handle handle, long account) {
    return handle
        .createQuery(
            "SELECT name, id, created_at, topic FROM chat_conversation c WHERE id >= 0 AND state ="
                + " 'active' AND "
                + Visibility.KNOWN)
        .bind("me", account)
        .map(
            (row, context) ->
                new Room(row.getString(1), row.getLong(2), row.getLong(3), row.getString(4)))
        .stream()
        .sorted(Comparator.comparingLong(Room::createdIndex))
        .toList();
  }

  /** Returns the connections, for other queries. */
  public ReadOnlyJdbi reading() {
    return reading;
  }

  public static long appliedIndex(Handle handle) {
    return handle.createQuery("SELECT log_index FROM chat_applied").mapTo(Long.class).one();
  }

  /**
   * Reads at most {@code maxEvents} events.
   *
   * @param query selects {@link EventRows} and limits itself to {@code :max} rows
   */
  public static Page<ChatEvent> readPage(Query query, int maxEvents) {
    return readPage(query, maxEvents, EventRows::read, ChatEvent::weight);
  }

  /** Reads an item from the present row. */
  public interface Reading<T> {
    T from(ResultSet row) throws SQLException;
  }

  /**
   * Reads at most {@code max} items, and fewer if their texts are long.
   *
   * @param query limits itself to {@code :max} rows
   * @param weight the size of an item in characters
   */
  public static <T> Page<T> readPage(
      Query query, int max, Reading<T> reading, ToIntFunction<T> weight) {
    return query
        .bind("max", max + 1)
        .scanResultSet(
            (rows, context) -> {
              try (ResultSet row = rows.get()) {
                List<T> items = new ArrayList<>();
                int sum = 0;
                while (row.next()) {
                  if (items.size() == max || sum >= MAX_PAGE_WEIGHT) {
                    return new Page<>(items, true);
                  }
                  T item = reading.from(row);
                  items.add(item);
                  sum += weight.applyAsInt(item);
                }
                return new Page<>(items, false);
              }
            });
  }
}
