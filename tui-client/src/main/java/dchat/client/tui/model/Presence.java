package dchat.client.tui.model;

import dchat.client.api.accounts.ActivePeople;
import dchat.client.api.messages.ChatEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Who is online or typing.
 *
 * @param lastSpoke by user, by the cluster's clock
 * @param guests authors without an account
 * @param connected signed-in users who are connected, and whether they are idle
 * @param skew how far the cluster's clock is ahead of this machine's
 * @param typing who is typing where
 * @param names what people are called
 * @param mentionable statuses and groups
 */
public record Presence(
    Map<String, Instant> lastSpoke,
    Set<String> guests,
    Map<String, Boolean> connected,
    Duration skew,
    Typing typing,
    DisplayNames names,
    Mentionable mentionable) {
  /** People who have posted within this time count as active. */
  static final Duration ACTIVE_FOR = Duration.ofMinutes(5);

  /** People who have posted within this time count as online. */
  private static final Duration HERE_FOR = Duration.ofMinutes(1);

  /** The maximum number of people. The least recently active ones are dropped. */
  private static final int MOST_PEOPLE = 500;

  static final Presence NOBODY =
      new Presence(
          Map.of(),
          Set.of(),
          Map.of(),
          Duration.ZERO,
          Typing.NOBODY,
          DisplayNames.NONE,
          Mentionable.UNKNOWN);

  public Presence {
    lastSpoke = Map.copyOf(lastSpoke);
    guests = Set.copyOf(guests);
    connected = Map.copyOf(connected);
  }

  /**
   * A person.
   *
   * @param here whether they are using a client, or posted a moment ago
   * @param ago time since their last message, if within five minutes
   */
  public record Active(String user, boolean guest, boolean here, Optional<Duration> ago) {
    /** Whether they are merely connected. */
    public boolean isIdle() {
      return !here && ago.isEmpty();
    }

    /** The name as it is shown. */
    public String label() {
      return guest ? Line.guest(user) : user;
    }
  }

  /** Returns people who are or were recently here, most recent author first. */
  List<Active> active(Instant now) {
    Instant there = now.plus(skew);
    Set<String> users = new HashSet<>(connected.keySet());
    lastSpoke.forEach(
        (user, at) -> {
          if (at.isAfter(there.minus(ACTIVE_FOR))) {
            users.add(user);
          }
        });
    return users.stream()
        .map(user -> active(user, there))
        .sorted(
            Comparator.comparing((Active a) -> !a.here())
                .thenComparing(a -> a.ago().orElse(ACTIVE_FOR))
                .thenComparing(Active::user))
        .toList();
  }

  private Active active(String user, Instant there) {
    Optional<Duration> ago =
        Optional.ofNullable(lastSpoke.get(user))
            .map(at -> Duration.between(at, there))
            .filter(d -> d.compareTo(ACTIVE_FOR) < 0)
            .map(d -> d.isNegative() ? Duration.ZERO : d);
    boolean lately = ago.filter(d -> d.compareTo(HERE_FOR) < 0).isPresent();
    boolean here = lately || !connected.getOrDefault(user, true);
    return new Active(user, guests.contains(user) && !connected.containsKey(user), here, ago);
  }

  /** Updates the difference of the clocks from an event that has just happened. */
  Presence at(Instant there, Instant now) {
    return new Presence(
        lastSpoke, guests, connected, Duration.between(now, there), typing, names, mentionable);
  }

  /** Returns how long ago something happened, by the cluster's clock. */
  public Duration age(Instant then, Instant now) {
    return Duration.between(then, now.plus(skew));
  }

  Presence spoke(ChatEvent event) {
    return spoke(event.user(), event.standing().isUnregistered(), event.at());
  }

  Presence spoke(String user, boolean guest, Instant at) {
    Map<String, Instant> spoke = new HashMap<>(lastSpoke);
    spoke.merge(user, at, (a, b) -> a.isAfter(b) ? a : b);
    if (spoke.size() > MOST_PEOPLE) {
      spoke.values().removeIf(then -> then.isBefore(at.minus(ACTIVE_FOR)));
    }
    Set<String> stillGuests = new HashSet<>(guests);
    if (guest) {
      stillGuests.add(user);
    } else {
      stillGuests.remove(user);
    }
    stillGuests.retainAll(spoke.keySet());
    return new Presence(
        spoke, stillGuests, connected, skew, typing.without(user), names, mentionable);
  }

  Presence withoutAuthors() {
    return new Presence(Map.of(), Set.of(), connected, skew, typing, names, mentionable);
  }

  public Presence typing(Typing next) {
    return new Presence(lastSpoke, guests, connected, skew, next, names, mentionable);
  }

  public Presence names(DisplayNames next) {
    return new Presence(lastSpoke, guests, connected, skew, typing, next, mentionable);
  }

  public Presence mentionable(Mentionable next) {
    return new Presence(lastSpoke, guests, connected, skew, typing, names, next);
  }

  /** Applies a report of the nodes. People seen posting here stay. */
  public Presence with(ActivePeople told) {
    Map<String, Boolean> online = new HashMap<>();
    told.connected().forEach(user -> online.put(user, told.idle().contains(user)));
    Presence merged = new Presence(lastSpoke, guests, online, skew, typing, names, mentionable);
    for (Map.Entry<String, Instant> speaker : told.spoke().entrySet()) {
      String user = speaker.getKey();
      merged = merged.spoke(user, told.guests().contains(user), speaker.getValue());
    }
    return merged;
  }

  /** Returns all known people, for completion. */
  List<String> people() {
    TreeSet<String> people = new TreeSet<>(lastSpoke.keySet());
    people.addAll(connected.keySet());
    people.addAll(mentionable.statuses().keySet());
    people.addAll(names.byAccount().keySet());
    return List.copyOf(people);
  }
}
