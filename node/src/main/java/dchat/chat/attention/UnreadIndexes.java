package dchat.chat.attention;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The newest unread messages and the oldest unread mentions of a conversation or thread, both in
 * the order of their messages.
 */
public record UnreadIndexes(List<Long> messages, List<Item> mentions) {

  /** An item of activity. Its message is 0 if it says that the account was added to a room. */
  public record Item(long index, long message) {}

  /** Parses two comma-separated SQL aggregates, which are null if they have no rows. */
  public static UnreadIndexes parse(String messages, String mentions) {
    return new UnreadIndexes(
        split(messages).map(Long::valueOf).sorted().toList(),
        split(mentions)
            .map(item -> item.split(" "))
            .map(pair -> new Item(Long.parseLong(pair[0]), Long.parseLong(pair[1])))
            .sorted(Comparator.comparing(item -> item.message > 0 ? item.message : item.index))
            .toList());
  }

  private static Stream<String> split(String list) {
    return list == null ? Stream.empty() : Stream.of(list.split(","));
  }
}
