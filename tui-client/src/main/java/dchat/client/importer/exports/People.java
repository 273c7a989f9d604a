package dchat.client.importer.exports;

import dchat.client.api.Names;
import dchat.client.importer.exports.Match.Basis;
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

  /** A first import stores this id, to show that it required confirmations. */
  private static final String CONFIRMING = "~confirming";

  /**
   * A person here.
   *
   * @param account empty without an account
   */
  public record Author(String name, Optional<String> account) {}

  private final Map<String, String> accounts = new TreeMap<>();
  private final Map<String, String> chosen = new LinkedHashMap<>();
  private final Map<String, Person> known = new LinkedHashMap<>();
  private final Map<String, Author> authors = new LinkedHashMap<>();
  private final Set<String> taken = new HashSet<>();
  private final Map<String, String> displayNames;
  private final Set<String> limited;
  private final Choices choices;
  private final Function<String, EarlierImports> earlierImports;

  /** The ids under which the cluster knows people, by their ids in the export. */
  private final Map<String, String> importIds = new HashMap<>();

  /** The ids of those who can't read their direct messages or private rooms yet. */
  private final Set<String> waiting = new HashSet<>();

  /** By the ids of people. */
  private final Map<String, Match> matches = new LinkedHashMap<>();

  private String chat = "";
  private EarlierImports earlier = EarlierImports.NONE;
  private Optional<AccountMatches> settled = Optional.empty();
  private List<String> wrongConfirmations = List.of();

  /**
   * @param displayNames of all accounts, by their names; empty for none
   * @param limited the names of the limited accounts
   * @param earlierImports looks up {@code slack} or {@code mattermost}
   */
  public People(
      Map<String, String> displayNames,
      Set<String> limited,
      Choices choices,
      Function<String, EarlierImports> earlierImports) {
    this.displayNames = displayNames;
    this.limited = limited;
    this.choices = choices;
    this.earlierImports = earlierImports;
    displayNames.keySet().forEach(account -> accounts.put(key(account), account));
    choices.chosen().forEach((former, account) -> chosen.put(former.strip(), account));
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

  /** Returns the account that may read what this user could read. */
  private Optional<String> reader(String id) {
    settle();
    return Optional.ofNullable(matches.get(id)).filter(Match::grantsAccess).map(Match::account);
  }

  /** Returns all users who match an account. */
  public List<Match> matches() {
    settle();
    return List.copyOf(matches.values());
  }

  /** Returns the accounts that were here before the first import, and need a confirmation. */
  public List<String> doubtfulAccounts() {
    return matches().stream()
        .filter(match -> match.basis() == Basis.NAME_ONLY)
        .map(Match::account)
        .toList();
  }

  /** Imports stored by 0.11.0 or earlier gave access by name alone, and recorded no matches. */
  private boolean hadAccess(String account) {
    return !earlier.isFirst()
        && !earlier.chosen().containsKey(importId(CONFIRMING))
        && !earlier.newAccounts().contains(account);
  }

  /** Returns the unconfirmed accounts that an earlier import has let into private conversations. */
  public List<String> unconfirmedReaders() {
    return matches().stream()
        .filter(match -> match.needsConfirmation() && hadAccess(match.account()))
        .filter(match -> waiting.contains(match.id()))
        .map(Match::account)
        .toList();
  }

  /** Returns whether this import is the first that treats an account as its user's. */
  public boolean isNewlyMatched(String account) {
    return decisions().containsValue(account)
        && (!hadAccess(account)
            || chosen.values().stream().map(People::key).anyMatch(key(account)::equals));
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
    return new Author(author.name(), reader(id));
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
   * Returns the accounts that were chosen, confirmed or accepted for this import, by the ids under
   * which the cluster knows people; empty for none.
   */
  public Map<String, String> decisions() {
    Map<String, String> decisions = new TreeMap<>();
    settle().decided().forEach((id, account) -> decisions.put(importId(id), account));
    matches.values().stream()
        .filter(match -> match.basis() == Basis.SAME_REAL_NAME)
        .forEach(match -> decisions.put(importId(match.id()), match.account()));
    decisions.entrySet().removeAll(earlier.chosen().entrySet());
    return decisions;
  }

  /** Returns what the cluster has to remember for later imports, in the form of the decisions. */
  public Map<String, String> toRemember() {
    Map<String, String> all = new LinkedHashMap<>();
    if (earlier.isFirst()) {
      // It comes first, because the import may be interrupted between two requests.
      all.put(importId(CONFIRMING), "");
    }
    all.putAll(decisions());
    return all;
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

  /** Returns the accounts that match a full member, and need a confirmation. */
  public List<String> membersByName() {
    return matches().stream()
        .filter(match -> match.basis() == Basis.NAME_ONLY)
        .filter(match -> known.get(match.id()).kind() != Person.Kind.GUEST)
        .map(Match::account)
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

  /** Returns the names of the users, authors and mentioned people who match no account. */
  public List<String> unmatched() {
    settle();
    return authors.keySet().stream()
        .filter(id -> !matches.containsKey(id))
        .map(id -> authors.get(id).name())
        .toList();
  }

  /** Returns the real names of people with a confirmed account, by its name. */
  public Map<String, String> realNames() {
    Map<String, String> names = new TreeMap<>();
    matches().stream()
        .filter(Match::grantsAccess)
        .forEach(match -> names.put(match.account(), known.get(match.id()).realName()));
    names.values().removeIf(String::isEmpty);
    return names;
  }

  private AccountMatches settle() {
    if (settled.isEmpty()) {
      Map<String, String> remembered =
          known.keySet().stream()
              .filter(id -> earlier.chosen().containsKey(importId(id)))
              .collect(Collectors.toMap(id -> id, id -> earlier.chosen().get(importId(id))));
      var found = new AccountMatches(known.values(), accounts, remembered, chosen);
      wrongConfirmations =
          choices.confirmed().stream()
              .map(String::strip)
              .filter(account -> !found.confirm(account))
              .toList();
      judge(found);
      if (choices.listCode().equals(Optional.of(Match.code(matches.values())))) {
        matches.values().stream()
            .filter(Match::needsConfirmation)
            .forEach(match -> found.confirm(match.account()));
        judge(found);
      }
      settled = Optional.of(found);
      matches.values().forEach(this::addAuthor);
      known.forEach(
          (id, person) -> authors.computeIfAbsent(id, i -> withoutAccount(person.names())));
    }
    return settled.get();
  }

  private void judge(AccountMatches found) {
    var realNames = new RealNames(known.values());
    for (Person person : known.values()) {
      found
          .account(person.id())
          .ifPresent(
              account -> {
                String shown = displayNames.getOrDefault(account, "");
                Basis basis =
                    found.isChosen(person.id())
                        ? Basis.CHOSEN
                        : basis(person, account, realNames.identify(person, account, shown));
                matches.put(
                    person.id(),
                    new Match(person.id(), person.description(), account, shown, basis));
              });
    }
  }

  private Basis basis(Person person, String account, boolean isIdentified) {
    if (!person.isActive()) {
      return isIdentified && !earlier.newAccounts().contains(account)
          ? Basis.DEACTIVATED_USER
          : Basis.DEACTIVATED_NAMESAKE;
    }
    if (earlier.newAccounts().contains(account)) {
      return Basis.LATE;
    }
    if (limited.contains(account) && person.kind() != Person.Kind.GUEST) {
      return Basis.NAME_ONLY;
    }
    // Whoever got nothing from the first import may have changed their real name since.
    return isIdentified && earlier.isFirst() ? Basis.SAME_REAL_NAME : Basis.NAME_ONLY;
  }

  /** A message keeps its account for good, so a likely namesake doesn't even get public ones. */
  private void addAuthor(Match match) {
    taken.add(key(match.account()));
    boolean isOther =
        match.basis() == Basis.DEACTIVATED_NAMESAKE
            || !match.grantsAccess()
                && RealNames.differ(known.get(match.id()).realName(), match.displayName());
    authors.put(
        match.id(),
        new Author(match.account(), isOther ? Optional.empty() : Optional.of(match.account())));
  }

  private Author withoutAccount(List<String> names) {
    String name =
        names.stream()
            .filter(each -> Names.isValid(each) && !taken.contains(key(each)))
            .findFirst()
            .orElseGet(() -> unique(valid(names.getFirst(), "somebody"), taken));
    taken.add(key(name));
    return new Author(name, Optional.empty());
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
