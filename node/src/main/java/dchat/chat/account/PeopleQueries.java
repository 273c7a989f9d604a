package dchat.chat.account;

import dchat.chat.ChatView;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.attention.QuietHours;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.VisiblePeople;
import dchat.chat.event.PublicHistory;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Reads statuses, pauses, quiet hours and groups. All methods block on the disk. */
public final class PeopleQueries {
  private final ReadOnlyJdbi reading;

  /** Reads from the database of this history. */
  public PeopleQueries(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * A line that others see beside a name.
   *
   * @param untilMillis empty if it lasts until it is cleared
   */
  public record Status(String text, OptionalLong untilMillis) {}

  /** Returns the statuses that last at this time, by account. */
  public Map<Long, Status> statuses(long atMillis) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT account, text, until_at FROM chat_status"
                        + " WHERE until_at IS NULL OR until_at > :at")
                .bind("at", atMillis)
                .map((row, context) -> Map.entry(row.getLong(1), status(row)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  private static Status status(ResultSet row) throws SQLException {
    String text = row.getString(2);
    long until = row.getLong(3);
    return new Status(text, row.wasNull() ? OptionalLong.empty() : OptionalLong.of(until));
  }

  /** Returns the end of an account's pause, which may be in the past. */
  public Optional<Long> pausedUntil(long account) {
    return reading.withHandle(handle -> pausedUntil(handle, account));
  }

  /** The same within a transaction. */
  public static Optional<Long> pausedUntil(Handle handle, long account) {
    return handle
        .select("SELECT until_at FROM chat_pause WHERE account = ?", account)
        .mapTo(Long.class)
        .findOne();
  }

  /** Returns an account's time zone and quiet hours. */
  public QuietHours quietHours(long account) {
    return reading.withHandle(handle -> QuietHours.of(handle, account));
  }

  /** Returns the names of each group's active members. Both are sorted by name. */
  public Map<String, List<String>> groups() {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    reading
        .withHandle(
            handle ->
                handle
                    .createQuery(
                        "SELECT g.name, a.name FROM chat_group g"
                            + " LEFT JOIN chat_group_member m ON m.name = g.name"
                            + " AND m.account NOT IN ("
                            + DeactivationTables.ACCOUNTS
                            + ")"
                            + " LEFT JOIN chat_account a ON a.id = m.account"
                            + " ORDER BY g.name, lower(a.name)")
                    .map(
                        (row, context) ->
                            Map.entry(row.getString(1), Optional.ofNullable(row.getString(2))))
                    .list())
        .forEach(
            row -> {
              List<String> members = groups.computeIfAbsent(row.getKey(), g -> new ArrayList<>());
              row.getValue().ifPresent(members::add);
            });
    return groups;
  }

  /** Returns the names of an account's groups, sorted. */
  public List<String> groupsOf(long account) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT name FROM chat_group_member WHERE account = :account ORDER BY name")
                .bind("account", account)
                .map((row, context) -> row.getString(1))
                .list());
  }

  /**
   * Returns a test for the restricted rooms in which a reader may post.
   *
   * @param reader empty for a guest
   */
  public Predicate<Room> mayPost(ChatView chat, OptionalLong reader) {
    if (reader.isEmpty()) {
      return room -> false;
    }
    long account = reader.getAsLong();
    boolean groupsMatter =
        chat.rooms().values().stream().anyMatch(room -> !room.posting().groups().isEmpty());
    List<String> groups = groupsMatter ? groupsOf(account) : List.of();
    return room -> room.allowsPosts(account, chat.moderation().role(account), groups);
  }

  /** Returns how many more people can use an invitation; 0 if it isn't valid. */
  public int usesLeft(String invitation, long atMillis) {
    return reading.withHandle(
        handle ->
            handle
                .select(
                    "SELECT uses_left FROM chat_invitation WHERE code = ? AND expires_at > ?",
                    invitation,
                    atMillis)
                .mapTo(Integer.class)
                .findOne()
                .orElse(0));
  }

  public VisiblePeople visibleTo(long account) {
    return reading.inTransaction(handle -> VisiblePeople.of(handle, account));
  }
}
