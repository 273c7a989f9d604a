package dchat.client.importer.exports;

import dchat.client.api.Names;
import java.text.Normalizer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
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
  private final List<String> confirmed;
  private final Function<String, EarlierImports> earlierImports;

  /** The ids under which the cluster knows people, by their ids in the export. */
  private final Map<String, String> importIds = new HashMap<>();

  /** The ids of those who can't read their direct messages or private rooms yet. */
  private final Set<String> waiting = new HashSet<>();

  private String chat = "";
  private EarlierImports earlier = EarlierImports.NONE;
  private Optional<AccountMatches> matches = Optional.empty();
  private List<String> wrongConfirmations = List.of();

  /** Creates the people of a first import. */
  public People(List<String> accounts, Map<String, String> chosen) {
    this(accounts, chosen, List.of(), chat -> EarlierImports.NONE);
  }

  /**
   * @param accounts the names of all accounts
   * @param chosen accounts by names in the other chat; empty for none
   * @param confirmed accounts that belong to the people whom they match
   * @param earlierImports looks up {@code slack} or {@code mattermost}
   */
  public People(
      List<String> accounts,
      Map<String, String> chosen,
      List<String> confirmed,
      Function<String, EarlierImports> earlierImports) {
    this.confirmed = confirmed.stream().map(String::strip).toList();
    this.earlierImports = earlierImports;
    accounts.forEach(account -> this.accounts.put(key(account), account));
    chosen.forEach((former, account) -> this.chosen.put(former.strip(), account));
  }

  static String key(String name) {
    return name.strip().toLowerCase(Locale.ROOT);
  }

  /** Names the other chat, before any person is added. */
  void begin(String otherChat) {
    chat = otherChat;
    earlier = earlierImports.apply(otherChat);
  }

  /** Adds a person before any message is read. The first entry for an id counts. */
  void add(Person person) {
    known.putIfAbsent(person.id(), person);
  }

  /**
   * Adds a person whose id somebody else may have on another server, or at another time.
   *
   * @param distinction such as an email address; the cluster gets only a hash of it
   */
  void add(Person person, String distinction) {
    add(person);
    importIds.putIfAbsent(person.id(), Ids.of(chat, person.id() + " " + distinction));
  }

  private String importId(String id) {
    return importIds.computeIfAbsent(id, unknown -> Ids.of(chat, id));
  }

  /** Returns the users that the export lists. */
  Collection<Person> listed() {
    return known.values();
  }

  /**
   * Returns the account that may read what this user could read. A name alone isn't enough if the
   * user is deactivated, or if it was registered after an import had shown everybody which names
   * are worth taking.
   */
  private Optional<String> reader(String id) {
    AccountMatches found = settle();
    return found
        .account(id)
        .filter(
            account ->
                found.isChosen(id)
                    || known.get(id).isActive() && !earlier.newAccounts().contains(account));
  }

  /** Returns the accounts that may read a private conversation, and notes who has to wait. */
  List<String> readers(Collection<String> members) {
    members.stream().filter(id -> reader(id).isEmpty()).forEach(waiting::add);
    return members.stream().flatMap(id -> reader(id).stream()).distinct().toList();
  }

  /** Returns whether a user is active, or has an account that an owner has chosen. */
  boolean isActiveOrChosen(String id) {
    return known.get(id).isActive() || settle().isChosen(id);
  }

  /** Returns the accounts of these users, confirmed or not. */
  List<String> accounts(Collection<String> members) {
    return members.stream().flatMap(id -> settle().account(id).stream()).distinct().toList();
  }

  /** Returns the accounts of all users, confirmed or not. */
  public List<String> accounts() {
    return accounts(known.keySet());
  }

  /**
   * Returns an author in a private conversation. People can export the messages of their accounts,
   * so only a reader gets them.
   */
  Author inPrivate(String id, String... otherwise) {
    Author author = of(id, otherwise);
    return new Author(author.former(), author.name(), reader(id));
  }

  Room.Participant participant(String id) {
    return new Room.Participant(importId(id), of(id).name(), reader(id));
  }

  boolean isAccount(String name) {
    return accounts.containsKey(key(name));
  }

  boolean isBot(String id) {
    return known.containsKey(id) && known.get(id).kind() == Person.Kind.BOT;
  }

  /**
   * A user who has direct messages or private rooms, but no confirmed account.
   *
   * @param account the one that matches by name
   */
  public record Waiting(String description, Optional<String> account, boolean isActive) {}

  public List<Waiting> waiting() {
    return known.values().stream()
        .filter(person -> waiting.contains(person.id()) && !isBot(person.id()))
        .map(each -> new Waiting(each.description(), settle().account(each.id()), each.isActive()))
        .toList();
  }

  /**
   * Returns the accounts that were chosen or confirmed for this import, by the ids under which the
   * cluster knows people; empty for none.
   */
  public Map<String, String> decisions() {
    Map<String, String> decisions = new TreeMap<>();
    settle().decided().forEach((id, account) -> decisions.put(importId(id), account));
    decisions.entrySet().removeAll(earlier.chosen().entrySet());
    return decisions;
  }

  List<String> possibleAccounts(Person person) {
    return settle().possibleAccounts(person);
  }

  /** Returns the accounts that belong to no active user of the other chat. */
  public List<String> strangers() {
    Set<String> matched =
        known.values().stream()
            .filter(Person::isActive)
            .flatMap(person -> settle().account(person.id()).stream())
            .collect(Collectors.toSet());
    return accounts.values().stream().filter(account -> !matched.contains(account)).toList();
  }

  /** Returns the confirmed accounts of all users. */
  public List<String> confirmedAccounts() {
    return known.keySet().stream().flatMap(id -> reader(id).stream()).distinct().toList();
  }

  /** Returns the accounts that get a full member's access only because the names match. */
  public List<String> membersByName() {
    return known.values().stream()
        .filter(one -> one.kind() != Person.Kind.GUEST && !settle().isChosen(one.id()))
        .flatMap(one -> reader(one.id()).stream())
        .toList();
  }

  /** Returns the confirmed accounts of the other chat's guests. */
  public List<String> guestAccounts() {
    return guests().flatMap(id -> reader(id).stream()).distinct().toList();
  }

  /** Returns their accounts, confirmed or not. */
  public List<String> guestMatches() {
    return accounts(guests().toList());
  }

  private Stream<String> guests() {
    return known.values().stream().filter(one -> one.kind() == Person.Kind.GUEST).map(Person::id);
  }

  /** Returns the guests of the other chat who have no account. */
  public List<String> guestsWithoutAccount() {
    return known.values().stream()
        .filter(person -> person.kind() == Person.Kind.GUEST && possibleAccounts(person).isEmpty())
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
      Map<String, String> remembered =
          known.keySet().stream()
              .filter(id -> earlier.chosen().containsKey(importId(id)))
              .collect(Collectors.toMap(id -> id, id -> earlier.chosen().get(importId(id))));
      var found = new AccountMatches(known.values(), accounts, remembered, chosen);
      wrongConfirmations = confirmed.stream().filter(account -> !found.confirm(account)).toList();
      matches = Optional.of(found);
      known.forEach(
          (id, person) -> found.account(id).ifPresent(account -> addAuthor(person, account)));
      known.forEach(
          (id, person) -> authors.computeIfAbsent(id, i -> withoutAccount(person.names())));
    }
    return matches.get();
  }

  private void addAuthor(Person person, String account) {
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

  /** Returns the confirmed accounts that match no active user. */
  public List<String> wrongConfirmations() {
    settle();
    return wrongConfirmations;
  }
}
