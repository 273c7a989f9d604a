package dchat.client.importer.exports;

import dchat.client.api.Names;
import java.text.Normalizer;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds names and accounts for the people of another chat. */
public final class People {
  private static final int LONGEST_NAME = 32;

  /**
   * A person here.
   *
   * @param former the name in the other chat, with the real name if the account is called
   *     differently
   * @param account empty without an account
   */
  public record Author(String former, String name, Optional<String> account) {}

  private final Map<String, String> accounts = new TreeMap<>();
  private final Map<String, String> chosen = new LinkedHashMap<>();
  private final Map<String, Person> known = new LinkedHashMap<>();
  private final Map<String, Author> authors = new LinkedHashMap<>();
  private final Set<String> taken = new HashSet<>();
  private Optional<AccountMatches> matches = Optional.empty();

  /**
   * @param accounts the names of all accounts
   * @param chosen accounts by names in the other chat; empty for none
   */
  public People(List<String> accounts, Map<String, String> chosen) {
    accounts.forEach(account -> this.accounts.put(key(account), account));
    chosen.forEach((former, account) -> this.chosen.put(former.strip(), account));
  }

  static String key(String name) {
    return name.strip().toLowerCase(Locale.ROOT);
  }

  /** Adds a person before any message is read. The first entry for an id counts. */
  void add(Person person) {
    known.putIfAbsent(person.id(), person);
  }

  /** Returns the users that the export lists. */
  Collection<Person> listed() {
    return known.values();
  }

  /**
   * Returns the account that may read what this user could read. A deactivated user could read
   * nothing, so a name alone isn't enough.
   */
  Optional<String> reader(String id) {
    AccountMatches found = settle();
    return found.account(id).filter(account -> known.get(id).isActive() || found.isChosen(id));
  }

  boolean mayHaveAccount(Person person) {
    return settle().mayHaveAccount(person);
  }

  /** Returns the accounts that belong to no active user of the other chat. */
  public List<String> strangers() {
    Set<String> matched =
        known.values().stream()
            .filter(Person::isActive)
            .flatMap(person -> reader(person.id()).stream())
            .collect(Collectors.toSet());
    return accounts.values().stream().filter(account -> !matched.contains(account)).toList();
  }

  /** Returns the guests of the other chat who have no account. */
  public List<String> guestsWithoutAccount() {
    return known.values().stream()
        .filter(person -> person.kind() == Person.Kind.GUEST && !mayHaveAccount(person))
        .map(Person::description)
        .toList();
  }

  /** Returns the accounts that nobody gets because several people could, with these people. */
  public Map<String, String> ambiguous() {
    return settle().ambiguous();
  }

  /** Returns the author with this id, or makes up a name from the given ones. */
  Author of(String id, String... otherwise) {
    settle();
    Author author = authors.get(id);
    if (author == null) {
      String former = Stream.of(otherwise).filter(name -> !name.isBlank()).findFirst().orElse(id);
      author = withoutAccount(List.of(former));
      authors.put(id, author);
    }
    return author;
  }

  /** Returns everybody who has written something or was mentioned, and everybody in the list. */
  public List<Author> all() {
    settle();
    return List.copyOf(authors.values());
  }

  /** Returns the real names of people who have an account, by its name. */
  public Map<String, String> realNames() {
    settle();
    Map<String, String> names = new TreeMap<>();
    known.forEach(
        (id, person) ->
            authors
                .get(id)
                .account()
                .filter(account -> !person.realName().isEmpty())
                .ifPresent(account -> names.put(account, person.realName())));
    return names;
  }

  private AccountMatches settle() {
    if (matches.isEmpty()) {
      var found = new AccountMatches(known.values(), accounts, chosen);
      matches = Optional.of(found);
      known.forEach((id, person) -> found.account(id).ifPresent(account -> add(person, account)));
      known.forEach(
          (id, person) -> authors.computeIfAbsent(id, i -> withoutAccount(person.names())));
    }
    return matches.get();
  }

  private void add(Person person, String account) {
    taken.add(key(account));
    String former = person.login().equalsIgnoreCase(account) ? account : person.description();
    authors.put(person.id(), new Author(former, account, Optional.of(account)));
  }

  private Author withoutAccount(List<String> names) {
    String name =
        names.stream()
            .filter(each -> Names.isValid(each) && !taken.contains(key(each)))
            .findFirst()
            .orElseGet(() -> unique(valid(names.getFirst(), "somebody"), taken));
    taken.add(key(name));
    return new Author(names.getFirst(), name, Optional.empty());
  }

  /** Returns the name with characters that names can have here. */
  static String valid(String name, String otherwise) {
    String plain =
        Normalizer.normalize(name.replace("ß", "ss"), Normalizer.Form.NFKD)
            .replaceAll("\\p{M}+", "")
            .replaceAll("[^A-Za-z0-9_.-]+", "-")
            .replaceAll("^-+|-+$", "");
    String shortened = plain.substring(0, Math.min(plain.length(), LONGEST_NAME));
    return shortened.chars().anyMatch(Character::isLetterOrDigit) ? shortened : otherwise;
  }

  /** Appends a number if there is already such a name. */
  static String unique(String name, Set<String> taken) {
    String free = name;
    for (int i = 2; taken.contains(key(free)); i++) {
      String end = "-" + i;
      free = name.substring(0, Math.min(name.length(), LONGEST_NAME - end.length())) + end;
    }
    return free;
  }

  /** Returns what is wrong with the accounts that were chosen. */
  public List<String> wrongChoices() {
    return settle().mistakes();
  }
}
