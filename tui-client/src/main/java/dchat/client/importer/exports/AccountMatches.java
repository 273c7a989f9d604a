package dchat.client.importer.exports;

import static dchat.client.importer.exports.People.key;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which account belongs to which user of the other chat. An account opens private rooms, so
 * a name that several users have matches none of them.
 */
final class AccountMatches {
  private final Collection<Person> people;
  private final Map<String, String> accounts;

  /** Accounts by the ids of people. Empty for a person who is to get none. */
  private final Map<String, String> found = new HashMap<>();

  private final Set<String> chosenIds = new HashSet<>();

  /** The part of {@link #found} that an owner has decided for this import. */
  private final Map<String, String> decided = new TreeMap<>();

  private final Map<String, List<Person>> contested = new TreeMap<>();
  private final List<String> mistakes = new ArrayList<>();

  /**
   * @param accounts all accounts by their keys
   * @param earlier the accounts that were chosen for earlier imports, by the ids of people
   * @param chosen accounts by names in the other chat; empty for none
   */
  AccountMatches(
      Collection<Person> people,
      Map<String, String> accounts,
      Map<String, String> earlier,
      Map<String, String> chosen) {
    this.people = people;
    this.accounts = accounts;
    found.putAll(earlier);
    chosenIds.addAll(earlier.keySet());
    chosen.forEach(this::choose);
    match(people.stream().filter(Person::isActive).toList());
    match(people.stream().filter(person -> !person.isActive()).toList());
  }

  private void choose(String name, String account) {
    List<Person> meant = called(name);
    if (meant.isEmpty()) {
      mistakes.add("there is no " + name + "; --dry-run shows the names in the export");
    } else if (meant.size() > 1) {
      mistakes.add(name + " could mean " + alternatives(meant) + "; choose one of these names");
    } else if (!account.isBlank() && !accounts.containsKey(key(account))) {
      mistakes.add("there is no " + account + "; register that account first");
    } else {
      decide(meant.getFirst().id(), accounts.getOrDefault(key(account), ""));
    }
  }

  private void decide(String id, String account) {
    found.put(id, account);
    decided.put(id, account);
    chosenIds.add(id);
  }

  /**
   * Records that an account belongs to the active user whom it matches.
   *
   * @return false if there is no such user
   */
  boolean confirm(String account) {
    List<Person> owners =
        people.stream()
            .filter(person -> person.isActive() || isChosen(person.id()))
            .filter(person -> account(person.id()).filter(account::equalsIgnoreCase).isPresent())
            .toList();
    owners.forEach(person -> decide(person.id(), found.get(person.id())));
    return !owners.isEmpty();
  }

  Map<String, String> decided() {
    return new TreeMap<>(decided);
  }

  private List<Person> called(String name) {
    List<Function<Person, List<String>>> kinds =
        List.of(person -> List.of(person.login()), person -> List.of(person.id()), Person::aliases);
    return kinds.stream()
        .map(
            names ->
                people.stream()
                    .filter(person -> names.apply(person).stream().anyMatch(name::equalsIgnoreCase))
                    .toList())
        .filter(meant -> !meant.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private void match(List<Person> group) {
    Set<String> taken = new HashSet<>(found.values());
    taken.addAll(contested.keySet());
    List<Person> open = group.stream().filter(person -> !found.containsKey(person.id())).toList();
    Map<String, List<Person>> candidates = new HashMap<>();
    for (Person person : open) {
      for (String account : accountsCalledLike(person)) {
        if (!taken.contains(account)) {
          candidates.computeIfAbsent(account, free -> new ArrayList<>()).add(person);
        }
      }
    }
    for (Person person : open) {
      accountsCalledLike(person).stream()
          .filter(account -> candidates.getOrDefault(account, List.of()).size() == 1)
          .findFirst()
          .ifPresent(account -> found.put(person.id(), account));
    }
    candidates.values().removeIf(some -> some.size() == 1);
    contested.putAll(candidates);
  }

  /** The login name comes first. */
  private List<String> accountsCalledLike(Person person) {
    return person.names().reversed().stream()
        .map(name -> accounts.getOrDefault(key(name), ""))
        .filter(account -> !account.isEmpty())
        .distinct()
        .toList();
  }

  Optional<String> account(String id) {
    return Optional.ofNullable(found.get(id)).filter(account -> !account.isEmpty());
  }

  boolean isChosen(String id) {
    return chosenIds.contains(id);
  }

  /** Returns this person's account, or else the ambiguous ones that could be theirs. */
  List<String> possibleAccounts(Person person) {
    return found.containsKey(person.id())
        ? account(person.id()).stream().toList()
        : accountsCalledLike(person).stream().filter(contested::containsKey).toList();
  }

  /** Returns the accounts that several people could have, with these people. */
  Map<String, String> ambiguous() {
    Map<String, String> all = new TreeMap<>();
    contested.forEach((account, some) -> all.put(account, alternatives(some)));
    return all;
  }

  private static String alternatives(List<Person> some) {
    boolean loginsDiffer = some.stream().map(p -> key(p.login())).distinct().count() == some.size();
    return some.stream()
        .map(person -> (loginsDiffer ? "" : person.id() + ", ") + person.description())
        .collect(Collectors.joining(" or "));
  }

  List<String> mistakes() {
    return List.copyOf(mistakes);
  }
}
