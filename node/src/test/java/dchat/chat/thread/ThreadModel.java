package dchat.chat.thread;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** One thread as the manual describes it, without counters or tables. */
final class ThreadModel {

  /** A reply that isn't deleted, and the followers that it has reached. */
  private record Reply(String author, Set<String> reached) {}

  final long root;
  final boolean isDirect;
  boolean isRootDeleted;

  private final Set<String> starters;
  private final TreeMap<Long, Reply> replies = new TreeMap<>();
  private final Set<String> followers = new HashSet<>();
  private final Set<String> left = new HashSet<>();
  private final Map<String, Long> markers = new HashMap<>();

  /** The unread mentions, by the reply's index. */
  private final Map<Long, String> mentions = new HashMap<>();

  /**
   * @param starters who follows from the first reply on
   */
  ThreadModel(long root, boolean isDirect, Set<String> starters) {
    this.root = root;
    this.isDirect = isDirect;
    this.starters = starters;
  }

  void reply(long index, String author, Optional<String> mentioned) {
    starters.stream().filter(one -> !left.contains(one)).forEach(followers::add);
    follow(author);
    mentioned.ifPresent(
        person -> {
          follow(person);
          mentions.put(index, person);
        });
    var reached = new HashSet<>(followers);
    reached.remove(author);
    replies.put(index, new Reply(author, reached));
  }

  void delete(long reply) {
    replies.remove(reply);
    mentions.remove(reply);
  }

  void follow(String person) {
    left.remove(person);
    followers.add(person);
  }

  void leave(String person) {
    left.add(person);
    followers.remove(person);
    replies.values().forEach(reply -> reply.reached().remove(person));
  }

  void read(String person, long upTo) {
    markers.merge(person, upTo, Math::max);
    mentions.entrySet().removeIf(item -> item.getKey() <= upTo && item.getValue().equals(person));
  }

  List<Long> replies() {
    return List.copyOf(replies.keySet());
  }

  String author(long reply) {
    return replies.get(reply).author();
  }

  List<String> authors() {
    return replies.descendingMap().values().stream().map(Reply::author).distinct().toList();
  }

  boolean isFollowedBy(String person) {
    return followers.contains(person);
  }

  long mentions(String person) {
    return mentions.values().stream().filter(person::equals).count();
  }

  long unread(String person) {
    long reached =
        replies.tailMap(markers.getOrDefault(person, 0L), false).values().stream()
            .filter(reply -> reply.reached().contains(person))
            .count();
    return Math.max(reached, mentions(person));
  }
}
