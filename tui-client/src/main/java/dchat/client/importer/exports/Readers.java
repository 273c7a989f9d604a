package dchat.client.importer.exports;

import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides who may read an imported channel. A public channel was open only to its team, so it
 * becomes a private room if anybody is known to be outside.
 */
public final class Readers {
  private static final String GUESTS = "this chat's guests";

  /**
   * Who could and couldn't read all public channels of a team.
   *
   * @param insiders the ids of users of the other chat, except those who are limited here
   * @param outsiders users of the other chat
   * @param strangers full accounts that belong to no user of the other chat
   */
  private record Circle(List<String> insiders, List<Person> outsiders, List<String> strangers) {}

  private final People people;
  private final boolean guestsMayRead;
  private final Set<String> publicTeams;
  private final Predicate<String> isLimited;
  private final Set<String> exempt;
  private final Map<Team, Circle> circles = new IdentityHashMap<>();
  private final Set<String> presumedInsiders = new HashSet<>();
  private final Map<String, Set<String>> excluded = new LinkedHashMap<>();

  /**
   * @param guestsMayRead whether people without an account can read public rooms here
   * @param publicTeams the teams whose public channels everybody here may read
   * @param isLimited whether an account is limited, or will be before any room appears
   * @param exempt the accounts of guests who may read all public rooms
   */
  public Readers(
      People people,
      boolean guestsMayRead,
      Set<String> publicTeams,
      Predicate<String> isLimited,
      Set<String> exempt) {
    this.isLimited = isLimited;
    this.exempt = Set.copyOf(exempt);
    this.people = people;
    this.guestsMayRead = guestsMayRead;
    this.publicTeams = Set.copyOf(publicTeams);
  }

  /** Returns the accounts of a private channel's members. */
  List<String> ofPrivate(Collection<String> members) {
    return people.readers(members);
  }

  /** Returns the accounts that may read a public channel, or empty if everybody may. */
  Optional<List<String>> ofPublic(Team team, Set<String> members) {
    Circle circle = circles.computeIfAbsent(team, this::circle);
    List<String> outside =
        Stream.of(
                circle.outsiders().stream()
                    .filter(person -> !members.contains(person.id()))
                    .map(Person::description),
                circle.strangers().stream(),
                Stream.of(GUESTS)
                    .filter(all -> guestsMayRead && team.access() == Team.Access.CLOSED))
            .flatMap(names -> names)
            .toList();
    if (publicTeams.contains(team.name())) {
      return Optional.empty();
    }
    if (outside.isEmpty()) {
      if (team.access() == Team.Access.CLOSED) {
        presumedInsiders.addAll(people.accounts());
      }
      return Optional.empty();
    }
    excluded.computeIfAbsent(team.name(), name -> new LinkedHashSet<>()).addAll(outside);
    return Optional.of(
        ofPrivate(Stream.concat(circle.insiders().stream(), members.stream()).toList()));
  }

  private Circle circle(Team team) {
    List<String> inside =
        people.listed().stream()
            .filter(
                person ->
                    team.access() == Team.Access.OPEN
                        ? person.kind() == Person.Kind.MEMBER
                        : person.kind() != Person.Kind.GUEST
                            && team.members().contains(person.id()))
            .map(Person::id)
            .toList();
    Set<String> ids = new HashSet<>(inside);
    Set<String> accounts =
        new HashSet<>(people.accounts(inside.stream().filter(people::isActiveOrChosen).toList()));
    return new Circle(
        inside.stream()
            .filter(id -> people.accounts(List.of(id)).stream().noneMatch(isLimited))
            .toList(),
        people.listed().stream().filter(p -> !ids.contains(p.id()) && matters(p)).toList(),
        team.access() == Team.Access.CLOSED
            ? strangers().stream().filter(name -> !accounts.contains(name)).toList()
            : List.of());
  }

  /** Returns the accounts that read all public rooms, but match no active user of the export. */
  public List<String> strangers() {
    return people.strangers().stream().filter(isLimited.negate()).toList();
  }

  /**
   * Returns the unconfirmed accounts that decide whether a room is public, which can't be changed
   * later. A guest's account can't be limited yet, and a namesake would read a closed team's rooms.
   */
  public List<String> unsettled() {
    List<String> guests = people.guestMatches();
    return people.doubtfulAccounts().stream()
        .filter(
            name ->
                presumedInsiders.contains(name) || guests.contains(name) && !exempt.contains(name))
        .toList();
  }

  /** Members are expected to register. Most guests were there for one project and won't. */
  private boolean matters(Person person) {
    return switch (person.kind()) {
      case MEMBER -> true;
      case GUEST ->
          !people.possibleAccounts(person).stream().allMatch(isLimited.or(exempt::contains));
      case BOT, DEACTIVATED -> false;
    };
  }

  /** Returns the teams whose public channels become private rooms, and who couldn't read them. */
  public Map<String, Set<String>> excluded() {
    return new LinkedHashMap<>(excluded);
  }

  /** Returns the teams that were declared public, but have no public channel in the export. */
  public List<String> unknownTeams() {
    List<String> names = circles.keySet().stream().map(Team::name).toList();
    return publicTeams.stream().filter(name -> !names.contains(name)).sorted().toList();
  }
}
