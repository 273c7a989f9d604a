package dchat.chat.search;

import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.Conversation;
import dchat.chat.command.RequestIds;
import dchat.chat.conversation.Conversations;
import dchat.chat.event.PublicHistory;
import dchat.chat.search.SearchWords.Indexed;
import dchat.chat.search.SearchWords.Line;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies messages from the chat's tables to the search index, a part at a time. */
final class Indexing {
  private static final Logger LOG = LoggerFactory.getLogger(Indexing.class);

  /** The number of log entries that are read at a time. */
  private static final int PART = 5_000;

  /**
   * The number of parts in one transaction. Both databases are faster with many messages at once.
   */
  private static final int PARTS_TOGETHER = 10;

  /** The author of a row of {@code chat_event}, as in {@link Line}. */
  static final String AUTHOR = "coalesce('=' || chat_event.account, lower(chat_event.author))";

  /**
   * Changes when a repeated import adds the author's account or files or moves a direct message,
   * when files expire, when a time in the future is corrected, and when the rules of 0.4.0 undo the
   * edits of a private period.
   */
  private static final String CHECKSUM =
      "at + coalesce(account, 0) + CASE WHEN conversation < 0 THEN conversation % 1000000007 ELSE 0"
          + " END + (SELECT coalesce(sum(f.log_index), 0) FROM chat_file f WHERE f.message ="
          + " chat_event.log_index) + (SELECT count(*) FROM chat_reference r JOIN chat_conversation"
          + " c ON c.id = chat_event.conversation WHERE r.message = chat_event.log_index AND"
          + " r.log_index BETWEEN c.private_from AND c.private_until)";

  private final Jdbi index;
  private final ReadOnlyJdbi chat;
  private final SearchWords words;

  Indexing(Jdbi index, ReadOnlyJdbi chat, SearchWords words) {
    this.index = index;
    this.chat = chat;
    this.words = words;
  }

  /** Returns the log index up to which all messages are indexed. */
  long progress() {
    return index.withHandle(
        handle -> handle.createQuery("SELECT log_index FROM search_done").mapTo(Long.class).one());
  }

  void manyAdded() {
    index.useHandle(words::manyAdded);
  }

  /** See {@link SearchWords#purge}. */
  boolean purge(boolean begins) {
    return index.withHandle(handle -> words.purge(handle, begins));
  }

  void delete(EarlierIndex earlier) {
    index.useTransaction(earlier::delete);
  }

  /**
   * Indexes the next part of the log, or several in one transaction.
   *
   * @param goesOn whether another part can follow
   * @return how far the index reaches now
   */
  long next(long after, BooleanSupplier goesOn) {
    Part first = part(after);
    first.returned().forEach(room -> indexAgain(room, after));
    return index.inTransaction(
        handle -> {
          if (first.isFull()) {
            words.expectMany(handle);
          }
          Part part = first;
          put(handle, part);
          for (int i = 1; i < PARTS_TOGETHER && part.isFull() && goesOn.getAsBoolean(); i++) {
            Part next = part(part.upTo());
            if (!next.returned().isEmpty()) {
              // The next call begins with the earlier messages of these rooms.
              break;
            }
            part = next;
            put(handle, part);
          }
          handle.execute("UPDATE search_done SET log_index = ?", part.upTo());
          return part.upTo();
        });
  }

  /**
   * Corrects the room of earlier messages, because a room can be renamed or return under another
   * name.
   *
   * @param upTo the last message that is indexed
   */
  private void indexAgain(long room, long upTo) {
    for (List<Line> lines = earlier(room, 0, upTo);
        !lines.isEmpty();
        lines = earlier(room, lines.getLast().index(), upTo)) {
      List<Line> some = lines;
      index.useTransaction(
          handle -> {
            long first = some.getFirst().index();
            var known =
                new HashSet<>(
                    words.inRoom(handle, some.getFirst().place(), first, some.getLast().index()));
            put(handle, some.stream().filter(line -> !known.contains(line.index())).toList());
          });
    }
  }

  private List<Line> earlier(long room, long after, long upTo) {
    return chat.withHandle(
        handle ->
            lines(
                handle,
                "conversation = ? AND log_index > ? AND log_index <= ?",
                room,
                after,
                upTo));
  }

  private Part part(long after) {
    return chat.inTransaction(handle -> read(handle, after));
  }

  private void put(Handle handle, Part part) {
    put(handle, part.lines());
    words.remove(handle, part.gone());
  }

  /**
   * @param lines new and edited messages
   * @param gone deleted messages
   * @param returned rooms that have appeared or were renamed, and contain earlier messages
   */
  private record Part(
      long after, long upTo, List<Line> lines, Set<Long> gone, List<Long> returned) {
    boolean isFull() {
      return upTo - after == PART;
    }
  }

  private static Part read(Handle handle, long after) {
    long upTo = Math.min(PublicHistory.appliedIndex(handle), after + PART);
    Set<Long> changed = changed(handle, after, upTo);
    List<Line> lines = lines(handle, "log_index > ? AND log_index <= ?", after, upTo);
    lines.forEach(line -> changed.remove(line.index()));
    if (!changed.isEmpty()) {
      lines.addAll(takeExisting(handle, changed));
    }
    return new Part(after, upTo, lines, changed, returned(handle, after, upTo));
  }

  private static List<Long> returned(Handle handle, long after, long upTo) {
    return handle
        .createQuery(
            "SELECT conversation FROM chat_event WHERE type = 'room_add' AND log_index > :after AND"
                + " log_index <= :upTo AND conversation <= :after UNION SELECT conversation FROM"
                + " chat_former_name WHERE until_index > :after AND until_index <= :upTo")
        .bind("after", after)
        .bind("upTo", upTo)
        .mapTo(Long.class)
        .list();
  }

  private static String joined(Collection<Long> numbers) {
    return String.join(", ", numbers.stream().map(String::valueOf).toList());
  }

  /** Returns the first messages that meet a condition, at most a part. */
  private static List<Line> lines(Handle handle, String condition, Object... values) {
    return handle
        .select(
            "SELECT log_index, "
                + Conversations.ROOM_NOW
                + ", "
                + Conversations.participantsOf("chat_event.conversation")
                + ", text, conversation, at, (SELECT string_agg(f.name, '\n') FROM chat_file f"
                + " WHERE f.message = chat_event.log_index), "
                + AUTHOR
                + ", "
                + CHECKSUM
                + " FROM chat_event WHERE type = 'chat' AND text IS NOT NULL AND "
                + condition
                + " ORDER BY log_index LIMIT "
                + PART,
            values)
        .map((row, context) -> line(row))
        .list();
  }

  private static Line line(ResultSet row) throws SQLException {
    String participants = row.getString(3);
    boolean isInRoom = participants == null;
    return new Line(
        row.getLong(1),
        isInRoom ? Objects.toString(row.getString(2), "") : SearchWords.direct(row.getLong(5)),
        isInRoom
            ? List.of()
            : Conversations.participants(participants).stream()
                .map(Conversation.With::partner)
                .sorted()
                .toList(),
        row.getString(8),
        row.getLong(6),
        row.getString(4),
        Objects.toString(row.getString(7), "").lines().toList(),
        row.getLong(9));
  }

  /** Returns earlier messages that were edited or deleted in a part of the log. */
  private static Set<Long> changed(Handle handle, long after, long upTo) {
    return new TreeSet<>(
        handle
            .createQuery(
                """
                SELECT r.message FROM chat_reference r
                  JOIN chat_event e ON e.log_index = r.log_index AND e.type = 'message_edit'
                  WHERE r.log_index > :after AND r.log_index <= :upTo AND r.message <= :after
                UNION SELECT log_index FROM chat_accepted WHERE id IN (
                  SELECT CASE WHEN conversation < 0 THEN %s ELSE text END FROM chat_event
                    WHERE log_index > :after AND log_index <= :upTo AND type = 'message_delete')
                """
                    .formatted(RequestIds.directInSql("account", "text")))
            .bind("after", after)
            .bind("upTo", upTo)
            .mapTo(Long.class)
            .list());
  }

  /**
   * Adds messages to the index. Skips messages that the database refuses, so that they don't block
   * the others.
   */
  private void put(Handle handle, List<Line> lines) {
    if (lines.isEmpty()) {
      return;
    }
    handle.savepoint("lines");
    try {
      words.put(handle, lines);
      handle.releaseSavepoint("lines");
    } catch (JdbiException e) {
      if (!ReadOnlyJdbi.isOfContent(e)) {
        throw e;
      }
      handle.rollbackToSavepoint("lines");
      if (lines.size() == 1) {
        LOG.warn("entry {} can't be indexed, so search won't find it", lines.getFirst().index());
      } else {
        put(handle, lines.subList(0, lines.size() / 2));
        put(handle, lines.subList(lines.size() / 2, lines.size()));
      }
    }
  }

  /**
   * Compares a part of the index with the chat's tables. Removes messages that no longer exist, and
   * indexes those again that have changed without an event.
   *
   * @return the last message that was compared, or {@link Long#MAX_VALUE} after the last one
   */
  long sweep(long after) {
    List<Indexed> indexed = index.withHandle(handle -> words.after(handle, after, PART));
    if (indexed.isEmpty()) {
      return Long.MAX_VALUE;
    }
    long last = indexed.getLast().index();
    Map<Long, Long> existing =
        chat.withHandle(handle -> checksums(handle, indexed.getFirst().index(), last));
    Set<Long> outdated = new HashSet<>();
    for (Indexed message : indexed) {
      if (!Objects.equals(existing.get(message.index()), message.checksum())) {
        outdated.add(message.index());
      }
    }
    if (!outdated.isEmpty()) {
      List<Line> changed = chat.withHandle(handle -> takeExisting(handle, outdated));
      index.useTransaction(
          handle -> {
            put(handle, changed);
            words.remove(handle, outdated);
          });
    }
    return indexed.size() < PART ? Long.MAX_VALUE : last;
  }

  /** Reads those of the messages that exist, and removes them from the set. */
  private static List<Line> takeExisting(Handle handle, Set<Long> messages) {
    List<Line> lines = lines(handle, "log_index IN (%s)".formatted(joined(messages)));
    lines.forEach(line -> messages.remove(line.index()));
    return lines;
  }

  private static Map<Long, Long> checksums(Handle handle, long first, long last) {
    return handle
        .createQuery(
            "SELECT log_index, "
                + CHECKSUM
                + " FROM chat_event WHERE log_index BETWEEN :first AND :last"
                + " AND type = 'chat' AND text IS NOT NULL")
        .bind("first", first)
        .bind("last", last)
        .reduceResultSet(
            new HashMap<>(),
            (checksums, row, context) -> {
              checksums.put(row.getLong(1), row.getLong(2));
              return checksums;
            });
  }
}
