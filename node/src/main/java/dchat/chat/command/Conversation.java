package dchat.chat.command;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A conversation as one person names it: a room by its name, a direct conversation by the other
 * participants. The tables use ids instead.
 */
public sealed interface Conversation {

  /** The most people in a direct conversation, including oneself. */
  int MAX_PARTICIPANTS = 9;

  /** The most groups that one account may begin. Each is in the lists of other people. */
  int MAX_GROUPS_BEGUN = 1_000;

  /** A room, by its present or a former name. */
  @Stored(name = "room")
  record InRoom(String name) implements Conversation {}

  /**
   * The direct messages with one account, which may be one's own.
   *
   * @param partner the other account
   * @param name the other account's name, for events
   */
  @Stored(name = "direct")
  record With(long partner, String name) implements Conversation {}

  /**
   * The direct messages with several others.
   *
   * @param partners sorted by name
   */
  @Stored(name = "group", format = LogCommand.VERIFIED_REPLICAS)
  record Group(List<With> partners) implements Conversation {

    /**
     * @throws IllegalArgumentException if there are too few or too many, or one occurs twice
     */
    public Group {
      if (partners.size() < 2
          || partners.size() >= MAX_PARTICIPANTS
          || partners.stream().map(With::partner).distinct().count() < partners.size()) {
        throw new IllegalArgumentException("too few or too many partners");
      }
      partners =
          partners.stream()
              .sorted(Comparator.comparing(With::name, String.CASE_INSENSITIVE_ORDER))
              .toList();
    }

    @Override
    public String name() {
      return partners.stream().map(With::name).collect(Collectors.joining(","));
    }
  }

  /**
   * Returns a direct conversation as this account names it.
   *
   * @param participants at least one; may include the account itself
   */
  static Conversation among(Collection<With> participants, long account) {
    List<With> others = participants.stream().filter(one -> one.partner() != account).toList();
    return switch (others.size()) {
      case 0 -> participants.iterator().next();
      case 1 -> others.getFirst();
      default -> new Group(others);
    };
  }

  /** Returns the name in the API: {@code ops}, {@code bob} or {@code bob,carl}. */
  String name();

  /** Returns the room's name, or empty for direct messages. */
  default Optional<String> room() {
    return this instanceof InRoom(String name) ? Optional.of(name) : Optional.empty();
  }

  /** Returns the other participants of a direct conversation; none for a room. */
  default List<With> partners() {
    return this instanceof With one ? List.of(one) : List.of();
  }

  /** Returns the names of everybody in a group, sorted; none for other conversations. */
  default List<String> participants(String ownName) {
    return this instanceof Group
        ? Stream.concat(Stream.of(ownName), partners().stream().map(With::name))
            .sorted(String.CASE_INSENSITIVE_ORDER)
            .toList()
        : List.of();
  }

  /** Returns the accounts of the partners in ascending order, separated by commas. */
  default String partnerIds() {
    return joined(partners().stream().map(With::partner));
  }

  /** Returns the name of a direct conversation in the tables, which is the same for everybody. */
  default String storedName(long account) {
    return joined(Stream.concat(Stream.of(account), partners().stream().map(With::partner)));
  }

  private static String joined(Stream<Long> accounts) {
    return accounts.sorted().map(String::valueOf).collect(Collectors.joining(","));
  }

  /** Distinguishes the conversations of one person. Digests of accepted commands contain it. */
  default String key() {
    return room().map(name -> "room " + name).orElseGet(() -> "dm " + partnerIds());
  }
}
