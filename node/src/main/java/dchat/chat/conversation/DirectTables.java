package dchat.chat.conversation;

import dchat.chat.command.Conversation;
import dchat.chat.command.Conversation.With;
import dchat.storage.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;

/**
 * Writes direct conversations, in the transaction of its connection. Their ids are negative. A
 * group has the index of the entry that began it. The id of a pair follows from its accounts,
 * because earlier versions don't store when a pair began, and replicas must agree whenever they
 * migrate.
 */
public record DirectTables(Statements sql) {
  private static final long PAIRS = 1L << 62;
  private static final long ACCOUNTS_IN_PAIRS = 1L << 31;

  /** Finds the conversation between an account and its partners. */
  public Optional<Place> find(Conversation where, long account) throws SQLException {
    Optional<Long> id =
        sql.first(
            "SELECT id FROM chat_conversation WHERE name = ?",
            row -> row.getLong(1),
            where.storedName(account));
    return id.isPresent() ? Optional.of(place(id.get(), where, account)) : Optional.empty();
  }

  /**
   * Finds a group that has begun, by the names of the other participants.
   *
   * @param name how to name the account {@code a}, in SQL
   */
  public Optional<Conversation> group(List<String> others, long account, String name)
      throws SQLException {
    Conversations.Query query = Conversations.groupNamed(others, account, name);
    return sql.first(
        query.sql(),
        row -> Conversation.among(Conversations.participants(row.getString(1)), account),
        query.values().toArray());
  }

  /** Returns how many of the existing groups this account has begun. */
  public int countBegunBy(long account) throws SQLException {
    return sql.first(
            "SELECT count(*) FROM chat_membership JOIN chat_conversation ON id = conversation WHERE"
                + " account = ? AND id < 0 AND owner = account",
            row -> row.getInt(1),
            account)
        .orElseThrow();
  }

  /** Returns whether a conversation can begin in an entry that begins others, too. */
  public static boolean hasFixedId(Conversation where, long account) {
    return where instanceof With with && Math.max(with.partner(), account) < ACCOUNTS_IN_PAIRS;
  }

  /** Finds the conversation, or begins it at this index. */
  public Place open(Conversation where, long account, long index) throws SQLException {
    Optional<Place> found = find(where, account);
    if (found.isPresent()) {
      return found.get();
    }
    long partner = where.partners().getFirst().partner();
    long id =
        hasFixedId(where, account)
            ? -(PAIRS + Math.max(account, partner) * ACCOUNTS_IN_PAIRS + Math.min(account, partner))
            : -index;
    sql.update(
        "INSERT INTO chat_conversation (id, kind, name, owner) VALUES (?, 'direct', ?, ?)",
        id,
        where.storedName(account),
        where instanceof Conversation.Group ? account : null);
    Place place = place(id, where, account);
    for (long participant : place.readers().orElseThrow()) {
      new MembershipTables(sql).admit(id, participant);
    }
    return place;
  }

  /** Finds the conversation of exactly these accounts. */
  public Optional<Place> findAmong(SortedSet<Long> accounts) throws SQLException {
    return find(among(accounts), accounts.first());
  }

  /** Finds or begins it for an import. A group doesn't count as begun by any of them. */
  public Place openAmong(SortedSet<Long> accounts, long index) throws SQLException {
    Place place = open(among(accounts), accounts.first(), index);
    if (place.id() == -index) {
      sql.update("UPDATE chat_conversation SET owner = NULL WHERE id = ?", place.id());
    }
    return place;
  }

  private static Conversation among(SortedSet<Long> accounts) {
    return Conversation.among(
        accounts.stream().map(account -> new With(account, "")).toList(), accounts.first());
  }

  /** Returns the accounts of a conversation, including deleted ones. */
  public List<Long> participants(long conversation) throws SQLException {
    return sql.list(
        "SELECT account FROM chat_membership WHERE conversation = ? ORDER BY account",
        row -> row.getLong(1),
        conversation);
  }

  /** Reads the partners' names, because deleted accounts aren't in memory. */
  private Place place(long id, Conversation where, long account) throws SQLException {
    List<With> partners = new ArrayList<>();
    Set<Long> readers = new HashSet<>(Set.of(account));
    for (With given : where.partners()) {
      String name =
          sql.first(
                  "SELECT " + Conversations.ACCOUNT_NAME + " FROM chat_account a WHERE id = ?",
                  row -> row.getString(1),
                  given.partner())
              .orElse(given.name());
      partners.add(new With(given.partner(), name));
      readers.add(given.partner());
    }
    return new Place(
        id, Conversation.among(partners, account), Optional.of(Set.copyOf(readers)), Set.of());
  }

  public boolean isListed(Place place) throws SQLException {
    return sql.exists(
        "SELECT 1 FROM chat_conversation WHERE id = ? AND last_index > 0", place.id());
  }

  /** Lists of direct conversations are sorted by their last events. */
  public void setLastEvent(Place place, long index) throws SQLException {
    sql.update("UPDATE chat_conversation SET last_index = ? WHERE id = ?", index, place.id());
  }

  /** Updates the lists after messages were moved. A conversation without any is in none. */
  public void listByLastMessage(long conversation) throws SQLException {
    sql.update(
        "UPDATE chat_conversation SET last_index = coalesce((SELECT max(log_index) FROM chat_event"
            + " WHERE conversation = ? AND type = 'chat'), 0) WHERE id = ?",
        conversation,
        conversation);
  }

  /** Takes conversations off the lists whose last event was erased, up to this index. */
  public void unlistErased(long upTo, boolean keepsChoices) throws SQLException {
    sql.update(
        "UPDATE chat_conversation SET last_index = 0 WHERE last_index > 0 AND last_index <= ?"
            + " AND NOT EXISTS (SELECT 1 FROM chat_event WHERE log_index = last_index)",
        upTo);
    eraseEmpty(keepsChoices);
  }

  /**
   * Erases conversations that are in no list, and have no event and no read marker.
   *
   * @param keepsChoices whether a star or a level keeps one whose participants all still exist
   */
  public void eraseEmpty(boolean keepsChoices) throws SQLException {
    String isNotChosen =
        """
         AND (NOT EXISTS (SELECT 1 FROM chat_membership m JOIN chat_subscription s
            ON s.account = m.account AND s.conversation = m.conversation
            WHERE m.conversation = c.id AND (s.starred = 1 OR s.level <> 'all'))
          OR EXISTS (SELECT 1 FROM chat_membership m JOIN chat_account a ON a.id = m.account
            WHERE m.conversation = c.id AND a.deleted_at IS NOT NULL))
        """;
    List<Long> empty =
        sql.list(
            "SELECT id FROM chat_conversation c WHERE id < 0 AND last_index = 0 AND NOT EXISTS"
                + " (SELECT 1 FROM chat_event WHERE conversation = c.id) AND NOT EXISTS (SELECT 1"
                + " FROM chat_membership WHERE conversation = c.id AND marker_index > 0)"
                + (keepsChoices ? isNotChosen : ""),
            row -> row.getLong(1));
    for (long id : empty) {
      sql.update("DELETE FROM chat_membership WHERE conversation = ?", id);
      sql.update("DELETE FROM chat_conversation WHERE id = ?", id);
    }
  }
}
