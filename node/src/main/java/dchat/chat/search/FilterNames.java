package dchat.chat.search;

import dchat.chat.command.ChatSyntax;
import dchat.chat.command.Conversation;
import dchat.chat.conversation.Conversations;
import dchat.chat.conversation.Visibility;
import dchat.chat.conversation.VisiblePeople;
import dchat.storage.Statements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * Looks up the people and conversations that {@code from:} and {@code in:} name. A room that the
 * reader may not know gets the same answer as one that doesn't exist.
 */
final class FilterNames {
  /** A part of a name that fits more people than this is refused. */
  private static final int MAX_PEOPLE = 20;

  /**
   * A conversation that the reader may see.
   *
   * @param name as in {@link SearchWords.Line#place}
   */
  record Place(long id, String name) {}

  private static final String IS_KNOWN =
      "a.deleted_at IS NULL AND %s".formatted(VisiblePeople.condition("a.id"));

  private record Person(long id, String name, String displayName) {}

  private final Handle handle;
  private final OptionalLong reader;
  private List<Person> everybody = List.of();

  FilterNames(Handle handle, OptionalLong reader) {
    this.handle = handle;
    this.reader = reader;
  }

  /** Removes the sign with which clients show an account or a guest. */
  static String bare(String person) {
    return person.replaceFirst("^[@~]", "");
  }

  static InvalidSearchException unknownPerson(String name) {
    return new InvalidSearchException(
        "Nobody is called %s. Check the name, or put the text in quotes to search for it."
            .formatted(name));
  }

  /** Returns the reader for {@code me}, and otherwise the account with exactly this name. */
  Optional<Long> account(String name) {
    if (name.equalsIgnoreCase("me")) {
      return Optional.of(me());
    }
    return accounts(name, IS_KNOWN).stream().findFirst();
  }

  /** Returns the accounts that are deleted, or that the reader may not know of. */
  List<Long> unlistedAccounts(String name) {
    return accounts(name, "NOT (%s)".formatted(IS_KNOWN));
  }

  private List<Long> accounts(String name, String condition) {
    if (!ChatSyntax.isName(name)) {
      return List.of();
    }
    return handle
        .createQuery(
            "SELECT id FROM chat_account a WHERE lower(name) = :lowerName AND " + condition)
        .bind("lowerName", Statements.lower(name))
        .bind("me", reader.orElse(0))
        .mapTo(Long.class)
        .list();
  }

  /** Returns the accounts whose name or display name contains these words, such as a first name. */
  List<Long> accountsLike(String name) {
    String words = Words.normalized(name);
    if (words.strip().length() < 2) {
      return List.of();
    }
    List<Long> found =
        everybody().stream()
            .filter(
                person ->
                    Words.normalized(person.name()).contains(words)
                        || Words.normalized(person.displayName()).contains(words))
            .map(Person::id)
            .toList();
    if (found.size() > MAX_PEOPLE) {
      throw new InvalidSearchException(
          "Too many people are called %s. Use the account name.".formatted(name));
    }
    return found;
  }

  private List<Person> everybody() {
    if (everybody.isEmpty()) {
      everybody =
          handle
              .createQuery(
                  """
                  SELECT a.id, a.name, coalesce(d.name, '') FROM chat_account a
                  LEFT JOIN chat_display_name d ON d.account = a.id WHERE %s
                  """
                      .formatted(IS_KNOWN))
              .bind("me", reader.orElse(0))
              .map((row, context) -> new Person(row.getLong(1), row.getString(2), row.getString(3)))
              .list();
    }
    return everybody;
  }

  /** Returns the conversations for a value of {@code in:}; none if nothing was written yet. */
  List<Place> places(String value) {
    if (value.startsWith("@")) {
      return directs(SearchQuery.list(value).stream().map(FilterNames::bare).toList());
    }
    String name = value.replaceFirst("^#", "");
    List<Place> rooms = room(name).map(List::of).orElseGet(() -> roomsIgnoringCase(name));
    if (!rooms.isEmpty()) {
      return rooms;
    }
    if (!value.startsWith("#") && reader.isPresent() && account(name).isPresent()) {
      return directs(List.of(name));
    }
    throw new InvalidSearchException(
        "You can't read a room called #%s. Check the name, or put the text in quotes to search for it."
            .formatted(name));
  }

  /** Finds a room by its present or a former name. */
  Optional<Place> room(String name) {
    if (!ChatSyntax.isName(name)) {
      return Optional.empty();
    }
    return Visibility.find(handle, new Conversation.InRoom(name), reader.orElse(0))
        .map(
            id ->
                new Place(
                    id,
                    handle
                        .select("SELECT name FROM chat_conversation WHERE id = ?", id)
                        .mapTo(String.class)
                        .one()));
  }

  private List<Place> roomsIgnoringCase(String name) {
    if (!ChatSyntax.isName(name)) {
      return List.of();
    }
    return handle
        .createQuery(
            "SELECT id, name FROM chat_conversation c WHERE "
                + Conversations.IS_ROOM
                + " AND (lower(name) = :lowerName OR id IN (SELECT conversation FROM"
                + " chat_former_name WHERE lower(name) = :lowerName AND redirects = 1)) AND "
                + Visibility.KNOWN)
        .bind("lowerName", Statements.lower(name))
        .bind("me", reader.orElse(0))
        .map((row, context) -> new Place(row.getLong(1), row.getString(2)))
        .list();
  }

  /** Returns the reader's direct conversations with exactly these people. */
  private List<Place> directs(List<String> names) {
    long me = me();
    List<List<Long>> people = names.stream().map(this::partners).toList();
    List<Place> found = new ArrayList<>();
    handle
        .createQuery(
            "SELECT id, name FROM chat_conversation c WHERE id < 0 AND " + Visibility.ALL_KNOWN)
        .bind("me", me)
        .map((row, context) -> new Place(row.getLong(1), row.getString(2)))
        .forEach(
            direct -> {
              if (isAmong(direct.name(), people, me)) {
                found.add(new Place(direct.id(), SearchWords.direct(direct.id())));
              }
            });
    return found;
  }

  /**
   * @param participants the name of a direct conversation in the tables
   * @param people for each name that was typed, the accounts that it can mean
   */
  private static boolean isAmong(String participants, List<List<Long>> people, long me) {
    Set<Long> accounts =
        SearchQuery.list(participants).stream()
            .map(Long::valueOf)
            .collect(Collectors.toCollection(TreeSet::new));
    boolean hasAll = people.stream().allMatch(one -> one.stream().anyMatch(accounts::contains));
    accounts.remove(me);
    people.forEach(accounts::removeAll);
    return hasAll && accounts.isEmpty();
  }

  /** A deleted account counts only for those who have exchanged messages with it. */
  private List<Long> partners(String name) {
    List<Long> accounts = new ArrayList<>(account(name).stream().toList());
    unlistedAccounts(name).stream().filter(this::isPartner).forEach(accounts::add);
    if (accounts.isEmpty()) {
      accounts.addAll(accountsLike(name));
    }
    if (accounts.isEmpty()) {
      throw unknownPerson(name);
    }
    return accounts;
  }

  private boolean isPartner(long account) {
    return handle
        .createQuery(
            "SELECT 1 FROM chat_membership m JOIN chat_conversation c ON c.id = m.conversation"
                + " WHERE m.account = :account AND c.id < 0 AND "
                + Visibility.KNOWN
                + " LIMIT 1")
        .bind("account", account)
        .bind("me", me())
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }

  private long me() {
    return reader.orElseThrow(
        () -> new InvalidSearchException("Sign in to search your own messages."));
  }
}
