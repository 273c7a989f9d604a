package dchat.chat.attention;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What people should find in their activity and badges, in the simplest terms. */
final class ActivityModel {
  static final List<String> PEOPLE = List.of("ann", "bob", "carl", "dora");
  static final Set<String> ONCALL = Set.of("bob", "carl");

  /** A room, or the direct conversation of its members. */
  static final class Place {
    final String name;
    final boolean isPublic;
    final Set<String> joined = new TreeSet<>();
    final Set<String> muted = new HashSet<>();
    final Map<String, Long> markers = new HashMap<>();

    /** Since when somebody can have missed messages. */
    final Map<String, Long> since = new HashMap<>();

    Place(String name, boolean isPublic, List<String> people) {
      this.name = name;
      this.isPublic = isPublic;
      joined.addAll(people);
    }

    boolean mayRead(String person) {
      return isPublic || joined.contains(person);
    }

    long marker(String person) {
      return markers.getOrDefault(person, 0L);
    }
  }

  /**
   * @param answered the author of the message that it answers
   * @param words the names in its text
   */
  record Message(
      long index, Place place, String author, Optional<String> answered, Set<String> words) {}

  record Item(long index, long message, Place place, String cause, boolean read) {
    Item as(boolean isRead) {
      return new Item(index, message, place, cause, isRead);
    }
  }

  final Map<Long, Message> messages = new TreeMap<>();
  private final Map<String, Map<Long, Item>> items = new HashMap<>();

  private Map<Long, Item> itemsOf(String person) {
    return items.computeIfAbsent(person, nobody -> new HashMap<>());
  }

  /** Posts a message, or replaces it with an edit at {@code index}. */
  void write(Message message, long index, Set<String> connected) {
    Set<String> before =
        Optional.ofNullable(messages.put(message.index(), message))
            .map(Message::words)
            .orElse(Set.of());
    for (String person : PEOPLE) {
      Optional<Item> old = Optional.ofNullable(itemsOf(person).remove(message.index()));
      String had = old.map(Item::cause).orElse("");
      cause(message, person, before, had, connected.contains(person))
          .map(
              cause ->
                  old.filter(item -> had.equals("mention") || !cause.equals("mention"))
                      .map(
                          item ->
                              new Item(
                                  item.index(), item.message(), item.place(), cause, item.read()))
                      .orElse(new Item(index, message.index(), message.place(), cause, false)))
          .ifPresent(item -> itemsOf(person).put(message.index(), item));
    }
  }

  /** What an edit keeps of {@code @oncall}, {@code @here} and {@code @all} reaches nobody new. */
  private static Optional<String> cause(
      Message message, String person, Set<String> before, String had, boolean isConnected) {
    Set<String> words = message.words();
    Place place = message.place();
    boolean listens =
        words.contains("all") && before.contains("all")
            ? !had.isEmpty()
            : place.joined.contains(person) && !place.muted.contains(person);
    Map<String, Boolean> causes = new LinkedHashMap<>();
    causes.put("mention", words.contains(person));
    causes.put("reply", message.answered().equals(Optional.of(person)));
    causes.put(
        "group",
        words.contains("oncall")
            && (before.contains("oncall") ? had.equals("group") : ONCALL.contains(person)));
    causes.put(
        "here",
        words.contains("here")
            && listens
            && (before.contains("here") ? had.equals("here") : isConnected));
    causes.put("channel", words.contains("all") && listens);
    return causes.keySet().stream()
        .filter(causes::get)
        .findFirst()
        .filter(cause -> !person.equals(message.author()) && place.mayRead(person));
  }

  void delete(Message message) {
    messages.remove(message.index());
    items.values().forEach(own -> own.remove(message.index()));
  }

  void join(Place place, String person, long index) {
    if (!place.joined.add(person)) {
      return;
    }
    if (place.isPublic) {
      place.since.put(person, index);
    } else {
      itemsOf(person).values().removeIf(item -> item.cause().equals("added"));
      itemsOf(person).put(index, new Item(index, index, place, "added", false));
    }
  }

  void read(Place place, String person, long upTo) {
    long before = place.marker(person);
    if (upTo > before) {
      place.markers.put(person, upTo);
      mark(
          person,
          true,
          item ->
              item.place() == place
                  && (item.index() <= upTo
                      || item.message() > before && item.message() <= upTo
                      || item.cause().equals("added")));
    }
  }

  void readItem(String person, long index) {
    mark(person, true, item -> item.index() == index);
  }

  void markUnread(Message from, String person) {
    Place place = from.place();
    if (readUpTo(place, person) >= from.index()) {
      place.markers.put(person, from.index() - 1);
      place.since.remove(person);
    }
    mark(
        person,
        false,
        item ->
            item.place() == place
                && item.message() >= from.index()
                && !item.cause().equals("added"));
  }

  private void mark(String person, boolean isRead, Predicate<Item> which) {
    itemsOf(person).replaceAll((message, item) -> which.test(item) ? item.as(isRead) : item);
  }

  private static long readUpTo(Place place, String person) {
    return Math.max(place.marker(person), place.since.getOrDefault(person, 0L));
  }

  /** Returns the items that somebody may see, newest first. */
  List<Item> activity(String person) {
    return itemsOf(person).values().stream()
        .filter(item -> item.place().mayRead(person))
        .sorted(Comparator.comparingLong(Item::index).reversed())
        .toList();
  }

  long mentions(Place place, String person) {
    return activity(person).stream().filter(item -> item.place() == place && !item.read()).count();
  }

  long unread(Place place, String person) {
    return messages.values().stream()
        .filter(message -> message.place() == place && !message.author().equals(person))
        .filter(message -> message.index() > readUpTo(place, person))
        .count();
  }
}
