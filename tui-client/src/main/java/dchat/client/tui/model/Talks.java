package dchat.client.tui.model;

import dchat.client.api.Talk;
import dchat.client.api.rooms.Room;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The conversations by name. Changing one copies only a short list, because there may be a thousand
 * of them and thousands of events a second.
 */
final class Talks {
  /** The order in which conversations without a number get one. */
  private static final Comparator<Conversation> AS_NUMBERED =
      Comparator.comparing((Conversation talk) -> Talk.isDirect(talk.name()))
          .thenComparing((Conversation talk) -> !talk.name().equals(Room.GENERAL))
          .thenComparing((Conversation talk) -> talk.about().existed())
          .thenComparing((Conversation talk) -> talk.name());

  static final Talks NONE = new Talks(List.of(), Map.of(), List.of(), Map.of());

  private final List<String> names;
  private final Map<String, Integer> places;
  private final List<Conversation> states;
  private final Map<String, Integer> numbers;

  private Talks(
      List<String> names,
      Map<String, Integer> places,
      List<Conversation> states,
      Map<String, Integer> numbers) {
    this.names = names;
    this.places = places;
    this.states = states;
    this.numbers = numbers;
  }

  /** Returns the names by their numbers, rooms before people. */
  List<String> names() {
    return names;
  }

  List<Conversation> all() {
    return states;
  }

  int number(String name) {
    return numbers.get(name);
  }

  Optional<Conversation> get(String name) {
    return Optional.ofNullable(places.get(name)).map(states::get);
  }

  /** Replaces a conversation or adds it. */
  Talks with(Conversation talk) {
    Integer place = places.get(talk.name());
    if (place == null) {
      List<Conversation> more = new ArrayList<>(states);
      more.add(talk);
      return only(more);
    }
    if (states.get(place) == talk) {
      return this;
    }
    List<Conversation> changed = new ArrayList<>(states);
    changed.set(place, talk);
    return new Talks(names, places, List.copyOf(changed), numbers);
  }

  Talks without(String name) {
    return only(states.stream().filter(talk -> !talk.name().equals(name)).toList());
  }

  /**
   * Returns these conversations alone. Each keeps its number; new ones get the lowest free ones.
   */
  Talks only(Collection<Conversation> talks) {
    Map<String, Integer> kept = new HashMap<>(numbers);
    kept.keySet().retainAll(talks.stream().map(Conversation::name).toList());
    Set<Integer> taken = new HashSet<>(kept.values());
    int next = 1;
    for (Conversation talk : talks.stream().sorted(AS_NUMBERED).toList()) {
      if (!kept.containsKey(talk.name())) {
        while (!taken.add(next)) {
          next++;
        }
        kept.put(talk.name(), next);
      }
    }
    List<Conversation> inOrder =
        talks.stream()
            .sorted(
                Comparator.comparing((Conversation talk) -> Talk.isDirect(talk.name()))
                    .thenComparing(talk -> kept.get(talk.name())))
            .toList();
    Map<String, Integer> at = new HashMap<>();
    IntStream.range(0, inOrder.size()).forEach(i -> at.put(inOrder.get(i).name(), i));
    return new Talks(inOrder.stream().map(Conversation::name).toList(), at, inOrder, kept);
  }
}
