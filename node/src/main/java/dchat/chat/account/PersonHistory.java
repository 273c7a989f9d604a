package dchat.chat.account;

import dchat.chat.Page;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.Conversation;
import dchat.chat.conversation.Conversations;
import dchat.chat.event.PublicHistory;
import dchat.chat.moderation.ModerationHistory;
import dchat.chat.moderation.ModerationHistory.AuditEntry;
import dchat.storage.Statements;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.statement.Query;

/**
 * Reads everything that is stored about one person. The {@code reader} is the account that may see
 * only what it sees elsewhere: an owner, or the person if their account is limited. It is empty for
 * those who get everything. All methods block on the disk.
 */
public final class PersonHistory {
  private final ReadOnlyJdbi reading;

  public PersonHistory(PublicHistory history) {
    reading = history.reading();
  }

  /**
   * A person.
   *
   * @param account 0 for a guest, who is known only by the name
   * @param deletedAtMillis empty if the account exists
   */
  public record Person(
      long account, String name, long createdAtMillis, OptionalLong deletedAtMillis) {

    public static Person guest(String name) {
      return new Person(0, name, 0, OptionalLong.empty());
    }
  }

  /** Returns the last deleted account that had this name, unless its messages were erased. */
  public Optional<Person> former(String name) {
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT id, name, created_at, deleted_at FROM chat_account"
                        + " WHERE lower(name) = :lowerName AND deleted_at IS NOT NULL"
                        + " AND name <> 'account-' || id ORDER BY deleted_at DESC LIMIT 1")
                .bind("lowerName", Statements.lower(name))
                .map(
                    (row, context) ->
                        new Person(
                            row.getLong(1),
                            row.getString(2),
                            row.getLong(3),
                            OptionalLong.of(row.getLong(4))))
                .findFirst());
  }

  /** Restricts rows of {@code chat_event} to those of the person. */
  static final String BY_PERSON =
      " (account = :account OR :account = 0 AND account IS NULL AND lower(author) = :lowerName)";

  /** Counts the person's messages under which somebody else has written. */
  private static final String ANSWERED_ROOTS =
      "(SELECT count(*) FROM chat_event root WHERE log_index IN (SELECT thread FROM chat_event"
          + " WHERE thread IS NOT NULL) AND type = 'chat' AND"
          + BY_PERSON
          + " AND EXISTS (SELECT 1 FROM chat_event WHERE thread = root.log_index AND type = 'chat'"
          + " AND"
          + BY_PERSON
          + " IS NOT TRUE))";

  private static Query bind(Query query, Person person, OptionalLong reader) {
    return query
        .bind("account", person.account())
        .bind("name", person.name())
        .bind("lowerName", Statements.lower(person.name()))
        .bind("me", reader.orElse(0));
  }

  /**
   * What an erasure concerns.
   *
   * @param guestMessages by guests under the name of an account, which the erasure doesn't concern
   * @param reported messages in open reports, which stay there
   * @param roots messages with replies of others, which stay as deleted messages
   */
  public record Extent(
      long messages, long directMessages, long guestMessages, long reported, long roots) {}

  public Extent extentOf(Person person) {
    String own =
        "SELECT count(*) FROM chat_event WHERE type = 'chat' AND text IS NOT NULL AND account ="
            + " :account AND ";
    String guests =
        "(SELECT count(*) FROM chat_event WHERE type = 'chat' AND text IS NOT NULL"
            + " AND account IS NULL AND lower(author) = :lowerName)";
    return reading.withHandle(
        handle ->
            handle
                .createQuery(
                    "SELECT CASE WHEN :account = 0 THEN "
                        + guests
                        + " ELSE ("
                        + own
                        + "coalesce(conversation, 0) >= 0) END, ("
                        + own
                        + "conversation < 0),"
                        + " CASE WHEN :account = 0 THEN 0 ELSE "
                        + guests
                        + " END, (SELECT count(*) FROM chat_reported WHERE account = :account"
                        + " AND (:account > 0 OR lower(author) = :lowerName)), "
                        + ANSWERED_ROOTS)
                .bind("account", person.account())
                .bind("name", person.name())
                .bind("lowerName", Statements.lower(person.name()))
                .map(
                    (row, context) ->
                        new Extent(
                            row.getLong(1),
                            row.getLong(2),
                            row.getLong(3),
                            row.getLong(4),
                            row.getLong(5)))
                .one());
  }

  /**
   * Something that a person has written.
   *
   * @param thread the index of its root; 0 if it isn't a reply
   */
  public record Written(long index, long atMillis, String where, String text, long thread) {}

  /** Returns a part of a person's messages in log order. */
  public Page<Written> writtenBy(Person person, OptionalLong reader, long after, int limit) {
    return reading.withHandle(
        handle ->
            PublicHistory.readPage(
                bind(
                        handle.createQuery(
                            "SELECT log_index, at, "
                                + Conversations.ROOM_THEN
                                + ", "
                                + Conversations.participantsOf("chat_event.conversation")
                                + ", text, thread FROM chat_event WHERE"
                                + BY_PERSON
                                + " AND type = 'chat' AND text IS NOT NULL"
                                + " AND log_index > :after"
                                + ExportScope.of(person, reader).events()
                                + " ORDER BY log_index LIMIT :max"),
                        person,
                        reader)
                    .bind("after", after),
                limit,
                row ->
                    new Written(
                        row.getLong(1),
                        row.getLong(2),
                        name(Conversations.read(row, 3, person.account())),
                        row.getString(5),
                        row.getLong(6)),
                written -> written.text().length()));
  }

  private static String name(Conversation where) {
    return where.room().orElseGet(() -> "@" + where.name());
  }

  /** A reaction to a message, whose index it names. */
  public record Reaction(long message, String emoji) {}

  /**
   * Returns a part of a person's reactions, by message.
   *
   * @param after the last one of the previous part
   */
  public Page<Reaction> reactionsOf(
      Person person, OptionalLong reader, Optional<Reaction> after, int limit) {
    String visible = ExportScope.of(person, reader).messages("chat_reaction.message");
    return Page.of(
        reading.withHandle(
            handle ->
                handle
                    .createQuery(
                        "SELECT message, emoji FROM chat_reaction WHERE account = :account"
                            + " AND (message, emoji) > (:message, :emoji)"
                            + visible
                            + " ORDER BY message, emoji LIMIT :max")
                    .bind("account", person.account())
                    .bind("me", reader.orElse(0))
                    .bind("message", after.map(Reaction::message).orElse(0L))
                    .bind("emoji", after.map(Reaction::emoji).orElse(""))
                    .bind("max", limit + 1)
                    .map((row, context) -> new Reaction(row.getLong(1), row.getString(2)))
                    .list()),
        limit);
  }

  /**
   * Returns a part of what a person has done and what was done to them, oldest first. Other
   * people's addresses are empty.
   */
  public Page<AuditEntry> auditOf(Person person, OptionalLong reader, long after, int limit) {
    ExportScope scope = ExportScope.of(person, reader);
    if (scope == ExportScope.LIMITED) {
      // Entries name moderators, inviters and rooms, which may be beyond the limit.
      return new Page<>(List.of(), false);
    }
    String visible = scope.condition(ModerationHistory.ENTRY_IS_VISIBLE);
    String concernsPerson =
        person.account() == 0
            ? "(account = 0 AND lower(actor) = '~' || :lowerName OR subject = 0 AND"
                + " (lower(target) = '~' || :lowerName OR lower(substr(target, 1, length(:name)"
                + " + 5)) = '~' || :lowerName || ' in '))"
            : "(account = :account OR subject = :account)";
    return Page.of(
        reading.withHandle(
            handle ->
                bind(
                        handle.createQuery(
                            "SELECT log_index, at, actor, action, target, reason,"
                                + " CASE WHEN account = :account AND account > 0 THEN address"
                                + " ELSE '' END FROM chat_audit x WHERE "
                                + concernsPerson
                                + " AND log_index > :after"
                                + visible
                                + " ORDER BY log_index LIMIT :max"),
                        person,
                        reader)
                    .bind("after", after)
                    .bind("max", limit + 1)
                    .map((row, context) -> ModerationHistory.auditEntry(row))
                    .list()),
        limit);
  }

  /**
   * One of the {@link PersonDetails}.
   *
   * @param number its place in the list, from 1
   * @param values by field; the names of times end with "at" or "At"
   */
  public record Detail(long number, Map<String, Object> values) {}

  /** Returns the details after {@code after}, as many as a page allows. */
  public Page<Detail> details(
      PersonDetails kind, Person person, OptionalLong reader, long after, int limit) {
    ExportScope scope = ExportScope.of(person, reader);
    if (scope == ExportScope.OTHER_PERSON && !kind.isForEveryReader()) {
      return new Page<>(List.of(), false);
    }
    return Page.of(
        reading.withHandle(
            handle ->
                bind(
                        handle.createQuery(kind.query(scope) + " LIMIT :max OFFSET :after"),
                        person,
                        reader)
                    .bind("after", after)
                    .bind("max", limit + 1)
                    .map((row, context) -> detail(after + row.getRow(), row))
                    .list()),
        limit);
  }

  private static Detail detail(long number, ResultSet row) throws SQLException {
    Map<String, Object> values = new LinkedHashMap<>();
    ResultSetMetaData columns = row.getMetaData();
    for (int column = 1; column <= columns.getColumnCount(); column++) {
      Object value = row.getObject(column);
      if (value != null) {
        values.put(columns.getColumnLabel(column), value);
      }
    }
    return new Detail(number, values);
  }
}
