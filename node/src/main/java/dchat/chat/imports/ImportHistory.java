package dchat.chat.imports;

import dchat.chat.ChatView;
import dchat.chat.command.RequestIds;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.EventRows;
import dchat.chat.event.PublicHistory;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what has been imported from other chats. All methods block on the disk. */
public final class ImportHistory {
  private final PublicHistory queries;

  public ImportHistory(PublicHistory queries) {
    this.queries = queries;
  }

  /** Returns whether an import of this room has begun. */
  public boolean knows(String id) {
    return queries.findAccepted(RequestIds.importedRoom(id)).isPresent();
  }

  /**
   * Returns the room that was created for one of another chat, or empty if there was none or it is
   * deleted.
   */
  public Optional<Room> room(String id, ChatView now) {
    return queries.findAccepted(RequestIds.importedRoom(id)).flatMap(now::room);
  }

  /**
   * An imported message.
   *
   * @param deleted whether it was deleted since
   * @param hasAccount whether it belongs to an account
   * @param reactions as {@link #reaction}, including those that people have taken back
   * @param isPlaced whether it is a reply already, or can't become one
   * @param isInStaleThread whether an import has stopped before it has counted its thread again
   * @param participants those of its direct conversation; none in a room, or if it is gone
   */
  public record Known(
      boolean deleted,
      boolean hasAccount,
      Set<String> reactions,
      int files,
      boolean isPlaced,
      boolean isInStaleThread,
      List<Long> participants) {

    public static String reaction(String emoji, long account) {
      return emoji + ' ' + account;
    }
  }

  private static final String KNOWN =
      """
      SELECT a.id, e.text IS NULL, e.account IS NOT NULL,
        (SELECT string_agg(emoji || ' ' || account, ',') FROM chat_reaction WHERE message = a.log_index),
        (SELECT string_agg(d.text || ' ' || d.account, ',') FROM chat_reference r
          JOIN chat_event d ON d.log_index = r.log_index
          WHERE r.message = a.log_index AND d.type = 'reaction_delete'),
        (SELECT count(*) FROM chat_file WHERE message = a.log_index),
        e.thread IS NOT NULL OR c.id < 0 OR %s
          OR EXISTS (SELECT 1 FROM chat_event WHERE thread = a.log_index)
          OR EXISTS (SELECT 1 FROM chat_imported_thread WHERE root = a.log_index),
        EXISTS (SELECT 1 FROM chat_stale_thread WHERE root = e.thread),
        CASE WHEN c.id < 0 THEN c.name END
      FROM chat_accepted a LEFT JOIN chat_event e ON e.log_index = a.log_index
        LEFT JOIN chat_conversation c ON c.id = e.conversation
      WHERE a.id IN (<ids>)
      """
          .formatted(Visibility.secret("a.log_index"));

  /** Finds messages by the ids under which they were accepted. */
  public Map<String, Known> messages(List<String> ids) {
    return ids.isEmpty()
        ? Map.of()
        : queries
            .reading()
            .withHandle(
                handle ->
                    handle
                        .createQuery(KNOWN)
                        .bindList("ids", ids)
                        .map((row, context) -> Map.entry(row.getString(1), known(row)))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  private static Known known(ResultSet row) throws SQLException {
    return new Known(
        row.getBoolean(2),
        row.getBoolean(3),
        Stream.concat(split(row, 4), split(row, 5)).collect(Collectors.toSet()),
        row.getInt(6),
        row.getBoolean(7),
        row.getBoolean(8),
        split(row, 9).map(Long::valueOf).toList());
  }

  private static Stream<String> split(ResultSet row, int column) throws SQLException {
    return Stream.ofNullable(row.getString(column)).flatMap(list -> Stream.of(list.split(",")));
  }

  /** Returns the time of a room's newest imported message. */
  public Optional<Long> newestIn(Room room) {
    return newest(Long.toString(room.createdIndex()));
  }

  /**
   * Returns the time of the newest imported message in the direct conversations of some people.
   *
   * @param accounts their accounts and placeholders
   * @param history the placeholder of second conversations; 0 if there is none
   */
  public Optional<Long> newestAmong(List<Long> accounts, long people, long history) {
    return newest(
        """
        SELECT conversation FROM chat_membership WHERE account <> %d AND conversation IN (
          SELECT conversation FROM chat_membership WHERE conversation < 0 AND account IN (%s))
        GROUP BY conversation
        HAVING count(*) = %d AND count(*) = count(CASE WHEN account IN (%2$s) THEN 1 END)
        """
            .formatted(
                history,
                accounts.stream().map(String::valueOf).collect(Collectors.joining(", ")),
                people));
  }

  private Optional<Long> newest(String conversations) {
    return numbers(
            "SELECT at FROM chat_event WHERE conversation IN (%s) AND %s ORDER BY at DESC LIMIT 1"
                .formatted(conversations, EventRows.IS_IMPORTED))
        .stream()
        .findFirst();
  }

  /** Returns how many threads have to be counted again. */
  public long staleThreads() {
    return numbers("SELECT count(*) FROM chat_stale_thread").getFirst();
  }

  /** Returns whether an import would archive its room. */
  public boolean mayArchive(String id, Room room) {
    return !room.name().equals(Room.GENERAL)
        && queries.findAccepted(RequestIds.archivedImport(id)).isEmpty()
        && numbers(ImportTables.IS_IN_USE, room.createdIndex()).isEmpty();
  }

  /** Returns those of the accounts that an import would add to a private room. */
  public List<Long> newMembers(Room room, List<Long> accounts) {
    if (accounts.isEmpty()
        || numbers(ImportTables.WAS_NEVER_PUBLIC, room.createdIndex()).isEmpty()) {
      return List.of();
    }
    Set<Long> former = Set.copyOf(numbers(ImportTables.FORMER_MEMBERS, room.createdIndex()));
    return accounts.stream()
        .filter(account -> !room.isVisibleTo(OptionalLong.of(account)) && !former.contains(account))
        .distinct()
        .toList();
  }

  private List<Long> numbers(String query, Object... values) {
    return queries
        .reading()
        .withHandle(handle -> handle.select(query, values).mapTo(Long.class).list());
  }

  /** Returns whether anybody has written in {@code general}. */
  public boolean generalHasMessages() {
    return !numbers("SELECT 1 FROM chat_event WHERE conversation = 0 AND type = 'chat' LIMIT 1")
        .isEmpty();
  }
}
