package dchat.chat.command;

import java.util.List;
import java.util.Set;

/**
 * Whom a text mentions, as resolved by the node that took it. So the parser isn't part of the
 * rules, and can change.
 *
 * @param names those in the text that mean somebody, in lower case
 * @param accounts mentioned by name
 * @param present the accounts that were connected, if the text has {@code @here}
 * @param channel whether it is meant for everybody who has joined
 */
public record Mentions(
    List<String> names,
    List<Long> accounts,
    List<String> groups,
    List<Long> present,
    boolean channel) {
  public static final Mentions NONE =
      new Mentions(List.of(), List.of(), List.of(), List.of(), false);

  public static final String HERE = "here";

  /** The names that mean everybody in a conversation. */
  public static final Set<String> CHANNEL = Set.of("channel", "all", "everyone");

  public Mentions {
    names = List.copyOf(names);
    accounts = List.copyOf(accounts);
    groups = List.copyOf(groups);
    present = List.copyOf(present);
  }

  /** Returns these mentions such that some groups reach nobody. Their names stay. */
  public Mentions without(List<String> silent) {
    List<String> others = groups.stream().filter(group -> !silent.contains(group)).toList();
    return new Mentions(names, accounts, others, present, channel);
  }

  /** Returns these mentions without {@code @here} and {@code @channel}. */
  public Mentions withoutRoom() {
    List<String> others =
        names.stream().filter(name -> !name.equals(HERE) && !CHANNEL.contains(name)).toList();
    return new Mentions(others, accounts, groups, List.of(), false);
  }
}
