package dchat.chat.account;

import dchat.chat.Page;
import dchat.chat.ReadOnlyJdbi;
import dchat.chat.command.Conversation;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import dchat.chat.event.PublicHistory;
import dchat.chat.moderation.ModerationHistory;
import dchat.chat.moderation.ModerationHistory.AuditEntry;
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
 * only what it sees elsewhere: no direct messages, and nothing from private rooms of others. It is
 * empty for the person and for administrators, who get everything. All methods block on the disk.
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
                        + " WHERE lower(name) = lower(:name) AND deleted_at IS NOT NULL"
                        + " AND name <> 'account-' || id ORDER BY deleted_at DESC LIMIT 1")
                .bind("name", name)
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
  private static final String BY_PERSON =
      " (account = :account OR :account = 0 AND account IS NULL AND lower(author) = lower(:name))";

  private static Query bind(Query query, Person person, OptionalLong reader) {
    return query
        .bind("account", person.account())
        .bind("name", person.name())
        .bind("me", reader.orElse(0));
  }

  /**
   * What an erasure concerns.
   *
   * @param guestMessages by guests under the name of an account, which the erasure doesn't concern
   * @param reported messages in open reports, which stay there
   */
  public record Extent(long messages, long directMessages, long guestMessages, long reported) {}

  public Extent extentOf(Person person) {
    String own =
        "SELECT count(*) FROM chat_event WHERE type = 'chat' AND text IS NOT NULL AND account ="
            + " :account AND ";
    String guests =
        "(SELECT count(*) FROM chat_event WHERE type = 'chat' AND text IS NOT NULL"
            + " AND account IS NULL AND lower(author) = lower(:name))";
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
                        + " AND (:account > 0 OR lower(author) = lower(:name)))")
                .bind("account", person.account())
                .bind("name", person.name())
                .map(
                    (row, context) ->
                        new Extent(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)))
                .one());
  }

  /** Something that a person has written. */
  public record Written(long index, long atMillis, String where, String text) {}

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
                                + ", text FROM chat_event WHERE"
                                + BY_PERSON
                                + " AND type = 'chat' AND text IS NOT NULL"
                                + " AND log_index > :after"
                                + visible(reader.isEmpty())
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
                        row.getString(5)),
                written -> written.text().length()));
  }

  private static String name(Conversation where) {
    return where.room().orElseGet(() -> "@" + where.name());
  }

  /** Restricts rows of {@code chat_event} to those that the reader gets. */
  private static String visible(boolean complete) {
    return complete ? "" : " AND " + Visibility.READABLE_IN_ROOMS;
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
    String visible =
        reader.isPresent()
            ? " AND EXISTS (SELECT 1 FROM chat_event WHERE log_index = message"
                + visible(false)
                + ")"
            : "";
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
    String visible = reader.isPresent() ? " AND" + ModerationHistory.ENTRY_IS_VISIBLE : "";
    String concernsPerson =
        person.account() == 0
            ? "(account = 0 AND lower(actor) = '~' || lower(:name) OR subject = 0 AND"
                + " (lower(target) = '~' || lower(:name) OR lower(substr(target, 1, length(:name)"
                + " + 5)) = '~' || lower(:name) || ' in '))"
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

  /** A list of details about a person. */
  public enum Details {
    /** What messages said before they were edited. */
    EARLIER_TEXTS("earlierTexts", true) {
      @Override
      String query(boolean complete) {
        return "SELECT message AS \"message\", at AS \"replacedAt\", replaced AS \"text\""
            + " FROM chat_edit WHERE message IN (SELECT log_index FROM chat_event WHERE"
            + BY_PERSON
            + visible(complete)
            + ")"
            + " ORDER BY message, log_index";
      }
    },
    /** Files that the person has sent. */
    FILES("files", false) {
      @Override
      String query(boolean complete) {
        return "SELECT id AS \"id\", at AS \"at\", message AS \"message\", name AS \"name\","
            + " type AS \"type\", size AS \"size\" FROM chat_file"
            + " WHERE account = :account AND message > 0 ORDER BY log_index";
      }
    },
    /** Topics that the person has set. */
    TOPICS("topics", true) {
      @Override
      String query(boolean complete) {
        return "SELECT at AS \"at\", "
            + Conversations.ROOM_THEN
            + " AS \"room\", text AS \"topic\" FROM chat_event"
            + " WHERE type = 'room_topic' AND"
            + BY_PERSON
            + visible(complete)
            + " ORDER BY log_index";
      }
    },
    /** Rooms that belong to the person, and private rooms that the person can see. */
    ROOMS("rooms", true) {
      @Override
      String query(boolean complete) {
        String owns =
            "(c.owner = :account OR c.owner IS NULL AND e.log_index IS NOT NULL AND"
                + BY_PERSON
                + ")";
        return "SELECT c.name AS \"room\", CASE WHEN "
            + owns
            + " THEN 'owner' ELSE 'member' END AS \"as\" FROM chat_conversation c"
            + " LEFT JOIN chat_event e ON e.log_index = c.id AND e.type = 'room_add' WHERE "
            + Conversations.IS_ROOM
            + " AND ("
            + owns
            + " OR EXISTS (SELECT 1 FROM chat_membership m WHERE m.conversation = c.id AND"
            + " m.account = :account AND m.admitted = 1))"
            + (complete ? "" : " AND " + Visibility.KNOWN)
            + " ORDER BY c.name";
      }
    },
    /** Open reports that the person has sent. */
    REPORTS("reports", false) {
      @Override
      String query(boolean complete) {
        return "SELECT at AS \"at\", message_id AS \"message\", reason AS \"reason\""
            + " FROM chat_report WHERE reporter = :account ORDER BY log_index";
      }
    },
    /** Bans and mutes of the person. */
    RESTRICTIONS("restrictions", false) {
      @Override
      String query(boolean complete) {
        // A person who is banned from a private room doesn't learn its later names.
        return "SELECT kind AS \"kind\", coalesce((SELECT max("
            + Conversations.formerName("c.id", "c.id")
            + ") FROM chat_conversation c WHERE c.name = room AND c.kind = 'private'), room) AS"
            + " \"room\", reason AS \"reason\", until_at AS \"untilAt\" FROM chat_restriction WHERE"
            + " subject = 'account' AND account = :account OR subject = 'guest' AND :account = 0"
            + " AND lower(value) = lower(:name) ORDER BY id";
      }
    },
    /** Valid invitations that the person has made, without their codes. */
    INVITATIONS("invitations", false) {
      @Override
      String query(boolean complete) {
        return "SELECT made_at AS \"at\", uses_left AS \"uses\", expires_at AS \"expiresAt\""
            + " FROM chat_invitation WHERE made_by = :name AND :account > 0 ORDER BY made_at, code";
      }
    },
    /** How far the person has read. */
    READ_MARKERS("readMarkers", false) {
      @Override
      String query(boolean complete) {
        return "SELECT CASE WHEN c.id < 0 THEN "
            + PARTNERS
            + " ELSE coalesce("
            + Conversations.formerName("c.id", "m.marker_index")
            + ", c.name) END AS \"in\", marker AS \"index\" FROM chat_membership m JOIN"
            + " chat_conversation c ON c.id = m.conversation WHERE account = :account AND"
            + " marker_index > 0 UNION ALL SELECT room, marker FROM chat_detached_marker WHERE"
            + " account = :account ORDER BY 1";
      }
    },
    SUBSCRIPTIONS("subscriptions", false) {
      @Override
      String query(boolean complete) {
        return "SELECT CASE WHEN c.id < 0 THEN "
            + PARTNERS
            + " ELSE c.name END AS \"in\", CASE s.joined WHEN 1 THEN 'joined' WHEN 0 THEN 'left'"
            + " END AS \"state\", CASE s.starred WHEN 1 THEN 'star' END AS \"mark\", s.level AS"
            + " \"level\" FROM chat_subscription s JOIN chat_conversation c ON c.id ="
            + " s.conversation WHERE s.account = :account AND "
            + Visibility.KNOWN.replace(":me", ":account")
            + " ORDER BY c.id";
      }
    },
    SAVED("savedMessages", false) {
      @Override
      String query(boolean complete) {
        return "SELECT message AS \"index\" FROM chat_saved WHERE account = :account ORDER BY"
            + " message";
      }
    },
    /** Devices that get notifications while the chat is closed there, without their addresses. */
    NOTIFIED_DEVICES("notifiedDevices", false) {
      @Override
      String query(boolean complete) {
        return "SELECT s.device AS \"device\", p.at AS \"at\", p.muted AS \"muted\""
            + " FROM chat_push p LEFT JOIN chat_session s ON s.session = p.session"
            + " WHERE p.account = :account ORDER BY p.session";
      }
    };

    /** The name of the direct conversation {@code c} for the person. */
    private static final String PARTNERS =
        "'@' || coalesce((SELECT string_agg(a.name, ',' ORDER BY lower(a.name)) FROM"
            + " chat_membership p JOIN chat_account a ON a.id = p.account WHERE p.conversation ="
            + " c.id AND a.id <> :account), :name)";

    private final String field;
    private final boolean forEveryReader;

    Details(String field, boolean forEveryReader) {
      this.field = field;
      this.forEveryReader = forEveryReader;
    }

    /** Returns the name of the list in the export. */
    public String field() {
      return field;
    }

    /**
     * @param complete whether to include what the reader can't see elsewhere
     */
    abstract String query(boolean complete);
  }

  /**
   * One of the {@link Details}.
   *
   * @param number its place in the list, from 1
   * @param values by field; the names of times end with "at" or "At"
   */
  public record Detail(long number, Map<String, Object> values) {}

  /** Returns the details after {@code after}, as many as a page allows. */
  public Page<Detail> details(
      Details kind, Person person, OptionalLong reader, long after, int limit) {
    if (reader.isPresent() && !kind.forEveryReader) {
      return new Page<>(List.of(), false);
    }
    return Page.of(
        reading.withHandle(
            handle ->
                bind(
                        handle.createQuery(
                            kind.query(reader.isEmpty()) + " LIMIT :max OFFSET :after"),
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
